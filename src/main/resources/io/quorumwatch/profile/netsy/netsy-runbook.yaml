restarts: none

diagnoses:
  - io.quorumwatch.profile.netsy.NodeDiagnosis
  - io.quorumwatch.profile.netsy.DegradedDiagnosis
  - io.quorumwatch.profile.netsy.PrimaryDiagnosis

symptoms:
  leadership: {conditions: [elector-absent, elector-multiple, primary-elections-failing]}
  progress:
    conditions:
      [quorum-writes-lost, quorum-rollbacks, replicas-ineligible, replica-receipts-stale, peer-retry-pressure, proposals-failing,
       proxy-requests-failing, client-requests-slow]
  connectivity: {conditions: [server-registry-incomplete, node-deregistered]}

causes:
  history-lost:
    remedy:
      - if: [history-lost]
        brief: &keep-all-data Unless you restored it on purpose, stop the clients that write and keep the bucket and every node's data, old and new.
        backup: [*keep-all-data, Copy the bucket and each data directory before you change them.]
        destructive: >-
          Check that the nodes have their original bucket and `key_prefix`. If not, stop all of them and start them on the original bucket
          and data directories, which needs no approval. Only if the objects are gone, restore the bucket from its versions or a backup.
        action: [{run: pause-writes, of: none}, {run: backup, of: voters}]
        then: [{inspect: [disk, data], of: voters}, {run: restore, of: voters, loses-writes: true}]
      - step: Check that the nodes have their original bucket and `key_prefix`.
        action: {inspect: [disk, data], of: voters}
  split-brain:
    summary: Two sides accept writes independently, so their data diverges.
    when: [own-cluster, history-diverging]
    explains: [member-down, member-booting, client-check-failing, connectivity, leadership, history, progress]
    data-at-risk: true
    before: watcher-cut-off
    # Fencing must not wait for restart advice, so it declares no restart.
    remedy:
      - if: [member.own-cluster, healthy-majority]
        brief: &split-brain-brief >-
          Stop {member} on {host} and keep its data: the majority follows {leader-name}. If you recovered {member} on purpose, stop the
          others instead.
        backup: &fence >-
          If you recovered {member} on purpose, stop only the other nodes, and keep their data. Otherwise stop it on {host} and keep a copy
          of its data directory, which can have writes that they lack. Do not start it again as it is.
        destructive: &rejoin >-
          Give it the bucket and `key_prefix` of the other nodes, and replace it as
          `quorumwatch recover {cluster} --lost {member}` prints.
        action: {stop: member}
        then: [{run: backup}, {run: replace-member, loses-writes: true}]
      - if: [member.own-cluster]
        brief: >-
          Stop {member} on {host} and keep its data. If you recovered it on purpose, stop the others instead.
        step: *fence
        action: {stop: member}
      - brief: Stop the clients that write, and find out which side has your data before you stop a node.
        step: >-
          Stop the clients that write, and keep the logs and data of every node. Compare the bucket and `key_prefix` of both Primaries to see which side has your data.
          Then stop the other side, and do not start it again as it is.
        action: [{run: pause-writes, of: none}, {inspect: data, of: voters}]
        then: [{run: backup, of: voters}, {stop: none}]
  disk-full:
    summary: A node cannot write to its local database. The usual reason is a full disk.
    when: [replica-writes-failing, database-write-failed, uploads-conflicting, commits-failing]
    explains: [object-storage-failing, replica-data-gap, lead-change-stuck, member-degraded, member-not-serving, member-lagging,
               no-serving-member, quorum-margin, connectivity, leadership, progress]
    log-events: [write-failed, replication-failed]
    before: member-stopped
    remedy:
      - if: [member.lead-change-stuck]
        brief: &disk-full-brief >-
          Check the data disk of {member} (`df` on {host}), and grow it if it is full. Delete no file, and do not restart it yet.
        step: >-
          Check whether the data disk of {member} is full (`df` on {host}), and grow it. Do not delete its database or WAL file. The node
          keeps draining: once it has space and its netsy_primary_chunk_buffer_records is 0, {restart}.
        action: {repair: disk}
        then: {restart: member}
      - brief: *disk-full-brief
        step: >-
          Check whether the data disk of {member} is full (`df` on {host}), and grow it. Do not delete its database or WAL file, and do not
          restart it before it has space. {log:disk is full|write_failed|failed to replicate}.
        action: {repair: disk}
        then: {inspect: log}
  object-storage-failing:
    summary: Writes to object storage fail.
    when: [object-storage-failing, flushes-failing]
    explains: [object-storage-behind, object-storage-lag, chunk-buffer-pressure, storage-retry-pressure, snapshot-failing, lead-change-stuck,
               member-down, sync-writes-late, commits-failing, connectivity, leadership, progress]
    log-events: [storage-error, write-failed]
    data-at-risk: true
    before: member-stopped
    remedy:
      - if: [member.member-down]
        brief: Check that {host} can write to object storage. Keep the data directory of {member}, which may hold the only copy of some records.
        step: >-
          Check that object storage is reachable from {host} and that the bucket, credentials and quota are valid. {start}. Keep its
          data directory, which may hold records that object storage lacks.
        action: {repair: storage}
        then: {start: member}
      - if: [member.lead-change-stuck, signal.writes-stored]
        brief: &all-stored Check that {host} can write to object storage (network, credentials, quota). New credentials need a restart.
        step: >-
          Check that object storage is reachable from {host} and that the bucket, credentials and quota are valid. It has every acknowledged
          write. If {member} keeps draining after the repair, or needs new credentials, {restart}.
        action: {repair: storage}
        then: {restart: member}
      - if: [signal.writes-stored]
        step: *all-stored
        action: {repair: storage}
      - if: [member.lead-change-stuck]
        brief: &object-storage-failing-brief >-
          Check that {host} can write to object storage (network, credentials, quota). Do not restart {member} until its records are
          stored, or they can be lost.
        step: >-
          Check that object storage is reachable from {host} and that the bucket, credentials and quota are valid. If {member} keeps
          draining after its records are stored, {restart}.
        action: {repair: storage}
        then: {restart: member}
      - brief: *object-storage-failing-brief
        step: >-
          Check that object storage is reachable from {host} and that the bucket, credentials and quota are valid. Do not restart {member}
          until its records are in object storage. If new credentials need a restart, first pause writes and back up every node.
        action: {repair: storage}
  object-storage-gap:
    summary: Object storage lacks records that a former Primary never flushed. Only the nodes' databases have them.
    when: [object-storage-gap]
    scope: cluster
    data-at-risk: true
    remedy:
      brief: Back up the data directory of each node. Do not restart any until the Primary's next snapshot has stored the records.
      step: >-
        Back up the data directory of each node. Do not restart any until the Primary's next snapshot has stored the records: a restarted node can
        discard its database, and then cannot load. Keep writes running, because only a write that reaches a `snapshot` threshold of Netsy's
        configuration starts one. Meanwhile, route clients away from the nodes that fail or are missing records.
      action: {run: backup, of: all}
      then: {run: divert-clients, of: none}
  sync-writes-late:
    summary: Object storage is too slow for synchronous writes, which queue on the Primary until their clients give up.
    when: [sync-writes-late]
    explains: [object-storage-slow, quorum-writes-lost, client-requests-slow, proposals-failing, proxy-requests-failing, no-serving-member,
               member-not-serving]
    before: member-stopped
    remedy:
      brief: Check the network from {host} to object storage and whether the bucket is throttled, and bring back any missing Replica.
      step: >-
        Check the network from {host} to object storage, and whether the bucket is throttled. If mode="sync" in
        netsy_object_storage_write_duration_seconds is as fast as usual, check the disk of {member} and the write rate of its clients.
        Bring back any missing Replica, because quorum writes do not wait for object storage.
      action: [{inspect: [storage, network]}, {start: absent}]
      then: {inspect: [disk, clients]}
  object-storage-behind:
    summary: Committed records reach object storage too slowly.
    when: [object-storage-behind, object-storage-lag, chunk-buffer-pressure]
    proven-by: [object-storage-behind, object-storage-lag, chunk-buffer-pressure]
    likelihood: likely
    log-events: [flush, storage-error]
    data-at-risk: true
    remedy:
      step: >-
        Check the latency and throttling of object storage, and {log:flush|object_storage}. Do not restart {member} until its records are in
        object storage.
      action: {inspect: [storage, log]}
  object-storage-slow:
    summary: Writes to object storage succeed, but slowly.
    when: [object-storage-slow]
    proven-by: [object-storage-slow]
    likelihood: likely
    explains: [client-requests-slow]
    log-events: [flush]
    remedy:
      step: >-
        Check the network from {host} to object storage, and whether the bucket is throttled. In
        netsy_object_storage_write_duration_seconds, mode="sync" is the time that clients wait for.
      action: {inspect: [storage, network]}
  object-storage-reads-failing:
    summary: Reads from object storage fail, so a node may be unable to load its data or become Primary.
    when: [object-storage-reads-failing]
    explains: [member-booting, lead-change-stuck]
    remedy:
      step: >-
        Check that object storage is reachable from {host} and that the credentials may read and list the bucket. Do not restart a running
        node until reads work, because it could not load its data.
      action: {repair: storage}
  lead-change-stuck:
    summary: A node is stuck in Primary preflight or in draining, which blocks the next election.
    when: [lead-change-stuck]
    explains: [member-degraded, quorum-margin, leadership, progress]
    log-events: [primary-self-degraded, drain, preflight-started, preflight-completed]
    remedy:
      - if: [signal.storage-gap, signal.degraded, member.lead-change-stuck, leader-absent]
        step: Then {restart}, because it blocks the election. Restart no other node.
        action: [{run: backup, of: all}, {restart: member}]
      - brief: >-
          {log-tail} to see what blocks it.
        check: "{log:preflight|drain|flush|write_failed}."
        step: Fix any object storage error first. Once the drain has completed, or if preflight makes no progress, {restart}.
        action: {inspect: log}
        then: [{inspect: storage}, {restart: member}]
  node-self-degraded:
    summary: A node has marked itself degraded. Until it is restarted, it neither counts towards the quorum nor can become Primary.
    proof: It reports that itself, and is not cut off.
    explains: [member-degraded, quorum-margin, leader-absent, election-fruitless, primary-elections-failing, progress]
    remedy:
      - if: [object-storage-behind]
        step: >-
          {log:flush|object_storage}. Do not restart it until its records are in object storage.
        action: {inspect: [log, storage]}
      - if: [detail.only_the_elector, leader-absent]
        brief: >-
          {restart}. It does not recover by itself.
        step: Only the Elector is degraded. It does not recover by itself, so {restart}.
        action: {restart: member}
      - if: [detail.only_the_elector]
        brief: Pause writes when an outage is acceptable, then {restart}.
        step: >-
          Only the Elector is degraded. It does not recover by itself, but restarting it can take the Primary down. When a write outage is
          acceptable, pause writes and {restart}. Then check for degraded nodes again.
        action: [{run: pause-writes, of: none}, {restart: member}]
      - if: [detail.other_nodes]
        brief: Pause writes if you can, to avoid a gap in its data, and {restart}. Restart no further node yet.
        step: >-
          A degraded node does not recover by itself. Pause writes if you can, to avoid a gap in its data, and {restart}. Also degraded:
          {detail.other_nodes}. Restart no further node until `quorumwatch explain {cluster}` says so. One restart may be enough, and that of
          the Elector can take the Primary down.
        action: [{run: pause-writes, of: none}, {restart: member}]
      - brief: Pause writes if you can, to avoid a gap in its data, and {restart}.
        step: A degraded node does not recover by itself. Pause writes if you can, to avoid a gap in its data, and {restart}.
        action: [{run: pause-writes, of: none}, {restart: member}]
      - check: To see why {member} is degraded, {log:degraded|follow stream}. If there is a Primary, check that it is reachable.
        action: {inspect: log}
        then: {inspect: network}
  bootstrap-failed:
    summary: A node could not load its data at startup, and exits.
    proof: Its log.
    explains: [member-down, crash-loop, member-booting, local-db-rebuilt, connectivity, leader-absent, election-fruitless,
               primary-elections-failing, progress]
    before: member-stopped
    remedy:
      - if: [detail.integrity_error]
        brief: Pause writes until netsy_primary_chunk_buffer_records is 0 on the Primary, then start {member} on {host}.
        step: >-
          {member} logged "bootstrap failed" with an integrity error: it cannot load records that are not yet in object storage. Pause
          writes until netsy_primary_chunk_buffer_records is 0 on the Primary. If it does not fall, repair object storage first. {start}.
        action: [{run: pause-writes, of: none}, {start: member}]
      - brief: >-
          {log:bootstrap failed}, and fix that error before the next start.
        step: >-
          {member} logged "bootstrap failed". To read the error, {log:bootstrap failed}, and fix it before the next start.
        action: {inspect: log}
  loading-stuck:
    summary: A node does not finish loading.
    proof: It has reported that it is loading for 20 s.
    explains: [member-booting, connectivity, leader-absent, election-fruitless, primary-elections-failing, progress]
    remedy:
      - if: [detail.stage=registration]
        brief: Check that {member} reaches the Elector and object storage.
        step: >-
          {member} is in the registration stage. Check that it reaches the Elector and object storage, and
          {log:loading_stage|regist|elector}.
        action: {inspect: [network, storage, log]}
      - if: [detail.awaits_primary=true, primary-elections-failing]
        step: >-
          {restart}, using SIGKILL. It waits for the former Primary, and meanwhile ignores elections and SIGTERM.
        action: {restart: member}
      - if: [leader-absent]
        brief: >-
          {log-tail} to see whether it only lacks a Primary.
        step: >-
          {member} is in the backfill stage and may be waiting for a Primary. Resolve the other causes first, then
          {log:loading_stage|backfill|follow stream}.
        action: {inspect: log}
      - brief: Check that {member} can read from object storage and reach the Primary.
        step: >-
          {member} is in the backfill stage. Check that it can read from object storage and reach the Primary, and
          {log:loading_stage|backfill|imported}. If it imports nothing, {restart}.
        action: {inspect: [storage, network]}
        then: [{inspect: log}, {restart: member}]
  replica-data-gap:
    summary: A Replica missed the records that were written while it was disconnected.
    when: [replica-data-gap]
    data-at-risk: true
    before: member-stopped
    remedy:
      brief: Route clients away from {member}, then reload its records with the full procedure. A restart under writes can leave a new gap.
      step: >-
        Route clients away from {member}, which lacks revisions between {detail.first_missing_revision} and {detail.last_missing_revision}.
        Pause writes, wait until netsy_primary_chunk_buffer_records is 0 on the Primary and back up the data directory of {member}. Then
        {restart}, but only if both succeeded; it reloads the records from object storage. If the buffer does not empty, repair object storage first.
        A restart under writes can leave a new gap.
      action: {run: divert-clients}
      then: [{run: pause-writes, of: none}, {run: backup}, {restart: member}]
  primary-election-failed:
    summary: The Elector runs elections, but none succeeds.
    when: [primary-elections-failing, election-fruitless]
    proven-by: [primary-elections-failing, election-fruitless]
    scope: cluster
    likelihood: likely
    explains: [leader-absent, proposals-failing, proxy-requests-failing]
    log-events: [primary-election-failed, primary-election]
    remedy:
      - if: [member-degraded]
        step: Only a healthy node can become Primary. Restart the degraded nodes one at a time, each only when the previous one is healthy.
        action: {restart: any}
      - brief: Search the log of the Elector for "election_failed", and read its error field.
        step: >-
          Read the error field of election_failed in the log of the Elector; the reason field is always contact_failure. Check that the
          Elector reaches the previous Primary and a majority of the nodes on the peer port, and that a healthy node exists.
        action: {inspect: log, of: voters}
        then: {inspect: network, of: voters}
  primary-not-replaced:
    summary: The Primary has stepped down, but the Elector runs no election.
    proof: All nodes are healthy Replicas or wait to finish loading, and the Elector runs no election.
    scope: cluster
    explains: [leader-absent, member-booting, quorum-lost, quorum-margin, progress]
    remedy:
      brief: >-
        {restart}, which forces an election.
      step: The Elector still has the former Primary on record. To force an election, {restart}.
      action: {restart: member}
  primary-node-count-stale:
    summary: The Primary was elected before the other nodes registered, and still uses that node count.
    proof: The Primary reports the sync path and enough healthy Replicas.
    explains: [quorum-writes-lost, client-requests-slow]
    remedy:
      step: >-
        Writes are durable but slower. A new election enables quorum writes: when a short write outage is acceptable, {restart}, then check
        that no node is left degraded.
      action: {restart: member}
  replica-not-acknowledging:
    summary: A Replica does not acknowledge the Primary's writes.
    when: [replica-receipts-stale]
    likelihood: likely
    explains: [quorum-writes-lost, quorum-rollbacks, replicas-ineligible]
    log-events: [stream-ended]
    remedy:
      check: Check the disk of {member} and its connection to the Primary, and {log:receipt|follow stream}.
      step: If it does not recover, {restart}.
      action: {inspect: [disk, network, log]}
      then: {restart: member}
  quorum-receipts-late:
    summary: The Primary does not get enough receipts in time.
    when: [quorum-rollbacks]
    likelihood: likely
    explains: [quorum-writes-lost, replicas-ineligible]
    log-events: [quorum-rollback, marked-degraded, write-path-switched]
    remedy:
      check: To identify the Replica, {log:quorum_rollback|marking replica}. Then check the disk and network latency of that Replica.
      action: [{inspect: log}, {inspect: [disk, network], of: voters}]
  local-db-rebuilt:
    summary: A node's local database failed its integrity check.
    when: [local-db-rebuilt]
    log-events: [database-rebuild, loading-restarted]
    remedy:
      step: >-
        A rebuild is expected after each gap in the data. Otherwise check the disk and data volume on {host}, and
        {log:local_db_rebuild|loading_restarted}.
      action: {inspect: [disk, log]}
  registration-delayed:
    summary: Nodes have trouble registering.
    when: [registration-slow, registration-retrying]
    log-events: [node-registered]
    remedy:
      step: Check the latency from {host} to the Elector and to object storage, and that only one Elector updates the member list.
      action: {inspect: [storage, network]}
  node-deregistered:
    summary: The Elector dropped a node whose heartbeats stopped.
    when: [node-deregistered]
    likelihood: likely
    explains: [server-registry-incomplete]
    log-events: [node-deregistered]
    remedy:
      - if: [detail.trigger=auto]
        step: Check the process and the network of {detail.node}, which the Elector dropped. It registers again when it starts.
        action: {inspect: [process, network], of: all}
      - step: To identify the node, {log:node_deregistered}. It registers again when it is restarted.
        action: {inspect: log}
  compaction-stalled:
    summary: Compaction is blocked, rejected or slow.
    when: [compaction-blocked, compaction-slow, compaction-failing]
    log-events: [compaction-rejected, compaction]
    remedy:
      - if: [member.compaction-blocked]
        step: Find the client with the oldest watch on {member} and make it reconnect at a current revision.
        action: {repair: clients}
      - if: [member.compaction-slow]
        step: Check the disk latency on {host} (`iostat -x 1 5`) and the size of the local database.
        action: {inspect: disk}
      - step: To identify the node that rejects compaction, {log:compaction_notice_failed}. Then check that node for old watches.
        action: {inspect: log}
  snapshots-not-created:
    summary: The Primary creates no snapshots.
    when: [snapshot-failing, snapshot-stale]
    proven-by: [snapshot-failing, snapshot-stale]
    likelihood: likely
    remedy:
      step: Check the snapshot thresholds, the free disk space on {host} and write access to the bucket, and {log:snapshot}.
      action: {inspect: [configuration, disk, storage, log]}

