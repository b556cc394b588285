# Vault with integrated Raft storage, or with a storage backend that elects the active node. Tested with Vault 2.0.1.

extends: raft
service: {needs: majority}
topology: leader
# Readiness: an unsealed node is usable while requests through it reach a working leader, even if its own log lags.
# Despite its name, raft_committed_index is the last entry in the node's log.
capabilities: [forwards-to-leader, uncommitted-index, commits-whole-log]
java-rules: [io.quorumwatch.profile.raft.SlowLogRules]
terminology: {member: node, leader: Vault leader, follower: standby}
roles: {all: [member, learner], default: member, voters: [member], in-group: [member, learner]}
deriver: {name: vault}

pages: {path: "/v1/sys/metrics?format=prometheus"}
# After a leader freezes, the other nodes do not respond for about 4 s while one takes over. That must not be three failed scrapes.
poll-every: 2s
requests:
  # Each node answers these two itself, without a token and without an audit entry.
  health: {path: /v1/sys/health, statuses: [200, 429, 472, 473, 474, 500, 501, 503, 530]}
  leader: {path: /v1/sys/leader, statuses: [200, 500, 503]}
  raft: {path: /v1/sys/storage/raft/configuration, every: 10s, needs-credentials: true}
  token: {path: /v1/auth/token/lookup-self, every: 1m, needs-credentials: true}

# Earlier versions report neither an isolated standby nor a removed node.
version: {minimum: 1.19.0, request: health, field: /version}
setup-hints:
  - request: health
    field: /sealed
    hint: >-
      Vault responds, but not with metrics; it needs telemetry { disable_hostname = true } in its configuration, and
      telemetry { unauthenticated_metrics_access = true } in its listener
store-hint: {metric: vault_consul_get_count, hint: Vault keeps its data in Consul}

checks:
  # Vault reads without consensus and audits each read, so a read would cost much and prove no more.
  connect: {path: /v1/sys/health, statuses: [200, 429, 472, 473, 474], failed: [501]}
  # A cubbyhole belongs to its token, needs no mount and is deleted with the token.
  write:
    path: /v1/cubbyhole/quorumwatch
    body: '{"check": "1"}'
    statuses: [200, 204]
    failed:
      - Vault is sealed
      - active cluster node not found
      - leadership lost
      - node is not the leader
      - timed out enqueuing operation
      - raft is already shutdown
    # A standby that cannot forward, as during a failover, redirects to the active node, which has its own check.
    skipped: [307]
    waits-for-log: true
    needs-credentials: true
    hint: Use a service token whose policy grants create and update on cubbyhole/quorumwatch.
    blind-spot: a leader whose disk hangs is noticed only while clients keep writing

parameters:
  # Vault draws it from between 1 s and 2 s, times performance_multiplier, which is 5 by default.
  election-timeout: {type: duration, default: 10s}
  # The number of voters, if not all of them are configured.
  committee-size: {type: number}
  # The watched cluster that Vault uses as its storage backend.
  storage: {type: store}

