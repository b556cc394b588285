# The description of each built-in condition. Braces name a limit or a term of the profile.
leader-absent: >-
  A majority of the {term:cluster} is reachable, no {term:member} reports being the {term:leader}, and nothing is being committed.
leader-multiple: >-
  Two or more {term:members} report being the {term:leader}. If they could reach each other, this would resolve within one election timeout.
outages-repeated: The {term:cluster} was down at least three times in 10 minutes, not counting restarts of its {term:leader}.
leader-churn: The number of unplanned {term:leader} changes in the last 15 minutes is above {leader-changes}.
election-fruitless: At least {fruitless-elections} elections have started, and there has been no {term:leader} for three election timeouts.
elector-absent: >-
  No {term:member} is the Elector. The current {term:leader} keeps serving, but it cannot be replaced if it fails, and no {term:member} can
  join.
split-brain-risk: >-
  Another {term:member} has taken over from a {term:leader} that was not seen to step down, and nothing stops both from accepting writes. It
  pages if the former one does not respond, and warns if its port refuses connections.
elector-multiple: Two or more {term:members} report being the Elector, and each may choose a different {term:leader}.
bond-missing: A reachable {term:member} does not have all the {term:links} that it should have to running {term:members}.
partition: The {term:members} are split into disconnected groups, or the {term:link} between two reachable {term:members} is down.
bond-flapping: A {term:member} has lost {term:links} more than {bond-losses} times in 10 minutes.
quorum-lost: >-
  The largest group of connected voters is smaller than a majority. A {term:member} counts as lost if neither the agent nor its peers can
  reach it, or if it does not rejoin after a restart.
quorum-margin: The {term:cluster} has quorum, but cannot tolerate another failure. Do not restart a running {term:member}.
voter-unwatched: The {term:cluster} lists a voter that is not in the agent's configuration, so its faults go unnoticed.
voters-share-host: >-
  One declared host runs more voters than the {term:cluster} can lose. This is not reported for a {term:cluster} that is wholly on one host,
  or that cannot lose any voter.
history-rewritten: >-
  A {term:member}'s {term:index} decreased without a restart, or {term:followers} were ahead of their {term:leader} in {raft-readings}
  consecutive scrapes.
history-diverging: >-
  The {term:index} has advanced under two {term:leaders} since they were separated. When they reconnect, the entries of one side are
  discarded.
history-lost: >-
  After a restart, the {term:leader} and a majority have a lower {term:index} than before. They were started with empty data directories or
  restored from a snapshot. The condition resolves when the old index is reached, or after 15 minutes; that does not mean that the data is
  back.
log-restarted: >-
  After a restart, the {term:leader} and a majority have a lower {term:index} than before, and exactly the same revision. They were restored
  from a snapshot of that revision. The condition resolves when the old index is reached, or after 15 minutes.
member-lagging: >-
  A {term:member} was more than {raft-lag-entries} entries behind the {term:leader} in {raft-readings} consecutive scrapes, after correcting
  for the time between scrapes. It pages only if the lag is growing.
catch-up-stuck: A {term:member} is more than {raft-lag-entries} entries behind, and its {term:index} is not advancing.
commit-frozen: There is a {term:leader} and pending work, but the {term:index} is not advancing on any {term:member}.
proposals-failing: More than {proposals-failed-per-second} proposals per second are failing.
fsync-slow: >-
  The 99th percentile of write-ahead log fsync latency is above {fsync-seconds} s. A slow disk delays heartbeats and can cause elections.
backend-commit-slow: The 99th percentile of backend commit latency is above {backend-commit-seconds} s.
peer-round-trip-slow: The 99th percentile of the round-trip time to a peer is above {peer-round-trip-seconds} s.
database-quota-low: The database uses more than {database-share} of its quota. Writes are rejected once it reaches the quota.
database-full: >-
  A space alarm is armed, or the database was at its quota in {raft-readings} consecutive scrapes. Writes fail until space is freed and the
  alarm is disarmed.
