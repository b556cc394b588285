causes:
  message-invalid:
    summary: A chain executed a message that was never sent.
    when: [message-invalid]
    data-at-risk: true
    remedy: Enable the failsafe of the interop filter so that no further messages are accepted, then check that the block is replaced.

remedies:
  message-invalid.recovered: Disable the failsafe if you enabled it.
  cross-safety-violated: &pause Enable the failsafe of the interop filter and pause the bridge of {member}, then call the chain's maintainers.
  message-undeclared: *pause
  finality-violated: >-
    Fetch that block from another node of the same chain. If it also returns the new block, pause the bridge of {member} and call the
    chain's maintainers.
  message-unverified: >-
    Check the node of the chain that the message refers to. If none is monitored, add one, or list all chains of the set in parameters.chains.
  chain-stalled: &inspect "{inspect}."
  messages-unread: *inspect
  member-unready: *inspect
