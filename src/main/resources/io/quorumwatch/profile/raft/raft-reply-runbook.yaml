# The causes that the reply of raft-reply.yaml proves. A profile that extends raft does not inherit this file.

restarts: none

diagnoses: [io.quorumwatch.profile.raft.ReplyDiagnosis]

headlines:
  leader-not-applying: the applied index of the {term:leader} {subjects} {is} not moving
  member-error: "{subjects} {is} reporting an error"
  member-starting: "{subjects} {is} still starting"
  member-stopping: "{subjects} {is} shutting down"
  member-unlisted: "{subjects} {is} not among the voters"
  proposals-overdue: the {term:leader} {subjects} {is} not completing writes in time
  own-member-cut-off: "{subjects} {is} out of contact with a majority"
  reply-unusable: the agent {cannot} use the reply of {subjects}

causes:
  leader-not-applying:
    summary: The state machine of the leader is stuck, so clients get no replies although their writes commit.
    proof: Its applied index stands still while committed entries wait.
    explains: [apply-stalled, progress]
    before: member-stopped
    remedy:
      brief: Take a thread dump of {member}, then {restart}.
      step: >-
        Take a thread dump of {member} to see what its state machine waits for. Then {restart}, so that the others elect a new
        {term:leader}. Writes that timed out may still take effect.
      action: [{inspect: log}, {restart: member}]
  proposals-overdue:
    summary: Writes wait at the leader for longer than the parameter `proposal-timeout`.
    proof: The field `oldest_wait_seconds` of its reply.
    explains: [apply-stalled, progress]
    before: member-stopped
    remedy:
      - if: [detail.keeps_up=true, detail.majority_applies=true]
        brief: Take a thread dump of {member} and look for a closure that never ran, then {restart}.
        step:
          - &closure >-
            {member} keeps up with its log, so its application may have skipped the callback of one proposal. Check whether other writes
            succeed, and look for a closure that never ran.
          - Take a thread dump of {member}, then {restart}. Writes that timed out may still take effect.
        action: [{inspect: log}, {restart: member}]
      - if: [detail.keeps_up=true]
        brief: Take a thread dump of {member}, and look for a closure that never ran.
        step: [*closure, "If they fail, take a thread dump of {member} to see what they wait for."]
        action: {inspect: log}
      - if: [detail.majority_applies=true]
        brief: Take a thread dump of {member}, then {restart}.
        step: >-
          Take a thread dump of {member} to see what its writes wait for. Then {restart}, so that the others elect a new {term:leader}.
          Writes that timed out may still take effect.
        action: [{inspect: log}, {restart: member}]
      - brief: &dumps Take thread dumps of {member} and its {term:followers} to see what the writes wait for.
        step: [*dumps, "The agent sees no majority that applies entries, so a new {term:leader} may not help."]
        action: {inspect: log}
  member-error:
    summary: A member replies with an error of its own.
    proof: The field `error` of its reply.
    explains: [apply-stalled, connectivity, leadership, progress]
    remedy:
      brief: "{log-tail} to see what led to this error."
      step: '{member} reports "{detail.error}". {log-tail} to see what led to this error.'
      action: {inspect: log}
  member-starting:
    summary: A member says that it is starting, as while it loads a snapshot or replays its log.
    proof: The field `lifecycle` of its reply.
    explains: &absence [member-down, connectivity, leadership, progress]
    remedy:
      step: "{log-tail} to see what its start waits for."
      action: {inspect: log}
  member-stopping:
    summary: A member says that it is shutting down.
    proof: The field `lifecycle` of its reply.
    explains: *absence
    remedy:
      step: "{log-tail} to see why it is stopping, and what that waits for."
      action: {inspect: log}
  member-unlisted:
    summary: A member runs, but was removed from the group or has not been added yet.
    proof: It does not serve, and the field `voters` of the leader's reply omits it.
    explains: [member-not-serving]
    remedy:
      step: If {member} was removed on purpose, take it out of the agent's configuration. Otherwise add it to the {term:cluster}.
      action: {inspect: membership}
  own-member-cut-off:
    summary: The only member that the agent sees is cut off. The others may serve without it.
    proof: It reports no leader, or leads without hearing a majority of the voters.
    explains: [connectivity, leadership, progress]
    remedy:
      step: Check whether the other {term:members} are running, and whether {member} can reach them. The agent sees only {member}.
      action: {inspect: configuration}
  reply-unusable:
    summary: A member's adapter fails the agent's request, or its reply is malformed.
    proof: The error of the scrape.
    explains: [member-down, watcher-blind, connectivity, leadership, progress]
    remedy:
      step: 'Check the adapter of {member}, whose scrapes fail with "{detail.error}".'
      action: {inspect: configuration}
