causes:
  data-diverged:
    summary: A node reports that its data differs from its chain's.
    when: [data-diverged]
    explains: [component-affected, member-unready, sync-behind]
    data-at-risk: true
    remedy: >-
      Take {member} out of service, then list its failing components with
      `curl -s {url} | jq '.components | map_values(select(.status != "ready"))'`.

remedies:
  component-affected: &components >-
    List the failing components of {member} with `curl -s {url} | jq '.components | map_values(select(.status != "ready"))'`.
  member-unready: *components
  sync-behind: *components
