# A group of processes that use the mosaik library: a Raft without fixed quorum, no rounds.
#
# Two vocabularies. The operators' documents promise names with the label `instance`; the library itself exports others, with the
# labels `network` and `group`. The documented name stands first: where it is there, it says directly what else has to be concluded.

extends: raft
service: {needs: majority}
terminology: {cluster: committee, link: bond, index: committed index}

roles: {all: [committee, observer], default: committee, voters: [committee], in-group: [committee], auxiliary: [observer]}
poll-every: 1s
capabilities: [lag-in-entries]

charts:
  commits: {title: Entries committed per second, rate: commit-index}
  bonds: {title: Bonds, signal: bonds}

parameters:
  # How the cluster is called in the label `instance`; when absent its configured name, or the only one that its members tell of.
  instance: {type: text}
  # The label of the committee's group; learned from the pages when absent.
  group: {type: text}
  # The label of the network (universe); any when absent.
  network: {type: text}
  # The longest time that a follower waits for its leader, jitter included.
  election-timeout: {type: duration, default: 2500ms}
  # What is added to it before a member's first election.
  bootstrap-delay: {type: duration, default: 3s}
  # Members with a vote; those that are configured when absent.
  committee-size: {type: number}

deriver: {name: mosaik}
java-rules: [io.quorumwatch.profile.mosaik.BaselineRules]

group-signals:
  leads:
    - {metrics: [mosaik_groups_leader_is_local], labels: {instance: $instance}, documented: true}
    - &raft {metrics: [mosaik_groups_raft_leader_changes, mosaik_groups_raft_elections, mosaik_groups_bonds_active], how: derived}
  leads-since:
    - {metrics: [mosaik_groups_leader_is_local, mosaik_groups_raft_leader_changes, mosaik_groups_raft_elections], how: derived}
  hears-leader: [*raft]
  in-group:
    - {metrics: [mosaik_groups_bonds_active, mosaik_groups_leader_is_local], how: derived}
  # mosaik_groups_raft_leader_changes is no source of leader-changes: it counts heartbeats.
  elections:
    - {metrics: [mosaik_groups_raft_elections], labels: {group: $group}}
  bonds:
    - {metrics: [mosaik_groups_bonds], labels: {instance: $instance}, how: count-up, documented: true}
    - {metrics: [mosaik_groups_bonds_active], labels: {group: $group}}
  # Index 0 is no entry: a member that has just begun does not know yet how far its group is.
  commit-index:
    - {metrics: [mosaik_groups_committed_index], labels: {instance: $instance}, zero-is-absent: true, documented: true}
    - {metrics: [mosaik_groups_raft_committed], labels: {group: $group}, zero-is-absent: true}
  # Only a leader writes it, and nobody takes it back.
  committee-size:
    - {metrics: [mosaik_groups_raft_committee_size], labels: {group: $group}, only-when-leading: true}
  # Only what every living member with a bond moves, by its pings: the Raft's own counters stand still on a healthy leader.
  group-activity:
    - metrics:
        - mosaik_groups_bonds_messages_sent
        - mosaik_groups_bonds_messages_received
        - mosaik_groups_bonds_bytes_sent
        - mosaik_groups_bonds_bytes_received
      labels: {group: $group}
      how: sum

signals:
  process-activity:
    - metrics:
        - mosaik_network_ingress_bytes
        - mosaik_network_egress_bytes
        - mosaik_groups_bonds_messages_sent
        - mosaik_groups_bonds_messages_received
        - mosaik_groups_raft_leader_changes
        - mosaik_groups_raft_elections
      how: sum
  catalog-size:
    - {metrics: [mosaik_discovery_catalog_size]}
  gossip-neighbors:
    - {metrics: [mosaik_discovery_gossip_neighbors]}
  ingress-bytes:
    - {metrics: [mosaik_network_ingress_bytes]}
  egress-bytes:
    - {metrics: [mosaik_network_egress_bytes]}
  # The library exports none of these; an application may.
  start-time:
    - {metrics: [process_start_time_seconds]}
  cpu-seconds:
    - {metrics: [process_cpu_seconds_total]}
  resident-bytes:
    - {metrics: [process_resident_memory_bytes]}

links: {metrics: [mosaik_groups_bonds], labels: {instance: $instance}, peer: peer, documented: true}

