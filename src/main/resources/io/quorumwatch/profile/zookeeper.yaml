# A ZooKeeper ensemble, read through its AdminServer. Tested with ZooKeeper 3.9.4.

extends: raft
topology: leader
terminology: {cluster: ensemble, member: server, index: zxid}

pages: {format: none}
requests:
  # The only command that also describes a server that is not serving. Such a server omits its id, role and zxid.
  state: {path: /commands/zabstate}
  voters: {path: /commands/voting_view, every: 10s}
  # Fails with status 500 while the server is not serving.
  monitor: {path: /commands/monitor, every: 2s}

parameters:
  # tickTime times syncLimit.
  election-timeout: {type: duration, default: 10s}
  # The number of voters, until a server has listed them.
  committee-size: {type: number}

signals:
  in-group: [{request: state, field: /zabstate, not-equals: unknown}]
  leads: [{request: state, field: /is_leader, missing: 0}]
  hears-leader: [{request: state, field: /zabstate, equals: broadcast}]
  # Not the whole zxid: a new leader reports its own epoch at once, but its followers do so only after the first write.
  commit-index: [{request: state, field: /zab_counter}]
  term: [{request: state, field: /zab_epoch, only-when-leading: true, by-one-member: true}]
  bonds: [{request: monitor, field: /synced_followers, only-when-leading: true, by-one-member: true}]
  fsyncs: [{request: monitor, field: /cnt_fsynctime}]
  fsync-milliseconds: [{request: monitor, field: /sum_fsynctime}]
  digest-mismatches: [{request: monitor, field: /digest_mismatches_count}]
  open-fds: [{request: monitor, field: /open_file_descriptor_count}]
  max-fds: [{request: monitor, field: /max_file_descriptor_count}]

identity: [{request: state, field: /myid}]

peers:
  request: voters
  list: /current_config
  voter: {field: /learner_type, equals: participant}
  address: /server_addresses/0

charts:
  lag: {title: Transactions behind the leader, computed: lag}
  commits: {title: Transactions per second, rate: commit-index}

restart-advice:
  ignore: [file-descriptors-low]

conditions:
  # No signal shows heartbeats, elections or waiting writes.
  member-hung: off
  election-fruitless: off
  commit-frozen: off
  # The uptime starts again at each election.
  crash-loop: off
  # The index starts again in each epoch.
  history-rewritten: off
  history-diverging: off

rules:
  fsync-slow:
    value: {ratio: [{rate: fsync-milliseconds}, {rate: fsyncs}]}
    above: 500
    for: 1m
    summary: "the transaction log of {member} is slow"
    description: An fsync took more than {threshold} ms on average in the last minute.
    blind-spot: /commands/monitor has these counters only with the default metrics provider.
  digest-mismatch:
    concern: raft
    value: digest-mismatches
    above: 0
    for: {page: 0s}
    summary: "the data of {member} differs from the leader's"
    description: The digest of its data tree did not match that of a transaction or snapshot. It keeps serving clients.
  file-descriptors-low:
    value: {ratio: [open-fds, max-fds]}
    above: 0.8
    for: {warning: 5m, page: 15m}
    summary: "{member} is running out of file descriptors"
    description: The share of the file descriptor limit that is in use is above {threshold}.
    remedy: Find the client that leaks connections in /commands/connections on the AdminServer of {member}, or raise LimitNOFILE.
