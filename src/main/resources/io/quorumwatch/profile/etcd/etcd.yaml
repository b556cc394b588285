# etcd 3.4 to 3.7.

extends: raft
service: {needs: majority}
version: {minimum: 3.4.0, metric: etcd_server_version, label: server_version}
capabilities: [membership-list, directed-links, rejects-expired-ca, commits-whole-log]
# Declares the API probes, and falls back to metrics where they are unavailable.
deriver: {name: etcd}
java-rules: [io.quorumwatch.profile.etcd.AlarmRules]

roles: {all: [member, learner], default: member, voters: [member], in-group: [member, learner]}
poll-every: 1s

setup-hints:
  - {port: 2380, hint: "2380 is the peer port of etcd; use its client port (--listen-client-urls, 2379 by default)"}

parameters:
  # etcd's --election-timeout is 1 s and is drawn from once to twice that.
  election-timeout: {type: duration, default: 2s}
  # Members with a vote; those that are configured when absent.
  committee-size: {type: number}
  # The client port, if the members' URLs serve only metrics. Probes and the write check then use gRPC there.
  grpc-port: {type: number}

checks:
  # The put is in the branch that never runs. The transaction still goes through Raft, needs write permission and fails
  # without space, but it creates no key and no revision. The key is quorumwatch/write-check.
  write:
    login: /v3/auth/authenticate
    login-after: [invalid auth token, user name is empty, revision of auth store is old]
    path: /v3/kv/txn
    body: '{"failure": [{"request_put": {"key": "cXVvcnVtd2F0Y2gvd3JpdGUtY2hlY2s="}}]}'
    expect: succeeded
    failed: [too many requests, no leader, request timed out, context deadline exceeded, corrupt cluster]
    denied: [authentication failed, user name is empty, authentication handshake failed]
    skipped: [not supported for learner]
    hint: it needs a client URL or grpc-port, and write permission on the key quorumwatch/write-check

group-signals:
  leads:
    - {metrics: [etcd_server_is_leader]}
  hears-leader:
    - {metrics: [etcd_server_has_leader]}
  in-group:
    - {metrics: [etcd_server_has_leader, etcd_server_is_leader, etcd_server_id], how: present}
  learner:
    - {metrics: [etcd_server_is_learner]}
  leader-changes:
    - {metrics: [etcd_server_leader_changes_seen_total]}
  bonds:
    - {metrics: [etcd_network_active_peers], how: count-up}
  # From 3.6 on, itself and learners included; one that was removed stays on the page with 0.
  committee-size:
    - {metrics: [etcd_network_known_peers], how: count-up}
  commit-index:
    - {metrics: [etcd_server_proposals_committed_total]}
  # A leader of etcd commits nothing without a majority of the voters that it knows, whoever is configured here.
  majority-index:
    - {metrics: [etcd_server_proposals_committed_total]}
  applied-index:
    - {metrics: [etcd_server_proposals_applied_total]}
  proposals-pending:
    - {metrics: [etcd_server_proposals_pending]}
  proposals-failed:
    - {metrics: [etcd_server_proposals_failed_total]}
  # Heartbeats move it, also without a single write.
  group-activity:
    - {metrics: [etcd_network_peer_received_bytes_total, etcd_network_peer_sent_bytes_total], how: sum}
  fsync-p99:
    - {metrics: [etcd_disk_wal_fsync_duration_seconds], how: p99}
  backend-commit-p99:
    - {metrics: [etcd_disk_backend_commit_duration_seconds], how: p99}
  peer-round-trip-p99:
    # etcd goes on observing the last round trip to a peer that is gone: a dead member would make the network slow.
    - {metrics: [etcd_network_peer_round_trip_time_seconds], how: p99, peer: To}
  database-bytes:
    - {metrics: [etcd_mvcc_db_total_size_in_bytes]}
    - {metrics: [etcd_debugging_mvcc_db_total_size_in_bytes]}
  database-quota-bytes:
    - {metrics: [etcd_server_quota_backend_bytes]}
  database-used-bytes:
    - {metrics: [etcd_mvcc_db_total_size_in_use_in_bytes]}
  revision:
    - {metrics: [etcd_debugging_mvcc_current_revision]}
  defragmenting:
    - {metrics: [etcd_disk_defrag_inflight]}
  # Unary requests only: etcd counts a cancelled watch as Unavailable. The agent's own probes are excluded.
  grpc-requests:
    - metrics: [grpc_server_handled_total]
      how: sum
      labels: {grpc_type: unary}
      not-labels: &probes {grpc_method: [MemberList, Status, Alarm]}
  grpc-failures:
    - metrics: [grpc_server_handled_total]
      how: sum
      labels:
        grpc_type: unary
        grpc_code: [Unknown, FailedPrecondition, ResourceExhausted, Internal, Unavailable, DataLoss, DeadlineExceeded]
      not-labels: *probes
    - {metrics: [grpc_server_handled_total], how: zero-when-present}
  rejects-as-learner:
    - {metrics: [etcd_server_is_learner]}
    - {metrics: [grpc_server_handled_total], how: zero-when-present}
  grpc-p99:
    - {metrics: [grpc_server_handling_seconds], how: p99, labels: {grpc_type: unary}, not-labels: {grpc_method: Defragment}}
  # Requests that took over 100 ms, reads included.
  slow-applies:
    - {metrics: [etcd_server_slow_apply_total]}
  # Does not increase while an alarm is armed.
  database-writes:
    - {metrics: [etcd_mvcc_put_total]}
    - {metrics: [etcd_debugging_mvcc_put_total]}

