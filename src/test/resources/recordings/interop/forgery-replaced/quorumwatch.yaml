clusters:
- name: forgery-replaced
  profile: interop
  poll-every: 2s
  scrape-timeout: 1s800ms
  critical: true
  parameters:
    chains: [901, 902]
    message-expiry: 7d
  thresholds: {}
  members:
  - {name: a, role: chain, metrics: 'http://127.0.0.1:20002/'}
  - {name: b, role: chain, metrics: 'http://127.0.0.1:20003/'}
