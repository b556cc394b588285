# The main node and external nodes of a zksync chain, read through their health check port (3081 by default on external nodes).
extends: base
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
group-signals:
  in-group: [&status {metrics: [health_status], how: derived}]
  leads: [*status]
  hears-leader: [*status]
  unready: [*status]
  degraded: [*status]
  diverged: [*status]
  commit-index: [&detail {metrics: [health_detail], how: derived}]
  sync-gap: [*detail]
  cursor-stalled-seconds: [*detail]
  rolled-back: [*detail]
conditions:
  member-booting:
    warning: 10m
    summary: "{member} is recovering from a snapshot"
    description: "Recovery can take hours. The node's APIs do not work until it completes."
rules:
  member-unready:
    value: unready
    above: 0
    # Components are not ready while the node starts.
    for: {warning: 2m, page: 10m}
    availability: affected
    summary: "{member} reports that it is not ready"
    description: "A component is not ready, has shut down or has panicked."
  component-affected:
    value: degraded
    above: 0
    summary: "A component of {member} is affected"
    description: "The node still serves requests, but a component reports a problem."
  data-diverged:
    value: diverged
    above: 0
    availability: not_ready
    summary: "The data of {member} diverges from the chain"
    description: "Its reorg detector or consistency checker has found a mismatch. The node's own health check still returns 200."
  sync-behind:
    value: sync-gap
    above: sync-gap-blocks
    summary: "{member} is behind the head of the chain"
    description: "It is more than {sync-gap-blocks} blocks behind the highest block that any node reports."
    blind-spot: "The health check has no block number. Check that the node runs its core component and can reach the main node."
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
