# HashiCorp Vault with integrated Raft storage. Tested with Vault 2.0.1.
#
# Each node needs these settings, so that standby and sealed nodes serve their own metrics:
#
#   telemetry { disable_hostname = true }
#   listener "tcp" { telemetry { unauthenticated_metrics_access = true } }
extends: base

terminology: {member: node, leader: Vault leader, follower: standby}
pages: {path: "/v1/sys/metrics?format=prometheus"}
poll-every: 1s

parameters:
  # Vault's default election timeout is between 5 s and 10 s.
  election-timeout: {type: duration, default: 10s}
  # The number of voters, if not all of them are configured.
  committee-size: {type: number}

signals:
  # A node exports cluster="" until it learns the cluster's name, and then leaves that series behind with a stale value.
  leads:
    - {metrics: [vault_core_active], not-labels: {cluster: ""}}
    - {metrics: [vault_core_active]}
    - {metrics: [vault_core_unsealed], how: zero-when-present}
  # A sealed node does not take part in Raft.
  in-group:
    - {metrics: [vault_core_unsealed], not-labels: {cluster: ""}}
    - {metrics: [vault_core_unsealed]}
  # Only the leader updates these three.
  autopilot-healthy: [{metrics: [vault_autopilot_healthy], only-when-leading: true}]
  failure-tolerance: [{metrics: [vault_autopilot_failure_tolerance], only-when-leading: true}]
  committee-size: [{metrics: [vault_raft_peers], only-when-leading: true}]
  fsm-pending:
    - {metrics: [vault_raft_storage_stats_fsm_pending], not-labels: {cluster: ""}}
    - {metrics: [vault_raft_storage_stats_fsm_pending]}
  start-time: [{metrics: [process_start_time_seconds]}]
  process-activity: [{metrics: [process_cpu_seconds_total]}]
  open-fds: [{metrics: [process_open_fds]}]
  max-fds: [{metrics: [process_max_fds]}]

restart: {start-time: process_start_time_seconds}

# Vault exports no peer connections and refreshes its Raft indexes only every 10 s, so the conditions that need those stay off.
conditions:
  leader-absent: {warning: 15s, page: 1m}
  leader-multiple: on
  leader-churn: on
  quorum-lost: on
  quorum-margin: on
  crash-loop: on
  # node-sealed is more specific.
  member-booting: off

# Whatever explains a lost peer, such as a stopped node, also explains these.
symptoms:
  connectivity: {conditions: [autopilot-unhealthy, no-failure-tolerance]}

rules:
  node-sealed:
    value: in-group
    below: 1
    for: {warning: 15s, page: 10m}
    summary: "{member} is sealed"
    description: A sealed node does not vote or serve requests.
    remedy: Run `vault operator unseal` against {member}. With auto-unseal, check that {host} can reach the key service.
    explains: [quorum-margin, quorum-lost, leader-absent, autopilot-unhealthy, no-failure-tolerance]
  autopilot-unhealthy:
    concern: raft
    scope: leader
    value: autopilot-healthy
    below: 1
    for: {warning: 30s, clear-after: 15s}
    summary: autopilot reports an unhealthy node
    description: The leader has lost contact with a node, or the node is too far behind.
    remedy: Run `vault operator raft autopilot state` to find the node, then check its process and its cluster port.
  # Unlike quorum-margin, this also covers a node that hangs or is cut off from its peers.
  no-failure-tolerance:
    concern: bond
    scope: leader
    value: failure-tolerance
    below: 1
    when: {value: committee-size, above: 2}
    for: 15s
    summary: autopilot reports that one more failure would lose quorum
    remedy: Run `vault operator raft autopilot state` and repair the unhealthy node before you stop any other.
  apply-backlog:
    concern: raft
    value: fsm-pending
    above: 64
    when: in-group
    for: 5m
    summary: "{member} is slow to apply committed entries"
    description: More than {threshold} batches of entries are waiting to be applied.
    remedy: Check disk latency on {host} with `iostat -x 1 5`.
  descriptors-low:
    value: {ratio: [open-fds, max-fds]}
    above: 0.8
    for: {warning: 5m, page: 15m}
    summary: "{member} is running out of file descriptors"
    remedy: Raise LimitNOFILE on {host}.
