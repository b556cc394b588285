clusters:
- name: 008-isolate-leader
  profile: patroni
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  probe-every: 10s
  reconnect-every: 30s
  not-ready-on-page: false
  write-check: {every: 10s}
  parameters: {election-timeout: 30s, postgres-database: postgres, postgres-sslmode: verify-full}
  thresholds: {}
  members:
  - {name: m0, role: member, metrics: 'https://10.8.0.2:8008/health'}
  - {name: m1, role: member, metrics: 'https://10.8.1.2:8008/health'}
  - {name: m2, role: member, metrics: 'https://10.8.2.2:8008/health'}
