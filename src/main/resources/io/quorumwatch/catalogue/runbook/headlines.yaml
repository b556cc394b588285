# How a message states each built-in cause. A cause that is not listed uses the first sentence of its summary.
#
# {subjects} are its members or links; KEY.cluster applies when it has none. {is}, {are}, {cannot} and the auxiliary {has} change to the
# past tense when the fault has ended.

# The agent's view
watcher-cut-off: the agent {cannot} reach the {term:members}
agent-certificate-invalid: the agent's own certificate {is} not valid
agent-file-unusable: the agent {cannot} use one of its credential files
agent-descriptors-exhausted: the agent {is} out of file descriptors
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
metrics-disabled: "{subjects} {is} refusing requests for metrics"
configuration-outdated: the agent {is} watching only {term:members} that were replaced
duplicate-address: the address of {subjects} {is} that of another {term:member}
client-check-failing: the agent's client check {is} failing through {subjects}
planned-work: maintenance {is} in progress

# Processes
member-stopped: "{subjects} {has} stopped"
member-frozen: "{subjects} {is} unresponsive"
member-starved: "{subjects} {is} responding late or not at all"
leader-stuck: "{subjects} {is} stuck as the {term:leader}"
member-restarted: "{subjects} {has} restarted"
member-never-joined: "{subjects} {has} failed to join"
member-not-rejoined: "{subjects} restarted and {cannot} rejoin"
file-descriptors-exhausted: "{subjects} {is} out of file descriptors"
member-unstable: "{subjects} {is} failing repeatedly"
crash-loop: "{subjects} {has} restarted more than once"
pod-oom-killed: "{subjects} ran out of memory"
pod-evicted: the kubelet {has} evicted {subjects}
pod-pending: the pod of {subjects} {cannot} start
voter-not-started: a newly added voter {is} not running
unmonitored-member-down: a voter that the agent does not monitor {is} down
wrong-group: "{subjects} {is} in another {term:cluster}"
connections-failing: new connections to {subjects} {are} failing
client-requests-failing: client requests to {subjects} {are} failing
client-requests-failing.cluster: client requests {are} failing
client-overload: "{subjects} {is} overloaded by expensive requests"
certificate-expired: "{subjects} {is} using an expired certificate"
certificate-expiring: a certificate for {subjects} {is} at or near its expiry

# Disks and data
disk-stalled: log writes on {subjects} {are} not completing
disk-slow: disk writes on {subjects} {are} slow
disk-full: "{subjects} {cannot} write to disk"
database-full: the database {has} reached its quota
data-corrupted: etcd's consistency check {has} failed
revision-diverged: the {term:members} {are} holding different data
apply-stalled: "{subjects} {is} not applying committed entries"
snapshot-in-transfer: "{subjects} {is} catching up from a snapshot"
cluster-reset: one {term:member} {has} restarted as a new {term:cluster}
cluster-id-mismatch: "{subjects} {has} failed to join, perhaps because of another cluster id"
split-brain: "{subjects} {is} acting as a second {term:leader} (split brain)"
split-brain.cluster: several {term:members} {are} acting as {term:leader} (split brain)

# Networks
network-partition: "{subjects} {is} cut off from the other {term:members}"
network-partition.cluster: the {term:members} {are} split into groups that {cannot} reach each other
link-cut: the link {subjects} {is} down
link-one-way: messages {are} lost in the direction {subjects}
link-flapping: the network of {subjects} {is} flapping
network-slow: the network of {subjects} {is} slow
entries-not-arriving: entries {are} not reaching {subjects}
gossip-failing: "{subjects} {is} outside the gossip pool"
peer-certificate-invalid: the peer certificate of {subjects} {is} invalid

# Patroni and Vault
postgres-stopped: PostgreSQL {has} stopped on {subjects}
postgres-state-unknown: Patroni {cannot} query PostgreSQL on {subjects}
promotion-stuck: the promotion of {subjects} {is} stuck
dcs-unreachable: "{subjects} {cannot} reach the DCS"
dcs-unreachable.cluster: Patroni {cannot} reach its DCS
replica-not-streaming: "{subjects} {is} not streaming from the primary"
sync-standby-missing: commits {are} waiting for a synchronous standby
audit-slow: an audit device of {subjects} {is} slow or blocked
storage-failing: Vault {cannot} use its storage backend
requests-stuck: requests {are} piling up on {subjects}

# Netsy
object-storage-failing: writes to object storage {are} failing
object-storage-slow: writes to object storage {are} slow
object-storage-behind: committed records {are} reaching object storage too slowly
object-storage-reads-failing: reads from object storage {are} failing
sync-writes-late: object storage {is} too slow for synchronous writes
node-self-degraded: "{subjects} {is} marked as degraded"
replica-data-gap: "{subjects} {is} missing records"
loading-stuck: "{subjects} {is} stuck loading"

# zipnet, zksync and interop
message-invalid: a chain {has} executed an invalid cross-chain message
endpoint-inconsistent: "{subjects} {is} returning outdated blocks"
attestation-expired: the ticket of {subjects} {has} expired
aggregator-stopped: the aggregator {has} stopped
aggregate-missing: no aggregate {is} reaching the committee
clients-absent: too few clients {are} taking part in rounds
participants-dropped: many clients {are} no longer taking part in rounds
partial-missing: "{subjects} {is} submitting no partials"
member-unready: a component of {subjects} {is} not running
node-data-outdated: "{subjects} went back to older data"
main-node-unreachable: the main node {is} unreachable
blocks-stopped: the chain {is} producing no blocks
sync-behind: "{subjects} {is} falling behind the chain"
