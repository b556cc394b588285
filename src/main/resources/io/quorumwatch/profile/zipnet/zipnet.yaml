# zipnet: a mosaik committee that finalizes rounds. Parameters are zipnet's own names in lower case (ROUND_PERIOD: round-period).
extends: mosaik
service: {needs: every-member, roles: [committee, aggregator]}

roles:
  all: [committee, aggregator, client, observer]
  default: committee
  voters: [committee]
  in-group: [committee]
  auxiliary: [client, observer]

parameters:
  round-period: {type: duration, default: 3s}
  round-deadline: {type: duration, default: 15s}
  fold-deadline: {type: duration, default: 2s}
  min-participants: {type: number, default: 1}
  # Clients that were launched; unknown when absent.
  expected-clients: {type: number}
  # When the ticket of each member expires, for members that do not export it.
  ticket-expiry: {type: times}
  # The broadcast vector, B in the documents' traffic formulas.
  broadcast-bytes: {type: number, default: 16384}

# A server joins the committee's group and one group per collection: at least Broadcasts, ClientRegistry and ServerRegistry.
deriver: {name: mosaik, min-groups-per-instance: 4}
java-rules: [io.quorumwatch.profile.mosaik.ParticipationRules, io.quorumwatch.profile.mosaik.UnwatchedServerRules]
verbose-logs: "Start {member} with RUST_LOG=info,zipnet_node=debug,mosaik=debug."

charts:
  round-age: {title: Time since the last finalized round, computed: round-age, unit: seconds}
  round-interval: {title: Round duration, computed: round-interval, unit: seconds}
  participants: {title: Participants per round, computed: round-participants}
  clients: {title: Registered clients, signal: clients-registered}

questions:
  replication: off
  leader: off
  service:
    ask: Are rounds finalizing?
    proof: rounds
    conditions: [round-stall]
    also: [round-slow]
    figures: ["every {seconds:round-interval}", "the last {seconds:round-age} ago"]
  members:
    ask: Is the committee healthy?
    proof: members
    conditions: [leader-absent, leader-multiple, partition, bond-missing, member-lagging]
    also:
      [history-rewritten, history-diverging, commit-frozen, rival-leader, leader-churn, bond-flapping,
       server-registry-incomplete, server-unwatched, attestation-expiring]
    figures: ["{leader}", "{links} bonds", "lag {lag}", every server is needed]
  clients:
    ask: Do clients arrive?
    given: service
    conditions: [participants-zero, clients-missing]
    also: [participants-low, participants-missing]
    at-least: {clients-registered: min-participants, round-participants: 1}
    otherwise: too few clients take part for a round
    figures: ["{clients-registered} registered", "{expected-clients} expected", "{round-participants} in the last round", "min-participants is {min-participants}"]

group-signals:
  # The documents spell it both ways. The Broadcasts collection has one entry for each round, but counts from the committee's
  # beginning and not from the process's, and says not whose it is when a process may have several.
  rounds-finalized:
    - {metrics: [zipnet_round_finalized_total, zipnet_rounds_finalized_total], labels: {instance: $instance}, how: max, documented: true}
    - {metrics: [mosaik_collections_vec_size], how: derived, fallback: true}
    # The counter appears with the first round; a page with zipnet's other names and without it has seen none.
    - {metrics: [zipnet_client_registry_size, zipnet_server_registry_size], labels: {instance: $instance}, how: zero-when-present, documented: true}
  partials-submitted:
    - {metrics: [zipnet_partials_submitted_total], labels: {instance: $instance}, documented: true}
  clients-registered:
    - {metrics: [zipnet_client_registry_size], labels: {instance: $instance}, documented: true}
  servers-registered:
    - {metrics: [zipnet_server_registry_size], labels: {instance: $instance}, documented: true}

