restarts: none

causes:
  cross-safety-violated:
    summary: "The chain promoted a block with an invalid message instead of replacing it."
    when: [cross-safety-violated]
    explains: [message-invalid]
    data-at-risk: true
    remedy: >-
      Enable the interop filter's failsafe, pause the bridge of {member} and call the chain's maintainers.
      GET /api/v1/clusters/{cluster}/messages?status=invalid lists the transactions.
  message-undeclared:
    summary: "The inbox contract accepted a message that the transaction did not declare."
    when: [message-undeclared]
    data-at-risk: true
    remedy: >-
      Enable the interop filter's failsafe and check the transaction's access list on a second node.
      If the checksum is missing there too, pause the bridge of {member} and call the chain's maintainers.
  finality-violated:
    summary: "The node replaced a finalized block."
    when: [finality-violated]
    data-at-risk: true
    remedy: >-
      Fetch that block from a second node of the same chain.
      If it was replaced there too, pause the bridge of {member} and call the chain's maintainers.
  message-invalid:
    summary: "A block contains an invalid message."
    when: [message-invalid]
    data-at-risk: true
    remedy: >-
      Enable the interop filter's failsafe so that no more messages are accepted, then confirm that the block is replaced.
      GET /api/v1/clusters/{cluster}/messages?status=invalid lists the transactions.
remedies:
  message-invalid.recovered: "Find out how the message was accepted before you disable the failsafe."
  nodes-disagree: >-
    Compare the hash of the referenced block on the source chain's node and on an independent node before you act on the message.
    If the hashes differ, fix the source node's sync. If they match, the message is invalid: enable the interop filter's failsafe.
  message-unverified: >-
    Check that the source chain's node is in sync and still has the referenced block.
    If that chain has no member, add one, or list the whole dependency set in parameters.chains.
  safe-message-unverified:
    brief: >-
      Compare the message with its source log on an independent node. GET /api/v1/clusters/{cluster}/messages?status=pending,unwatched lists
      it.
    step: >-
      A message became safe or final without being verified; it may still be valid.
      Find it in GET /api/v1/clusters/{cluster}/messages?status=pending,unwatched and compare it with its source log on an independent node.
      Then give the agent a node of the source chain that is in sync and serves that block's logs.
  messages-unread: >-
    Check queued_blocks and last_error in GET /api/v1/clusters/{cluster}/messages.
    If the queue is not shrinking, fix that error or point {member} at a faster node.
  blocks-unchecked: >-
    Use nodes with full history; the ranges in GET /api/v1/clusters/{cluster}/messages are retried automatically.
    If you have audited them another way, set parameters.acknowledged-until to the current Unix time.
  transactions-missing: "Enable the transaction index on {member}, or use a node that serves eth_getTransactionByHash."
  chain-stalled: "Compare the latest block of {member} with an independent node. If both have stopped, check the sequencer; otherwise check this node's sync."
  endpoint-inconsistent: >-
    If {member} is a load balancer, compare eth_blockNumber on its backends and take the lagging one out, or give the agent each node's own
    address. If it is one node, it was rewound: check that it is catching up.
  node-behind: "Check that the rollup node of {member} is running, has peers and can reach the Engine API of {member}."
  credentials-rejected:
    brief: Try {member} from a client. If clients work, check that op-geth's `--http.vhosts` has {host}, and the agent's credentials.
    step: >-
      op-geth answers 403 to a host name that is not in its `--http.vhosts`: add {host} to that flag, or give the agent the node's IP address.
      If a provider or proxy serves {member}, check the key or credentials instead. Test with `quorumwatch check --live FILE`.
  safe-head-stale: "Check that the batcher is posting to L1, and that the rollup node of {member} is deriving and cross-validating blocks."
  finalized-head-stale: "Check that L1 is finalizing, and that the rollup node of {member} can reach its L1 endpoints."
  rpc-rate-limited: "Raise the provider's quota for {member}, use your own node, or increase poll-every."
  checkpoint-failing: "Find the checkpoint_write_failed or checkpoint_unreadable event in the agent's log, and check the space and permissions of agent.journal-directory."
  member-unready: "Check that {member} is running with the eth API enabled. {inspect}."

headlines:
  message-invalid: a chain {has} executed an invalid cross-chain message
  endpoint-inconsistent: "{subjects} {is} returning outdated blocks"
