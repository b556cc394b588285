clusters:
- name: no-successor
  profile: patroni
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  parameters: {election-timeout: 30s, postgres-database: postgres, postgres-sslmode: verify-full}
  thresholds: {}
  members:
  - {name: m0, role: member, metrics: 'https://10.4.0.2:8008/health'}
  - {name: m1, role: member, metrics: 'https://10.4.1.2:8008/health'}
  - {name: m2, role: member, metrics: 'https://10.4.2.2:8008/health'}
