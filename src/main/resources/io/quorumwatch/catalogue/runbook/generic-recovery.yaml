# Steps that the recovery plans of several profiles share. A changed step must pass a drill again; see the manual's fault lab.

recovery:
  variables:
    BACKUP_DIR: a new directory on that host that this user can write, outside the data directory, with room for a copy of the data
    ID: the id of {member}
    NAME: the name that the cluster uses for {member}
    ADDRESS: the address at which the peers of {member} connect to it
    URL: the client URL of {member}

  steps:
    hold:
      text: >-
        Hold back whatever starts or replaces {term:members} by itself, such as an autoscaling group, configuration management or a service
        manager's restarts.
    expect-alerts:
      text: >-
        Until the last step, Quorumwatch can report that the {term:members} in this plan have stopped, restarted or not joined.
        Ignore the steps in those messages, above all any to start a {term:member}. Do not ignore a report of two leaders, or an outage
        while {cluster} should serve.
    fence:
      on: lost
      do: stop
      text: >-
        Fence {member}: stop the service or any replacement that runs there, and disable its start at boot. If you cannot reach a host,
        power it off or cut it off from peers and clients. Keep any disk that is left.
    stop-survivors:
      on: survivors
      do: stop
      text: Stop {member}.
    # A log is often a link to another volume, so the copy follows links. Each volume can have a lost+found that only root can read, and cp
    # goes on after that error. An incomplete copy is removed, because it could fill the data's disk, or pass for a way back.
    copy-data:
      on: survivors
      text: >-
        On {member}, copy the data. If you lack the time or room, you can skip this. You then cannot undo the plan, and any data that it
        overwrites is lost for good.
      run: >-
        from="${DATA_DIR:?}" to="${BACKUP_DIR:?}/data" && mkdir -p "$BACKUP_DIR" && mkdir "$to" &&
        { errors=$(LC_ALL=C cp -aL "$from/." "$to" 2>&1) ||
        { test $? = 1 && ! echo "$errors" | grep -vE '/lost[+]found.?: Permission denied$'; } || { rm -rf "$to"; false; }; }
      otherwise: >-
        The copy failed. If BACKUP_DIR has subdirectories from an earlier attempt, rename and keep them, because they may have the only
        original data. Correct any other error above, and repeat this step. Or skip it, at the risk that it names.
    update-agent:
      text: >-
        If a replacement has a new address, put it in the agent's configuration now, unless discovery finds it, and reload the agent
        (SIGHUP). Until then the agent reports the old address as down.
    release:
      text: >-
        Check that `quorumwatch status` shows {cluster} healthy. Warnings about the restarts in this plan can take some minutes to clear.
        Enable what you disabled or held back, and take a new backup. Never start a {term:member} on data that this plan has set aside or
        fenced. The plan covers {members}: if the failures cost {cluster} any other voters, add them again.
    go-back:
      text: >-
        Only if you must undo this plan: first stop every {term:member}, the replacements too. Going back discards every write since the
        recovery, so move each {term:member}'s current data aside instead of deleting it. Then, on {survivors}, put each copy in BACKUP_DIR
        back where its step took it from, except for lost+found. If you skipped a copy, you can go back only if a step has renamed that data
        to NAME.old-TIME. Start no replacement on the data of the recovered {cluster}, which would overwrite the copies.

    # HashiCorp's Raft library, in Vault, Consul and Nomad.
    peers-json:
      steps: [expect-alerts, hold, fence, check-id, check-raft, before-stop, stop-survivors, copy-data, write-peers,
              start-survivors, await-leader, grow, update-agent, release]
    check-id:
      on: survivors
      text: On {member}, check that the id in this plan is its own.
      run: test "$(cat "${DATA_DIR:?}/node-id")" = {id}
      otherwise: >-
        The file node-id does not confirm the id of {member}. Check DATA_DIR, and that this is no empty replacement. Then go on, but put its
        own id, from that file or its configuration, into peers.json on every survivor.
    check-raft:
      on: survivors
      text: On {member}, check that its Raft log is there.
      run: test -s "${DATA_DIR:?}/{raft-directory}/raft.db" || ls "$DATA_DIR/{raft-directory}"/wal/*.wal
      otherwise: >-
        {member} has no Raft log in DATA_DIR. Correct that variable, or mount the volume that has the log, and repeat this step. If the log
        is gone for good, stop {member} and ask for a plan with it in --lost too.
    before-stop: {steps: []}
    write-peers:
      on: survivors
      text: On {member}, write the new member list. The next start commits every entry in the log, even of writes that had failed.
      run: test -s "${DATA_DIR:?}/{raft-directory}/{raft-file}" && printf '%s\n' {peers-json} > "$DATA_DIR/{raft-directory}/peers.json"
    start-survivors:
      on: survivors
      do: start
      text: Start {member}.
    await-leader:
      on: source
      repeat: true
      text: On {member}, check that there is a leader, and that the list has only {survivors}.
      run: "{client} operator raft list-peers | grep -w leader && {client} operator raft list-peers"
    replace-peers: {steps: [expect-alerts, hold, fence, remove-peers, grow, update-agent, release]}
    remove-peers: {for: lost, if: listed, steps: [remove-peer]}
    grow: {for: lost, steps: [set-aside, join, await-voter]}
    set-aside:
      text: On the host that replaces {member}, move any Raft data aside.
      run: >-
        [ ! -e "${DATA_DIR:?}/{raft-directory}" ] || mv "$DATA_DIR/{raft-directory}" "$DATA_DIR/{raft-directory}.old-$(date +%s)"
    join:
      do: start
      text: >-
        Start {member} with its name {name}, and let it join {survivors}. It must not have `bootstrap = true` or `bootstrap_expect = 1`,
        with which it would start a cluster of its own.
    await-voter:
      at-source: true
      repeat: true
      text: On {source}, check that {member} votes before you continue.
      run: >-
        {client} operator raft list-peers | awk -v name={name} '$1 == name' | grep -w true
