# Three servers, with the labels that the chart's zookeeper example selects.
apiVersion: v1
kind: Service
metadata: {name: zookeeper-headless}
spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app.kubernetes.io/instance: zookeeper}, ports: [{name: client, port: 2181}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: zookeeper}
spec:
  serviceName: zookeeper-headless
  replicas: 3
  podManagementPolicy: Parallel
  selector: {matchLabels: {app.kubernetes.io/instance: zookeeper}}
  template:
    metadata:
      labels: {app.kubernetes.io/name: zookeeper, app.kubernetes.io/instance: zookeeper, app.kubernetes.io/component: zookeeper}
    spec:
      enableServiceLinks: false
      containers:
        - name: zookeeper
          image: localhost/servers:lab
          command:
            - sh
            - -ec
            - |
              echo $((${HOSTNAME##*-} + 1)) >/data/myid
              printf '%s\n' dataDir=/data clientPort=2181 tickTime=2000 initLimit=10 syncLimit=5 quorumListenOnAllIPs=true >/tmp/zoo.cfg
              for i in 0 1 2; do echo "server.$((i + 1))=zookeeper-$i.zookeeper-headless.zookeeper.svc.cluster.local:2888:3888"; done >>/tmp/zoo.cfg
              exec java -Xmx128m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Dsun.net.inetaddr.ttl=1 -Dsun.net.inetaddr.negative.ttl=1 \
                -cp '/opt/zookeeper/*' org.apache.zookeeper.server.quorum.QuorumPeerMain /tmp/zoo.cfg
          resources: {requests: {cpu: 60m}}
          readinessProbe: {tcpSocket: {port: 2181}, periodSeconds: 5}
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
