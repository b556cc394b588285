clusters:
- name: orders
  profile: patroni
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  probe-every: 10s
  reconnect-every: 30s
  not-ready-on-page: false
  write-check: {every: 10s}
  parameters: {election-timeout: 30s, postgres-database: postgres, postgres-sslmode: prefer}
  thresholds: {}
  members:
  - {name: pg-1, role: member, metrics: 'http://127.0.0.1:17001/health'}
  - {name: pg-2, role: member, metrics: 'http://127.0.0.1:17002/health'}
  - {name: pg-3, role: member, metrics: 'http://127.0.0.1:17003/health'}
