recovery:
  # A server that does not serve reports no zxid.
  data: {position: [zxid], name: zxid, never-falls: true, identity-is-id: true, scrapes-client-url: true}

  variables:
    DATA_DIR: the server's dataDir
    LOG_DIR: its dataLogDir, or else its dataDir
    CONFIG_FILE: its zoo.cfg, or the file that dynamicConfigFile names there
    CURL_TLS: curl's options for an AdminServer with TLS, such as --cacert FILE; otherwise leave it unset
    ID: the myid of {member}
    URL: the URL of the AdminServer of {member}

  plans:
    replace:
      summary: Start an empty server in place of {lost}, with the same id and address. The others keep running.
      links: &guide {ZooKeeper's guide: "https://zookeeper.apache.org/doc/r3.9.5/zookeeperAdmin.html"}
      preconditions: {voters: member-list}
      steps: [expect-alerts, hold, fence, add-lost, update-agent, release]
    # A majority of empty servers can elect one of them, which then overwrites the survivors. In a bare majority every vote is needed, so
    # the newest survivor wins.
    lost-majority:
      summary: >-
        Start just enough empty servers for a majority with {survivors}, and the others only after those serve.
        If every survivor has missed writes, expect the page `zxid-regressed`, and go on.
      links: *guide
      by-election: true
      max-survivors: 2
      preconditions: {voters: check-voters, data: check-log}
      steps: [check-voters, expect-alerts, hold, fence, stop-survivors, check-data, check-log, copy-data, copy-log, start-survivors,
              start-needed, await-needed, add-spare, update-agent, release, go-back]
    no-survivor:
      summary: >-
        Fence the old servers, build a new ensemble and restore the same snapshot on every server.
        Expect the page `zxid-regressed` once the new ensemble has a leader, and go on.
      links: {ZooKeeper's procedure: "https://zookeeper.apache.org/doc/r3.9.5/zookeeperSnapshotAndRestore.html"}

  steps:
    check-voters:
      on: survivors
      text: On {member}, check that it votes, and that the ensemble has {voters} voters of equal weight.
      run: >-
        voters=$(grep -E '^ *server[.][0-9]+ *=' "${CONFIG_FILE:?}" | grep -vi ':observer') &&
        test "$(echo "$voters" | wc -l)" -eq {voters} && echo "$voters" | grep -E "^ *server[.]$(tr -cd 0-9 < "${DATA_DIR:?}/myid") *=" &&
        ! grep -iE '^ *(group[.]|weight[.]|peerType *= *observer)' "$CONFIG_FILE"
      otherwise: >-
        If a file was not found, correct the variables. Otherwise {member} is an observer, or the ensemble has other voters than this plan
        assumes. Start no empty server, because empty voters could elect a leader that overwrites {member}. Copy its DATA_DIR and LOG_DIR,
        and follow the link.
    check-data:
      on: survivors
      text: On {member}, check that there is data. If this fails although DATA_DIR is right, ask for a plan with that server in --lost too.
      run: test "$(cat "${DATA_DIR:?}/version-2/currentEpoch")" -gt 0
    # A file is named after its first transaction, or a snapshot after its last. In a log, a transaction's zxid is followed by its time in
    # milliseconds. A zxid whose counter is 0 only starts an epoch, and is in no log.
    check-log:
      on: survivors
      text: On {member}, check that its transaction log is there, and has what the agent saw on it.
      run: >-
        zxid={position}; newest() { ls "$1/version-2" | sed -n "s/^$2[.]\([0-9a-f]*\).*/\1/p" |
        while read -r hex; do echo $((0x$hex)); done | sort -n | tail -n 1; };
        log=$(newest "${LOG_DIR:?}" log) && snapshot=$(newest "${DATA_DIR:?}" snapshot) && test -n "$log" &&
        { test $((log >= zxid || ${snapshot:-0} >= zxid || zxid % 4294967296 == 0)) = 1 ||
        od -An -v -tx1 "$LOG_DIR/version-2/log.$(printf %x "$log")" | tr -d ' \n' | grep -q "$(printf %016x "$zxid")00000[1-3]"; }
      otherwise: >-
        {member} has no transaction log in LOG_DIR, or its files lack transactions that the agent saw on it. Look for version-2/log.* on
        the volume of its dataLogDir, which may not be mounted, and then repeat this step. If the log is gone for good, go on with the next
        step: that accepts the loss of the transactions that no survivor's files have.
    copy-log:
      on: survivors
      text: >-
        On {member}, copy the transaction log. If you lack the time or room, you can skip this. You then cannot undo the plan, and any
        transactions that it overwrites are lost for good.
      run: >-
        from="${LOG_DIR:?}/version-2" to="${BACKUP_DIR:?}/log" && mkdir -p "$BACKUP_DIR" && mkdir "$to" &&
        { errors=$(LC_ALL=C cp -aL "$from/." "$to" 2>&1) ||
        { test $? = 1 && ! echo "$errors" | grep -vE '/lost[+]found.?: Permission denied$'; } || { rm -rf "$to"; false; }; }
      otherwise: >-
        The copy failed. If BACKUP_DIR/log is from an earlier attempt, rename and keep it. Correct any other error above, and repeat this
        step. Or skip it, at the risk that it names.
    start-needed: {for: needed, steps: [set-aside, allow-vote, start-empty]}
    await-needed: {for: needed, steps: [await-serving]}
    add-spare: {for: spare, steps: &add [set-aside, start-empty, await-serving]}
    add-lost: {for: lost, steps: *add}
    # The file myid often belongs to root.
    set-aside:
      text: On the host that replaces {member}, move any data aside, and give it the old id.
      run: >-
        (for dir in "${DATA_DIR:?}/version-2" "${LOG_DIR:?}/version-2"; do [ ! -e "$dir" ] || mv "$dir" "$dir.old-$(date +%s)" || exit;
        mkdir -p "$dir"; [ "$DATA_DIR" != "$LOG_DIR" ] || break; done) &&
        { grep -qsx {id} "$DATA_DIR/myid" || echo {id} > "$DATA_DIR/myid"; }
      otherwise: Correct the error above, and repeat this step. If this user may not write the file myid, put {id} into it as root.
    allow-vote:
      text: On {member}, let the server vote without data, even if zookeeper.db.autocreate is off.
      run: touch "${LOG_DIR:?}/initialize"
    start-empty:
      do: start
      text: Start {member} with the ensemble's configuration, at the address that server.{id} has in it. Start no other server yet.
    await-serving:
      repeat: true
      text: Check that {member} serves before you continue.
      run: >-
        curl -fsS -m 5 $CURL_TLS {url}/commands/srvr | grep -E '"server_state" *: *"(leader|follower|observer)"'
