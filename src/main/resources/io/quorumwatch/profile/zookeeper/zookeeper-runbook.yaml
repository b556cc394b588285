restarts: none

headlines:
  connections-rejected: "{subjects} {is} rejecting client connections"
  empty-leader: "{subjects} {has} started a new {term:cluster} without the data"
  empty-leader.stopped: "{subjects} served without the data, and {is} no longer responding"
  history-lost: "{subjects} was elected without data that the {term:cluster} had"
  history-lost.may-lack-data: "{subjects} was elected after it missed writes, and may lack data that the {term:cluster} had"

causes:
  split-brain:
    summary: Two sides accept writes independently, so their data diverges.
    when: [own-cluster]
    explains: [member-down, member-booting, connectivity, leadership, progress]
    data-at-risk: true
    before: watcher-cut-off
    # Fencing must not wait for restart advice, so it declares no restart.
    remedy:
      - &rejoin
        if: [healthy-majority]
        brief: &split-brain-brief >-
          Stop {member} on {host}, and keep a copy of its dataDir and dataLogDir, which can have writes that the ensemble lacks.
        backup: &fence Stop {member} on {host}, and keep a copy of its dataDir and dataLogDir, which can have writes that the ensemble lacks.
        destructive: Restore the `server.N` lines in its zoo.cfg, and replace it as `quorumwatch recover {cluster} --lost {member}` prints.
        action: {stop: member}
        then: [{run: backup}, {run: replace-member, loses-writes: true}]
      - &stay-stopped
        brief: *split-brain-brief
        step:
          - *fence
          - Restore the `server.N` lines in its zoo.cfg, but leave it stopped until the other servers are healthy.
          - >-
            If all ran standalone, only one's writes can be kept:
            https://zookeeper.apache.org/doc/current/zookeeperSnapshotAndRestore.html
        action: {stop: member}
        then: {repair: configuration}
  empty-leader:
    summary: Servers without the data have elected a leader, while another server has the data.
    when: [empty-leader]
    explains: [zxid-regressed, member-down, member-booting, connectivity, leadership, progress]
    data-at-risk: true
    before: watcher-cut-off
    # Fencing must not wait for restart advice, so it declares no restart.
    remedy:
      brief: &stop-empty >-
        Stop {member} on {host} and keep the data of every server, or, if you restored it on purpose, stop the old servers.
      step:
        - *stop-empty
        - &recover >-
          Clients may have written to {member}. If the original data directories are only unmounted, put them back, and then start all
          servers, which needs no approval. Otherwise follow
          `quorumwatch recover {cluster} --lost MEMBERS`, with every server that has lost its data.
      action: {stop: member}
      then: {run: backup, of: all}
  history-lost:
    summary: The ensemble came back without transactions that it had committed.
    when: [zxid-regressed]
    explains: [member-down, member-booting, progress]
    remedy:
      brief: &copy-first >-
        Unless you restored it on purpose, stop the clients that write and copy the data of every server. Start none: the new leader can
        overwrite a server that joins.
      step: [*copy-first, *recover]
      action: [{run: pause-writes, of: none}, {run: backup, of: all}]
  file-descriptors-exhausted: {explains: [connections-rejected, file-descriptors-low]}
  disk-stalled: {when: [fsync-stalled]}
  digest-mismatch:
    summary: The data of a server differs from the leader's.
    when: [digest-mismatch]
    data-at-risk: true
    remedy:
      brief: Move clients away from {member}, and keep a copy of dataDir and dataLogDir of every server.
      step: >-
        Move clients away from {member}, and keep a copy of dataDir and dataLogDir of every server. Then compare /commands/hash on their
        AdminServers: it lists recent digests by zxid, and the server that differs from the majority is the damaged one.
      action: [{run: divert-clients}, {run: backup, of: voters}]
      then: {inspect: data, of: voters}

