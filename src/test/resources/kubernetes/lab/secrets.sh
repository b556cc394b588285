#!/bin/sh
# Creates the namespaces of the members and their agent, and the Secrets that they need. Arguments: STATE MEMBERS AGENT
set -eu
ca=$1/pki
pki=$ca/$2
mkdir -p "$pki"
secret() {
  kubectl -n "$1" get secret "$2" >/dev/null 2>&1 ||
    kubectl -n "$1" create secret generic "$2" --from-file="$ca/ca.crt" --from-file=tls.crt="$pki/$3.crt" --from-file=tls.key="$pki/$3.key" \
      --from-file="$pki/untrusted.crt" --from-file="$pki/untrusted.key"
}
issue() {
  name=$1
  shift
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 90 -subj "/O=$name" \
    -keyout "$pki/$name.key" -out "$pki/$name.crt" -addext basicConstraints=CA:FALSE "$@"
}

issue untrusted
issue client -CA "$ca/ca.crt" -CAkey "$ca/ca.key"
issue server -CA "$ca/ca.crt" -CAkey "$ca/ca.key" \
  -addext "subjectAltName=DNS:*.etcd-headless.$2.svc.cluster.local,DNS:vault-0.vault-internal,DNS:vault-1.vault-internal,DNS:vault-2.vault-internal"
kubectl apply --validate=false --filename - <<END
---
{apiVersion: v1, kind: Namespace, metadata: {name: $2}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: $3, labels: {pod-security.kubernetes.io/enforce: restricted}}}
END
secret "$2" server server
secret "$3" etcd-client client
secret "$3" vault-ca client
