# Conditions for any group of processes.
# member-down, connections-failing, certificate-expiring and watcher-blind are enabled in every profile.
conditions:
  member-booting: on

restart-advice:
  # Renewing a certificate may need a restart. An expired one blocks restarts regardless.
  # A failing check blocks them only if clients may be affected.
  ignore: [certificate-expiring, client-check-failing]
