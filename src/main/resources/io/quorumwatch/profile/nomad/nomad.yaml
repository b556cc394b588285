# Nomad servers. Tested with Nomad 1.11.3.

extends: raft
service: {needs: majority}
topology: leader
# Readiness: a server is usable while requests through it reach a working leader, even if its own log lags.
capabilities: [forwards-to-leader, rejects-expired-ca, commits-whole-log]
java-rules: [io.quorumwatch.profile.raft.SlowLogRules]
terminology: {member: server}

# Nomad's Raft gauges are refreshed every 10 s and outlive leadership by a minute, so the profile reads only the API.
pages: {format: none}
requests:
  # Nomad refuses an expired token with status 500, and also one that is no UUID, in words that changed with 1.11.1.
  self: {path: /v1/agent/self, denied: &rejected [ACL token expired, invalid workload identity, acl token lookup failed]}
  # Forwarded to the leader. Without one it blocks for 5 s.
  autopilot: {path: /v1/operator/autopilot/health, statuses: [200, 429], every: 2s, denied: *rejected}
  # Summarizes the last 10 s. The leader adds seven gauges for each task group.
  metrics: {path: /v1/metrics, every: 10s, keep: {list: [/Samples, /Counters], containing: .raft.}, denied: *rejected}
  scheduler: {path: "/v1/operator/scheduler/configuration?stale", every: 10s, denied: *rejected}
  # Needs no token, so a server that has lost the cluster's tokens still responds.
  peers: {path: "/v1/status/peers?stale", every: 5s, denied: *rejected}

checks:
  # Forwarded to the leader. Nomad has no read that confirms a quorum.
  read:
    path: /v1/operator/scheduler/configuration
    denied: *rejected
    failed: &unavailable
      - No cluster leader
      - Not ready to serve consistent reads
      - failed to get conn
      - leadership lost
      - node is not the leader
      - timed out enqueuing operation
      - raft is already shutdown
    hint: 'Give the token the policy `operator { policy = "read" }`.'
  # Deleting an absent variable is committed like any write, and stores nothing.
  write:
    method: DELETE
    path: /v1/var/quorumwatch/check
    statuses: [200, 204]
    denied: *rejected
    failed: *unavailable
    hint: Give the token the capability `destroy` on the variable quorumwatch/check in the default namespace.
    blind-spot: a leader whose disk hangs is noticed only while clients keep writing

parameters:
  # Nomad draws it from between 1 s and 2 s, times raft_multiplier.
  election-timeout: {type: duration, default: 2s}
  # Gossip between servers is tuned for a wide area network, and takes this long to declare one failed.
  peer-timeout: {type: duration, default: 1m}
  # The number of voters, if the token cannot read the member list and not all of them are configured.
  committee-size: {type: number}

signals:
  leads: [{request: self, field: /stats/raft/state, equals: Leader}]
  hears-leader: [{request: self, field: /stats/nomad/leader_addr, how: present}]
  # The log is empty until the server has bootstrapped or joined a cluster.
  in-group: [{request: self, field: /stats/raft/last_log_index, above: 0}]
  term: [{request: self, field: /stats/raft/term}]
  # 0 after a restart, until the server hears a leader.
  commit-index: [{request: self, field: /stats/raft/commit_index, zero-is-absent: true}]
  applied-index: [{request: self, field: /stats/raft/applied_index, zero-is-absent: true}]
  # Unlike those two, it survives a restart. The log is empty after a recovery, which leaves only a snapshot.
  log-index:
    - {request: self, field: /stats/raft/last_log_index, zero-is-absent: true}
    - {request: self, field: /stats/raft/last_snapshot_index}
  fsm-pending: [{request: self, field: /stats/raft/fsm_pending}]
  leader-silence: [{request: self, field: /stats/raft/last_contact}]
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
    - {request: peers, query: 'length(@) == `1` && "$self".stats.raft.state == `"Leader"`'}
    - {request: peers, query: "length(@) == `1`"}
  # It has Raft peers, but has never met a gossip member, or has lost them all although it has a leader.
  gossip-isolated:
    - request: self
      query: >-
        (stats.serf.members == '1' || (stats.nomad.leader_addr != '' &&
        sum([to_number(stats.serf.failed), to_number(stats.serf.left), `1`]) >= to_number(stats.serf.members)))
        && length("$peers") > `1`
  leaving: [{request: self, field: /member/Status, equals: [leaving, left], missing: 0}]
  autopilot-healthy: [{request: autopilot, field: /Healthy, only-when-leading: true, by-one-member: true}]
  broker-paused: [{request: scheduler, field: /SchedulerConfig/PauseEvalBroker, only-when-leading: true, by-one-member: true}]
  jobs-rejected: [{request: scheduler, field: /SchedulerConfig/RejectJobRegistration, only-when-leading: true, by-one-member: true}]

