# The etcdctl commands expect ETCDCTL_ENDPOINTS to name one voter, with the usual TLS and authentication variables.
# A member's data is moved only after the membership change has succeeded, so a refused change leaves it able to start again.

restarts: none

diagnoses:
  - io.quorumwatch.profile.etcd.OwnClusterDiagnosis
  - io.quorumwatch.profile.etcd.IdleLearnerDiagnosis
  - io.quorumwatch.profile.etcd.JoinDiagnosis
  - io.quorumwatch.profile.etcd.CrashLoopDiagnosis
  - io.quorumwatch.profile.etcd.PeerCertificateDiagnosis

symptoms:
  connectivity: {conditions: [link-heartbeats-missing]}
  progress: {conditions: [grpc-requests-failing, grpc-error-rate-high, grpc-requests-slow]}

causes:
  data-corrupted:
    summary: etcd's consistency check failed. The CORRUPT alarm blocks writes until it is disarmed.
    when: [corruption-alarm]
    explains: [member-not-serving, revision-diverged, no-serving-member, proposals-failing, grpc-requests-failing, grpc-error-rate-high]
    data-at-risk: true
    before: member-stopped
    remedy:
      - if: [member.corruption-alarm, healthy-majority]
        brief: &data-corrupted-brief >-
          Keep every member's data, and compare their hashes as the full procedure shows. Do not disarm the alarm until they agree.
        intro: Find the member whose data differs, and replace it.
        backup: &backup >-
          Point etcdctl at {detail.healthy_member} and take a backup with `etcdctl snapshot save backup-$(date +%s).db`.
        destructive:
          # Without --rev, each member hashes its own latest revision, so healthy members differ while clients write. The highest revision
          # is used because the lowest would hide a member that lacks only the last writes.
          - &compare >-
            Compare the voters' hashes at one revision with
            `etcdctl endpoint hashkv --cluster --rev=$(etcdctl endpoint status --cluster -w fields | sed -n 's/^"Revision" : //p' | sort -n | tail -n 1)`.
            Run it twice, because a compaction in progress also changes a hash. A learner returns an error; a voter that keeps reporting a
            "future revision" lacks writes. If the revision "has been compacted" and no client writes, omit --rev.
          - &replace >-
            If only {member} differs and every other voter responds, replace it: stop it and run
            `etcdctl member remove {detail.identity} && etcdctl member add ETCD_NAME --peer-urls=PEER_URL`.
          - &rejoin >-
            If only member add fails, repeat it alone. Once it has succeeded, move the member's data directory aside, and its --wal-dir if it
            has one. Start it with an empty data directory and the printed settings.
          - &disarm-corrupt Run `etcdctl alarm disarm`, which clears every alarm, only when all voters return the same hash.
        action: {inspect: data, of: voters}
        then: [{run: backup, of: none}, {run: replace-member, loses-writes: true}, {restart: member}, {run: disarm}]
      - brief: *data-corrupted-brief
        step: [&keep-copies Keep a copy of every member's data directory., *compare, *disarm-corrupt]
        action: {inspect: data, of: voters}
        then: {run: disarm}
  revision-diverged:
    summary: Members have different revisions at the same applied index, so they hold different data.
    when: [revision-diverged]
    data-at-risk: true
    remedy:
      - if: [member.revision-diverged, healthy-majority]
        brief: &revision-diverged-brief Keep every member's data, and compare their hashes as the full procedure shows.
        intro: Confirm that only {member} differs, and replace it.
        backup: *backup
        destructive: [*compare, *replace, *rejoin]
        action: {inspect: data, of: voters}
        then: [{run: backup, of: none}, {run: replace-member, loses-writes: true}, {restart: member}]
      - brief: *revision-diverged-brief
        step: [*keep-copies, *compare, "No healthy majority is confirmed, so any member may hold the only correct copy."]
        action: {inspect: data, of: voters}
  database-full:
    summary: The database reached its quota. The NOSPACE alarm blocks writes until it is disarmed.
    when: [database-full]
    explains: [member-not-serving, database-quota-low, no-serving-member, proposals-failing, grpc-requests-failing, grpc-error-rate-high]
    data-at-risk: true
    before: member-stopped
    remedy:
      - if: [corruption-alarm]
        step: &do-not-disarm >-
          Do not disarm the NOSPACE alarm yet: the members' data may differ, and etcdctl clears every alarm at once, including CORRUPT.
          Repair the data first.
        action: {inspect: data, of: voters}
      - if: [revision-diverged]
        step: *do-not-disarm
        action: {inspect: data, of: voters}
      - if: [detail.has_room=true]
        brief: >-
          Disarm the NOSPACE alarm, now that the database has room: `alarms=$(etcdctl alarm list) && ! echo "$alarms" | grep CORRUPT &&
          etcdctl alarm disarm`.
        step:
          - The database is below its quota again, but the NOSPACE alarm is still armed.
          # The command checks for itself: the agent may be unable to list alarms, and CORRUPT can be raised after this text was sent.
          - &disarm >-
            Disarming clears every alarm, so use this command, which refuses while CORRUPT is armed:
            `alarms=$(etcdctl alarm list) && ! echo "$alarms" | grep CORRUPT && etcdctl alarm disarm`.
        action: {run: disarm}
      - if: [detail.unchecked]
        brief: >-
          Check the database size and quota of {detail.unchecked}, which the agent cannot read. Once every member has room or is stopped,
          disarm the alarm as the full procedure shows.
        step:
          - >-
            The agent has no current reading of {detail.unchecked}. Compare the size of member/snap/db there with --quota-backend-bytes, and
            raise a quota that is too low. Disarm the NOSPACE alarm once every member has room or is stopped.
          - *disarm
        action: {inspect: data, of: voters}
        then: {run: disarm}
      - if: [database-full]
        unless: &data-in-doubt [corruption-alarm, revision-diverged, quorum-lost, leader-absent]
        # The alarm can name a member that has room, so the step leaves the names to the title.
        brief: >-
          If a full member has a lower quota than its peers, raise it. Otherwise stop any client that is filling the database, and free space
          with the full procedure, which discards old revisions.
        intro: >-
          If --quota-backend-bytes is lower on a full member than on its peers, raise it and disarm the alarm. Otherwise free space in
          the database first.
        backup: &snapshot >-
          Point etcdctl at one voter and take a backup, outside etcd's volume, with `etcdctl snapshot save backup-$(date +%s).db`.
        destructive:
          - &compact >-
            Discard old revisions with
            `etcdctl --command-timeout=10m compact --physical $(etcdctl endpoint status -w fields | sed -n '/^"Revision" : /{s///p;q;}')`;
            the error "required revision has been compacted" is harmless.
          - &check-space >-
            Defragmenting writes a second copy of the data, and a full disk can crash the member: first check with `df -h DATA_DIR` that
            every member has more free space than its database uses.
          # defrag --cluster continues after a failure. The check is a linearizable read, because endpoint health fails during NOSPACE.
          - &defragment >-
            This command defragments the voters one at a time, each only when all of them serve reads:
            `(members=$(etcdctl member list) && ! echo "$members" | grep 'unstarted.*false$' || exit 1;
            voters=$(echo "$members" | sed -n 's/.*, \([^, ]*\)[^ ]*, false$/\1/p');
            serving() { for v in $voters; do ETCDCTL_ENDPOINTS=$v etcdctl get health || exit; done; };
            for url in $voters; do serving; ETCDCTL_ENDPOINTS=$url etcdctl --command-timeout=10m defrag || exit; done; serving)`.
            The leader's turn can cause an election. If the command stops, repair the member that failed before you run it again.
            A learner cannot be defragmented while it runs, and raises NOSPACE when it is full: stop it, run
            `etcdutl defrag --data-dir DATA_DIR` (etcdctl in 3.4) and start it again.
          - *disarm
          - - If this frees too little, the quota is too small.
            - &raise-quota >-
              Raise --quota-backend-bytes if the disks have room. Apply it to one member at a time, each only when
              `etcdctl get health` succeeds on all other voters (https://etcd.io/docs/v3.5/op-guide/maintenance/).
            - Then disarm again.
        action: {repair: clients, of: none}
        then: [{run: backup}, {run: compact}, {run: defragment, of: voters}, {run: disarm}, {run: raise-quota, of: voters}, {restart: voters}]
      - brief: "Check that the disks have room (`df`), then raise the quota as the full procedure shows."
        step: [*raise-quota, *disarm]
        action: {inspect: disk, of: voters}
        then: [{run: raise-quota, of: voters}, {restart: voters}, {run: disarm}]
  database-quota-low:
    summary: The database is close to its quota.
    when: [database-quota-low]
    data-at-risk: true
    remedy:
      - if: [database-quota-low]
        unless: *data-in-doubt
        brief: >-
          If {member} has a lower quota than its peers, raise it. Otherwise stop any client that is filling the database, and free space with
          the full procedure, which discards old revisions.
        intro: Free space in the database before it is full.
        backup: *snapshot
        destructive: [*compact, *check-space, *defragment, ["If this frees too little, the quota is too small.", *raise-quota]]
        action: {repair: clients, of: none}
        then: [{run: backup}, {run: compact}, {run: defragment, of: voters}, {run: raise-quota, of: voters}, {restart: voters}]
      - step: Check the database sizes with `etcdctl endpoint status --cluster -w table`, and raise --quota-backend-bytes if they are expected.
        action: {inspect: data, of: voters}
  history-lost:
    remedy:
      - if: [history-lost]
        brief: Unless you restored it on purpose, stop the clients that write and copy every member's data directory, old and new.
        backup: Unless you restored it on purpose, stop the clients that write and copy every member's data directory, old and new.
        destructive: >-
          On {host}, check that --data-dir is the original directory and is mounted (`findmnt`), and start all members on their original
          directories, which needs no approval. Only if those are gone, stop all members and restore a backup as
          `quorumwatch recover {cluster} --lost MEMBERS` prints.
        action: [{run: pause-writes, of: none}, {run: backup, of: voters}]
        then: [{inspect: [disk, data], of: voters}, {run: restore, of: voters, loses-writes: true}, {restart: voters}]
      - step: Check that each member's --data-dir is the original directory and is mounted (`findmnt`).
        action: {inspect: [disk, data], of: voters}
  apply-stalled:
    summary: A member commits entries but does not apply them, so its requests time out.
    when: [apply-stalled]
    explains: [member-not-serving, no-serving-member, grpc-requests-failing, grpc-error-rate-high, grpc-requests-slow]
    remedy:
      - if: [detail.defragmenting=true]
        brief: Send clients to other members while {member} defragments, and check its disk (`iostat -x 1 5`). Do not restart it.
        step: "{member} is defragmenting. Do not restart it. Send clients to the other members, and check its disk with `iostat -x 1 5`."
        action: {inspect: disk}
      - brief: Check the disk of {member} on {host} (`iostat -x 1 5`), and whether a defragmentation is running.
        step: >-
          Check the disk that holds the database of {member} on {host} (`iostat -x 1 5`, `dmesg | tail`) and whether a defragmentation is
          running. Then {log:took too long|slow|defrag}.
        action: {inspect: disk}
        then: {inspect: log}
  connections-failing:
    summary: A member serves its open connections but accepts no new ones.
    when: [connections-failing]
    likelihood: likely
    explains: [member-not-serving, no-serving-member]
    remedy:
      - if: [detail.accepting]
        brief: Run `quorumwatch status {cluster}` to see whether each {term:member} serves.
        step: New connections to {member} succeed again. The condition clears by itself.
        action: {inspect: status, of: voters}
      - if: [detail.failure=tls]
        unless: [detail.unanswered]
        brief: &tls-fails New TLS connections fail. {certificate}.
        step: [*tls-fails, "If it is valid, check the file descriptor limit (LimitNOFILE)."]
        action: {inspect: certificates}
        then: {inspect: connections}
      - if: [detail.failure=dns]
        step: The agent cannot resolve {host} for new connections. Check DNS on the agent's host with `getent hosts {host}`.
        action: {inspect: agent}
      - brief: Try {member} from a client on another host. If that fails too, check its firewall and file descriptor limit.
        check: >-
          Test a client from another host. If it works, check the agent's network path and, with TLS, whether its cert-file was revoked. Otherwise
          check the firewall of {host} and for packet loss (`mtr {host}`), and compare the connections of {member} (`ss -tn state established`) with its file descriptor limit
          (LimitNOFILE). etcd stops accepting clients 150 below that limit.
        action: {inspect: [clients, network, connections]}
  entries-not-arriving:
    summary: Heartbeats reach a member but entries do not, as when the network drops large packets.
    explains: [proposals-failing, peer-round-trip-slow, connectivity, progress]
    before: member-starved
    remedy:
      brief: Test large packets from the host of {leader-name} with `ping -c 3 -M do -s 1472 {host}`.
      check: >-
        Test large packets from the host of {leader-name} with `ping -c 3 -M do -s 1472 {host}` (the MTU less 28 bytes). If only small ones
        pass, compare the MTU of both hosts and any tunnel between them. Otherwise check for packet loss and full queues (`mtr`, `ss -ti`).
      action: {inspect: network}
  split-brain:
    summary: Two sides accept writes independently, so their data diverges.
    proof: Two leaders with followers report different cluster ids.
    scope: cluster
    explains: [voter-unwatched, revision-diverged, connectivity, leadership, history, progress]
    data-at-risk: true
    before: watcher-cut-off
    remedy:
      brief: Keep clients on one side only. After a recovery, stop the old members. Keep the data of both sides.
      step: >-
        {detail.leaders} lead clusters with different ids; `etcdctl member list` on each shows its side. If the agent has the address of an
        unrelated cluster, correct that. Otherwise keep clients on one side only, and stop the other: after a recovery, the old members.
        Keep the data of both sides, because each can have writes that the other lacks.
      action: [{run: divert-clients, of: none}, {stop: none}]
      then: {run: backup, of: voters}
  empty-leader:
    summary: A member without the data has started a cluster of its own, while another running member has the data.
    when: [empty-leader]
    explains: [history-lost, member-down, crash-loop, connectivity, leadership, history, progress]
    data-at-risk: true
    before: watcher-cut-off
    # Fencing must not wait for restart advice, so it declares no restart.
    remedy:
      brief: &stop-empty >-
        Stop {member} on {host} and keep the data of every member, or, if you restored it on purpose, stop the old members.
      step:
        - *stop-empty
        - &recover >-
          Clients may have written to {member}. If its original data directory is only unmounted, put that back. Otherwise follow
          `quorumwatch recover {cluster} --lost MEMBERS`, with every member that has lost its data.
      action: {stop: member}
      then: {run: backup, of: all}
  cluster-reset:
    summary: One member was restarted as a cluster of its own, as with --force-new-cluster, and the others are gone.
    proof: It restarted, lists itself as the only member, and no other member responds.
    scope: cluster
    explains: [member-down, crash-loop, connectivity, leadership, history, progress]
    before: member-stopped
    remedy:
      - brief: >-
          Back up {member}, and remove any --force-new-cluster flag. Keep the others stopped and keep their data: the reset may have dropped
          writes.
        step: >-
          Keep the data directory of {member}, which may be the only copy, and take --force-new-cluster out of its settings. Then add the
          other members again as `quorumwatch recover {cluster} --lost MEMBERS` prints. Do not start them on their old data, but keep it:
          the reset drops writes that {member} did not yet know to be committed.
        action: {run: backup}
        then: [{repair: configuration}, {run: add-member, of: absent, loses-writes: true}]
      - check: Compare `etcdctl member list` and `etcdctl endpoint status` on {member} with those of the other members.
        action: {inspect: membership, of: voters}
  disk-stalled:
    explains: [member-hung, apply-stalled, backend-commit-slow]
  disk-slow:
    explains: [member-hung, apply-stalled]
  snapshot-in-transfer:
    summary: A member is too far behind for the leader's log, and is receiving a snapshot of the database.
    proof: A linked peer reports that it is sending the snapshot.
    explains: [member-down, member-booting, apply-stalled, connections-failing, connectivity, progress]
    before: member-frozen
    remedy:
      brief: Follow the snapshot transfer in the log of {member}. Do not restart it or the leader, because the transfer would start over.
      step: >-
        Let {member} receive and load the snapshot. Do not restart it or the leader, because the transfer would start over. If it
        takes too long or repeats, check the bandwidth from {leader-name} to {host} and the disk of {member}.
      action: {inspect: log}
      then: {inspect: [network, disk]}
  cluster-id-mismatch:
    summary: An added member runs but has not joined, as when it was started as a new cluster and so has another cluster id.
    explains: [member-down, member-booting, connections-failing, connectivity, leadership, progress]
    before: member-stopped
    remedy:
      - if: [healthy-majority]
        brief: &cluster-id-mismatch-brief >-
          {log:cluster id mismatch|rejected|error}.
        backup: >-
          {member} runs but has not joined as {detail.id}. {log:cluster id mismatch|rejected|error}, and compare its --initial-cluster and
          --initial-cluster-state with what member add printed. If the log shows a mismatch, stop {member} and keep a copy of its data
          directory.
        destructive: Then add it again as `quorumwatch recover {cluster} --lost {member}` prints.
        action: {inspect: log}
        then: [{run: backup}, {run: replace-member, loses-writes: true}, {restart: member}]
      - brief: *cluster-id-mismatch-brief
        check: >-
          {member} runs but has not joined as {detail.id}. {log:cluster id mismatch|rejected|error}, and compare its --initial-cluster and
          --initial-cluster-state with what member add printed. A wrong cluster id stays in its data after the flags are corrected;
          `quorumwatch recover --help` says how to get a plan to replace it.
        step: Keep its data directory.
        action: {inspect: log}
        then: {inspect: configuration}
  peer-certificate-invalid:
    summary: The members reject a certificate at a peer port. Open links still work, but new ones fail.
    proof: The name or the date in the certificate at the peer port.
    explains: [certificate-expiring, member-down, member-booting, connections-failing, connectivity, leadership, progress]
    before: wrong-group
    remedy:
      - if: [detail.checked_at]
        brief: Check the dates, host name and issuer of the peer certificate of {member} (--peer-cert-file) before you restart any member.
        check: &peer-certificate >-
          Check the peer certificate of {member} with `openssl s_client -connect {detail.peer_address} </dev/null | openssl x509 -noout -dates
          -issuer -ext subjectAltName`. It must be current, name that host and come from the authority in --peer-trusted-ca-file; check those
          of its peers too. If they are valid, check that the peers can reach that port.
        step: >-
          Replace the files of --peer-cert-file and --peer-key-file, which etcd reads for every new connection. Do not restart any member
          until then.
        action: {inspect: certificates}
        then: {repair: certificates}
      - brief: &not-joined "{log-tail} to see why it has not joined."
        check: [*not-joined, *peer-certificate]
        action: {inspect: log}
        then: {inspect: certificates}
  client-overload:
    summary: Expensive requests from clients keep a member busy.
    when: [requests-expensive]
    explains: [member-down, connections-failing, connectivity, leadership, progress, load]
    remedy:
      brief: Limit or stop the clients that send expensive requests. The members log those requests with "took too long".
      step: >-
        Find the clients that send expensive requests, such as scans of many keys, and limit or stop them. {log:took too long}.
      action: {repair: clients}

remedies:
  empty-leader.stopped:
    brief: &leave-stopped Copy the data of {member}, and do not start it as it is. The full procedure says how to continue.
    step: ["Copy the data of {member}, and do not start it as it is.", *recover]
    action: {run: backup}
  split-brain.stopped:
    brief: *leave-stopped
    step: >-
      Copy the data of {member}, which can have writes that the other side lacks. Keep all members of its side stopped, and replace them as
      `quorumwatch recover {cluster} --lost MEMBERS` prints, or take them out of the agent's configuration.
    action: {run: backup}
  database-fragmented:
    - if: [database-fragmented]
      unless: [member-down, quorum-lost, leader-absent, corruption-alarm, revision-diverged]
      brief: Check the free space of every member (`df`), then defragment one at a time with the full procedure.
      step: [*check-space, *defragment]
      action: {inspect: disk, of: voters}
      then: {run: defragment, of: voters}
    - step: Defragmentation takes a member out of service, so wait until all members are healthy.
      action: {inspect: status, of: voters}
  database-fragmented.first:
    step: Check the database sizes with `etcdctl endpoint status --cluster -w table` and each member's free space with `df`.
    action: {inspect: [data, disk], of: voters}
  certificate-expiring.peer:
    brief: Renew the peer certificate of {member} (--peer-cert-file) before {detail.expiry}.
    step: >-
      Renew the peer certificate of {member} (--peer-cert-file) before {detail.expires_at}. Afterwards check it with
      `openssl s_client -connect {detail.peer_address} </dev/null | openssl x509 -noout -dates`.
    action: {repair: certificates}
  wrong-group:
    - if: [healthy-majority]
      brief: Keep clients away from {member} and keep its data, which may hold writes that the others lack. Then follow the full procedure.
      backup: Stop {member} and keep a copy of its data, because clients may have written to it.
      destructive: Then replace it as `quorumwatch recover {cluster} --lost {member}` prints.
      action: {run: divert-clients}
      then: [{run: backup, of: none}, {run: replace-member, loses-writes: true}, {restart: member}]
    - brief: Keep the data of {member}, which may be the only copy, and compare `etcdctl member list` on all members.
      step: >-
        Keep the data directory of {member}: no other healthy majority is confirmed, so it may hold the only copy. Take a backup from it with
        `etcdctl snapshot save backup-$(date +%s).db`, then compare `etcdctl member list` and `etcdctl endpoint status` on all members.
      action: {inspect: membership, of: voters}
      then: {run: backup}
    - check: Compare `etcdctl member list` and `etcdctl endpoint status` on {member} with those of the other members.
      action: {inspect: membership, of: voters}
  voter-not-started:
    # With two voters, every committed entry is on both, so the running one has all the data.
    - if: [quorum-lost, detail.votes=2]
      brief: &voter-not-started-brief >-
        Start the added member {detail.id} with the settings that etcdctl printed when it was added. `etcdctl member list` shows its address.
      backup: >-
        Start the added member {detail.id} with the settings that member add printed; that restores the quorum. If it cannot be started,
        stop {member} and copy its data directory as a backup.
      destructive: >-
        Then start {member} once with --force-new-cluster, and take that flag out of its settings again. Before etcd 3.5.22 and 3.6.1, the
        removed member can return after an upgrade, so check the member list then.
      action: {start: none}
      then: [{run: backup}, {run: force-new-cluster}, {restart: member}]
    - if: [quorum-margin]
      unless: [quorum-lost, leader-absent]
      brief: *voter-not-started-brief
      backup: >-
        Start the added member {detail.id} and add it to the agent's configuration. If it was added by mistake, point etcdctl at {member} and
        take a backup with `etcdctl snapshot save backup-$(date +%s).db`.
      destructive: If `etcdctl member list` shows it as unstarted, run `etcdctl member remove {detail.id}`.
      action: {start: none}
      then: [{run: backup}, {run: remove-member, of: none}]
    - step: Start the added member {detail.id} with the settings that member add printed, and add it to the agent's configuration.
      action: {start: none}
  unmonitored-member-down:
    check: >-
      Find member {detail.id} with `etcdctl member list`, and check whether it runs and why the agent's configuration or discovery does not
      list it.
    step: Start it if it is down.
    action: {inspect: [membership, process], of: none}
    then: {start: none}
  crash-loop.failed-starts:
    # It stops a member that never gets to serve, so restart advice does not apply.
    - if: [healthy-majority]
      brief: &crash-loop-failed-starts-brief >-
        {crash-log} to see why it does not start. Keep its data directory.
      backup: >-
        {log:no space left|tocommit|already been bootstrapped|panic|fatal}. For "no space left on device", free space on its disk (`df`); it
        then starts with its data. Only "tocommit is out of range" or "has already been bootstrapped" means that its data is gone; fix any
        other error instead. Check that --data-dir is right and mounted (`findmnt`). Keep a copy of what is left.
      destructive: Only if the data is gone, stop {member} and replace it as `quorumwatch recover {cluster} --lost {member}` prints.
      action: {inspect: log}
      then: [{inspect: [disk, data]}, {run: backup, of: none}, {run: replace-member}]
    - brief: *crash-loop-failed-starts-brief
      step: >-
        {log:no space left|tocommit|already been bootstrapped|panic|fatal}, and check that --data-dir is right, mounted (`findmnt`) and not
        full (`df`). A member without its data must be removed and added again, but only when the others are a healthy majority.
      action: {inspect: log}
      then: {inspect: [disk, data]}
  member-stopped.removed:
    - if: [healthy-majority]
      brief: &member-stopped-removed-brief >-
        Find out whether {member} was removed on purpose. If so, take it out of the agent's configuration; otherwise add it again with the
        full procedure.
      backup: >-
        Take {member} out of the agent's configuration or, if it was discovered, set the parameter committee-size to {detail.votes}.
        If a learner is waiting to replace it, promote that one. To add it back instead, first keep a copy of its data.
      destructive: Then follow `quorumwatch recover {cluster} --lost {member}`.
      action: {inspect: membership}
      then: [{run: backup, of: none}, {run: add-member}]
    - brief: *member-stopped-removed-brief
      step: >-
        {member} is no longer a member and cannot rejoin with its old data. If that was intended, take it out of the agent's
        configuration or, if it was discovered, set the parameter committee-size to {detail.votes}. Otherwise keep its data directory. To add it
        back, follow
        `quorumwatch recover {cluster} --lost {member}`.
      action: {inspect: membership}
      then: {run: add-member}
  member-stopped:
    - if: [detail.needed]
      brief: Start {detail.needed_with_hosts}.
      step: Start {detail.needed} to restore quorum. {start}.
      action: {start: needed}
    - if: [detail.votes=1, detail.voter=true]
      step: "{member} is the only voter, so keep its data directory, and take any --force-new-cluster out of its settings. {start}."
      action: {start: member}
    - if: [signal.database-at-quota]
      brief: >-
        Defragment {member} offline, or raise its quota if it missed the compaction, and then start it. Its full database would block all writes.
      step: >-
        The database of {member} was at its quota, so its start can raise NOSPACE and block all writes. Check that its disk has room for a second
        copy (`df -h DATA_DIR`). Defragment it offline (`etcdutl defrag --data-dir DATA_DIR`, etcdctl in 3.4), or raise its
        --quota-backend-bytes if it missed the compaction. Then start it without approval.
      action: {inspect: data}
      then: {start: member}
    - if: [detail.maybe_removed=true]
      step: "{start}. If `etcdctl member list` does not show it, it was removed, so take it out of the agent's configuration instead."
      action: {start: member}
    - step: "{start}."
      action: {start: member}
    - check: Check whether {member} is running on {host}, and listens at {url}.
      action: {inspect: process}
  member-stopped.added:
    brief: Start {member} on {host} with the settings that member add printed and a new data directory.
    step: >-
      {member} was added as {detail.id} and has not started. Start it on {host} with the settings that member add printed and a new data
      directory. If it was added as a learner and should vote, repeat `etcdctl member promote {detail.id}` until it succeeds.
    action: {start: member}
  member-stopped.unconfirmed:
    brief: Check that {member} is running on {host}. If it is, check that it listens at {url}.
    check: Check that {member} serves metrics at {url} (--listen-metrics-urls or --listen-client-urls).
    step: If that address is right, {start}.
    action: {inspect: [configuration, process]}
    then: {start: member}
  member-never-joined.absent:
    - step: >-
        Start {member} on {host}. If `etcdctl member list` does not show it, it was removed, so take it out of the agent's configuration instead.
      action: {start: member}
    - check: Check whether {member} is running on {host}, and whether `etcdctl member list` shows it.
      action: {inspect: [process, membership]}
  disk-slow:
    brief: >-
      Check what else writes to the disk of {member}: run `iostat -x 1 5` on {host}.
    check: Run `iostat -x 1 5` on {host} and check for other writers.
    step: Consider a dedicated disk for the WAL of {member} (--wal-dir).
    action: {inspect: disk}
  no-serving-member:
    step: &serving Run `etcdctl endpoint health --cluster` and `etcdctl alarm list` to see why the members fail requests.
    action: {inspect: status, of: voters}
  no-serving-member.first:
    step: *serving
    action: {inspect: status, of: voters}

headlines:
  grpc-requests-slow.resolved: this alert has ended, because requests are faster or have stopped
  client-overload: "{subjects} {is} overloaded by expensive requests"
  database-full: the database of {detail.full} {has} reached its quota
  database-full.cluster: the database {has} reached its quota
  data-corrupted: etcd's consistency check {has} failed
  revision-diverged: the {term:members} {are} holding different data
  apply-stalled: the applied index of {subjects} {is} not moving
  snapshot-in-transfer: "{subjects} {is} catching up from a snapshot"
  empty-leader: "{subjects} {has} started a new {term:cluster} without the data"
  empty-leader.stopped: "{subjects} led a new {term:cluster} without the data, and no longer responds"
  cluster-reset: "{subjects} {has} restarted as a new {term:cluster}"
  cluster-id-mismatch: "{subjects} {has} failed to join, perhaps because of another cluster id"
  entries-not-arriving: entries {are} not reaching {subjects}
  peer-certificate-invalid: the peer certificate of {subjects} {is} invalid
  peer-certificate-invalid.earlier: the peer certificate of {subjects} was invalid when last seen at {detail.checked_at}
