clusters:
- name: c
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
  - {name: pg1, role: member, metrics: 'http://127.63.4.1:8008/health'}
  - {name: pg2, role: member, metrics: 'http://127.63.4.2:8008/health'}
