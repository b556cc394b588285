# PostgreSQL under Patroni, read through Patroni's REST API. Tested with Patroni 4.1.5 and 5.0.0, and PostgreSQL 15.

extends: raft
service: {needs: primary}
topology: external
# Readiness: a primary is usable while it commits and a replica while it answers reads, with or without Patroni.
capabilities: [read-replicas]
terminology: {member: node, leader: primary, follower: replica, index: WAL position}
java-rules: [io.quorumwatch.profile.patroni.UnwatchedPrimaryRules, io.quorumwatch.profile.patroni.DiscardedWalRules]

version: {minimum: 3.0.4, request: status, field: /patroni/version}

pages: {format: none}
requests:
  # /patroni and /metrics have the same data, but block while PostgreSQL starts.
  status: {path: /health, statuses: [200, 503]}
  # Without the DCS, each of these two blocks one of the five threads that also serve load balancers and failsafe calls.
  # The field changes every loop_wait. If that is 10 s, this `within` keeps the response to /cluster at most a minute old.
  cluster: {path: /cluster, every: 1m, once-per-change: &dcs-reached {request: status, field: /dcs_last_seen, within: 5s}}
  config: {path: /config, every: 5s, once-per-change: *dcs-reached}
  # It can block too. A timeline's row appears a loop or two after the promotion.
  history: {path: /history, every: 10s, once-per-change: {request: status, field: /dcs_last_seen, within: 5s, after-rise: /timeline}}
  lock: {path: /leader, statuses: [200, 503], every: 2s}
  # dcs_last_seen cannot show a stuck loop, because a request for /cluster refreshes it.
  liveness: {path: /liveness, statuses: [200, 503], every: 10s}

parameters:
  # Patroni's ttl.
  election-timeout: {type: duration, default: 30s}
  # The watched cluster that Patroni uses as its DCS.
  dcs: {type: store}
  # The number of nodes. Discovery keeps failed ones until the others reach it.
  committee-size: {type: number}
  # Replaces the port that a node advertises.
  postgres-port: {type: number}
  postgres-database: {type: text, default: postgres}
  postgres-sslmode: {type: text, default: prefer}

checks:
  connect:
    protocol: postgres
    port: &port [postgres-port, advertised-port]
    hint: open PostgreSQL's port on the REST API's host to the agent, or set the parameter postgres-port
  write:
    protocol: postgres
    port: *port
    when: writable
    hint: write-check needs the role and the table quorumwatch, a line in pg_hba.conf and its basic-auth
    blind-spot: a hung or full disk, or used-up connection slots, can stop all writes unnoticed

limits:
  # In bytes: one WAL segment.
  raft-lag-entries: 16777216

