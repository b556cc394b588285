# A three-member etcd with the agent as a sidecar. A pod receives clients from the Service "etcd" only while its own member serves.
# Replace the agent's image. The example has no TLS or authentication, so restrict the network or add them before you store data.
apiVersion: v1
kind: ConfigMap
metadata: {name: etcd-quorumwatch}
data:
  quorumwatch.yaml: |
    agent:
      journal-directory: /var/lib/quorumwatch/journal
    http:
      listen: 127.0.0.1:9745
    # Do not add notify here: every sidecar would send each alert, and a deleted pod forgets what it must resolve.
    # Every sidecar watches all members: lag and a cut connection show only in comparison.
    clusters:
      - name: kv
        profile: etcd
        members:
          - {name: etcd-0, metrics: "http://etcd-0.etcd-peers:2379"}
          - {name: etcd-1, metrics: "http://etcd-1.etcd-peers:2379"}
          - {name: etcd-2, metrics: "http://etcd-2.etcd-peers:2379"}
---
# For members and agents. It includes pods that are not ready, so readiness never affects the quorum.
apiVersion: v1
kind: Service
metadata: {name: etcd-peers}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: etcd}
  ports: [{name: client, port: 2379}, {name: peer, port: 2380}]
---
# For clients.
apiVersion: v1
kind: Service
metadata: {name: etcd}
spec:
  selector: {app: etcd}
  ports: [{name: client, port: 2379}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: etcd}
spec:
  maxUnavailable: 1
  selector: {matchLabels: {app: etcd}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: etcd}
spec:
  serviceName: etcd-peers
  replicas: 3
  # The first member cannot become ready alone.
  podManagementPolicy: Parallel
  # A rolling update ignores the disruption budget, and can delete the pod that the quorum depends on. See src/docs/guide/kubernetes.md.
  updateStrategy: {type: OnDelete}
  selector: {matchLabels: {app: etcd}}
  template:
    metadata:
      labels: {app: etcd}
    spec:
      automountServiceAccountToken: false
      # Otherwise the Service "etcd" would set ETCD_* variables, which etcd reads as flags.
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        fsGroup: 65534
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: etcd
          image: registry.k8s.io/etcd:3.5.21-0
          command:
            - etcd
            - --name=$(POD_NAME)
            - --data-dir=/var/lib/etcd/data
            - --listen-client-urls=http://0.0.0.0:2379
            - --advertise-client-urls=http://$(POD_NAME).etcd-peers:2379
            - --listen-peer-urls=http://0.0.0.0:2380
            - --initial-advertise-peer-urls=http://$(POD_NAME).etcd-peers:2380
            - --initial-cluster=etcd-0=http://etcd-0.etcd-peers:2380,etcd-1=http://etcd-1.etcd-peers:2380,etcd-2=http://etcd-2.etcd-peers:2380
          # Without requests, etcd would get less CPU than its sidecar and be killed first.
          resources:
            requests: {cpu: 500m, memory: 1Gi}
          env: &pod-name
            - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
          securityContext: &restricted
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/etcd}
        - name: quorumwatch
          image: localhost/quorumwatch:0.16.0
          args: [run, --config=/etc/quorumwatch/quorumwatch.yaml, --reload-on-change]
          env: *pod-name
          securityContext: *restricted
          resources:
            requests: {cpu: 50m, memory: 256Mi}
            limits: {memory: 512Mi}
          # An httpGet path cannot contain the pod's name, so bash makes the request.
          # Rollouts and disruption budgets count ready pods, so a degraded member is not ready.
          # Under NOSPACE a member that still answers reads stays ready, so that clients can delete keys and compact.
          readinessProbe:
            exec:
              command:
                - bash
                - -c
                - |
                  get() { exec 3<>"/dev/tcp/127.0.0.1/$1" && printf 'GET %s HTTP/1.0\r\n\r\n' "$2" >&3 && cat <&3; }
                  ok() { [ "${1:9:3}" = 200 ]; }
                  member=$(get 9745 "/health/kv/members/$POD_NAME?degraded=drop")
                  echo "$member"
                  ok "$member" || {
                    [[ $member == *'"unhealthy"'* && $(get 2379 /health) == *NOSPACE* ]] && ok "$(get 2379 '/health?exclude=NOSPACE')"
                  }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 3
          # Restarts only the agent, and never depends on etcd.
          livenessProbe:
            exec:
              command:
                - bash
                - -c
                - |
                  exec 3<>/dev/tcp/127.0.0.1/9745 &&
                    printf 'GET /livez HTTP/1.0\r\n\r\n' >&3 &&
                    read -r _ status _ <&3 && [ "$status" = 200 ]
            initialDelaySeconds: 60
            timeoutSeconds: 5
            failureThreshold: 6
          volumeMounts:
            - {name: config, mountPath: /etc/quorumwatch, readOnly: true}
            - {name: journal, mountPath: /var/lib/quorumwatch}
            - {name: tmp, mountPath: /tmp}
      volumes:
        - {name: config, configMap: {name: etcd-quorumwatch}}
        - {name: journal, emptyDir: {}}
        - {name: tmp, emptyDir: {}}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 8Gi}}