signals:
  leads:
    # 0 on a node that leads a cluster of its own, and otherwise absent.
    - {metrics: [leader_address], how: derived}
    - {request: health, field: /standby, equals: false}
  # A standby that is cut off still reads the leader's address from its own storage.
  hears-leader:
    - {request: health, field: /ha_connection_healthy}
    - {request: leader, field: /leader_address, how: present, zero-is-absent: true}
    # A listener with redact_addresses empties that address, so an empty one counts only from a node that has shown one before.
    - {metrics: [leader_address], how: derived}
    - {request: leader, query: "is_self || ((!ha_enabled || null) && `0`)"}
    # From 1.19 on, a standby that has a leader reports its connection, even with that setting.
    - {request: health, query: "((standby && removed_from_cluster == `false`) || null) && `0`"}
  # 1 if hears-leader rests on that stored address, as on OpenBao.
  remembers-leader: [{request: health, query: "ha_connection_healthy == null"}]
  # A sealed node does not take part in Raft, and one that cannot read its storage shows nothing about its network.
  in-group: [{request: leader, query: "errors && `0`"}, {request: health, field: /sealed, equals: false}]
  initialized: [{request: health, field: /initialized}]
  # 1 on a node that leads a cluster of its own, which then counts as outside the group.
  alone: [{metrics: [leader_address], how: derived, by-one-member: true}]
  # 1 on a leader whose member list lacks a majority of the configured nodes.
  lists-minority: [{metrics: [vault_raft_peers], how: derived, by-one-member: true}]
  own-followers: [{metrics: [leader_cluster_address], how: derived, by-one-member: true}]
  # Vault reports it from 1.19.
  removed: [{request: health, field: /removed_from_cluster, missing: 0}]
  commit-index: [{request: leader, field: /raft_committed_index, zero-is-absent: true}]
  applied-index: [{request: leader, field: /raft_applied_index, zero-is-absent: true}]
  elected-externally:
    - {request: leader, query: "raft_applied_index && `0`"}
    # Raft can also elect for another backend (ha_storage).
    - {metrics: [vault_raft_peers, vault_raft_apply, vault_raft_rpc_appendEntries_count, vault_raft_storage_get_count], how: zero-when-present}
    - {request: leader, query: "ha_enabled && leader_address && `true` || null"}
    # While the backend fails, only the metrics show that the node has used one.
    - {metrics: [vault_barrier_get_count], how: present, zero-is-absent: true}
  storage-error: [{request: leader, equals: 500}]
  # Heartbeats count too.
  leader-messages: [{metrics: [vault_raft_rpc_appendEntries_count], how: sum, by-one-member: true}]
  # They appear with the first write.
  log-writes: [{metrics: [vault_raft_leader_dispatchLog_count, vault_raft_rpc_appendEntries_storeLogs_count], how: sum, by-one-member: true}]
  log-write-milliseconds: [{metrics: [vault_raft_leader_dispatchLog_sum, vault_raft_rpc_appendEntries_storeLogs_sum], how: sum, by-one-member: true}]
  # The writes that have reached Raft, whether or not they commit.
  write-attempts: [{metrics: [vault_raft_apply], how: sum, only-when-leading: true, by-one-member: true}]
  audits: [{metrics: [vault_audit_log_request_count], how: sum, by-one-member: true}]
  audit-milliseconds: [{metrics: [vault_audit_log_request_sum], how: sum, by-one-member: true}]
  audit-device-failures:
    - {metrics: [vault_audit_sink_failure], how: sum, by-one-member: true}
    - {metrics: [vault_audit_sink_success], how: zero-when-present, by-one-member: true}
  # A node exports cluster="" until it learns the cluster's name, and then leaves that series behind with a stale value.
  term: [{metrics: [vault_raft_storage_stats_term], how: max, refreshed-every: 10s}]
  fsm-pending:
    - {metrics: [vault_raft_storage_stats_fsm_pending], not-labels: {cluster: ""}}
    - {metrics: [vault_raft_storage_stats_fsm_pending]}
  committee-size: [{metrics: [vault_raft_peers], only-when-leading: true, by-one-member: true}]
  lease-checked-after: [{metrics: [vault_raft_leader_lastContact_count], how: derived, by-one-member: true}]
  # Without a token, only this shows that some nodes do not vote.
  spare-voters: [{metrics: [vault_autopilot_failure_tolerance], only-when-leading: true, by-one-member: true}]
  autopilot-healthy: [{metrics: [vault_autopilot_healthy], only-when-leading: true, by-one-member: true}]
  # Vault fails a request that it cannot audit, and still passes its health check. The counters appear with the first request.
  # A standby that serves reads audits them itself.
  unready:
    - {metrics: [vault_audit_log_request_failure, vault_audit_log_request_count], how: mostly-failing, by-one-member: true}
  in-flight: [{metrics: [vault_core_in_flight_requests], not-labels: {cluster: ""}, only-when-leading: true, by-one-member: true}]
  handled: [{metrics: [vault_core_handle_request_count], how: sum, only-when-leading: true, by-one-member: true}]
  # A token is optional, so check and inspect must not report these two as missing.
  token-ttl: [{request: token, field: /data/ttl, by-one-member: true}]
  # It is 0 for a token that never expires.
  token-lifetime: [{request: token, field: /data/creation_ttl, by-one-member: true}]
  # Only Vault Enterprise has a licence. A sealed node has nothing left to lose by a restart.
  license-terminated: [{request: health, query: "license && license.terminated && !sealed", by-one-member: true}]
  license-expiry: [{request: health, field: /license/expiry_time, by-one-member: true}]
  server-time: [{request: health, field: /server_time_utc}]
  start-time: [{metrics: [process_start_time_seconds]}]
  process-activity: [{metrics: [process_cpu_seconds_total]}]
  open-fds: [{metrics: [process_open_fds]}]
  max-fds: [{metrics: [process_max_fds]}]

