clusters:
- name: recovering
  profile: zksync
  poll-every: 10s
  scrape-timeout: 5s
  critical: true
  parameters: {}
  thresholds:
    member-booting: {warning: 3m}
  members:
  - {name: e1, role: external, metrics: 'http://127.0.0.1:20029/health'}
  - {name: e2, role: external, metrics: 'http://127.0.0.1:20030/health'}