signals:
  # Patroni reports "unknown" when its own query fails, whether PostgreSQL has crashed or only rejects Patroni's login.
  in-group: [{request: status, field: /state, equals: [running, unknown]}]
  state-unknown: [{request: status, field: /state, equals: unknown}]
  state-starting: [{request: status, field: /state, equals: [starting, restarting]}]
  state-stopping: [{request: status, field: /state, equals: stopping}]
  start-failed: [{request: status, field: /state, equals: [start failed, restart failed, initdb failed, custom bootstrap failed]}]
  # Only a running primary has this position, whether or not it holds the leader lock. The role outlasts PostgreSQL.
  leads:
    - &writable {request: status, field: /xlog/location, above: 0}
    - &presumed-primary {request: status, query: "(state == 'unknown' && (role == 'primary' || role == 'master')) || null"}
    - {request: status, field: /role, equals: standby_leader}
  hears-leader:
    - *writable
    - *presumed-primary
    - {request: status, field: /role, equals: standby_leader, zero-is-absent: true}
    # In failsafe mode the primary calls each replica instead of renewing its lock.
    - {request: status, field: /failsafe_mode_is_active, zero-is-absent: true}
    # Replicas keep streaming from a primary that has demoted itself.
    - {request: status, field: /cluster_unlocked, equals: false}
    - &streaming {request: status, field: /replication_state, equals: streaming}
    # Before 3.0.4 that field never exists, so its absence says nothing. The name was added in 3.2.0.
    - &not-streaming
      request: status
      query: >-
        ((state != 'unknown' && (patroni.name || patroni.version == '3.0.4' || starts_with(patroni.version || '', '3.1.'))) || null) && `0`
  term: [{request: status, field: /timeline}]
  commit-index:
    - {request: status, field: /xlog/location}
    # After a restart, the received position falls back to the start of its WAL segment.
    - {request: status, query: "(xlog.replayed_location > xlog.received_location && xlog.replayed_location) || null"}
    - {request: status, field: /xlog/received_location, zero-is-absent: true}
    - &replayed {request: status, field: /xlog/replayed_location, zero-is-absent: true}
  # Not applied-index: while a transaction is open, the flushed WAL can end inside a record, which no replica can replay yet.
  replayed-position: [*replayed, {request: status, field: /xlog/location}]
  replay-paused: [{request: status, field: /xlog/paused, missing: 0}]
  # The tag of a replica that is delayed on purpose.
  replay-may-wait: [{request: status, query: "not_null(tags.nofailover, to_number(tags.failover_priority) <= `0`)", by-one-member: true}]
  max-takeover-lag: [{request: config, field: /maximum_lag_on_failover, missing: 1048576}]
  # A replica reports WAL as received before it is flushed, and replays it only afterwards.
  unstored-entries: [{request: status, query: "xlog.received_location > xlog.replayed_location", by-one-member: true}]
  write-activity: [{request: status, field: /xlog/location, only-when-leading: true, by-one-member: true}]
  # The write check reads it.
  archive-failing: [{metrics: [pg_stat_archiver], how: derived, by-one-member: true}]
  archive-delay: [{metrics: [pg_stat_archiver], how: derived, by-one-member: true}]
  advertised-port: [{request: cluster, query: 'members[?name == "$status".patroni.name].port | [0]'}]
  writable: &primary [*presumed-primary, {request: status, field: /xlog/location, above: 0, missing: 0}]
  replica: [{request: status, field: /role, equals: [replica, standby_leader]}]
  streaming: [*streaming, *not-streaming]
  # A standby cluster without a host only restores from an archive, so its leader never streams.
  expects-stream:
    - request: status
      query: >-
        !(role == 'standby_leader' && replication_state == 'in archive recovery' &&
        "$config".standby_cluster.restore_command && !("$config".standby_cluster.host))
    - {request: status, query: "`1`"}
  holds-lock: [{request: lock, equals: 200}]
  primary: *primary
  # A node publishes its timeline up to loop_wait after its promotion.
  lock-holder-timeline: [{request: cluster, query: "members[?role == 'leader' || role == 'standby_leader' || role == 'promoted'].timeline | [0]", by-one-member: true}]
  listed-at: [{request: cluster, sent-at: true, by-one-member: true}]
  standby-leader: [{request: status, field: /role, equals: standby_leader}]
  standby-cluster: [{request: config, query: "!!(standby_cluster.host || standby_cluster.port || standby_cluster.restore_command)", by-one-member: true}]
  loop-stuck: [{request: liveness, equals: 503}]
  failsafe: [{request: status, field: /failsafe_mode_is_active, missing: 0}]
  # In failsafe mode, the primary demotes itself unless every replica answers its calls.
  needs-every-member: [{request: status, field: /failsafe_mode_is_active, missing: 0, only-when-leading: true, by-one-member: true}]
  # The setting matters without the DCS. A node then reports no lock, and its last response to /config may be outdated.
  may-use-failsafe:
    - {request: status, query: "cluster_unlocked || null"}
    - {request: config, query: "!contains(['false', 'False', 'FALSE', 'off', 'Off', 'OFF', 'no', 'No', 'NO', '0'], to_string(failsafe_mode || 'off'))"}
    - {request: status, query: "`1`"}
  locked: [{request: status, field: /cluster_unlocked, equals: false, missing: 1}]
  dcs-last-seen: [{request: status, field: /dcs_last_seen}]
  # A primary keeps running without the lock while the cluster is paused or in failsafe mode.
  lock-free-at: [{request: status, query: "(cluster_unlocked && !pause && !failsafe_mode_is_active && dcs_last_seen) || `0`"}]
  paused: [{request: status, field: /pause, missing: 0}]
  paused-primary: [{request: status, field: /pause, missing: 0, only-when-leading: true, by-one-member: true}]
  synchronous:
    - {request: status, field: /sync_standby}
    - {request: status, field: /quorum_standby, missing: 0}
  synchronous-count: [{request: config, field: /synchronous_node_count, missing: 1}]
  # FIRST n waits for every standby that the primary lists as sync, and ANY n for n of those that it lists as quorum.
  confirmations-awaited:
    - {request: status, query: "length(replication[?sync_state == 'sync'] || `[]`)", zero-is-absent: true, by-one-member: true}
    - request: status
      query: >-
        (contains(['quorum', 'Quorum', 'QUORUM'], to_string("$config".synchronous_mode || 'off')) || null) &&
        min([to_number("$config".synchronous_node_count || `1`), length(replication[?sync_state == 'quorum'] || `[]`)])
    - request: config
      query: >-
        `[1, 2, 3, 4, 5]`[?starts_with(("$config".postgresql.parameters_primary.synchronous_standby_names ||
        "$config".postgresql.parameters.synchronous_standby_names) || '', join(' ', ['ANY', to_string(@)])) ||
        starts_with(("$config".postgresql.parameters_primary.synchronous_standby_names ||
        "$config".postgresql.parameters.synchronous_standby_names) || '', join(' ', ['any', to_string(@)]))] | [0]
    - {request: status, query: "`1`"}
  # Without synchronous_mode, Patroni leaves synchronous_standby_names as it is after a failover.
  own-standby-names:
    - request: status
      query: >-
        !contains(['true', 'True', 'TRUE', 'on', 'On', 'ON', 'yes', 'Yes', 'YES', '1', 'quorum', 'Quorum', 'QUORUM'],
        to_string("$config".synchronous_mode || 'off')) && !!(replication[?sync_state == 'sync' || sync_state == 'quorum'])
      only-when-leading: true
      by-one-member: true
  # ANY n in the primary's own file.
  confirmations-unknown:
    - request: status
      query: >-
        !contains(['true', 'True', 'TRUE', 'on', 'On', 'ON', 'yes', 'Yes', 'YES', '1', 'quorum', 'Quorum', 'QUORUM'],
        to_string("$config".synchronous_mode || 'off')) && !(("$config".postgresql.parameters_primary.synchronous_standby_names ||
        "$config".postgresql.parameters.synchronous_standby_names)) &&
        !!(replication[?sync_state == 'quorum'])
      by-one-member: true
  commits-locally:
    - request: config
      query: >-
        contains(['local', 'Local', 'LOCAL', 'off', 'Off', 'OFF', 'false', 'False', 'FALSE', 'no', 'No', 'NO', '0'],
        to_string(not_null(postgresql.parameters_primary.synchronous_commit, postgresql.parameters.synchronous_commit, 'on')))
  commits-await-replay:
    - request: config
      query: >-
        contains(['remote_apply', 'REMOTE_APPLY'],
        not_null(postgresql.parameters_primary.synchronous_commit, postgresql.parameters.synchronous_commit, 'on'))
  # From Patroni 5.
  confirms-within-site: [{request: config, field: /synchronous_cross_site, equals: [local_only, LOCAL_ONLY, Local_Only, Local_only], missing: 0}]
  confirms-across-sites: [{request: config, field: /synchronous_cross_site, equals: [remote_only, REMOTE_ONLY, Remote_Only, Remote_only], missing: 0}]
  loop-wait: [{request: config, field: /loop_wait, missing: 10}]
  watchdog-failed: [{request: status, field: /watchdog_failed, missing: 0}]
  # A query that yields null leaves the decision to the next source. A boolean tag overrides its priority.
  can-lead:
    - request: status
      query: "(watchdog_failed || not_null(tags.nofailover, to_number(tags.failover_priority) <= `0`) || null) && `0`"
    - {request: status, query: "(sync_standby || quorum_standby || xlog.location || role == 'standby_leader' || null) && `1`"}
    # In synchronous mode, only a synchronous standby is promoted.
    - request: config
      query: >-
        !!standby_cluster ||
        !contains(['true', 'True', 'TRUE', 'on', 'On', 'ON', 'yes', 'Yes', 'YES', '1', 'quorum', 'Quorum', 'QUORUM'], to_string(synchronous_mode || 'off'))
  can-confirm:
    - request: status
      query: >-
        !(not_null(tags.nosync, to_number(tags.sync_priority) <= `0`) || tags.nostream ||
        (role == 'replica' && patroni.name && replication_state != 'streaming'))
  # Patroni lowers synchronous_node_count to the standbys that it has, but in strict mode not below 1.
  confirmations-needed:
    - &strict
      request: config
      query: >-
        !standby_cluster && length([synchronous_mode || 'off', synchronous_mode_strict || 'off'][?
        contains(['true', 'True', 'TRUE', 'on', 'On', 'ON', 'yes', 'Yes', 'YES', '1', 'quorum', 'Quorum', 'QUORUM'], to_string(@))]) == `2`
  # A hot standby stops if one of these is lower than on its primary.
  raise-pending:
    - request: status
      query: >-
        state && length((pending_restart_reason || `{}`).[max_connections, max_prepared_transactions, max_locks_per_transaction,
        max_wal_senders, max_worker_processes] | [?to_number(new_value) > to_number(old_value)]) > `0`
  pending-unexplained:
    - {request: status, query: "!!pending_restart && !pending_restart_reason", only-when-leading: true, by-one-member: true}
  # A primary in strict mode without a synchronous standby.
  unready:
    - request: status
      query: "(!(xlog.location) || replication[?sync_state == 'sync' || sync_state == 'quorum'] || null) && `0`"
    - *strict

