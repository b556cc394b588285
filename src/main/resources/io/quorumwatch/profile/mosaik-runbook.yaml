diagnoses:
  - io.quorumwatch.profile.mosaik.TicketDiagnosis
  - io.quorumwatch.profile.mosaik.RelayDiagnosis

symptoms:
  connectivity: {conditions: [universe-incident]}
  discovery: {conditions: [catalog-shift, discovery-slow, server-registry-incomplete], roles: [observer]}

causes:
  attestation-expired:
    summary: A member's ticket has expired. It is running, but all peers refuse it.
    explains: [attestation-refused, attestation-expiring, connectivity, leadership, history, progress, rounds]
    before: wrong-group
    remedy: "{restart}, which fetches a new quote. If it is refused again, check the host's attestation service."
  clock-skew:
    summary: A member is refused because its clock and those of its peers disagree.
    explains: &refusal [attestation-refused, connectivity, leadership, history, progress, rounds]
    before: wrong-group
    remedy: Compare the clocks on {host} and its peers with `chronyc tracking` or `ntpdate -q`, and enable NTP on both sides.
  image-mismatch:
    summary: A member runs a different image than the committee expects.
    explains: *refusal
    before: wrong-group
    remedy: Compare the image of {member} with the committee's release, and rebuild it.
  attestation-refused:
    summary: A member is refused, and no log shows why.
    explains: *refusal
    before: member-starved
    remedy: "{log:unauthorized|expired|quote|MR_TD}."
  relay-unreachable:
    summary: Members respond but never join their group.
    explains: [member-booting, discovery-slow, catalog-shift, leadership, progress, rounds]
    before: split-at-start
    remedy: Check that the members reach their relay (curl the relay's /ping from a member's host), then check the universe's bootstrap peers.
  wrong-group:
    explains: [attestation-refused, discovery-slow, server-registry-incomplete]
    remedy: >-
      Compare the settings of {member} with those of its peers (committee secret, universe, heartbeat and instance determine the group),
      and check that its configured address is correct.
  member-stopped: {explains: [catalog-shift, server-registry-incomplete]}
  member-never-joined:
    explains: [discovery-slow, server-registry-incomplete]
    remedy: Compare the settings of {member} with those of its peers (universe, bootstrap peers, committee secret), then {restart}.
  network-partition: {explains: [catalog-shift, discovery-slow]}

remedies:
  member-never-joined.absent: Start {member} on {host}, or correct the committee's size if it should not exist.
  attestation-expiring: "{restart}, which fetches a new quote. Renew one member at a time."
