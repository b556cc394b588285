# The etcdctl commands expect ETCDCTL_ENDPOINTS to name one member, with the usual TLS and authentication variables.

diagnoses:
  - io.quorumwatch.profile.etcd.OwnClusterDiagnosis
  - io.quorumwatch.profile.etcd.IdleLearnerDiagnosis

symptoms:
  progress: {conditions: [grpc-requests-failing, grpc-error-rate-high, grpc-requests-slow]}

causes:
  data-corrupted:
    summary: etcd's consistency check failed. The CORRUPT alarm blocks writes until it is disarmed.
    when: [corruption-alarm]
    explains: [revision-diverged, no-serving-member, proposals-failing, grpc-requests-failing, grpc-error-rate-high]
    data-at-risk: true
    before: member-stopped
    remedy:
      - if: [member.corruption-alarm, healthy-majority]
        backup: &backup >-
          Point etcdctl at {detail.healthy_member} and take a backup with `etcdctl snapshot save backup-$(date +%s).db`.
        destructive: >-
          Run `etcdctl endpoint hashkv --cluster`. If only {member} differs, replace it: stop it, move its data directory aside, run
          `etcdctl member remove {detail.identity}` and `etcdctl member add {member} --peer-urls=PEER_URL`, and start it with an empty data
          directory and the printed settings. Then run `etcdctl alarm disarm`.
      - >-
        Keep a copy of every member's data directory, then compare the members with `etcdctl endpoint hashkv --cluster`. Run
        `etcdctl alarm disarm` only when all hashes agree.
  revision-diverged:
    summary: Members have different revisions at the same applied index, so they hold different data.
    when: [revision-diverged]
    data-at-risk: true
    remedy:
      - if: [member.revision-diverged, healthy-majority]
        backup: *backup
        destructive: >-
          Run `etcdctl endpoint hashkv --cluster`. If only {member} differs, replace it: stop it, move its data directory aside, run
          `etcdctl member remove {detail.identity}` and `etcdctl member add {member} --peer-urls=PEER_URL`, and start it with an empty data
          directory and the printed settings.
      - >-
        Keep a copy of every member's data directory, then compare the members with `etcdctl endpoint hashkv --cluster`. No healthy
        majority is confirmed, so any member may hold the only correct copy.
  database-full:
    summary: The database reached its quota. The NOSPACE alarm blocks writes until it is disarmed.
    when: [database-full]
    explains: [database-quota-low, no-serving-member, proposals-failing, grpc-requests-failing, grpc-error-rate-high]
    data-at-risk: true
    before: member-stopped
    remedy:
      - if: [detail.has_room=true]
        step: The database is below its quota again, but the NOSPACE alarm is still armed. Run `etcdctl alarm disarm`.
      - if: [database-full]
        unless: &data-in-doubt [corruption-alarm, revision-diverged, quorum-lost, leader-absent]
        backup: &snapshot Point etcdctl at one member and take a backup with `etcdctl snapshot save backup-$(date +%s).db`.
        # The compaction fails if it was done before, so the other commands must not depend on it.
        destructive: >-
          Then discard old revisions and reclaim the space with
          `etcdctl --command-timeout=10m compact --physical $(etcdctl endpoint status -w fields | sed -n '/^"Revision" : /{s///p;q;}');
          etcdctl --command-timeout=10m defrag --cluster && etcdctl alarm disarm`. The error "required revision has been compacted" is
          harmless. If this frees too little, raise --quota-backend-bytes on every member and disarm again.
      - Raise --quota-backend-bytes on every member, one at a time, then run `etcdctl alarm disarm`.
  database-quota-low:
    summary: The database is close to its quota.
    when: [database-quota-low]
    data-at-risk: true
    remedy:
      - if: [database-quota-low]
        unless: *data-in-doubt
        backup: *snapshot
        destructive: >-
          Then discard old revisions and reclaim the space with
          `etcdctl --command-timeout=10m compact --physical $(etcdctl endpoint status -w fields | sed -n '/^"Revision" : /{s///p;q;}');
          etcdctl --command-timeout=10m defrag --cluster`. If this frees too little, raise --quota-backend-bytes on every member.
      - Check the database sizes with `etcdctl endpoint status --cluster -w table`, and raise --quota-backend-bytes if they are expected.
  history-lost:
    summary: The cluster came back without entries that it had committed.
    when: [history-lost]
    explains: [connectivity, leadership, history]
    data-at-risk: true
    before: wrong-group
    remedy:
      - if: [history-lost]
        backup: Unless this was intended, stop the clients that write and copy every member's data directory, old and new.
        destructive: >-
          On {host}, check that --data-dir is the original directory and is mounted (`findmnt`), and start all members on their original
          directories. Only if those are gone, restore the same snapshot on every member.
      - On {host}, check that --data-dir is the original directory and is mounted (`findmnt`).
  apply-stalled:
    summary: A member commits entries but does not apply them, so its requests time out.
    when: [apply-stalled]
    explains: [no-serving-member, grpc-requests-failing, grpc-error-rate-high, grpc-requests-slow]
    remedy:
      - if: [detail.defragmenting=true]
        step: "{member} is defragmenting. Do not restart it. Send clients to the other members, and check its disk with `iostat -x 1 5`."
      - >-
        Check the disk that holds the database of {member} on {host} (`iostat -x 1 5`, `dmesg | tail`) and whether a defragmentation is
        running. Then {log:took too long|slow|defrag}.
  connections-failing:
    summary: A member serves its open connections but accepts no new ones.
    when: [connections-failing]
    likelihood: likely
    explains: [no-serving-member]
    remedy:
      - if: [detail.failure=tls]
        step: New TLS connections fail. {certificate}.
      - >-
        Find the clients that hold connections to {member} on {host} (`ss -tn state established`) and close them, or raise LimitNOFILE.
        etcd stops accepting clients 150 below its file descriptor limit.
  cluster-reset:
    summary: One member was restarted as a cluster of its own, as with --force-new-cluster, and the others are gone.
    explains: [member-down, crash-loop, connectivity, leadership, history, progress]
    before: member-stopped
    remedy: >-
      Keep the data directory of {member}, which may be the only copy, and take a backup from it with
      `etcdctl snapshot save backup-$(date +%s).db`. Take --force-new-cluster out of its settings. Then add the other members again, one at
      a time, with `etcdctl member add NAME --learner --peer-urls=PEER_URL`, and promote each when it has caught up. Do not start them on
      their old data.

