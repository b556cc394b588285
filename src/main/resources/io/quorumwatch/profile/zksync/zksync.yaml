# The main node and external nodes of a zksync chain, read through their health check port (3081 by default on external nodes).
extends: base
service: {needs: any-member}
# A node runs all its checks for each request, and gives a stuck one up after 3 s.
pages: {format: health, path: /health, patience: 5s}
poll-every: 10s
terminology: {cluster: chain, member: node, leader: main node, follower: external node, index: block number}
# Only a restart of the main node interrupts the chain.
roles: {all: [external, main], default: external, voters: [main], in-group: [external, main]}
deriver: {name: zksync}
java-rules: [io.quorumwatch.profile.zksync.AvailabilityRules]
charts:
  sync-gap: {title: Blocks behind the head, signal: sync-gap}
  blocks: {title: Blocks per second, rate: commit-index}
questions:
  members:
    ask: Are all nodes healthy?
    proof: members
    figures: ["{members-serving} working", "{who:recovering} recovering from a snapshot", "{recovery-chunks-left} of {recovery-chunks} chunks left"]
  sync:
    ask: Are the nodes in sync?
    given: service
    conditions: [sync-behind, data-diverged, main-node-unreachable]
    also: [blocks-stopped, component-stalled, node-rolled-back, recovery-stalled, block-too-old]
    figures: ["block {commit-index}", "at most {sync-behind} behind"]
  settlement:
    ask: Do batches keep settling on L1?
    given: service
    conditions: [settlement-stopped, batches-uncommitted, batches-unproven, batches-unexecuted]
    figures: ["batch {open-batch} open", "{committed-batch} committed", "{proven-batch} proven", "{executed-batch} executed"]
    blind-spots:
      - signal: main-only
        reason: only external nodes report which batches are committed, proven and executed, and none is watched
        remedy: Add an external node to the members.
group-signals:
  in-group: [&status {metrics: [health_status], how: derived}]
  leads: [*status]
  hears-leader: [*status]
  unready: [*status]
  degraded: [*status]
  diverged: [*status]
  # 1 while no external node is watched.
  main-only: [*status]
  commit-index: [&detail {metrics: [health_detail], how: derived}]
  sync-gap: [*detail]
  # 1 while the node has been behind for a minute, and has applied no block in that time.
  sync-stopped: [*detail]
  cursor-stalled-seconds: [*detail]
  rolled-back: [*detail]
  rolled-back-alone: [*detail]
  block-age: [*detail]
  block-streak: [*detail]
  # These exist only during a snapshot recovery. The progress changes with each chunk of the storage logs and of the tree.
  recovering: [&recovery {metrics: [health_detail], how: derived, by-one-member: true}]
  recovery-progress: [*recovery]
  recovery-chunks: [*recovery]
  recovery-chunks-left: [*recovery]
  # The batch that is being built. Older releases have no state_keeper component.
  open-batch:
    - {metrics: [health_detail], labels: {component: state_keeper, detail: l1_batch}}
    - {metrics: [health_detail], labels: {component: tree, detail: next_l1_batch_number}}
  # Only external nodes report these, in batch_transaction_fetcher or, before core 29, batch_status_updater.
  committed-batch: [{metrics: [health_detail], labels: {detail: last_committed_l1_batch}, how: max, by-one-member: true}]
  proven-batch: [{metrics: [health_detail], labels: {detail: last_proven_l1_batch}, how: max, by-one-member: true}]
  executed-batch: [{metrics: [health_detail], labels: {detail: last_executed_l1_batch}, how: max, by-one-member: true}]
  # The main node's L1 transactions, by their creation time: nonces differ between its operator accounts.
  l1-saved-at:
    - {metrics: [health_nested_detail], labels: {component: eth_tx_aggregator, detail: last_saved_tx.created_at_timestamp}, by-one-member: true}
  l1-settled-at:
    - metrics: [health_nested_detail]
      labels: {component: eth_tx_manager, detail: [last_mined_tx.created_at_timestamp, last_finalized_tx.created_at_timestamp]}
      how: max
      by-one-member: true
    # The manager has no details until a transaction of this process is final.
    - &none-settled {metrics: [health_status], labels: {component: eth_tx_manager}, how: zero-when-present, by-one-member: true}
  l1-settled-block:
    - {metrics: [health_detail], labels: {component: eth_tx_manager, detail: finalized_block}, by-one-member: true}
    - *none-settled
  # Newer releases have no connection_pool component, which is no blind spot.
  pool-size:
    - {metrics: [health_detail], labels: {component: connection_pool, detail: pool_size}}
    - &no-pool {metrics: [health_status], how: zero-when-present}
  pool-limit:
    - {metrics: [health_detail], labels: {component: connection_pool, detail: max_size}}
    - *no-pool
