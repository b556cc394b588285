restarts: none

causes:
  cross-safety-violated:
    summary: "The chain promoted a block with an invalid message instead of replacing it."
    when: [cross-safety-violated]
    explains: [message-invalid]
    data-at-risk: true
    remedy:
      - if: [signal.by-chains]
        step:
          - &chains "Is parameters.chains still right? If not, correct it and reload the agent. Continue only if it is right."
          - &pause >-
            Enable the interop filter's failsafe, pause the bridge of {member} unless you know that its `safe` tag means only local-safe,
            and call the chain's maintainers.
            GET /api/v1/clusters/{cluster}/messages?status=invalid lists the transactions.
        action: {inspect: agent}
        then: &pause-actions [{run: failsafe}, {run: pause-bridge}, {escalate: member}]
      - if: [signal.by-message-expiry]
        step:
          - &message-expiry "Is parameters.message-expiry still right? If not, correct it and reload the agent. Continue only if it is right."
          - *pause
        action: {inspect: agent}
        then: *pause-actions
      - if: [signal.by-activation-time]
        step:
          - &activation-time "Is parameters.activation-time still right? If not, correct it and reload the agent. Continue only if it is right."
          - *pause
        action: {inspect: agent}
        then: *pause-actions
      - step: *pause
        action: *pause-actions
  message-undeclared:
    summary: "The inbox contract accepted a message that the transaction did not declare."
    when: [message-undeclared]
    data-at-risk: true
    remedy:
      step: >-
        Enable the interop filter's failsafe and check the transaction's access list on a second node.
        If the checksum is missing there too, pause the bridge of {member} and call the chain's maintainers.
      action: [{run: failsafe}, {inspect: data}]
      then: [{run: pause-bridge}, {escalate: member}]
  finality-violated:
    summary: "The node replaced a finalized block."
    when: [finality-violated]
    data-at-risk: true
    remedy:
      step: >-
        Fetch that block from a second node of the same chain.
        If it was replaced there too, pause the bridge of {member} and call the chain's maintainers.
      action: {inspect: data}
      then: [{run: pause-bridge}, {escalate: member}]
  message-invalid:
    summary: "A block contains an invalid message."
    when: [message-invalid]
    data-at-risk: true
    remedy:
      - if: [signal.by-chains]
        step:
          - *chains
          - &block >-
            Enable the interop filter's failsafe, which also blocks valid messages, then confirm that the block is replaced.
            If it is not, or the chain stops, call the chain's maintainers.
            GET /api/v1/clusters/{cluster}/messages?status=invalid lists the transactions.
        action: {inspect: agent}
        then: &block-actions [{run: failsafe}, {inspect: data}]
      - if: [signal.by-message-expiry]
        step: [*message-expiry, *block]
        action: {inspect: agent}
        then: *block-actions
      - if: [signal.by-activation-time]
        step: [*activation-time, *block]
        action: {inspect: agent}
        then: *block-actions
      - if: [member.chain-stalled]
        step: >-
          The block has not been replaced, and {member} sees no new blocks. Call the chain's maintainers now. Enable the interop filter's
          failsafe, if it is still off. GET /api/v1/clusters/{cluster}/messages?status=invalid lists the transactions.
        action: [{escalate: member}, {run: failsafe}]
      - step: *block
        action: *block-actions
