# The commands expect VAULT_ADDR to name an unsealed node, with the usual TLS and token variables.

symptoms:
  connectivity: {conditions: [autopilot-unhealthy]}

remedies:
  restart-warning: Have the unseal keys ready, unless the node has auto-unseal.
  credentials-rejected: >-
    Set `telemetry { unauthenticated_metrics_access = true }` in the listener of {member}. A token is not enough, because a standby then redirects
    to the leader.
  network-partition:
    - if: [detail.cut_off=true, detail.majority=true]
      step:
        - "{member} is cut off."
        - &sides Check the network between the {detail.sides} on the port of `cluster_addr`, by default 8201.
        - &majority Do not restart nodes on the majority side.
    - if: [detail.majority=true]
      step: [*sides, *majority]
    - step: [*sides, "Do not restart any node, because that does not reconnect them."]
  member-stopped: "{start}, then run `vault operator unseal` against it, unless it has auto-unseal."
  unmonitored-member-down: >-
    Find {detail.id} with `vault operator raft list-peers`, start and unseal it if it is down, and make sure that the agent's configuration
    or discovery lists it.
  quorum-lost.first: >-
    Run `vault status` against each node, then start and unseal the missing ones with their data. Recovery with peers.json can lose writes,
    so use it only if they are gone for good.
