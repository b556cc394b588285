restarts: none

symptoms:
  progress: {conditions: [chain-unavailable], roles: [external, main]}
causes:
  data-diverged:
    summary: "The node's data does not match the main node or L1."
    when: [data-diverged]
    explains: [component-affected, component-stalled, sync-behind]
    data-at-risk: true
    remedy: "Take {member} out of the load balancer and keep its data. Run `curl -s {url}` to find the diverging batch, and compare it with L1 and another node."
  member-unready:
    summary: "A component of the node is not running."
    when: [member-unready]
    explains: [chain-unavailable, component-stalled, sync-behind]
    remedy: "Run `curl -s {url}` to see which component is not ready, then search the log of {member} for that component."
  snapshot-recovery:
    summary: "The node is recovering from a snapshot."
    when: [member-booting]
    explains: [chain-unavailable]
    remedy: "Keep {member} out of the load balancer. Run `curl -s {url}` and check that storage_logs_chunks_left_to_process is falling."
remedies:
  chain-unavailable: "GET /api/v1/clusters/{cluster}/components shows which components are not ready. A node that is missing there is unreachable."
  component-affected: "Run `curl -s {url}` and read the details of the affected component."
  sync-behind: "Check that {member} can reach the main node, and check its Postgres and disk latency."
  component-stalled: "Search the log of {member} for the stalled component, and check what it depends on: Postgres, the disk, the L1 endpoint or the main node."
  node-rolled-back: "Ask the chain's operator whether blocks were reverted. Check that {member} syncs again, and re-index anything that read the reverted blocks."
