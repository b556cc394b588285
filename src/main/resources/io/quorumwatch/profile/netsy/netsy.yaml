# Netsy is an etcd-compatible store without Raft. An Elector chooses one Primary, which accepts all writes, streams them to the Replicas
# and flushes them to object storage. Scrape the health port (8080); it needs no client certificate.
#
# Role-specific series exist only while the node has the role, and counters with labels appear with their first increment.

extends: raft
# Without Replicas, the Primary writes synchronously to object storage. Only a failover needs a majority.
service: {needs: primary}
# Only the lines of a node's last start show whether it loaded every record.
capabilities: [log-since-start, rejects-expired-ca, commits-whole-log]
terminology: {member: node, leader: Primary, follower: Replica, link: replication stream, index: committed revision}

roles: {all: [node], default: node, voters: [node], in-group: [node]}
poll-every: 1s

charts:
  lag: {title: Revisions behind the Primary, computed: lag}
  commits: {title: Revisions committed per second, rate: commit-index}
  storage-delay: {title: Object storage delay, signal: storage-delay, unit: seconds}
  replicas: {title: Healthy Replicas, signal: healthy-replicas}

questions:
  members:
    ask: Are all nodes healthy?
    proof: members
    conditions: [member-degraded]
    also: [replica-data-gap, member-unstable, crash-loop, connections-failing, certificate-expiring]
    figures: ["{members-serving} working"]
    blind-spots:
      - signal: nodes-unwatched
        reason: the Elector has more registered nodes than are watched
        remedy: Add the missing nodes to the members.
  leader:
    ask: Is there a Primary and an Elector?
    proof: leader
    conditions: [elector-absent, elector-multiple]
    also: [leader-churn, own-cluster]
    figures: ["Primary {who:leads}", "Elector {who:elector}"]
  # The Primary counts healthy Replicas only when it writes, but its streams at all times.
  replication:
    ask: Are enough Replicas healthy?
    given: service
    conditions: [replicas-ineligible]
    also:
      [member-degraded, member-lagging, replica-receipts-stale, replica-data-gap, replica-writes-failing, catch-up-stuck, partition,
       history-diverging, history-rewritten, history-lost]
    at-least: {replication-streams: required-receipts, last-write-replicas: required-receipts}
    otherwise: fewer Replicas count than a quorum write needs
    figures: ["{last-write-replicas} healthy at the last write", "{required-receipts} required", "{replication-streams} connected", "lag {lag}"]
  write-path:
    ask: Do writes take the configured path?
    given: service
    conditions: [quorum-writes-lost]
    also: [quorum-rollbacks]
    # A single node always writes synchronously.
    at-least: {quorum-writes: has-replicas}
    otherwise: quorum writes are configured, but not in use
    figures: ["quorum writes on {who:quorum-path}", "synchronous writes to object storage on {who:sync-path}"]
    without-figures: needs a first write on this Primary
  write-time:
    ask: Are writes fast enough?
    given: service
    conditions: [quorum-writes-slow, sync-writes-late, commits-failing]
    also: [client-requests-slow, object-storage-slow]
    figures:
      - "{seconds:quorum-writes-slow} through Replicas"
      - "{seconds:sync-writes-late} through object storage"
    without-figures: needs a recent write
  storage:
    ask: Does object storage keep up?
    given: service
    conditions: [object-storage-behind, object-storage-failing, flushes-failing, object-storage-gap]
    also:
      [object-storage-slow, object-storage-lag, object-storage-reads-failing, storage-retry-pressure, chunk-buffer-pressure, snapshot-failing,
       snapshot-stale]
    figures: ["an upload takes {seconds:object-storage-slow}", "{buffered-records} records buffered for {seconds:storage-delay}",
              "a flush took {slowest:slow-flush}"]
  compaction:
    ask: Does compaction keep up?
    given: service
    conditions: [compaction-stopped, compaction-blocked, compaction-failing]
    also: [compaction-slow]
    figures: ["{compaction-stopped} revisions not compacted", "a run takes {seconds:compaction-slow}"]
  phases:
    ask: Are loading, draining and elections on time?
    conditions: [member-booting, lead-change-stuck, primary-elections-failing, leader-absent]
    also: [catch-up-stuck, primary-election-slow]
    figures:
      - "{who:registering} registering"
      - "{who:backfilling} in backfill"
      - "{who:in-preflight} in preflight"
      - "{who:draining} draining"
      - "registration took {slowest:slow-registration}"
      - "backfill took {slowest:slow-backfill}"
      - "preflight took {slowest:slow-preflight}"
      - "a drain took {slowest:slow-drain}"
      - "database rebuilds in the last hour: {recent-rebuilds}"
      - "election contacts that failed under this Elector: {failed-contacts}"

parameters:
  # How long the Elector waits for the previous Primary before it elects another.
  election-timeout: {type: duration, default: 5s}
  # The expected cluster_id label. Default: the value that most nodes report.
  cluster-id: {type: text}
  # The expected number of nodes. Default: the number of configured nodes.
  committee-size: {type: number}
  # The port of the gRPC client API, on the host of each node's metrics URL.
  secure-client-port: {type: number, default: 2378}

