diagnoses:
  - io.quorumwatch.profile.mosaik.ClientDiagnosis
  - io.quorumwatch.profile.mosaik.AggregatorCrashDiagnosis

symptoms:
  rounds: {roles: [aggregator]}
  discovery: {conditions: [clients-missing], roles: [aggregator, client]}

causes:
  aggregator-crash-loop:
    summary: The aggregator restarts repeatedly.
    explains: [crash-loop, member-down, clients-missing, rounds]
    before: member-stopped
    remedy: >-
      {exit-log}. If it ran out of memory, lower the number of concurrent clients (split the publishers over several instances) or raise
      the aggregator's stream buffer.
  aggregator-stopped:
    summary: The aggregator's port refuses connections.
    replaces: member-stopped
    role: aggregator
    explains: [member-down, clients-missing, rounds]
    before: member-stopped
    remedy: "{start}."
  clients-absent:
    summary: The committee is healthy, but too few clients take part in rounds.
    explains: [clients-missing, rounds]
    remedy: Start clients, or check that they reach the aggregator. To count them, {metric:zipnet_client_registry_size}.

remedies:
  clients-absent.aggregator-log: Start clients, or check that they reach the aggregator. {log:registering client}.
  unknown.late-member: "{log:submitted partial|partial|error|panicked}."
