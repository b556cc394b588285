recovery:
  data: {position: [commit-index], name: WAL position, unit: bytes, history: term, lock: locked, scrapes-client-url: true}

  variables:
    DATA_DIR: the node's postgresql.data_dir
    CURL_TLS: curl's options for a REST API with TLS, such as --cacert FILE; otherwise leave it unset
    NAME: the name of {member} in its Patroni configuration

  plans:
    replace:
      summary: Start an empty node in place of {lost}, which Patroni clones from the primary. The others keep running.
      links: {Patroni's guide: "https://patroni.readthedocs.io/en/latest/replica_bootstrap.html"}
      untested: &untested
        paused: &paused >-
          The commands are not tested with a paused cluster, in which Patroni does not start PostgreSQL. Follow the link. Or, while the DCS
          works, fence the lost nodes, run `patronictl resume`, which allows an automatic failover, and then ask again.
      preconditions: {data: check-setup}
      steps: [client, check-setup, expect-alerts, hold, fence, grow, update-agent, release]
    lost-primary:
      summary: Promote {source}, and then add new nodes.
      links: &failover {Patroni's procedure: "https://patroni.readthedocs.io/en/latest/rest_api.html"}
      untested: *untested
      preconditions: {data: check-wal}
      steps: [client, check-setup, expect-alerts, hold, fence, unconfigured-nodes, without-copies, with-copies, check-wal,
              after-copies, fail-over, await-primary, grow, update-agent, release, go-back-to-copies]
    lost-dcs:
      summary: Start an empty DCS, and let {source} fill it. If the DCS has a survivor, recover the DCS instead, which stops no node.
      links: {Patroni's FAQ: "https://patroni.readthedocs.io/en/latest/faq.html"}
      untested:
        failsafe: >-
          Failsafe mode keeps the primary serving only while every node runs, and the tested commands would stop them. Stop no node, and
          follow the link.
        paused: *paused
      preconditions: {data: check-wal}
      steps: [client, check-setup, expect-alerts, hold, fence, unconfigured-nodes, compare, check-wal, check-hidden-wal, stop-source,
              stop-others, copy-data, start-dcs, start-source, await-primary, start-others, grow, update-agent, release, go-back]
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
    # The REST API does not show Citus, and a stopped node does not show a pause.
    check-setup:
      on: source
      text: On {member}, check that the cluster is neither paused nor under Citus. If its service sets PATRONI_CITUS_GROUP, set that here too.
      run: >-
        grep -rhoE '^ *"?citus"?:|"pause": *true' "${PATRONICTL_CONFIG_FILE:?}" "${DATA_DIR:?}/patroni.dynamic.json";
        test $? = 1 && test -z "${PATRONI_CITUS_GROUP:-}"
      otherwise: >-
        If a file was not found, correct the variables. Otherwise stop here, because these commands are not tested with a pause or Citus.
        Follow https://patroni.readthedocs.io/en/latest/pause.html or https://patroni.readthedocs.io/en/latest/citus.html
    unconfigured-nodes:
      on: source
      if: unconfigured-members
      text: >-
        Do not go on until you have accounted for {unconfigured-members}, which Patroni has listed and this plan does not cover. Such a node
        may have the only copy of some writes, which Patroni can rewind. To compare it, add it to the agent's configuration, reload the agent
        and ask for a new plan. Or stop Patroni and PostgreSQL there, copy its data, and keep it stopped. If it is gone for good, go on.
    without-copies: {for: source, if: source-has-all, steps: [check-not-ahead, no-way-back]}
    # A node that starts can win the free lock, and Patroni then rewinds the others. So the copies come first.
    with-copies: {for: source, unless: source-has-all, steps: [copy-replicas, copy-received, copy-stopped, start-intact, compare]}
    after-copies: {for: source, unless: source-has-all, steps: [check-hidden-wal]}
    go-back-to-copies: {for: source, unless: source-has-all, steps: [go-back]}
    # A replica that has restarted can have WAL that neither its API nor the agent shows. So its files must have no later timeline, and no
    # record after the source's position. Any other error of pg_waldump proves nothing.
    check-not-ahead:
      on: others
      text: On {member}, check that it is on the timeline of {source}, and has no WAL that {source} lacks.
      run: >-
        own=$(curl -fsS -m 10 $CURL_TLS {url}/patroni) && chosen=$(curl -fsS -m 10 $CURL_TLS {source.url}/patroni) &&
        highest() { echo "$1" | grep -oE "$2"'": *[0-9]+' | grep -oE '[0-9]+' | sort -n | tail -n 1; } &&
        at=$(highest "$chosen" location) && timeline=$(highest "$chosen" timeline) &&
        test "$(highest "$own" timeline)" -eq "$timeline" && test "$(highest "$own" location)" -le "$at" &&
        last=$(ls "${DATA_DIR:?}/pg_wal/" | grep -E '^[0-9A-F]{24}$' | tail -n 1 | cut -c 1-8) && test $((0x0$last)) -eq "$timeline" &&
        found=$(LC_ALL=C "$(sed 's,/postgres .*,,' "$DATA_DIR/postmaster.opts")/pg_waldump" --path="$DATA_DIR/pg_wal" --timeline="$timeline"
        --start="$(printf %X/%X $((at >> 32)) $((at % 4294967296)))" --limit=1 2>&1 || true) &&
        { echo "$found" | grep -qE 'could not find (a valid record|file)' || { echo "$found"; false; }; }
      otherwise: >-
        {member} may have writes that {source} lacks, so do not go on with this plan. Correct any error above, and repeat this step. If it
        still fails, ask for a new plan with {member} in --intact, which first copies every survivor. If a WAL record (rmgr: ...) was
        printed, {member} has the newest data, so name it in --from too.
    no-way-back:
      text: >-
        Note that this plan copies no data, so there is no going back once {source} is promoted. For a plan with copies, which takes
        longer, ask again with a survivor in --intact.
    # After a restart, a replica reports only what it has replayed, although its files can have more. So where the reported position is too
    # low, pg_waldump reads on from there. It starts at a full megabyte, which is in the same segment, and needs a whole record.
    compare:
      on: others
      at-source: true
      text: On {source}, check that {member} is not ahead of it. First let a node that has just started finish replaying its WAL.
      run: >-
        other=$(curl -fsS -m 10 $CURL_TLS {url}/patroni) && own=$(curl -fsS -m 10 $CURL_TLS {source.url}/patroni) &&
        highest() { echo "$1" | grep -oE "$2"'": *[0-9]+' | grep -oE '[0-9]+' | sort -n | tail -n 1; } &&
        lsn() { printf %X/%X $(($1 >> 32)) $(($1 % 4294967296)); } && at=$(highest "$own" location) && test -n "$at" &&
        needed=$(highest "$other" location) && test -n "$needed" && test "$(highest "$other" timeline)" = "$(highest "$own" timeline)" &&
        { test "$at" -ge "$needed" || "$(sed 's,/postgres .*,,' "${DATA_DIR:?}/postmaster.opts")/pg_waldump" --path="$DATA_DIR/pg_wal"
        --timeline="$(highest "$own" timeline)" --start="$(lsn $((at - at % 1048576)))" --end="$(lsn "$needed")" > /dev/null; }
      otherwise: >-
        {member} is ahead of {source}, is on another timeline or shows no position, or pg_waldump could not read the WAL.
        Once PostgreSQL runs on both, ask for a new plan
        without --from. If it cannot run, or the timelines differ, compare their WAL with pg_waldump, and go on only if {source} has the
        writes to keep.
    check-wal:
      on: source
      text: On {member}, check that its WAL reaches the highest position that the agent saw on a survivor.
      run: >-
        needed={highest-position}; own=$(curl -fsS -m 10 $CURL_TLS {url}/patroni) &&
        highest() { echo "$1" | grep -oE "$2"'": *[0-9]+' | grep -oE '[0-9]+' | sort -n | tail -n 1; } &&
        lsn() { printf %X/%X $(($1 >> 32)) $(($1 % 4294967296)); } && at=$(highest "$own" location) && test -n "$at" &&
        { test "$at" -ge "$needed" || "$(sed 's,/postgres .*,,' "${DATA_DIR:?}/postmaster.opts")/pg_waldump" --path="$DATA_DIR/pg_wal"
        --timeline="$(highest "$own" timeline)" --start="$(lsn $((at - at % 1048576)))" --end="$(lsn "$needed")" > /dev/null; }
      otherwise: >-
        The check could not confirm that {member} has WAL up to position {highest-position}, which the agent saw on {highest-survivor}.
        Only an error of pg_waldump about a missing or invalid record, or a missing WAL file, suggests that the WAL ends early. Any other, as
        about the segment size or permissions, proves nothing: correct it and repeat this step, or run pg_waldump with the names of the WAL
        files. If the WAL does end early, look for
        that WAL in pg_wal on {highest-survivor}, whose volume may not be mounted, and in your archive. If another survivor has it, ask for
        a new plan with that survivor in --from. Otherwise go on with the next step: that accepts the loss of the missing writes.
    # The step compare has shown that the source has both reported positions, so this reads on from the higher one.
    check-hidden-wal:
      on: others
      text: On {member}, check that its files have no further WAL or timeline, which a restart can hide.
      run: >-
        own=$(curl -fsS -m 10 $CURL_TLS {url}/patroni) && chosen=$(curl -fsS -m 10 $CURL_TLS {source.url}/patroni) &&
        highest() { echo "$1" | grep -oE "$2"'": *[0-9]+' | grep -oE '[0-9]+' | sort -n | tail -n 1; } &&
        at=$(highest "$own $chosen" location) && test -n "$at" &&
        last=$(ls "${DATA_DIR:?}/pg_wal/" | grep -E '^[0-9A-F]{24}$' | tail -n 1 | cut -c 1-8) &&
        test $((0x0$last)) -eq "$(highest "$chosen" timeline)" &&
        found=$(LC_ALL=C "$(sed 's,/postgres .*,,' "${DATA_DIR:?}/postmaster.opts")/pg_waldump" --path="$DATA_DIR/pg_wal"
        --timeline="$(highest "$own" timeline)" --start="$(printf %X/%X $((at >> 32)) $((at % 4294967296)))" --limit=1 2>&1 || true) &&
        { echo "$found" | grep -qE 'could not find (a valid record|file)' || { echo "$found"; false; }; }
      otherwise: >-
        If a WAL record (rmgr: ...) was printed, {member} may have writes that {source} lacks, so ask for a new plan with {member} in --from.
        If that plan stops too, or no record was printed, compare their WAL with pg_waldump, and go on only if {source} has the writes
        to keep.
    start-intact:
      on: survivors
      unless: in-group
      do: start
      text: Start Patroni on {member} if it is stopped.
    copy-replicas:
      on: survivors
      if: in-group
      text: >-
        On {member}, copy the data and any tablespaces. pg_basebackup needs the replication login (PGHOST, PGPORT, PGUSER and PGPASSWORD)
        of the local node. If you lack the time or room, you can skip this. You then cannot undo the plan, and any writes
        that the new primary lacks are lost for good.
      run: >-
        (mkdir -p "${BACKUP_DIR:?}" && copy=$(cd "$BACKUP_DIR" && pwd) && set -- && for link in "${DATA_DIR:?}"/pg_tblspc/*;
        do [ ! -L "$link" ] || set -- "$@" --tablespace-mapping="$(readlink "$link")=$copy/tablespace-$(basename "$link")"; done &&
        pg_basebackup --checkpoint=fast --pgdata="$copy/data" "$@")
      # Renaming an earlier copy would break its links to the tablespaces.
      otherwise: &not-copied >-
        The copy failed. If BACKUP_DIR has a copy from an earlier attempt, keep it, because it may have the only
        original data, and set BACKUP_DIR to a new directory. Correct any other error above, and repeat this step. Or skip it, at the risk
        that it names.
    copy-received:
      on: survivors
      if: in-group
      text: >-
        On {member}, add the WAL that it has received to that copy. pg_basebackup takes only what has been replayed. You can skip this too,
        and then have no copy of the writes that it has not replayed.
      run: >-
        from="${DATA_DIR:?}/pg_wal" to="${BACKUP_DIR:?}/data/pg_wal" && mkdir -p "$to" &&
        { errors=$(LC_ALL=C cp -aL "$from/." "$to" 2>&1) ||
        { test $? = 1 && ! echo "$errors" | grep -vE '/lost[+]found.?: Permission denied$'; }; }
      otherwise: >-
        The copy of the WAL is incomplete. Correct the error above, and repeat this step. Or skip it, at the risk that it names, but first
        make room if it has filled the disk of DATA_DIR.
    copy-stopped:
      on: survivors
      unless: in-group
      text: >-
        On {member}, copy the files. If PostgreSQL runs there, stop Patroni and PostgreSQL first.
        If you lack the time or room, you can skip this. You then cannot undo the plan, and any writes
        that the new primary lacks are lost for good.
      run: >-
        from="${DATA_DIR:?}" to="${BACKUP_DIR:?}/data" && mkdir -p "$BACKUP_DIR" && mkdir "$to" &&
        { errors=$(LC_ALL=C cp -aL "$from/." "$to" 2>&1) ||
        { test $? = 1 && ! echo "$errors" | grep -vE '/lost[+]found.?: Permission denied$'; } || { rm -rf "$to"; false; }; }
      otherwise: *not-copied
    fail-over:
      on: source
      text: >-
        On {member}, promote it, unless `patronictl list` already shows a leader. If that shows a node that this plan does not name, first
        stop that node and copy its data. The promotion ignores lag. It fails if the node has the tag
        nofailover or failover_priority 0, or cannot open a watchdog that it requires, so correct those first. A delayed replica replays
        all its WAL before it is promoted.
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
        [ ! -e "${DATA_DIR:?}" ] || [ -z "$(ls -A "$DATA_DIR/" 2>&1)" ] || mv "$DATA_DIR" "${DATA_DIR%/}.old-$(date +%s)"
      otherwise: >-
        DATA_DIR was not renamed. If it is a mount point, or its parent belongs to root, move everything in it elsewhere as root. Then repeat
        this step.
    # The shared step also speaks of voters.
    release:
      text: >-
        Check that `quorumwatch status` shows {cluster} healthy. Warnings about the restarts in this plan can take some minutes to clear.
        Enable what you disabled or held back, and take a new backup. Never start a node on data that this plan has set aside or fenced.
    start-node:
      do: start
      text: Start Patroni on {member}, with its name {name}.
    await-replica:
      at-source: true
      repeat: true
      text: On {source}, check that {member} streams before you continue.
      run: >-
        patronictl list --format tsv | awk -F'\t' -v name={name} '$2 == name' | grep -w streaming
