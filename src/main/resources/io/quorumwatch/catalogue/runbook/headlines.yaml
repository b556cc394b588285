# How a message states the causes that several profiles share. A runbook adds its own under `headlines`.
#
# {subjects} are its members or links; KEY.cluster applies when it has none. {is}, {are}, {cannot}, {have} and the auxiliary {has} change to the
# past tense when the fault has ended. {detail.NAME} is a value of the evidence. KEY.SIGNAL applies while the member reports that signal,
# and can quote its value as {SIGNAL}. KEY.NAME also applies while that value of the evidence is true.

# The agent's view
watcher-cut-off: the agent {cannot} reach the {term:members}
agent-certificate-invalid: the agent's own certificate {is} not valid
agent-clock-differs: the agent's clock {is} at odds with that of {subjects}
agent-file-unusable: the agent {cannot} use one of its credential files
agent-descriptors-exhausted: the agent {is} out of file descriptors
agent-address-unavailable: the agent's host {is} out of local ports or addresses
agent-dns-failing: the agent {cannot} resolve {subjects}
proxy-failing: a proxy {is} failing the agent's requests
no-members: the agent {cannot} find any {term:member}
wrong-profile: the metrics of {subjects} {are} not those of the configured profile
wrong-url: the URL that the agent has for {subjects} {is} wrong
wrong-scheme: the scheme in the URL of {subjects} {is} wrong
wrong-address: the address that the agent has for {subjects} {is} wrong
credentials-rejected: "{subjects} {is} rejecting the agent's credentials"
scrapes-rate-limited: "{subjects} {is} limiting the agent's requests"
client-certificate-required: "{subjects} {is} rejecting the agent for lack of a valid client certificate"
certificate-untrusted: the agent {cannot} verify the certificate of {subjects}
monitoring-port-closed: the agent {cannot} connect to the monitoring port of {subjects}
configuration-outdated: the agent {is} watching only {term:members} that were replaced
duplicate-address: the address of {subjects} {is} that of another {term:member}
client-check-failing: the agent's test requests through {subjects} {are} failing
planned-work: maintenance {is} in progress

# Processes
members-crashing: several {term:members} restarted repeatedly
member-stopped: "{subjects} {has} stopped"
member-frozen: "{subjects} {is} unresponsive"
member-starved: "{subjects} {is} responding late or not at all"
writes-stuck: the {term:leader} {subjects} {is} not committing writes
leader-stuck: "{subjects} {is} stuck as the {term:leader}"
leader-interrupted: "{subjects} {has} lost all its {term:followers} repeatedly"
member-restarted: "{subjects} {has} restarted"
member-never-joined: "{subjects} {has} failed to join"
member-not-rejoined: "{subjects} restarted and {cannot} rejoin"
file-descriptors-exhausted: "{subjects} {is} out of file descriptors"
member-unstable: "{subjects} {has} failed repeatedly"
crash-loop: "{subjects} {has} restarted repeatedly"
statefulset-scaled-to-zero: the StatefulSet of {subjects} was scaled to 0
statefulset-deleted: the StatefulSet of {subjects} was deleted
pod-node-lost: the Kubernetes node of {subjects} {is} lost
pod-oom-killed: "{subjects} ran out of memory"
pod-evicted: the kubelet {has} evicted {subjects}
pod-pending: the pod of {subjects} {cannot} start
voter-not-started: a newly added {term:member} {is} not running
unmonitored-member-down: a {term:member} that the agent does not monitor {is} down
voter-unwatched: the agent {is} not watching every voter
voters-share-host: the loss of the host {detail.machine} would lose quorum
split-at-start: its start may have left several {term:leaders}
wrong-group: "{subjects} {is} in another {term:cluster}"
connections-failing: new connections to {subjects} {are} failing
client-requests-failing: client requests to {subjects} {are} failing
client-requests-failing.cluster: client requests {are} failing
data-files-unusable: "{subjects} {cannot} use the data files"
pool-disabled: the connection pool of {subjects} {is} disabled
certificate-expired: "{subjects} {is} using an expired certificate"
certificate-expiring: a certificate for {subjects} {is} at or near its expiry
certificate-expiring.ca_file: the CA in the agent's `ca-file` {is} at or near its expiry

# Disks and data
disk-stalled: "{subjects} {is} completing no writes"
disk-slow: disk writes on {subjects} {are} slow
disk-full: "{subjects} {cannot} write to disk"
shared-id: "{detail.leaders} {are} leading separately, with a duplicate member id (split brain)"
voter-dropped: "{subjects} {is} no longer in the member list"
voter-dropped.stopped: "{subjects} {is} no longer in the member list"
split-brain: "{subjects} {is} acting as a second {term:leader} (split brain)"
split-brain.undecided: several {term:members} {are} acting as {term:leader} (split brain)
split-brain.cluster: several {term:members} {are} acting as {term:leader} (split brain)

# Networks
network-partition: "{subjects} {is} cut off from the other {term:members}"
network-partition.cluster: the {term:members} {are} split into groups that {cannot} reach each other
link-cut: the link {subjects} {is} down
link-one-way: messages {are} lost in the direction {subjects}
link-flapping: the network of {subjects} {has} failed repeatedly
network-slow: the network of {subjects} {is} slow
gossip-failing: "{subjects} {is} cut off from gossip (membership messages)"

# Rows of the table of situations that state only what was observed
situation.fenced: "{subjects} acted as a second {term:leader} and {is} no longer responding"
situation.network-flapping: "{subjects} {has} dropped out repeatedly"
situation.member-late: "{subjects} {is} responding late or not at all"
situation.voter-unconnected: no {term:member} is connected to the voter {detail.voter}
situation.member-not-rejoined: "{subjects} restarted and {is} receiving nothing from the {term:leader}"
situation.member-resumed: "{subjects} stopped responding earlier and {has} not recovered yet"
situation.requests-failing: client requests to {subjects} {are} failing
situation.member-starting: "{subjects} restarted and {is} not serving yet"

# These conditions end after a time, which repairs nothing.
log-writes-late.resolved: this alert has ended, because log writes are faster or have stopped
escalation.resolved: this alert has ended, because no further such line was logged
message-undeclared.resolved: this alert has ended, which does not undo the transaction
