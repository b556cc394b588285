# The panels of the generated Grafana dashboard, in the order shown. Panel.java describes the keys, and grafana.yaml the styles.
#
# In a query, trusted<X> is X without the series of fleet agents that are cut off from the cluster or are still taking it over.
# $watched is the selected cluster, which Grafana expands to a regular expression.

# All clusters. Where several agents watch a cluster, these show the worst trusted value.
# Those that suit only some of the dashboard's profiles move to the end.
overview:
  - title: Round rate by instance
    concern: ROUND
    needs: {condition: ROUND_STALL}
    style: lines
    unit: opm
    wide: true
    queries:
      - expr: 60 * max by (watched) trusted<rate(quorumwatch_rounds_finalized_total[$__rate_interval])>
        legend: "{{watched}}"
  - title: Leader grid
    concern: LEADER
    needs: {elections: true}
    style: grid
    states: {follower: green, leader: blue, no role: red}
    wide: true
    empty: "-"
    queries:
      - expr: >-
          max by (watched, member) trusted<quorumwatch_member_role{role='leader'} or 2 *
          quorumwatch_member_role{role!~'leader|follower'}>
  # The gauge keeps its value during a stall, which must show as a gap.
  - title: Participants per instance
    concern: ROUND
    needs: {condition: ROUND_STALL}
    style: heatmap
    wide: true
    queries:
      - expr: >-
          min by (watched) trusted<quorumwatch_round_participants unless on (job, instance, watched)
          quorumwatch_condition_firing{condition='round-stall'} == 1>
        legend: "{{watched}}"
  - title: Registered clients by instance
    concern: DISCOVERY
    needs: {signal: CLIENTS_REGISTERED}
    style: counts
    wide: true
    queries:
      - expr: min by (watched) trusted<quorumwatch_clients_registered>
        legend: "{{watched}}"
  - title: Health
    style: states
    states: {ready: green, affected: yellow, not ready: red}
    wide: true
    queries:
      - expr: >-
          max by (watched) trusted<quorumwatch_component_status{status='affected'} or 2 *
          quorumwatch_component_status{status!~'ready|affected'}>
        legend: "{{watched}}"
  - title: Firing conditions
    style: table
    wide: true
    empty: None reported
    queries:
      - expr: >-
          topk by (watched, condition) (1, max by (watched, condition, severity) trusted<4 *
          quorumwatch_condition_firing{severity='critical'} or 3 * quorumwatch_condition_firing{severity='page'} or 2 *
          quorumwatch_condition_firing{severity='warning'} or quorumwatch_condition_firing> > 0)
  - title: Share of time serving
    style: lines
    unit: percentunit
    queries:
      - expr: max by (watched) (rate(quorumwatch_service_seconds_total{state='serving'}[$__rate_interval]))
        legend: "{{watched}}"
  - title: Clusters with an open incident
    style: counts
    queries:
      - expr: sum(max by (watched) trusted<quorumwatch_incidents_open>)
        legend: any severity
      - expr: sum(max by (watched) trusted<quorumwatch_incidents_open{severity=~'page|critical'}>)
        legend: paging
  - title: Conditions that fired in the last hour
    style: counts
    empty: None reported
    queries:
      - expr: round(max by (watched, condition) trusted<increase(quorumwatch_condition_transitions_total{to='firing'}[1h])>) > 0
        legend: "{{watched}} {{condition}}"
  - title: Affected members
    style: table
    empty: None reported
    queries:
      - expr: max by (watched, condition, subject) trusted<quorumwatch_condition_subject>
  - title: Silenced by maintenance
    style: table
    empty: None reported
    queries:
      - expr: max by (watched, condition) (quorumwatch_condition_planned) == 1
  - title: Failure tolerance
    concern: BOND
    needs: {condition: QUORUM_MARGIN}
    style: counts
    queries:
      - expr: min by (watched) trusted<quorumwatch_failure_tolerance>
        legend: "{{watched}}"
  # These two read the availability rules, because 30 days of raw samples are too many for each refresh.
  - title: Availability over 30 days
    style: values
    unit: percentunit
    empty: Needs the generated rules
    queries:
      - expr: quorumwatch:availability:ratio30d
  - title: Time in each state over 30 days
    style: values
    unit: s
    empty: Needs the generated rules
    queries:
      - expr: quorumwatch:service_seconds:increase30d

