# The kubeconfig of another Kubernetes cluster, whose API server is down.
files:
  remote.conf: |
    current-context: remote
    contexts: [{name: remote, context: {cluster: remote, user: remote}}]
    clusters: [{name: remote, cluster: {server: "https://127.0.0.1:6443"}}]
    users: [{name: remote, user: {token: unused}}]