signals:
  # From the Date header, which mosaik's exporter sends.
  clock-skew: [{metrics: [http_date], how: derived, by-one-member: true}]
  # zipnet documents no expiry metric; an application may export one of these. A series with a `peer` label describes that peer's ticket.
  attestation-expiry:
    - metrics:
        - zipnet_attestation_expiry_timestamp_seconds
        - zipnet_ticket_expiry_timestamp_seconds
        - zipnet_attestation_ticket_expiry_timestamp_seconds
        - zipnet_tdx_quote_expiry_timestamp_seconds
      how: derived

# Beside the library's counters; where only the documented names are exported there are no others.
restart:
  application-counters: [zipnet_round_finalized_total, zipnet_rounds_finalized_total, zipnet_partials_submitted_total]

conditions:
  clients-missing: on
  server-registry-incomplete: {description: A server reports fewer registered servers than the committee has.}
  attestation-expiring:
    blind-spot: "Set the current expiry of each ticket in the parameter ticket-expiry, or export it as zipnet_attestation_expiry_timestamp_seconds."
  resources-outside-baseline: on
  traffic-outside-baseline: on
  escalation: on
  round-stall: &rounds
    blind-spot: "Export zipnet_rounds_finalized_total, or configure a log source for each member (logs: journal, gateway, file or push)."
  round-slow: *rounds
  participants-zero:
    blind-spot: &participants "Configure a log source for each member (logs: journal, gateway, file or push). Only the 'round finalized' line has the participants, so the log level must include it."
  # Back to the catalogue's hold, which is made of the round's period and deadline.
  commit-frozen: on

limits:
  participants-low-share: {default: 0.5}
  # With fewer participants, a few idle clients would halve a round.
  participants-low-min-baseline: {default: 10}
  # Idle clients are normal, so participants-missing is off until this is set.
  participants-missing-share: {default: 0}

restarts: none

rules:
  participants-low:
    concern: round
    for: {warning: 2m, clear-after: 1m}
    worsened-by-restart: none
    summary: Rounds have far fewer participants than usual
    description: >-
      The median of the last 11 rounds is far below that of the last hour, which shrinks the anonymity set. A lasting level becomes the
      baseline within 30 minutes.
    blind-spot: *participants
  participants-missing:
    concern: round
    for: {warning: 5m, clear-after: 1m}
    worsened-by-restart: none
    summary: Far fewer clients take part in rounds than are registered
    description: >-
      The median of the last 11 rounds is below the share of the registered clients that the limit participants-missing-share sets, and lacks
      at least three. It is off by default.
    blind-spot: none
    remedy: >-
      Check that the clients are running, log "sealed envelope" and reach the aggregator. If that many are idle or retired, lower the
      limit participants-missing-share.
    brief: Check that the clients are running, log "sealed envelope" and reach the aggregator.
    action: {inspect: [clients, network], of: none}
  # The header has whole seconds, so two right clocks can seem 2 s apart.
  clock-skewed:
    value: clock-skew
    above: 2s
    for: {warning: 30s, clear-after: 10s}
    worsened-by-restart: none
    summary: The clock of {member} differs from the others
    description: Its Date header is more than {threshold} s from the members' median. A few seconds break Raft timing and expire tickets early.
    blind-spot: none
    remedy: Check the time synchronization of {host} (`chronyc tracking`). If a proxy serves its metrics, the clock may be the proxy's.
    action: {inspect: configuration}
  server-unwatched:
    concern: bond
    worsened-by-restart: none
    for: {warning: 30s, clear-after: 30s}
    summary: The committee has a server that is not watched
    description: The servers have bonds to more peers than the agent's configuration has, so the faults of one go unnoticed.
    blind-spot: none
    brief: >-
      Find out who added a server, and add it to the agent's configuration. If nobody did, keep the logs and escalate: it has the
      committee's secret.
    remedy: >-
      If you added a server, add it to the members of {cluster} in the agent's configuration, and reload. If you leave servers out on purpose,
      set the parameter committee-size. If nobody added one, keep the logs and escalate this as a security incident: it has the committee's secret.
    action: [{inspect: membership, of: none}, {repair: agent}]

