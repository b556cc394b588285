recovery:
  # The revision, unlike the indexes, continues after a restore.
  data: {position: [revision, applied-index], name: revision, unit: revisions, identity-is-id: true, opaque-identity: true}

  variables:
    DATA_DIR: the member's --data-dir
    WAL_DIR: its --wal-dir, or else $DATA_DIR/member/wal
    SNAPSHOT: the newest backup, a file from `etcdctl snapshot save`
    ID: the id of {member} in `etcdctl member list`
    NAME: the --name of {member}
    ADDRESS: the peer URL of {member}

  plans:
    replace:
      summary: Remove {lost}, and add a replacement with the same name and peer URL. The others keep running.
      links:
        etcd's procedure: https://etcd.io/docs/v3.5/op-guide/runtime-configuration/
        <<: &distributions
          With kubeadm, use instead: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
          With k3s, use instead: https://docs.k3s.io/cli/etcd-snapshot
      untested: &untested
        learner: >-
          The commands are not tested with a learner, and etcd admits only one by default. While there is a leader, promote or remove the
          learner, and then ask again. Otherwise follow the link, and note that a learner can have the newest data.
        several-addresses: &several-urls The commands are not tested with a member that has several peer URLs, so follow the link.
      preconditions: {voters: remove-members, addresses: remove-members}
      steps: [client, expect-alerts, hold, fence, back-up, remove-members, add-lost, check, update-agent, release]
    # A restore writes a new member list, so it relies on neither the old votes nor the old addresses.
    lost-majority:
      summary: Restore the data of {source} as a new cluster of one member, and then add the others.
      links: &restore-links
        etcd's procedure: https://etcd.io/docs/v3.5/op-guide/recovery/
        <<: *distributions
      untested: *untested
      preconditions: {data: check-files}
      steps:
        [client, v2-keys, check-files, expect-alerts, hold, fence, replay-silent, compare-running, take-snapshot, stop-survivors, compare-stopped,
         copy-data, copy-wal, restore-source, install, start-source, await-source, expect-new-history, add-rest, check, restart-clients,
         update-agent, release, go-back]
    find-newest:
      summary: Find out which survivor has the newest data.
      links: *restore-links
      untested: *untested
      preconditions: {data: show-revision}
      steps: [expect-alerts, hold, fence, replay-silent, stop-survivors, show-revision, choose]
    no-survivor:
      summary: Restore a backup on {source} as a new cluster of one member, and then add the others.
      links: *restore-links
      untested: {several-addresses: *several-urls}
      preconditions: {data: restore-backup}
      steps:
        [client, v2-keys, expect-alerts, hold, fence, restore-backup, install, start-source, await-source, expect-new-history,
         add-rest, check, restart-clients, update-agent, release]

  steps:
    client:
      text: >-
        Give etcdctl its certificates or login on each host (ETCDCTL_CACERT, ETCDCTL_CERT, ETCDCTL_KEY, ETCDCTL_USER). Use etcdctl and
        etcdutl of the servers' version. A restore needs etcdutl 3.5.10 or later, also for older servers.
    v2-keys:
      text: >-
        Check whether the members run with --enable-v2, as etcd 3.4 and 3.5 can. A restore keeps no v2 keys, so export any that you need
        from /v2/keys before you stop a survivor.
    check-files:
      on: survivors
      text: On {member}, check that DATA_DIR has its database, and WAL_DIR its log.
      run: test -s "${DATA_DIR:?}/member/snap/db" && ls "${WAL_DIR:?}" | grep '[.]wal$'
      otherwise: >-
        The database or the WAL of {member} is missing. Correct the variables, or mount the volume, and repeat this step. If only the WAL is
        gone, keep {member} stopped and follow the link. If the database is gone, stop {member} and ask for a new plan with it in --lost.
    expect-new-history:
      text: >-
        Expect the page `history-lost`, which says that the cluster came back without committed entries. A restore starts the Raft index
        again even if it loses nothing, so ignore its step and go on. `quorumwatch status` shows it for up to 15 minutes.
    compare-running: {for: source, if: leader-changes, steps: [compare-endpoints]}
    compare-endpoints:
      on: others
      if: leader-changes
      at-source: true
      text: On {source}, check that {member} is not ahead of it.
      run: >-
        revision() { ETCDCTL_ENDPOINTS=$1 etcdctl endpoint status --write-out=fields | sed -n 's/^"Revision" : //p'; };
        test "$(revision {url})" -le "$(revision {source.url})"
      otherwise: >-
        {member} is ahead of {source}, or one of them did not respond. Ask for a new plan with every survivor in --intact and the newest in
        --from, which compares their files.
    # Where either member serves no clients, only the files can be compared.
    compare-stopped: {steps: [compare-silent-others, compare-silent-source]}
    compare-silent-others: {for: others, unless: leader-changes, steps: &compare [read-revision, compare-revision]}
    compare-silent-source: {for: source, unless: leader-changes, steps: [compare-responding-others]}
    compare-responding-others: {for: others, if: leader-changes, steps: *compare}
    read-revision:
      at-source: true
      text: On {source}, read the revision. Paste the line that this prints into the shell on {member}.
      run: >-
        etcdutl snapshot status "${DATA_DIR:?}/member/snap/db" | awk -F', ' '{ print "export SOURCE_REVISION=" $2 }' | grep .
      otherwise: The database of {source} cannot be read. Check DATA_DIR. If it is damaged, ask for a new plan with {source} in --lost.
    compare-revision:
      text: On {member}, check that it is not ahead of {source}.
      run: >-
        test "$(etcdutl snapshot status "${DATA_DIR:?}/member/snap/db" | awk -F', ' '{ print $2 }')" -le "${SOURCE_REVISION:?}"
      otherwise: >-
        Correct any error above, and repeat this step. Without one, {member} is ahead of {source}: ask for a new plan with every survivor
        in --intact and {member} in --from.
    back-up:
      on: source
      text: >-
        On {member}, take a backup. If you lack the time or room, you can skip this. Should the other members lose their data too, you then
        have only your earlier backups. In any case, take any --force-new-cluster out of its settings, or its next start removes the others.
      run: &save mkdir -p "${BACKUP_DIR:?}" && ETCDCTL_ENDPOINTS={url} etcdctl snapshot save "$BACKUP_DIR/snapshot.db"
    # etcd serves clients only once it has had a leader.
    take-snapshot:
      on: source
      if: leader-changes
      text: >-
        On {member}, take a snapshot while it still runs. If this fails, as it does with a password login, ask for the plan again with
        `--intact {member}`, which uses its files.
      run: *save
    replay-silent:
      on: survivors
      unless: leader-changes
      do: start
      text: >-
        On {member}, start etcd if it is stopped, and wait until its log shows that it is holding elections. It serves no clients, but has then
        applied its WAL, except perhaps the last moment before a crash.
    # The command is that of the shared step. Only restore-files reads a copy.
    copy-data: {steps: [copy-data--responding, copy-data--silent-others, copy-data--silent-source]}
    copy-data--responding: &copy
      on: survivors
      if: leader-changes
      text: >-
        On {member}, copy the data. If you lack the time or room, you can skip this. The directories that a later step renames to
        NAME.old-TIME are then your only way back.
      run: >-
        from="${DATA_DIR:?}" to="${BACKUP_DIR:?}/data" && mkdir -p "$BACKUP_DIR" && mkdir "$to" &&
        { errors=$(LC_ALL=C cp -aL "$from/." "$to" 2>&1) ||
        { test $? = 1 && ! echo "$errors" | grep -vE '/lost[+]found.?: Permission denied$'; } || { rm -rf "$to"; false; }; }
      # A new BACKUP_DIR would lack the snapshot.
      otherwise: >-
        The copy failed. If BACKUP_DIR has subdirectories from an earlier attempt, rename and keep them, because they may have the only
        original data. Correct any other error above, and repeat this step. Or skip it, at the risk that it names.
    copy-data--silent-others: {<<: *copy, on: others, if: [], unless: leader-changes}
    copy-data--silent-source:
      <<: *copy
      on: source
      if: []
      unless: leader-changes
      text: On {member}, copy the data. The restore reads this copy.
      otherwise: >-
        The copy failed. If BACKUP_DIR has subdirectories from an earlier attempt, rename and keep them, because they may have the only
        original data. Correct any other error above, and repeat this step.
    copy-wal:
      on: survivors
      text: On {member}, copy the WAL. You can skip this, but going back then depends on the WAL that a later step renames.
      run: >-
        from="${WAL_DIR:?}" to="${BACKUP_DIR:?}/wal" && mkdir -p "$BACKUP_DIR" && mkdir "$to" &&
        { errors=$(LC_ALL=C cp -aL "$from/." "$to" 2>&1) ||
        { test $? = 1 && ! echo "$errors" | grep -vE '/lost[+]found.?: Permission denied$'; } || { rm -rf "$to"; false; }; }
      otherwise: >-
        The copy failed. If BACKUP_DIR/wal is from an earlier attempt, rename and keep it. Correct any other error above, and repeat this
        step. Or skip it, at the risk that it names.
    show-revision:
      on: survivors
      text: On {member}, note the revision.
      run: etcdutl snapshot status --write-out=table "${DATA_DIR:?}/member/snap/db"
    choose:
      text: Run the same `quorumwatch recover` again. Name every survivor in --intact, and the one with the highest revision in --from.
    restore-source: {for: source, steps: [restore-snapshot, restore-files]}
    restore-snapshot:
      if: leader-changes
      text: &restore-text On {member}, build the new cluster's data. The higher revision makes watchers reload.
      run: >-
        etcdutl snapshot restore "${BACKUP_DIR:?}/snapshot.db" --data-dir "${DATA_DIR:?}/restored" --name={name}
        --initial-cluster={name}={address} --initial-advertise-peer-urls={address} --initial-cluster-token="recovered-$(date +%s)"
        --bump-revision 1000000000 --mark-compacted
    restore-files:
      unless: leader-changes
      text: *restore-text
      run: >-
        etcdutl snapshot restore "${BACKUP_DIR:?}/data/member/snap/db" --skip-hash-check --data-dir "${DATA_DIR:?}/restored" --name={name}
        --initial-cluster={name}={address} --initial-advertise-peer-urls={address} --initial-cluster-token="recovered-$(date +%s)"
        --bump-revision 1000000000 --mark-compacted
    restore-backup:
      on: source
      text: *restore-text
      run: >-
        etcdutl snapshot restore "${SNAPSHOT:?}" --data-dir "${DATA_DIR:?}/restored" --name={name}
        --initial-cluster={name}={address} --initial-advertise-peer-urls={address} --initial-cluster-token="recovered-$(date +%s)"
        --bump-revision 1000000000 --mark-compacted
    install: {for: source, steps: [set-aside, move-restored]}
    set-aside:
      text: On the host of {member}, move any old data and WAL aside.
      run: >-
        (for dir in "${WAL_DIR:?}" "${DATA_DIR:?}/member"; do [ ! -e "$dir" ] || mv "$dir" "${dir%/}.old-$(date +%s)" || exit; done)
      otherwise: >-
        Correct the error above, and repeat this step. If WAL_DIR cannot be renamed, as when it is a mount point, leave it there. Set WAL_DIR
        and the --wal-dir of {member} to a new path that this user can create, outside DATA_DIR/member.
    move-restored:
      text: On {member}, move the new data into place.
      run: >-
        mv "${DATA_DIR:?}/restored/member" "$DATA_DIR/" && rmdir "$DATA_DIR/restored" &&
        { [ -e "${WAL_DIR:?}" ] || mv "$DATA_DIR/member/wal" "$WAL_DIR"; }
    start-source:
      on: source
      do: start
      text: Start {member} with its usual settings. First take any --force-new-cluster out of them.
    await-source:
      on: source
      repeat: true
      text: >-
        Check that {member} serves. Clients can use the cluster from here on. If the check names an alarm, remove its cause and run
        `etcdctl alarm disarm`.
      run: ETCDCTL_ENDPOINTS={url} etcdctl endpoint health
    remove-members: {for: lost, if: listed, steps: [remove-member]}
    remove-member:
      at-source: true
      text: On {source}, remove {member} if the member list still has its old id and peer URL, and no learner.
      run: >-
        export ETCDCTL_ENDPOINTS={source.url}; etcdctl member list |
        awk -F', ' -v id={id} -v url={address} '{ print } $1 == id && $4 == url { old = 1 } $6 == "true" { learner = 1 } END { exit !old || learner }' &&
        etcdctl member remove {id}
      otherwise: >-
        {member} was not removed. If the list has it with another id or URL, it has been replaced: give the agent its current address.
        If the list lacks it, go on. Otherwise promote or remove any learner, correct any error above, and repeat this step.
    # A new voter that fails to start can cost the quorum, and a learner cannot.
    add-lost: {for: lost, steps: &add [add-learner, set-aside, start-learner, promote]}
    add-rest: {for: rest, steps: *add}
    add-learner:
      at-source: true
      repeat: true
      text: On {source}, add {member} as a learner. If its new host has another peer URL, use that here and when you promote it.
      run: ETCDCTL_ENDPOINTS={source.url} etcdctl member add --learner --peer-urls={address} -- {name}
    start-learner:
      do: start
      text: >-
        Take any --force-new-cluster (ETCD_FORCE_NEW_CLUSTER) out of the settings of {member}, or a restart would split it off. Then start it
        with the ETCD_INITIAL_CLUSTER and ETCD_INITIAL_CLUSTER_STATE that were printed, in place of its own.
    promote:
      at-source: true
      repeat: true
      text: On {source}, make {member} a voter. If authentication fails, use the leader's client URL.
      run: >-
        (export ETCDCTL_ENDPOINTS={source.url};
        etcdctl member promote "$(etcdctl member list | awk -F', ' -v url={address} '$4 == url { print $1 }')")
    check:
      at-source: true
      repeat: true
      text: On {source}, check that every member serves.
      run: ETCDCTL_ENDPOINTS={source.url} etcdctl endpoint health --cluster
    restart-clients:
      text: Restart clients that cache what they read, such as Kubernetes' API servers, controllers and kubelets.
