clusters:
- name: sequencer-stuck
  profile: zksync
  poll-every: 10s
  scrape-timeout: 5s
  critical: true
  parameters: {}
  thresholds: {}
  members:
  - {name: e1, role: external, metrics: 'http://127.0.0.1:20034/health'}
  - {name: main, role: main, metrics: 'http://127.0.0.1:20038/health'}
