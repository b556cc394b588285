# The commands expect NOMAD_ADDR to name a running server, with the usual TLS and token variables.

restarts: none

symptoms:
  connectivity: {conditions: [autopilot-unhealthy]}

causes:
  split-brain:
    summary: Two sides accept writes independently, so their data diverges.
    when: [own-cluster]
    explains: [member-down, member-booting, gossip-failing, client-check-failing, connectivity, leadership, history, progress]
    data-at-risk: true
    before: watcher-cut-off
    # Fencing must not wait for restart advice, so it declares no restart.
    remedy:
      - &rejoin
        if: [healthy-majority]
        brief: &split-brain-brief >-
          Stop {member} on {host} and keep its data, which can have writes that the others lack. If you recovered it alone on purpose, stop the
          others instead.
        backup: &fence >-
          If you recovered {member} alone on purpose, stop only the other servers, and keep their data. Otherwise stop it on {host} and keep a copy of its data
          directory, which can have writes that they lack. Do not join it to them with that data.
        destructive: >-
          Give it their `bootstrap_expect`, join addresses and gossip key, and replace it as `quorumwatch recover {cluster} --lost {member}`
          prints.
        action: {stop: member}
        then: [{run: backup}, {run: replace-member, loses-writes: true}]
      - &stay-stopped
        brief: *split-brain-brief
        step: *fence
        action: {stop: member}
  gossip-failing:
    summary: A server is outside the gossip pool.
    when: [gossip-failing]
    proven-by: [gossip-failing]
    likelihood: likely
    explains: [member-down, client-check-failing, connectivity, leadership, progress]
    before: member-frozen
    remedy:
      brief: "{log-tail} to see why it is outside the gossip pool."
      check: Search the logs of {member} and its peers for "decrypt". `nomad server members` shows what each side sees.
      step: >-
        If one has that word, correct the gossip key of {member}: a keyring file in its data directory overrides `encrypt`. Otherwise open TCP and UDP port
        4648 between it and the other servers.
      action: {inspect: log}
      then: {repair: [configuration, network]}
  # Several faults lead to each of these.
  leaders-falling: {summary: "{member} sees leaders elected that commit nothing.", proven-by: []}
  connections-failing: {summary: "A running server does not accept new connections.", proven-by: []}

