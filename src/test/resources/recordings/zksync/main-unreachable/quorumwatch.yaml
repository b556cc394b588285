clusters:
- name: main-unreachable
  profile: zksync
  poll-every: 10s
  scrape-timeout: 5s
  critical: true
  parameters: {}
  thresholds: {}
  members:
  - {name: e1, role: external, metrics: 'http://127.0.0.1:20025/health'}
  - {name: e2, role: external, metrics: 'http://127.0.0.1:20026/health'}