identity: [{request: status, field: /patroni/name}]
attributes:
  cluster: [{request: status, field: /database_system_identifier}]
  cluster-name: [{request: status, field: /patroni/scope}]
  site: [{request: status, field: /site}]
  lock-holder: [{request: cluster, query: "members[?role == 'leader' || role == 'standby_leader' || role == 'promoted'].name | [0]"}]
  # From Patroni 4.1.
  published-position: [{request: cluster, query: 'members[?name == "$status".patroni.name].lsn | [0]'}]
  timeline-forks: [{request: history, query: "join(',', [-6:].join(':', [to_string(@[0]), to_string(@[1])]))"}]
  confirming-followers:
    - {request: status, query: "join(',', replication[?sync_state == 'sync' || sync_state == 'quorum'].application_name || `[]`)"}
  # Without synchronous_mode, nothing changes synchronous_standby_names when a standby stops.
  awaited-followers:
    - request: config
      query: >-
        (contains(['true', 'True', 'TRUE', 'on', 'On', 'ON', 'yes', 'Yes', 'YES', '1', 'quorum', 'Quorum', 'QUORUM'],
        to_string(synchronous_mode || 'off')) || null) && '-'
    # FIRST n: only a potential standby can take over.
    - request: status
      query: >-
        (replication && !(replication[?sync_state == 'potential' && state == 'streaming']) &&
        join(',', replication[?sync_state == 'sync'].application_name)) || null
    # ANY n: all are needed unless there are more than n.
    - request: status
      query: >-
        {names: replication[?sync_state == 'quorum'].application_name || `[]`, setting: ("$config".postgresql.parameters_primary.synchronous_standby_names ||
        "$config".postgresql.parameters.synchronous_standby_names) || ''} |
        ((length(names) == `1` || starts_with(setting, join(' ', ['ANY', to_string(length(names))])) ||
        starts_with(setting, join(' ', ['any', to_string(length(names))]))) && join(',', names)) || null
