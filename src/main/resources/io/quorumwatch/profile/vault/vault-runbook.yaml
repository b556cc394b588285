# The commands expect VAULT_ADDR to name an unsealed node, with the usual TLS and token variables.

restarts: none

diagnoses: [io.quorumwatch.profile.vault.TwoClustersDiagnosis, io.quorumwatch.profile.vault.StorageDiagnosis]

behaviours:
  observation: [storage-down]
  dcs-outage: [storage-down]

symptoms:
  connectivity: {conditions: [autopilot-unhealthy]}

causes:
  writes-stuck: {explains: [requests-stuck]}
  split-brain:
    summary: Two sides accept writes independently, so their data diverges.
    when: [own-cluster]
    explains: [member-down, member-booting, client-check-failing, connectivity, leadership, history, progress]
    data-at-risk: true
    before: watcher-cut-off
    # Fencing must not wait for restart advice, so it declares no restart.
    remedy:
      - if: [member.own-cluster, healthy-majority]
        brief: &split-brain-brief >-
          Stop {member} on {host} and keep its data: {leader-name} leads the cluster. If you recovered {member} on purpose, stop the
          others instead.
        backup: &fence >-
          If you recovered {member} on purpose, stop only the other nodes, and keep their data. Otherwise stop it on {host} and keep a copy
          of its data directory, which can have writes that they lack. Do not start it again as it is.
        destructive: &rejoin >-
          Make sure that its provisioning does not run `vault operator init`, and replace it as
          `quorumwatch recover {cluster} --lost {member}` prints.
        action: {stop: member}
        then: [{run: backup}, {run: replace-member, loses-writes: true}]
      - if: [member.own-cluster]
        brief: >-
          Stop {member} on {host} and keep its data. If you recovered it on purpose, stop the others instead.
        step: *fence
        action: {stop: member}
      - brief: Stop the clients that write, and find out which side has your data before you stop a node.
        step: >-
          Stop the clients that write, and keep the logs and data of every node. Compare `vault status` and `vault operator raft list-peers` on both leaders to see which side has your data.
          Then stop the other side, and do not start it again as it is.
        action: [{run: pause-writes, of: none}, {inspect: data, of: voters}]
        then: [{run: backup, of: voters}, {stop: none}]
  audit-slow:
    summary: An audit device is slow or blocked, and every request waits for it.
    when: [audit-slow]
    explains: [audit-device-failing, requests-stuck, client-check-failing, member-not-serving, no-serving-member]
    before: disk-stalled
    remedy:
      brief: Search the log of {member} for "audit" to find the device, and check its destination. Do not disable it.
      step: >-
        Search the log of {member} for "audit" to find the device, and repair its destination: the collector and the network path for a
        socket, or the volume for a file. Disabling the device would lose the salt of its hashes.
      action: {inspect: [log, audit]}
      then: {repair: audit}
  storage-down:
    summary: The cluster that holds Vault's data and elects its active node is down.
    proof: The agent watches the cluster in the parameter storage, and that does not serve.
    explains: [storage-failing, member-down, member-unstable, watcher-blind, client-check-failing, requests-stuck, connectivity, leadership, progress]
    remedy:
      brief: Repair {parameter.storage} first; `quorumwatch explain {parameter.storage}` says how. Do not restart Vault, because it would come back sealed.
      step: >-
        Repair the storage backend first; `quorumwatch explain {parameter.storage}` says how. Vault recovers by itself when it is back. Do not restart
        a running node until then, even one that does not respond, because it would come back sealed.
      action: {repair: storage, of: none}
  storage-failing:
    summary: Vault cannot use the storage backend that holds its data and elects its active node.
    when: [storage-failing]
    explains: [member-down, watcher-blind, client-check-failing, connectivity, leadership, progress]
    before: watcher-cut-off
    remedy:
      brief: >-
        Check Vault's storage backend, such as Consul, and the network path to it. Do not restart Vault, because it would come back sealed.
      check: Check the backend in the `storage` stanza of {member}, such as Consul, and the network path to it from {host}.
      step: Vault recovers by itself when it is back. Do not restart Vault, because it would come back sealed.
      action: {inspect: [storage, network]}
  # It cannot tell a hung disk from a hung plugin.
  requests-stuck: {summary: "Requests pile up on a node, and nothing is committed.", likelihood: likely}
  disk-stalled: &disk {explains: [requests-stuck]}
  disk-slow: *disk
  file-descriptors-exhausted: {explains: [file-descriptors-low]}
  metrics-disabled:
    summary: A node rejects or redirects requests for its metrics, as it does with the default telemetry settings.
    proof: The response's status.
    explains: [member-down, watcher-blind]
    remedy:
      brief: &metrics-disabled-brief Try {member} from a client. If clients work, allow unauthenticated metrics as the full procedure shows.
      step: &telemetry >-
        Configure {member} with both `telemetry { disable_hostname = true, prometheus_retention_time = "24h" }` at the top level and
        `telemetry { unauthenticated_metrics_access = true }` in its listener. A token is not enough, because a standby then redirects to the
        leader. The settings apply at the next start, so change one node at a time, the leader last, and continue only when it is unsealed and
        `vault operator raft autopilot state` shows every node healthy.
      action: {inspect: clients}
      then: {repair: configuration}