identity: [{metric: vault_raft_storage_stats_term, label: peer_id}]
attributes:
  id: [{metric: vault_raft_storage_stats_term, label: peer_id}]
  cluster: [{request: health, field: /cluster_id}]
peers:
  - {request: raft, list: /data/config/servers, id: /node_id, voter: /voter, address: /address, only-when-leading: true}
  - {label: node_id, healthy: vault_autopilot_node_healthy, only-when-leading: true, refreshed-every: 10s}
restart: {start-time: process_start_time_seconds}

charts:
  commits: {title: Entries committed per second, rate: commit-index}

restart-advice:
  loopback-address: >-
    Remove it from the member list (`vault operator raft remove-peer`), stop it, and wait until the others have a leader. Then correct the
    address that it advertises, move its Raft data aside, and let it join them again.
  # Without a token, or if it did not see the change, the agent cannot tell a recovery from a node that was initialized by mistake.
  pause-writes-for-start:
    signal: lists-minority
    message: >-
      Most nodes are not in the leader's member list, and on their old data they can elect a second leader. If they are new, or you
      recovered the leader on purpose, start them only with empty data. Otherwise pause writes, and stop the leader first.
  refuse:
    - signal: license-terminated
      protects-data: true
      message: >-
        The licence of {member} has terminated, so it could not start or unseal again. First replace its licence file and send Vault SIGHUP.
        If only a restart can load the new licence, check that with `vault license inspect`, and restart without approval.
  repair:
    # A node reads its storage stanza only at its start. The step permits the restart only once the store serves.
    # A node whose health check fails with 500 counts as booting.
    - cause: storage-failing
      despite: [storage-failing, leader-absent, quorum-lost, member-booting, member-not-serving, no-serving-member, cluster-not-ready]
  warn:
    - {signal: leads, message: "To avoid an election without it, run `vault operator step-down` first, and ask again."}
    - {message: "{member} comes back sealed, unless it has auto-unseal."}

conditions:
  leader-absent: {warning: 20s, page: 1m, clear-after: 10s}
  # Followers forward requests to the leader, so lag alone is not urgent. catch-up-stuck pages sooner.
  member-lagging: {page: 5m}
  # No signal shows heartbeats, elections or how many writes wait.
  member-hung: off
  election-fruitless: off
  commit-frozen: off
  # node-sealed is more specific.
  member-booting: off

restarts: none

questions:
  leader:
    ask: Is there one {term:leader}?
    proof: leader
    also: [leader-lookup-failing, own-cluster]
    figures: ["{leader}"]