# One cluster: its members, its workload (rounds, node components or messages), then consensus and storage.
cluster:
  - title: Answers
    style: states
    states: {"yes": green, unknown: text, warning: yellow, "no": red}
    wide: true
    queries:
      - expr: >-
          max by (question) trusted<0 * quorumwatch_answer{watched=~'$watched', state='yes'} or 1 *
          quorumwatch_answer{watched=~'$watched', state='unknown'} or 2 * quorumwatch_answer{watched=~'$watched', state='warning'} or 3 *
          quorumwatch_answer{watched=~'$watched', state='no'}>
        legend: "{{question}}"
  # The metric has a series for each role, of which one is 1. The query yields the position of that role in `states`.
  - title: Roles
    concern: LEADER
    needs: {elections: true}
    style: states
    states: {leader: blue, follower: green, candidate: yellow, catching up: yellow, booting: yellow, hung: red, unknown: text}
    wide: true
    queries:
      - expr: >-
          max by (member) trusted<0 * quorumwatch_member_role{watched=~'$watched', role='leader'} or 1 *
          quorumwatch_member_role{watched=~'$watched', role='follower'} or 2 * quorumwatch_member_role{watched=~'$watched',
          role='candidate'} or 3 * quorumwatch_member_role{watched=~'$watched', role='catching_up'} or 4 *
          quorumwatch_member_role{watched=~'$watched', role='booting'} or 5 * quorumwatch_member_role{watched=~'$watched', role='hung'}
          or 6 * quorumwatch_member_role{watched=~'$watched', role='unknown'}>
        legend: "{{member}}"
  - title: Member availability
    concern: MEMBER
    style: states
    states: {down: red, up: green}
    wide: true
    queries:
      - expr: max by (member) (quorumwatch_member_up{watched=~'$watched'})
        legend: "{{member}}"
  - title: Members serving clients
    concern: MEMBER
    style: states
    states: {not serving: red, serving: green}
    wide: true
    queries:
      - expr: max by (member) (quorumwatch_member_serving{watched=~'$watched'})
        legend: "{{member}}"
  - title: Elector
    concern: LEADER
    needs: {signal: ELECTOR}
    style: states
    states: {other node: green, Elector: blue}
    queries:
      - expr: max by (member) (quorumwatch_member_elector{watched=~'$watched'})
        legend: "{{member}}"
  - title: Write path
    concern: RAFT
    needs: {figure: sync-path}
    style: states
    states: {quorum: green, synchronous: yellow}
    queries:
      - expr: max by (watched) trusted<quorumwatch_answer_figure{watched=~'$watched', figure='sync-path'}>
        legend: writes
  - title: Healthy and required Replicas
    concern: RAFT
    needs: {figure: last-write-replicas}
    style: counts
    queries:
      - expr: max by (watched) trusted<quorumwatch_answer_figure{watched=~'$watched', figure='last-write-replicas'}>
        legend: healthy at the last write
      - expr: max by (watched) trusted<quorumwatch_answer_figure{watched=~'$watched', figure='required-receipts'}>
        legend: required
      - expr: max by (watched) trusted<quorumwatch_answer_figure{watched=~'$watched', figure='replication-streams'}>
        legend: connected
  - title: Where a write spends its time
    concern: RAFT
    needs: {figure: quorum-writes-slow}
    style: lines
    unit: s
    empty: No recent writes
    queries:
      - expr: max by (watched) trusted<quorumwatch_answer_figure{watched=~'$watched', figure='quorum-writes-slow'}>
        legend: write through Replicas
      - expr: max by (watched) trusted<quorumwatch_answer_figure{watched=~'$watched', figure='sync-writes-late'}>
        legend: write through object storage
      - expr: max by (watched) trusted<quorumwatch_answer_figure{watched=~'$watched', figure='object-storage-slow'}>
        legend: upload
  - title: Age of the chunk buffer
    concern: RAFT
    needs: {figure: storage-delay}
    style: lines
    unit: s
    queries:
      - expr: max by (watched) trusted<quorumwatch_answer_figure{watched=~'$watched', figure='storage-delay'}>
        legend: oldest record
  - title: Revisions not compacted
    concern: RAFT
    needs: {figure: compaction-stopped}
    style: counts
    queries:
      - expr: max by (watched) trusted<quorumwatch_answer_figure{watched=~'$watched', figure='compaction-stopped'}>
        legend: revisions
  - title: Rounds per minute
    concern: ROUND
    needs: {condition: ROUND_STALL}
    style: lines
    unit: short
    queries:
      - expr: 60 * max(rate(quorumwatch_rounds_finalized_total{watched=~'$watched'}[$__rate_interval]))
        legend: rounds
  # The gauge keeps its value during a stall, which must show as a gap.
  - title: Participants of the last round
    concern: ROUND
    needs: {condition: ROUND_STALL}
    style: counts
    queries:
      - expr: >-
          max(quorumwatch_round_participants{watched=~'$watched'} unless on (job, instance, watched)
          quorumwatch_condition_firing{condition='round-stall'} == 1)
        legend: participants
  - title: Time between rounds
    concern: ROUND
    needs: {condition: ROUND_STALL}
    style: lines
    unit: s
    queries:
      - expr: max(histogram_quantile(0.95, rate(quorumwatch_round_interval_seconds_bucket{watched=~'$watched'}[$__rate_interval])))
        legend: 95th percentile
      - expr: min(quorumwatch_round_age_seconds{watched=~'$watched'})
        legend: since the last round
  - title: Time until tickets expire
    concern: ATTESTATION
    needs: {signal: ATTESTATION_EXPIRY}
    style: lines
    unit: s
    empty: No ticket expiry reported
    queries:
      - expr: min by (member) (quorumwatch_attestation_expiry_timestamp_seconds{watched=~'$watched'}) - time()
        legend: "{{member}}"
  - title: Node components that are not ready
    concern: MEMBER
    needs: {format: HEALTH}
    style: table
    empty: None reported
    queries:
      - expr: max by (member, component, status) (quorumwatch_node_component_status{watched=~'$watched', status!='ready'})
  - title: Node component cursors
    concern: MEMBER
    needs: {format: HEALTH}
    style: positions
    queries:
      - expr: max by (member, component, cursor) (quorumwatch_node_component_cursor{watched=~'$watched'})
        legend: "{{member}} {{component}} {{cursor}}"
  - title: Messages per second by chain pair
    concern: MESSAGE
    needs: {signal: MESSAGES_OPEN}
    style: lines
    unit: short
    empty: No messages observed
    queries:
      - expr: max by (source_chain, chain, status) (rate(quorumwatch_messages_total{watched=~'$watched'}[$__rate_interval]))
        legend: "{{source_chain}} to {{chain}}: {{status}}"
  - title: Messages between chains
    concern: MESSAGE
    needs: {signal: MESSAGES_OPEN}
    style: counts
    queries:
      - expr: max by (member) (quorumwatch_messages_open{watched=~'$watched'})
        legend: "open on {{member}}"
      - expr: max by (member) (quorumwatch_messages_invalid{watched=~'$watched'})
        legend: "invalid on {{member}}"
  - title: Message scan lag
    concern: MESSAGE
    needs: {signal: MESSAGES_OPEN}
    style: lines
    unit: s
    queries:
      - expr: max by (member) trusted<quorumwatch_chain_scan_lag_seconds{watched=~'$watched'}>
        legend: "{{member}}"
  - title: Scan backlog
    concern: MESSAGE
    needs: {signal: MESSAGES_OPEN}
    style: counts
    queries:
      - expr: max by (member) (quorumwatch_chain_queued_blocks{watched=~'$watched'})
        legend: "queued blocks on {{member}}"
      - expr: max by (member, reason) (quorumwatch_chain_unchecked_blocks{watched=~'$watched'})
        legend: "{{reason}} blocks on {{member}}"
      - expr: max by (member) (quorumwatch_messages_pending{watched=~'$watched'})
        legend: "pending messages on {{member}}"
  - title: Checked blocks
    concern: MESSAGE
    needs: {signal: MESSAGES_OPEN}
    style: counts
    queries:
      - expr: max by (member) (quorumwatch_chain_checked_blocks{watched=~'$watched'})
        legend: "{{member}}"
  - title: Chain heads
    concern: MESSAGE
    needs: {signal: MESSAGES_OPEN}
    style: positions
    queries:
      - expr: max by (member, tag) (quorumwatch_chain_head_block{watched=~'$watched'})
        legend: "{{member}} {{tag}}"
  - title: Age of a chain's newest block
    concern: MESSAGE
    needs: {signal: MESSAGES_OPEN}
    style: lines
    unit: s
    queries:
      - expr: max by (member) (quorumwatch_chain_head_age_seconds{watched=~'$watched'})
        legend: "{{member}}"
  - title: Entries behind the leader
    concern: RAFT
    needs: {condition: MEMBER_LAGGING}
    style: counts
    queries:
      - expr: max by (member) (quorumwatch_raft_lag_entries{watched=~'$watched'})
        legend: "{{member}}"
  - title: WAL fsync latency, 99th percentile
    concern: RAFT
    needs: {signal: FSYNC_P99}
    style: lines
    unit: s
    queries:
      - expr: max by (member) (quorumwatch_wal_fsync_latency_seconds{watched=~'$watched'})
        legend: "{{member}}"
  - title: Database size
    concern: RAFT
    needs: {signal: DATABASE_BYTES}
    style: lines
    unit: bytes
    queries:
      - expr: max by (member) (quorumwatch_database_size_bytes{watched=~'$watched'})
        legend: "{{member}}"
  - title: Time behind the leader
    concern: RAFT
    needs: {condition: MEMBER_LAGGING}
    style: lines
    unit: s
    queries:
      - expr: max by (member) (quorumwatch_raft_lag_seconds{watched=~'$watched'})
        legend: "{{member}}"
  - title: Backend commit latency, 99th percentile
    concern: RAFT
    needs: {signal: BACKEND_COMMIT_P99}
    style: lines
    unit: s
    queries:
      - expr: max by (member) (quorumwatch_backend_commit_latency_seconds{watched=~'$watched'})
        legend: "{{member}}"
  - title: Database quota used
    concern: RAFT
    needs: {signal: DATABASE_QUOTA_BYTES}
    style: lines
    unit: percentunit
    queries:
      - expr: >-
          max by (member) (quorumwatch_database_size_bytes{watched=~'$watched'} /
          (quorumwatch_database_quota_bytes{watched=~'$watched'} > 0))
        legend: "{{member}}"
  - title: Leaders
    concern: LEADER
    needs: {condition: LEADER_ABSENT}
    style: counts
    queries:
      - expr: maxtrusted<quorumwatch_leaders{watched=~'$watched'}>
        legend: leaders
      - expr: round(max(increase(quorumwatch_leader_changes_total{watched=~'$watched'}[15m])))
        legend: changes in 15 minutes
  - title: Connected peers
    concern: BOND
    needs: {signal: BONDS}
    style: counts
    queries:
      - expr: min by (member) (quorumwatch_bonds{watched=~'$watched'})
        legend: "{{member}}"
  - title: Peer connections
    concern: BOND
    needs: {signal: BONDS}
    style: states
    states: {down: red, up: green}
    empty: No per-peer metrics
    queries:
      - expr: min by (member, peer) (quorumwatch_link_up{watched=~'$watched'})
        legend: "{{member}} → {{peer}}"
  - title: Committed index
    concern: RAFT
    needs: {signal: COMMIT_INDEX}
    style: positions
    queries:
      - expr: max by (member) (quorumwatch_raft_commit_index{watched=~'$watched'})
        legend: "{{member}}"
  - title: Time until TLS certificates expire
    concern: MEMBER
    style: lines
    unit: s
    empty: No TLS certificates observed
    queries:
      - expr: min by (member) (quorumwatch_member_certificate_expiry_timestamp_seconds{watched=~'$watched'}) - time()
        legend: "{{member}}"
  - title: Age of the latest backup
    concern: WATCHER
    style: lines
    unit: s
    empty: No backup known
    queries:
      - expr: min by (watched) (quorumwatch_backup_age_seconds{watched=~'$watched'})
        legend: "{{watched}}"
  - title: Oldest signals
    concern: WATCHER
    style: lines
    unit: s
    queries:
      - expr: topk(5, min by (signal) (quorumwatch_signal_age_seconds{watched=~'$watched'}))
        legend: "{{signal}}"

