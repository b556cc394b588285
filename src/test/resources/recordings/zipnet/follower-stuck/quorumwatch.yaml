clusters:
- name: preview.alpha
  profile: zipnet
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  probe-every: 10s
  reconnect-every: 30s
  not-ready-on-page: false
  parameters: {bootstrap-delay: 3s, broadcast-bytes: 16384, election-timeout: 2s500ms, fold-deadline: 2s, min-participants: 1, round-deadline: 15s, round-period: 3s}
  thresholds: {}
  members:
  - name: server-1
    role: committee
    metrics: http://127.0.0.1:19120/metrics
    logs: {file: server-1.log}
  - name: server-2
    role: committee
    metrics: http://127.0.0.1:19121/metrics
    logs: {file: server-2.log}
  - name: server-3
    role: committee
    metrics: http://127.0.0.1:19122/metrics
    logs: {file: server-3.log}
