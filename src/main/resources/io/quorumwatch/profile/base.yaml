# Conditions for any group of processes.
# member-down, member-unstable, connections-failing, certificate-expiring and watcher-blind are enabled in every profile.
conditions:
  member-booting: on
  # Its rule already waits for a minute of service.
  member-unstable: {clear-after: 5s}
