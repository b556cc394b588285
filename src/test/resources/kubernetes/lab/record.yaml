# Records the lab's etcd from outside the cluster. It is copied beside the node's kubeconfig.
clusters:
  - name: kv
    profile: etcd
    discover:
      kubernetes: {namespace: storage, selector: app=etcd, port: 2379, kubeconfig: admin.conf}
    tls: {ca-file: pki/ca.crt, cert-file: pki/storage/client.crt, key-file: pki/storage/client.key}
