# When an alternative of a remedy applies, as the generated runbook says it.

# By the variant in the remedy's key. The Java diagnoses choose between them.
.absent: it is not running
.bad-response: its response cannot be read
.closed: it closes connections without a response
.configured: the configured group differs from that of the members
.credentials: the agent cannot read its credentials
.emptied: it rejects a token that its peers accept
.exceeded: more has failed than the window covers
.fatal: it has logged a fatal error
.hidden: its peers still reach it
.inferred: no metric proves it
.left: it left gracefully
.limit: the agent has reached its member limit
.links: members report lost links
.majority: a majority runs
.member: only some members are affected
.moved: its peers still reach it
.not-serving: a member does not serve
.outdated: a stopped member lacks later writes
.overloaded: the agent is overloaded
.rebuilt: one side has a new system identifier
.recovered: the fault has ended
.recovering: the fault has ended
.removed: it was removed from the member list
.responding: it responds
.restored: the agent has restarted
.rivals: there are several leaders
.silent: its host does not respond
.stopped: it has been stopped
.stuck: it does not recover
.succeeded: the agent could not see the last leader
.tls: the TLS handshake fails
.trailing-slash: the URL ends with a slash
.two-sides: both leaders of a split brain have stopped
.unconfirmed: its peers do not confirm the failure
.undecided: nothing shows which side has the data
.unknown: no other profile fits
.unranked: the agent has started since the members stopped
.unreachable: it does not respond at all

# By the detail in its `if` or `unless`.
"checked_at": the agent has seen the fault in the certificate
"listening": its port is open again after a restart
"accepting": new connections succeed again
"all_needed": service needs several stopped members
"awaits_primary": it waits for the former Primary
"last_primary": all have stopped, and it led last
"current": an absent member may have the latest writes
"unseen_primary: true": the agent could not see the last leader
"rejoined: true": it has rejoined
"kept_stopped": a member must stay stopped
"discovered": the members come from DNS or a file
"needed": the quorum needs it
"unanswered": new connections hang
"cut_off": one member is cut off
"majority": one side has a majority
"deleted": the node was deleted
"link": only one link is affected
"defragmenting": a defragmentation is running
"failure: tls": the TLS handshake fails
"watchdog_failed": the watchdog of a replica has failed
"has_room": space has been freed
"unchecked": a member has no current reading of its database
"maybe_removed": it may have been removed
"parameter": a parameter is the only evidence
"says": the member reports a reason
"majority_applies: true": a majority of the voters still applies entries
"keeps_up: true": the leader keeps up with its log
"votes: 2": there are two voters
