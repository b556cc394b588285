# What "profile: raft" adds to raft.yaml: an application's own group, with the reply of src/docs/reference/raft.md.
# A profile that extends raft does not inherit this file.

service: {needs: majority}
topology: leader
capabilities: [reports-peers, leader-replies]
deriver: {name: raft}

pages: {format: none}
requests:
  status: {path: /raft}

parameters:
  # The longest time from the loss of a leader until a follower campaigns.
  election-timeout: {type: duration, default: 2s}
  # How long a silent peer stays among the peers of a reply.
  peer-timeout: {type: duration, default: 6s}
  # How long a leader's oldest proposal may wait; 5s if it is not set.
  proposal-timeout: {type: duration}
  # The number of voters, if not all of them are configured.
  committee-size: {type: number}
  # Rounds are watched only with a period.
  round-period: {type: duration}
  round-deadline: {type: duration}

identity: [{request: status, field: /id}]
signals:
  # The deriver has put words in lower case. An empty error is null, and so is the lifecycle of a member that is running; see `running`.
  leads:
    - {request: status, field: /role, equals: leader}
    # A member that has failed or is not running may have no role to report, and does not lead then.
    - {request: status, query: "(error || lifecycle) && `0`"}
  learner: [{request: status, field: /role, equals: [learner, listener]}]
  unready: [{request: status, field: /error, how: present}]
  in-group: [{request: status, equals: 200}]
  # Null means that it has no leader, and a missing field that it does not say.
  hears-leader:
    - {request: status, field: /leader, how: present, zero-is-absent: true}
    - {request: status, query: "contains(keys(@), 'leader') || `null`", equals: false}
  term: [{request: status, field: /term}]
  connected-peers: [{request: status, field: /peers}]
  commit-index: [{request: status, field: /commit_index}]
  majority-index: [{request: status, field: /commit_index, only-when-leading: true}]
  applied-index: [{request: status, field: /applied_index}]
  # A deposed leader may keep proposals that nobody will commit.
  proposals-pending: [{request: status, field: /pending_proposals, only-when-leading: true}]
  rounds-finalized: [{request: status, field: /finalized_rounds}]
  reply-starting: [{request: status, field: /lifecycle, equals: starting, by-one-member: true}]
  reply-running: [{request: status, field: /running, equals: true, by-one-member: true}]
  reply-stopping: [{request: status, field: /lifecycle, equals: stopping, by-one-member: true}]
  reply-oldest-wait-seconds: [{request: status, field: /oldest_wait_seconds, by-one-member: true}]
peers:
  - request: status
    list: {query: "peers[].{id: @, connected: `true`}"}
    id: /id
    healthy: {field: /connected, missing: 0}
    only-when-leading: true
  - request: status
    list: {query: "voters[].{id: @}"}
    id: /id
    voter: true
    only-when-leading: true

# Raft does not persist the commit index, so one that falls shows a restart and no loss of data.
restart:
  start-time: {request: status, field: /started_at}
  counters: [{request: status, field: /commit_index}]

conditions:
  member-hung: off
  member-booting: off
  election-fruitless: off
  leader-absent: &role {blind-spot: Add `role` to the reply.}
  leader-multiple: *role
  leader-churn: *role
  outages-repeated: *role
  bond-missing: &peers {blind-spot: "Add `peers` to the reply, with the `id` or else the configured name of each."}
  partition: *peers
  member-lagging: {blind-spot: Add `commit_index` to the reply.}
  history-lost: {availability: affected, blind-spot: "Add `role`, `commit_index` and `lifecycle` to the reply."}
  history-diverging: {blind-spot: Add `role` and `commit_index` to the reply.}
  apply-stalled:
    blind-spot: Add `commit_index` and `applied_index` to the reply.
    remedy: Read the log of {member}, and take a thread dump to see what its state machine waits for.
    action: {inspect: log}
  commit-frozen: {warning: 30s, blind-spot: Add `commit_index` and `pending_proposals` to the reply.}
  crash-loop: {blind-spot: Add `started_at` to the reply.}
  round-stall: &rounds {blind-spot: Add `finalized_rounds` to the reply.}
  round-slow: *rounds
