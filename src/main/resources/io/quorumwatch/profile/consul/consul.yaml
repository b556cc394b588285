# Consul servers. Tested with Consul 1.7.3 and 1.14.11.

extends: raft
service: {needs: majority}
topology: leader
# Readiness: a server is usable while requests through it reach a working leader, even if its own log lags.
capabilities: [forwards-to-leader, rejects-expired-ca, commits-whole-log]
java-rules: [io.quorumwatch.profile.raft.SlowLogRules]
terminology: {member: server}

# Consul exports Prometheus metrics only if configured to, so the profile reads only the API.
pages: {format: none}
requests:
  self: {path: /v1/agent/self}
  # Forwarded to the leader. Without one it blocks for 7 s.
  autopilot: {path: /v1/operator/autopilot/health, statuses: [200, 429], every: 2s}
  # Summarizes the last 10 s.
  metrics: {path: /v1/agent/metrics, every: 10s, keep: {list: [/Samples, /Counters], containing: .raft.}}
  # Needs no token, so a server that has lost the cluster's tokens still responds.
  peers: {path: /v1/status/peers, every: 5s}

checks:
  # The leader confirms its quorum for a consistent read. An absent node needs no permission.
  read:
    path: "/v1/catalog/node/quorumwatch?consistent"
    waits-for-log: true
    failed: &unavailable
      - No cluster leader
      - Raft leader not found in server lookup mapping
      - Not ready to serve consistent reads
      - failed to get conn
      - leadership lost
      - node is not the leader
      - timed out enqueuing operation
      - raft is already shutdown
  write:
    method: PUT
    path: /v1/kv/quorumwatch/check
    body: "1"
    expect: "true"
    waits-for-log: true
    failed: *unavailable
    hint: Give the token the policy `key "quorumwatch/check" { policy = "write" }`.
    blind-spot: a fault that rejects only writes goes unnoticed

parameters:
  # Consul draws it from between 1 s and 2 s, times raft_multiplier, which is 5 by default.
  election-timeout: {type: duration, default: 10s}
  # The number of voters, if the token cannot read the member list and not all of them are configured.
  committee-size: {type: number}

signals:
  leads: [{request: self, field: /Stats/raft/state, equals: Leader, missing: 0}]
  hears-leader: [{request: self, field: /Stats/consul/leader_addr, how: present}]
  # The log is empty until the server has bootstrapped or joined a cluster.
  in-group: [{request: self, field: /Stats/raft/last_log_index, above: 0, missing: 0}]
  term: [{request: self, field: /Stats/raft/term}]
  # 0 after a restart, until the server hears a leader.
  commit-index: &committed [{request: self, field: /Stats/raft/commit_index, zero-is-absent: true}]
  # Once it has heard a leader, a server answers DNS queries until it restarts.
  stale-reads: *committed
  applied-index: [{request: self, field: /Stats/raft/applied_index, zero-is-absent: true}]
  # Unlike those two, it survives a restart. The log is empty after a recovery, which leaves only a snapshot.
  log-index:
    - {request: self, field: /Stats/raft/last_log_index, zero-is-absent: true}
    - {request: self, field: /Stats/raft/last_snapshot_index}
  fsm-pending: [{request: self, field: /Stats/raft/fsm_pending}]
  leader-silence: [{request: self, field: /Stats/raft/last_contact}]
  log-write-milliseconds:
    - request: metrics
      query: "max(Samples[?ends_with(Name, '.raft.leader.dispatchLog') || ends_with(Name, '.raft.rpc.appendEntries.storeLogs')].Mean)"
      missing: 0
  # Some builds export none, and prefix_filter can remove them. An idle single server has none either.
  raft-metrics-missing:
    - request: metrics
      query: >-
        length("$peers") > `1` && length([Samples, Counters][] | [?contains(Name, '.raft.')]) == `0`
      by-one-member: true
  # The writes that reached Raft in the last finished period, and that period's start.
  write-attempts: [{request: metrics, query: "sum(Counters[?ends_with(Name, '.raft.apply')].Count)", only-when-leading: true, by-one-member: true}]
  write-attempts-period: [{request: metrics, field: /Timestamp, only-when-leading: true, by-one-member: true}]
  alone:
    - {request: peers, query: 'length(@) == `1` && "$self".Stats.raft.state == `"Leader"`'}
    - {request: peers, query: "length(@) == `1`"}
  # It has Raft peers, but has never met a gossip member, or has lost them all although it has a leader.
  gossip-isolated:
    - request: self
      query: >-
        (Stats.serf_lan.members == '1' || (Stats.consul.leader_addr != '' &&
        sum([to_number(Stats.serf_lan.failed), to_number(Stats.serf_lan.left), `1`]) >= to_number(Stats.serf_lan.members)))
        && length("$peers") > `1`
  # Its own gossip status: 2 is leaving, and 3 is left.
  server-mode: [{request: self, field: /Config/Server, missing: 1}]
  leaving: [{request: self, query: "Member.Status == `2` || Member.Status == `3`"}]
  autopilot-healthy: [{request: autopilot, field: /Healthy, only-when-leading: true, by-one-member: true}]

identity: [{request: self, field: /Config/NodeName}]
attributes:
  id: [{request: self, field: /Config/NodeID}]
  address:
    - {request: self, query: "contains(Member.Addr, '.') && join(':', [Member.Addr, Member.Tags.port]) || null"}
    - {request: self, query: "contains(Member.Addr, ':') && join('', ['[', Member.Addr, ']:', Member.Tags.port]) || null"}