checks:
  # Reads the key quorumwatch/check. A node does that without the Primary, so it only proves the client port and the local database.
  connect:
    protocol: grpc
    port: secure-client-port
    when: in-group
    path: /etcdserverpb.KV/Range
    body: 0a1171756f72756d77617463682f636865636b
    hint: &hint set the cluster's tls to Netsy's CA and a certificate with the client role, and check the parameter secure-client-port
  # Deletes that key if its mod revision is 2^62, and else reads it. This waits in the active Primary's write queue, but stores nothing
  # and is not counted in its write metrics. A stored record would stay forever, and leave a gap in a Replica that restarts meanwhile.
  write:
    protocol: grpc
    port: secure-client-port
    when: in-group
    path: /etcdserverpb.KV/Txn
    body: 0a1f10021a1171756f72756d77617463682f636865636b3080808080808080804012151a130a1171756f72756d77617463682f636865636b1a150a130a1171756f72756d77617463682f636865636b
    failed: [not accepting writes, not the primary]
    hint: *hint
    blind-spot: a Replica that cannot forward writes is noticed only by its clients' errors; the read check needs a client certificate too

deriver: {name: netsy}
java-rules: [io.quorumwatch.profile.netsy.ReplicaGapRules]

group-signals:
  leads:
    - {metrics: [netsy_state_primary], labels: {state: active}}
  # 1 on nodes with a replication stream; 0 on all nodes while the Elector is running elections.
  hears-leader:
    - {metrics: [netsy_state_primary, netsy_primary_replication_streams, netsy_elector_primary_elections_total], how: derived}
  elections:
    - {metrics: [netsy_elector_primary_elections_total], how: sum}
    - {metrics: [netsy_state_elector], how: zero-when-present}
  elector:
    - {metrics: [netsy_state_elector], labels: {state: leader}}
  # 0 while loading.
  in-group:
    - {metrics: [netsy_state_health], how: derived}
  # With quorum writes disabled, Replicas do not count towards a majority.
  learner:
    - {metrics: [netsy_info], how: derived}
  degraded:
    - {metrics: [netsy_state_health], labels: {state: degraded}}
  changes-lead:
    - {metrics: [netsy_state_primary], labels: {state: starting}, zero-is-absent: true}
    - {metrics: [netsy_state_primary], labels: {state: draining}}
  # Two nodes count as connected when both are the Primary or have a stream from it.
  bonds:
    - {metrics: [netsy_primary_replication_streams, netsy_state_primary], how: derived}
  # netsy_latest_revision is written by the Primary only, and stays 0 elsewhere.
  commit-index:
    - {metrics: [netsy_committed_revision], zero-is-absent: true}
  # The sync path is expected when quorum writes are disabled.
  quorum-writes:
    - {metrics: [netsy_info], labels: {quorum_config: disabled}, how: present, zero-is-absent: true, by-one-member: true}
    - {metrics: [netsy_primary_write_path], labels: {path: quorum}, by-one-member: true}
  storage-delay:
    - {metrics: [netsy_primary_chunk_buffer_age_seconds], by-one-member: true}
  # A new Elector reports 0 until it has loaded the member list.
  servers-registered:
    - {metrics: [netsy_elector_registered_nodes], zero-is-absent: true, by-one-member: true}
  # Writes that a Replica forwards to the Primary count only as proxy requests.
  proposals-failed:
    - {metrics: &requests [netsy_client_requests_total, netsy_replica_proxy_requests_total], labels: {result: error}, how: sum}
    - &zero {metrics: [netsy_state_health], how: zero-when-present}
  requests: [{metrics: *requests, how: sum}, *zero]
  write-activity: [{metrics: *requests, labels: {kind: txn, result: success}, how: sum}, *zero]
  proxy-errors: [{metrics: [netsy_replica_proxy_requests_total], labels: {result: error}, how: sum}, *zero]
  client-writes: [{metrics: *requests, labels: {kind: txn, result: success}, how: sum, by-one-member: true}]
  # A write counts as a success even if its client has given up.
  client-write-seconds:
    - {metrics: [netsy_client_request_duration_seconds_sum, netsy_replica_proxy_request_duration_seconds_sum], how: sum, by-one-member: true}
  request-seconds: [{metrics: [netsy_client_request_duration_seconds_sum, netsy_replica_proxy_request_duration_seconds_sum], how: sum}, *zero]
  storage-retries: [{metrics: [netsy_retries_total], labels: {operation: object_storage_write}}, *zero]
  # Chunks only: the duration of a snapshot depends on its size.
  storage-write-seconds: [{metrics: [netsy_object_storage_write_duration_seconds_sum], labels: &stored {kind: chunk, result: success}, how: sum}, *zero]
  storage-writes: [{metrics: [netsy_object_storage_write_duration_seconds_count], labels: *stored, how: sum}, *zero]
  sync-storage-errors: [{metrics: [netsy_object_storage_writes_total], labels: {mode: sync, result: error}, how: sum}, *zero]
  # The Primary's writes, including forwarded ones. Their duration includes the wait in its queue.
  sync-write-seconds: [{metrics: [netsy_primary_write_duration_seconds_sum], labels: {path: sync}, how: sum}, *zero]
  sync-writes: [{metrics: [netsy_primary_write_duration_seconds_count], labels: {path: sync}, how: sum}, *zero]
  quorum-write-seconds: [{metrics: [netsy_primary_write_duration_seconds_sum], labels: &confirmed {path: quorum, result: success}, how: sum}, *zero]
  timed-quorum-writes: [{metrics: [netsy_primary_write_duration_seconds_count], labels: *confirmed, how: sum}, *zero]
  sync-write-errors: [{metrics: [netsy_primary_write_transactions_total], labels: {path: sync, result: error}, how: sum}, *zero]
  write-errors: [{metrics: [netsy_primary_write_transactions_total], labels: {result: error}, how: sum}, *zero]
  flush-errors: [{metrics: [netsy_primary_chunk_buffer_flushes_total], labels: {result: error}, how: sum}, *zero]
  storage-read-errors: [{metrics: [netsy_object_storage_reads_total], labels: {result: error}, how: sum}, *zero]
  # The successes that end an alert on the errors of the same operation.
  request-successes: [{metrics: *requests, labels: &success {result: success}, how: sum}, *zero]
  proxy-successes: [{metrics: [netsy_replica_proxy_requests_total], labels: *success, how: sum}, *zero]
  write-successes: [{metrics: [netsy_primary_write_transactions_total], labels: *success, how: sum}, *zero]
  flush-successes: [{metrics: [netsy_primary_chunk_buffer_flushes_total], labels: *success, how: sum}, *zero]
  snapshots: [{metrics: [netsy_primary_snapshot_creations_total], labels: *success, how: sum}, *zero]
  compaction-successes: [{metrics: [netsy_primary_compactions_total], labels: *success, how: sum}, *zero]
  peer-retries: [{metrics: [netsy_retries_total], labels: {operation: [heartbeat_send, receipt_send]}, how: sum}, *zero]
  registration-retries: [{metrics: [netsy_retries_total], labels: {operation: node_registration}}, *zero]
  registration-seconds: [{metrics: [netsy_node_registration_duration_seconds_sum], how: sum}, *zero]
  registration-completed: [{metrics: [netsy_loading_stage_duration_seconds_count], labels: {stage: registration, result: success}, how: present}]
  database-rebuilds: [{metrics: [netsy_local_db_rebuilds_total], how: sum}, *zero]
  compaction-seconds: [{metrics: [netsy_compaction_duration_seconds_sum], how: sum}, *zero]
  compactions: [{metrics: [netsy_compaction_duration_seconds_count], how: sum}, *zero]
  compaction-revision: [{metrics: [netsy_compaction_revision]}]
  watches: [{metrics: [netsy_watches]}]
  watch-revision: [{metrics: [netsy_watch_min_revision]}]
  # Failed chunk writes since the last successful one.
  consecutive-storage-errors: [{metrics: [netsy_object_storage_writes_total], how: derived}]
  # 1 on a Primary whose buffer is empty, while writes are synchronous or paused.
  writes-stored: [{metrics: [netsy_state_health, netsy_primary_chunk_buffer_records], how: derived}]
  # 1 if the latest flush succeeded, or the node is a Replica.
  flush-settled: [{metrics: [netsy_state_health, netsy_object_storage_writes_total], how: derived}]
  # 1 while a Primary that has just resigned may still flush its buffer.
  late-flush-due: [{metrics: [netsy_state_health, netsy_object_storage_writes_total], how: derived}]
  # 1 on all nodes while object storage lacks records that a former Primary never flushed.
  storage-gap: [{metrics: [netsy_state_health, netsy_object_storage_writes_total], how: derived}]
  # 1 on all nodes while that is possible, because a former Primary had a failed flush before the agent first scraped it.
  storage-gap-unknown: [{metrics: [netsy_state_health, netsy_object_storage_writes_total], how: derived}]
  # Seconds from a Replica's last receipt to the Primary's last write. The receipt age itself grows on an idle cluster.
  receipt-delay: [{metrics: [netsy_replica_receipt_age_seconds], how: derived}]
  cluster-size: [{metrics: [netsy_info], how: derived}]
  nodes-unwatched: [{metrics: [netsy_elector_registered_nodes], how: derived, by-one-member: true}]
  has-replicas: [{metrics: [netsy_info], how: derived}]
  uptime: [{metrics: [netsy_process_start_time_seconds], how: derived}]
  # 1 while the agent's own write check through the node passes.
  write-check-passes: [{metrics: [netsy_state_health], how: derived}]
  # The stage that a node is in.
  registering: [&stage {metrics: [netsy_state_health], how: derived, by-one-member: true}]
  backfilling: [*stage]
  in-preflight: [{metrics: [netsy_state_primary], labels: {state: starting}}]
  draining: [{metrics: [netsy_state_primary], labels: {state: draining}}]
  # The seconds of a stage's latest run, for 15 minutes after a slow one.
  slow-registration: [*stage]
  slow-backfill: [*stage]
  slow-preflight: [*stage]
  slow-drain: [*stage]
  slow-flush: [*stage]
  # Over all processes of the node in the last hour.
  recent-rebuilds: [{metrics: [netsy_local_db_rebuilds_total], how: derived, zero-is-absent: true, by-one-member: true}]
  # Seconds since the node last rebuilt its database.
  rebuild-age: [{metrics: [netsy_state_health, netsy_local_db_rebuilds_total], how: derived}]
  # The age of the chunk buffer on the active Primary, and 0 elsewhere. A drained node can keep a record that it never flushes.
  flush-wait: [{metrics: [netsy_state_primary, netsy_primary_chunk_buffer_age_seconds], how: derived}]

  # Primary only.
  replication-streams: [{metrics: [netsy_primary_replication_streams], by-one-member: true}]
  own-followers: [{metrics: [netsy_primary_replication_streams], by-one-member: true}]
  healthy-replicas: [{metrics: [netsy_primary_healthy_replicas], by-one-member: true}]
  # The same, but absent until the Primary has written.
  last-write-replicas: [{metrics: [netsy_primary_healthy_replicas, netsy_primary_write_path], how: derived, by-one-member: true}]
  quorum-path: [{metrics: [netsy_primary_write_path], labels: {path: quorum}, only-when-leading: true, by-one-member: true}]
  sync-path: [{metrics: [netsy_primary_write_path], labels: {path: sync}, only-when-leading: true, by-one-member: true}]
  # Computed from quorum_config, because netsy_primary_required_receipts is 0 on the sync path.
  required-receipts: [{metrics: [netsy_info], how: derived}]
  stored-revision: [{metrics: [netsy_primary_object_storage_revision], by-one-member: true}]
  buffer-bytes: [{metrics: [netsy_primary_chunk_buffer_bytes], by-one-member: true}]
  buffered-records: [{metrics: [netsy_primary_chunk_buffer_records], only-when-leading: true, by-one-member: true}]
  # Above 0 while the Primary has buffered records, or its next write may be buffered. It reports no path before its first write.
  buffers-writes:
    - {metrics: [netsy_primary_chunk_buffer_records], zero-is-absent: true, only-when-leading: true, by-one-member: true}
    - {metrics: [netsy_primary_write_path], labels: {path: quorum}, only-when-leading: true, by-one-member: true}
    - {metrics: [netsy_info], not-labels: {quorum_config: disabled}, how: present, only-when-leading: true, by-one-member: true}
  snapshot-age: [{metrics: [netsy_primary_snapshot_age_seconds], by-one-member: true}]
  rollbacks:
    - {metrics: [netsy_primary_quorum_rollbacks_total], how: sum, by-one-member: true}
    - &zero-on-primary {metrics: [netsy_primary_replication_streams], how: zero-when-present, by-one-member: true}
  snapshot-errors: [{metrics: [netsy_primary_snapshot_creations_total], labels: {result: error}, by-one-member: true}, *zero-on-primary]
  compaction-errors: [{metrics: [netsy_primary_compaction_confirmation_failures_total], how: sum, by-one-member: true}, *zero-on-primary]

  # Elector only.
  election-failures:
    - {metrics: [netsy_elector_primary_election_failures_total], how: sum, by-one-member: true}
    - {metrics: [netsy_elector_registered_nodes], how: zero-when-present, by-one-member: true}
  election-seconds: [{metrics: [netsy_elector_primary_election_duration_seconds_sum], how: sum}, *zero]
  timed-elections: [{metrics: [netsy_elector_primary_election_duration_seconds_count], how: sum}, *zero]
  failed-contacts:
    - {metrics: [netsy_elector_primary_election_contacts_total], labels: {result: failure}, zero-is-absent: true, by-one-member: true}
  auto-deregistrations: [{metrics: [netsy_elector_auto_deregistrations_total], by-one-member: true}]