identity: [{request: self, field: /member/Name}]
attributes:
  id: [{request: self, field: /member/Tags/id}]
  # Raft uses the gossip address. The tag rpc_addr is the address for clients, which differs behind NAT.
  address:
    - {request: self, query: "contains(member.Addr, '.') && join(':', [member.Addr, member.Tags.port]) || null"}
    - {request: self, query: "contains(member.Addr, ':') && join('', ['[', member.Addr, ']:', member.Tags.port]) || null"}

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
  refreshed-every: 1m

restart-advice:
  loopback-address: >-
    Remove it from the member list (`nomad operator raft remove-peer`), stop it, and wait until the others have a leader. Then correct the
    address that it advertises, move its Raft data aside, and let it join them again.
  warn: [{signal: leads, message: "To avoid an election without it, run `nomad operator raft transfer-leadership -peer-id=ID` first, and ask again."}]
  reads-without-leader:
    signal: commit-index
    message: It still answers stale reads from its latest state, which a restarted server regains only from a leader.

charts:
  commits: {title: Entries committed per second, rate: commit-index}

conditions:
  connections-failing: {explains: [member-not-serving, client-check-failing]}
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
      Run `nomad operator autopilot health` (before Nomad 1.8, `nomad operator api /v1/operator/autopilot/health`) to find the server,
      then check its CPU load, its disk and its network.
    action: {inspect: [status, cpu, disk, network], of: voters}
    blind-spot: Give the agent's token the policy `operator { policy = "read" }`.
  broker-paused:
    concern: leader
    scope: leader
    value: broker-paused
    above: 0
    # Operators pause it briefly to delete evaluations.
    for: {warning: 1m, clear-after: 5s}
    worsened-by-restart: none
    summary: the evaluation broker is paused
    description: Nomad accepts jobs, but places no allocation and replaces none that fails.
    brief: Find out who paused the evaluation broker, and whether that is still needed. The full procedure resumes it.
    remedy: >-
      Find out whether the pause is still needed, then run `nomad operator scheduler set-config -pause-eval-broker=false`. The setting is
      stored in Raft, so it outlasts a change of leader.
    action: {inspect: configuration}
    then: {run: resume-broker}
    blind-spot: Give the agent's token the policy `operator { policy = "read" }`.
  jobs-rejected:
    concern: leader
    scope: leader
    value: jobs-rejected
    above: 0
    # Operators set it briefly to shed load.
    for: {warning: 1m, clear-after: 5s}
    worsened-by-restart: none
    summary: job registration is disabled
    description: Nomad rejects every request to register, dispatch or scale a job, unless it has a management token.
    brief: Find out who disabled job registration, and whether that is still needed. The full procedure enables it.
    remedy: >-
      Find out whether the restriction is still needed, then run `nomad operator scheduler set-config -reject-job-registration=false`. The
      setting is stored in Raft, so it outlasts a change of leader.
    action: {inspect: configuration}
    then: {run: accept-jobs}
    blind-spot: Give the agent's token the policy `operator { policy = "read" }`.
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
  - failed to load any existing snapshots
  - Defaulting advertise to localhost is unsafe
  - Error loading configuration
  - no space left on device
  - address already in use
  - read-only file system