restart: {start-time: {request: status, field: /postmaster_start_time}}

# For init and recovery plans. It is no member list, because a dead node disappears from it.
peers: {request: cluster, list: /members, id: /name, address: /api_url}

charts:
  lag: {title: WAL bytes behind the primary, computed: lag}
  wal: {title: WAL bytes per second, rate: commit-index}

restart-advice:
  reads-without-leader: {signal: in-group, message: "It still answers reads, which stop while it restarts."}
  settings:
    can-lead: "the replicas' tags nofailover and failover_priority, their watchdog, and synchronous_mode in /config"
    confirmations-needed: synchronous_mode_strict in /config, and PostgreSQL's synchronous_standby_names
    can-confirm: the tags nosync and sync_priority
  # A new primary must write the leader key, and a new synchronous standby is chosen only after the sync key was written.
  # In failsafe mode, a primary without the DCS demotes itself when any replica stops.
  needs-dcs: [leads, synchronous, may-use-failsafe]
  refuse:
    - signal: paused-primary
      message: >-
        The cluster is paused, so no replica would take over from {member}. To restart PostgreSQL or the host, or to delete its pod, run
        `patronictl resume` first. To restart only Patroni, stay paused: PostgreSQL keeps running.
    - {signal: failsafe, of: any, message: "Failsafe mode is active on {member}, so the primary demotes itself if any node stops. Restore the DCS first."}
  repair:
    # Patroni rejects a DCS that was restored to an earlier term until it restarts. The step permits that only once the DCS serves.
    - cause: dcs-unreachable
      despite: [dcs-unreachable, leader-absent, replica-not-streaming, member-not-serving, no-serving-member, partition, bond-missing, cluster-not-ready]
  warn:
    - {signal: leads, message: "Run `patronictl switchover` first, and check the result with `patronictl list`: it can exit with 0 after a failure."}
    - signal: own-standby-names
      message: >-
        The agent cannot tell whether a successor would have the standbys that your synchronous_standby_names requires. If not, commits wait
        until {member} is back.
    - signal: pending-unexplained
      message: The agent cannot tell which settings this restart applies. If you raised max_connections or a similar limit, restart the replicas first.
    - {signal: synchronous, message: "{member} is a synchronous standby, so commits may wait until Patroni has chosen another."}

