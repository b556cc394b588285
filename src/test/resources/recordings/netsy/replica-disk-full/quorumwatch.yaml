clusters:
- name: c
  profile: netsy
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  probe-every: 10s
  reconnect-every: 30s
  not-ready-on-page: false
  write-check: {every: 10s}
  parameters: {election-timeout: 5s, secure-client-port: 23410}
  thresholds: {}
  members:
  - name: node-1
    role: node
    metrics: http://127.0.9.1:23413/metrics
    logs: {file: node-1.log}
  - name: node-2
    role: node
    metrics: http://127.0.9.2:23413/metrics
    logs: {file: node-2.log}
  - name: node-3
    role: node
    metrics: http://127.0.9.3:23413/metrics
    logs: {file: node-3.log}
