clusters:
- name: orders
  profile: patroni
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  probe-every: 10s
  reconnect-every: 30s
  not-ready-on-page: false
  parameters: {election-timeout: 30s, postgres-database: postgres, postgres-sslmode: prefer}
  thresholds: {}
  members:
  - {name: pg1, role: member, metrics: 'http://127.0.0.1:8001/health'}
  - {name: pg2, role: member, metrics: 'http://127.0.0.1:8002/health'}
