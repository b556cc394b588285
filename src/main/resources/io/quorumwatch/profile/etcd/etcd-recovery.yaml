recovery:
  # The revision, unlike the indexes, continues after a restore.
  data: {position: [revision, applied-index], name: revision, unit: revisions, identity-is-id: true}

  variables:
    DATA_DIR: the member's --data-dir
    WAL_DIR: its --wal-dir, or else $DATA_DIR/member/wal
    SNAPSHOT: the newest backup, a file from `etcdctl snapshot save`
    ID: the id of {member} in `etcdctl member list`
    NAME: the --name of {member}
    ADDRESS: the peer URL of {member}

  plans:
    replace:
      summary: Remove {lost}, and add a replacement with the same name and peer URL. The cluster keeps serving.
      links:
        etcd's procedure: https://etcd.io/docs/v3.5/op-guide/runtime-configuration/
        <<: &distributions
          With kubeadm, use instead: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/
          With k3s, use instead: https://docs.k3s.io/cli/etcd-snapshot
      steps: [client, hold, fence, back-up, remove-members, add-lost, check, release]
    lost-majority:
      summary: Restore the data of {source} as a new cluster of one member, and then add the others.
      links: &restore-links
        etcd's procedure: https://etcd.io/docs/v3.5/op-guide/recovery/
        <<: *distributions
      steps:
        [client, hold, fence, replay-silent, take-snapshot, stop-survivors, copy-data, copy-wal, restore-source, install, start-source,
         await-source, add-rest, check, restart-clients, release]
    find-newest:
      summary: Find out which survivor has the newest data.
      links: *restore-links
      steps: [hold, fence, replay-silent, stop-survivors, show-revision, choose]
    no-survivor:
      summary: Restore a backup on {source} as a new cluster of one member, and then add the others.
      links: *restore-links
      steps: [client, hold, fence, restore-backup, install, start-source, await-source, add-rest, check, restart-clients, release]

  steps:
    client:
      text: >-
        Give etcdctl its certificates or login on each host (ETCDCTL_CACERT, ETCDCTL_CERT, ETCDCTL_KEY, ETCDCTL_USER). A restore needs
        etcdutl 3.5.10 or later.
    back-up:
      on: source
      text: On {member}, take a backup.
      run: &save mkdir -p "${BACKUP_DIR:?}" && ETCDCTL_ENDPOINTS={url} etcdctl snapshot save "$BACKUP_DIR/snapshot.db"
    # etcd serves clients only once it has had a leader, and a learner gives no snapshot.
    take-snapshot:
      on: source
      if: leader-changes
      unless: learner
      text: >-
        On {member}, take a snapshot while it still runs. If this fails, as it does with a password login, ask for the plan again with
        `--intact {member}`, which uses its files.
      run: *save
    replay-silent:
      on: survivors
      unless: leader-changes
      do: start
      text: >-
        Start {member} if it is stopped, and wait until its log shows that it is holding elections. It serves no clients, but has then
        applied its WAL, except perhaps the last moment before a crash.
    copy-wal:
      on: survivors
      text: On {member}, copy the WAL.
      run: cp -a "${WAL_DIR:?}" "${BACKUP_DIR:?}/wal"
    show-revision:
      on: survivors
      text: On {member}, note the revision.
      run: etcdutl snapshot status --write-out=table "${DATA_DIR:?}/member/snap/db"
    choose:
      text: Run the same `quorumwatch recover` again. Name every survivor in --intact, and the one with the highest revision in --from.
    restore-source: {for: source, steps: [restore-snapshot, restore-files, restore-learner]}
    restore-snapshot:
      if: leader-changes
      unless: learner
      text: &restore-text On {member}, build the new cluster's data. The higher revision makes watchers reload.
      run: >-
        etcdutl snapshot restore "${BACKUP_DIR:?}/snapshot.db" --data-dir "${DATA_DIR:?}/restored" --name={name}
        --initial-cluster={name}={address} --initial-advertise-peer-urls={address} --initial-cluster-token="recovered-$(date +%s)"
        --bump-revision 1000000000 --mark-compacted
    restore-files: &restore-files
      unless: leader-changes
      text: *restore-text
      run: >-
        etcdutl snapshot restore "${BACKUP_DIR:?}/data/member/snap/db" --skip-hash-check --data-dir "${DATA_DIR:?}/restored" --name={name}
        --initial-cluster={name}={address} --initial-advertise-peer-urls={address} --initial-cluster-token="recovered-$(date +%s)"
        --bump-revision 1000000000 --mark-compacted
    restore-learner: {if: [leader-changes, learner], steps: [restore-learner-files]}
    restore-learner-files: {<<: *restore-files, unless: []}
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
    move-restored:
      text: On {member}, move the new data into place.
      run: >-
        mv "${DATA_DIR:?}/restored/member" "$DATA_DIR/" && rmdir "$DATA_DIR/restored" &&
        { [ -e "${WAL_DIR:?}" ] || mv "$DATA_DIR/member/wal" "$WAL_DIR"; }
    start-source:
      on: source
      do: start
      text: Start {member} with its usual settings.
    await-source:
      on: source
      repeat: true
      text: Check that {member} serves. Clients can use the cluster from here on.
      run: ETCDCTL_ENDPOINTS={url} etcdctl endpoint health
    remove-members: {for: lost, if: listed, steps: [remove-member]}
    remove-member:
      at-source: true
      text: On {source}, remove {member} by its id.
      run: ETCDCTL_ENDPOINTS={source.url} etcdctl member remove {id}
    # A new voter that fails to start can cost the quorum, and a learner cannot.
    add-lost: {for: lost, steps: &add [add-learner, set-aside, start-learner, promote]}
    add-rest: {for: rest, steps: *add}
    add-learner:
      at-source: true
      repeat: true
      text: On {source}, add {member} as a learner. If its new host has another peer URL, use that here and when you promote it.
      run: ETCDCTL_ENDPOINTS={source.url} etcdctl member add {name} --learner --peer-urls={address}
    start-learner:
      do: start
      text: Start {member} with the ETCD_INITIAL_CLUSTER and ETCD_INITIAL_CLUSTER_STATE that were printed, in place of its own.
    promote:
      at-source: true
      repeat: true
      text: On {source}, make {member} a voter.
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
