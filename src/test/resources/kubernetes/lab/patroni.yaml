# Three nodes, labelled as by Zalando's operator, and one small etcd as their DCS. Python and PostgreSQL are the host's.
# The pods have no readiness probe, so only the guard paces a rollout.
apiVersion: v1
kind: Service
metadata: {name: dcs}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: dcs}, ports: [{name: client, port: 2379}]}
---
apiVersion: v1
kind: Pod
metadata: {name: dcs-0, labels: {app: dcs}}
spec:
  enableServiceLinks: false
  containers:
    - name: etcd
      image: localhost/servers:lab
      command:
        - etcd
        - --name=dcs-0
        - --data-dir=/tmp/etcd
        - --listen-client-urls=http://0.0.0.0:2379
        - --advertise-client-urls=http://dcs:2379
        - --quota-backend-bytes=8000000
      resources: {requests: {cpu: 60m}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: orders}
spec:
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {cluster-name: orders}}
  template:
    metadata: {labels: {application: spilo, cluster-name: orders}}
    spec:
      enableServiceLinks: false
      securityContext: {runAsUser: 65534, runAsGroup: 65534, fsGroup: 65534, fsGroupChangePolicy: OnRootMismatch}
      containers:
        - name: postgres
          image: localhost/servers:lab
          ports: [{containerPort: 8008}, {containerPort: 5432}]
          command:
            - sh
            - -ec
            - |
              cat >/tmp/patroni.yaml <<END
              scope: orders
              name: $HOSTNAME
              restapi: {listen: "0.0.0.0:8008", connect_address: "$IP:8008"}
              etcd3: {hosts: "dcs:2379"}
              bootstrap: {dcs: {postgresql: {use_pg_rewind: true}}, initdb: [data-checksums, no-sync]}
              postgresql:
                listen: 0.0.0.0:5432
                connect_address: $IP:5432
                data_dir: /data/postgres
                bin_dir: $(pg_config --bindir)
                pgpass: /tmp/pgpass
                authentication: {superuser: {username: postgres, password: lab}, replication: {username: replicator, password: lab}}
                parameters: {unix_socket_directories: /tmp}
                pg_hba: [host all all all scram-sha-256, host replication all all scram-sha-256]
              END
              export PYTHONPATH=$(echo /programs/patroni-lab/lib/*/site-packages) LD_LIBRARY_PATH=/python/lib
              exec /python/bin/python3 -m patroni /tmp/patroni.yaml
          env: [{name: IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}]
          resources: {requests: {cpu: 60m}}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: programs, mountPath: /programs, readOnly: true}
            - {name: python, mountPath: /python, readOnly: true}
            - {name: usr, mountPath: /usr, readOnly: true}
      volumes:
        - {name: programs, hostPath: {path: /run/programs}}
        - {name: python, hostPath: {path: /run/python}}
        - {name: usr, hostPath: {path: /usr}}
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
