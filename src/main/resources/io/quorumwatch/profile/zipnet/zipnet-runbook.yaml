restarts: none

diagnoses:
  - io.quorumwatch.profile.mosaik.ExpiredQuotesDiagnosis
  - io.quorumwatch.profile.mosaik.ClientDiagnosis
  - io.quorumwatch.profile.mosaik.RoundDiagnosis
  - io.quorumwatch.profile.mosaik.AggregatorCrashDiagnosis
  - io.quorumwatch.profile.mosaik.EscalationDiagnosis
  - io.quorumwatch.profile.mosaik.SettingsDiagnosis
  - io.quorumwatch.profile.mosaik.StuckFollowerDiagnosis

symptoms:
  rounds: {conditions: [participants-low], roles: [aggregator]}
  discovery: {conditions: [clients-missing], roles: [aggregator, client]}

causes:
  aggregator-crash-loop:
    summary: The aggregator has restarted repeatedly.
    proof: It has started twice in 10 minutes, and crash-loop fires for it.
    explains: [crash-loop, member-down, clients-missing, rounds]
    before: member-stopped
    remedy:
      - brief: >-
          {crash-log} to see why it exited. The usual reason is too many concurrent clients for its stream buffer.
        step: >-
          {exit-log}. The usual reason is more concurrent clients than its stream buffer holds (1024 by default). Split the publishers over
          several instances, each with its own ZIPNET_INSTANCE, or have zipnet-node built with a larger `with_buffer_size`.
        action: {inspect: log}
        then: {repair: configuration}
      - check: "{exit-log}."
        action: {inspect: log}
  aggregator-stopped:
    summary: The aggregator's port refuses connections.
    proof: Its port refuses connections after it was seen running.
    replaces: member-stopped
    role: aggregator
    explains: [member-down, clients-missing, rounds]
    before: member-stopped
    remedy:
      - step: >-
          {start}.
        action: {start: member}
      - check: Check whether {member} is running on {host}, and listens at {url}.
        action: {inspect: process}

  # Stuck rounds, in the order of zipnet's checklist. The second item, election-unsettled, is inherited.
  client-quotes-expired:
    summary: So many clients are refused for an expired quote that too few remain for a round.
    proof: The logs report the expired quotes, and fewer than min-participants other clients are registered, while the committee is healthy.
    scope: cluster
    explains: [commit-frozen, rounds]
    before: election-unsettled
    remedy:
      brief: "{restart}, which renews its ticket."
      step: "{restart}, which fetches a new quote. If it is refused again, check the host's attestation service."
      action: {restart: member}
  clients-absent:
    summary: The committee is healthy, but too few clients take part in rounds.
    proof: Rounds are empty or the registry is below the minimum, while the committee is healthy.
    explains: [clients-missing, commit-frozen, rounds]
    before: election-unsettled
    remedy:
      - unless: [detail.parameter]
        brief: &start-clients Start clients or cover traffic. If enough are running, check that they reach the aggregator.
        step: &more-clients >-
          Start clients or cover traffic, or lower ZIPNET_MIN_PARTICIPANTS. It is part of the state
          machine's signature, so every server needs the same value: servers with different values do not bond, and no round finalizes until
          the last one has restarted. Restart them one at a time, each only when the previous one runs again. To count the clients,
          {metric:zipnet_client_registry_size}. If enough are running, check that they reach the aggregator.
        action: {repair: clients, of: none}
        then: [{repair: configuration, of: voters}, {restart: voters}]
      - brief: [&minimum "First check that the parameter min-participants ({parameter.min-participants}) is still right.", *start-clients]
        step: [*minimum, *more-clients]
        action: {repair: clients, of: none}
        then: [{repair: configuration, of: voters}, {restart: voters}]
      - check: Check that the clients are running and reach the aggregator. To count them, {metric:zipnet_client_registry_size}.
        action: {inspect: clients, of: none}
  client-bundles-not-replicated:
    summary: Clients are running, but their bundles are not in the committee's ClientRegistry.
    proof: More monitored clients run than the registry holds, or the aggregator has logged a registration that it lacks.
    explains: [clients-missing, commit-frozen, rounds]
    remedy:
      brief: Check that every client can reach the aggregator (ZIPNET_BOOTSTRAP or universe discovery).
      check: >-
        Check that every client can reach the aggregator (ZIPNET_BOOTSTRAP or universe discovery), then wait one gossip cycle, about 15 s.
        If the aggregator does not log "registering client bundle" for a client, compare that client's ZIPNET_INSTANCE and universe with its own.
      action: {inspect: [clients, network], of: none}
  server-bundle-missing:
    summary: A committee server has not published its bundle to the ServerRegistry.
    proof: The size of the registry, while the committee is healthy.
    explains: [server-registry-incomplete, commit-frozen, rounds]
    remedy:
      - unless: [detail.last]
        brief: Find in the servers' logs which one has not published its bundle, then follow the full procedure.
        step: &republish >-
          Restart the server whose bundle is missing; it publishes the bundle at startup. The metrics do not identify it, so if the logs do not
          either, restart the servers one at a time until zipnet_server_registry_size equals the committee size, each only when the
          previous one is bonded again.
        action: {inspect: log, of: voters}
        then: {restart: voters}
      - brief: >-
          Find in the servers' logs which one has not published its bundle, and restart it. First check {detail.last}, which started last.
        step: [*republish, "Begin with {detail.last}, which started last."]
        action: {inspect: log, of: voters}
        then: {restart: voters}
  aggregate-missing:
    summary: Rounds open, but no aggregate reaches the committee.
    proof: The servers report that the round waits for it, or the aggregator's log shows none.
    explains: [rounds]
    remedy:
      brief: Check that the clients and the servers can reach {member} on {host}. If they can, read its log.
      check: >-
        Check that the clients are sending (they log "sealed envelope"), and that no firewall separates {member} from them or from the
        servers. Then {log:forwarded aggregate|error|panicked}.
      step: If clients send and nothing is forwarded, {restart}.
      action: {inspect: [network, clients, log]}
      then: {restart: member}
  partial-missing:
    summary: A running, bonded server submits no partials. A round needs one from every server.
    proof: The other servers have submitted theirs, while the committee is healthy.
    explains: [rounds]
    remedy:
      brief: >-
        {log-tail} to see why it does not finish the round.
      check: "{log:submitted partial|partial|error|panicked}."
      step: If it does not resume, {restart}.
      action: {inspect: log}
      then: {restart: member}

  participants-dropped:
    summary: Many clients have stopped taking part in rounds.
    when: [participants-low]
    proven-by: [participants-low]
    likelihood: likely
    explains: [clients-missing, participants-missing, traffic-outside-baseline]
    remedy:
      brief: Check that the publishers are running, log "sealed envelope" and reach the aggregator.
      check: >-
        Check the publishers: that they are running, log "sealed envelope" and reach the aggregator. To count the registered clients,
        {metric:zipnet_client_registry_size}. If the lower level is intended, the warning ends by itself within 30 minutes.
      action: {inspect: [clients, network], of: none}

  settings-changing:
    summary: Some servers have restarted with settings that give another group, so they do not bond with the rest.
    proof: A server reports another group since its restart.
    explains: [member-booting, attestation-refused, discovery-slow, server-registry-incomplete, clients-missing, connectivity, leadership, history, progress, rounds]
    before: wrong-group
    remedy:
      brief: >-
        Find out whether the new settings of {detail.changed} were intended, then finish or undo the change with the full procedure. No
        round finalizes until all servers agree.
      step: >-
        If the change was a mistake, restore the former settings on {detail.changed} (committee secret, universe, heartbeat,
        instance and minimum), and leave the others running.
        If you are changing ZIPNET_MIN_PARTICIPANTS or another setting that determines the group, finish the change:
        restart {detail.remaining} with the new value, one at a time, each only when the previous one runs again. No round finalizes until all servers agree.
      action: {inspect: configuration, of: voters}
      then: [{restart: detail.remaining}, {restart: detail.starting}]
  clock-skew: {explains: [clock-skewed]}
  member-frozen:
    proof: >-
      It accepts connections but has not responded for 8 s, and its peers have lost it. Or its counters stand still. Or rounds stall, and its
      index has stood still below the leader's for 30 s although all servers are bonded.
  wrong-group:
    remedy:
      check: >-
        Compare the settings of {member} with those of its peers (committee secret, universe, heartbeat, instance and
        ZIPNET_MIN_PARTICIPANTS determine the group), and check that its configured address is correct.
      action: {inspect: configuration}

  # Escalations.
  duplicate-client:
    summary: Two clients use the same ClientId, so a bundle may have been forged.
    proof: A log line.
    explains: [escalation]
    remedy:
      step: >-
        Keep the logs of {member} and escalate this as a security incident: two clients share a ClientId.
      action: {escalate: member}
  broadcast-server-mismatch:
    summary: A Broadcasts entry lists a different number of servers than the committee has.
    proof: A log line.
    explains: [escalation]
    remedy:
      step: >-
        Check that the committee size of {cluster} is configured correctly in the agent. If it is, keep the logs of {member} and escalate to
        the zipnet maintainers.
      action: {inspect: agent}
      then: {escalate: member}
  unexpected-commit:
    summary: A log reports a commit or revert outside the normal Raft lifecycle.
    proof: A log line.
    explains: [escalation]
    remedy:
      brief: Keep the logs of all servers, and escalate to the zipnet maintainers.
      step: Keep the logs of all servers and escalate to the zipnet maintainers. For context, {log:committed|reverted}.
      action: {escalate: member}
  wrong-universe:
    summary: A publisher reports WrongUniverse.
    proof: A log line.
    explains: [escalation]
    remedy:
      step: >-
        Compare the deployment's ZIPNET_UNIVERSE with the zipnet::UNIVERSE constant that the publisher was built with. Keep the logs of
        {member} and escalate to the owner of the wrong value.
      action: [{inspect: configuration}, {escalate: member}]

