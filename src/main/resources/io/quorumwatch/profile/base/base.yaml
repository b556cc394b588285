# Conditions for any group of processes.
# member-down, member-unstable, connections-failing, certificate-expiring and watcher-blind are enabled in every profile.
conditions:
  member-booting: on
  # Its rule already waits for a minute of service.
  member-unstable: {clear-after: 5s}

questions:
  service:
    ask: Can clients use it?
    proof: service
    figures: ["{tolerance}", "last backup {seconds:backup-age} ago"]
  members:
    ask: Are all {term:members} healthy?
    proof: members
    also: [member-down, member-unstable, crash-loop, connections-failing, certificate-expiring, voter-unwatched, voters-share-host]
    figures: ["{members-serving} working"]
