restarts: none

diagnoses: [io.quorumwatch.profile.zksync.OlderDataDiagnosis]

symptoms:
  progress: {conditions: [chain-unavailable], roles: [external, main]}
  # Only the main node causes these on other nodes.
  leadership: {conditions: [main-node-unreachable, blocks-stopped, block-too-old]}
causes:
  data-diverged:
    summary: "The node's data does not match the main node or L1."
    when: [data-diverged]
    explains: [component-affected, component-stalled, sync-behind, member-unstable]
    data-at-risk: true
    remedy:
      brief: &diverged >-
        Take {member} out of the load balancer and keep its data. Run `curl -s {url}` to find the diverging batch, and compare it with L1 and
        another node.
      step: [*diverged, "If only reorg_detector reports it, the node exits and undoes those batches by itself at its next start."]
      action: [{run: divert-clients}, {inspect: data}]
  member-stopped:
    explains: [sync-behind]
  crash-loop:
    summary: "The node has exited and started repeatedly."
    when: [crash-loop]
    explains: [member-down, member-unready, member-booting, component-stalled, sync-behind, progress, leadership]
    before: member-stopped
    remedy:
      - if: [detail.says]
        brief: &crash-loop-brief >-
          {crash-log} to see why it exits. Keep its database and RocksDB directories.
        step: >-
          {member} reported: {detail.says}. To find out why it exited, {exit-log}. Keep its database. If that went back to older data,
          RocksDB is ahead of it, and needs an empty volume.
        action: {inspect: log}
      - brief: *crash-loop-brief
        step: >-
          To find out why {member} exited, {exit-log}. Keep its database. If that went back to older data, RocksDB is ahead of it, and
          needs an empty volume.
        action: {inspect: log}
  member-unready:
    summary: "A component of the node is not running."
    when: [member-unready]
    explains: [chain-unavailable, component-stalled, sync-behind, leadership]
    remedy:
      - if: [detail.says]
        brief: Search the log of {member} for the component that is not ready. `curl -s {url}` shows its details.
        step: >-
          {member} reports: {detail.says}. Search its log for those components, and check what they depend on, such as Postgres for the
          database. `curl -s {url}` shows their details. If one has panicked or shut down, restart {member} once you have read why.
        action: {inspect: [log, status]}
        then: {restart: member}
      - step: &unready "Run `curl -s {url}` to see which component is not ready, then search the log of {member} for that component."
        action: {inspect: [log, status]}
  node-data-outdated:
    summary: "One node went back to an earlier block, while the chain and the other nodes did not."
    proof: The main node and a peer still have the blocks that it lost.
    explains: [node-rolled-back, sync-behind, member-unstable]
    remedy:
      step: >-
        Only {member} went back, so check whether its Postgres was restored from a dump or failed over to a lagging replica. Keep it out of the
        load balancer until it has caught up. If it does not, but crashes, its RocksDB is ahead of Postgres, and upstream's remedy is an empty volume.
      action: [{inspect: data}, {run: divert-clients}]
  snapshot-recovery:
    summary: "The node is recovering from a snapshot."
    when: [member-booting]
    explains: [chain-unavailable]
    remedy:
      step: >-
        Keep {member} out of the load balancer. Run `curl -s {url}` and check that storage_logs_chunks_left_to_process is falling. If it is not,
        search its log for snapshots_applier.
      action: [{run: divert-clients}, {inspect: status}]
  main-node-unreachable:
    summary: "The main node cannot be reached, or does not respond in time."
    when: [main-node-unreachable]
    explains: [chain-unavailable, sync-behind, component-stalled, blocks-stopped, block-too-old, member-unstable]
    remedy:
      brief: Call eth_blockNumber on the main node from {host}, then from another network. Restarting {member} does not help.
      step: >-
        Call eth_blockNumber on the main node's URL from {host}, then from another network. If both fail or take over 3 s, check the main node or
        contact the chain's operator. Otherwise check DNS, firewalls and rate limits on {host}. Restarting {member} does not help.
      action: {inspect: [upstream, network]}
  blocks-stopped:
    summary: "The chain produces no blocks."
    when: [blocks-stopped, block-too-old]
    proven-by: [blocks-stopped, block-too-old]
    likelihood: likely
    scope: cluster
    remedy:
      brief: Check whether transactions are waiting. If so, search the main node's log for state_keeper, or contact the chain's operator.
      step: >-
        Check whether transactions are waiting: the sequencer seals no empty blocks. If they are, search the main node's log for state_keeper and
        check its Postgres, or contact the chain's operator. If the chain is often idle, raise busy-blocks or the limit of block-too-old.
      action: {inspect: [clients, upstream]}
  sync-behind:
    summary: "The node receives or applies blocks more slowly than the chain produces them."
    when: [sync-behind]
    proven-by: [sync-behind]
    likelihood: likely
    explains: [member-unstable]
    remedy:
      - if: [signal.sync-stopped]
        step: >-
          {log-tail}. If it shows no fault of the main node, Postgres or the disk, {restart}.
        action: [{inspect: log}, {restart: member}]
      - step: "Check that {member} can reach the main node, and check its Postgres and disk latency."
        action: {inspect: [upstream, storage, disk]}
