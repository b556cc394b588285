recovery:
  data: {position: [log-index], name: log index, unit: entries}
  # Without peers.info, a server deletes peers.json unread.
  values: {client: consul, raft-directory: raft, raft-file: peers.info}

  variables:
    DATA_DIR: the server's data_dir
    ID: the content of the file node-id in the data_dir of {member}, or its ID in `consul operator raft list-peers`
    NAME: the node_name of {member}
    ADDRESS: the IP address and server port of {member}, usually IP:8300

  plans:
    replace:
      summary: Remove {lost}, and start a replacement with the same name. The others keep running.
      links: {Consul's commands: "https://developer.hashicorp.com/consul/commands/operator/raft"}
      preconditions: {voters: replace-peers, addresses: replace-peers}
      steps: [client, replace-peers]
    lost-majority:
      summary: Make {survivors} the whole cluster with peers.json, and then add new servers.
      links: {Consul's procedure: "https://developer.hashicorp.com/consul/tutorials/operate-consul/recovery-outage"}
      by-election: true
      max-survivors: 2
      preconditions: {voters: member-list, data: peers-json, addresses: member-list}
      steps: [client, peers-json, go-back]
    no-survivor:
      summary: >-
        Fence the old servers, build a new cluster and restore a snapshot into it. Then set the agents' tokens again.
        Expect the page `history-lost` once the new cluster has a leader, and go on.
      links: {Consul's procedure: "https://developer.hashicorp.com/consul/docs/manage/disaster-recovery/backup-restore"}

  steps:
    client:
      text: >-
        On each host, point the consul command at the local server, with a management token (CONSUL_HTTP_ADDR, CONSUL_HTTP_TOKEN and the TLS
        variables).
    remove-peer:
      at-source: true
      text: On {source}, remove {member} if the member list still has its old id and address.
      run: >-
        peers=$(consul operator raft list-peers) && echo "$peers" |
        awk -v name={name} -v id={id} -v address={address} '($1 == name || $2 == id) && ($2 != id || $3 != address) { print; exit 1 }' &&
        case $peers in *{id}*) consul operator raft remove-peer -id={id};; esac
      otherwise: >-
        {member} was not removed. If the member list has it with another id or address, it has been replaced: give the agent its current
        address, and ask for a new plan only if it is lost there too. Otherwise correct the error above, and repeat this step.
    grow: {for: lost, steps: [release-name, set-aside, join, await-voter]}
    # A server refuses to start if server_metadata.json says that it has been off for a week.
    set-aside:
      text: On the host that replaces {member}, move any Raft data aside.
      run: >-
        (for file in "${DATA_DIR:?}/raft" "$DATA_DIR/server_metadata.json"; do [ ! -e "$file" ] || mv "$file" "$file.old-$(date +%s)" || exit; done)
    # While the catalog has the old node as healthy, a new one with another id cannot register under its name.
    release-name:
      at-source: true
      repeat: true
      text: On {source}, free the name of {member} in the catalog. That can take a minute.
      run: >-
        nodes=$(consul catalog nodes) &&
        if echo "$nodes" | awk -v name={name} '$1 == name' | grep .; then consul force-leave -prune {name}; false; fi
