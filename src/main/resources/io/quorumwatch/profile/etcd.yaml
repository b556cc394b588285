# etcd, whose own metrics say directly what the judges ask.

extends: raft
capabilities: [membership-list]

roles: {all: [member, learner], default: member, voters: [member], in-group: [member, learner]}
poll-every: 1s

parameters:
  # etcd's --election-timeout is 1 s and is drawn from once to twice that.
  election-timeout: {type: duration, default: 2s}
  # Members with a vote; those that are configured when absent.
  committee-size: {type: number}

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
  # Stands still while etcd refuses writes for want of space. What it refuses is counted too, on hundreds of lines a page.
  database-writes:
    - {metrics: [etcd_mvcc_put_total]}
    - {metrics: [etcd_debugging_mvcc_put_total]}

signals:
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

links:
  metrics: [etcd_network_active_peers]
  peer: Remote
  # Since 3.5 a peer stays active until the operating system gives its connection up: many minutes, when it is frozen or cut off.
  heard: {metric: etcd_network_peer_received_bytes_total, peer: From}

identity:
  - {metric: etcd_server_id, label: server_id}
  - {metric: etcd_network_active_peers, label: Local}

restart:
  start-time: process_start_time_seconds
  counters: [process_cpu_seconds_total, etcd_server_leader_changes_seen_total, etcd_server_proposals_failed_total]

conditions:
  commit-frozen: {warning: 30s}
  # Its log is on disk, and outlasts a restart of all members.
  history-lost: on
  # What etcd tells of its disks, its network and its quota.
  proposals-failing: on
  fsync-slow: on
  backend-commit-slow: on
  peer-round-trip-slow: on
  database-quota-low: on
  database-full: on
