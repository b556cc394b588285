agent:
  journal-directory: var/journal
http:
  listen: 127.0.0.1:9745
notify:
  alertmanagers: []
  webhooks: []
maintenance: []
clusters:
  - name: acme.mainnet
    profile: zipnet
    poll-every: 1s
    scrape-timeout: 900ms
    critical: true
    parameters:
      round-period: 3s
      round-deadline: 15s
      fold-deadline: 2s
      min-participants: 1
      broadcast-bytes: 16384
      election-timeout: 2500ms
      bootstrap-delay: 3s
    thresholds: {}
    members:
      - name: server-1
        role: committee
        metrics: http://127.0.0.1:19100/metrics
      - name: server-2
        role: committee
        metrics: http://127.0.0.1:19101/metrics
      - name: server-3
        role: committee
        metrics: http://127.0.0.1:19102/metrics
      - name: aggregator
        role: aggregator
        metrics: http://127.0.0.1:19110/metrics
  - name: kv
    profile: etcd
    members:
      - {name: m0, metrics: "http://127.0.0.1:2379"}
      - {name: m1, metrics: "http://127.0.0.1:22379"}
      - {name: m2, metrics: "http://127.0.0.1:32379"}