corruption-alarm: A consistency check found different data on one member. Writes fail until the alarm is disarmed.
revision-diverged: >-
  In {raft-readings} comparisons in a row, a member's revision did not match that of its peers for the entries it had applied. Reads return
  different results depending on the member.
apply-stalled: A member's applied index is below its commit index and does not advance. Requests to it time out.
no-serving-member: Every running voter is stalled, has no leader, fails its health check or does not accept new connections.
member-not-serving: >-
  A voter is cut off, stalled, lagging, silent or failing its health check. Unless it restarts, the condition stays active until it has
  served for 30 seconds.
member-unstable: A {term:member} stays unready, or fails again before it has served for a minute.
connections-failing: A member responds on the agent's existing connection, but not on a new one.
client-check-failing: A check is denied, locked, misconfigured, or fails while the member serves other clients. It no longer detects outages.
certificate-expiring: >-
  A member's TLS certificate, or an authority in its chain or in `ca-file`, expires in less than {certificate-warning-hours} hours. It pages below
  {certificate-page-hours} hours. After expiry, new connections fail. The agent's client certificate for that member also counts, but only warns.
quorum-writes-lost: Too few {term:followers} acknowledge the {term:leader}'s writes, so every write waits for object storage and is slower.
object-storage-behind: >-
  A committed write has waited more than {storage-delay-seconds} s to be uploaded. Until then it exists only on the {term:members}, and the
  {term:leader} stops accepting writes when its buffer is full.
round-stall: No round was finalized for {round-stall-limit}.
round-slow: For {slow-rounds} consecutive rounds, the 95th percentile of the time between rounds was above {round-slow-limit}.
participants-zero: >-
  {empty-rounds} consecutive rounds were finalized without participants, although clients are expected.
clients-missing: The size of a {term:member}'s client registry differs from the expected-clients parameter.
server-registry-incomplete: >-
  A {term:member} reports more or fewer registered servers than the {term:cluster} has. If there are more, a server is missing from the
  agent's configuration or an unexpected server has registered.
catalog-shift: >-
  The discovery catalog differs from its usual size by more than {catalog-tolerance} peers. It lists the peers of every service in the
  universe, so only the change is meaningful.
discovery-slow: A {term:member} has found no peer 2 minutes after starting, or has logged that it could not bootstrap the routing table.
attestation-expiring: >-
  A {term:member}'s ticket expires in less than {attestation-info-hours} hours. It pages below {attestation-page-hours} hours, is marked
  urgent below {attestation-urgent-hours} hours, and is critical below {attestation-critical-minutes} minutes.
attestation-refused: Peers have rejected a {term:member} at least {refusal-bursts} times since it last had all its {term:links}.
member-down: >-
  {failed-scrapes} consecutive scrapes of a {term:member} have failed. If it left the {term:cluster} on purpose, the warning waits for
  {removal-grace-seconds} seconds.
member-booting: >-
  A {term:member} responds to scrapes but has not joined. It is still starting, cannot reach its peers, or belongs to another
  {term:cluster}.
member-hung: A {term:member} responds and reports {term:links}, but none of its replication counters is advancing.
member-degraded: A {term:member} reports a degraded state. It still counts towards the size of a majority.
component-affected: >-
  A component in a {term:member}'s health check has the status affected. Components that are only catching up with the chain are ignored.
member-unready: A {term:member} responds, but reports that it cannot serve requests. The incident quotes its response.
data-diverged: >-
  A {term:member} has found batches that do not match its own, or a reorg that it cannot recover from. It may still report itself healthy;
  do not rely on its responses.
