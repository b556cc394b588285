clusters:
- name: orders
  profile: patroni
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  parameters: {election-timeout: 30s, postgres-database: postgres, postgres-sslmode: prefer}
  thresholds: {}
  members:
  - {name: pg-1, role: member, metrics: 'http://127.0.77.4:8008/health'}
  - {name: pg-2, role: member, metrics: 'http://127.0.77.5:8008/health'}