signals:
  # A write check that fails is not among them.
  client-writes:
    - {metrics: [grpc_server_handled_total], how: sum, labels: {grpc_code: OK, grpc_method: [Put, Txn]}}
  # These releases can store the index of an entry without its data.
  kill-unsafe:
    - {metrics: [etcd_server_version], how: sum, labels: {server_version: [3.5.0, 3.5.1, 3.5.2]}, by-one-member: true}
  open-fds:
    - {metrics: [process_open_fds]}
  max-fds:
    - {metrics: [process_max_fds]}
  connection-headroom:
    - {metrics: [process_open_fds, process_max_fds], how: derived}
  process-activity:
    - {metrics: [process_cpu_seconds_total]}
  start-time:
    - {metrics: [process_start_time_seconds]}
  cpu-seconds:
    - {metrics: [process_cpu_seconds_total]}
  resident-bytes:
    - {metrics: [process_resident_memory_bytes]}
  ingress-bytes:
    - {metrics: [etcd_network_peer_received_bytes_total, etcd_network_client_grpc_received_bytes_total], how: sum}
  egress-bytes:
    - {metrics: [etcd_network_peer_sent_bytes_total, etcd_network_client_grpc_sent_bytes_total], how: sum}
  fsyncs:
    - {metrics: [etcd_disk_wal_fsync_duration_seconds_count]}
  fsync-seconds-total:
    - {metrics: [etcd_disk_wal_fsync_duration_seconds_sum]}
  fsync-mean-seconds:
    - {metrics: [etcd_disk_wal_fsync_duration_seconds_sum], how: derived}
  peer-sent-bytes:
    - {metrics: [etcd_network_peer_sent_bytes_total], how: sum}
  peer-send-failures:
    - {metrics: [etcd_network_peer_sent_failures_total], how: sum}
  # Link heartbeats have no sender id. They continue while the Raft loop is blocked.
  link-heartbeat-bytes:
    - {metrics: [etcd_network_peer_received_bytes_total], how: sum, labels: {From: "0"}}
  # How many peers' link heartbeats a member has lacked for 15 s, beyond the links that are known to be down.
  peers-unheard:
    - {metrics: [etcd_network_peer_received_bytes_total], how: derived}
  # 1 on the leader, unless link heartbeats show the state of every link.
  follower-links-unproven:
    - {metrics: [etcd_server_is_leader], how: derived}
  fsync-wait-seconds:
    - {metrics: [etcd_disk_wal_fsync_duration_seconds_count], how: derived}
  # Low for a member whose only slow link leads to a peer with a slow network.
  second-slowest-link-seconds:
    - {metrics: [etcd_network_peer_round_trip_time_seconds_sum, etcd_network_peer_round_trip_time_seconds_count], how: derived}
  # 1 if the database has no room for the next write.
  database-at-quota:
    - {metrics: [etcd_server_quota_backend_bytes], how: derived}
  # From the probe of the peer port, which is found by the member's id.
  peer-certificate-wrong-name:
    - {metrics: [etcd_server_id], how: derived}
  # 1 on the only voter of a new cluster, while another running member has the data.
  alone:
    - {metrics: [etcd_server_is_leader], how: derived, by-one-member: true}

links:
  metrics: [etcd_network_active_peers]
  peer: Remote
  # Since 3.5 a peer stays active until the operating system gives its connection up: many minutes, when it is frozen or cut off.
  heard:
    metric: etcd_network_peer_received_bytes_total
    peer: From
    # Keep-alives add up to 60 bytes a second, which the receiver does not count.
    sent: {metric: etcd_network_peer_sent_bytes_total, peer: To, idle-rate: 80}

