# The chains of an OP Stack dependency set, and the messages between them. Each member is the JSON-RPC endpoint of an execution node.
extends: base
# Nodes of different chains cannot stand in for each other, so no role is counted.
service: {needs: any-member, roles: []}
pages: {format: answers, path: /, patience: 3s}
poll-every: 2s
terminology: {cluster: dependency set, member: node, index: block number}
# The chains are independent, so there are no voters.
roles: {all: [chain], default: chain, in-group: [chain]}
parameters:
  # The IDs of all chains in the set. Messages from other chains are invalid; those from a listed chain without a member are not checked.
  chains: {type: numbers}
  # The maximum age of a referenced log. The protocol only allows lowering it.
  message-expiry: {type: duration, default: 7d, max: 7d}
  # The Unix time of the interop upgrade. Logs up to and including the activation block cannot initiate messages.
  activation-time: {type: number}
  # Unchecked ranges reported up to this Unix time stop alerting.
  acknowledged-until: {type: number}
deriver: {name: interop}
java-rules: [io.quorumwatch.profile.interop.ChainReachRules]
restart-advice: {shard: chain-id}
charts:
  messages-open: {title: Unsettled messages, signal: messages-open}
  messages-invalid: {title: Invalid messages, signal: messages-invalid}
  scan-delay: {title: Message scan delay, signal: messages-unread, unit: seconds}
  head-age: {title: Age of the latest block, signal: head-age, unit: seconds}
questions:
  members:
    ask: Are all nodes healthy?
    proof: members
    also: [safe-head-stale, finalized-head-stale]
    figures: ["{members-serving} working"]
  chains:
    ask: Does every chain advance?
    conditions: [chain-stalled, chain-unreachable, safe-head-stale, node-forked]
    also: [finalized-head-stale, finality-violated, node-catching-up]
    blind-spots: &unwatched
      - signal: unwatched-chain
        reason: "chain {value} is in the parameter chains, but has no node, so its blocks and the messages from it are not checked"
        remedy: "Add a node of chain {value} to the members."
  scan:
    ask: Is every block checked?
    conditions: [messages-unread, blocks-unchecked]
    figures: ["at most {seconds:messages-unread} behind"]
    blind-spots: *unwatched
  messages:
    ask: Does every cross-chain message have a valid source?
    conditions: [message-invalid, cross-safety-violated]
    given: scan
    also: [message-undeclared, transactions-missing, message-unverified, safe-message-unverified, nodes-disagree]
    figures: ["at most {messages-open} unsettled per chain"]
    blind-spots: *unwatched
headlines:
  message-invalid.ended: >-
    chain {chain-id} executed an invalid cross-chain message, and block {replaced-block} was replaced.
    If you enabled the failsafe, find out how the message was accepted before you disable it
  message-invalid.ended.several: >-
    chain {chain-id} executed invalid cross-chain messages, and blocks {replaced-block} to {last-replaced-block} were replaced.
    If you enabled the failsafe, find out how the messages were accepted before you disable it
group-signals:
  in-group: [&rpc {metrics: [rpc_answer], how: derived}]
  unready: [*rpc]
  commit-index: [*rpc]
  head-age: [*rpc]
  chain-head-age: [*rpc]
  sync-gap: [*rpc]
  peer-gap: [*rpc]
  catch-up-blocks: [*rpc]
  forked: [*rpc]
  head-regression: [*rpc]
  safe-head-age: [*rpc]
  finalized-head-age: [*rpc]
  blocks-unchecked: [*rpc]
  messages-unread: [*rpc]
  messages-open: [*rpc]
  messages-invalid: [*rpc]
  messages-invalid-safe: [*rpc]
  messages-undeclared: [*rpc]
  messages-undecided: [*rpc]
  messages-unverified-safe: [*rpc]
  messages-disputed: [*rpc]
  transactions-missing: [*rpc]
  finality-broken: [*rpc]
  chain-id: [*rpc]
  # Present once the chain has replaced the blocks of its latest invalid messages.
  replaced-block: [&occasional {metrics: [rpc_answer], how: derived, by-one-member: true}]
  # Present if those were several blocks.
  last-replaced-block: [*occasional]
  # Present while messages are invalid only by the parameter of that name.
  by-chains: [*occasional]
  by-message-expiry: [*occasional]
  by-activation-time: [*occasional]
  # The ID of a source chain that the parameter chains lacks.
  absent-chain: [*occasional]
  # The lowest ID in the parameter chains that no member serves.
  unwatched-chain: [*occasional]
  rate-limited: [*rpc]
  checkpoint-failing: [*rpc]
limits:
  # One unreachable node of two is that node's problem, not the agent's.
  blind-share: 0.5
  # A minute of two-second blocks.
  sync-gap-blocks: 30
conditions:
  message-invalid:
    availability: not_ready
    summary: "{member} executed a cross-chain message that fails validation"
    description: "The message failed validation on two separate fetches. The chain must replace the block that contains it."
  cross-safety-violated:
    availability: not_ready
    summary: "{member} marked a block with an invalid message as safe"
    description: "The block should have been replaced. This is a consensus failure, and bridged funds are at risk."
  message-undeclared:
    availability: not_ready
    summary: "{member} executed a message that is missing from its transaction's access list"
    description: "The inbox contract should have reverted the transaction. Messages can bypass the sequencer's checks."
    blind-spot: "Use a node with a transaction index: eth_getTransactionByHash does not return the executing transactions."
  messages-unread:
    availability: affected
    summary: "Message scanning is behind on {member}"
    description: "The node is unreachable, or blocks older than {messages-unread-seconds} seconds have not been scanned."
