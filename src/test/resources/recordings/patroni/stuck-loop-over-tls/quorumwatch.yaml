clusters:
- name: orders
  profile: patroni
  poll-every: 1s
  scrape-timeout: 900ms
  critical: true
  parameters: {election-timeout: 30s}
  thresholds: {certificate-expiring: 'off'}
  members:
  - {name: pg1, role: member, metrics: 'https://127.0.0.1:8001/health'}
  - {name: pg2, role: member, metrics: 'https://127.0.0.1:8002/health'}