remedies:
  member-booting.first:
    step: Call eth_chainId and eth_getBlockByNumber on {member}. Check that it is an execution node with the eth API enabled, and has finished starting.
    action: {inspect: [status, configuration]}
  message-invalid.first:
    step: [&parameters "First check that parameters.chains lists every chain of the set.", *block]
    action: *block-actions
  cross-safety-violated.first:
    step: [*parameters, *pause]
    action: *pause-actions
  message-invalid.note: &failsafe
    step: >-
      The failsafe is `admin_setFailsafeEnabled` on each filter, and survives its restart only with --data-dir:
      https://github.com/ethereum-optimism/optimism/tree/develop/op-interop-filter
  cross-safety-violated.note: *failsafe
  message-undeclared.note: *failsafe
  message-invalid.recovered:
    step: "Find out how the message was accepted before you disable the failsafe."
    action: {inspect: data}
  nodes-disagree:
    brief: >-
      Compare the source block's hash on each node of its chain and on an independent one, before you act on the message. {detail.says}.
    step: >-
      Compare the source block's hash on each node of its chain and on an independent one, before you act on the message. Fix the sync of each node
      whose hash differs from the independent one's. If all match, the message is invalid: enable the interop filter's failsafe.
    action: {inspect: data, of: all}
    then: {run: failsafe}
  message-unverified:
    step: >-
      Check that the source chain's node is in sync and still has the referenced block.
      If that chain has no member, add one, or list the whole dependency set in parameters.chains.
    action: {inspect: status, of: all}
  safe-message-unverified.first:
    step: >-
      Find the message in GET /api/v1/clusters/{cluster}/messages?status=pending,unwatched and compare it with its source log on an
      independent node. It may still be valid.
    action: {inspect: data}
  safe-message-unverified:
    - if: [detail.says]
      brief: >-
        Compare the message with its source log on an independent node. GET /api/v1/clusters/{cluster}/messages?status=pending,unwatched lists
        it. On {member}, {detail.says}.
      check: &compare-with-source >-
        A message became safe or final without being verified; it may still be valid.
        Find it in GET /api/v1/clusters/{cluster}/messages?status=pending,unwatched and compare it with its source log on an independent node.
      step: &serve-logs Then give the agent a node of the source chain that is in sync and serves that block's logs.
      action: {inspect: data}
    - brief: >-
        Compare the message with its source log on an independent node. GET /api/v1/clusters/{cluster}/messages?status=pending,unwatched lists
        it.
      check: *compare-with-source
      step: *serve-logs
      action: {inspect: data}
  messages-unread:
    step: >-
      Check queued_blocks and last_error in GET /api/v1/clusters/{cluster}/messages.
      If the queue is not shrinking, fix that error or point {member} at a faster node.
    action: {inspect: status}
  blocks-unchecked:
    step: >-
      Use nodes with full history; the ranges in GET /api/v1/clusters/{cluster}/messages are retried automatically.
      If you have audited them another way, set parameters.acknowledged-until to the current Unix time.
    action: {repair: agent}
  transactions-missing:
    brief: Check whether {member} has its transaction index enabled.
    step: "Enable the transaction index on {member}, or use a node that serves eth_getTransactionByHash."
    action: {inspect: configuration}
    then: {repair: configuration}
  chain-stalled:
    step: "Compare the latest block of {member} with an independent node. If both have stopped, check the sequencer; otherwise check this node's sync."
    action: {inspect: [status, upstream]}
  endpoint-inconsistent:
    brief: >-
      Compare eth_blockNumber on the nodes behind {member}, and take the lagging one out of its load balancer. A single node must catch up.
    step: >-
      If {member} is a load balancer, compare eth_blockNumber on its backends and take the lagging one out, or give the agent each node's own
      address. If it is one node, it was rewound. If it does not catch up, check its rollup node.
    action: {inspect: status}
  node-behind:
    step: "Check that the rollup node of {member} is running, has peers and can reach the Engine API of {member}."
    action: {inspect: [upstream, network]}
  credentials-rejected:
    - if: [detail.unauthenticated=true]
      step: >-
        Check the agent's key or credentials for {member}, and test them with `quorumwatch check --live FILE`. Clients that share them may be
        affected too.
      action: {inspect: agent}
    - brief: Try {member} from a client. If clients work, check that op-geth's `--http.vhosts` has {host}, and the agent's credentials.
      step: >-
        op-geth answers 403 to a host name that is not in its `--http.vhosts`: add {host} to that flag, or give the agent the node's IP address.
        If a provider or proxy serves {member}, check the key or credentials instead. Test with `quorumwatch check --live FILE`.
      action: {inspect: [clients, configuration, agent]}
  safe-head-stale:
    step: "Check that the batcher is posting to L1, and that the rollup node of {member} is deriving and cross-validating blocks."
    action: {inspect: [upstream, network]}
  finalized-head-stale:
    step: "Check that L1 is finalizing, and that the rollup node of {member} can reach its L1 endpoints."
    action: {inspect: [upstream, network]}
  rpc-rate-limited:
    brief: Check the provider's quota for {member}.
    step: "Raise the provider's quota for {member}, use your own node, or increase poll-every."
    action: {inspect: configuration}
    then: {repair: configuration}
  checkpoint-failing:
    step: "Find the checkpoint_write_failed or checkpoint_unreadable event in the agent's log, and check the space and permissions of agent.journal-directory."
    action: {inspect: agent}
  member-unready:
    step: "Check that {member} is running with the eth API enabled. {inspect}."
    action: {inspect: [process, configuration]}

measurements:
  chain-stalled: "The latest block is {seconds:value} old."
  node-catching-up: &behind "{member} is {value} blocks behind."
  node-behind: *behind
  endpoint-inconsistent: "{member} went back by {value} blocks."
  messages-unread: "The scan of {member} is {seconds:value} behind."
  message-unverified: "The message has waited for {seconds:value}."
  safe-head-stale: &head-age "It is {seconds:value} behind the latest block."
  finalized-head-stale: *head-age

headlines:
  finality-violated.resolved: this alert has ended, which does not undo the replacement of a finalized block
  cross-safety-violated.resolved: this alert has ended, but an invalid message stays if its block was finalized
  cross-safety-violated: the chain of {subjects} {has} marked a block with an invalid message as safe
  message-invalid: a chain {has} executed an invalid cross-chain message
  cross-safety-violated.absent-chain: a safe block of chain {chain-id} has a message from chain {absent-chain}, which parameters.chains lacks
  # Of several signals, the first in alphabetical order applies.
  message-invalid.absent-chain: chain {chain-id} {has} executed a message from chain {absent-chain}, which parameters.chains lacks
  message-invalid.chain-id: chain {chain-id} {has} executed an invalid cross-chain message
  chain-stalled.chain-id: "{subjects} {have} no recent block of chain {chain-id}"
  endpoint-inconsistent: "{subjects} {is} returning outdated blocks"
