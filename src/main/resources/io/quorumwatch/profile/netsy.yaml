# Netsy, an etcd-compatible store without Raft: an Elector chooses one Primary, which takes all writes, streams them to Replicas and
# puts them into object storage. The addresses are those of the health port (8080), which asks for no certificate.
#
# Series of a role are there only while the role is, and some gauges are written only with a write: facts/netsy-zksync.md B.3.

extends: raft
terminology: {member: node, leader: Primary, follower: Replica, link: replication stream, index: committed revision}

roles: {all: [node], default: node, voters: [node], in-group: [node]}
poll-every: 1s

parameters:
  # So long the Elector waits for a Primary that is gone before it chooses another one.
  election-timeout: {type: duration, default: 5s}
  # How the cluster is called in the label cluster_id; what most nodes say when absent.
  cluster-id: {type: text}
  # Nodes that there are to be; those that are configured when absent.
  committee-size: {type: number}

deriver: {name: netsy}

group-signals:
  leads:
    - {metrics: [netsy_state_primary], labels: {state: active}}
  # Who has the Primary's stream hears it; while the Elector looks for a Primary nobody does, whoever cannot be seen.
  hears-leader:
    - {metrics: [netsy_state_primary, netsy_primary_replication_streams, netsy_elector_primary_elections_total], how: derived}
  elections:
    - {metrics: [netsy_elector_primary_elections_total], how: sum}
    - {metrics: [netsy_state_elector], how: zero-when-present}
  elector:
    - {metrics: [netsy_state_elector], labels: {state: leader}}
  # One that is loading has not joined.
  in-group:
    - {metrics: [netsy_state_health], labels: {state: healthy}, zero-is-absent: true}
    - {metrics: [netsy_state_health], labels: {state: degraded}}
  # Where the Primary is told to wait for no Replica, they have no say in what is written.
  learner:
    - {metrics: [netsy_info], how: derived}
  degraded:
    - {metrics: [netsy_state_health], labels: {state: degraded}}
  changes-lead:
    - {metrics: [netsy_state_primary], labels: {state: starting}, zero-is-absent: true}
    - {metrics: [netsy_state_primary], labels: {state: draining}}
  # Two nodes are bonded when both have what the Primary streams.
  bonds:
    - {metrics: [netsy_primary_replication_streams, netsy_state_primary], how: derived}
  # netsy_latest_revision is written by the Primary only, and stays 0 elsewhere.
  commit-index:
    - {metrics: [netsy_committed_revision], zero-is-absent: true}
  # A node that was told not to wait for Replicas lacks nothing when it does not.
  quorum-writes:
    - {metrics: [netsy_info], labels: {quorum_config: disabled}, how: present, zero-is-absent: true, by-one-member: true}
    - {metrics: [netsy_primary_write_path], labels: {path: quorum}, by-one-member: true}
  storage-delay:
    - {metrics: [netsy_primary_chunk_buffer_age_seconds], by-one-member: true}
  servers-registered:
    - {metrics: [netsy_elector_registered_nodes], by-one-member: true}
  # There is no series before the first error.
  proposals-failed:
    - {metrics: [netsy_client_requests_total], labels: {result: error}, how: sum}
    - {metrics: [netsy_state_health], how: zero-when-present}

signals:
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
  # From a Primary that is lost to the next one it takes 8 to 12 s.
  leader-absent: {warning: 15s, page: 60s}
  # Two Primaries write into the same object storage.
  leader-multiple: {warning: 3s, page: 10s}
  member-booting: {warning: 2m, page: 10m}
  server-registry-incomplete: {warning: 2m}
  proposals-failing: {warning: 5m}
  elector-absent: on
  elector-multiple: on
  quorum-writes-lost: on
  object-storage-behind: on
  lead-change-stuck: on
  member-degraded: on
  # Heartbeats are not counted, and nothing tells how much is to be written.
  member-hung: off
  commit-frozen: off

limits:
  # The Elector tries twice a second.
  fruitless-elections: 10
  # A Replica applies what it is sent in batches.
  raft-lag-entries: 1000
