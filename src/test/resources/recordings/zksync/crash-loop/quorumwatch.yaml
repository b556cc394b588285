clusters:
- name: crash-loop
  profile: zksync
  poll-every: 10s
  scrape-timeout: 5s
  critical: true
  parameters: {}
  thresholds: {}
  members:
  - {name: e1, role: external, metrics: 'http://127.0.0.1:20033/health'}
  - {name: e2, role: external, metrics: 'http://127.0.0.1:20040/health'}
  - {name: main, role: main, metrics: 'http://127.0.0.1:20039/health'}