conditions:
  # Any one node can serve.
  voters-share-host: off
  # A position falls by design, as after a failover.
  history-lost: off
  # Longer than a switchover. A failover takes up to ttl plus loop_wait.
  leader-absent: {warning: 10s, page: 45s, description: "No node runs as the primary, and no replica receives WAL."}
  leader-multiple: {warning: 3s, page: 5s, summary: "more than one node accepts writes"}
  quorum-lost: {summary: "no node is left to serve", description: "Every node is stopped, starting or unreachable."}
  quorum-margin:
    summary: "one more failure would stop writes"
    description: "Only one node serves, no replica may be promoted, or strict synchronous mode has no standby to spare."
  member-lagging: {description: "A replica has received more than {raft-lag-entries} bytes of WAL less than the primary has written."}
  catch-up-stuck: {description: "A replica is more than {raft-lag-entries} bytes behind, and is not catching up."}
  # postgres-stopped is more specific.
  member-booting: off
  # No signal shows heartbeats or elections. Commits that wait for a stalled standby are an outage without a condition.
  member-hung: off
  election-fruitless: off
  commit-frozen: off
  # An asynchronous failover discards the former primary's last WAL by design, so wal-left-behind only warns.
  history-rewritten: off
  history-diverging: off

restarts: none

questions:
  replication:
    ask: Does replication keep up?
    given: service
    conditions: [member-lagging]
    also: [replica-not-streaming, replay-stalled, replay-behind, sync-standby-missing, partition, bond-missing, catch-up-stuck, commit-frozen]
    figures: ["lag {lag}"]