sync-behind: A {term:member} is more than {sync-gap-blocks} blocks behind the chain head and serves stale data.
lead-change-stuck: A {term:member} has not finished starting or draining as the {term:leader}. It accepts no writes in the meantime.
crash-loop: >-
  A {term:member} has started at least {crash-loop-starts-warning} times in 10 minutes. It pages at {crash-loop-starts-page} starts in 30
  minutes, but not for one {term:follower} or learner that the {term:cluster} serves without, unless you set that limit. Up to three restarts do not count
  if they follow a logged shutdown or repair the {term:member}. Nor do up to five rolling restarts of all {term:members}. A start in an outage
  counts once its {term:member} stops again. It ends once the {term:member} has run for 2 minutes, and for three times as long as it usually did.
resources-outside-baseline: >-
  CPU usage is above {committee-cpu-share} cores (committee server) or {client-cpu-share} cores (client), or resident memory is outside
  {committee-memory-least-mb} to {committee-memory-most-mb} MB (committee server), {aggregator-memory-least-mb} to
  {aggregator-memory-most-mb} MB (aggregator) or {client-memory-least-mb} to {client-memory-most-mb} MB (client).
traffic-outside-baseline: >-
  A {term:member} transfers more than {traffic-factor} times the expected bytes per round, after allowing {traffic-heartbeat-bytes} bytes
  per second and peer for heartbeats. Check that broadcast-bytes and expected-clients match the deployment.
message-invalid: >-
  A block executes a message whose initiating log is missing, different or expired. That block and all later ones are invalid until it is
  replaced. The incident identifies the message.
cross-safety-violated: >-
  The protocol should have replaced the block before it became safe. Anything that depends on it, such as a withdrawal, may be paid out
  incorrectly.
message-undeclared: >-
  A transaction must declare the messages that it executes so that nodes can check them first. The inbox contract should have rejected this
  one.
message-unverified: >-
  A message has been unverified for more than {message-undecided-seconds} s. The source chain's node is behind, unreachable, or no longer
  has the block.
messages-unread: >-
  Blocks older than {messages-unread-seconds} s have not been scanned for messages. The chain's node is unreachable, slow or rejecting
  requests, or the agent is catching up.
finality-violated: >-
  A block that the node reported as finalized now has a different hash. Either the node was restarted with different data, or finality has
  failed.
chain-stalled: The node's latest block is more than {head-age-seconds} s old. The chain has stopped, or the node is not receiving blocks.
universe-incident: >-
  Two or more {term:clusters} in one universe were affected within 60 seconds. Check shared infrastructure first: relays, discovery and the
  network. Their own pages are inhibited in the meantime.
escalation: >-
  In the last 30 minutes, a log showed an unexplained commit or revert, a record with the wrong number of servers, a duplicate client ID or
  a wrong universe. Preserve the logs and escalate.
watcher-blind: >-
  Scrapes fail for more than {blind-share} of the {term:members}, or for a majority of the voters, and no peer confirms that they are down;
  all of them close new connections without a response or reject client checks with a rate limit; or no {term:members} were discovered. The agent's own configuration or network may be at fault.
cluster-not-ready: >-
  The {term:cluster} has stayed not_ready: it has not served for 10 seconds, or the agent has not seen it serve for the whole pending
  period. This fires in every outage, beside the conditions that say why.
watcher-paused: The agent was paused, or its clock jumped, by 2 seconds or more. New pages are delayed until it has fresh data.
journal-unwritable: >-
  The agent cannot write to agent.journal-directory, so open incidents would be lost on a restart. Free disk space or fix the directory's
  permissions.
notifier-failing: A receiver has rejected a notification or failed three times in a row. /health/agent shows the receiver and the error.
member-limit-exceeded: >-
  More members are configured or discovered than agent.max-members or the heap allows. /health/agent/members names the affected clusters. Raise the
  limit and reload, or move clusters to another agent.
guard-bypassed: >-
  In the last ten minutes, a serving pod was deleted without a review, or the webhook was called with a wrong token. /health/agent/guard
  says which. The guard may not be protecting the cluster.
config-reload-failed: >-
  The new configuration is invalid, so the previous one is still in use. Run quorumwatch check to see the file and line.
