clusters:
  - name: acme.mainnet
    profile: zipnet
    parameters: {min-participants: 3}
    members:
      - {name: server-1, role: committee, metrics: "http://10.0.0.1:9100/metrics", logs: {file: server-1.log}}
      - {name: server-2, role: committee, metrics: "http://10.0.0.2:9100/metrics", logs: {file: server-2.log}}
      - {name: server-3, role: committee, metrics: "http://10.0.0.3:9100/metrics", logs: {file: server-3.log}}
      - {name: aggregator, role: aggregator, metrics: "http://10.0.0.4:9100/metrics", logs: {file: aggregator.log}}
