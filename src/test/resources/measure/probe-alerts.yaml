# The rules on the blackbox exporter's probes, in the comparison with the etcd mixin. Like the agent, they page for a cluster and warn for a member.
groups:
  - name: probes
    rules:
      - alert: AllProbesFailing
        expr: max(probe_success) == 0
        for: 10s
        labels: {severity: critical}
      - alert: ProbeFailing
        expr: probe_success == 0
        for: 3m
        labels: {severity: warning}
