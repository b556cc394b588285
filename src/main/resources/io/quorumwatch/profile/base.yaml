# Conditions for any group of processes.
# member-down, member-unstable, connections-failing, certificate-expiring and watcher-blind are enabled in every profile.
conditions:
  member-booting: on
  # Its rule already waits for a minute of service.
  member-unstable: {clear-after: 5s}

restart-advice:
  # Renewing a certificate may need a restart. An expired one blocks restarts regardless.
  # A failing check blocks them only if clients may be affected.
  ignore: [certificate-expiring, client-check-failing]