remedies:
  # First steps, for a condition whose cause is not known.
  own-cluster.first:
    step: >-
      Stop the clients that write through {member}, and keep its data. Compare its bucket and `key_prefix` with those of the other nodes.
    action: [{run: pause-writes}, {inspect: configuration}]
  lead-change-stuck.first:
    step: >-
      To see which stage blocks {member}, {log:preflight|drain|flush|write_failed}. Fix any object storage error first.
    action: {inspect: [log, storage]}
  replica-receipts-stale.first:
    step: Check the disk of {member} and its connection to the Primary, and {log:receipt|follow stream}.
    action: {inspect: [disk, network, log]}
  replica-data-gap.first:
    step: Route clients away from {member}. Then reload its records as `quorumwatch explain {cluster}` describes, with writes paused.
    action: {run: divert-clients}
  commits-failing.first:
    step: >-
      To see whether the disk or object storage fails, {log:write_failed}. Then check its data disk (`df`).
    action: {inspect: [log, disk]}
  database-write-failed.first: &check-disk
    step: Check the data disk of {member} (`df` on {host}), and grow it if it is full. Do not delete any file.
    action: {repair: disk}
  uploads-conflicting.first: *check-disk
  replica-writes-failing.first: *check-disk
  object-storage-failing.first: &check-storage
    step: >-
      Check that {host} can write to object storage (network, credentials, quota). Keep {member} running, because it may hold records that
      object storage lacks.
    action: {repair: storage}
  flushes-failing.first: *check-storage
  primary-elections-failing.first: &elections
    step: >-
      Read the error field of election_failed in the log of the Elector. Check that it reaches the previous Primary and a majority of the nodes,
      and that a healthy node exists.
    action: {inspect: [log, network], of: voters}
  election-fruitless.first: *elections
  leader-absent.first: *elections
  leader-churn.first:
    step: >-
      Search the logs of the recent Primaries for state_transition and drain_started, whose reason field says why each stepped down.
    action: {inspect: log, of: voters}
  leader-multiple.first:
    step: Check that all nodes use the same bucket and `key_prefix`, and that the Elector reaches each Primary on the peer port.
    action: {inspect: [configuration, network], of: voters}
  node-deregistered.first:
    step: To identify the node, {log:node_deregistered}. Then check its process, and its network path to the Elector.
    action: {inspect: log}
  server-registry-incomplete.first:
    step: >-
      Search the log of the Elector for node_registered and node_deregistered to see which node is missing or extra. Check that a missing one
      reaches the Elector and object storage.
    action: {inspect: [log, network], of: voters}
  member-booting.first:
    step: To see which stage is slow or failing, {log:loading_stage|loading_restarted}.
    action: {inspect: log}
  catch-up-stuck.first:
    step: Check the disk of {member} and its connection to the Primary, and {log:follow stream|failed to replicate}.
    action: {inspect: [disk, network, log]}
  compaction-blocked.first:
    step: Find the client with the oldest watch on {member} and make it reconnect at a current revision.
    action: {repair: clients}
  compaction-slow.first:
    step: Check the disk latency on {host} (`iostat -x 1 5`) and the size of the local database.
    action: {inspect: disk}
  compaction-failing.first:
    step: To identify the node that rejects compaction, {log:compaction_notice_failed}. Then check that node for old watches.
    action: {inspect: log}
  proxy-requests-failing.first:
    step: >-
      If requests to {leader-name} fail too, search its log for write_failed. Otherwise check the connection from {member} to its peer port.
    action: {inspect: [network, log]}

  unknown.responding:
    - if: [bond-missing]
      unless: [signal.leads]
      brief: &stream-ended To see why {member} has no stream from the Primary, {log:follow stream|error}.
      step: [*stream-ended, "Then check that it reaches the peer port of {leader-name}."]
      action: {inspect: log}
      then: {inspect: network}
    - brief: &errors ["{log-tail}, and look for errors and warnings.", "If the log shows no reason, check its process, disk and network."]
      step: *errors
      action: {inspect: log}
      then: {inspect: [process, disk, network]}
  split-brain.stopped:
    - if: [healthy-majority]
      brief: Copy the data of {member}, and do not start it as it is. The full procedure then rejoins it, and loses the writes that only it has.
      backup: *fence
      destructive: *rejoin
      action: {run: backup}
      then: {run: replace-member, loses-writes: true}
    - brief: Copy the data of {member}, and leave it stopped. The full procedure says how to continue.
      step:
        - *fence
        - Once the other nodes are healthy, rejoin it as `quorumwatch explain {cluster}` then describes.
      action: {run: backup}
  certificate-expired.client-port:
    brief: Renew the certificates of all nodes. Each then needs a restart to load them, in the order of the full procedure.
    step: >-
      Renew the expired certificate of {member}, and those of the other nodes. Netsy loads them only when it starts. So after the renewal, pause
      writes if you can, and {restart}. Restart one node at a time, the Elector last.
    action: {repair: certificates, of: all}
    then: [{run: pause-writes, of: none}, {restart: member}]
  restart-warning:
    - if: [object-storage-behind]
      step: Do not restart any running node until object storage has the Primary's records.
    - if: [object-storage-failing]
      unless: [signal.writes-stored]
      step: Do not restart any running node until object storage has the Primary's records.
    - if: [signal.storage-gap]
      step: First back up the data directory of each node, because object storage lacks some of their records.
  leader-absent.note:
    - if: [member-down, member-degraded]
      step: The degraded nodes cannot become Primary until they are restarted too.
  quorum-lost.note: Failover is impossible until a majority of the nodes is back, so keep any Primary running that still serves clients.
  quorum-writes-lost:
    step: To see which Replicas the Primary stopped counting, {log:write_path_switched|quorum_rollback|degraded}.
    action: {inspect: log}
  replicas-ineligible:
    step: To identify the Replica, {log:marking replica|follow stream}. Then check its disk and network latency.
    action: [{inspect: log}, {inspect: [disk, network], of: voters}]
  storage-retry-pressure:
    step: >-
      Check that object storage is reachable from {host} and that the bucket, credentials and quota are valid. Also check whether requests are
      being throttled.
    action: {inspect: [storage, network]}
  peer-retry-pressure:
    step: Check for packet loss from {host} to the Elector and the Primary on the peer port, and {log:failed to send}.
    action: {inspect: [network, log]}
  proposals-failing:
    # The check shows that the connection to the Primary works.
    - &invalid-requests
      if: [signal.write-check-passes, member.proxy-requests-failing]
      step: >-
        If requests to {leader-name} fail too, start there. Otherwise look for a client of {member} whose requests Netsy rejects, such as a
        transaction with several writes.
      action: {inspect: clients}
    - if: [member.proxy-requests-failing]
      step: >-
        The failures are forwarded writes. If requests to {leader-name} fail too, start there; otherwise check the connection from {member}
        to its peer port.
      action: {inspect: network}
    - step: The failures are in requests that {member} handles itself. {log:txn error|write_failed|level=error}.
      action: {inspect: log}
  proxy-requests-failing:
    - *invalid-requests
    - step: Check the connection from {member} to the peer port of {leader-name}, and the log of the Primary for write_failed.
      action: {inspect: [network, log]}
  client-requests-slow:
    step: >-
      Check the disk latency on {host} (`iostat -x 1 5`). If only writes are slow, check the write path of the Primary and the latency of
      object storage.
    action: {inspect: [disk, storage]}
  primary-election-slow:
    step: >-
      To see which stage takes the time, {log:election_stage_completed|election_failed}. If netsy_elector_primary_election_contacts_total
      has failures, look for a frozen or unreachable node, starting with the previous Primary.
    action: {inspect: log}
  member-lagging:
    step: Check the CPU and disk of {member} and its bandwidth to the Primary, and {log:behind|follow stream}.
    action: {inspect: [cpu, disk, network, log]}
  elector-absent:
    step: Check that the nodes can read and write the lease leader/elector.json in object storage.
    action: {inspect: storage}
  elector-multiple:
    step: >-
      Check that all nodes use the same bucket and prefix, that their clocks agree and that they reach each other on the election port.
    action: {inspect: [configuration, clock, network], of: voters}

