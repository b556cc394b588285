# A ZooKeeper ensemble, read through its AdminServer. Tested with ZooKeeper 3.9.4.

extends: raft
service: {needs: majority}
topology: leader
# Without a majority, a server keeps its role until syncLimit has passed.
# Without reconfig, it reads its member list from zoo.cfg when it starts.
capabilities: [slow-step-down, configured-member-list]
terminology: {cluster: ensemble, member: server, index: zxid}
deriver: {name: zookeeper}

pages: {format: none}
requests:
  # Not zabstate, which pings the server's own address and fails behind NAT. A server that is not serving returns only an error text.
  state: {path: /commands/srvr}
  configuration: {path: /commands/configuration}
  voters: {path: /commands/voting_view, every: 10s}
  # Fails with status 500 while the server is not serving.
  monitor: {path: /commands/monitor, every: 2s}

version: {minimum: "3.6", request: state, field: /version}
setup-hints:
  - port: 2181
    hint: 2181 is the client port of ZooKeeper; use the port of its AdminServer (admin.serverPort, 8080 by default), which needs admin.enableServer=true

parameters:
  # tickTime times syncLimit.
  election-timeout: {type: duration, default: 10s}
  # The number of voters, until a server has listed them.
  committee-size: {type: number}
  # Where the agent reaches the client port, if not at the number that the server reports.
  client-port: {type: number}
  # Setting it makes the checks use TLS.
  secure-client-port: {type: number}

checks:
  read:
    protocol: zookeeper
    port: [secure-client-port, client-port]
    when: hears-leader
    hint: open the client port to the agent, or set the parameter client-port or secure-client-port
  write:
    protocol: zookeeper
    port: [secure-client-port, client-port]
    when: hears-leader
    hint: create the znode /quorumwatch with write permission for the digest user in the basic-auth of write-check

# The fields zabstate, is_leader, zab_counter, zab_epoch and myid are those of /commands/zabstate, which earlier releases recorded.
signals:
  in-group:
    - {request: state, field: /zabstate, not-equals: unknown}
    - {request: state, field: /command, equals: [srvr, server_stats]}
  leads:
    # A standalone server leads, unless there is an ensemble.
    - &single-server {metrics: [server_state], how: derived}
    - {request: state, field: /is_leader}
    - {request: state, field: /server_stats/server_state, equals: leader, missing: 0}
  hears-leader:
    - *single-server
    - {request: state, field: /zabstate, equals: broadcast}
    - {request: state, field: /server_stats/server_state, equals: [leader, follower, observer], missing: 0}
  alone: [{request: state, field: /server_stats/server_state, equals: standalone, missing: 0}]
  zxid: [{request: state, field: /server_stats/last_processed_zxid}]
  # It leads without data that another server had.
  lacks-data: [{metrics: [last_processed_zxid], how: derived}]
  # It missed writes before it led, and only a copy from another server can have given it those.
  may-lack-data: [{metrics: [last_processed_zxid], how: derived}]
  # It leads or follows without that data, and the other server runs.
  endangers-data: [{metrics: [last_processed_zxid], how: derived}]
  excludes-data: [{metrics: [last_processed_zxid], how: derived}]
  served-without-data: [{metrics: [last_processed_zxid], how: derived}]
  # Not the whole zxid: a new leader reports its own epoch at once, but its followers do so only after the first write.
  commit-index: [{request: state, field: /zab_counter}, {metrics: [last_processed_zxid], how: derived}]
  term:
    - {request: state, field: /zab_epoch, only-when-leading: true, by-one-member: true}
    - {metrics: [last_processed_zxid], how: derived, only-when-leading: true, by-one-member: true}
  followers: [{request: monitor, field: /synced_followers, only-when-leading: true, by-one-member: true}]
  # The client check reads these from /zookeeper/config. Without groups, vote-groups is 0 and the others are absent.
  vote-groups: [&checked {metrics: [last_processed_zxid], how: derived, by-one-member: true}]
  vote-group: [*checked]
  vote-weight: [*checked]
  vote-group-weight: [*checked]
  # Of the certificate at the election port. Absent without sslQuorum.
  quorum-certificate-hours: [*checked]
  quorum-certificate-expired: [*checked]
  client-port: [{request: configuration, field: /client_port}]
  # The writes and sessions of this server's own clients. Each second name is that of the Prometheus metrics provider.
  write-activity: [{request: monitor, field: /cnt_updatelatency}, {request: monitor, field: /updatelatency_count}]
  rejected-connections: [{request: monitor, field: /connection_rejected}]
  fsyncs: [{request: monitor, field: /cnt_fsynctime}, {request: monitor, field: /fsynctime_count}]
  fsync-milliseconds: [{request: monitor, field: /sum_fsynctime}, {request: monitor, field: /fsynctime_sum}]
  digest-mismatches: [{request: monitor, field: /digest_mismatches_count}]
  open-fds: [{request: monitor, field: /open_file_descriptor_count}]
  max-fds: [{request: monitor, field: /max_file_descriptor_count}]

identity:
  # A standalone server calls itself 0.
  - {request: configuration, query: '"$state".server_stats.server_state != `"standalone"` && server_id || null'}
  - {request: state, field: /myid}

peers:
  request: voters
  list: /current_config
  voter: {field: /learner_type, equals: participant}
  address: /server_addresses/0

charts:
  lag: {title: Transactions behind the leader, computed: lag}
  commits: {title: Transactions per second, rate: commit-index}