rules:
  own-cluster:
    value: alone
    above: 0
    availability: not_ready
    for: {page: 0s, clear-after: 5s}
    blind-spot: none
    summary: "{member} leads a cluster of its own"
    description: It accepts writes apart from the nodes that have the data of the cluster.
  node-sealed:
    value: in-group
    below: 1
    # Removed and uninitialized nodes also call themselves sealed, but cannot be unsealed.
    when: [initialized, {value: removed, below: 1}, {value: storage-error, below: 1}, {value: alone, below: 1}]
    for: {warning: 15s, page: 10m}
    summary: "{member} is sealed"
    description: A sealed node does not vote or serve requests.
    brief: Unseal {member} with `vault operator unseal` on {host}. With auto-unseal, check that it reaches the key service.
    remedy: >-
      Run `vault status` and `vault operator unseal` with `VAULT_ADDR` set to {member}. With auto-unseal, check that {host} can reach the key
      service. If unsealing hangs, check that its data volume is mounted.
    action: {run: unseal}
    explains: &absent [quorum-lost, quorum-margin, partition, bond-missing, bond-flapping, leader-absent, member-not-serving, autopilot-unhealthy]
  node-removed:
    value: removed
    above: 0
    for: {warning: 15s, page: 10m}
    summary: "{member} was removed from the cluster"
    description: A removed node seals itself, and cannot be unsealed or rejoin with its data.
    explains: *absent
  node-uninitialized:
    value: initialized
    below: 1
    when: {value: removed, below: 1}
    for: {warning: 15s, page: 10m}
    summary: "{member} has no data and has not joined the cluster"
    description: The node is new, or has started without its data volume.
    explains: *absent
  audit-failing:
    value: unready
    above: 0
    when: leads
    availability: not_ready
    for: {warning: 5s, page: 15s, clear-after: 5s}
    summary: "{member} rejects requests because it cannot write its audit log"
    description: Vault fails a request that no audit device has recorded.
    brief: Check the free space of the audit volume of {member} (`df`), and the destination of its audit device. Do not disable the device.
    remedy: >-
      Free space on the audit volume of {member} (`df`) by archiving old logs, or repair the destination of its audit device. Send Vault SIGHUP if you replace the
      file. Disabling the device would lose the salt of its hashes.
    action: {inspect: [audit, disk]}
    then: {repair: audit}
    explains: [member-not-serving]
  # A request waits for every audit device twice, so this latency reaches a client's usual timeout.
  audit-slow:
    value: {ratio: [{rate: audit-milliseconds, window: 30s}, {rate: audits, window: 30s}]}
    above: 2500
    when: leads
    availability: not_ready
    stops-writes: true
    for: {warning: 5s, page: 15s, clear-after: 10s}
    blind-spot: none
    summary: "requests to {member} wait for an audit device"
    description: Auditing a request took more than {threshold} ms on average.
  audit-device-failing:
    value: {rate: audit-device-failures, window: 30s}
    above: 0
    # Longer than the window, so that one reconnection raises nothing.
    for: 45s
    blind-spot: none
    summary: "an audit device of {member} fails"
    description: That device misses records. Vault serves while another one works.
    brief: Find the failing device with `vault audit list -detailed` and in the log of {member}.
    remedy: Find the device with `vault audit list -detailed` and in the log of {member}, and repair its destination.
    action: {inspect: [audit, log]}
    then: {repair: audit}
  storage-failing:
    value: storage-error
    above: 0
    when: elected-externally
    for: {warning: 10s, clear-after: 5s}
    blind-spot: none
    summary: "{member} cannot read its storage backend"
    description: The backend holds the data and elects the active node.
  leader-lookup-failing:
    value: storage-error
    above: 0
    when: {value: elected-externally, below: 1}
    for: {warning: 15s, clear-after: 5s}
    blind-spot: none
    summary: "{member} fails to look up its leader"
    description: It responds with status 500, and cannot forward requests.
    remedy: Run `vault status` against {member}, which prints the error, and read its log. Keep clients away from it meanwhile.
    action: {inspect: [status, log]}
    explains: *absent
  fsync-slow:
    value: {ratio: [{rate: log-write-milliseconds, window: 20s}, {rate: log-writes, window: 20s}]}
    above: 500
    for: {warning: 15s, clear-after: 15s}
    blind-spot: none
    summary: "the Raft log of {member} is slow"
    description: A write to it took more than {threshold} ms on average.
  log-writes-late:
    concern: raft
    availability: unknown
    for: {page: 0s, clear-after: 10s}
    blind-spot: none
    worsened-by-restart: peer
    summary: "writes to the Raft log of {member} keep taking over 5 s"
    description: It leads, so the writes of every client wait as long, and may time out.
    remedy: Check the disk of {member} on {host} (`iostat -x 1 5`, `dmesg | tail`), and move any other load off it.
    action: {inspect: disk}
    explains: [fsync-slow]
  # Reads also keep requests in flight without commits, but they finish. A hanging plugin looks like a hanging disk, so this is no proof
  # of an outage.
  requests-stuck:
    concern: raft
    availability: unknown
    value: in-flight
    above: 5
    when:
      - {value: leads, above: 0}
      - {value: {unchanged: commit-index}, above: 15s}
      - {value: {rate: in-flight, window: 15s}, above: 0.1}
      - {value: {ratio: [{rate: handled, window: 15s}, in-flight]}, below: 0.2}
    for: {warning: 5s, page: 15s, clear-after: 10s}
    summary: "requests pile up on {member}, and nothing is committed"
    description: More than {threshold} requests are waiting, their number grows, and few finish.
    remedy: >-
      Check whether the disk of {member} on {host} still completes writes (`iostat -x 1 5`, `dmesg | tail`). If it hangs, an unsealed majority
      takes over only once the process of {member} has exited, which can need SIGKILL. Otherwise `vault read sys/in-flight-req` shows which
      requests wait.
    action: {inspect: [disk, status]}
    explains: [no-serving-member, member-not-serving]
  autopilot-unhealthy:
    concern: raft
    scope: leader
    value: autopilot-healthy
    below: 1
    for: {warning: 30s, clear-after: 15s}
    summary: autopilot reports an unhealthy node
    description: The leader has lost contact with a node, or the node is too far behind.
    remedy: >-
      Run `vault operator raft autopilot state` to find the node, then check its process and its cluster port. A node whose host is gone
      for good still counts towards the quorum, until you replace it as `quorumwatch recover {cluster} --lost MEMBER` describes.
    action: {inspect: [status, process, network], of: voters}
  apply-backlog:
    concern: raft
    value: fsm-pending
    above: 64
    when: in-group
    for: 5m
    worsened-by-restart: peer
    summary: "{member} is slow to apply committed entries"
    description: More than {threshold} batches of entries are waiting to be applied.
    remedy: Check the CPU load and disk latency on {host} (`top`, `iostat -x 1 5`).
    action: {inspect: [cpu, disk]}
  # Vault Agent renews or replaces a token before its last tenth. After the expiry, lookups fail and the rule stays active.
  token-expiring:
    scope: leader
    value: {ratio: [token-ttl, token-lifetime]}
    below: 0.1
    blind-spot: none
    worsened-by-restart: none
    summary: the agent's Vault token expires soon or has expired
    description: Without a valid token, the agent cannot read the member list or check writes.
    remedy: Write a new token to the agent's token file, or let Vault Agent keep that file fresh.
    action: {repair: agent}
  license-expiring:
    value: {difference: [license-expiry, server-time]}
    below: 720h
    for: {warning: 10s, clear-after: 5s}
    blind-spot: none
    worsened-by-restart: none
    summary: "the licence of {member} expires within 30 days or has expired"
    description: Once a Vault Enterprise licence has terminated, a node can neither start nor unseal.
    brief: Run `vault license get` to see when the licence terminates, and order a new one.
    remedy: Renew the licence, replace its file on every node and send Vault SIGHUP. `vault license get` shows when the current one terminates.
    action: {inspect: configuration}
    then: {repair: configuration, of: all}
  file-descriptors-low:
    value: {ratio: [open-fds, max-fds]}
    above: 0.8
    for: {warning: 5m, page: 15m}
    worsened-by-restart: none
    summary: "{member} is running out of file descriptors"
    description: The share of the file descriptor limit that is in use is above {threshold}.
    remedy: Find the client that leaks connections with `ss -tn` on {host}, or raise LimitNOFILE for Vault.
    action: {repair: connections}
    explains: [connections-failing]

fatal-errors:
  - error loading TLS cert
  - failed to open bolt file
  - no space left on device
  - address already in use
  - read-only file system
  - Error initializing storage