# The fleet of agents.
fleet:
  - title: Fleet membership
    style: states
    states: {not joined: red, joined: green, configuration differs: yellow}
    wide: true
    queries:
      - expr: quorumwatch_fleet_joined * (1 + (quorumwatch_fleet_config_mismatches > bool 0))
        legend: "{{instance}}"
  - title: Fleet size seen by each agent
    style: counts
    wide: true
    queries:
      - expr: quorumwatch_fleet_agents
        legend: "{{instance}}"
  - title: Clusters per agent
    style: counts
    queries:
      - expr: count by (instance) (quorumwatch_fleet_cluster_ready)
        legend: "{{instance}}"
  - title: Clusters by number of agents
    style: counts
    queries:
      - expr: count_values('agents', max by (watched) (quorumwatch_fleet_replicas))
        legend: "watched by {{agents}}"
  - title: Clusters that an agent is cut off from
    style: counts
    queries:
      - expr: sum by (instance) (quorumwatch_fleet_cut_off)
        legend: "{{instance}}"

# The agents themselves.
agent:
  - title: Agents
    style: table
    queries:
      - expr: max by (agent, instance, version) (quorumwatch_info)
  - title: Uptime
    concern: WATCHER
    style: lines
    unit: s
    queries:
      - expr: time() - quorumwatch_process_start_time_seconds
        legend: "{{instance}}"
  - title: Failed scrapes per second
    concern: WATCHER
    style: lines
    unit: short
    empty: None reported
    queries:
      - expr: max by (watched, result) (rate(quorumwatch_scrapes_total{result!='ok'}[$__rate_interval])) > 0
        legend: "{{watched}} {{result}}"
  - title: Scrape duration, 95th percentile
    style: lines
    unit: s
    queries:
      - expr: histogram_quantile(0.95, sum by (watched, le) (rate(quorumwatch_scrape_duration_seconds_bucket[$__rate_interval])))
        legend: "{{watched}}"
  - title: Write check duration, 95th percentile
    style: lines
    unit: s
    queries:
      - expr: histogram_quantile(0.95, sum by (watched, le) (rate(quorumwatch_write_check_duration_seconds_bucket[$__rate_interval])))
        legend: "{{watched}}"
  - title: Scrape traffic
    style: lines
    unit: Bps
    queries:
      - expr: sum by (instance) (rate(quorumwatch_scrape_bytes_total[$__rate_interval]))
        legend: "{{instance}}"
  - title: Event loop lag, 99th percentile
    concern: WATCHER
    style: lines
    unit: s
    queries:
      - expr: histogram_quantile(0.99, rate(quorumwatch_event_loop_lag_seconds_bucket[$__rate_interval]))
        legend: "{{instance}}"
  - title: Time to detection, 95th percentile
    style: lines
    unit: s
    empty: No condition has fired
    queries:
      - expr: histogram_quantile(0.95, sum by (condition, le) (quorumwatch_detection_delay_seconds_bucket))
        legend: "{{condition}}"
  - title: Notifications in the last hour
    concern: WATCHER
    style: counts
    empty: None reported
    queries:
      - expr: sum by (instance, receiver, result) (increase(quorumwatch_notifications_total[1h]))
        legend: "{{instance}} to {{receiver}}: {{result}}"
      - expr: count by (instance) (max by (instance, watched) (quorumwatch_alertmanager_delivering == 1))
        legend: "clusters that {{instance}} delivers to Alertmanager"
  - title: Guard decisions in the last hour
    style: counts
    queries:
      - expr: sum by (watched, decision, reason) (increase(quorumwatch_guard_decisions_total[1h]))
        legend: "{{watched}} {{decision}}: {{reason}}"
  - title: Agent faults in the last hour
    concern: WATCHER
    style: counts
    queries:
      - expr: increase(quorumwatch_journal_writes_total{result!='ok'}[1h])
        legend: "failed journal writes on {{instance}}"
      - expr: increase(quorumwatch_config_reloads_total{result!='ok'}[1h])
        legend: "failed reloads on {{instance}}"
      - expr: increase(quorumwatch_pauses_total[1h])
        legend: "pauses on {{instance}}"