# A series that was written once stays until the process ends, so one that is gone tells a restart.
restart:
  start-time: process_start_time_seconds
  vanishing: true
  counters:
    - mosaik_network_ingress_bytes
    - mosaik_network_egress_bytes
    - mosaik_network_connections_opened
    - mosaik_groups_bonds_messages_sent
    - mosaik_groups_bonds_messages_received
    - mosaik_groups_bonds_bytes_sent
    - mosaik_groups_bonds_bytes_received
    - mosaik_groups_raft_leader_changes
    - mosaik_groups_raft_elections

conditions:
  # The log is in memory.
  history-lost: off
  voter-unwatched: off
  voters-share-host: off
  # Without a round period nothing says how soon work is due.
  commit-frozen: {warning: 30s}
  catalog-shift: on
  # There is no fixed quorum, so one lost bond can be enough for a second leader. A bond may drop for 30 s, and a second leader
  # has its own conditions.
  partition:
    warning: 30s
    clear-after: 10s
    summary: "The {term:cluster} is partitioned, or a {term:link} between running {term:members} is down"
  discovery-slow:
    blind-spot: "Export the mosaik_discovery metrics, or configure a log source for each member (logs: journal, gateway, file or push)."
  attestation-refused: on
  universe-incident: on

rules:
  # One line is normal when a partition heals: mosaik resolves rival leaders within an election timeout.
  rival-leader:
    concern: leader
    roles: [committee]
    value: {count: rival-leader, window: 15s}
    above: 0
    for: {warning: 30s, page: 90s}
    summary: "{member} keeps detecting a rival leader"
    description: The log repeats "rival group leader detected". The rival may be a server that is not monitored.

# The library's own lines. At the usual level only joining, state sync, rivals, missed heartbeats, refusals and lost
# gossip are written; elections, bonds and tickets need mosaik=debug. An auxiliary member is not in the committee, so its lines about
# Raft and bonds are about another group.
log-fields:
  instance: [instance]
  group: [group]
  committee-group: [committee_group]
  peer: [peer, peer_id, leader, other_leader, candidate, from, sender]
  term: [term, new_term]
  reason: [reason, error]
  round: [round, round_id]
  participants: [participants]
  servers: [servers]
  client: [client, client_id]