peers:
  request: autopilot
  list: /Servers
  # A voter that gossip has forgotten has an empty name.
  id: {query: "Name || ID"}
  voter: /Voter
  # The column Healthy turns false after 200 ms without contact, which a busy host causes. Autopilot removes the row of a dead server.
  healthy: {field: /SerfStatus, equals: alive, missing: 0}
  address: /Address
  only-when-leading: true
  # Gossip can take this long to declare a server failed.
  refreshed-every: 20s

restart-advice:
  loopback-address: >-
    Remove it from the member list (`consul operator raft remove-peer`), stop it, and wait until the others have a leader. Then correct the
    address that it advertises, move its Raft data aside, and let it join them again.
  warn: [{signal: leads, message: "To avoid an election without it, run `consul operator raft transfer-leader` first (Consul 1.15 or later), and ask again."}]
  reads-without-leader:
    signal: commit-index
    message: It still answers DNS queries and stale reads, which fail after a restart until it has heard a leader.

charts:
  commits: {title: Entries committed per second, rate: commit-index}

conditions:
  connections-failing: {explains: [member-not-serving, client-check-failing]}
  leader-absent: {warning: 20s, page: 1m, clear-after: 10s}
  # Followers forward requests to the leader, so lag alone is not urgent. catch-up-stuck pages sooner.
  member-lagging: {page: 5m}
  # No signal shows heartbeats, elections or how many writes wait.
  member-hung: off
  election-fruitless: off
  commit-frozen: off

restarts: none

rules:
  own-cluster:
    value: alone
    above: 0
    availability: not_ready
    for: {page: 10s, clear-after: 5s}
    blind-spot: none
    summary: "{member} leads a cluster of its own"
    description: It has no Raft peers and accepts writes, while another server leads too.
  client-mode:
    value: server-mode
    below: 1
    for: {warning: 5s}
    blind-spot: none
    explains: [member-booting, member-not-serving, bond-missing, quorum-margin, quorum-lost, leader-absent]
    summary: "{member} runs as a client agent, and cannot vote"
    description: Its configuration lacks `server = true`.
    brief: Check why the configuration of {member} on {host} lacks `server = true`. Keep its data.
    remedy: Set `server = true` in the configuration of {member} on {host}, and keep its data. It takes effect at the next start.
    action: {inspect: configuration}
    then: {repair: configuration}
  gossip-failing:
    value: gossip-isolated
    above: 0
    for: {warning: 20s, clear-after: 10s}
    keep-firing: true
    blind-spot: none
    summary: "{member} reaches no gossip member"
    description: Servers find their leader through gossip, so requests can fail although Raft works.
  fsync-slow:
    value: log-write-milliseconds
    above: 500
    # Longer than one summary.
    for: {warning: 15s, clear-after: 30s}
    blind-spot: none
    summary: "the Raft log of {member} is slow"
    description: A write to it took more than {threshold} ms on average.
  log-writes-late:
    concern: raft
    availability: unknown
    for: {page: 0s, clear-after: 10s}
    blind-spot: none
    worsened-by-restart: peer
    summary: "writes to the Raft log of {member} keep taking over 5 s"
    description: It leads, so the writes of every client wait as long, and may time out.
    remedy: Check the disk of {member} on {host} (`iostat -x 1 5`, `dmesg | tail`), and move any other load off it.
    action: {inspect: disk}
    explains: [fsync-slow]
  autopilot-unhealthy:
    concern: raft
    scope: leader
    value: autopilot-healthy
    below: 1
    for: {warning: 1m, clear-after: 15s}
    summary: autopilot reports an unhealthy server
    description: A server responds late to the leader, or is too far behind it.
    remedy: >-
      Run `consul operator autopilot state` (before Consul 1.9, request /v1/operator/autopilot/health) to find the server,
      then check its CPU load, its disk and its network.
    action: {inspect: [status, cpu, disk, network], of: voters}
    blind-spot: Give the agent's token the policy `operator = "read"`.
  # The term of an isolated server can rise too, but it learns of no leader.
  leaders-falling:
    concern: raft
    value: {rate: term, window: 30s}
    above: 0.06
    when: [{value: {unchanged: commit-index}, above: 10s}, {value: {rate: hears-leader, window: 30s}, above: 0}]
    for: {warning: 3s, clear-after: 10s}
    summary: "{member} sees leaders elected that commit nothing"
    description: Each new leader steps down at once, as it does when it cannot write its log.
    remedy: >-
      Check the free space and health of every server's data disk (`df`, `dmesg | tail`). Do not delete Raft files to make room. If the disks
      are fine, look for flapping links between the servers.
    action: {inspect: disk, of: voters}
    then: {inspect: network, of: voters}
    explains: [leader-absent, leader-churn, no-serving-member, member-not-serving, partition, bond-missing, bond-flapping, quorum-lost, quorum-margin]
  apply-backlog:
    concern: raft
    value: fsm-pending
    above: 64
    for: 5m
    worsened-by-restart: peer
    summary: "{member} is slow to apply committed entries"
    description: More than {threshold} batches of entries are waiting to be applied.
    remedy: Check the CPU load and disk latency on {host} (`top`, `iostat -x 1 5`).
    action: {inspect: [cpu, disk]}

fatal-errors:
  - refusing to rejoin cluster
  - uuid string is wrong length
  - to setup node ID
  - failed to load any existing snapshots
  - no space left on device
  - address already in use
  - read-only file system
