# One member as a Deployment, so that its pod returns under a new name. The lab replaces MEMBER.
apiVersion: v1
kind: Service
metadata: {name: etcd-headless}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: etcd}, ports: [{name: client, port: 2379}, {name: peer, port: 2380}]}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: MEMBER}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: MEMBER}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {member: MEMBER}}
  template:
    metadata: {labels: {app: etcd, member: MEMBER}}
    spec:
      enableServiceLinks: false
      hostname: MEMBER
      subdomain: etcd-headless
      containers:
        - name: etcd
          image: localhost/servers:lab
          command:
            - etcd
            - --name=MEMBER
            - --data-dir=/data/etcd
            - --listen-client-urls=https://0.0.0.0:2379
            - --advertise-client-urls=https://MEMBER.$(DOMAIN):2379
            - --listen-peer-urls=http://0.0.0.0:2380
            - --initial-advertise-peer-urls=http://MEMBER.$(DOMAIN):2380
            - --initial-cluster=etcd-0=http://etcd-0.$(DOMAIN):2380,etcd-1=http://etcd-1.$(DOMAIN):2380,etcd-2=http://etcd-2.$(DOMAIN):2380
            - --cert-file=/tls/tls.crt
            - --key-file=/tls/tls.key
            - --trusted-ca-file=/tls/ca.crt
            - --client-cert-auth
          env:
            - {name: NAMESPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
            - {name: DOMAIN, value: etcd-headless.$(NAMESPACE).svc.cluster.local}
          resources: {requests: {cpu: 60m}}
          volumeMounts: [{name: data, mountPath: /data}, {name: tls, mountPath: /tls}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: MEMBER}}, {name: tls, secret: {secretName: server}}]
---