restart-advice:
  # Each group has its own leader, and no round finalizes, until the last server has restarted. A server that is alone in its group
  # never finishes starting.
  repair:
    - cause: settings-changing
      despite:
        [leader-multiple, bond-missing, partition, quorum-margin, member-not-serving, no-serving-member, member-lagging, catch-up-stuck,
         commit-frozen, round-stall, cluster-not-ready, member-booting]
    # Its peers refuse it until it restarts. A repair needs every voter up, so only a member without a vote may be down.
    - cause: attestation-expired
      despite:
        [attestation-expiring, attestation-refused, bond-missing, partition, quorum-margin, leader-multiple, history-diverging,
         member-not-serving, member-lagging, no-serving-member, commit-frozen, round-stall, cluster-not-ready, member-down]
    # Several stuck followers would otherwise wait for each other.
    - cause: member-frozen
      despite: [quorum-margin, leader-churn, bond-flapping, cluster-not-ready, member-unstable, crash-loop]
  warn:
    - {roles: [committee, aggregator], outage: true, message: "Rounds stop while {member} is down."}

# The phrases of zipnet's operator documentation. The wording around them is not documented. A client is an application that embeds
# zipnet, where a quote can be a price and a revert a transaction. So such words count there only from the libraries' loggers.
logs:
  node-up:
    - {phrase: "zipnet up:"}
    - {message: joined groups, target: zipnet}
  shutting-down: [{message: shutting down, target: zipnet}]
  round-opened: [{phrase: opening round, not-roles: [auxiliary]}]
  partial-submitted: [{phrase: submitted partial, not-roles: [auxiliary]}]
  aggregate-submitted: [{contains: SubmitAggregate, not-roles: [auxiliary]}]
  round-finalized: [{phrase: round finalized, not-roles: [auxiliary]}]
  aggregate-forwarded: [{phrase: forwarded aggregate, not-roles: [auxiliary]}]
  client-registered: [{phrase: registering client, not-roles: [auxiliary]}]
  envelope-sealed: [{phrase: sealed envelope}]
  wrong-universe: [{contains: WrongUniverse}]
  duplicate-client:
    - {contains: duplicate client, not-roles: [auxiliary]}
    - {contains: duplicate client, target: zipnet}
    - {contains: duplicate ClientId, not-roles: [auxiliary]}
    - {contains: duplicate ClientId, target: zipnet}
    - {contains: ClientId already, not-roles: [auxiliary]}
    - {contains: ClientId already, target: zipnet}
  quote-expired:
    - {phrase: expired quote, not-roles: [auxiliary]}
    - {contains: expired quote, not-roles: [auxiliary]}
    - {contains: expired quote, target: zipnet}
    - {contains: expired quote, target: mosaik}
    - {contains: quote expired, not-roles: [auxiliary]}
    - {contains: quote expired, target: zipnet}
    - {contains: quote expired, target: mosaik}
    - {contains: quote has expired, not-roles: [auxiliary]}
    - {contains: quote has expired, target: zipnet}
    - {contains: quote has expired, target: mosaik}
  image-refused: [{contains: MR_TD mismatch}, {contains: mr_td mismatch}, {contains: measurement mismatch, not-roles: [auxiliary]}]
  clock-off: [{contains: clock skew, not-roles: [auxiliary]}, {contains: clock skew, target: zipnet}, {contains: clock skew, target: mosaik}]
  # Lines that match no pattern above. The libraries use these words routinely below WARN.
  unknown-commit:
    - {contains: committed, not-targets: ["mosaik::", "iroh", "mainline", "quinn"], not-roles: [auxiliary]}
    - {contains: reverted, not-targets: ["mosaik::", "iroh", "mainline", "quinn"], not-roles: [auxiliary]}
    - {contains: committed, target: "mosaik::", levels: [WARN, ERROR], not-roles: [auxiliary]}
    - {contains: reverted, target: "mosaik::", levels: [WARN, ERROR], not-roles: [auxiliary]}
  # Last, so that a failed registration is classified by its error.
  registration: [{contains: registration, not-targets: ["mosaik::", "iroh", "mainline", "quinn"], not-roles: [auxiliary]}, {contains: registration, target: zipnet}]