identity:
  - {metric: etcd_server_id, label: server_id}
  - {metric: etcd_network_active_peers, label: Local}

charts:
  commits: {title: Proposals committed per second, rate: commit-index}
  fsync: {title: "WAL fsync latency, p99", signal: fsync-p99, unit: seconds}
  database: {title: Database size, signal: database-bytes, unit: bytes}

restart-advice:
  full-database: >-
    Check that its disk has room for a second copy (`df -h DATA_DIR`). Defragment it offline (`etcdutl defrag --data-dir DATA_DIR`,
    etcdctl in 3.4), or raise its --quota-backend-bytes if it missed the compaction.
  loopback-address: >-
    Fix it with `etcdctl member update {id} --peer-urls=URL`, using a URL that its peers reach. If it does not listen there, correct its
    --listen-peer-urls and restart it.
  # Followers keep reporting a link that silently drops packets, so only their heartbeats prove it.
  warn:
    - signal: follower-links-unproven
      message: The links between the followers are not proven. If they are cut, the cluster has no leader until {member} is back.
    # No refusal, because the upgrade needs this restart.
    - signal: kill-unsafe
      message: "{member} runs etcd 3.5.0, 3.5.1 or 3.5.2, whose data can become inconsistent after a kill. Let it stop gracefully, and upgrade it."
  # etcd serves clients only once it has had a leader.
  reads-without-leader:
    signal: leader-changes
    message: It still answers serializable reads and `etcdctl snapshot save`, and may do neither after a restart without a quorum.
  repair:
    - fault: unresponsive
      despite:
        [member-down, connections-failing, member-not-serving, no-serving-member, cluster-not-ready, watcher-blind, bond-missing, partition,
         quorum-margin, quorum-lost, leader-absent, election-fruitless, commit-frozen, proposals-failing, peer-round-trip-slow,
         grpc-requests-failing, grpc-error-rate-high, grpc-requests-slow]
  refuse:
    - {signal: defragmenting, of: any, message: "{member} is defragmenting and serves no requests. This ends when it has finished."}
    - signal: peer-certificate-wrong-name
      of: any
      message: "The peer certificate of {member} does not name the host of its peer URL, so a restarted member could not reconnect. Replace it first."

restart:
  start-time: process_start_time_seconds
  counters: [process_cpu_seconds_total, etcd_server_leader_changes_seen_total, etcd_server_proposals_failed_total]

conditions:
  commit-frozen: {warning: 30s}
  # Only a majority can commit, so a second leader is no split brain.
  leader-multiple: {summary: "a member that is stalled or outside the cluster still claims leadership"}
  log-restarted:
    remedy: If you restored it on purpose, do nothing. Otherwise find out who did, and check that --data-dir is the original directory.
    action: {inspect: data, of: voters}
  database-full:
    availability: not_ready
    summary: "etcd rejects writes: the database has reached its quota or the NOSPACE alarm is armed"
    description: "Writes fail until the database is below its quota and the alarm is disarmed."
  corruption-alarm: {availability: not_ready, summary: "etcd rejects writes: the CORRUPT alarm is armed"}
  revision-diverged: {availability: not_ready}
  apply-stalled: {availability: affected}

# Thresholds and pending periods follow the etcd mixin, except for file descriptors.
restarts: none

