clusters:
- name: secrets
  profile: vault
  poll-every: 2s
  scrape-timeout: 1s800ms
  critical: true
  parameters: {election-timeout: 10s}
  thresholds: {}
  members:
  - {name: vault-1, role: member, metrics: 'http://127.0.0.1:17201/v1/sys/metrics?format=prometheus'}
  - {name: vault-2, role: member, metrics: 'http://127.0.0.1:17202/v1/sys/metrics?format=prometheus'}
  - {name: vault-3, role: member, metrics: 'http://127.0.0.1:17203/v1/sys/metrics?format=prometheus'}
  - {name: vault-4, role: member, metrics: 'http://127.0.0.1:17204/v1/sys/metrics?format=prometheus'}
  - {name: vault-5, role: member, metrics: 'http://127.0.0.1:17205/v1/sys/metrics?format=prometheus'}
