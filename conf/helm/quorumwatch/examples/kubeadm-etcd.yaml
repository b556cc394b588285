# Watches kubeadm's etcd on its client port, without changing its pods. Install it in kube-system, and replace the addresses and the node.

# A client certificate that etcd's CA has signed; see src/docs/systems/etcd-distributions.md.
secrets: [etcd-client]

config:
  # Use an Alertmanager that does not depend on this control plane, by an address that needs no cluster DNS.
  notify:
    alertmanagers: ["http://192.0.2.9:9093"]
  clusters:
    - name: control-plane
      profile: etcd
      tls:
        ca-file: /etc/quorumwatch/secrets/etcd-client/ca.crt
        cert-file: /etc/quorumwatch/secrets/etcd-client/tls.crt
        key-file: /etc/quorumwatch/secrets/etcd-client/tls.key
      members:
        - {name: cp-1, metrics: "https://192.0.2.11:2379"}
        - {name: cp-2, metrics: "https://192.0.2.12:2379"}
        - {name: cp-3, metrics: "https://192.0.2.13:2379"}

# Firewalls often open port 2379 only between control plane nodes. If pods can reach it, remove hostNetwork and choose another node.
hostNetwork: true
# The state is on one node, so the agent must stay there. It is down while that node is drained.
nodeSelector: {kubernetes.io/hostname: cp-1}
tolerations:
  - {key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule}

# kubeadm installs no storage class. On that node, first run: install -d -o 65534 -m 700 /var/lib/quorumwatch
persistence: {enabled: false, hostPath: /var/lib/quorumwatch}