remedies:
  sync-behind.first:
    step: Check that {member} can reach the main node, and check its Postgres and disk latency.
    action: {inspect: [upstream, storage, disk]}
  crash-loop.first:
    step: *crash-loop-brief
    action: {inspect: log}
  member-unready.first:
    step: *unready
    action: {inspect: [log, status]}
  chain-unavailable:
    step: "GET /api/v1/clusters/{cluster}/components shows which components are not ready. A node that is missing there is unreachable."
    action: {inspect: status, of: all}
  component-affected.first:
    step: &affected "Run `curl -s {url}` and read the details of the affected component."
    action: {inspect: status}
  component-affected:
    - if: [detail.says]
      step: ["{member} reports: {detail.says}.", *affected]
      action: {inspect: status}
    - step: *affected
      action: {inspect: status}
  batches-uncommitted:
    brief: >-
      Compare getTotalBatchesCommitted() of the chain's L1 contract with `curl -s {url}`, to see whether {member} or the main node is
      behind.
    step: >-
      Compare getTotalBatchesCommitted() of the chain's L1 contract with `curl -s {url}`. If the chain settles on Gateway, read the contract
      there. If L1 is ahead, check the link of {member} to the main
      node. Otherwise check the main node's tree, eth_tx_aggregator and eth_tx_manager, its L1 endpoint and the balance of its operator accounts.
    action: {inspect: [status, upstream]}
  batches-unproven:
    brief: >-
      Compare getTotalBatchesVerified() of the chain's L1 contract with `curl -s {url}`, to see whether {member} or the main node is behind.
    step: >-
      Compare getTotalBatchesVerified() of the chain's L1 contract with `curl -s {url}`. If the chain settles on Gateway, read the contract there.
      If L1 is ahead, check the link of {member} to the main
      node. Otherwise check the provers, then the main node's eth_tx_manager and the balance of its operator accounts.
    action: {inspect: [status, upstream]}
  batches-unexecuted:
    brief: >-
      Compare getTotalBatchesExecuted() of the chain's L1 contract with `curl -s {url}`, to see whether {member} or the main node is behind.
    step: >-
      Compare getTotalBatchesExecuted() of the chain's L1 contract with `curl -s {url}`. If the chain settles on Gateway, read the contract there.
      If L1 is ahead, check the link of {member} to the main
      node. Otherwise check the chain's execution delay, then the main node's eth_tx_manager and the balance of its operator accounts.
    action: {inspect: [status, upstream]}
  connection-pool-full:
    step: >-
      Look for slow or blocked queries of {member} in pg_stat_activity. Enlarge its pool only if they are fast and Postgres has connections to spare.
    action: {inspect: [storage, connections]}
  component-stalled.first:
    step: &stalled "Search the log of {member} for the stalled component, and check what it depends on: Postgres, the disk, the L1 endpoint or the main node."
    action: {inspect: [log, status]}
  component-stalled:
    - if: [detail.says]
      step: ["{member} reports: {detail.says}.", *stalled]
      action: {inspect: log}
    - step: *stalled
      action: {inspect: log}
  node-rolled-back:
    step: >-
      Ask the chain's operator whether blocks were reverted, and re-index anything that read them. If {member} does not sync again, search its
      log for reorg_detector.
    action: [{escalate: member}, {inspect: status}]

measurements:
  sync-behind: "{member} is {value} blocks behind."
  recovery-stalled: "No chunk has finished for {seconds:value}."
  component-stalled: "It has not advanced for {seconds:value}."
  blocks-stopped: &block-age "The last new block was seen {seconds:value} ago."
  block-too-old: *block-age
  batches-uncommitted: "The open batch is {value} ahead of the last committed one."
  batches-unproven: "Batches that wait for a proof: {value}."
  batches-unexecuted: "Batches that wait for execution: {value}."
  connection-pool-full: "{percent:value} of its connections are open."

headlines:
  member-unready: a component of {subjects} {is} not running
  node-data-outdated: "{subjects} went back to older data"
  main-node-unreachable: "{subjects} {is} getting no response from the main node"
  blocks-stopped: the chain {is} producing no blocks
  sync-behind: "{subjects} {is} behind the head of the chain"
  sync-behind.sync-stopped: "{subjects} {has} stopped applying blocks"
