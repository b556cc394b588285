clusters:
- name: committee
  profile: mosaik
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  parameters: {bootstrap-delay: 3s, election-timeout: 2s500ms}
  thresholds: {}
  members:
  - name: server-1
    role: committee
    metrics: http://127.0.0.1:28103/metrics
    logs: {file: server-1.log}