limits:
  # A chain counts as busy after this many blocks without a pause of three poll intervals.
  busy-blocks: {default: 25}
conditions:
  crash-loop: on
  member-booting:
    # In effect off, because recovery-stalled warns. While it is pending, it explains why the node does not serve.
    warning: 3650d
    summary: "{member} is recovering from a snapshot"
    description: "Recovery can take hours. The node's APIs do not work until it completes."
rules:
  member-unready:
    value: unready
    above: 0
    # A main node that hangs makes the node not ready too.
    when: [hears-leader]
    # Components are not ready while the node starts.
    for: {warning: 2m, page: 10m, clear-after: 30s}
    availability: affected
    # A component that has panicked returns only with a restart.
    worsened-by-restart: peer
    summary: "{member} reports that it is not ready"
    description: "A component is not ready, has shut down or has panicked."
  recovery-stalled:
    value: {unchanged: recovery-progress}
    above: 10m
    summary: "The snapshot recovery of {member} makes no progress"
    description: "It has not finished a chunk for more than {threshold}."
    blind-spot: none
    explains: [member-booting, chain-unavailable]
    remedy: "Search the log of {member} for snapshots_applier, and check that it reaches the snapshot's object store and its Postgres."
    action: {inspect: [log, storage]}
  component-affected:
    value: degraded
    above: 0
    when: [hears-leader]
    summary: "A component of {member} is affected"
    description: "The node still serves requests, but a component reports a problem."
  data-diverged:
    value: diverged
    above: 0
    wrong-data: any
    availability: not_ready
    summary: "The data of {member} diverges from the chain"
    description: "Its reorg detector or consistency checker has found a mismatch. The node's own health check still returns 200."
  sync-behind:
    value: sync-gap
    above: sync-gap-blocks
    keep-firing: true
    summary: "{member} is behind the head of the chain"
    description: "It is more than {sync-gap-blocks} blocks behind the highest block that any node reports."
    blind-spot: "The health check has no block number. Unless the node is still recovering, check that it runs its core component and can reach the main node."
  chain-unavailable:
    concern: member
    for: 30s
    availability: not_ready
    needs: [unready]
    summary: "The watched nodes of {cluster} cannot serve the chain"
    description: "The main node is down or not ready. If no main node is watched, this applies to every external node."
  component-stalled:
    concern: member
    value: cursor-stalled-seconds
    above: 0
    for: 5m
    summary: "A component of {member} is not advancing"
    description: "The component has work waiting, but its cursor does not move."
  node-rolled-back:
    concern: member
    value: rolled-back
    above: 0
    keep-firing: true
    summary: "{member} rolled back blocks"
    description: "Its height dropped within the last 30 minutes. Clients may have read blocks that no longer exist."
    explains: [sync-behind]
  main-node-unreachable:
    value: hears-leader
    below: 1
    roles: [external]
    for: 30s
    summary: "{member} gets no response from the main node"
    description: "Its calls to the main node's JSON-RPC API fail or time out, so it cannot forward transactions and may receive no blocks."
  # The sequencer seals no empty blocks, so a stuck chain looks like an idle one. Only the operator's own limit pages.
  blocks-stopped:
    value: block-age
    above: 2m
    when: [{value: block-streak, above: busy-blocks}]
    keep-firing: true
    summary: "{member} sees no new blocks on a chain that was busy"
    description: "No watched node has seen a new block. The sequencer has stopped, or no transactions reach it."
  block-too-old:
    value: block-age
    # In effect off, until a cluster sets its own limit.
    above: 3650d
    for: {page: 30s}
    keep-firing: true
    availability: not_ready
    summary: "The latest block that {member} knows is older than the configured limit"
    description: "No watched node has seen a new block for longer than the chain's operator accepts."
  # Each stage waits for the one before it. Unlike `unchanged`, a rate does not count a restart of the node as progress.
  batches-uncommitted:
    value: {difference: [open-batch, committed-batch]}
    above: 1
    when: [{value: {rate: committed-batch, window: 1m}, below: 0.001}]
    roles: [external]
    for: {warning: 1h, clear-after: 30s}
    keep-firing: true
    # The three batch conditions are pending on a healthy chain, and a restart loses no batch.
    worsened-by-restart: none
    summary: "{member} sees sealed batches that are not committed to L1"
    description: "Sealed batches are waiting, and the last committed batch does not advance."
    blind-spot: &no-batches "The health check has no L1 batch numbers. Check that the node runs its core component."
  batches-unproven:
    value: {difference: [committed-batch, proven-batch]}
    above: 0
    when: [{value: {rate: proven-batch, window: 1m}, below: 0.001}]
    roles: [external]
    for: {warning: 6h, clear-after: 30s}
    keep-firing: true
    worsened-by-restart: none
    summary: "{member} sees committed batches that are not proven on L1"
    description: "Committed batches are waiting, and the last proven batch does not advance."
    blind-spot: *no-batches
  batches-unexecuted:
    value: {difference: [proven-batch, executed-batch]}
    above: 0
    when: [{value: {rate: executed-batch, window: 1m}, below: 0.001}]
    roles: [external]
    for: {warning: 24h, clear-after: 30s}
    keep-firing: true
    worsened-by-restart: none
    summary: "{member} sees proven batches that are not executed on L1"
    description: "Proven batches are waiting, and the last executed batch does not advance. Withdrawals cannot be finalized."
    blind-spot: *no-batches
  # The manager updates its L1 block only when one of its transactions becomes final.
  settlement-stopped:
    value: {difference: [l1-saved-at, l1-settled-at]}
    above: 0
    when: [{value: {rate: l1-settled-block, window: 1m}, below: 0.001}]
    roles: [main]
    for: {warning: 1h, clear-after: 30s}
    keep-firing: true
    worsened-by-restart: none
    summary: "{member} has stopped settling on L1"
    description: "It has created L1 transactions, and none of them becomes final."
    explains: [batches-uncommitted, batches-unproven, batches-unexecuted]
    remedy: "Check the L1 balance of the operator accounts of {member}, then its L1 endpoint, and search its log for eth_tx_manager."
    action: {inspect: [upstream, log]}
    blind-spot: "The main node must run eth_tx_aggregator and eth_tx_manager, and have created an L1 transaction since it started."
  connection-pool-full:
    value: {ratio: [pool-size, pool-limit]}
    above: 0.99
    # A pool of one connection is always at its limit.
    when: [{value: pool-limit, above: 1}]
    # The size counts idle connections. The pool uses them in turn, so those of one burst stay open for their lifetime of 30 minutes.
    for: {warning: 35m, clear-after: 2m}
    summary: "The Postgres connection pool of {member} is at its limit"
    description: "All connections that the pool may have are open. Some may be idle; if none is, requests wait."

fatal-errors:
  - No space left on device
  - Address already in use
  - Read-only file system
