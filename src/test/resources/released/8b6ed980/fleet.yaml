notify: {webhooks: ["http://hooks.test/hook"]}
maintenance: [{clusters: [etcd], members: [m0], until: 2027-01-15T23:00:00Z, reason: new disk}]
clusters:
  - {name: etcd, profile: etcd, members: [{name: m0, metrics: "http://etcd.test:8000"}], thresholds: {member-down: {warning: 20s}}}