remedies:
  storage-failing.store-serving:
    brief: >-
      {parameter.storage} is serving, but Vault still cannot use it. Read the log of {member} on {host}, and check the token, certificates
      and address in its `storage` stanza.
    check: >-
      {parameter.storage} is serving, but {member} still cannot use it. Read its log on {host}, and check the token, certificates and
      address in its `storage` stanza.
    step: >-
      A change of that stanza needs a restart, after which the node is sealed. Have the unseal keys ready, and restart {member} once
      `quorumwatch safe-to-restart {cluster} {member}` approves.
    action: {inspect: [log, configuration, certificates]}
    then: {restart: member}
  split-brain.stopped:
    - if: [healthy-majority]
      brief: Copy the data of {member}, and do not start it as it is. The full procedure then rejoins it, and loses the writes that only it has.
      backup: *fence
      destructive: *rejoin
      action: {run: backup}
      then: {run: replace-member, loses-writes: true}
    - brief: Copy the data of {member}, and leave it stopped. The full procedure says how to continue.
      step:
        - *fence
        - Once the other nodes are healthy, rejoin it as `quorumwatch explain {cluster}` then describes.
      action: {run: backup}
  certificate-expired: &reload
    brief: Renew the certificate of {member}, unless its file is renewed already, then reload Vault with SIGHUP. No restart is needed.
    step: >-
      Renew the expired certificate of {member} (`tls_cert_file`), unless its file is renewed already. Then send Vault SIGHUP, which reloads
      it without sealing the node. Afterwards {certificate}.
    action: {repair: certificates}
  certificate-expired.client-port: *reload
  restart-warning: Have the unseal keys ready, unless the node has auto-unseal.
  credentials-rejected:
    brief: *metrics-disabled-brief
    step: *telemetry
    action: {inspect: clients}
    then: {repair: configuration}
  leader-stuck:
    brief: Read the end of the log of {member} to find the backend that hangs. Do not restart the standbys.
    step: >-
      Read the end of the log of {member}. A step-down or seal waits for every running request and blocks new ones, so repair any auth or
      secrets backend that hangs, such as a directory or a database. Otherwise check its storage and audit devices. Do not restart the standbys.
    action: {inspect: log}
    then: {inspect: [storage, audit]}
  member-frozen:
    - &backend
      if: [detail.elected_externally=true]
      brief: Check Vault's storage backend. If it is healthy, check the process of {member} on {host}.
      check: >-
        Check the storage backend first, because {member} stops responding while that hangs. If the backend is healthy, check the process of
        {member} on {host}.
      step: "Do not restart Vault until the backend responds: it could not be unsealed."
      action: {inspect: [storage, process]}
    - check: "{process-state}."
      step: If it is stopped, resume it with `kill -CONT PID`. If it does not resume, {restart}.
      action: {inspect: process}
      then: [{run: resume-process}, {restart: member}]
  member-frozen.unconfirmed:
    - *backend
    - check: "{process-state}."
      step: "Do not restart it while its peers still have {term:links} to it."
      action: {inspect: process}
  scrapes-rate-limited:
    brief: Run `vault read sys/quotas/config` to see whether sys/metrics and sys/leader are exempt from the rate limit. The full procedure exempts them.
    step: >-
      A rate limit quota rejects the agent's requests to {member}, which may still serve other clients. Add sys/metrics and sys/leader to
      `rate_limit_exempt_paths` in sys/quotas/config. A write replaces all of its settings, so run `vault read sys/quotas/config` first and
      write back every value that it shows. Stop if the read fails.
    action: {inspect: configuration}
    then: {repair: configuration}
  node-removed:
    - if: [member.node-removed, healthy-majority]
      brief: &node-removed-brief Find out whether the removal of {member} was intended. If not, keep its data and follow the full procedure.
      backup:
        - &retired "{member} was removed and cannot be unsealed. If that was intended, stop it and take it out of the agent's configuration."
        - To bring it back, stop it and keep a copy of its data.
      destructive:
        - Then follow `quorumwatch recover {cluster} --lost {member}`.
        - &no-init Do not run `vault operator init`, which would create a second cluster.
      action: {inspect: membership}
      then: [{run: backup, of: leader}, {run: replace-member}, {restart: member}, {run: unseal}]
    - brief: *node-removed-brief
      step: [*retired, "Otherwise keep its data, and wait until a majority of the other nodes is healthy before you bring it back."]
      action: {inspect: membership}
  node-removed.first:
    step: *retired
    action: {inspect: membership}
  node-uninitialized:
    - if: [healthy-majority]
      brief: Check that the data volume of {member} is mounted. Do not run `vault operator init`, which would create a second cluster.
      step:
        - Check that the data volume of {member} is mounted at the `path` of its Raft storage, and continue only if it is.
        - Then join it as `quorumwatch recover {cluster} --lost {member}` prints.
        - *no-init
      action: {inspect: disk}
      then: [{run: join}, {run: unseal}]
    - step:
        - &first >-
          Check that the data volume of {member} is mounted at the `path` of its Raft storage, and bring back the nodes that have data.
          Run `vault operator init` only for a new cluster, and on one node: anywhere else it creates a second cluster.
      action: [{inspect: disk}, {start: absent}]
  node-uninitialized.first:
    step: *first
    action: [{inspect: disk}, {start: absent}]
  network-partition:
    - if: [detail.cut_off=true, detail.majority=true]
      brief: Check the network and the firewall between {detail.between}. If they are fine, check the disk of {member} (`df`).
      check:
        - &sides >-
          Check the network between the {detail.sides} on the port of `cluster_addr`, by default 8201.
        - Also check the disk of {member} (`df`, `dmesg | tail`), because a full or failed disk looks the same.
        - In OpenBao and before Vault 1.19, so does a removed node, which `vault operator raft list-peers` no longer shows.
      step: &majority Do not restart nodes on the majority side.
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
      step: Do not restart any node, because that does not reconnect them.
      action: {inspect: [network, disk], of: voters}
  member-stopped:
    - if: [detail.needed]
      brief: Start and unseal {detail.needed_with_hosts}.
      step:
        - Start and unseal {detail.needed} to restore quorum. A node that runs but is sealed does not vote, so unseal it too.
        - &start "{start}, then run `vault operator unseal` against it, unless it has auto-unseal."
      action: [{start: needed}, {run: unseal, of: needed}]
    - brief: >-
        {start}. Unseal it afterwards.
      step: *start
      action: [{start: member}, {run: unseal}]
    - check: Check whether {member} is running on {host}, and listens at {url}.
      action: {inspect: process}
  unmonitored-member-down:
    check: >-
      Find {detail.id} with `vault operator raft list-peers`, and check whether it runs and why the agent's configuration or discovery does
      not list it.
    step: Start and unseal it if it is down.
    action: {inspect: [membership, process], of: none}
    then: [{start: none}, {run: unseal, of: none}]
  quorum-lost.first:
    brief: Run `vault status` against each node, then start and unseal the missing ones with their data.
    step: >-
      Run `vault status` against each node, then start and unseal the missing ones with their data. Only if their data is gone for good, see
      `quorumwatch recover {cluster} --lost MEMBERS`.
    action: [{inspect: status, of: voters}, {start: absent}, {run: unseal, of: voters}]

headlines:
  split-brain.ended: "{member} led a second cluster, and the writes of one side are lost unless you copied them"
  split-brain.cluster.ended: there were two {term:leaders}, and the writes of one side are lost unless you copied them
  node-sealed: "{subjects} {is} sealed"
  metrics-disabled: "{subjects} {is} refusing requests for metrics"
  audit-slow: an audit device of {subjects} {is} slow or blocked
  storage-down: its storage backend {is} down
  storage-failing: Vault {cannot} use its storage backend
  requests-stuck: requests {are} piling up on {subjects}