rules:
  postgres-stopped:
    value: in-group
    below: 1
    for: 30s
    summary: "Patroni does not report PostgreSQL as running on {member}"
    description: Patroni responds, but PostgreSQL is stopped, starting, or being created from a base backup.
  postgres-state-unknown:
    value: state-unknown
    above: 0
    when: in-group
    # Patroni notices a crash within loop_wait.
    for: {warning: 15s, clear-after: 5s}
    blind-spot: none
    summary: "Patroni on {member} cannot query PostgreSQL"
    description: PostgreSQL is running, but Patroni reports its state as unknown. A failover or switchover may not work.
    brief: Read the Patroni log of {member} on {host} to see why its query fails. PostgreSQL is running, so do not restart it.
    remedy: >-
      Read the Patroni log on {host}, which says why its query fails. Check `postgresql.authentication.superuser` in its configuration,
      pg_hba.conf and the free connection slots. PostgreSQL is running, so do not restart it.
    action: {inspect: [log, configuration, connections]}
  primary-without-lock:
    concern: leader
    value: holds-lock
    below: 1
    when: [primary, locked]
    availability: not_ready
    # Longer than the age of the response to /leader.
    for: {page: 4s, clear-after: 5s}
    blind-spot: none
    summary: "{member} accepts writes, but another node holds the leader lock"
    description: Patroni rewinds such a primary, which discards the writes that only it accepted.
  primary-unwatched:
    concern: leader
    # Longer than the age of the response to /cluster, which has its name.
    for: {warning: 65s, clear-after: 5s}
    summary: the primary is not in the agent's configuration, so its writes are unchecked
    description: Another node holds the leader lock, and replicas stream from it. The agent can neither check its writes nor see its faults.
    blind-spot: none
  wal-left-behind:
    concern: leader
    for: {warning: 0s, clear-after: 0s}
    worsened-by-restart: none
    summary: "a failover left WAL of {member} behind"
    description: The former primary was seen beyond the position at which the new timeline forked. That WAL may hold acknowledged writes.
    blind-spot: none
  promotion-stuck:
    concern: leader
    value: holds-lock
    above: 0
    when: [in-group, replica, {value: standby-leader, below: 1}]
    for: {warning: 15s, clear-after: 5s}
    blind-spot: none
    summary: "{member} holds the leader lock, but is still in recovery"
    description: It accepts no writes, and no other node can be promoted while it holds the lock.
  dcs-unreachable:
    concern: leader
    value: &dcs-silence {unchanged: dcs-last-seen}
    # loop_wait plus retry_timeout, after which a primary demotes itself.
    above: 20s
    summary: "{member} cannot reach the DCS"
    description: Patroni has not reached the distributed configuration store for {threshold} seconds.
  patroni-stuck:
    value: loop-stuck
    above: 0
    summary: "Patroni's main loop is stuck on {member}"
    description: The REST API responds, but the loop has not run for longer than ttl. The node can neither renew the leader lock nor take over.
    blind-spot: Allow the agent to request /liveness.
    explains: [dcs-unreachable]
    remedy: >-
      Read the end of the Patroni log on {host}, and check its disk with `iostat -x 1 5`. Run `patronictl list` to see which node holds the
      leader lock.
    action: {inspect: [log, disk]}
  sync-standby-missing:
    concern: raft
    scope: leader
    value: unready
    above: 0
    # Patroni chooses another standby within loop_wait.
    for: {warning: 12s, page: 25s, clear-after: 5s}
    availability: not_ready
    # The settings under restart-advice decide which restarts strict mode allows.
    worsened-by-restart: none
    summary: commits are blocked, because there is no synchronous standby
    description: With synchronous_mode_strict, every commit waits until a standby confirms it.
    blind-spot: Allow the agent to request /config, which has synchronous_mode_strict. Patroni cannot serve it without the DCS.
  replica-not-streaming:
    concern: raft
    value: streaming
    below: 1
    when: [replica, in-group, locked, expects-stream, {value: *dcs-silence, below: 15s}]
    # Longer than a failover.
    for: 45s
    summary: "{member} is not streaming from its primary"
    description: The replica or standby leader reaches the DCS, which names a leader, but has no replication connection.
    blind-spot: Upgrade Patroni to 3.0.4 or later. Older versions do not report whether a replica streams.
  replay-stalled:
    concern: raft
    value: {unchanged: replayed-position}
    above: 5s
    # The WAL of a primary that died can end inside a record, which is never replayed. So more must have arrived since replay stopped.
    when:
      - can-lead
      - locked
      - {value: {difference: [commit-index, replayed-position]}, above: 0}
      - {value: {difference: [{unchanged: replayed-position}, {unchanged: commit-index}]}, above: 0}
    # Longer than the default max_standby_streaming_delay, after which PostgreSQL cancels the blocking queries itself.
    for: {warning: 40s, clear-after: 5s}
    blind-spot: none
    # The primary's restart is refused from the first stalled scrape, without this condition.
    worsened-by-restart: none
    summary: "{member} has stopped replaying WAL"
    description: It may be promoted, but would accept no writes until it has replayed the WAL that it has received.
    brief: Check on {member} whether replay is paused (`SELECT pg_is_wal_replay_paused()`), or blocked by a long query in pg_stat_activity.
    remedy: >-
      Run `SELECT pg_is_wal_replay_paused()` on {member}, and look in its pg_stat_activity for long transactions, which block replay. End
      them, or run `SELECT pg_wal_replay_resume()`. Otherwise check its disk with `iostat -x 1 5`. If the delay is intended, give the node
      the tag nofailover. A pause can be deliberate, to keep a mistake from being replayed:
      https://www.postgresql.org/docs/current/functions-admin.html
    action: {inspect: [status, clients]}
    then: [{run: resume-replay}, {inspect: disk}]
  replay-behind:
    concern: raft
    value: {difference: [commit-index, replayed-position]}
    above: raft-lag-entries
    for: 5m
    worsened-by-restart: peer
    summary: "{member} is slow to replay WAL"
    description: More than {threshold} bytes have been received but not replayed. Queries see old data, and a promotion would take longer.
    remedy: >-
      Run `SELECT pg_is_wal_replay_paused()` on {member}, and look for long queries in pg_stat_activity, which delay replay. Then check its
      disk with `iostat -x 1 5`.
    action: {inspect: [status, clients, disk]}
  archive-failing:
    # All nodes usually share the command and its destination, so a switchover is no recovery.
    scope: leader
    keep-firing: true
    value: archive-failing
    above: 0
    when: primary
    # PostgreSQL retries at least once a minute, so one failed round raises nothing. A new primary's first check can precede its first failure.
    for: {warning: 75s, clear-after: 30s}
    worsened-by-restart: none
    summary: the primary fails to archive its WAL
    description: PostgreSQL keeps every segment until it is archived, so the disk fills up. Backups lack the latest writes.
    remedy: >-
      Search the PostgreSQL log of {leader-name} for "archive", and repair the `archive_command` or its destination. Check the free space of
      its pg_wal with `df`. Do not delete files in pg_wal.
    action: [{inspect: [log, disk], of: leader}, {repair: storage}]
    blind-spot: Only a passing write-check reads the state of WAL archiving. Its role must be allowed to read pg_stat_archiver.
  archive-behind:
    scope: leader
    value: archive-delay
    above: 10m
    when: [primary, {value: archive-failing, below: 1}]
    for: {warning: 5m, clear-after: 1m}
    worsened-by-restart: none
    summary: WAL archiving on the primary is falling behind
    description: Archiving works, but the oldest waiting segment is more than {threshold} seconds old. The disk fills up, and backups lack those writes.
    remedy: >-
      Count the waiting segments on {leader-name} with `SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'`, and check
      the free space of its pg_wal with `df`. Speed up the `archive_command` or its destination, or slow down bulk writes. Do not delete
      files in pg_wal.
    action: {inspect: [storage, disk], of: leader}
    blind-spot: Only a passing write-check reads the backlog of WAL archiving. Its role must be allowed to execute pg_ls_archive_statusdir.
  failover-paused:
    concern: leader
    scope: leader
    value: paused
    above: 0
    for: 1h
    worsened-by-restart: none
    summary: automatic failover is paused
    description: The cluster is in maintenance mode, so no replica would replace a failed primary.
    brief: Find out whether the maintenance is finished. If so, the full procedure resumes automatic failover.
    remedy: Run `patronictl resume` when the maintenance is finished.
    action: {inspect: status}
    then: {run: resume}

fatal-errors:
  - could not locate a valid checkpoint record
  - database files are incompatible with server
  - has invalid permissions
  - system ID mismatch
  - No space left on device
  - Address already in use
  - Read-only file system
