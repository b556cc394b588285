# The chains of one dependency set, and the messages that they execute of one another. Each member is the node of one chain and is asked by
# JSON-RPC, at the address of its ordinary port (8545 by default); several nodes of one chain may be members.
#
# Not known from such a node: which blocks are safe for their own chain alone, and whether a cycle of messages within one second is legal.

extends: base
terminology: {cluster: dependency set, member: node, index: block number}

pages: {format: answers, path: /, patience: 3s}
poll-every: 2s

# They are chains of their own: nobody votes, and no chain stops because another one does.
roles: {all: [chain], default: chain, in-group: [chain]}

parameters:
  # The numbers of all chains of the set. With them a message from any other chain is invalid at once, and one from a chain that no member is
  # of is not checked. Without them such a message is told as one that cannot be checked.
  chains: {type: numbers}
  # So much older may a log be than the message that refers to it; the chains' own setting, which may only be shorter.
  message-expiry: {type: duration, default: 7d}

deriver: {name: interop}

group-signals:
  in-group: [&answers {metrics: [rpc_answer], how: derived}]
  unready: [*answers]
  commit-index: [*answers]
  head-age: [*answers]
  messages-unread: [*answers]
  messages-open: [*answers]
  messages-invalid: [*answers]
  messages-invalid-safe: [*answers]
  messages-undeclared: [*answers]
  messages-undecided: [*answers]
  finality-broken: [*answers]

limits:
  # The chains stand side by side: of two nodes one that is gone is that node's matter.
  blind-share: 0.5

conditions:
  message-invalid: on
  cross-safety-violated: on
  message-undeclared: on
  message-unverified: on
  messages-unread: on
  finality-violated: on
  chain-stalled: on
  # One that answers with nothing but errors.
  member-unready: on
