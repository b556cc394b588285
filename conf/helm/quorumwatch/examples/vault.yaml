# Watches Vault with Raft storage, as HashiCorp's chart installs it under the release name "vault" in the namespace "vault".
# Enable Vault's metrics first; see src/docs/systems/vault.md. With guard.enabled, a deleted pod must be unsealed before the next may go.

# A Secret in the agent's namespace, with ca.crt. Without TLS, remove it and the tls block.
secrets: [vault-ca]

config:
  # The Prometheus Operator's Alertmanager in the agent's namespace. For other receivers, see src/docs/guide/alerts.md.
  notify:
    # One URL for each replica: POD.alertmanager-operated. kube-prometheus runs three, and its NetworkPolicy must admit the agent.
    alertmanagers:
      - http://alertmanager-main-0.alertmanager-operated:9093
      - http://alertmanager-main-1.alertmanager-operated:9093
      - http://alertmanager-main-2.alertmanager-operated:9093
  clusters:
    - name: secrets
      profile: vault
      discover:
        kubernetes:
          namespace: vault
          selector: {app.kubernetes.io/name: vault, app.kubernetes.io/instance: vault, component: server}
          port: 8200
          # A name that Vault's certificate covers.
          host: "{pod}.vault-internal"
      # The number of voters. Without a token, the agent cannot read Vault's member list.
      parameters: {committee-size: 3}
      tls: {ca-file: /etc/quorumwatch/secrets/vault-ca/ca.crt}
