agent:
  id: watcher-1
http:
  web-config-file: web.yaml
notify:
  alertmanagers: ["http://127.0.0.1:9093"]
  webhooks: [{url: "http://127.0.0.1:9000/hook", secret-file: hook.secret}]
maintenance: [{clusters: [kv], members: [m0], from: 2027-01-15T22:00:00Z, until: 2027-01-15T23:00:00Z, outage: false, reason: new disk}]
clusters:
  - name: acme.mainnet
    profile: zipnet
    parameters:
      expected-clients: 12
      group: 5d0c91e7a2
      instance: acme.mainnet
      network: 77c3a90e
      committee-size: 3
    thresholds: {leader-absent: {warning: 20s, page: 90s}, raft-lag-entries: 10}
    bearer-token-file: acme.token
    tls: {ca-file: acme-ca.pem}
    members:
      - name: server-1
        role: committee
        metrics: https://127.0.0.1:19100/metrics
        logs: {journal: {unit: zipnet-server@acme-mainnet}}
      - name: server-2
        role: committee
        metrics: https://127.0.0.1:19101/metrics
        logs: {gateway: {url: "http://127.0.0.1:19531/entries", unit: zipnet-server@acme-mainnet}}
      - name: server-3
        role: committee
        metrics: https://127.0.0.1:19102/metrics
        logs: {file: /var/log/zipnet/server-3.log}
      - name: aggregator
        role: aggregator
        metrics: https://127.0.0.1:19110/metrics
        logs: {push: {token-file: push.token}}
    discover: {file-sd: [targets/*.json], dns: {name: _metrics._tcp.acme.internal, type: SRV}}
  - name: kv
    profile: etcd
    members:
      - {name: m0, metrics: "http://127.0.0.1:2379"}
      - {name: m1, metrics: "http://127.0.0.1:22379"}
      - {name: m2, metrics: "http://127.0.0.1:32379"}
