# Admits the chart's agents to the Alertmanager of kube-prometheus, whose own NetworkPolicy admits only Prometheus.
#
# Apply it only if a policy already selects Alertmanager: kubectl get networkpolicy --namespace monitoring
# As the only policy, it would shut out Prometheus and the other replicas.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: alertmanager-from-quorumwatch
  namespace: monitoring
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: alertmanager
      app.kubernetes.io/instance: main
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: 9093}]
      from:
        - namespaceSelector:
            matchLabels:
              # The agent's namespace.
              kubernetes.io/metadata.name: monitoring
          podSelector:
            matchLabels:
              app.kubernetes.io/name: quorumwatch
