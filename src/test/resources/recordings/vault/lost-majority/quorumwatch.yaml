# The recordings are trimmed to the metrics that the profile reads.
profile-files: [../../../profiles/vault.yaml]
clusters:
  - name: vault
    profile: vault
    members:
      - {name: vault-1, metrics: "http://127.0.0.1:8210"}
      - {name: vault-2, metrics: "http://127.0.0.1:8220"}
      - {name: vault-3, metrics: "http://127.0.0.1:8230"}