logs:
  group-joined: [{message: joining, target: "mosaik::groups", not-roles: [auxiliary]}]
  group-left: [{message: leaving, target: "mosaik::groups", not-roles: [auxiliary]}]

  election-started: [{message: starting new leader elections, target: "mosaik::", not-roles: [auxiliary]}]
  election-seen: [{message: new leader elections started by, target: "mosaik::", not-roles: [auxiliary]}]
  vote-received:
    - {message: vote granted by, target: "mosaik::", not-roles: [auxiliary]}
    - {message: vote abstained by, target: "mosaik::", not-roles: [auxiliary]}
    - {message: vote denied by, target: "mosaik::", not-roles: [auxiliary]}
  vote-cast:
    - {message: granting vote to candidate, target: "mosaik::", not-roles: [auxiliary]}
    - {message: abstained from voting, target: "mosaik::", not-roles: [auxiliary]}
    - {message: denying vote, target: "mosaik::", not-roles: [auxiliary]}
  vote-unsolicited: [{message: ignoring unsolicited vote, target: "mosaik::", not-roles: [auxiliary]}]
  election-won: [{message: "quorum reached, becoming leader", target: "mosaik::", not-roles: [auxiliary]}]
  election-undecided: [{message: quorum not reached, target: "mosaik::", not-roles: [auxiliary]}]
  following:
    - {message: following, target: "mosaik::groups::raft", not-roles: [auxiliary]}
    - {message: stepping down and following, target: "mosaik::", not-roles: [auxiliary]}
  term-changed: [{message: stepping down to follower, target: "mosaik::", not-roles: [auxiliary]}]
  rival-leader: [{phrase: rival group leader detected, not-roles: [auxiliary]}]
  stale-message: [{message: ignoring stale raft message, target: "mosaik::", not-roles: [auxiliary]}]
  message-undelivered: [{message: attempted to send raft message to non-bonded peer, target: "mosaik::", not-roles: [auxiliary]}]
  entries-dropped: [{message: unable to serialize log entries, target: "mosaik::", not-roles: [auxiliary]}]
  # These lines have no message.
  commit-advanced:
    - {field: committed_ix, target: "mosaik::groups::raft", not-roles: [auxiliary]}
    - {field: new_entries, target: "mosaik::groups::raft", not-roles: [auxiliary]}

  bond-formed: [{message: bond established, target: "mosaik::", not-roles: [auxiliary]}]
  bond-ended: [{message: bond terminated, target: "mosaik::", not-roles: [auxiliary]}]
  bond-silent: [{message: heartbeat failed, target: "mosaik::", not-roles: [auxiliary]}]
  peer-left: [{message: voluntarily left the group, target: "mosaik::", not-roles: [auxiliary]}]
  ticket-expired: [{message: ticket expired, target: "mosaik::", not-roles: [auxiliary]}]
  # The third: a ticket was removed, or replaced by one that is refused for whatever reason. Only the line above tells of an expiry.
  peer-refused:
    - {message: "rejecting bond: unauthorized", target: "mosaik::", not-roles: [auxiliary]}
    - {message: "bonding failed: unauthorized", target: "mosaik::", not-roles: [auxiliary]}
    - {message: peer no longer authorized, target: "mosaik::", not-roles: [auxiliary]}
    - {contains: unauthorized, levels: [WARN, ERROR], not-targets: ["mosaik::", "iroh"], not-roles: [auxiliary]}
  refused-by-peer: [{phrase: "remote peer rejected: unauthorized"}]
  secret-refused: [{message: remote peer provided invalid group secret proof, target: "mosaik::", not-roles: [auxiliary]}]
  # After peer-refused, whose lines begin like it.
  bond-failed: [{message: bonding failed, target: "mosaik::", not-roles: [auxiliary]}]
  handshake-timeout: [{message: handshake timeout, target: "mosaik::", not-roles: [auxiliary]}]
  # Just these words, and the error in a field.
  link-error:
    - {message: recv, target: "mosaik::groups::bond", not-roles: [auxiliary]}
    - {message: send, target: "mosaik::groups::bond", not-roles: [auxiliary]}
  peer-unlisted: [{message: peer entry not found in catalog, target: "mosaik::"}]

  catch-up-started: [{message: starting state sync, target: "mosaik::", not-roles: [auxiliary]}]
  catch-up-finished: [{message: state sync complete, target: "mosaik::", not-roles: [auxiliary]}]
  snapshot-chosen:
    - {message: selected snapshot anchor, target: "mosaik::", not-roles: [auxiliary]}
    - {message: upgrading snapshot anchor, target: "mosaik::", not-roles: [auxiliary]}
  snapshot-progress:
    - {message: snapshot available, target: "mosaik::", not-roles: [auxiliary]}
    - {message: syncing snapshot, target: "mosaik::", not-roles: [auxiliary]}
    - {message: snapshot sync completed, target: "mosaik::", not-roles: [auxiliary]}
    - {message: retrying snapshot request, target: "mosaik::", not-roles: [auxiliary]}
  snapshot-trouble:
    - {message: snapshot fetch request timed out, target: "mosaik::", not-roles: [auxiliary]}
    - {message: snapshot range out of bounds, target: "mosaik::", not-roles: [auxiliary]}
  replay-progress:
    - {message: syncing state, target: "mosaik::groups::replay", not-roles: [auxiliary]}
    - {message: synced, target: "mosaik::groups::replay", not-roles: [auxiliary]}
  replay-trouble: [{message: fetch request timed out, target: "mosaik::groups::replay", not-roles: [auxiliary]}]

  bootstrap-failed: [{phrase: Could not bootstrap the routing table}]
  dht-failed: [{message: failed to initialize DHT bootstrap, target: "mosaik::"}]
  peer-discovered: [{message: discovered new, target: "mosaik::discovery"}]
  peers-purged: [{message: purged, target: "mosaik::discovery"}]
  entry-stale: [{message: ignoring discovery entry with stale timestamp, target: "mosaik::"}]
  gossip-lost:
    - {message: announcement gossip network, target: "mosaik::"}
    - {message: failed to broadcast announcement message, target: "mosaik::"}
    - {message: failed to dial peers via announcement gossip network, target: "mosaik::"}
  discovery-ended:
    - {message: Unrecoverable error in discovery protocol}
    - {message: Discovery subsystem terminated}

  # A worker that panics leaves the process alive; the line is not in the log's own format.
  panic: [{contains: "panicked at"}]

fatal-errors:
  - No space left on device
  - Address already in use
