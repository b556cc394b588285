# The patronictl commands expect PATRONICTL_CONFIG_FILE to name a node's configuration.

symptoms:
  connectivity: {conditions: [replica-not-streaming]}

causes:
  member-stopped: &starts {explains: [postgres-stopped]}
  member-frozen: *starts
  member-restarted: *starts
  network-partition:
    explains: [dcs-unreachable]
  dcs-unreachable:
    summary: Patroni cannot reach the distributed configuration store (DCS). Without it, the primary demotes itself and no replica is promoted.
    when: [dcs-unreachable]
    explains: [postgres-stopped, replica-not-streaming, crash-loop, quorum-lost, quorum-margin, leadership, progress]
    remedy: >-
      Check the DCS and the network path to it from {host}; for etcd, run `etcdctl endpoint health`. Patroni recovers by itself when the DCS
      is back. Do not promote a node with pg_ctl, because that can give two primaries.
  postgres-stopped:
    summary: Patroni is running on a node, but PostgreSQL is not.
    when: [postgres-stopped]
    explains: [crash-loop, connectivity, leadership, progress]
    remedy: >-
      Run `patronictl list` to see the state of {member}. Unless it is being created, read the Patroni and PostgreSQL logs on {host} and check
      the free space with `df`. Patroni does not start PostgreSQL while the cluster is paused.
  replica-not-streaming:
    summary: A replica has no replication connection to the primary.
    when: [replica-not-streaming]
    explains: [partition, bond-missing, bond-flapping, quorum-margin, progress]
    before: network-partition
    remedy: >-
      Read the PostgreSQL log of {member}, which says why it cannot stream from {leader-name}. Check the PostgreSQL port, pg_hba.conf and the
      replication password. If the WAL that it needs has been removed, it must be rebuilt; see `patronictl reinit --help`.

remedies:
  wrong-url: Set the URL of {member} (now {url}) to Patroni's REST API, which listens on `restapi.listen` (usually port 8008).
  network-partition: >-
    Check the network between the {detail.sides}, and from each node to the DCS. Patroni reconnects them by itself. Do not promote a node
    with pg_ctl, because that can give two primaries.
  split-brain-risk.note: >-
    PostgreSQL can outlive Patroni. If `SELECT pg_is_in_recovery()` on the former primary returns f, stop it there with
    `pg_ctl stop -m fast -D DATA_DIR`. Patroni discards its newer writes when it rejoins, so copy the data directory first if you need them.
  leader-multiple.first: >-
    Run `patronictl list` to see which node holds the leader lock, and stop PostgreSQL on the other primary with
    `pg_ctl stop -m fast -D DATA_DIR`. Copy its data directory if you need the writes that only it accepted.
  leader-absent.first: >-
    Run `patronictl list`. If it fails, check the DCS. Otherwise read the Patroni logs of the replicas: none is promoted while the cluster is
    paused, or if it is more than maximum_lag_on_failover behind.
  quorum-lost.first: Run `patronictl list` to see the state of each node, and start the stopped ones.
  quorum-margin.first: Run `patronictl list` to see which replicas are missing or not streaming, and bring one back before any other work.
  member-never-joined: Check that `scope`, `namespace` and the DCS settings of {member} are the same as those of the other nodes.