remedies:
  empty-leader.stopped:
    brief: Copy the data of {member}, and do not start it as it is. The full procedure says how to continue, also after a restore.
    step:
      - Copy the data of {member}, and do not start it as it is.
      - If you restored it on purpose, start it without approval, and keep the old servers stopped.
      - *recover
    action: {run: backup}
  split-brain.undecided:
    brief: The agent cannot tell which side has your data. Stop the clients that write, and keep the data of every server.
    step: >-
      The agent cannot tell which side has your data. Stop the clients that write, and keep the data of every server. Read your
      latest znodes on each server to find that side. Then stop
      the other side, and do not start it again as it is. Only one server's writes can be kept:
      https://zookeeper.apache.org/doc/current/zookeeperSnapshotAndRestore.html
    action: [{run: pause-writes, of: none}, {inspect: data, of: voters}]
    then: [{run: backup, of: voters}, {stop: none}]
  split-brain.stopped:
    - <<: *rejoin
      brief: Copy the data of {member}, and do not start it as it is. The full procedure then rejoins it, and loses the writes that only it has.
      action: {run: backup}
    - <<: *stay-stopped
      brief: Copy the data of {member}, and leave it stopped. The full procedure says how to continue.
      action: {run: backup}
  wrong-url:
    step: >-
      Set the URL of {member} (now {url}) to its AdminServer, which listens on `admin.serverPort` (8080 by default). The client port does
      not speak HTTP.
    action: {repair: agent}
  network-partition:
    - if: [detail.cut_off=true, detail.majority=true]
      brief: Check the election and quorum ports (usually 3888 and 2888) between {detail.between}. If they are fine, check the disk of {member} (`df`).
      check:
        - &sides >-
          Check the network between the {detail.sides}: both ports of each `server.N` line in zoo.cfg, usually 2888 and 3888. If they
          are open, read the server logs for election, authentication and synchronisation errors.
        - Also check the disk of {member} (`df`, `iostat -x 1 5`), because the leader drops a follower that does not confirm writes in time.
      step: &majority Do not restart servers on the majority side.
      action: [{inspect: network, of: voters}, {inspect: disk}]
    - if: [detail.majority=true]
      brief: Check the election and quorum ports (usually 3888 and 2888) between {detail.between}.
      check: *sides
      step: *majority
      action: {inspect: [network, log], of: voters}
    - brief: Check the election and quorum ports (usually 3888 and 2888) between {detail.between}. If they are fine, check every disk (`df`).
      check:
        - *sides
        - "If they are connected, check every transaction log disk with `df`, because a leader that cannot write steps down."
      step: Do not restart any server, because that does not reconnect them.
      action: {inspect: [network, disk], of: voters}
  member-stopped:
    # Also without a quorum, because a start can erase the last copy.
    - if: [zxid-regressed]
      step: &leave-stopped Copy the data of {member}, and leave it stopped while `quorumwatch safe-to-restart {cluster} {member}` refuses it.
      action: {run: backup}
    - if: [empty-leader]
      step: *leave-stopped
      action: {run: backup}
    - if: [detail.needed]
      brief: Start {detail.needed_with_hosts}.
      step: Start {detail.needed} to restore quorum. {start}.
      action: {start: needed}
    - if: [detail.voter=false]
      brief: Start {member} on {host}, unless `zkCli.sh config` no longer lists it.
      step: >-
        {member} is not a voter: it is an observer, or it was removed. If `zkCli.sh config` does not list it, it cannot start, so take it
        out of the agent's configuration. If it is listed, {start}.
      action: [{inspect: membership}, {start: member}]
    - step: "{start}."
      action: {start: member}
    - check: Check whether {member} is running on {host}, and listens at {url}.
      action: {inspect: process}
  member-stopped.unconfirmed:
    check: Check that the AdminServer of {member} is on (`admin.enableServer`) and listens at {url}.
    step: >-
      The server may be running and part of the quorum, so do not stop it unless `quorumwatch safe-to-restart` approves. If it has no
      process, {start}.
    action: {inspect: [configuration, process]}
    then: {start: member}
  member-frozen:
    check: "{process-state}. A long garbage collection or swapping also stops a server, so check `vmstat 1`."
    step: If it is stopped, resume it with `kill -CONT PID`. If it does not resume, {restart}.
    action: {inspect: [process, memory]}
    then: [{run: resume-process}, {restart: member}]
  disk-stalled:
    check: Check the disk of the transaction log of {member} on {host} (`iostat -x 1 5`, `dmesg | tail`).
    step: "Do not restart other servers: {member} confirms no write, so the quorum may need them all."
    action: {inspect: disk}
  disk-slow:
    brief: >-
      Check what else writes to the disk of {member}: run `iostat -x 1 5` on {host}.
    check: Run `iostat -x 1 5` on {host}.
    step: Give the transaction log of {member} a disk of its own with `dataLogDir`.
    action: {inspect: disk}
  unmonitored-member-down:
    check: >-
      Look up server {detail.id} in /commands/voting_view on the AdminServer of a serving server, and check whether it runs and why the
      agent's configuration or discovery does not list it.
    step: Start it if it is down.
    action: {inspect: [membership, process], of: none}
    then: {start: none}
  quorum-lost.first:
    step: >-
      Run `zkServer.sh status` on each server, and start the stopped ones with their data. A server without a quorum reports that it is
      probably not running even though it is, so check its process too. Never start a majority without data, which can overwrite the
      others: see `quorumwatch recover {cluster} --lost MEMBERS`.
    action: [{inspect: [status, process], of: voters}, {start: absent}]