signals:
  # 1 on a Primary that leads a cluster of its own, which then counts as outside the group.
  alone:
    - {metrics: [netsy_state_primary], how: derived, by-one-member: true}
  process-activity:
    - {metrics: [process_cpu_seconds_total]}
  start-time:
    - {metrics: [netsy_process_start_time_seconds, process_start_time_seconds]}
  cpu-seconds:
    - {metrics: [process_cpu_seconds_total]}
  resident-bytes:
    - {metrics: [process_resident_memory_bytes]}

restart:
  start-time: netsy_process_start_time_seconds
  counters: [process_cpu_seconds_total]

conditions:
  # A failover takes 8 to 12 s by design.
  leader-absent: {warning: 15s, page: 60s}
  # Two Primaries write to the same object storage.
  leader-multiple: {warning: 3s, page: 10s}
  quorum-lost:
    availability: affected
    summary: A majority of nodes is unavailable, so failover is impossible
    description: An active Primary keeps accepting writes through object storage, but the Elector cannot elect another one.
  member-booting: {warning: 2m, page: 10m, summary: "{member} has not finished loading"}
  server-registry-incomplete:
    warning: 2m
    summary: The number of nodes registered with the Elector differs from the cluster size
    description: The Elector computes the majority for an election from the registered nodes.
  voter-unwatched: off
  voters-share-host: off
  elector-absent: on
  elector-multiple: on
  # Netsy counts neither heartbeats nor pending writes.
  member-hung: off
  commit-frozen: off