remedies:
  round-stall.first:
    brief: >-
      Find the first line that is missing from the logs: "opening round" (leader), "sealed envelope" (clients), "forwarded aggregate"
      (aggregator) or "submitted partial" (each server). No round opens with too few clients.
    step: >-
      Check, in this order: that zipnet_client_registry_size is at least ZIPNET_MIN_PARTICIPANTS, that exactly one server leads, that the
      aggregator logs "registering client bundle" for each client, and that zipnet_server_registry_size equals the committee size on every server.
    action: {inspect: log, of: all}
    then: {inspect: [clients, status], of: all}
  round-slow.first:
    brief: &late-member >-
      To find the late member, compare the log times of "opening round" (leader), "forwarded aggregate" (aggregator) and "submitted partial"
      (each server) in one round.
    step: [*late-member, Then check the CPU and network of that member.]
    action: {inspect: log, of: all}
    then: {inspect: [cpu, network], of: all}
  participants-low.first:
    step: Find the publishers that no longer log "sealed envelope", and read why.
    action: {inspect: log, of: none}
  commit-frozen.first:
    step: >-
      Only rounds commit entries, so check that the clients log "sealed envelope" and the aggregator logs "forwarded aggregate".
    action: {inspect: log, of: all}
  leader-absent.first: &clocks-then-network
    step: Compare the clocks of all servers (`chronyc tracking`), then check the network between them.
    action: {inspect: [clock, network], of: voters}
  election-fruitless.first: *clocks-then-network
  leader-multiple.first: *clocks-then-network
  leader-churn.first: *clocks-then-network
  member-lagging.first: &behind
    step: >-
      Check the CPU load of {member} and its bond to {leader-name}, and {log:state sync|snapshot|heartbeat failed}.
    action: {inspect: [cpu, network, log]}
  catch-up-stuck.first: *behind
  member-booting.first:
    step: >-
      Check that {member} reaches its bootstrap peer (ZIPNET_BOOTSTRAP) and has the same settings as its peers, and {log:bootstrap|unauthorized|joining}.
    action: {inspect: [relay, configuration, log]}
  server-registry-incomplete.first:
    step: >-
      Compare zipnet_server_registry_size on each server with the committee size, and find in their logs which one has not published its bundle.
    action: {inspect: [status, log], of: voters}
  client-bundles-not-replicated.registered:
    brief: Check the connection from {member} to the servers (ZIPNET_BOOTSTRAP or universe discovery).
    check: >-
      {member} registers clients, but their bundles do not reach the committee. Check its connection to the servers (ZIPNET_BOOTSTRAP or
      universe discovery), then wait one gossip cycle, about 15 s. If the registry does not grow, compare its ZIPNET_INSTANCE and universe
      with those of the servers.
    action: {inspect: network}
  aggregate-missing.unmonitored:
    check: Check that the aggregator is running and logs "forwarded aggregate", and that the clients log "sealed envelope".
    action: {inspect: [process, log, clients], of: none}
  aggregate-missing.forwarded:
    brief: Check the network between {member} and {leader-name}.
    check: >-
      {member} forwards aggregates, but the leader submits none. Check the network between {member} and {leader-name}, and that the
      aggregates have participants.
    action: {inspect: network}
  aggregate-missing.clients-active:
    brief: Check that the clients and the servers can reach {member} on {host}. If they can, read its log.
    step: >-
      Clients are sending, but no aggregate is forwarded. {log:forwarded aggregate|error|panicked}, then {restart}.
    action: {inspect: [network, log]}
    then: {restart: member}
  aggregate-missing.clients-idle:
    brief: Start clients or cover traffic.
    step: >-
      No monitored client is sealing envelopes. Start clients or cover traffic. If other clients are sending, {log:forwarded
      aggregate|error|panicked}.
    action: {repair: clients, of: none}
    then: {inspect: log}
  escalation:
    step: Keep the logs of {member} and escalate to the zipnet maintainers.
    action: {escalate: member}
  member-frozen.stuck:
    step: Save the log of {member}, then {restart}. It reloads its state from the leader.
    action: {restart: member}
  # Without clients the leader commits nothing, so stopping them would prolong the outage.
  history-rewritten.first: &keep-clients
    step: Save the logs of all servers, and do not restart any yet. Keep the clients running, because the servers can agree again only after new commits.
    action: {run: backup, of: voters}
  history-diverging.first: *keep-clients
  unknown.late-member:
    brief: >-
      {log-tail} to see why it does not finish the round.
    step: >-
      {log:submitted partial|partial|error|panicked}.
    action: {inspect: log}
  universe-discovery-slow:
    brief: &universe-discovery-slow-brief Check the relays and the DHT (pkarr, Mainline).
    check: Treat {detail.clusters} as one incident. Check the relays and the DHT (pkarr, Mainline).
    step: >-
      To work around them, set ZIPNET_BOOTSTRAP to a known peer id on every other node, use mDNS on a LAN, or run a dedicated bootstrap node
      at a fixed public address.
    action: {inspect: relay}
    then: {repair: configuration, of: all}
  discovery-slow:
    brief: *universe-discovery-slow-brief
    check: Check the relays and the DHT (pkarr, Mainline).
    step: >-
      To work around them, set ZIPNET_BOOTSTRAP to a known peer id on every other node, use mDNS on a LAN, or run a dedicated bootstrap node
      at a fixed public address.
    action: {inspect: relay}
    then: {repair: configuration, of: all}
  relay-unreachable:
    check: Check that the members reach their relay (curl the relay's /ping from a member's host), and their bootstrap peers.
    step: If they reach the relay, list known bootstrap peers in ZIPNET_BOOTSTRAP on every other node.
    action: {inspect: relay}
    then: {repair: configuration, of: all}
  universe-incident.note:
    - unless: [discovery-slow]
      step: >-
        {detail.clusters} failed together, so also check what they share: relays, the DHT and the network.
      action: {inspect: [relay, network], of: all}
  round-stall.note: >-
    Meanwhile publishers may report ConnectTimeout, which the client library also reports for a wrong instance name.
  leader-multiple.note:
    step: >-
      Rule out clock skew between the servers (`chronyc tracking`).
      Do not change ZIPNET_COMMITTEE_SECRET: that creates a new committee group and hides the split instead of resolving it.
    action: {inspect: clock, of: voters}
  rival-leader.note:
    step: >-
      Rule out clock skew between the servers (`chronyc tracking`).
      Do not change ZIPNET_COMMITTEE_SECRET: that creates a new committee group and hides the split instead of resolving it.
    action: {inspect: clock, of: voters}
  quorum-lost.note:
    - if: [quorum-lost, member-down]
      unless: [partition, bond-missing, attestation-refused]
      backup: >-
        Failed servers rejoin when they start. If a majority is permanently lost, first back up the logs, configuration and Broadcasts of
        the remaining servers.
      destructive: Only then retire the instance and deploy a new one under a new name; zipnet v1 cannot recover a lost majority.
      action: [{run: backup, of: voters}, {run: new-instance, of: none, loses-writes: true}]
  resources-outside-baseline:
    step: >-
      Check the CPU and memory use of {member} on {host} (`top`). If the load is expected for this deployment, adjust the baseline thresholds.
    action: {inspect: [cpu, memory]}
  traffic-outside-baseline:
    step: >-
      Check that the parameters broadcast-bytes and expected-clients match the deployment, then check which peers exchange the extra traffic
      with {member}.
    action: {inspect: [agent, network]}

