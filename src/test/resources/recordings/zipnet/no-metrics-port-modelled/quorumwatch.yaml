clusters:
- name: acme.mainnet
  profile: zipnet
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  parameters: {bootstrap-delay: 3s, broadcast-bytes: 16384, election-timeout: 2s500ms, fold-deadline: 2s, min-participants: 1, round-deadline: 15s, round-period: 3s}
  thresholds: {}
  members:
  - name: server-1
    role: committee
    metrics: http://127.0.0.1:23140/metrics
    logs: {file: server-1.log}
  - name: server-2
    role: committee
    metrics: http://127.0.0.1:23141/metrics
    logs: {file: server-2.log}
  - name: server-3
    role: committee
    metrics: http://127.0.0.1:23142/metrics
    logs: {file: server-3.log}
  - name: aggregator
    role: aggregator
    metrics: http://127.0.0.1:23149/metrics
    logs: {file: aggregator.log}