rules:
  member-unready:
    value: unready
    above: 0
    summary: "{member} does not return its latest block"
    description: "The node responds to JSON-RPC calls with errors, so its chain is not being checked."
  finality-violated:
    value: finality-broken
    above: 0
    keep-firing: true
    availability: not_ready
    summary: "A finalized block was replaced on {member}"
    description: "The node returns a different hash for a block that it had reported as finalized."
  chain-stalled:
    value: chain-head-age
    above: head-age-seconds
    keep-firing: true
    availability: not_ready
    summary: "{member} has no recent block"
    description: "No node of its chain has a block from the last {head-age-seconds} seconds. The sequencer has stopped, or the nodes are not syncing."
    blind-spot: "While its nodes catch up, they do not show whether the chain has new blocks. Add another node of that chain."
  chain-unreachable:
    concern: member
    needs: [chain-id]
    for: {page: 30s, clear-after: 5s}
    availability: unknown
    worsened-by-restart: none
    blind-spot: none
    summary: "the chain of {member} has no node that responds"
    description: "The chain has several nodes, and all are unreachable. It may still run, but its messages are not being checked."
    explains: [messages-unread]
    remedy: "Check the process and the log of each node of that chain, and the agent's network path to {host}."
    action: {inspect: [process, log, network]}
  node-catching-up:
    concern: member
    value: catch-up-blocks
    above: sync-gap-blocks
    for: {warning: 0s, page: 15m, clear-after: 5s}
    summary: "{member} fell behind its chain and is catching up"
    description: "It went back or was away, and lacks more than {sync-gap-blocks} blocks. Its clients get old data until it has them."
    explains: [node-behind, endpoint-inconsistent, messages-unread, member-unstable]
    remedy: "Keep clients off {member} until it has caught up. If the gap does not shrink, check its rollup node and its peers. Its log from before the gap shows why it fell behind."
    action: [{run: divert-clients}, {inspect: log}]
  # A reorg reaches the nodes at different times.
  node-forked:
    concern: member
    value: forked
    above: 0
    for: {warning: 30s, clear-after: 10s}
    worsened-by-restart: none
    summary: "{member} is on a different fork than another node of its chain"
    description: "The two nodes have different blocks at the same height. Either of them may be wrong."
    explains: [node-behind]
    remedy: "Compare the latest block's hash on {member} with an independent node, and route clients away from each node that differs."
    action: {inspect: data, of: all}
  node-behind:
    concern: member
    value: peer-gap
    above: sync-gap-blocks
    summary: "{member} is behind another node of its chain"
    description: "It trails by more than {sync-gap-blocks} blocks. Messages are checked against the other node."
  endpoint-inconsistent:
    concern: member
    value: head-regression
    above: sync-gap-blocks
    for: {warning: 0s, clear-after: 30s}
    summary: "{member} returns older blocks than it did before"
    description: "Its latest block went back by more than {sync-gap-blocks}. A backend behind its load balancer lags, or the node was rewound."
    explains: [node-behind, blocks-unchecked, messages-unread]
  message-unverified:
    value: messages-undecided
    above: message-undecided-seconds
    keep-firing: true
    availability: affected
    summary: "A message on {member} cannot be verified"
    description: "The referenced log has been unavailable for more than {message-undecided-seconds} seconds."
  safe-message-unverified:
    concern: message
    value: messages-unverified-safe
    above: 0
    for: {page: 30s}
    keep-firing: true
    summary: "A message on {member} became safe or final without being verified"
    description: "The agent cannot read the referenced log. If the message is forged, the chain will no longer replace its block."
    explains: [message-unverified]
  nodes-disagree:
    concern: message
    value: messages-disputed
    above: 0
    for: {warning: 10s, page: 10m}
    keep-firing: true
    summary: "Nodes disagree about a message on {member}"
    description: "The source chain's node does not have the referenced log, but conflicts with another node or does not call that block safe. It may be on an abandoned fork."
  blocks-unchecked:
    concern: message
    value: blocks-unchecked
    above: 0
    for: {warning: 0s, page: 15m}
    keep-firing: true
    summary: "Some blocks of {member} could not be checked"
    description: "A node has pruned or refuses the data that is needed, so these blocks may contain invalid messages."
    explains: [messages-unread]
  transactions-missing:
    concern: message
    value: transactions-missing
    above: 0
    for: 1m
    keep-firing: true
    summary: "{member} does not return the transactions of its messages"
    description: "Their access lists cannot be checked."
  safe-head-stale:
    concern: message
    value: safe-head-age
    above: 1h
    for: 30s
    summary: "The safe head of {member} is stale"
    description: "It is more than {threshold} behind the latest block. Invalid blocks are not replaced until it advances."
    blind-spot: "Use a node that supports the safe block tag. Without it, cross-safety violations are detected late or not at all."
    explains: [finalized-head-stale]
  finalized-head-stale:
    concern: message
    value: finalized-head-age
    above: 2h
    for: 30s
    summary: "The finalized head of {member} is stale"
    description: "It is more than {threshold} behind the latest block."
    blind-spot: "Use a node that supports the finalized block tag. Without it, finality violations are not detected."
  rpc-rate-limited:
    concern: member
    value: rate-limited
    above: 0
    for: {warning: 10s, clear-after: 1m}
    summary: "The RPC provider of {member} is rate limiting the agent"
    description: "Requests are suspended until the provider allows them again, which delays detection."
    explains: [messages-unread]
  checkpoint-failing:
    concern: message
    value: checkpoint-failing
    above: 0
    for: 10s
    summary: "The checkpoint for {member} cannot be read or written"
    description: "Monitoring continues, but scan progress and open messages may not survive a restart of the agent."

fatal-errors:
  - datadir already used by another process
  - no space left on device
  - address already in use
  - read-only file system