limits:
  # The Elector retries twice a second, and a normal start has up to 3 failures.
  fruitless-elections: 10
  # Replicas apply records in batches.
  raft-lag-entries: 1000
  # Below this error rate there are too few requests for a meaningful share.
  proposals-failed-per-second: 0.1
  # The chunk buffer is flushed after one minute.
  flush-overdue-seconds: {default: 70}

rules:
  own-cluster:
    value: alone
    above: 0
    availability: not_ready
    for: {page: 0s, clear-after: 5s}
    blind-spot: none
    summary: "{member} leads a cluster of its own"
    description: It accepts writes without a majority of the nodes, beside the Primary that the cluster already had.
  member-degraded: {value: degraded, above: 0, when: in-group}
  lead-change-stuck: {value: changes-lead, above: 0}

  # Quorum and replication. The Primary updates its quorum gauges only when it writes.
  quorum-writes-lost:
    scope: leader
    value: quorum-writes
    below: 1
    when: [&writing {value: {rate: commit-index, window: 30s}, above: 0}, {value: cluster-size, above: 1}]
    summary: The Primary writes synchronously to object storage
    description: Quorum writes are configured but not in use. Writes are durable, but each one waits for object storage.
  quorum-rollbacks:
    concern: raft
    scope: leader
    value: {rate: rollbacks, window: 5m}
    recovers-with: timed-quorum-writes
    for: {warning: 0s, clear-after: 1m}
    above: 0.01
    summary: Quorum writes are being rolled back
    description: More than {threshold} writes per second did not get enough receipts over the last 5 minutes.
  replicas-ineligible:
    concern: raft
    scope: leader
    value: {difference: [replication-streams, healthy-replicas]}
    above: 0
    when: [*writing]
    for: 5m
    summary: Connected Replicas do not count towards the quorum
    description: The Primary has more replication streams than healthy Replicas.
  replica-receipts-stale:
    concern: raft
    value: receipt-delay
    above: 10s
    when: [{value: leads, below: 1}, {value: changes-lead, below: 1}]
    for: 30s
    summary: "{member} is not sending receipts"
    description: The Replica's last receipt is more than {threshold} seconds older than the Primary's last write.
  replica-data-gap:
    concern: raft
    wrong-data: any
    for: {warning: 0s, page: 5m}
    summary: "{member} is missing records and serves incomplete reads"
    description: The replication stream started after the last revision that the Replica held. Its revision metrics do not show this.
    blind-spot: >-
      Configure `logs` for every node; only the log of a Replica's last start shows a gap in its data. The agent reads back 16 MiB of a file.
      If the start is older, or the log is no file, this ends at the node's next start.

  # Writes. Each pending period is longer than its window, so that one slow write or a burst of errors does not fire.
  sync-writes-late:
    concern: raft
    scope: leader
    value: {ratio: [{rate: sync-write-seconds, window: 12s}, {rate: sync-writes, window: 12s}]}
    above: 5s
    for: {warning: 15s, page: 30s, clear-after: 5s}
    availability: not_ready
    stops-writes: true
    summary: Writes miss their deadline because they wait for object storage
    description: The mean duration of a synchronous write, including its wait in the Primary's queue, is above {threshold} s.
  # Half of the second for which the Primary waits for receipts.
  quorum-writes-slow:
    concern: raft
    scope: leader
    value: {ratio: [{rate: quorum-write-seconds, window: 1m}, {rate: timed-quorum-writes, window: 1m}]}
    above: 500ms
    for: 2m
    worsened-by-restart: none
    summary: Writes that wait for the Replicas are slow
    description: The mean duration of a quorum write, including its wait in the Primary's queue, is above {threshold} s.
    explains: [client-requests-slow]
    remedy: Check the round trip from the Primary to each Replica, then the nodes' disk latency (`iostat -x 1 5`) and the write rate.
    action: {inspect: [network, disk], of: all}
  commits-failing:
    concern: raft
    scope: leader
    value: {rate: write-errors, window: 12s}
    recovers-with: write-successes
    above: 0
    when: [{value: {unchanged: commit-index}, above: 3s}]
    for: {warning: 25s, page: 45s, clear-after: 5s}
    availability: not_ready
    stops-writes: true
    summary: The Primary fails every write
    description: Writes keep failing, and the committed revision does not advance.
  database-write-failed:
    concern: raft
    value: {difference: [sync-write-errors, sync-storage-errors]}
    above: 0
    when: changes-lead
    summary: "{member} could not commit a write to its local database"
    description: Object storage accepted the record, but the local commit failed. The node drains and accepts no more writes.
  # An upload is retried before it fails, so a failed write without a retry failed locally.
  uploads-conflicting:
    concern: raft
    value: {difference: [sync-write-errors, storage-retries]}
    above: 0
    when: [changes-lead, sync-storage-errors]
    summary: "uploads from {member} conflict with a record that it could not commit locally"
    description: The writes that waited behind a failed local commit reuse its revision, which object storage already has.
  replica-writes-failing:
    concern: raft
    value: {count: replication-failed, window: 30s}
    above: 2
    summary: "{member} cannot store the records that it receives"
    description: The Replica logged more than {threshold} failed writes to its local database in 30 s.
    blind-spot: Configure `logs` for every node; only the log shows why a Replica's writes fail.

  # Object storage.
  flushes-failing:
    concern: raft
    value: {rate: flush-errors, window: 45s}
    recovers-with: flush-successes
    above: 0
    when: [{value: flush-settled, below: 1}]
    for: {warning: 1m, page: 3m}
    summary: "{member} cannot flush its chunk buffer"
    description: Flushes keep failing, so committed records exist only on the nodes.
  object-storage-failing:
    concern: raft
    value: consecutive-storage-errors
    above: 2
    for: {warning: 0s, page: 3m}
    summary: "{member} cannot write to object storage"
    description: More than {threshold} consecutive chunk writes have failed.
  # It waits for a Primary, so that the step of an outage restores service first. Restart advice reads the signal.
  object-storage-gap:
    concern: raft
    scope: leader
    value: storage-gap
    above: 0
    for: {page: 10s, clear-after: 5s}
    keep-firing: true
    worsened-by-restart: none
    summary: Object storage lacks some committed records
    description: A Primary resigned without flushing its buffer, after it had stored a later record. No snapshot has been created since.
  object-storage-behind: {scope: leader, value: storage-delay, above: storage-delay-seconds}
  object-storage-lag:
    concern: raft
    scope: leader
    value: {difference: [commit-index, stored-revision]}
    above: 50000
    when: storage-delay
    for: 1m
    summary: Object storage is more than {threshold} revisions behind the Primary
    description: These revisions are committed but exist only in the nodes' local databases.
  # 75% of the 4 MB flush threshold in Netsy's example configuration.
  chunk-buffer-pressure:
    concern: raft
    scope: leader
    value: buffer-bytes
    above: 3145728
    when: [{value: storage-delay, above: 15s}]
    for: 30s
    summary: The Primary's chunk buffer is filling up
    description: The buffer holds more than {threshold} bytes and is not being flushed. A Primary that cannot flush a full buffer stops accepting writes.
  object-storage-slow:
    concern: raft
    value: {ratio: [{rate: storage-write-seconds, window: 5m}, {rate: storage-writes, window: 5m}]}
    above: 2s
    for: {warning: 5m, clear-after: 1m}
    worsened-by-restart: none
    summary: Object storage writes from {member} are slow
    description: The mean duration of a chunk write is above {threshold} s. A synchronous write times out after 10 s.
  # These two wait for no success, because a running Replica neither reads nor uploads.
  object-storage-reads-failing:
    concern: raft
    value: {rate: storage-read-errors, window: 30s}
    above: 0
    for: {warning: 1m, clear-after: 30s}
    summary: "{member} cannot read from object storage"
    description: Reads keep failing. A node needs them to load its data and to become Primary.
  storage-retry-pressure:
    concern: raft
    value: {rate: storage-retries, window: 1m}
    above: 0
    for: {warning: 3m, clear-after: 5s}
    summary: "{member} keeps retrying object storage writes"
    description: Sustained retries often precede the Primary draining.

  # Heartbeats, elections and registration.
  peer-retry-pressure:
    concern: member
    value: {rate: peer-retries, window: 1m}
    above: 0
    # Netsy does not count the successes, so the window is the recovery period.
    for: {warning: 3m, clear-after: 5s}
    summary: "{member} keeps retrying heartbeats or receipts"
    description: A node marks itself degraded when a retry fails too.
  primary-elections-failing:
    concern: leader
    value: {rate: election-failures, window: 15s}
    above: 0
    when: elector
    for: 30s
    summary: Primary elections on {member} keep failing
    description: The Elector cannot elect a Primary.
  # Waiting for a lost Primary takes 5 s by design.
  primary-election-slow:
    concern: leader
    value: {ratio: [{rate: election-seconds, window: 5m}, {rate: timed-elections, window: 5m}]}
    above: 10s
    when: elector
    worsened-by-restart: none
    summary: Primary elections on {member} are slow
    description: An election took more than {threshold} seconds on average over the last 5 minutes.
  registration-slow:
    concern: member
    value: registration-seconds
    above: 10s
    when: [{value: uptime, below: 10m}]
    worsened-by-restart: none
    summary: "{member} was slow to register with the Elector"
    description: Registration took more than {threshold} seconds when the node started.
  registration-retrying:
    concern: member
    value: {rate: registration-retries, window: 1m}
    above: 0
    for: {warning: 2m, clear-after: 5s}
    summary: "{member} keeps retrying node registration"
    description: Updates of the member list in object storage keep conflicting.
  node-deregistered:
    concern: member
    value: {rate: auto-deregistrations, window: 10m}
    above: 0
    when: [elector, {value: {difference: [cluster-size, servers-registered]}, above: 0}]
    summary: "{member}, as the Elector, deregistered an unresponsive peer"
    description: A node was removed from the cluster in the last 10 minutes because its heartbeats stopped, and has not registered again.
  # One rebuild is how a gap is repaired.
  local-db-rebuilt:
    concern: member
    value: recent-rebuilds
    above: 1
    when: [{value: rebuild-age, below: 10m}]
    worsened-by-restart: none
    summary: "{member} rebuilt its local database again"
    description: Within an hour, the node has repeatedly discarded its database at startup and loaded it from object storage.
    blind-spot: none

  # Compaction and snapshots.
  compaction-failing:
    concern: raft
    scope: leader
    value: {rate: compaction-errors, window: 10m}
    recovers-with: compaction-successes
    above: 0
    # Longer than the 5 minutes between two runs.
    for: {warning: 15m, clear-after: 6m}
    worsened-by-restart: none
    summary: Compaction keeps failing
    description: Nodes repeatedly reject the Primary's compaction notice.
  compaction-slow:
    concern: raft
    value: {ratio: [{rate: compaction-seconds, window: 15m}, {rate: compactions, window: 15m}]}
    above: 30s
    worsened-by-restart: none
    summary: Compaction is slow on {member}
    description: Local compaction took more than {threshold} seconds on average over the last 15 minutes.
  # The minimum watch revision is 0 on a node that never had a watch.
  compaction-blocked:
    concern: raft
    value: {difference: [commit-index, watch-revision]}
    above: 10000
    when: [watches, watch-revision]
    for: 30m
    worsened-by-restart: none
    summary: A watch on {member} is holding back compaction
    description: The oldest watch is more than {threshold} revisions behind the committed revision.
  # A watch without a start revision counts as revision 0, and the Primary then skips every compaction.
  compaction-stopped:
    concern: raft
    value: {difference: [commit-index, compaction-revision]}
    above: 10000
    when: [watches, {value: watch-revision, below: 1}, {value: {unchanged: compaction-revision}, above: 1m}]
    for: 30m
    worsened-by-restart: none
    summary: A watch on {member} has stopped compaction
    description: The node has a watch without a start revision, and more than {threshold} revisions are not compacted.
    remedy: Make the clients that watch through {member} reconnect with a current start revision. Until then, check the free disk space of all nodes.
    action: {repair: clients}
  snapshot-failing:
    concern: raft
    scope: leader
    value: {rate: snapshot-errors, window: 30m}
    recovers-with: snapshots
    for: {warning: 0s, clear-after: 90s}
    above: 0.001
    worsened-by-restart: none
    summary: Snapshot creation keeps failing
    description: Without a recent snapshot, new nodes take longer to load.
  # By default a snapshot is due after 10,000 records, which is 0.12 per second for a day.
  snapshot-stale:
    concern: raft
    scope: leader
    value: snapshot-age
    above: 24h
    when: [{value: {rate: commit-index, window: 24h}, above: 0.12}]
    for: 10m
    worsened-by-restart: none
    summary: The latest snapshot is stale
    description: No snapshot has been created for more than {threshold} seconds although enough records were written.

  # Client API.
  proposals-failing:
    value: {ratio: [{rate: proposals-failed, window: 30s}, {rate: requests, window: 30s}]}
    recovers-with: request-successes
    above: 0.05
    when: [{value: {rate: proposals-failed, window: 30s}, above: proposals-failed-per-second}]
    for: 1m
    summary: Client requests to {member} are failing
    description: The share of failed client and proxy requests is above {threshold}.
  proxy-requests-failing:
    concern: raft
    value: {rate: proxy-errors, window: 30s}
    recovers-with: proxy-successes
    above: proposals-failed-per-second
    when:
      - {value: {ratio: [{rate: proxy-errors, window: 30s}, {rate: requests, window: 30s}]}, above: 0.05}
      # A Replica that becomes the Primary forwards nothing more.
      - {value: leads, below: 1}
    for: 1m
    summary: Writes that {member} forwards to the Primary are failing
    description: More than {threshold} proxy requests per second fail.
  client-requests-slow:
    concern: raft
    value: {ratio: [{rate: request-seconds, window: 1m}, {rate: requests, window: 1m}]}
    above: 1s
    for: {warning: 5m, clear-after: 1m}
    worsened-by-restart: none
    summary: Client requests to {member} are slow
    description: The mean request duration is above {threshold} s.

