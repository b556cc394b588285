recovery:
  data: {position: [log-index], name: log index, unit: entries}
  # Without peers.info, a server deletes peers.json unread.
  values: {client: nomad, raft-directory: raft, raft-file: peers.info}

  variables:
    DATA_DIR: the directory server in the agent's data_dir, or server.data_dir if that is set
    ID: the content of the file node-id in the DATA_DIR of {member}, or its ID in `nomad operator raft list-peers`
    NAME: the name of {member} with its region, such as server-1.global
    ADDRESS: the IP address and RPC port of {member}, usually IP:4647

  plans:
    replace:
      summary: Remove {lost}, and start a replacement with the same name. The others keep running.
      links: &guide {Nomad's procedure: "https://developer.hashicorp.com/nomad/docs/manage/outage-recovery"}
      preconditions: {voters: replace-peers, addresses: replace-peers}
      steps: [client, replace-peers]
    lost-majority:
      summary: Make {survivors} the whole cluster with peers.json, and then add new servers.
      links: *guide
      by-election: true
      max-survivors: 2
      preconditions: {voters: member-list, data: peers-json, addresses: member-list}
      steps: [client, peers-json, go-back]
    no-survivor:
      summary: >-
        Fence the old servers, build a new cluster and restore a snapshot into it. Before Nomad 1.9, that also needs the keystore.
        Expect the page `history-lost` once the new cluster has a leader, and go on.
      links: *guide

  steps:
    client:
      text: On each host, point the nomad command at the local server, with a management token (NOMAD_ADDR, NOMAD_TOKEN and the TLS variables).
    remove-peer:
      at-source: true
      text: On {source}, remove {member} if the member list still has its old id and address.
      run: >-
        peers=$(nomad operator raft list-peers) && echo "$peers" |
        awk -v name={name} -v id={id} -v address={address} '($1 == name || $2 == id) && ($2 != id || $3 != address) { print; exit 1 }' &&
        case $peers in *{id}*) nomad operator raft remove-peer -peer-id={id};; esac
      otherwise: >-
        {member} was not removed. If the member list has it with another id or address, it has been replaced: give the agent its current
        address, and ask for a new plan only if it is lost there too. Otherwise correct the error above, and repeat this step.
