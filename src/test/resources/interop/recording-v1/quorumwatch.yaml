clusters:
- name: superchain
  profile: interop
  poll-every: 2s
  scrape-timeout: 1s800ms
  critical: true
  parameters: {message-expiry: 7d}
  thresholds: {}
  members:
  - {name: a, role: chain, metrics: 'http://127.0.0.1:33615/'}
  - {name: b, role: chain, metrics: 'http://127.0.0.1:42449/'}
