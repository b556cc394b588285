restarts: none

diagnoses:
  - io.quorumwatch.profile.mosaik.TicketDiagnosis
  - io.quorumwatch.profile.mosaik.RelayDiagnosis
  - io.quorumwatch.profile.mosaik.OneSidedBondDiagnosis
  - io.quorumwatch.profile.mosaik.LeadershipDiagnosis
  - io.quorumwatch.profile.mosaik.UniverseDiagnosis

symptoms:
  leadership: {conditions: [rival-leader]}
  connectivity: {conditions: [universe-incident]}
  discovery: {conditions: [catalog-shift, discovery-slow, server-registry-incomplete], roles: [observer]}

causes:
  attestation-expired:
    summary: A member's ticket has expired. It is running, but all peers refuse it.
    proof: The expiry in its metrics, or a peer's log.
    explains: [attestation-refused, attestation-expiring, connectivity, leadership, history, progress, rounds]
    before: wrong-group
    remedy:
      - brief: >-
          {restart}, which renews its ticket.
        step: "{restart}, which fetches a new quote. If it is refused again, check the host's attestation service."
        action: {restart: member}
      - check: "{log:unauthorized|expired|quote}, and check when its ticket expires."
        action: {inspect: log}
  clock-skew:
    summary: A member is refused because its clock and those of its peers disagree.
    proof: Its Date header or a log line, or peers reject a ticket as expired that is valid by the agent's clock.
    explains: &refusal [attestation-refused, connectivity, leadership, history, progress, rounds]
    before: wrong-group
    remedy:
      - if: [detail.offset]
        check: Check the time synchronization of {member} on {host} (`chronyc tracking`), whose clock is off by {detail.offset}.
        step: Correct the clock, and enable NTP. A new quote does not help before that.
        action: {inspect: clock}
        then: {repair: clock}
      - check: Compare the clocks on {host} and its peers with `chronyc tracking` or `ntpdate -q`.
        step: Then enable NTP on both sides.
        action: {inspect: clock, of: voters}
        then: {repair: clock, of: voters}
  image-mismatch:
    summary: A member runs a different image than the committee expects.
    proof: A log line.
    explains: *refusal
    before: wrong-group
    remedy:
      check: Compare the MR_TD of {member} with the one that the committee expects.
      step: Then rebuild its image from the current release.
      action: {inspect: configuration}
      then: {repair: configuration}
  attestation-refused:
    summary: A member is refused, and no log shows why.
    explains: *refusal
    before: member-starved
    remedy:
      brief: >-
        {log:unauthorized|expired|quote|MR_TD}.
      check: >-
        {log:unauthorized|expired|quote|MR_TD}. An expired quote is the most common reason. Otherwise compare its clock and then its MR_TD
        with those of the committee.
      step: A restart fetches a new quote.
      action: {inspect: log}
      then: {inspect: [clock, configuration]}
  relay-unreachable:
    summary: Members respond but never join their group.
    explains: [member-booting, discovery-slow, catalog-shift, leadership, progress, rounds]
    before: split-at-start
    remedy:
      check: >-
        Check that the members reach their relay (curl the relay's /ping from a member's host), then check the universe's bootstrap peers.
      action: {inspect: [relay, network], of: voters}
  universe-discovery-slow:
    summary: Peer discovery is failing across the universe.
    proof: Several instances fail together, or all servers lose each other, and a log shows that bootstrapping fails.
    explains: [discovery, member-booting, connectivity, leadership, history, progress, rounds]
    before: relay-unreachable
    remedy:
      check: Treat {detail.clusters} as one incident. Check the relays and the DHT.
      step: Then give every node an explicit bootstrap peer or run a dedicated bootstrap node.
      action: {inspect: relay}
      then: {repair: configuration, of: all}
  election-unsettled:
    summary: All servers are bonded, but no leader has been elected.
    explains: [leader-absent, election-fruitless, progress, rounds]
    remedy:
      - &wrong-clock
        if: [detail.offset]
        check: >-
          Check the time synchronization of {member} on {host} (`chronyc tracking`): its clock is off by {detail.offset}, which breaks Raft timing.
          Then check the network between the servers.
        action: [{inspect: clock}, {inspect: network, of: voters}]
      - brief: Compare the clocks of all servers (`chronyc tracking`), then check the network between them.
        check: >-
          An election normally settles within the election timeout plus the bootstrap delay.
          Compare the clocks of all servers (`chronyc tracking` or `ntpdate -q`); a few seconds of skew break
          Raft timing. Then check the network between them for a partition.
        action: {inspect: clock, of: voters}
        then: {inspect: network, of: voters}
  split-brain:
    summary: Several servers act as leader although no bond is missing.
    proof: Several servers report that they lead, or keep logging a rival, while all report all their bonds.
    explains: [leader-multiple, rival-leader, leader-churn, history, progress, rounds]
    remedy:
      - *wrong-clock
      - if: [leader-multiple]
        brief: &split-brain-brief >-
          Compare the clocks of all servers (`chronyc tracking`), then check the network between them. Save their logs before any restart.
        backup: &check-first >-
          Compare the clocks of all servers (`chronyc tracking` or `ntpdate -q`); a few seconds of skew break Raft timing. Then check the
          network between them, because a split that outlasts the election timeout is usually a partition. Save the logs of all servers.
        destructive: &stop-minority >-
          As a last resort, send SIGTERM to the servers on the minority side and start them again. They rejoin as followers and lose what
          they committed alone.
        action: {inspect: [clock, network], of: voters}
        then: [{run: backup, of: voters}, {restart: any, loses-writes: true}]
      - brief: *split-brain-brief
        if: [rival-leader]
        backup: *check-first
        destructive: *stop-minority
        action: {inspect: [clock, network], of: voters}
        then: [{run: backup, of: voters}, {restart: any, loses-writes: true}]
      - brief: *split-brain-brief
        check: *check-first
        action: {inspect: [clock, network], of: voters}
  wrong-group:
    explains: [attestation-refused, discovery-slow, server-registry-incomplete]
    remedy:
      check: >-
        Compare the settings of {member} with those of its peers (committee secret, universe, heartbeat and instance determine the group),
        and check that its configured address is correct.
      action: {inspect: configuration}
  member-stopped: {explains: [catalog-shift, server-registry-incomplete]}
  member-never-joined:
    explains: [discovery-slow, server-registry-incomplete]
  network-partition: {explains: [catalog-shift, discovery-slow]}

