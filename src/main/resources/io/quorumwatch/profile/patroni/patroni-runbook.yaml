# The patronictl commands expect PATRONICTL_CONFIG_FILE to name a node's configuration.

restarts: none

diagnoses:
  - io.quorumwatch.profile.patroni.TimelineDiagnosis
  - io.quorumwatch.profile.patroni.SuccessorDiagnosis
  - io.quorumwatch.profile.patroni.StandbyDiagnosis

symptoms:
  connectivity: {conditions: [replica-not-streaming]}
  progress: {conditions: [sync-standby-missing]}

causes:
  member-stopped: &starts {explains: [postgres-stopped]}
  member-frozen: *starts
  member-restarted: *starts
  network-partition:
    explains: [dcs-unreachable]
  split-brain:
    summary: Two sides accept writes independently, so their data diverges.
    when: [primary-without-lock, leader-multiple]
    explains: [replica-not-streaming, connectivity, leadership, progress]
    data-at-risk: true
    before: watcher-cut-off
    # Fencing must not wait for restart advice, so it declares no restart.
    remedy:
      brief: &split-brain-brief >-
        Keep clients away from the primary that lacks the leader lock (`patronictl list`). Then stop it with the full procedure: its own
        writes are lost unless you save them.
      step: &split >-
        Run `patronictl list` to see which node holds the leader lock. If you need the writes that only the other primary accepted, dump them
        first. Stop PostgreSQL on the other primary, and copy its data directory: once it is not paused, Patroni rewinds it, which discards
        the writes that only it accepted.
      action: {run: divert-clients, of: none}
      then: [{run: backup, of: none}, {stop: none, loses-writes: true}]
  disk-full:
    summary: The primary rejects writes for lack of space.
    proof: PostgreSQL's error in the write check.
    explains: [no-serving-member, member-not-serving]
    remedy:
      brief: Check the free space of {member} on {host} (`df`), and grow its volume. Do not delete files in pg_wal.
      step: "{detail.error} Check the free space of {member} on {host} (`df`), and grow its volume. Do not delete files in pg_wal."
      action: {repair: disk}
  promotion-stuck:
    summary: A node holds the leader lock, but PostgreSQL does not leave recovery.
    when: [promotion-stuck]
    explains: [postgres-stopped, replica-not-streaming, connectivity, leadership, progress]
    before: member-stopped
    remedy:
      brief: Read the Patroni and PostgreSQL logs of {member} to see what blocks it. Do not promote another node with pg_ctl.
      step: >-
        Run `ps -ef --forest` on {host}, and read the Patroni and PostgreSQL logs of {member}. If it is replaying WAL, let it finish, and end any
        long query that blocks the replay. If its `restore_command` hangs, repair the archive or end that command. If Patroni's
        `pre_promote` script hangs, repair what it waits for. Do not promote another node with pg_ctl.
      action: {inspect: log}
      then: {inspect: process}
  sync-standby-stalled:
    summary: A synchronous standby stays connected but confirms no WAL, so every commit waits.
    proof: The primary lists too few other synchronous standbys, and this one has stood still behind it for longer than loop_wait.
    explains: [member-not-serving, no-serving-member, client-check-failing, member-lagging, quorum-margin, progress, replay-stalled,
      cluster-not-ready]
    before: member-stopped
    remedy:
      brief: >-
        Check the disk of {member} on {host}, its network path to the primary, and its replay. If they show no reason, restart {member}.
        Applications with their own `synchronous_commit` may be unaffected.
      step: >-
        Check the disk of {member} on {host} (`df`, `iostat -x 1 5`), and its network path to the primary. With `remote_apply`, a long
        query in its pg_stat_activity or a paused replay also blocks commits. If you find no reason, restart {member}.
        Commits resume when it confirms WAL again, or when another standby has taken its place. Applications with their own
        `synchronous_commit` may be unaffected.
      action: [{inspect: [disk, network]}, {restart: member}]
  wal-left-behind:
    summary: A failover left WAL behind, which may hold acknowledged writes.
    when: [wal-left-behind]
    before: member-stopped
    remedy:
      - if: [detail.rejoined=true]
        step: Check in your applications which of their last writes before the failover are missing. {member} has rejoined without them.
        action: {inspect: clients}
      - brief: Copy the data directory of {member} on {host} before it rejoins, which discards that WAL.
        step: >-
          Copy the data directory of {member} on {host} before it rejoins, which discards that WAL. Then check in your applications which of
          their last writes before the failover are missing.
        action: {run: backup}
        then: {inspect: clients}
  primary-unwatched:
    summary: The primary is not in the agent's configuration, so its writes are unchecked.
    when: [primary-unwatched]
    scope: cluster
    before: member-stopped
    remedy:
      step: Run `patronictl list` to see the primary, and add it to the members of {cluster} in the agent's configuration.
      action: {inspect: status}
      then: {repair: agent}
  dcs-down:
    summary: The distributed configuration store (DCS) is down, so no node can take or keep the leader lock.
    proof: The agent watches the cluster in the parameter dcs, and that does not serve.
    explains: [dcs-unreachable, postgres-stopped, replica-not-streaming, crash-loop, connectivity, leadership, progress]
    remedy:
      brief: Repair {parameter.dcs} first; `quorumwatch explain {parameter.dcs}` says how. Do not stop or promote any node of {cluster}.
      step: >-
        Repair the DCS first; `quorumwatch explain {parameter.dcs}` says how. Patroni recovers by itself when it is back. Stop no node until
        then, and do not promote one with pg_ctl, because that can give two primaries.
      action: {repair: dcs, of: none}
  no-successor:
    summary: The primary is gone, and Patroni may promote none of the running replicas.
    proof: >-
      The leader lock is free, and each running replica is too far behind, is excluded from failover, needs an absent synchronous standby or
      reports a pause.
    explains: [leader-absent]
    remedy:
      # Patroni refuses even a manual failover to such a replica.
      - if: [detail.watchdog_failed, detail.better_replicas]
        step: >-
          Bring {member} on {host} back, or start {detail.better_replicas_described}. If you cannot, check the failed watchdog of
          {detail.watchdog_failed_described}. A promotion there would lose {detail.loss}.
        action: [{start: member}, {start: detail.better_replicas}, {inspect: configuration, of: detail.watchdog_failed}]
      - if: [detail.watchdog_failed]
        brief: >-
          Bring {member} on {host} back. If you cannot, check the failed watchdog of {detail.watchdog_failed_described}, which prevents a
          promotion. A promotion would lose {detail.loss}.
        step: >-
          Bring {member} on {host} back, which loses nothing. If you cannot, repair the failed watchdog of {detail.watchdog_failed_described}:
          Patroni promotes no replica without it, not even in a manual failover. Check that the `watchdog.device` of its configuration exists,
          and that Patroni's user may write to it. A promotion would lose {detail.loss}.
        action: [{start: member}, {inspect: configuration, of: detail.watchdog_failed}]
        then: {repair: configuration, of: detail.watchdog_failed}
      - if: [leader-absent, detail.better_replicas]
        brief: &better-replicas >-
          Bring {member} on {host} back, or start {detail.better_replicas_described}. A failover to {detail.candidate} would lose {detail.loss}.
        intro: >-
          Bring {member} on {host} back, which loses nothing. If you cannot, start {detail.better_replicas_described}, and allow 20 s for a
          promotion. Only if none of them can return, fail over, which loses {detail.loss}.
        backup: &fence-primary Make sure that {host} is off or runs no PostgreSQL. Keep its disk as a backup, and copy that before {member} rejoins.
        destructive: &promote-candidate >-
          Then fail over as `quorumwatch recover {cluster} --lost {member}` prints.
        action: &start-better [{start: member}, {start: detail.better_replicas}]
        then: &fail-over [{stop: member}, {run: failover, of: detail.candidate, loses-writes: true}]
      - if: [leader-absent]
        brief: Bring {member} on {host} back. If you cannot, fail over with the full procedure, which loses {detail.loss}.
        intro: Bring {member} on {host} back, which loses nothing. Only if you cannot, fail over, which loses {detail.loss}.
        backup: *fence-primary
        destructive: *promote-candidate
        action: {start: member}
        then: *fail-over
      - if: [detail.better_replicas]
        step: *better-replicas
        action: *start-better
      - step: Bring {member} on {host} back. A failover would lose {detail.loss}.
        action: {start: member}
      - check: Check whether {member} on {host} can be brought back, and whether `patronictl list` shows another primary.
        action: {inspect: [host, process, status]}
  dcs-unreachable:
    summary: Patroni cannot reach the distributed configuration store (DCS). No replica is promoted, and without failsafe mode the primary demotes itself.
    when: [dcs-unreachable]
    explains: [postgres-stopped, replica-not-streaming, crash-loop, quorum-lost, quorum-margin, leadership, progress]
    remedy:
      brief: Check Patroni's DCS ({parameter.dcs}), such as etcd, and the nodes' network path to it. Do not stop or promote any node.
      step: >-
        Check the DCS ({parameter.dcs}) and the network path to it from {host}; for etcd, run `etcdctl endpoint health`. Patroni recovers by itself when the DCS
        is back. Stop no node until then: in failsafe mode, the primary accepts writes only while it reaches every other node. Do not promote
        a node with pg_ctl, because that can give two primaries.
      action: {inspect: [dcs, network]}
  postgres-stopped:
    summary: Patroni reports PostgreSQL as stopped, stopping or starting.
    when: [postgres-stopped]
    explains: [crash-loop, connectivity, leadership, progress]
    remedy:
      - if: [signal.paused]
        brief: Read the Patroni and PostgreSQL logs of {member} on {host}. The cluster is paused, so Patroni does not start PostgreSQL.
        check: &postgres-logs >-
          Run `patronictl list` to see the state of {member}. Unless it is being created, read the Patroni and PostgreSQL logs on {host} and check
          the free space with `df`.
        step: The cluster is paused, so Patroni neither starts PostgreSQL nor fails over. Run `patronictl resume` once the maintenance allows it.
        action: {inspect: [log, status]}
        then: [{inspect: disk}, {run: resume}]
      - brief: Read the Patroni and PostgreSQL logs of {member} on {host}.
        check: *postgres-logs
        action: {inspect: [log, status]}
        then: {inspect: disk}
  timeline-outdated:
    summary: A replica does not stream and is on an older timeline than the primary. A former primary can hold writes that keep it there.
    proof: Patroni reports both timelines, and replica-not-streaming fires.
    explains: [replica-not-streaming, member-unstable, partition, bond-missing, bond-flapping, quorum-margin, progress]
    before: network-partition
    remedy:
      - if: [member.replica-not-streaming, healthy-majority]
        brief: &timeline-outdated-brief >-
          Read the PostgreSQL log of {member} to see why it does not stream. Copy its data before a rewind or a rebuild, which discards any
          writes that only it has.
        backup:
          - &forked >-
            {member} is on timeline {detail.timeline}, and the primary on {detail.primary_timeline}. Search its PostgreSQL log for "forked off" and
            "not a child of this server's history". Without such a line, check its replication connection instead, or wait for `recovery_min_apply_delay`.
          - With one, it has writes that the primary lacks, and needs a rewind or a rebuild. Copy its data directory as a backup, because both discard them.
        destructive: >-
          Then follow Patroni's guide for a rewind (`use_pg_rewind`) or a rebuild: https://patroni.readthedocs.io/en/latest/patronictl.html
        action: {inspect: log}
        then: [{run: backup}, {run: rewind, loses-writes: true}, {restart: member}, {run: reinit, loses-writes: true}]
      - brief: *timeline-outdated-brief
        check: *forked
        step: With one, it needs a rewind or a rebuild, which discards the writes that only it has. Keep its data until the primary is healthy.
        action: {inspect: log}
  replica-not-streaming:
    summary: A replica or standby leader has no replication connection to its primary.
    when: [replica-not-streaming]
    proven-by: []
    explains: [partition, bond-missing, bond-flapping, quorum-margin, progress]
    before: network-partition
    remedy:
      brief: Read the PostgreSQL log of {member} to see why it does not stream.
      check: >-
        Read the PostgreSQL log of {member}. Check the PostgreSQL port, pg_hba.conf and the replication password of its source, which for a
        standby leader is `standby_cluster` in `patronictl show-config`. After a switchover, a replica with `recovery_min_apply_delay` streams
        again only when it has replayed the old timeline.
      step: >-
        If the log says that the WAL it needs has been removed, or that the timeline has forked, see `patronictl reinit --help`: a rebuild
        erases the replica's data.
      action: {inspect: log}
      then: {inspect: [network, configuration]}
  sync-standby-missing:
    summary: Strict synchronous mode blocks every commit, because the primary has no synchronous standby.
    when: [sync-standby-missing]
    scope: cluster
    explains: [member-not-serving, quorum-lost, quorum-margin]
    remedy:
      step: Run `patronictl list`, and bring back a streaming replica that does not have the tag nosync.
      action: [{inspect: status, of: voters}, {start: absent}]

