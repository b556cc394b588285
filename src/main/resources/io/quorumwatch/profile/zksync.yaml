# Nodes of a zksync chain: the main node, which makes the blocks, and external nodes, which follow it. Each is asked for its health check,
# on a port of its own (3081 by default), and for nothing else.

extends: base
terminology: {member: node, leader: main node, follower: external node, index: block number}

# The node asks its own components for each answer, the main node among them, and gives a stuck one up after 3 s.
pages: {format: health, path: /health, patience: 5s}
poll-every: 10s

# No node's restart costs another one anything, so nobody votes but who makes the blocks.
roles: {all: [external, main], default: external, voters: [main], in-group: [external, main]}

deriver: {name: zksync}

group-signals:
  in-group: [&status {metrics: [health_status], how: derived}]
  leads: [*status]
  hears-leader: [*status]
  unready: [*status]
  degraded: [*status]
  diverged: [*status]
  commit-index: [&detail {metrics: [health_detail], how: derived}]
  sync-gap: [*detail]

conditions:
  # Components are not ready at first; a node that recovers from a snapshot or a dump takes hours, which is said, and wakes nobody.
  member-unready: {warning: 2m, page: 10m}
  member-booting: {warning: 10m}
  component-affected: on
  data-diverged: on
  sync-behind: on