remedies:
  link-cut.one-side:
    check: Check the network and the firewall between {member} and each of its peers, in both directions.
    action: {inspect: network}
  rival-leader.first:
    step: Compare the clocks of all servers (`chronyc tracking`), then check the network between them.
    action: {inspect: [clock, network], of: voters}
  attestation-refused.first:
    step: >-
      {log:unauthorized|expired|quote|MR_TD}. An expired quote is the most common reason, then a wrong clock, then another image.
    action: {inspect: log}
  attestation-expiring.first:
    step: >-
      Renew the ticket of {member} before it expires. A restart fetches a new quote, so ask `quorumwatch safe-to-restart` for one member at a time.
    action: {inspect: status}
  universe-incident.first:
    step: "Check what the affected clusters share: relays, the DHT and the network."
    action: {inspect: [relay, network], of: voters}
  member-never-joined.absent:
    - step: Start {member} on {host}, or correct the committee's size if it should not exist.
      action: {start: member}
    - check: Check whether {member} is running on {host}, and whether the committee should have it.
      action: {inspect: process}
  attestation-expiring:
    - if: [detail.says]
      step: On {member}, {detail.says} ({detail.expires_at}). Restart that peer, which fetches a new quote.
      action: {restart: any}
    - if: [detail.parameter]
      brief: >-
        Is the parameter ticket-expiry still right? If so, {restart} before {detail.expiry}, then update ticket-expiry and reload the agent.
        Restart no other member until it has rejoined.
      step: >-
        By the parameter ticket-expiry, the ticket of {member} is valid until {detail.expires_at}. If that is still right, {restart}, which
        fetches a new quote. Then update ticket-expiry and reload the agent. Renew one member at a time, each only when the previous one is
        bonded again: a member that gets no new quote cannot rejoin.
      action: {restart: member}
      then: {repair: agent}
    - brief: >-
        {restart} before {detail.expiry}, which renews its ticket. Restart no other member until it has rejoined.
      step: >-
        The ticket of {member} is valid until {detail.expires_at}. {restart}, which fetches a new quote. Renew one member at a time, each
        only when the previous one is bonded again: a member that gets no new quote cannot rejoin.
      action: {restart: member}
  discovery-slow:
    check: Check that {member} reaches its relay and the DHT.
    step: If it does not, give it an explicit bootstrap peer.
    action: {inspect: relay}
    then: {repair: configuration}
  catalog-shift:
    step: >-
      Check whether other services have joined or left the universe. If none did, check the relays and bootstrap peers of {member}.
    action: {inspect: [relay, configuration]}

headlines:
  clock-skew: "{subjects} {is} refused because of a wrong clock"
  universe-discovery-slow: peer discovery {is} failing
  attestation-expiring: the attestation ticket of {subjects} {is} about to expire
  attestation-expired: the attestation ticket of {subjects} {has} expired
  member-lagging: "{subjects} {is} lagging behind"
