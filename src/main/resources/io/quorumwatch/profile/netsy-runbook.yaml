symptoms:
  leadership: {conditions: [elector-absent, elector-multiple]}
  progress: {conditions: [quorum-writes-lost]}

causes:
  object-storage-behind:
    summary: Committed records are not reaching object storage.
    when: [object-storage-behind]
    data-at-risk: true
    remedy: &unflushed "{log:flush|object_storage}. Do not restart it until its records are in object storage."
  lead-change-stuck:
    summary: A node is stuck taking over or handing over the Primary role.
    when: [lead-change-stuck]
    likelihood: likely
    explains: [leadership]
    remedy: "{log:preflight|drain|flush|write_failed}."

remedies:
  restart-warning:
    - if: [object-storage-behind]
      step: Do not restart any node until object storage has the Primary's records.
  member-degraded:
    - {if: [object-storage-behind], step: *unflushed}
    - "{log:degraded|behind}, then {restart}."
  quorum-writes-lost: "{log:write_path_switched|quorum_rollback|degraded}."