remedies:
  split-brain.undecided:
    brief: The agent cannot tell which side has your data. Stop the clients that write, and keep the data of every server.
    step: >-
      The agent cannot tell which side has your data. Stop the clients that write, and keep the data of every server. Read your
      latest jobs on each server to find that side. Then stop
      the other side, and do not start it again as it is.
    action: [{run: pause-writes, of: none}, {inspect: data, of: voters}]
    then: [{run: backup, of: voters}, {stop: none}]
  split-brain.stopped:
    - <<: *rejoin
      brief: Copy the data of {member}, and do not start it as it is. The full procedure then rejoins it, and loses the writes that only it has.
      action: {run: backup}
    - <<: *stay-stopped
      brief: Copy the data of {member}, and leave it stopped. The full procedure says how to continue.
      step:
        - *fence
        - Once the other servers are healthy, correct its configuration and rejoin it as `quorumwatch explain {cluster}` then describes.
      action: {run: backup}
  credentials-rejected:
    - if: [detail.denial]
      step: 'Write a new ACL token to the agent''s `bearer-token-file`, which needs no restart. The error is "{detail.denial}".'
      action: {repair: agent}
    - if: [detail.accepted_before=true]
      brief: &credentials-rejected-brief >-
        Check that {member} names the same leader as its peers at /v1/status/leader, and kept its data. Change the agent's token only if
        clients work.
      step:
        - &rejecting >-
          {member} is running, but rejects the token that it accepted before, as a restarted server does until it has a leader. Request
          /v1/status/leader from it and from its peers, which needs no token. If only it has no leader, find out why it restarted and whether
          it kept its data. If no server has one, check that they reach each other on TCP port 4647 at the addresses that they had before.
          Recovery with peers.json can lose writes, so use it only if those addresses cannot be restored, and copy every server's data first:
          https://developer.hashicorp.com/nomad/docs/manage/outage-recovery
        - If it has a leader, check that the token in `bearer-token-file` is still valid, with `quorumwatch check --live FILE`.
      action: {inspect: [status, data]}
      then: [{inspect: configuration}, {repair: agent}]
    - step: >-
        Set `bearer-token-file` for {cluster} to an ACL token whose policy grants read on `agent` and `operator`, and test it with
        `quorumwatch check --live FILE`.
      action: {repair: agent}
  member-restarted.emptied:
    brief: &rejoined "{log-tail} to see whether it has rejoined its peers. Keep clients away from it until then."
    step: [*rejoined, *rejecting]
    action: {inspect: log}
    then: {inspect: [status, data, configuration]}
  member-restarted.rejecting:
    brief: *credentials-rejected-brief
    step: *rejecting
    action: {inspect: [status, data]}
    then: {inspect: configuration}
  connections-failing:
    - if: [detail.accepting]
      brief: Run `quorumwatch status {cluster}` to see whether each {term:member} serves.
      step: New connections to {member} succeed again. The condition clears by itself.
      action: {inspect: status, of: voters}
    - if: [detail.unanswered]
      brief: Check whether {member} on {host} is at its file descriptor limit (/proc/PID/limits). Otherwise check the firewall.
      step: >-
        New connections to {member} hang, as they do at its file descriptor limit. On {host}, compare `ls /proc/PID/fd | wc -l` with
        /proc/PID/limits. At the limit, close the clients that leak connections (`ss -tn`) or raise LimitNOFILE. Otherwise check the firewall.
      action: {inspect: [connections, network]}
    - if: [detail.failure=dns]
      step: The agent cannot resolve {host} for new connections. Check DNS on the agent's host with `getent hosts {host}`.
      action: {inspect: agent}
    - if: [detail.failure=tls]
      brief: Try {member} from a client. If that fails too, check its certificate; otherwise check `limits.http_max_conns_per_client`.
      step:
        - &limit >-
          Count the connections from the agent's address to {member} (`ss -tn`). At `limits.http_max_conns_per_client` the server rejects
          more from that address, but still serves others. Clients that share the address are affected too.
          Close the idle ones or raise that limit.
        - Otherwise {certificate}.
      action: {inspect: [clients, certificates, connections]}
    - brief: &scrapes-rate-limited-brief >-
        Compare the connections from the agent's address to {member} (`ss -tn`) with `limits.http_max_conns_per_client`.
      step: [*limit, "Otherwise check the file descriptor limit (LimitNOFILE) on {host}."]
      action: {inspect: connections}
  connections-failing.first:
    brief: *scrapes-rate-limited-brief
    step: *limit
    action: {inspect: connections}
  scrapes-rate-limited:
    brief: *scrapes-rate-limited-brief
    step: *limit
    action: {inspect: connections}
  network-partition:
    - if: [detail.cut_off=true, detail.majority=true]
      brief: Check the network and the firewall between {detail.between}. If they are fine, check the disk of {member} (`df`).
      check:
        - &sides >-
          Check the network between the {detail.sides}: TCP port 4647 for Raft, and TCP and UDP port 4648 for gossip. `nomad server
          members` shows what each side sees.
        - Also check the disk of {member} (`df`, `dmesg | tail`), because a full or failed disk looks the same.
      step: &majority Do not restart servers on the majority side.
      action: [{inspect: network, of: voters}, {inspect: disk}]
    - if: [detail.majority=true]
      brief: Check the network and the firewall between {detail.between}.
      check: *sides
      step: *majority
      action: {inspect: network, of: voters}
    - brief: Check the network and the firewall between {detail.between}. If they are fine, check every disk (`df`).
      check:
        - *sides
        - "If they are connected, check every disk (`df`): a leader that cannot write steps down."
      step: Do not restart any server, because that does not reconnect them.
      action: {inspect: [network, disk], of: voters}
  member-stopped.removed:
    brief: Unless it was retired, {start}. Keep its data directory.
    step: >-
      {member} was removed from the Raft configuration. If it was retired, take it out of the agent's configuration or, if it was discovered,
      set the parameter committee-size to {detail.votes}. Autopilot also removes a
      server that has failed, and adds it again when it returns; in that case, {start}.
    action: {start: member}
  member-never-joined:
    - brief: &member-never-joined-brief "{log-tail} to see why it has not joined."
      step: &join >-
        {log-tail} to see why it has not joined, and then check its settings. Joining a server that has a log of its own can lose data, so
        follow `quorumwatch recover {cluster} --lost {member}` if it has ever had a leader elsewhere.
      action: {inspect: log}
      then: [{inspect: configuration}, {run: join}]
    - check: *member-never-joined-brief
      action: {inspect: log}
  member-booting.first:
    brief: *member-never-joined-brief
    step: *join
    action: {inspect: log}
    then: [{inspect: configuration}, {run: join}]
  unmonitored-member-down:
    check: >-
      Find {detail.id} with `nomad operator autopilot health` (before Nomad 1.8, `nomad operator api /v1/operator/autopilot/health`), and
      check whether it runs and why the agent's configuration or discovery does not list it.
    step: Start it if it is down.
    action: {inspect: [membership, process], of: none}
    then: {start: none}
  quorum-lost.first:
    brief: Bring the missing voters back with their data and former addresses. `nomad operator raft list-peers -stale` lists the voters.
    step: >-
      Run `nomad operator raft list-peers -stale` with a management token to list the voters, and bring the missing ones back with their data
      and addresses. Only if their data is gone for good, see `quorumwatch recover {cluster} --lost MEMBERS`.
    action: {start: absent}

headlines:
  leaders-falling: recent leaders failed before they could commit a write
  broker-paused: job scheduling (the evaluation broker) {is} paused
  jobs-rejected: job registration {is} disabled
