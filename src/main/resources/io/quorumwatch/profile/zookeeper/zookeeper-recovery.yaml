recovery:
  # A server that does not serve reports no zxid.
  data: {position: [zxid], name: zxid, never-falls: true, identity-is-id: true, scrapes-client-url: true}

  variables:
    DATA_DIR: the server's dataDir
    LOG_DIR: its dataLogDir, or else its dataDir
    CURL_TLS: curl's options for an AdminServer with TLS, such as --cacert FILE; otherwise leave it unset
    ID: the myid of {member}
    URL: the URL of the AdminServer of {member}

  plans:
    replace:
      summary: Start an empty server in place of {lost}, with the same id and address. The ensemble keeps serving.
      links: &guide {ZooKeeper's guide: "https://zookeeper.apache.org/doc/r3.9.5/zookeeperAdmin.html"}
      steps: [expect-alerts, hold, fence, add-lost, update-agent, release]
    # A majority of empty servers can elect one of them, which then overwrites the survivors. In a bare majority every vote is needed, so
    # the newest survivor wins.
    lost-majority:
      summary: Start just enough empty servers for a majority with {survivors}, and the others only after those serve.
      links: *guide
      by-election: true
      max-survivors: 2
      steps: [expect-alerts, hold, fence, stop-survivors, check-data, copy-data, copy-log, start-survivors, start-needed,
              await-needed, add-spare, update-agent, release]
    no-survivor:
      summary: Fence the old servers, build a new ensemble and restore the same snapshot on every server.
      links: {ZooKeeper's procedure: "https://zookeeper.apache.org/doc/r3.9.5/zookeeperSnapshotAndRestore.html"}

  steps:
    check-data:
      on: survivors
      text: On {member}, check that there is data. If this fails although DATA_DIR is right, ask for a plan with that server in --lost too.
      run: test "$(cat "${DATA_DIR:?}/version-2/currentEpoch")" -gt 0
    copy-log:
      on: survivors
      text: On {member}, copy the transaction log.
      run: cp -a "${LOG_DIR:?}/version-2" "${BACKUP_DIR:?}/log"
    start-needed: {for: needed, steps: [set-aside, allow-vote, start-empty]}
    await-needed: {for: needed, steps: [await-serving]}
    add-spare: {for: spare, steps: &add [set-aside, start-empty, await-serving]}
    add-lost: {for: lost, steps: *add}
    set-aside:
      text: On the host that replaces {member}, move any data aside, and give it the old id.
      run: >-
        (for dir in "${DATA_DIR:?}/version-2" "${LOG_DIR:?}/version-2"; do [ ! -e "$dir" ] || mv "$dir" "$dir.old-$(date +%s)" || exit;
        mkdir -p "$dir"; [ "$DATA_DIR" != "$LOG_DIR" ] || break; done) && echo {id} > "$DATA_DIR/myid"
    allow-vote:
      text: On {member}, let the server vote without data, even if zookeeper.db.autocreate is off.
      run: touch "${DATA_DIR:?}/initialize"
    start-empty:
      do: start
      text: Start {member} with the ensemble's configuration, at the address that server.{id} has in it. Start no other server yet.
    await-serving:
      repeat: true
      text: Check that {member} serves before you continue.
      run: >-
        curl -fsS -m 5 $CURL_TLS {url}/commands/srvr | grep -E '"server_state" *: *"(leader|follower|observer)"'