remedies:
  unknown.responding:
    brief: &logs ["{log-tail}, and also its PostgreSQL log.", "If they show no reason, check its processes, disk and network."]
    step: *logs
    action: {inspect: log}
    then: {inspect: [process, disk, network]}
  member-stopped.outdated:
    - if: [detail.unseen_primary=true, detail.current]
      brief: &unseen-and-current >-
        Start the last new leader that `patronictl history` lists, together with {detail.current}. Keep {detail.outdated} stopped, for lack of
        later writes. Only if all others are gone for good, start {detail.outdated} without approval.
      step:
        - *unseen-and-current
        - &add-primary Add that leader to the agent's configuration.
        - &then-fail-over >-
          If Patroni promotes no node within 20 s, fail over as `quorumwatch recover {cluster} --lost MEMBERS` prints. Writes that no running
          node has received are lost.
      action: [{inspect: status, of: none}, {start: needed}]
      then: &fail-over-last {run: failover, of: none, loses-writes: true}
    - if: [detail.unseen_primary=true]
      brief: &unseen >-
        Start the last new leader that `patronictl history` lists. Keep {detail.outdated} stopped, for lack of later writes. Only if all nodes
        with those writes are gone for good, start {detail.outdated} without approval.
      step: [*unseen, *add-primary, *then-fail-over]
      action: {inspect: status, of: none}
      then: *fail-over-last
    - if: [detail.current]
      brief: &current >-
        Start {detail.start_order}. Keep {detail.outdated} stopped, for lack of later writes. Only if all nodes with those writes are gone for
        good, start {detail.outdated} without approval.
      step: [*current, *then-fail-over]
      action: {start: needed}
      then: *fail-over-last
    - step: >-
        Read in the running nodes' Patroni logs why none is promoted. Keep {detail.outdated} stopped, for lack of later writes. Only if those
        nodes cannot be repaired, start {detail.outdated} without approval.
      action: {inspect: log, of: voters}
  member-stopped.succeeded:
    - if: [detail.current]
      brief: >-
        Start the last new leader that `patronictl history` lists. If you cannot, start {detail.start_order} before any failover.
      step:
        - &succeeded >-
          A node that the agent could not see was the last primary, and has the latest writes. Start the last new leader that `patronictl history`
          lists, and add it to the agent's configuration.
        - If you cannot, start {detail.start_order}.
        - *then-fail-over
      action: [{inspect: status, of: none}, {start: needed}]
      then: *fail-over-last
    - brief: Start the last new leader that `patronictl history` lists. If you cannot, fail over with the full procedure.
      step: [*succeeded, *then-fail-over]
      action: {inspect: status, of: none}
      then: *fail-over-last
  split-brain.undecided:
    brief: The agent cannot tell which side has your data. Stop the clients that write, and keep the data of every node.
    step: >-
      The agent cannot tell which side has your data. Stop the clients that write, and keep the data of every node. Query your
      latest rows on each primary to find that side. Then stop
      the other side, and do not start it again as it is.
    action: [{run: pause-writes, of: none}, {inspect: data, of: voters}]
    then: [{run: backup, of: voters}, {stop: none}]
  split-brain.rebuilt:
    brief: &rebuilt >-
      Unless you rebuilt it on purpose, keep clients away from {member} on {host}, stop it and keep its data: its system identifier is new, so
      it is another database.
    step:
      - *rebuilt
      - Then compare its `scope`, `namespace` and DCS with those of the other nodes. If you did rebuild it, stop the other primary instead.
    action: [{run: divert-clients}, {stop: member}]
    then: [{run: backup}, {inspect: configuration}]
  split-brain.stopped:
    step: >-
      Make sure that PostgreSQL is down on {member}, and copy its data directory. Rejoining the cluster discards any writes that only it
      accepted.
    action: {run: backup}
  certificate-expired:
    brief: >-
      Renew the REST certificate of {member}, and send Patroni SIGHUP. Restart no node until then, because the nodes cannot compare their
      positions in a failover.
    step: >-
      Renew the expired REST certificate of {member} (`restapi.certfile`), unless its file is renewed already. Then send Patroni SIGHUP, which
      loads it without a restart. Restart no node until then, because the nodes cannot compare their positions in a failover. Afterwards
      {certificate}.
    action: {repair: certificates}
  certificate-expired.client-port:
    step: >-
      Renew the expired certificate of {member} (`ssl_cert_file`), then run `SELECT pg_reload_conf()` there. Behind PgBouncer, renew its
      `client_tls_cert_file` and run `RELOAD`. No restart is needed.
    action: {repair: certificates}
  sync-standby-missing.note:
    step: >-
      Commits wait until a synchronous standby is back, which needs the DCS ({parameter.dcs}) to accept writes. If you accept that a failover could lose them, release them with
      `patronictl edit-config -s synchronous_mode_strict=false`, and set it to true again when `patronictl list` shows a Sync Standby.
    action: {run: relax-synchronous-mode, loses-writes: true}
  # Patroni stops responding for the whole of a normal shutdown, which looks the same as a freeze.
  member-frozen: &frozen
    - if: [split-brain-risk]
      brief: &split-brain-risk-brief >-
        Keep clients away from {member} now, or power off {host}: this replaced primary may still accept writes. Copy its data before rejoining
        discards them.
      step: &fence >-
        {member} was the primary and may still accept writes. Keep clients away from it, or power off {host}, until it has rejoined as a
        replica.
      action: {stop: member}
    - brief: Check that the host of {member} is up, and that Patroni runs there. Its log shows whether it is only shutting down.
      check: >-
        Check whether Patroni is being stopped on {host}: it does not respond while it shuts down. Otherwise check that the host is up, and
        read the end of the Patroni log there.
      action: {inspect: [host, network, process, log]}
  split-brain-risk:
    brief: *split-brain-risk-brief
    step: *fence
    action: {stop: member}
  member-frozen.unconfirmed: *frozen
  member-frozen.unreachable: *frozen
  dcs-unreachable.store-serving:
    brief: >-
      {parameter.dcs} is serving, but Patroni still cannot use it. Read the Patroni log of {member} on {host}, and check its credentials,
      certificates and network path to {parameter.dcs}.
    check: >-
      {parameter.dcs} is serving, but {member} still cannot use it. Read its Patroni log on {host}, and check its credentials, certificates
      and network path to {parameter.dcs}.
    step: >-
      If those are right, as after a restore of the DCS, restart Patroni on {member} once `quorumwatch safe-to-restart {cluster} {member}`
      approves. Do not promote a node with pg_ctl, because that can give two primaries.
    action: {inspect: [log, configuration, certificates, network]}
    then: {restart: member}
  wrong-url:
    step: Set the URL of {member} (now {url}) to Patroni's REST API, which listens on `restapi.listen` (usually port 8008).
    action: {repair: agent}
  network-partition:
    brief: Check the network and the firewall between {detail.between}.
    check: Check the network between the {detail.sides}, and from each node to the DCS.
    step: Patroni reconnects them by itself. Do not promote a node with pg_ctl, because that can give two primaries.
    action: {inspect: network, of: voters}
  # Fencing must not wait for restart advice, so it declares no restart.
  split-brain-risk.note:
    - if: [detail.discovered]
      brief: >-
        Keep clients away from {member} now, or power off {host}: this replaced primary may still accept writes. Copy its data before rejoining
        discards them. If its host is destroyed, see the full procedure.
      step: >-
        Patroni discards the former primary's newer writes when it rejoins, so copy the data directory first if you need them.
        PostgreSQL can outlive Patroni. If `SELECT pg_is_in_recovery()` on the former primary returns f, stop it there, but only if
        `patronictl list` shows another node as the leader. The agent keeps watching it after it has left discovery. If its host is
        destroyed, release it: reload once with the parameter `committee-size` set to the number of the other nodes.
      action: {stop: member}
    - brief: *split-brain-risk-brief
      step: >-
        Patroni discards the former primary's newer writes when it rejoins, so copy the data directory first if you need them.
        PostgreSQL can outlive Patroni. If `SELECT pg_is_in_recovery()` on the former primary returns f, stop it there, but only if
        `patronictl list` shows another node as the leader.
      action: {stop: member}
  leader-multiple.first:
    brief: *split-brain-brief
    step: *split
    action: {run: divert-clients, of: none}
    then: [{run: backup, of: none}, {stop: none, loses-writes: true}]
  leader-absent.first:
    brief: >-
      Read in the nodes' Patroni logs why none is promoted. If they show no reason, run `patronictl list`, and check that the DCS accepts writes.
    step: >-
      Read in the nodes' Patroni logs why none is promoted. If they show no reason, run `patronictl list`. No replica is promoted while the
      cluster is paused, or if it has the tag nofailover, is more than maximum_lag_on_failover behind or, in synchronous mode, was not synchronous.
    action: {inspect: log, of: voters}
    then: {inspect: status, of: voters}
  # With an absent node, only no-successor knows which replicas to try before a failover.
  leader-absent.note:
    - if: [member-down, detail.kept_stopped]
      unless: [dcs-unreachable]
      step:
        - &dcs No replica is promoted unless the DCS ({parameter.dcs}) accepts Patroni's writes; for etcd, see `etcdctl alarm list`.
        - >-
          Leave {detail.kept_stopped} stopped, but try to start each other absent node before a manual failover, because it can have writes that
          the running ones lack.
      action: [{inspect: dcs}, {start: absent}]
    - if: [member-down]
      unless: [dcs-unreachable]
      step:
        - *dcs
        - An absent node can have writes that the running ones lack, so try to start each before a manual failover.
      action: [{inspect: dcs}, {start: absent}]
    - if: [postgres-stopped]
      unless: [dcs-unreachable]
      step:
        - *dcs
        - >-
          If the primary cannot be brought back and Patroni promotes no replica, fail over as
          `quorumwatch recover {cluster} --lost MEMBERS` prints. Writes that no replica has received are lost.
      action: [{inspect: dcs}, {run: failover, of: none, loses-writes: true}]
    - step: *dcs
      action: {inspect: dcs}
  quorum-lost.first:
    step: Run `patronictl list` to see the state of each node, and start the stopped ones.
    action: [{inspect: status, of: voters}, {start: absent}]
  quorum-margin:
    step: &margin >-
      Run `patronictl list` to see which replicas are missing, not streaming or tagged nofailover, and make one available before any other work.
    action: [{inspect: status, of: voters}, {start: absent}]
  wal-left-behind.first:
    step: Copy the data directory of the former primary if it has not rejoined, because rejoining discards that WAL.
    action: {run: backup}
  quorum-margin.first:
    step: *margin
    action: [{inspect: status, of: voters}, {start: absent}]

