agent: {id: released, journal-directory: journal}
http: {listen: "127.0.0.1:0"}
clusters:
  - name: store
    profile: etcd
    members:
      - {name: etcd-1, metrics: "http://127.0.0.1:28101/metrics"}
      - {name: etcd-2, metrics: "http://127.0.0.1:28102/metrics"}
  - name: committee
    profile: mosaik
    members:
      - {name: server-1, metrics: "http://127.0.0.1:28103/metrics", logs: {file: server-1.log}}
