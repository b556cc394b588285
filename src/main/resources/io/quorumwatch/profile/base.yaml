# Conditions for any group of processes.
# member-down, connections-failing, certificate-expiring and watcher-blind are enabled in every profile.
conditions:
  member-booting: on
