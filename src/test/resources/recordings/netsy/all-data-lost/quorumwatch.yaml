clusters:
- name: shop
  profile: netsy
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  parameters: {election-timeout: 5s, secure-client-port: 2378}
  thresholds: {}
  members:
  - name: node-1
    role: node
    metrics: http://127.0.0.11:8080/metrics
  - name: node-2
    role: node
    metrics: http://127.0.0.12:8080/metrics
  - name: node-3
    role: node
    metrics: http://127.0.0.13:8080/metrics
