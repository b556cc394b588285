recovery:
  data: {position: [commit-index], name: WAL position, unit: bytes, history: term, lock: locked, scrapes-client-url: true}

  variables:
    DATA_DIR: the node's postgresql.data_dir
    NAME: the name of {member} in its Patroni configuration

  plans:
    replace:
      summary: Start an empty node in place of {lost}, which Patroni clones from the primary. The cluster keeps serving.
      links: {Patroni's guide: "https://patroni.readthedocs.io/en/latest/replica_bootstrap.html"}
      steps: [client, hold, fence, grow, release]
    lost-primary:
      summary: Promote {source}, and then add new nodes.
      links: &failover {Patroni's procedure: "https://patroni.readthedocs.io/en/latest/rest_api.html"}
      steps: [client, hold, fence, start-intact, copy-replicas, fail-over, await-primary, grow, release]
    lost-dcs:
      summary: Start an empty DCS, and let {source} fill it. If the DCS has a survivor, recover the DCS instead, which stops no node.
      links: {Patroni's FAQ: "https://patroni.readthedocs.io/en/latest/faq.html"}
      steps: [client, hold, fence, stop-source, stop-others, copy-data, start-dcs, start-source, await-primary, start-others, grow, release]
    find-newest:
      summary: >-
        Start PostgreSQL on every survivor, and ask again in a minute. If that changes nothing, compare the timeline and xlog that each
        node's REST API shows at /patroni, and name the one to keep with --from. After a fork, each timeline has writes that the other lacks.
      links: *failover
    no-survivor:
      summary: Fence the old nodes, remove the cluster from the DCS, and bootstrap a node from your backup.
      links: {Patroni's procedure: "https://patroni.readthedocs.io/en/latest/replica_bootstrap.html"}

  steps:
    client:
      text: On each host, point PATRONICTL_CONFIG_FILE at the node's configuration.
    start-intact:
      on: survivors
      unless: in-group
      do: start
      text: Start Patroni on {member} if it is stopped.
    copy-replicas:
      on: survivors
      text: On {member}, copy the data. pg_basebackup needs the replication login (PGHOST, PGPORT, PGUSER and PGPASSWORD) of the local node.
      run: mkdir -p "${BACKUP_DIR:?}" && pg_basebackup --checkpoint=fast --pgdata="$BACKUP_DIR/data"
    fail-over:
      on: source
      text: >-
        On {member}, promote it, unless `patronictl list` already shows a leader. This ignores its lag. It fails if the node has the tag
        nofailover or failover_priority 0, so remove those first.
      run: patronictl failover --force --candidate {name}
    await-primary:
      on: source
      repeat: true
      text: On {member}, check that it is the primary, because patronictl can exit with 0 after a failure.
      run: >-
        patronictl list --format tsv | awk -F'\t' -v name={name} '$2 == name' | grep -w Leader | grep -w running
    stop-source:
      on: source
      do: stop
      text: Stop Patroni and PostgreSQL on {member}, while the DCS is still down.
    stop-others:
      on: others
      do: stop
      text: Stop Patroni and PostgreSQL on {member}. A node that reached the new DCS first could become the primary with older data.
    start-dcs:
      text: Start an empty DCS at the old addresses. Do not restore an old backup of it, whose leader and synchronous keys are stale.
    start-source:
      on: source
      do: start
      text: Start Patroni on {member}. It restores the cluster's settings from patroni.dynamic.json in its data directory.
    start-others: {for: others, steps: [start-node, await-replica]}
    grow: {for: lost, steps: [set-aside, start-node, await-replica]}
    set-aside:
      text: On the host that replaces {member}, move any data aside. Do the same for tablespaces and a separate WAL directory.
      run: >-
        [ ! -e "${DATA_DIR:?}" ] || mv "$DATA_DIR" "${DATA_DIR%/}.old-$(date +%s)"
    start-node:
      do: start
      text: Start Patroni on {member}, with its name {name}.
    await-replica:
      at-source: true
      repeat: true
      text: On {source}, check that {member} streams before you continue.
      run: >-
        patronictl list --format tsv | awk -F'\t' -v name={name} '$2 == name' | grep -w streaming
