clusters:
  - name: bao-wrong
    profile: vault
    members:
      - {name: m0, metrics: "http://127.0.0.1:8200"}
      - {name: m1, metrics: "http://127.0.0.2:8200"}
      - {name: m2, metrics: "http://127.0.0.3:8200", role: learner}
      - {name: m3, metrics: "http://127.0.0.4:8200"}