restart-advice:
  reads-without-leader: {signal: in-group, message: "It still answers reads, which stop while it restarts."}
  pause-writes-for-start:
    signal: buffers-writes
    message: >-
      Before you start a node, pause writes and wait until netsy_primary_chunk_buffer_records is 0 on the Primary, or it can miss records.
      If it does not fall, repair object storage first. Resume writes once the node is healthy.
  refuse:
    - signal: consecutive-storage-errors
      of: any
      protects-data: true
      unless: [signal.writes-stored]
      message: >-
        Writes to object storage are failing, so committed records may exist only on the nodes. Repair the storage first. If that takes a
        restart, as for new credentials, pause writes and back up the data directory of every node. Then restart without approval.
    - signal: flush-wait
      of: any
      above: flush-overdue-seconds
      protects-data: true
      message: >-
        The Primary's flush to object storage is overdue, so committed records exist only on the nodes. Check the storage first. If its repair
        takes a restart, pause writes and back up the data directory of every node. Then restart without approval.
    - signal: late-flush-due
      of: any
      protects-data: true
      message: The former Primary {member} may still flush records that object storage lacks, and a restart can prevent that. This ends within 70 s.
    - signal: storage-gap
      of: any
      protects-data: true
      # Only a Primary creates the snapshot, and these causes block its election.
      unless: [lead-change-stuck, primary-not-replaced, loading-stuck]
      message: &storage-gap >-
        Object storage lacks records that only the nodes have, and a node can discard its copy when it starts. Back up the data directory of
        each node. This ends with a Primary's next snapshot.
    - signal: elector
      only-with-leader: true
      # Nothing but a restart repairs these.
      unless: [node-self-degraded, replica-data-gap]
      message: >-
        {member} is the Elector. Restarting it also takes the Primary down and can leave the Replicas degraded. This lasts until another
        node is the Elector, so plan for a write outage and restart it without approval.
  warn:
    - signal: elector
      outage: true
      message: "{member} is the Elector, so writes can stop until a new Primary is elected."
    - signal: storage-gap
      message: Back up the data directory of {member} first, because object storage lacks some of its records.
    # A refusal would let one old error block every restart until the next snapshot.
    - signal: storage-gap-unknown
      message: Back up the data directory of {member} first, because the agent cannot tell whether an earlier failed flush left a gap in object storage.
    - signal: consecutive-storage-errors
      message: Repair object storage or the credentials of {member} first, because it cannot start without them.
    - signal: leads
      message: The Replicas can degrade when they lose the Primary, and then each needs a restart too.
    - message: Pause writes first, because a node that restarts under writes can miss records or fail to start.
  repair:
    # Netsy loads certificates only when it starts, and a restarted node cannot join peers that still present expired ones.
    - fault: certificate-expired
      refuse:
        - &unflushed
          signal: buffered-records
          of: any
          protects-data: true
          message: >-
            The Primary has records that are not yet in object storage, and a restarted node would miss them. Pause writes until
            netsy_primary_chunk_buffer_records is 0 on {member}.
      despite:
        [connections-failing, no-serving-member, cluster-not-ready, member-not-serving, bond-missing, partition, member-degraded,
         member-booting, lead-change-stuck, quorum-margin, quorum-lost, leader-absent, elector-absent, election-fruitless,
         primary-elections-failing, replicas-ineligible, replica-receipts-stale, quorum-rollbacks, peer-retry-pressure, proposals-failing,
         proxy-requests-failing, server-registry-incomplete, node-deregistered, bond-flapping, member-down, member-unstable, crash-loop]
    # It keeps its claim until it restarts, and that claim blocks every other repair.
    - fault: stale-elector
      despite:
        [elector-multiple, member-degraded, replica-data-gap, quorum-margin, replicas-ineligible, replica-receipts-stale, quorum-rollbacks,
         peer-retry-pressure, proposals-failing, proxy-requests-failing, server-registry-incomplete, node-deregistered, bond-flapping,
         bond-missing]
    - conditions: [replica-data-gap]
      refuse: [*unflushed, {signal: storage-gap, protects-data: true, message: *storage-gap}]
      despite: &degraded
        [member-degraded, replica-data-gap, member-down, member-booting, lead-change-stuck, quorum-margin, quorum-lost, leader-absent,
         election-fruitless, primary-elections-failing, replicas-ineligible, replica-receipts-stale, quorum-rollbacks, peer-retry-pressure,
         proposals-failing, proxy-requests-failing, server-registry-incomplete, node-deregistered, bond-flapping,
         database-write-failed, crash-loop, bond-missing]
    - {signal: degraded, despite: *degraded}
    # Only a restart makes the Elector forget a Primary that has resigned.
    - cause: primary-not-replaced
      despite: &no-primary
        [leader-absent, no-serving-member, cluster-not-ready, member-not-serving, bond-missing, partition, quorum-margin, proposals-failing,
         proxy-requests-failing, peer-retry-pressure, replica-receipts-stale, member-booting, quorum-lost, election-fruitless,
         primary-elections-failing, server-registry-incomplete, node-deregistered, member-unstable, crash-loop]
    - {cause: loading-stuck, despite: *no-primary}
    # Credentials are loaded only at startup. The refusals above keep this from a node with unstored records.
    - cause: object-storage-failing
      despite:
        [object-storage-failing, storage-retry-pressure, lead-change-stuck, leader-absent, no-serving-member, cluster-not-ready,
         member-not-serving, bond-missing, partition, quorum-margin, quorum-writes-lost, proposals-failing, proxy-requests-failing,
         replica-receipts-stale, election-fruitless, primary-elections-failing, elector-absent]
    # The Primary needs no Replica: without receipts it writes to object storage.
    - fault: failing
      despite:
        [member-not-serving, member-lagging, catch-up-stuck, connections-failing, member-degraded, bond-missing, bond-flapping, partition,
         quorum-margin, replicas-ineligible, replica-receipts-stale, quorum-rollbacks, peer-retry-pressure, proposals-failing,
         proxy-requests-failing, server-registry-incomplete, node-deregistered]

