clusters:
- name: healthy
  profile: zksync
  poll-every: 10s
  scrape-timeout: 5s
  critical: true
  parameters: {}
  thresholds: {}
  members:
  - {name: e1, role: external, metrics: 'http://127.0.0.1:20021/health'}
  - {name: e2, role: external, metrics: 'http://127.0.0.1:20041/health'}
  - {name: main, role: main, metrics: 'http://127.0.0.1:20022/health'}