measurements:
  round-slow: "A round takes {seconds:round_interval_seconds}."
  participants-low: "Recent rounds had {recent_participants} participants, instead of about {baseline_participants}."
  participants-missing: "Recent rounds had {recent_participants} participants, of {registered_clients} registered clients."
  member-lagging: "{member} is {lag_entries} entries behind the leader."
  clock-skewed: "The clock of {member} is off by {seconds:value}."
  catalog-shift: "The catalog of {member} has {catalog_size} peers, instead of about {usual_size}."
  resources-outside-baseline: "{member} uses {percent:cpu_share} of a core and {resident_mb} MB of memory."
  traffic-outside-baseline: "In each round, {member} receives {bytes:bytes_in_per_round} and sends {bytes:bytes_out_per_round}."

headlines:
  participants-low.resolved: this alert has ended, but a lower number of participants may have become the baseline
  wrong-universe: "{subjects} {is} set up for another network (WrongUniverse)"
  unexpected-commit: "{subjects} logged a commit or revert that Raft should never make"
  server-bundle-missing: one server's registration (its bundle) {is} missing
  client-bundles-not-replicated: the clients' registrations {are} not reaching the servers
  settings-changing: the settings of {detail.changed} {are} not those of {detail.remaining}
  aggregator-stopped: the aggregator {has} stopped
  aggregate-missing: the aggregator's output {is} not reaching the servers
  client-quotes-expired: the attestation ticket of {subjects} {has} expired
  clients-absent: too few clients {are} taking part in rounds
  participants-dropped: many clients {are} no longer taking part in rounds
  member-frozen.stuck: "{subjects} {is} stuck behind the leader"
  partial-missing: "{subjects} {is} submitting no partials"
