# Three servers with Raft storage and a Shamir seal, labelled as by HashiCorp's chart. A sealed pod is ready, so only the guard holds a rollout.
apiVersion: v1
kind: Service
metadata: {name: vault-internal}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {component: server}, ports: [{name: https, port: 8200}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: vault}
spec:
  serviceName: vault-internal
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {component: server}}
  template:
    metadata: {labels: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: vault, component: server}}
    spec:
      enableServiceLinks: false
      terminationGracePeriodSeconds: 10
      containers:
        - name: vault
          image: localhost/servers:lab
          ports: [{name: https, containerPort: 8200}]
          command:
            - sh
            - -ec
            - |
              cat >/tmp/vault.hcl <<END
              disable_mlock = true
              api_addr = "https://$HOSTNAME.vault-internal:8200"
              cluster_addr = "https://$HOSTNAME.vault-internal:8201"
              telemetry { disable_hostname = true, prometheus_retention_time = "24h" }
              listener "tcp" {
                address = "0.0.0.0:8200"
                tls_cert_file = "/tls/tls.crt"
                tls_key_file = "/tls/tls.key"
                telemetry { unauthenticated_metrics_access = true }
              }
              storage "raft" {
                path = "/data"
                node_id = "$HOSTNAME"
                retry_join { leader_api_addr = "https://vault-0.vault-internal:8200", leader_ca_cert_file = "/tls/ca.crt" }
              }
              END
              exec /programs/vault-lab server -config /tmp/vault.hcl
          resources: {requests: {cpu: 60m}}
          readinessProbe:
            httpGet: {scheme: HTTPS, port: 8200, path: "/v1/sys/health?standbyok=true&sealedcode=204&uninitcode=204"}
            periodSeconds: 3
            timeoutSeconds: 3
          volumeMounts: [{name: data, mountPath: /data}, {name: tls, mountPath: /tls}, {name: programs, mountPath: /programs, readOnly: true}]
      volumes: [{name: tls, secret: {secretName: server}}, {name: programs, hostPath: {path: /run/programs}}]
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
