notify:
  labels: {site: eu}
  severity-labels: {page: critical}
  webhooks: [{url: "http://hooks.test/hook", all-changes: true}, {url: "http://chat.test/hook", template: discord}]
  email: [{smtp: "smtp.test:587", from: agent@example.org, to: [ops@example.org]}]
maintenance: [{clusters: [etcd], members: [m0], until: 2027-01-15T23:00:00Z, reason: new disk}]
clusters:
  - {name: etcd, profile: etcd, members: [{name: m0, metrics: "http://etcd.test:8000"}], thresholds: {member-down: {warning: 20s}}}
  - {name: dns, profile: etcd, discover: {dns: {name: kv.test, type: A, port: 2379}}}
  - {name: listed, profile: etcd, members: ["10.0.0.1:2379"], discover: {member-list: {allow: [10.0.0.0/24]}}}
  - {name: pods, profile: etcd, discover: {kubernetes: {namespace: storage, selector: app=etcd, port: 2379}}}
  - {name: vault, profile: vault, members: ["vault.test:8200"]}
  - {name: nomad, profile: nomad, members: ["nomad.test:4646"]}
  - {name: consul, profile: consul, members: ["consul.test:8500"]}
  - {name: zookeeper, profile: zookeeper, members: ["zookeeper.test:7000"]}
  - {name: patroni, profile: patroni, members: ["patroni.test:8008"]}
  - {name: writes, profile: etcd, members: ["writes.test:2379"], write-check: {every: 30s}}
  - {name: with-dcs, profile: patroni, members: ["with-dcs.test:8008"], parameters: {dcs: etcd}}
  - {name: grpc, profile: etcd, members: ["grpc.test:2381"], parameters: {grpc-port: 2379}}
  - {name: backed-up, profile: etcd, members: ["backed-up.test:2379"], backup: {max-age: 26h}}
  - {name: sized, profile: etcd, members: ["sized.test:2379"], backup: {max-age: 26h, files: "/backup/*.db", min-size: 1MB, severity: page}}
  - {name: netsy, profile: netsy, members: ["netsy.test:8080"]}
  - {name: zipnet, profile: zipnet, members: ["zipnet.test:9000"]}
  - {name: mosaik, profile: mosaik, members: ["mosaik.test:9000"]}
  - {name: zksync, profile: zksync, members: ["zksync.test:3081"]}
  - {name: raft, profile: raft, members: ["http://raft.test:8080/raft"]}
