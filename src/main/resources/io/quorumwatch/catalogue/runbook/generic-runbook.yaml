# The causes and remedies of every profile. Profiles add to them and override them; see src/docs/extending/runbooks.md.

restarts: none

symptoms:
  connectivity: {conditions: [bond-missing, partition, bond-flapping, quorum-lost, quorum-margin]}
  leadership: {conditions: [leader-absent, leader-multiple, leader-churn, election-fruitless]}
  history: {conditions: [history-rewritten, history-diverging]}
  progress: {conditions: [member-lagging, catch-up-stuck, commit-frozen, no-serving-member, member-not-serving]}
  rounds: {conditions: [round-stall, round-slow, participants-zero]}
  load: {conditions: [proposals-failing, peer-round-trip-slow, resources-outside-baseline, traffic-outside-baseline]}

# These are listed by name, and not on their rules, so that a profile keeps them when it redefines a rule or uses the same name.
behaviours:
  chore: [token-expiring, database-fragmented]
  absence: [node-sealed, member-starting, member-stopping]
  follows-start: [node-sealed]
  follows-delay: [replica-not-streaming]
  separate-cluster: [own-cluster]
  two-leaders: [split-brain]
  leads-without-data: [empty-leader]
  new-cluster: [cluster-reset]
  dcs-lost: [dcs-unreachable]
  no-candidate: [no-successor]
  observation: [dcs-down, election-unsettled]
  dcs-outage: [dcs-down]
  no-space: [disk-full]
  storage-error: [storage-failing]
  metrics-withheld: [metrics-disabled]
  heartbeats-only: [entries-not-arriving]
  unchecked-data: [blocks-unchecked]

