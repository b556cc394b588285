clusters:
- name: c
  profile: zksync
  poll-every: 10s
  scrape-timeout: 5s
  critical: true
  parameters: {}
  thresholds: {}
  members:
  - {name: main, role: main, metrics: 'http://127.0.0.1:23160/health'}
  - {name: e1, role: external, metrics: 'http://127.0.0.1:23161/health'}
  - {name: e2, role: external, metrics: 'http://127.0.0.1:23162/health'}
