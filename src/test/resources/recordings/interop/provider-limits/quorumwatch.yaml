clusters:
- name: provider-limits
  profile: interop
  poll-every: 2s
  scrape-timeout: 1s800ms
  critical: true
  parameters:
    chains: [901, 902]
    message-expiry: 7d
  thresholds: {}
  members:
  - {name: a, role: chain, metrics: 'http://127.0.0.1:20008/'}
  - {name: b, role: chain, metrics: 'http://127.0.0.1:20009/'}