remedies:
  wrong-group:
    - if: [healthy-majority]
      backup: *backup
      destructive: >-
        Stop {member} and move its data directory aside, because clients may have written to it. Find its old id with `etcdctl member list`,
        run `etcdctl member remove OLD_ID` and `etcdctl member add {member} --peer-urls=PEER_URL`, and start it with an empty data directory
        and the printed settings.
    - >-
      Keep the data directory of {member}: no other healthy majority is confirmed, so it may hold the only copy. Take a backup from it with
      `etcdctl snapshot save backup-$(date +%s).db`, then compare `etcdctl member list` and `etcdctl endpoint status` on all members.
  voter-not-started:
    # With two voters, every committed entry is on both, so the running one has all the data.
    - if: [quorum-lost, detail.votes=2]
      backup: >-
        Start the added member {detail.id} with the settings that member add printed; that restores the quorum. If it cannot be started,
        stop {member} and copy its data directory as a backup.
      destructive: Then start {member} once with --force-new-cluster.
    - if: [quorum-margin]
      unless: [quorum-lost, leader-absent]
      backup: >-
        Start the added member {detail.id} and add it to the agent's configuration. If it was added by mistake, point etcdctl at {member} and
        take a backup with `etcdctl snapshot save backup-$(date +%s).db`.
      destructive: If `etcdctl member list` shows it as unstarted, run `etcdctl member remove {detail.id}`.
    - Start the added member {detail.id} with the settings that member add printed, and add it to the agent's configuration.
  unmonitored-member-down: >-
    Find member {detail.id} with `etcdctl member list`, start it if it is down, and make sure that the agent's configuration or discovery
    lists it.
  member-stopped.removed:
    - if: [healthy-majority]
      backup: >-
        Take {member} out of the agent's configuration. To add it back instead, first point etcdctl at {detail.healthy_member} and take a
        backup with `etcdctl snapshot save backup-$(date +%s).db`.
      destructive: >-
        Then move its data directory aside, run `etcdctl member add {member} --peer-urls=PEER_URL`, and start it on {host} with an empty
        data directory.
    - "{member} is no longer a member and cannot rejoin with its old data. Keep its data directory until the cluster is healthy."
  member-stopped:
    - if: [detail.maybe_removed=true]
      step: "{start}. If `etcdctl member list` does not show it, it was removed, so take it out of the agent's configuration instead."
    - "{start}."
  member-stopped.unconfirmed: >-
    Check that {member} serves metrics at {url} (--listen-metrics-urls or --listen-client-urls). If that address is right, {start}.
  member-never-joined.absent: >-
    Start {member} on {host}. If `etcdctl member list` does not show it, it was removed, so take it out of the agent's configuration instead.
  disk-slow: Run `iostat -x 1 5` on {host} and check for other writers. Consider a dedicated disk for the WAL of {member} (--wal-dir).
  no-serving-member: Run `etcdctl endpoint health --cluster` and `etcdctl alarm list` to see why the members fail requests.
