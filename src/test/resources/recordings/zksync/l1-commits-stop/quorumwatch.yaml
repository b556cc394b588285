clusters:
- name: l1-commits-stop
  profile: zksync
  poll-every: 10s
  scrape-timeout: 5s
  critical: true
  parameters: {}
  thresholds:
    batches-uncommitted: {warning: 1m}
  members:
  - {name: e1, role: external, metrics: 'http://127.0.0.1:20027/health'}
  - {name: main, role: main, metrics: 'http://127.0.0.1:20028/health'}
