agent: {journal-directory: none}
http: {listen: none}
clusters:
  - {name: store, profile: etcd, discover: {file-sd: [targets.json]}}
