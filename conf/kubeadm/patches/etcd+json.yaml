# Adds the agent to kubeadm's etcd static pod. A JSON patch keeps etcd as the first container.
- op: add
  path: /spec/containers/-
  value:
    name: quorumwatch
    # Replace with the image that you built from conf/Containerfile.
    image: localhost/quorumwatch:0.16.0
    args: [run, --config=/etc/quorumwatch/quorumwatch.yaml, --reload-on-change]
    # There is no readiness probe, because it would also decide whether the etcd pod is ready.
    livenessProbe:
      httpGet: {host: 127.0.0.1, port: 9745, path: /livez}
      initialDelaySeconds: 60
      timeoutSeconds: 5
      failureThreshold: 6
    resources:
      requests: {cpu: 50m, memory: 256Mi}
      limits: {memory: 512Mi}
    securityContext:
      runAsNonRoot: true
      runAsUser: 19745
      runAsGroup: 19745
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities: {drop: [ALL]}
    volumeMounts:
      - {name: quorumwatch-config, mountPath: /etc/quorumwatch, readOnly: true}
      - {name: quorumwatch-state, mountPath: /var/lib/quorumwatch}
      - {name: quorumwatch-tmp, mountPath: /tmp}
# Static pods cannot use ConfigMaps or Secrets. With DirectoryOrCreate, a missing directory does not keep etcd from starting.
- op: add
  path: /spec/volumes/-
  value: {name: quorumwatch-config, hostPath: {path: /etc/quorumwatch, type: DirectoryOrCreate}}
- op: add
  path: /spec/volumes/-
  value: {name: quorumwatch-state, hostPath: {path: /var/lib/quorumwatch, type: DirectoryOrCreate}}
- op: add
  path: /spec/volumes/-
  value: {name: quorumwatch-tmp, emptyDir: {}}
