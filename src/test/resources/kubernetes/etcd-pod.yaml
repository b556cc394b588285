# The parts of kubeadm's static pod that the sidecar patch depends on.
apiVersion: v1
kind: Pod
metadata: {name: etcd, namespace: kube-system}
spec:
  hostNetwork: true
  containers: [{name: etcd, image: localhost/etcd}]
  volumes: [{name: etcd-data, hostPath: {path: /var/lib/etcd}}]