restart-advice:
  settings: {followers: synced_followers in /commands/monitor}
  # A follower that loses packets resynchronizes and serves between its dropouts. If the quorum needs it, each dropout stops writes.
  dropout-wait: 2m
  refuse:
    - signal: endangers-data
      of: any
      protects-data: true
      message: >-
        {member} lacks data that a stopped server has, and as the leader overwrites a server that joins. Copy the data of every server first. If you
        restored on purpose, go on without approval. Otherwise stop the servers that lack the data, which needs no approval either.
    - signal: quorum-certificate-expired
      of: any
      message: >-
        The quorum certificate of {member} has expired, so a restarted server could not reconnect. Renew it on all servers, and restart them
        without approval. If most have expired, plan a short outage and restart all together.
  warn:
    - unless-known: vote-groups
      message: The agent could not read the voting weights, and counts all votes equally. If zoo.cfg has weight or group lines, check yourself that a quorum remains.

conditions:
  # zxid-regressed reports it.
  history-lost: off
  # No signal shows heartbeats, elections or waiting writes.
  member-hung: off
  election-fruitless: off
  commit-frozen: off
  # The uptime starts again at each election.
  crash-loop: off
  # The index starts again in each epoch.
  history-rewritten: off
  history-diverging: off

restarts: none

rules:
  own-cluster:
    value: alone
    above: 0
    availability: not_ready
    for: {page: 2s, clear-after: 5s}
    summary: "{member} runs standalone"
    description: It accepts writes that the ensemble never sees.
  empty-leader:
    concern: member
    value: excludes-data
    above: 0
    availability: not_ready
    # Longer than the last server of a rebuilt ensemble needs to join.
    for: {page: 10s, clear-after: 5s}
    blind-spot: none
    summary: "{member} serves a new ensemble without the data"
    description: The leader's zxid has fallen, and a server that last reported a higher one runs without joining, or would lose the next election.
  zxid-regressed:
    concern: member
    value: lacks-data
    above: 0
    for: {page: 10s, clear-after: 5s}
    blind-spot: none
    summary: "{member} may lack data that the ensemble had"
    description: >-
      The leader's zxid has fallen. The condition lasts while a server that had more has not joined, and otherwise until the old zxid is
      reached or for 15 minutes. Its end does not mean that the data is back.
  quorum-certificate-expiring:
    value: quorum-certificate-hours
    below: certificate-warning-hours
    when: [{value: quorum-certificate-expired, below: 1}]
    worsened-by-restart: none
    blind-spot: none
    summary: "the quorum certificate of {member} expires soon"
    description: The certificate at its election port is valid for less than {threshold} more hours.
    remedy: Renew the certificate in `ssl.quorum.keyStore.location` of {member}. Without `sslQuorumReloadCertFiles`, only its next start loads it.
    action: {repair: certificates}
  quorum-certificate-expired:
    value: quorum-certificate-expired
    above: 0
    for: {page: 0s}
    worsened-by-restart: none
    blind-spot: none
    summary: "the quorum certificate of {member} has expired"
    description: Open links still work, but the next election or restart can stop the ensemble.
    remedy: >-
      Renew the certificate in `ssl.quorum.keyStore.location` on all servers first. Then load it on each, which needs no approval. If
      most have expired, expect a short outage, and do so on all together.
    action: {repair: certificates}
  fsync-slow:
    value: {ratio: [{rate: fsync-milliseconds, window: 20s}, {rate: fsyncs, window: 20s}]}
    above: 500
    for: {warning: 25s, clear-after: 15s}
    summary: "the transaction log of {member} is slow"
    description: An fsync took more than {threshold} ms on average.
    blind-spot: /commands/monitor has these counters only with the default or the Prometheus metrics provider.
  # The other servers form the quorum, so a leader whose disk hangs stays in office.
  fsync-stalled:
    value: {unchanged: fsyncs}
    above: 20s
    when: [fsyncs, {value: {rate: commit-index, window: 15s}, above: 0}]
    # Longer than the window, so that a synchronization with the leader raises nothing.
    for: {warning: 18s, clear-after: 5s}
    blind-spot: none
    summary: "the transaction log of {member} is stalled"
    description: It applies transactions, but has completed no fsync for {threshold} seconds.
  digest-mismatch:
    concern: raft
    value: digest-mismatches
    above: 0
    wrong-data: minority
    for: {page: 0s}
    summary: "the data of {member} differs from the leader's"
    description: The digest of its data tree did not match that of a transaction or snapshot. It keeps serving clients.
  connections-rejected:
    value: {rate: rejected-connections, window: 15s}
    above: 0
    # Longer than the window, so that one burst raises nothing.
    for: 20s
    worsened-by-restart: none
    summary: "{member} rejects client connections"
    description: An address has reached maxClientCnxns, or the server has reached maxCnxns or its connection throttle.
    brief: Search the log of {member} for "Too many", which names the client or the limit.
    remedy: >-
      Search the log of {member} for "Too many connections", which names the address. Fix that client if it leaks connections; if many
      clients share the address, raise `maxClientCnxns` in zoo.cfg. If the log says "Too many open files" instead, raise LimitNOFILE.
    then: {repair: connections}
    action: {inspect: log}
    explains: [client-check-failing]
    blind-spot: /commands/monitor has this counter only with the default or the Prometheus metrics provider.
  file-descriptors-low:
    value: {ratio: [open-fds, max-fds]}
    above: 0.8
    for: {warning: 5m, page: 15m}
    worsened-by-restart: none
    summary: "{member} is running out of file descriptors"
    description: The share of the file descriptor limit that is in use is above {threshold}.
    remedy: Find the client that leaks connections in /commands/connections on the AdminServer of {member}, or raise LimitNOFILE.
    action: {repair: connections}

fatal-errors:
  - myid file is missing
  - not in the peer list
  - is older than the last zxid
  - No snapshot found, but there are log entries
  - No space left on device
  - Address already in use
  - Read-only file system
  - Unable to load database on disk