# Equally well supported causes rank in this order.
causes:
  agent-certificate-invalid:
    summary: The agent's own client certificate has expired, or is not valid yet.
    proof: The dates in the agent's own certificate.
    explains: [member-down, watcher-blind, connections-failing, client-check-failing, certificate-expiring]
    remedy:
      step: >-
        Renew the agent's client certificate (`cert-file` under `tls` or `write-check` of {cluster}): {detail.error}. No restart is needed.
        Other clients are affected only if they share it.
      action: {repair: agent}
  agent-clock-differs:
    summary: The agent rejects a certificate that is valid by the member's own clock.
    proof: The time in the member's responses, and the dates in its certificate.
    explains: [member-down, watcher-blind, connections-failing, client-check-failing, certificate-expiring]
    remedy:
      brief: Run `timedatectl` on the agent's host and on {host}, and correct the clock that is wrong.
      step: >-
        The agent cannot connect to {member}: {detail.error}. Correct the clock that is wrong (`timedatectl` on the agent's host and on {host}).
        If it is that of {host}, other clients reject the certificate too, so renew it.
      action: {inspect: [clock, agent]}
  agent-file-unusable:
    summary: The agent cannot use one of its key, certificate, token or password files.
    proof: The error from reading the file.
    explains: &agent [member-down, watcher-blind, connections-failing, client-check-failing]
    remedy:
      step: >-
        Restore the file on the agent's host: {detail.error}. No restart is needed. Test it with `quorumwatch check --live FILE`.
      action: {repair: agent}
  agent-descriptors-exhausted:
    summary: The agent has run out of file descriptors, so it cannot open connections.
    proof: The operating system's error.
    explains: *agent
    remedy:
      step: >-
        Raise the agent's own file descriptor limit: with `prlimit` for the running process, and with LimitNOFILE for its next start.
        `ls -l /proc/PID/fd` on the agent's host shows what uses them.
      action: {repair: agent}
  agent-address-unavailable:
    summary: The agent's host has no free local port, or no address from which it could connect.
    proof: The operating system's error.
    explains: *agent
    remedy:
      brief: Find what uses up the local ports of the agent's host with `ss -tan`.
      step: >-
        On the agent's host, compare the number of open and recently closed sockets to {host} (`ss -tan`) with `sysctl net.ipv4.ip_local_port_range`.
        Widen that range, or make the program that uses up the ports reuse its connections. If there are few, check that the host has an address of the same IP version.
      action: {inspect: agent}
  agent-dns-failing:
    summary: The agent cannot resolve the members' host names.
    proof: The resolver's error, for all members or for one that still responds.
    explains: *agent
    remedy:
      brief: Check DNS on the agent's host with `getent hosts {host}`. If other names resolve, check that the {term:members} run.
      step: >-
        Check DNS on the agent's host with `getent hosts {host}` and /etc/resolv.conf. Clients that use the same resolver may be affected too.
        If other names resolve, check that {member} is running: a container's name ends with it.
      action: {inspect: agent}
  proxy-failing:
    summary: A proxy between the agent and the members does not pass its requests on.
    proof: The proxy's error, for all members or for one that still responds.
    explains: *agent
    remedy:
      step: >-
        Check the proxy in `proxy-url` of {cluster}, or the one in front of {member}: "{detail.error}". Clients that use it may be affected too.
        If the proxy works, check that it reaches {member}.
      action: {inspect: [agent, network]}
  watcher-cut-off:
    summary: The agent cannot reach the members, but they may still reach each other.
    proof: Members of a mesh keep their links to the unreachable ones, or the agent itself has missed scrapes or lacks a file.
    explains: [watcher-blind, watcher-paused, member-down, leadership, progress]
    remedy:
      brief: >-
        Send {cluster} a request from another host. If it works, check the agent's network path to {url}. Otherwise check the
        hosts and processes of {detail.unreached}.
      check: >-
        Check the network and DNS on the agent's host (`ip route`, ping a member), and that no firewall blocks the port of {url}. Check the
        {term:cluster} from another host before you change anything in it. If it fails there too, check the hosts, processes and logs of
        {detail.unreached}.
      action: [{inspect: [clients, agent], of: voters}, {inspect: [host, network, process], of: voters}]
  planned-work:
    summary: A maintenance window is open for the member or the {term:cluster}.
    proof: The window covers all firing conditions.
    remedy:
      step: Maintenance is in progress. Conditions that are still firing at {detail.until} are notified then.
      action: {wait: none}
  no-members:
    summary: The agent has no members for this {term:cluster}, so nothing is monitored.
    proof: Discovery returns no member.
    explains: [watcher-blind]
    remedy:
      step: >-
        Check that {detail.sources} exists and lists the members. `quorumwatch check --live FILE` shows why targets are rejected.
        If it finds them, raise `agent.max-members`.
      action: {inspect: agent}
  wrong-profile:
    summary: A member responds with metrics that do not belong to the configured profile.
    proof: The response matches another profile.
    explains: [member-down, member-booting, quorum-margin, quorum-lost, leader-absent, watcher-blind]
    remedy:
      step: "Set `profile: {detail.profile}` for {cluster} in the agent's configuration (now {profile}), or correct the members' URLs."
      action: {repair: agent}
  wrong-url:
    summary: A server responds at a member's address, but the configured URL has never returned what the profile reads.
    proof: The response's status or body.
    explains: [member-down, watcher-blind]
    remedy:
      step: Correct the URL of {member} (now {url}) or the profile. `quorumwatch check --live FILE` names the ones that fit.
      action: {repair: agent}
  credentials-rejected:
    summary: A member rejects the credentials of the agent's scrapes, usually with HTTP 401 or 403.
    proof: The response's status.
    explains: [member-down, watcher-blind]
    remedy:
      - if: [detail.denial]
        step: 'Check the credentials for {member} in the agent''s configuration. The error is "{detail.denial}".'
        action: {repair: agent}
      - if: [detail.accepted_before=true]
        brief: &credentials-rejected-brief >-
          Send {member} a request from a client's host. Change the agent's credentials or TLS settings only if clients work.
        step: >-
          {member} accepted the agent's credentials before, so try it from a client. If clients work, check the credentials for {member} in the
          agent's configuration, and test them with `quorumwatch check --live FILE`.
        action: {inspect: clients}
        then: {repair: agent}
      - step: Check the credentials for {member} in the agent's configuration, and test them with `quorumwatch check --live FILE`.
        action: {repair: agent}
  scrapes-rate-limited:
    summary: A member rejects the agent's scrapes with HTTP 429. It may still serve other clients.
    proof: The response's status.
    explains: [member-down, watcher-blind]
    remedy:
      brief: Check the rate limit of {member} or of its proxy, and which client uses it up.
      step: Exempt the agent from the rate limit of {member} or of its proxy, or find the client that uses up the limit.
      action: {inspect: [configuration, clients]}
      then: {repair: configuration}
  client-certificate-required:
    summary: A member requires a client certificate, and the agent has none that it trusts.
    proof: The TLS error.
    explains: &unseen [member-down, watcher-blind, connections-failing, no-serving-member]
    remedy:
      - if: [detail.accepted_before=true]
        brief: *credentials-rejected-brief
        step:
          - "{member} accepted the agent before, so try it from a client. Continue only if clients work."
          - &client-certificate >-
            Set `cert-file` and `key-file` under `tls` for {cluster} in the agent's configuration, with a certificate that {member} trusts and
            that has not expired. Test them with `quorumwatch check --live FILE`.
        action: {inspect: clients}
        then: {repair: agent}
      - step: *client-certificate
        action: {repair: agent}
  certificate-untrusted:
    summary: The agent does not accept a member's certificate. Other clients may.
    proof: The TLS error.
    explains: *unseen
    remedy:
      brief: >-
        Send {member} a request from a client's host. If that fails too, repair its certificate or chain. Change the agent's `ca-file` only
        if clients work.
      step: >-
        Try {member} from a client, with that client's own trust store. If it fails too, {certificate}, and that {member} sends its
        intermediate certificates. Only if clients work, add the new authority to `ca-file` under `tls` for {cluster} in the agent's configuration.
      action: {inspect: [clients, certificates]}
      then: {repair: agent}
  monitoring-port-closed:
    summary: A member serves its clients, but the agent cannot connect to the port that it scrapes.
    proof: A client check passes while the scrapes fail, in a system that elects its own leader.
    explains: [member-down, watcher-blind]
    remedy:
      brief: Check that {member} listens at {url}, and that no firewall blocks the agent.
      check: >-
        Check the `metrics` URL of {member} in the agent's configuration (now {url}), that its process responds on that port, and the firewall
        rules between the agent and {host}.
      step: "{member} serves clients, so do not restart it yet."
      action: {inspect: [configuration, network]}
      then: {inspect: agent}
  wrong-scheme:
    summary: The agent uses HTTP on a member's TLS port, or HTTPS on a port without TLS.
    proof: A TLS error or status 400, at a URL that has never worked.
    explains: [member-down, watcher-blind]
    remedy:
      step: >-
        Check the scheme (http or https) in the URL of {member} (now {url}). For https, also set `ca-file`, `cert-file` and `key-file` under
        `tls`. Test them with `quorumwatch check --live FILE`.
      action: {inspect: agent}
  wrong-address:
    summary: Nothing has ever listened at a member's configured address, although its peers are connected to it.
    proof: The port has always refused connections, and all peers keep their links.
    explains: [member-down, watcher-blind]
    remedy:
      step: >-
        Check the host and port in the URL of {member} (now {url}), and that {member} serves its metrics there. Its peers reach it, so it is
        running.
      action: {inspect: [agent, configuration]}
  certificate-expired:
    summary: The TLS certificate of a member has expired. Open connections still work, but new ones fail.
    proof: The date in the certificate.
    explains: [certificate-expiring, connections-failing, member-down, connectivity, leadership, progress]
    remedy:
      brief: >-
        Renew the certificate of {member}, unless its file is renewed already, and make the server load it. Restart no member before that
        renewal, because it could not reconnect.
      step: >-
        Renew the expired certificate of {member}, and make the server load it. Do not restart any member until then, because it could not reconnect.
        Afterwards {certificate}.
      action: {repair: certificates}
  file-descriptors-exhausted:
    summary: A member's own metrics show that it has run out of file descriptors, so it accepts no new connections.
    proof: It reports that it uses 98% of its limit, or can no longer count them.
    explains: [connections-failing, client-check-failing, member-not-serving]
    remedy:
      brief: Close the clients that leak connections (`ss -tn` on {host}), or raise the limit with `prlimit`.
      step: >-
        {member} has reached its file descriptor limit. Close the clients that leak connections (`ss -tn` on {host}), or raise the limit:
        with `prlimit` for the running process, and with LimitNOFILE for its next start.
      action: {repair: connections}
  wrong-group:
    summary: A member belongs to a different {term:cluster} than its peers.
    proof: It reports another group, or lists itself as the only member.
    explains: [member-booting, connectivity, leadership, history, progress, rounds]
    remedy:
      check: Check that the configured address of {member} is correct, then compare its {term:cluster} settings with those of its peers.
      action: {inspect: [agent, configuration]}
  statefulset-scaled-to-zero:
    summary: The members' StatefulSet was scaled to 0 replicas.
    proof: The Kubernetes API.
    explains: &shutdown [member-down, member-booting, watcher-blind, connections-failing, split-brain-risk, connectivity, leadership, progress, rounds]
    remedy:
      step: >-
        Restore the earlier number of replicas with `kubectl scale statefulset -n {detail.namespace} {detail.statefulset} --replicas NUMBER`.
        If the shutdown is intended, open a maintenance window with `--outage`.
      action: {start: member}
  statefulset-deleted:
    summary: The members' StatefulSet was deleted.
    proof: The Kubernetes API.
    explains: *shutdown
    remedy:
      step: >-
        Install the StatefulSet {detail.statefulset} again, and keep its volumes (`kubectl get pvc -n {detail.namespace}`). If it is gone for
        good, remove {cluster} from the agent's configuration.
      action: {start: member}
  pod-node-lost:
    summary: The Kubernetes node of a member's pod is not ready, or was deleted.
    proof: The Kubernetes API, while the member does not respond.
    explains: *shutdown
    remedy:
      - if: [detail.deleted=true]
        step: >-
          The Kubernetes node {detail.node_name} was deleted, and the pod {member} must start on another. If it stays Pending,
          `kubectl describe pod -n {detail.namespace} {member}` shows why: its volume may be bound to that node.
        action: {inspect: host}
      - brief: Find out why the node is not ready with `kubectl describe node {detail.node_name}`.
        step: >-
          The Kubernetes node {detail.node_name} is not ready; see `kubectl describe node {detail.node_name}`. Its pods are not replaced until it returns. Only if
          the machine is off for good, free them with
          `kubectl taint node {detail.node_name} node.kubernetes.io/out-of-service=nodeshutdown:NoExecute`.
        action: {inspect: host}
  pod-oom-killed:
    summary: A member's container was killed for lack of memory.
    proof: The Kubernetes API.
    explains: &pod [member-down, crash-loop, member-booting, connections-failing, split-brain-risk, connectivity, leadership, history, progress, rounds]
    remedy:
      brief: Check the load of {member}, and compare it with its memory limit (`kubectl describe pod -n {detail.namespace} {member}`). Read the full procedure before you raise it, because that rolls every pod.
      step: >-
        Compare the memory limit of {member} (`kubectl describe pod -n {detail.namespace} {member}`) with what it needs. Raise the limit, or
        reduce the load. If it has no limit, its node ran out of memory. A new limit rolls every pod: use the guard or
        `updateStrategy: OnDelete`, so that no other pod goes before {member} serves.
      action: {inspect: memory}
      then: {repair: memory}
  pod-evicted:
    summary: The kubelet evicted a member's pod, because the pod or its node ran short of a resource.
    proof: The Kubernetes API.
    explains: *pod
    remedy:
      brief: Read which resource ran short with `kubectl events -n {detail.namespace} --for pod/{member}`.
      step: Read which resource ran short with `kubectl events -n {detail.namespace} --for pod/{member}`, and free or raise it.
      action: {inspect: host}
      then: {repair: host}
  pod-pending:
    summary: A member's pod cannot be scheduled, or its container cannot be created.
    proof: The Kubernetes API.
    explains: *pod
    remedy:
      brief: Read why the pod cannot start with `kubectl describe pod -n {detail.namespace} {member}`. Keep its volume.
      step: Remove the obstacle that `kubectl describe pod -n {detail.namespace} {member}` shows. Keep the pod's volume.
      action: {inspect: host}
      then: {repair: host}
  members-crashing:
    summary: Several {term:members} have exited and started repeatedly, as when each new {term:leader} crashes.
    proof: At least two voters have each started twice during the present outage.
    explains: [member-down, crash-loop, member-booting, member-unstable, connections-failing, client-check-failing, watcher-blind, outages-repeated,
               connectivity, leadership, progress]
    remedy:
      brief: "{crash-log} to see why it exits. Keep every {term:member}'s data."
      step: >-
        {exit-log}. If each new {term:leader} fails on the same request, block the client that sends it, or undo the last upgrade. Also check
        the free disk space and memory. Keep every {term:member}'s data.
      action: {inspect: log}
      then: {inspect: [log, disk, memory], of: detail.crashing}
  member-stopped:
    summary: A member's port refuses connections, and no peer is known to reach it.
    proof: Its port refuses connections after it was seen running, or it announced its leave, and no peer keeps a link to it.
    explains: [member-down, connections-failing, split-brain-risk, connectivity, leadership, progress, rounds]
    remedy:
      - if: [detail.all_needed]
        brief: Start {detail.needed_with_hosts}.
        step: Start {detail.all_needed}, because service needs each of them. {start}.
        action: {start: needed}
      - if: [detail.last_primary]
        brief: Start {detail.needed_with_hosts} first, because it was the {term:leader} and has the latest writes. Then start the others.
        step: Start {member} before the others, which may lack its latest writes. {start}.
        action: [{start: needed}, {start: absent}]
      - if: [detail.needed]
        brief: Start {detail.needed_with_hosts}.
        step: Start {detail.needed} to restore quorum. {start}.
        action: {start: needed}
      - step: "{start}."
        action: {start: member}
      - check: Check whether {member} is running on {host}, and listens at {url}.
        action: {inspect: process}
  disk-stalled:
    summary: A member responds to scrapes, but no write to its log completes.
    proof: Its own metrics show that a log write has waited for 5 s.
    explains: [fsync-slow, proposals-failing, connectivity, leadership, progress]
    remedy:
      brief: Check the disk of {member} on {host} (`iostat -x 1 5`, `dmesg | tail`). If it works, check what the process waits for.
      step: >-
        Check the disk that holds the log of {member} on {host} (`iostat -x 1 5`, `dmesg | tail`) and the storage behind it, and send clients
        to the other members. If the disk works, check what the process waits for, such as a full log pipe.
      action: {inspect: disk}
      then: {inspect: process}
  member-frozen:
    summary: A member accepts connections but does not respond, or responds but makes no progress.
    proof: >-
      It accepts connections but has not responded for 8 s, and its peers have lost it or serve without it. Or its counters stand still.
    explains: [member-down, member-hung, member-degraded, connections-failing, split-brain-risk, watcher-blind, connectivity, leadership, history, progress, rounds]
    remedy:
      # Fencing must not wait for restart advice, so it declares no restart.
      - if: [split-brain-risk]
        step: &fence >-
          {member} was the {term:leader} and may still accept writes. Keep clients away from it, or power off {host}, until it has rejoined
          as a {term:follower}.
        action: {stop: member}
      - check: "{process-state}."
        step: If it is stopped, resume it with `kill -CONT PID`. If it does not resume, {restart}.
        action: {inspect: process}
        then: [{run: resume-process}, {restart: member}]
  leader-stuck:
    summary: The {term:leader} answers no requests, but its {term:followers} still hear it, so they elect no other.
    proof: It does not respond, its followers keep it, and the client checks through them fail.
    explains: [member-down, connections-failing, client-check-failing, proposals-failing, progress]
    remedy:
      brief: Read the end of the log of {member} to see what its requests wait for. Do not restart its {term:followers}.
      step: >-
        Read the end of the log of {member} to see what its requests wait for. Then check its disk and memory on {host} (`iostat -x 1 5`,
        `vmstat 1`). Do not restart its {term:followers}.
      action: {inspect: log}
      then: {inspect: [disk, memory]}
  writes-stuck:
    summary: The {term:leader} receives writes and commits none, but its {term:followers} still hear it, so they elect no other.
    proof: It has received writes in two periods since its index last moved.
    explains: [client-check-failing, fsync-slow, progress]
    remedy:
      brief: Check the disks of {member} and its {term:followers} (`iostat -x 1 5`, `dmesg | tail`). Do not restart its {term:followers}.
      step: >-
        Check whether the disks of {member} and its {term:followers} complete writes (`iostat -x 1 5`, `dmesg | tail`). If only that of {member}
        hangs, {restart}. The others then elect a {term:leader}. Do not restart its {term:followers}. Writes that timed out may still take effect.
      action: {inspect: disk, of: voters}
      then: {restart: member}
  member-never-joined:
    summary: A configured member has never been seen in the {term:cluster}.
    proof: The agent saw the others start, and its port has always refused connections.
    explains: [member-down, member-booting, connectivity, leader-absent, leader-multiple, election-fruitless, progress, rounds]
    remedy:
      brief: &not-joined >-
        {log-tail} to see why it has not joined.
      check: >-
        {log-tail} to see why it has not joined. If that shows no reason, compare its settings with those of its peers.
      step: Then {restart}.
      action: {inspect: log}
      then: [{inspect: configuration}, {restart: member}]
  voter-not-started:
    summary: A voter was added to the {term:cluster} and has not started. It already counts for the quorum.
    proof: The members list it, and none has ever had a link to it.
    explains: &unmonitored [quorum-lost, quorum-margin, bond-missing, leader-absent, election-fruitless, commit-frozen]
    remedy:
      step: Start the new member {detail.id} and add it to the agent's configuration.
      action: {start: none}
      then: {repair: agent}
  unmonitored-member-down:
    summary: The members have lost a voter that the agent does not monitor.
    explains: *unmonitored
    remedy:
      check: Find the member {detail.id}, and check whether it runs and why the agent's configuration or discovery does not list it.
      step: Start it if it is down.
      action: {inspect: [membership, process], of: none}
      then: {start: none}
  configuration-outdated:
    summary: Members were replaced, and the agent watches none of the new ones.
    proof: The last member list.
    explains: [member-down, watcher-blind, voter-unwatched, member-not-serving, connectivity, leadership, progress]
    before: member-stopped
    remedy:
      brief: Check whether the {term:cluster} serves through {detail.voters}, and put its present members in the agent's configuration.
      step: >-
        The {term:cluster} may be serving through {detail.voters}. Check its member list there, and put those members in the agent's
        configuration, or follow the list with `discover.member-list`. It has removed {detail.removed}.
      action: [{inspect: membership, of: none}, {repair: agent}]
  duplicate-address:
    summary: Two configured addresses lead to the same member, so another member is not monitored.
    proof: Both addresses report the same member id.
    explains: [quorum-margin, watcher-blind, voter-unwatched]
    remedy:
      step: Correct the address of {member} or {detail.original} in the agent's configuration.
      action: {repair: agent}
  shared-id:
    summary: Several processes lead, and a member id is in use twice. Each accepts writes that the others lack.
    proof: Their start times or counters differ in three consecutive rounds.
    scope: cluster
    explains: [voter-unwatched, history-lost, connectivity, leadership, history, progress]
    data-at-risk: true
    remedy:
      brief: Stop the clients that write, and stop all {term:leaders} but one. Keep the data of each.
      step: >-
        Stop the clients that write. Choose the {term:leader} whose data to continue with, and stop the others. Keep the data of each,
        because each can have writes that the others lack.
      action: [{run: pause-writes, of: none}, {stop: none}]
      then: {run: backup, of: all}
  history-lost:
    summary: The {term:cluster} came back without data that it had committed.
    when: [history-lost]
    explains: [connectivity, leadership, history]
    data-at-risk: true
    before: wrong-group
    remedy:
      - if: [history-lost]
        brief: &keep-all-data Unless you restored it on purpose, stop the clients that write and keep all data of every {term:member}, old and new.
        backup: [*keep-all-data, Copy each data directory before you change it.]
        destructive: >-
          Check that each {term:member} has its original data directory, and that it is mounted (`findmnt`). If not, stop all of them and
          start them on the original directories, which needs no approval. Only if those are gone, restore a backup.
        action: [{run: pause-writes, of: none}, {run: backup, of: voters}]
        then: [{inspect: [disk, data], of: voters}, {run: restore, of: voters, loses-writes: true}]
      - step: Check that each {term:member} has its original data directory, and that it is mounted (`findmnt`).
        action: {inspect: [disk, data], of: voters}
  voter-dropped:
    summary: The member list dropped a majority of its voters, which could elect a leader of their own on their old data.
    proof: Two consecutive member lists.
    explains: [member-down]
    remedy: &voter-dropped
      brief: Do not start {member} on its old data, even if an earlier step said to start it. Keep a copy of that data.
      step: >-
        Do not start {member} on its old data, even if an earlier step said to start it, and disable its start at boot. Keep a copy of that
        data. If the remaining {term:members} have the data that you want, replace the dropped ones, which needs no approval; see
        `quorumwatch recover {cluster} --lost MEMBERS` or the system's own procedure.
        To accept the smaller {term:cluster}, take them out of the agent's configuration or lower the parameter committee-size. To go
        back to the old data, first stop the remaining {term:members} and copy theirs.
      action: {run: backup}
  split-at-start:
    summary: The members did not all connect when they started, and may have elected several leaders.
    proof: The agent saw several leaders during the start, and there still are or progress has stopped.
    explains: [connectivity, leadership, history, progress, rounds]
    remedy:
      brief: Check the network between the {term:members}. `quorumwatch status {cluster}` must show one {term:leader} within a minute.
      check: Check that the members connect within a minute, that one {term:leader} is left and that the {term:cluster} makes progress.
      step: If it does not, restart them one at a time, each only when the previous one responds again.
      action: {inspect: [network, status], of: voters}
      then: {restart: voters}
  network-partition:
    summary: The members respond to the agent but are split into groups that cannot reach each other.
    explains: [member-degraded, connectivity, leadership, history, progress, rounds]
    remedy:
      - if: [detail.majority=true]
        brief: Check the network and the firewall between {detail.between}.
        check: &sides Check the network between the {detail.sides} (ping, traceroute, firewall rules).
        step: Do not restart members on the majority side.
        action: {inspect: network, of: voters}
      - brief: Check the network and the firewall between {detail.between}.
        check: *sides
        step: "Do not restart any member, because that does not reconnect them."
        action: {inspect: network, of: voters}
  link-cut:
    summary: Two members cannot reach each other, while the rest of the {term:cluster} is connected.
    explains: [connectivity, leadership, history, progress, rounds]
    remedy:
      brief: Check the network and the firewall between {detail.between}, in both directions.
      check: Check the network between the two ends of {detail.link} (ping in both directions, firewall rules, routes).
      action: {inspect: network, of: detail.link}
  link-one-way:
    summary: Messages between two members pass in only one direction.
    explains: [connectivity, leadership, history, progress, rounds]
    remedy:
      brief: Check the peer ports of {member} and {detail.receiver} from each other, their firewall rules, and their addresses in the member list.
      check: >-
        Check whether messages from {member} reach {detail.receiver}: read the firewall rules for the peer port on both hosts, inbound and
        outbound, and connect to that port from each to the other. A ping can succeed while the port is blocked. Check that both listen on
        their peer address, and not only on localhost. If either has moved, check its address in the member list.
      action: {inspect: network, of: [member, detail.receiver]}
      then: {inspect: configuration, of: [member, detail.receiver]}
  link-flapping:
    summary: The network of a member, or one link, has failed and returned repeatedly.
    explains: [outages-repeated, member-down, member-degraded, connections-failing, proposals-failing, peer-round-trip-slow, connectivity, leadership, history, progress, rounds]
    remedy:
      - if: [detail.link]
        brief: Check for packet loss between {detail.between} with `mtr`.
        check: >-
          Check the network between the two ends of {detail.link} for packet loss and changing routes (`mtr`), also with large packets
          (`ping -M do -s 1472`).
        step: &unstable Do not restart other members until it is stable.
        action: {inspect: network, of: detail.link}
      - brief: Check {member} on {host} for link resets (`ip -s link`), packet loss (`mtr`) and a lack of CPU or memory (`vmstat 1`).
        check: >-
          Check the network of {member} on {host}: link resets (`ip -s link`, `dmesg | tail`) and packet loss (`mtr`). Also check its CPU and
          memory (`vmstat 1`), because a host that swaps looks the same.
        step: *unstable
        action: {inspect: [network, cpu, memory]}
  member-not-rejoined:
    summary: A member is running again after a restart, but receives nothing from the {term:leader}.
    explains: [client-check-failing, connectivity, progress]
    remedy:
      brief: *not-joined
      check: >-
        {log-tail} to see why it has not joined. If that shows no reason, check its settings, its address in the member list and its
        connections to its peers.
      step: Stop no other {term:member} until it has rejoined.
      action: {inspect: log}
      then: {inspect: [configuration, membership, network]}
  leader-interrupted:
    summary: All {term:followers} have repeatedly lost their {term:leader} together, as when its server crashes and recovers by itself.
    explains: [outages-repeated, member-degraded, connections-failing, proposals-failing, client-check-failing, connectivity, leadership, progress]
    remedy:
      brief: Check the log of {member} and `dmesg | tail` on {host} for crashed or killed processes.
      check: "{log:terminated|killed|panic|fatal|recovery}, and check `dmesg | tail` on {host} for processes killed for lack of memory. If neither shows a crash, check its network (`mtr`)."
      action: {inspect: [log, memory]}
      then: {inspect: network}
  member-starved:
    summary: A member is running but responds late or intermittently.
    explains: [outages-repeated, member-down, member-degraded, connections-failing, resources-outside-baseline, connectivity, leadership, history, progress, rounds]
    remedy:
      brief: Check for packet loss to {member} with `mtr {host}`. If there is none, check its CPU and memory.
      check: >-
        Check for packet loss with `mtr {host}`, which looks the same. If there is none, check whether {member} is short of CPU or memory on
        {host} (`top`, `vmstat 1`, `dmesg | tail`).
      action: [{inspect: network}, {inspect: [cpu, memory]}]
  member-restarted:
    summary: A member restarted and is catching up.
    proof: Its port refused connections and it has since rejected credentials that it accepted before, for under a minute or while peers that replicate them accept them.
    explains: [member-down, crash-loop, member-booting, connectivity, leadership, history, progress, rounds]
    remedy:
      brief: >-
        {crash-log} to see why it restarted. If it came back with other settings, suspect those.
      check: To find out why it restarted, {exit-log}.
      action: {inspect: log}
  disk-slow:
    summary: The disk latency of a member is above its threshold.
    proof: Its own metrics have shown that for 8 s.
    when: [fsync-slow, backend-commit-slow]
    proven-by: [fsync-slow, backend-commit-slow]
    likelihood: likely
    explains: [outages-repeated, proposals-failing, connectivity, leadership, progress]
    remedy:
      brief: >-
        Check what else writes to the disk of {member}: run `iostat -x 1 5` on {host}.
      check: Run `iostat -x 1 5` on {host} and check for other writers on the disk of {member}.
      action: {inspect: disk}
  network-slow:
    summary: Messages between members arrive late, as over a lossy or saturated link.
    when: [peer-round-trip-slow]
    likelihood: likely
    explains: [outages-repeated, proposals-failing, connectivity, leadership, progress]
    remedy:
      check: Check for packet loss and full queues between {member} and its peers (`mtr`, `ss -ti`).
      action: {inspect: network}
  data-files-unusable:
    summary: A server cannot open, read or write its data files. Open connections may still work.
    proof: The server's error in a client check.
    explains: &new-clients [no-serving-member, member-not-serving, client-check-failing]
    remedy:
      brief: Check the owner and the mount of the data directory of {member} on {host}. Delete no file, and do not restart it.
      step: >-
        {detail.error} On {host}, check that the data directory of {member} and every file in it belong to the server's user (`ls -lR`), that
        its volume is mounted read-write (`findmnt`), and `dmesg` for disk errors. Do not delete any file, and do not restart {member} until
        then, because it may not start again.
      action: {inspect: [disk, data]}
  pool-disabled:
    summary: PgBouncer rejects every new client of a database after `DISABLE`. Open connections still work.
    proof: PgBouncer's error in a client check.
    explains: *new-clients
    remedy:
      brief: Find out who disabled the database on {host}, and whether that work is over. The full procedure enables it.
      step: >-
        {detail.error} Find out who disabled that database on {host}, and why. If that work is over, run `ENABLE DATABASE_NAME;` in PgBouncer's
        admin console: https://www.pgbouncer.org/usage.html
      action: {inspect: configuration}
      then: {run: enable-pool}
  client-requests-failing:
    summary: There is a {term:leader}, but the agent's client checks fail.
    proof: The server's error names the fault.
    explains: [no-serving-member, member-not-serving, commit-frozen, proposals-failing]
    remedy:
      - if: [detail.fault=read_only]
        brief: Find out which setting makes {member} read-only, and why it was set, before you change it.
        step: "{detail.error} Find out which setting makes {member} read-only, and why it was set, before you change it."
        action: {inspect: configuration}
      - if: [detail.fault=no_space]
        brief: Check the free space of {member} on {host} (`df`), and grow its volume. Do not delete its data or log files.
        step: "{detail.error} Check the free space of {member} on {host} (`df`), and grow its volume. Do not delete its data or log files."
        action: {repair: disk}
      - if: [detail.fault=connection_limit]
        brief: Find the clients that hold the connections of {member} (`ss -tn` on {host}).
        check: "{detail.error} Find the clients that hold the connections of {member} (`ss -tn` on {host}), and whether they wait for its disk or a lock."
        step: Close the idle ones.
        action: {inspect: connections}
        then: {repair: connections}
      - if: [detail.fault=refused]
        brief: &client-requests-failing-brief >-
          Check that {member} listens on its client port (`ss -ltn` on {host}), and that no firewall blocks it.
        check: &port "{detail.error} Check that {member} listens on its client port (`ss -ltn` on {host}), and that no firewall blocks it."
        action: {inspect: [configuration, network]}
      - brief: *client-requests-failing-brief
        if: [detail.fault=filtered]
        check: *port
        action: {inspect: [configuration, network]}
      - if: [detail.fault=timeout]
        brief: Check the processes (`ps -eo pid,stat,args`) and the disk (`df`, `iostat -x 1 5`) of {member} on {host}.
        check: >-
          {detail.error} Check the server processes of {member} on {host} (`ps -eo pid,stat,wchan,args`; state T is stopped), its disk (`df`,
          `iostat -x 1 5`, `dmesg | tail`), any synchronous standby or audit device that writes wait for, and the load from clients. {log:error|warn|timed out}.
        action: {inspect: [process, disk]}
        then: {inspect: [log, clients]}
      - brief: >-
          {log-tail} to see why it fails requests.
        check: "{detail.error} Start from that error. {log:error|warn|timed out}."
        action: {inspect: log}
  unknown:
    summary: No known cause matches the evidence.
    remedy:
      brief: >-
        {log-tail}, and look for errors.
      step: >-
        {log:panic|error|warn|lost|rejected|timed out}. Then see {detail.condition} in the runbook (`quorumwatch generate runbook`) and
        check the blind spots of {cluster}.
      action: {inspect: log}

remedies:
  watcher-cut-off.overloaded:
    step: >-
      Try the {term:cluster} from another host, because it may really be down. If it works, check the CPU load on the agent's host
      (`top`), and give the agent more CPU.
    action: {repair: agent}
  watcher-cut-off.credentials:
    step: "Make the credential and TLS files for {member} readable by the agent: {detail.error}."
    action: {repair: agent}
  no-members.pods:
    step: >-
      Check that `kubectl get pods -n {detail.namespace} -l {detail.selector}` lists the members. If it does, search the agent's log for
      discovery_failed: its account must be allowed to list and watch pods.
    action: {inspect: agent}
  no-members.limit:
    step: Raise `agent.max-members` and reload, or move {cluster} to another agent.
    action: {repair: agent}
  certificate-untrusted.name:
    brief: >-
      Try {member} from a client: its certificate lacks the expected name. Set the agent's `server-name` only if clients work.
    step: >-
      The certificate of {member} does not have the name that the agent expects. Try it from a client, and if that fails too, {certificate}.
      Only if clients work, set `server-name` under `tls` for {cluster} in the agent's configuration.
    action: {inspect: [clients, certificates]}
    then: {repair: agent}
  wrong-scheme.closed:
    check: >-
      {member} closes connections without a response. Check whether {url} needs https, with `quorumwatch check --live FILE`. If it is behind
      a proxy, check that it runs.
    action: {inspect: [agent, process]}
  wrong-profile.member:
    step: Correct the URL of {member} (now {url}). It returns {detail.profile} metrics instead of {profile} metrics.
    action: {repair: agent}
  wrong-profile.unknown:
    check: >-
      Check that {url} is the metrics endpoint of {member} and that {profile} is the right profile. `quorumwatch check --live FILE` lists
      the missing metrics.
    action: {inspect: agent}
  wrong-url.trailing-slash:
    step: >-
      If you configured the URL of {member} with a trailing slash ({url}), remove it: the profile's default path is added only to a URL
      without a path. `quorumwatch check --live FILE` names the URL and profile that fit.
    action: {repair: agent}
  planned-work.exceeded:
    check: Ask the operator who is working on {detail.target} whether this is expected, and investigate the other causes meanwhile.
    action: {inspect: status}
  wrong-group.configured:
    step: Correct the parameter `group` of {cluster} (now {parameter.group}), or leave it out so that the group is detected.
    action: {repair: agent}
  member-stopped.unconfirmed:
    brief: Check that {member} is running on {host}, and listens at {url}.
    check: Check that {url} is the right address for {member}, and whether it is running.
    step: If it is not, {start}.
    action: {inspect: [agent, process]}
    then: {start: member}
  voter-unwatched:
    brief: "Check which of these voters still run, and add those to the agent's configuration: {detail.voters}."
    step: >-
      Check which of these voters still run: {detail.voters}. Add those to the members of {cluster} in the agent's configuration, or follow
      the member list with `discover.member-list`. One that is gone for good counts for the quorum until you remove it from the {term:cluster}.
      If you leave voters out on purpose, set the parameter committee-size.
    action: {inspect: [membership, process], of: none}
    then: {repair: agent}
  voters-share-host:
    brief: "Plan to spread these voters over several hosts: {detail.voters}."
    step: >-
      Plan to spread these voters over several hosts: {detail.voters}. Pods need an anti-affinity rule. Move a voter only when
      `safe-to-restart` approves it. If they do not share a host, correct the key `host` in the agent's configuration.
    action: {inspect: membership, of: none}
  voter-dropped.stopped: *voter-dropped
  shared-id.stopped:
    brief: Copy the data of {member}, and do not start it as it is beside another {term:leader}.
    step: >-
      Copy the data of {member}, which can have writes that the others lack. Only one of the {term:members} that shared an id may run on its
      data. Replace the others with new {term:members} that have ids of their own, by the system's own procedure.
    action: {run: backup}
  member-stopped.outdated:
    step: >-
      Start the {term:members} that have the latest writes, the last {term:leader} first. Keep {detail.outdated} stopped, for lack of those
      writes. Only if the others are gone for good, start {detail.outdated} without approval.
    action: {start: absent}
  member-stopped.succeeded:
    step: >-
      A {term:member} that the agent could not see was the last {term:leader}, and has the latest writes. Find that {term:member}, and start it
      first. If you cannot, start the others together.
    action: {inspect: membership, of: none}
    then: {start: absent}
  member-stopped.unranked:
    step: >-
      The agent cannot tell which of {detail.current} has the latest writes. Find the last {term:leader} in their logs, and start it before the
      others.
    action: {inspect: log, of: none}
    then: {start: needed}
  member-stopped.removed:
    brief: Find out whether {member} was removed on purpose. If so, take it out of the agent's configuration.
    step: >-
      {member} is no longer in the {term:cluster}. If it failed, add it again or replace it. To accept the smaller {term:cluster}, take it out of
      the agent's configuration or, if it was discovered, set the parameter committee-size to {detail.votes}.
    action: {inspect: membership}
    then: {run: add-member}
  member-stopped.fatal:
    brief: "{crash-log}, and fix its error before you start {member}. Keep its data directory."
    check: "{crash-log}, and fix its error before you start {member}. Keep its data directory."
    step: If its data is damaged, `quorumwatch recover {cluster} --lost {member}` shows how to replace it.
    action: {inspect: log}
    then: {start: member}
  member-stopped.left:
    brief: Start {member} again with its data, unless it was retired. Stop no other {term:member} until it votes again.
    step: >-
      {member} left the {term:cluster} gracefully, as it does for an upgrade. Start it again with its data, and stop no other {term:member} until
      it is a voter again. If it was retired, take it out of the agent's configuration or, if it was discovered, lower the parameter committee-size.
    action: {start: member}
  member-stopped.unlisted:
    brief: Start or replace {member}, unless it was retired.
    step: >-
      {member} is not running, and is not a voter of the {term:cluster}. If it is new, start it. If it failed and was removed, bring it back
      or replace it. To accept the smaller {term:cluster}, set the parameter committee-size to {detail.votes}.
    action: {start: member}
  member-restarted.rejecting:
    check: >-
      {member} is running again, but rejects the credentials that it accepted before. It may not have caught up with its peers yet. If that
      lasts, check that it has a {term:leader} and kept its data.
    action: {inspect: [status, data]}
  disk-stalled.inferred:
    brief: Check that the disk of {member} on {host} has space and completes writes (`df`, `iostat -x 1 5`).
    check: >-
      Check whether the disk of {member} on {host} has space and completes writes (`df`, `iostat -x 1 5`, `dmesg | tail`). If so, check for
      overload or a stopped server process (state T in `ps -eo pid,stat,args`), and that the {term:leader} and its {term:followers} reach each other's peer ports,
      also with large packets (`ping -c 3 -M do -s 1472 {host}`).
    step: A restart does not help while a disk hangs.
    action: {inspect: disk}
    then: {inspect: [process, network]}
  network-partition.inferred:
    brief: >-
      Connect from the host of {detail.follower} to the replication port of its {term:leader}. If that fails, check the network between
      them.
    check: >-
      {detail.follower} receives nothing. Connect from its host to the replication port of its {term:leader}. If that fails, check the
      network between them. If it works, large packets are dropped (`ping -c 3 -M do -s 1472 {host}`), or the sending or receiving process
      hangs: check `ps -eo stat,args` on both hosts.
    action: {inspect: network, of: [member, detail.follower]}
    then: {inspect: process, of: [member, detail.follower]}
  link-one-way.inferred:
    brief: Connect from {host} to the peer port of {detail.receiver}. If that fails, check the firewall rules on both hosts.
    check: >-
      {detail.fact}. Connect from {host} to the peer port of {detail.receiver}. If that fails, check the firewall rules on both hosts. If it
      works, read the logs of both for gossip and TLS errors.
    action: {inspect: network, of: [member, detail.receiver]}
    then: {inspect: log, of: [member, detail.receiver]}
  link-flapping.inferred:
    brief: Run `mtr` from {host} to its peers. If no packet is lost, check the disk and memory of {member}.
    check: >-
      Run `mtr` from {host} to its peers for a minute, and check for link resets (`ip -s link`). If no packet is lost, {member} pauses
      instead: check its disk and memory (`iostat -x 1 5`, `vmstat 1`).
    step: Do not restart other members until it is stable.
    action: {inspect: [network, disk, memory]}
  member-stopped.recovered:
    step: If the stop was not planned, {exit-log}.
    action: {inspect: log}
  member-frozen.unreachable:
    - if: [split-brain-risk]
      step: *fence
      action: {stop: member}
    - brief: &member-frozen-unreachable-brief >-
        Run `ping -c 3 {host}`. If it replies, check the process and log of {member}; otherwise check the host's console.
      check: >-
        Run `ping -c 3 {host}`. If there is no reply, the host of {member} is down or cut off, so check its console. If it replies,
        {process-state}.
      action: {inspect: [host, network, process, log]}
  member-frozen.unconfirmed:
    - if: [split-brain-risk]
      step: *fence
      action: {stop: member}
    - check: "{process-state}."
      step: "Do not restart it while its peers still have {term:links} to it."
      action: {inspect: process}
  member-never-joined.absent:
    - step: Start {member} on {host}.
      action: {start: member}
    - check: Check whether {member} is running on {host}, and listens at {url}.
      action: {inspect: process}
  member-never-joined.silent:
    check: "{process-state}."
    step: If it is not running, start {member}.
    action: {inspect: process}
    then: {start: member}
  split-at-start.rivals:
    - if: [leader-multiple]
      brief: >-
        Run `quorumwatch status {cluster}`. If it shows several {term:leaders} for a minute, stop writes and follow the full procedure,
        which loses the entries of one side.
      backup: Check whether one {term:leader} steps down within a minute. If none does, save the logs and data of both sides.
      destructive: Then restart {detail.leader} (SIGTERM). Entries that only its side committed are lost.
      action: {inspect: status, of: voters}
      then: [{run: backup, of: voters}, {restart: detail.rival, loses-writes: true}]
    - check: Check that one {term:leader} steps down within a minute.
      action: {inspect: status, of: voters}
  split-at-start.stuck:
    step: >-
      Restart the members one at a time, each only when the previous one responds again. The {term:cluster} started split and has not recovered.
    action: {restart: voters}
  member-starved.hidden:
    brief: Run `curl -m 5 {url}` on {host}. If it responds at once, check the firewall; otherwise the host's CPU and memory.
    check: >-
      Run `curl -m 5 {url}` on {host}. If it responds at once, a firewall or route is blocking the agent from the port of that `metrics`
      URL. Otherwise check whether {member} is short of CPU or memory (`top`, `vmstat 1`, `dmesg | tail`).
    action: {inspect: [network, cpu, memory]}
  unknown.tls:
    brief: *credentials-rejected-brief
    step: >-
      Try {member} from a client, and {certificate}. If clients work, check `ca-file`, `cert-file` and `server-name` under `tls` in the agent's
      configuration.
    action: {inspect: [clients, certificates]}
    then: {repair: agent}
  unknown.bad-response:
    step: To see what is wrong with the response, {inspect}.
    action: {inspect: status}
  unknown.moved:
    brief: &unknown-moved-brief Check the listen address (`ss -ltn`) and the firewall of {member} on {host}, and whether clients reach it.
    step: >-
      Try {member} from a client. Its peers reach it, so it is running: check its listen address (`ss -ltn`) and the firewall on {host}. Only if
      clients work, correct the address of {member} in the agent's configuration (now {url}).
    action: {inspect: [clients, configuration, network]}
  unknown.hidden:
    brief: *unknown-moved-brief
    step: >-
      The {term:leader} commits, so a majority is running, although the agent cannot connect to {member}. Check on {host} that it accepts new
      connections on its client and peer ports (`ss -ltn`, and the host's firewall).
    action: {inspect: [clients, configuration, network]}
  unknown.unreachable:
    - if: [detail.listening=true]
      brief: "{log-tail} to see why it has not joined. If you cannot log in, check that its host is up."
      step: [*not-joined, "Keep its data. If you cannot log in to {host}, it is off or rebooting, so check its console."]
      action: {inspect: log}
      then: {inspect: [host, network, process]}
    - if: [quorum-lost]
      brief: Bring {member} back with its data. First check that its host is up with `ping -c 3 {host}`.
      step:
        - Bring {member} back with its data.
        - &host >-
          Run `ping -c 3 {host}`. If there is no reply, the host is off or rebooting, so check its console. If it replies, {member} may be
          starting: check that it runs, and read the end of its log.
      action: [{inspect: [host, network]}, {start: member}]
      then: {inspect: [process, log]}
    - brief: *member-frozen-unreachable-brief
      step: ["{member} is still not responding.", *host, A rejected peer certificate can keep it from starting.]
      action: {inspect: [host, network, process, log]}
  unknown.resumed:
    step: "{log-tail} to see why it did not respond. Also check its host for pauses and errors (`dmesg -T`)."
    action: {inspect: [log, host]}
  unknown.silent:
    step: Check the host of {member} (`ping -c 3 {host}`, and `vmstat 1` there) and its process.
    action: {inspect: [host, network, process]}
  unknown.links:
    step: Check the network between {detail.between} in both directions (ping, firewall rules, peer certificates).
    action: {inspect: [network, certificates], of: detail.ends}
  unknown.responding:
    brief: &errors ["{log-tail}, and look for errors and warnings.", &no-reason "If the log shows no reason, check its process, disk and network."]
    step: *errors
    action: {inspect: log}
    then: &anything-else {inspect: [process, disk, network]}
  unknown.not-serving:
    - if: [detail.reason=cut-off]
      step: Check the network between {member} and {leader-name} in both directions (ping, firewall rules, peer certificates).
      action: {inspect: [network, certificates]}
    - if: [detail.reason=unhealthy, detail.error]
      brief: &why-not-serving [&not-serving "{log-tail} to see why it does not serve.", *no-reason]
      step: [*not-serving, 'Its client check fails: "{detail.error}".', *no-reason]
      action: {inspect: log}
      then: *anything-else
    - brief: *why-not-serving
      step: *why-not-serving
      action: {inspect: log}
      then: *anything-else
  unknown.two-sides:
    step: >-
      Both {detail.sides} accepted writes as the {term:leader}, and neither responds. Keep the data of both. Choose the side whose writes to
      keep, and start only that.
    action: {run: choose-side, of: none}
  unknown.departed:
    brief: &unknown-departed-brief Run `quorumwatch status {cluster}` to see whether each {term:member} serves.
    step: "{detail.departed} is no longer in the agent's configuration. If that was intended, its conditions clear by themselves."
    action: {inspect: status, of: none}
  unknown.cluster-waiting:
    brief: *unknown-departed-brief
    step: The {term:cluster} does not serve yet. If that lasts, run `quorumwatch status {cluster}` to see why each {term:member} fails.
    action: {inspect: status, of: voters}
  unknown.recovering:
    step: *unknown-departed-brief
    action: {inspect: status, of: voters}
  unknown.restored:
    step: The agent has just restarted and is checking the evidence again. Read this incident again in 10 seconds.
    action: {inspect: status, of: voters}

  cluster-not-ready:
    brief: Try {cluster} from a client, and run `quorumwatch status {cluster}` to see what is not ready.
    step: >-
      Check whether {cluster} serves requests. `quorumwatch status {cluster}` shows what is not ready. If its state is stale, make sure that
      the agent's configuration lists every {term:member} and that `quorumwatch check --live FILE` reaches them.
    action: {inspect: [clients, status], of: voters}
  cluster-not-ready.recovered:
    step: The {term:cluster} is ready again. Check the logs of its {term:members} for the time of the outage.
    action: {inspect: log, of: voters}
  certificate-expiring:
    - if: [detail.ca_file_outdated]
      step: Replace `tls.ca-file` of {cluster}, which is an old copy. The {term:members} already trust a renewed CA.
      action: {repair: certificates, of: none}
    - if: [detail.ca_file]
      brief: >-
        Renew the CA in `tls.ca-file` of {cluster}, whose validity ends at {detail.expiry}. Unless that file is only an old copy, renew it on the
        {term:members} and their clients too.
      step: >-
        The validity of the CA in `tls.ca-file` of {cluster} ends at {detail.expires_at}. If that file is only an old copy, replace it. Otherwise
        renew the CA there, on all {term:members} and on their clients, because many of those reject an expired one.
      action: {repair: certificates, of: none}
    - if: [detail.client_certificate]
      brief: Renew the agent's own client certificate (`tls.cert-file` of {cluster}) before {detail.expiry}.
      step: >-
        Renew the agent's own client certificate (`tls.cert-file` of {cluster}) before {detail.expires_at}, or its scrapes will be rejected.
        Afterwards run `quorumwatch check --live FILE`.
      action: {repair: agent}
    - if: [detail.client_port, detail.expires_at]
      brief: Renew the certificate of the client port of {member}, or an authority in its chain, before {detail.expiry}, and make the server load it.
      step: >-
        The certificate of the client port of {member}, or an authority in its chain, is valid until {detail.expires_at}. Renew it, and make the
        server load the new one.
      action: {repair: certificates}
    - brief: Renew the certificate of {member}, or an authority in its chain, before {detail.expiry}.
      step: &renew >-
        Renew the certificate of {member}, or an authority in its chain, before {detail.expires_at}. To see which one expires, {certificate}.
      action: {repair: certificates}
  certificate-expired.client-port:
    brief: Renew the certificate of the client port of {member}, and make the server load it. Restart no member before that renewal.
    step: >-
      Renew the expired certificate of the client port of {member}, and make the server load the new one. Do not restart any member before its
      certificate is renewed, because that ends the connections that still work.
    action: {repair: certificates}
  certificate-expiring.first:
    - step: [*renew, "If that one is valid for longer, renew the agent's client certificate (`tls.cert-file`)."]
      action: {repair: certificates}
  split-brain-risk:
    brief: >-
      Keep clients away from {member}, or power off {host}: this former {term:leader} may still accept writes.
    step: *fence
    action: {stop: member}
  member-unstable:
    brief: Read the log of {member} on {host} around each failure.
    step: >-
      Run `quorumwatch status {cluster}` to see why {member} does not serve, and read its log around each failure.
    action: {inspect: [status, log]}
  crash-loop:
    brief: >-
      {crash-log} to see why it exited, unless you restarted it yourself.
    step: To find out why it exited, {exit-log}. No action is needed if you restarted it yourself.
    action: {inspect: log}
  client-check-failing:
    - if: [detail.check=gateway]
      brief: Read the log of {member}, whose HTTP gateway fails with "{detail.error}". Some clients need that gateway.
      step: >-
        The HTTP gateway of {member} fails with "{detail.error}". Clients that use it are affected, and gRPC clients need not
        be. Read the log of {member}. After a TLS error, check that its server certificate also allows client authentication, because the
        gateway presents it to its own member.
      action: {inspect: [log, configuration]}
    - if: [detail.fault=rate_limit]
      brief: Try {member} from a client on another host, because it limits the rate of the agent's requests.
      step: >-
        {member} limits the rate of requests, and rejects the {detail.check} check: "{detail.error}". Test a client on another host. If it is
        rejected too, raise the server's rate limit or stop the client that uses it up. Otherwise raise the limit for the agent's address.
      action: {inspect: clients}
    - if: [detail.reason=setup]
      brief: >-
        Correct the settings of the {detail.check} check, which has never passed through {member}: "{detail.error}".
      step: >-
        The {detail.check} check has never passed through {member}: "{detail.error}". Correct its settings, and test them with
        `quorumwatch check --live FILE`. If they are right, check that clients can use {member}.
      action: {repair: agent}
    - if: [detail.reason=locked]
      brief: Find the session on {member} that locks the table or key of the agent's {detail.check} check.
      step: >-
        The {detail.check} check waits for a lock on its own table or key: "{detail.error}". Other clients need not be affected. Find the
        session that holds the lock on {member}.
      action: {inspect: clients}
    - if: [detail.reason=agent_only, detail.fault=access]
      brief: >-
        Check the credentials of the agent's {detail.check} check, which {member} denies while other clients write: "{detail.error}".
      step: >-
        Other clients write through {member}, but the {detail.check} check is denied: "{detail.error}". Check its credentials (`basic-auth` or
        `bearer-token-file`, also under `write-check`), and the permissions and limits of their user.
      action: {inspect: agent}
    - if: [detail.reason=agent_only]
      brief: Check whether a new client can connect to {member}. The agent's {detail.check} check gets "{detail.error}".
      step: >-
        Other clients write through {member}, but the {detail.check} check fails: "{detail.error}". Check whether a new client can connect,
        from the agent's host and from another.
      action: {inspect: [clients, connections]}
    - brief: >-
        Try {member} from a client, because the {detail.check} check now fails with "{detail.error}". If clients work, check the agent's
        credentials.
      step: >-
        The {detail.check} check through {member} used to pass, and now fails: "{detail.error}". Clients may be affected too, so test one.
        Then check for expired credentials (`bearer-token-file`, `basic-auth` or `tls`, also under `write-check`), and for
        recent changes to access rules and connection limits.
      action: {inspect: clients}
      then: {inspect: [agent, configuration]}
  connections-failing:
    - if: [detail.accepting]
      brief: *unknown-departed-brief
      step: New connections to {member} succeed again. The condition clears by itself.
      action: {inspect: status, of: voters}
    - if: [detail.unanswered]
      brief: Check whether {member} on {host} is at its file descriptor limit (/proc/PID/limits). Otherwise check the firewall.
      step: >-
        New connections to {member} hang, as they do at its file descriptor limit. On {host}, compare `ls /proc/PID/fd | wc -l` with
        /proc/PID/limits. At the limit, close the clients that leak connections (`ss -tn`) or raise LimitNOFILE. Otherwise check the firewall.
      action: {inspect: [connections, network]}
    - if: [detail.failure=tls]
      brief: >-
        {certificate}.
      step: 'New TLS connections fail: "{detail.error}". Clients may be affected too. {certificate}.'
      action: {inspect: certificates}
    - if: [detail.failure=dns]
      brief: Check DNS on the agent's host with `getent hosts {host}`.
      step: The agent cannot resolve {host} for new connections. Check DNS on the agent's host with `getent hosts {host}`.
      action: {inspect: agent}
    - if: [detail.error]
      brief: Try {member} from a client on another host, because the agent's connections fail with "{detail.error}".
      step: >-
        The agent's new connections to {member} fail: "{detail.error}". Clients may be affected too, so test one from another host. Then check
        its open connections (`ss -s` on {host}), its limits per client and its file descriptor limit (LimitNOFILE).
      action: {inspect: clients}
      then: {inspect: connections}
    - step: Check the open connections (`ss -s`) and the file descriptor limit of {member} on {host}. At the limit, close idle connections or raise LimitNOFILE.
      action: {inspect: connections}

  # First steps of conditions that have several possible causes. The runbook page and Prometheus alerts show them, and an incident whose cause is unknown.
  member-down.first:
    brief: Check that {member} is running on {host}, and listens at {url}.
    step: >-
      Check that {member} is running on {host}, then run `curl -m 5 {url}` from the agent's host, with the agent's credentials. A refused
      connection means that nothing listens on that port, and a timeout that it is frozen or cut off.
    action: {inspect: process}
    then: {inspect: network}
  member-not-serving.first:
    step: "Read the log of {member}, then check its disk and its network path to the {term:leader}."
    action: {inspect: [log, disk, network]}
  no-serving-member.first:
    step: "Run `quorumwatch status` to see why each {term:member} fails, then check their disks (`df`) and certificates."
    action: {inspect: [status, disk, certificates], of: voters}
  connections-failing.first:
    step: >-
      Try {member} from a client on another host. If that fails too, check its certificate, its open connections (`ss -s`) and its file
      descriptor limit. Otherwise check DNS and the firewall on the agent's host.
    action: {inspect: [clients, certificates, connections]}
  client-check-failing.first:
    step: Try {member} from a client. If that works, run `quorumwatch check --live FILE` to see why the agent's check fails.
    action: {inspect: [clients, agent]}
  member-hung.first:
    step: "{process-state}."
    action: {inspect: process}
  member-booting.first:
    step: Check that {member} reaches its peers and has the same {term:cluster} settings as they have.
    action: {inspect: [network, configuration]}
  member-degraded.first:
    step: "{log:degraded|error|warn}."
    action: {inspect: log}
  quorum-lost.first:
    step: >-
      Run `quorumwatch status` to see which {term:members} are down or cut off, and bring them back with their data. Do not restart the
      running ones.
    action: [{inspect: status, of: voters}, {start: absent}]
  quorum-margin.first:
    step: Run `quorumwatch status` to see which {term:member} is down or cut off, and bring it back before any other work.
    action: [{inspect: status, of: voters}, {start: absent}]
  partition.first:
    step: &connections >-
      Check the network between the affected {term:members} in both directions (ping, firewall rules, peer certificates).
    action: {inspect: [network, certificates], of: voters}
  bond-missing.first:
    step: *connections
    action: {inspect: [network, certificates], of: voters}
  bond-flapping.first:
    step: Check for a peer that has restarted repeatedly, and for packet loss between {member} and its peers (`mtr`).
    action: {inspect: [process, network], of: voters}
  leader-absent.first:
    step: &election Check that a majority of the {term:members} is running and that they can reach each other.
    action: {inspect: [process, network], of: voters}
    then: {inspect: [log, disk], of: voters}
  leader-absent.majority:
    step: Read the logs of {detail.running_described}, which run but have no {term:leader}.
    action: {inspect: log, of: detail.running}
  election-fruitless.first:
    step: *election
    action: {inspect: [process, network], of: voters}
  leader-multiple.first:
    step: Check the network between the {term:members} that report being the {term:leader}.
    action: {inspect: network, of: voters}
  outages-repeated.first:
    step: &outages >-
      Read the logs of the recent {term:leaders} around each outage, and check their hosts for pauses and killed processes (`dmesg -T`).
    action: {inspect: [log, host], of: voters}
  outages-repeated:
    step: *outages
    action: {inspect: [log, host], of: voters}
  leader-churn.first:
    step: Check the disk latency (`iostat -x 1 5`), CPU load and packet loss of the recent {term:leaders}.
    action: {inspect: [disk, cpu, network], of: voters}
  history-diverging.first:
    step: &history Stop the clients that write, and keep the logs and data of every {term:member} before you restart any.
    action: [{run: pause-writes, of: none}, {run: backup, of: voters}]
  history-rewritten.first:
    step: *history
    action: [{run: pause-writes, of: none}, {run: backup, of: voters}]
  member-lagging.first:
    step: &lag Check the disk (`iostat -x 1 5`) and CPU load of {member}, and its network path to {leader-name}.
    action: {inspect: [disk, cpu, network]}
  catch-up-stuck.first:
    step: *lag
    action: {inspect: [disk, cpu, network]}
  commit-frozen.first:
    step: Check the disk of {leader-name} (`iostat -x 1 5`), and that it reaches a majority of the {term:members}.
    action: {inspect: [disk, network], of: leader}
  proposals-failing.first:
    step: Check the disk latency of {member} (`iostat -x 1 5`), the free space of its database, and for leader changes.
    action: {inspect: disk}
  round-stall.first:
    step: Check that there is one {term:leader}, that every {term:member} is running and that clients are sending.
    action: {inspect: [process, clients], of: all}
  round-slow.first:
    step: Check the CPU load of the {term:members} and the latency between them. A round waits for the slowest.
    action: {inspect: [cpu, network], of: voters}
  participants-zero.first:
    step: &clients Check that the clients are running and can reach the {term:cluster}.
    action: {inspect: clients, of: none}
  clients-missing.first:
    step: *clients
    action: {inspect: clients, of: none}
  server-registry-incomplete.first:
    step: Check that every {term:member} is running, and that the agent's configuration lists exactly those.
    action: {inspect: [process, agent], of: voters}
  watcher-blind.first:
    step: Run `quorumwatch check --live FILE` on the agent's host. It shows why each scrape fails.
    action: {inspect: agent}
  watcher-paused.first:
    step: Check the agent's host for CPU throttling, swapping, a suspended virtual machine or a clock step.
    action: {inspect: agent}
  notifier-failing.first:
    step: Run `quorumwatch notify test --config FILE` to see each receiver's response.
    action: {inspect: agent}
  config-reload-failed.first:
    step: Run `quorumwatch check FILE`, correct the error and reload.
    action: {repair: agent}
  journal-unwritable.first:
    step: Check the free space (`df`) and the permissions of `agent.journal-directory`.
    action: {inspect: agent}
  guard-bypassed.first:
    step: Pause drains and rollouts. Search the API server's log for `failing open`, and check the webhook's token and certificate.
    action: {inspect: agent}
  member-limit-exceeded.first:
    step: Read /health/agent/members to see which clusters are affected.
    action: {inspect: agent}