log-fields:
  stage: [stage]
  result: [result]
  reason: [reason]
  error: [error]
  node: [target_node_id]
  trigger: [trigger]
  revision: [committed_revision, from_revision, last_revision]

logs:
  # Logged at every start, also with an existing database.
  node-up: [{message: local_db_initialized}]
  shutting-down: [{message: "received signal, starting shutdown"}]
  state-changed: [{message: state_transition}]
  self-degraded: [{phrase: self-degraded}]
  primary-self-degraded: [{message: primary self-degradation triggered}]
  marked-degraded: [{message: marking node degraded}, {message: marking replica degraded}]

  loading-stage-started: [{message: loading_stage_started}]
  loading-stage-completed: [{message: loading_stage_completed}]
  bootstrap-failed: [{message: bootstrap failed}]
  loading-restarted: [{message: loading_restarted}]
  database-rebuild: [{message: local_db_rebuild_started}, {message: local_db_rebuild_completed}]
  catch-up-started: [{message: backfilling chunk files}, {message: no chunk files found for backfill}]
  datafile-imported: [{message: imported datafile}]
  catch-up-finished: [{message: starting client (grpc) server}]
  stream-started: [{message: received initial}]
  replication-failed: [{message: failed to replicate record}]
  stream-ended: [{message: follow stream ended}]

  primary-election:
    - {message: election_started}
    - {message: election_stage_completed}
    - {message: election_completed}
  primary-election-failed: [{message: election_failed}]
  preflight-started: [{message: primary_preflight_stage_started}]
  preflight-completed: [{message: primary_preflight_stage_completed}]
  primary-activated: [{message: primary preflight completed}]
  drain: [{message: drain_started}, {message: drain_completed}]
  node-registered: [{message: node_registered}]
  node-deregistered: [{message: node_deregistered}]

  # write_transaction is left out: it is logged for every write at debug level and adds nothing to the metrics.
  write-path-switched: [{message: write_path_switched}]
  quorum-rollback: [{message: quorum_rollback}]
  write-failed: [{message: write_failed}]
  storage-error:
    - {message: chunk_buffer_flush_completed, levels: [WARN, ERROR]}
    - {message: object_storage_write, levels: [WARN, ERROR]}
    - {message: object storage upload failed}
  flush: [{message: chunk_buffer_flush_started}, {message: chunk_buffer_flush_completed}]
  compaction: [{message: compaction_started}, {message: compaction_completed}]
  compaction-rejected: [{message: compaction_notice_failed}]

fatal-errors:
  - database disk image is malformed
  - no space left on device
  - address already in use
  - read-only file system