measurements:
  member-lagging: "{member} is {lag_entries} revisions behind the Primary."
  quorum-rollbacks: "Rollbacks average {per-minute:value}."
  replica-receipts-stale: "The last receipt of {member} is {seconds:value} older than the last write."
  sync-writes-late: &write-time "A write takes {seconds:value} on average."
  quorum-writes-slow: *write-time
  replica-writes-failing: "{member} logged {value} failed writes in 30 s."
  object-storage-failing: "The last {value} uploads from {member} have failed."
  object-storage-behind: "The oldest buffered record has waited for {seconds:value}."
  object-storage-lag: "{value} committed revisions are not in object storage."
  chunk-buffer-pressure: "The chunk buffer holds {bytes:value}."
  object-storage-slow: "An upload takes {seconds:value} on average."
  storage-retry-pressure: &retries "Retries average {per-minute:value}."
  peer-retry-pressure: *retries
  registration-retrying: *retries
  primary-election-slow: "An election takes {seconds:value} on average."
  registration-slow: "The registration of {member} took {seconds:value}."
  local-db-rebuilt: "{member} has rebuilt it {value} times in the last hour."
  compaction-slow: "A compaction takes {seconds:value} on average."
  compaction-blocked: "The oldest watch on {member} is {value} revisions behind."
  compaction-stopped: "{value} revisions are not compacted."
  snapshot-stale: "The latest snapshot is {seconds:value} old."
  proposals-failing: "{percent:value} of the requests to {member} fail."
  proxy-requests-failing: "Failures on {member} average {per-minute:value}."
  client-requests-slow: "A request to {member} takes {seconds:value} on average."

headlines:
  split-brain.cluster: two Primaries {are} committing, and one side's writes will be lost
  split-brain.ended: "{member} led a second cluster, and the writes of one side are lost unless you copied them"
  split-brain.cluster.ended: there were two {term:leaders}, and the writes of one side are lost unless you copied them
  bootstrap-failed: "{subjects} {cannot} load the data at startup"
  primary-not-replaced: the Primary stepped down, and no new one {is} being elected
  primary-node-count-stale: the Primary {subjects} {is} using an outdated node count for its quorum
  primary-election-failed: recent elections of a Primary failed
  object-storage-failing: writes to object storage {are} failing
  object-storage-slow: writes to object storage {are} slow
  object-storage-behind: committed records {are} reaching object storage too slowly
  object-storage-reads-failing: reads from object storage {are} failing
  sync-writes-late: object storage {is} too slow for synchronous writes
  node-self-degraded: "{subjects} {is} marked as degraded"
  replica-data-gap: "{subjects} {is} missing records"
  node-deregistered: the Elector {subjects} dropped a node whose heartbeats had stopped
  object-storage-gap: object storage {is} missing some committed records
  loading-stuck: "{subjects} {is} stuck loading"