headlines:
  split-brain-risk: the former primary {subjects} {is} unreachable
  primary-unwatched: its primary {detail.primary} {is} not in the agent's configuration, so its writes {are} unchecked
  dcs-down: its DCS, which stores the leader lock, {is} down
  no-successor: the primary {is} gone, and Patroni {cannot} promote any replica
  postgres-stopped: Patroni {is} reporting PostgreSQL on {subjects} as not running
  postgres-stopped.state-starting: Patroni reports {subjects} as starting
  postgres-stopped.state-stopping: Patroni reports {subjects} as stopping
  postgres-stopped.start-failed: Patroni reports that {subjects} failed to start
  timeline-outdated: "{subjects} {is} stuck on an old timeline"
  promotion-stuck: the promotion of {subjects} {is} stuck
  dcs-unreachable: "{subjects} {cannot} reach the DCS (the store of the leader lock)"
  dcs-unreachable.cluster: Patroni {cannot} reach its DCS
  replica-not-streaming: "{subjects} {is} not streaming from the primary"
  sync-standby-missing: commits {are} waiting for a synchronous standby
  sync-standby-stalled: commits {are} waiting for {subjects}, whose replication has stalled
  wal-left-behind: the failover from {subjects} left at least {detail.bytes} bytes of WAL behind, which may hold acknowledged writes
  wal-left-behind.resolved: this alert has ended, which does not bring back the WAL that was left behind
  postgres-state-unknown: Patroni {cannot} query PostgreSQL on {subjects}
  replay-stalled: "{subjects} {has} stopped replaying WAL"
  archive-failing: the primary {is} failing to archive WAL
  archive-behind: WAL archiving {is} falling behind
