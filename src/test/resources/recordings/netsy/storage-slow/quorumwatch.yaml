clusters:
- name: 002-storage-slow
  profile: netsy
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  probe-every: 10s
  reconnect-every: 30s
  not-ready-on-page: false
  write-check: {every: 10s}
  parameters: {election-timeout: 5s, secure-client-port: 2378}
  thresholds: {}
  members:
  - name: m0
    role: node
    metrics: http://10.2.0.2:8080/metrics
    logs: {file: m0.log}
  - name: m1
    role: node
    metrics: http://10.2.1.2:8080/metrics
    logs: {file: m1.log}
  - name: m2
    role: node
    metrics: http://10.2.2.2:8080/metrics
    logs: {file: m2.log}