rules:
  proposals-failing: {value: {rate: proposals-failed, window: 1m}, above: proposals-failed-per-second}
  fsync-slow: {value: fsync-p99, above: fsync-seconds}
  backend-commit-slow: {value: backend-commit-p99, above: backend-commit-seconds}
  peer-round-trip-slow: {value: peer-round-trip-p99, above: peer-round-trip-seconds}
  database-quota-low: {value: {ratio: [database-bytes, database-quota-bytes]}, above: database-share}
  empty-leader:
    concern: member
    value: alone
    above: 0
    availability: not_ready
    for: {page: 0s, clear-after: 5s}
    blind-spot: none
    summary: "{member} leads a new cluster without the data"
    description: It is the only voter of its cluster and accepts writes, while another running member last reported over twice its revision.
  link-heartbeats-missing:
    # Not bond: without the counter it stays ok, which says nothing about the links.
    concern: member
    value: peers-unheard
    above: 0
    # The count already covers a window of 10 s.
    for: {warning: 15s, clear-after: 5s}
    # Restart advice counts the links that may be affected.
    worsened-by-restart: none
    blind-spot: none
    summary: "{member} hears too few of its peers"
    description: It receives link heartbeats from fewer peers than before, and the counts do not show which links are affected.
    remedy: "Check the network and the firewall between {member} and the peer port of every other member, in both directions."
    action: {inspect: network}
  grpc-requests-failing:
    concern: member
    value: &failure-ratio {ratio: [{rate: grpc-failures, window: 5m}, {rate: grpc-requests, window: 5m}]}
    above: 0.01
    # A learner rejects most requests by design, including the agent's own.
    when: [{value: rejects-as-learner, below: 1}]
    for: 10m
    worsened-by-restart: peer
    summary: "gRPC requests to {member} are failing"
    description: &failure-text "The share of unary gRPC requests that failed with a server error in the last 5 minutes is above {threshold}."
    remedy: &failure-remedy "Find the failing method and code in grpc_server_handled_total on {member}, then read its log for the error."
    action: {inspect: [status, log]}
  grpc-error-rate-high:
    concern: member
    value: *failure-ratio
    # The ratio stays high for 5 minutes after an outage, so requests must still be failing.
    when: [{value: rejects-as-learner, below: 1}, {value: {rate: grpc-failures, window: 1m}, above: 0}]
    above: 0.05
    # Longer than the window, so that one burst of errors during an election cannot page.
    for: {page: 6m}
    worsened-by-restart: peer
    summary: "many gRPC requests to {member} are failing"
    description: *failure-text
    remedy: *failure-remedy
    action: {inspect: [status, log]}
    explains: [grpc-requests-failing]
  grpc-requests-slow:
    concern: member
    value: grpc-p99
    above: 0.15
    for: {page: 10m}
    worsened-by-restart: peer
    summary: "gRPC requests to {member} are slow"
    description: "The 99th percentile latency of a unary gRPC method is above {threshold} seconds."
    remedy: "Check disk latency and CPU on {host}, and search the etcd log for 'took too long' to find expensive requests."
    action: {inspect: [disk, cpu, log]}
    blind-spot: "Start etcd with --metrics=extensive to export request latency."
  database-growing:
    concern: raft
    value: {ratio: [{difference: [database-quota-bytes, database-bytes]}, {rate: database-bytes, window: 1h}]}
    below: 4h
    when: [{value: database-quota-bytes, above: 0}]
    for: 10m
    worsened-by-restart: none
    summary: "the database of {member} will reach its quota soon"
    description: "At the growth rate of the last hour, the time until the quota is reached is below {threshold} seconds."
    remedy: "Check that compaction runs (--auto-compaction-retention) and find the client that writes most, or raise --quota-backend-bytes."
    action: {inspect: [configuration, clients]}
  database-fragmented:
    concern: raft
    value: {ratio: [database-used-bytes, database-bytes]}
    below: 0.5
    when: [{value: database-used-bytes, above: 104857600}]
    for: 10m
    worsened-by-restart: none
    summary: "the database of {member} is fragmented"
    description: "The share of the database file that is in use is below {threshold}. Unused pages count towards the quota."
  file-descriptors-low:
    concern: member
    value: {ratio: [open-fds, max-fds]}
    above: 0.8
    for: {warning: 5m, page: 15m}
    worsened-by-restart: none
    summary: "{member} is running out of file descriptors"
    description: "The share of the file descriptor limit that is in use is above {threshold}. etcd stops accepting clients 150 below the limit."
    remedy: "Find the client that leaks connections with `ss -tn` on {host}, or raise LimitNOFILE for etcd."
    action: {repair: connections}
    explains: [connections-failing]
  # A slow disk or a starved process also applies slowly, but neither uses the CPU meanwhile.
  requests-expensive:
    concern: member
    value: {rate: slow-applies, window: 15s}
    above: 0.5
    when: [{value: {rate: cpu-seconds, window: 15s}, above: 0.1}, {value: fsync-mean-seconds, below: 0.02}]
    for: {warning: 3s, clear-after: 10s}
    worsened-by-restart: none
    summary: "{member} is busy with slow requests"
    description: "More than {threshold} requests a second take over 100 ms, although the disk is fast."

fatal-errors:
  - has already been bootstrapped
  - permanently removed from the cluster
  - Was the raft log corrupted, truncated, or lost?
  - crc mismatch
  - cluster ID mismatch
  - member count is unequal
  - failed to recover v3 backend from snapshot
  - cannot access data directory
  - no space left on device
  - address already in use
  - read-only file system
