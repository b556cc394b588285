# For integrated storage. With another backend, Vault's data is not on its nodes.

recovery:
  data:
    position: [commit-index]
    name: log index
    unit: entries
    present: initialized
    identity-is-id: true
    scrapes-client-url: true
  values: {client: vault, raft-directory: raft, raft-file: raft.db}

  variables:
    DATA_DIR: the path in the node's storage "raft" block
    CONFIG_FILE: the file that has that block
    ID: the node_id of {member}, or the content of the file node-id in its DATA_DIR
    NAME: the node_id of {member}
    ADDRESS: the host and port in the cluster_addr of {member}, usually HOST:8201
    URL: the api_addr of {member}

  plans:
    replace:
      summary: Remove {lost}, and start a replacement with the same node_id. The others keep running.
      links: {Vault's commands: "https://developer.hashicorp.com/vault/docs/commands/operator/raft"}
      preconditions: {voters: replace-peers, addresses: replace-peers}
      steps: [client, replace-peers]
    lost-majority:
      summary: Make {survivors} the whole cluster with peers.json, and then add new nodes.
      links: {Vault's procedure: "https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum"}
      by-election: true
      max-survivors: 2
      preconditions: {voters: member-list, data: peers-json, addresses: member-list}
      steps: [client, peers-json, go-back]
    no-survivor:
      summary: >-
        Fence the old nodes, initialize a new cluster and force the restore of a snapshot. Unsealing it needs the original keys.
        Expect the page `history-lost` once the new cluster has a leader, and go on.
      links: {Vault's procedure: "https://developer.hashicorp.com/vault/docs/sysadmin/snapshots/restore"}

  steps:
    client:
      text: >-
        On each host, point the vault command at the local node, with a root token (VAULT_ADDR, VAULT_TOKEN and the TLS variables). On
        OpenBao, whose program is bao, first run `vault() { bao "$@"; }`. The commands read only the VAULT_ names, so also export
        any BAO_RAFT_NODE_ID, BAO_CACERT, BAO_CLIENT_CERT and BAO_CLIENT_KEY as VAULT_RAFT_NODE_ID, VAULT_CACERT and so on.
    check-id:
      on: survivors
      text: On {member}, check that the id in this plan is its own. If its service sets VAULT_RAFT_NODE_ID, set that here too.
      run: >-
        own=$(sed -n 's/^[^#]*node_id"* *[=:] *"\([^"]*\)".*/\1/p' "${CONFIG_FILE:?}") &&
        test "${VAULT_RAFT_NODE_ID:-${own:-$(cat "${DATA_DIR:?}/node-id")}}" = {id}
      otherwise: >-
        The id of {member} is not confirmed. Check CONFIG_FILE and DATA_DIR, and that this is no empty replacement. Then go on, but put its
        own node_id into peers.json on every survivor.
    before-stop:
      text: >-
        Confirm that you have enough unseal keys, or that the auto-unseal service works, before you stop anything. Recovery keys cannot
        replace that service.
    start-survivors: {steps: [start-sealed, unseal-survivors]}
    start-sealed:
      on: survivors
      do: start
      text: Start {member}.
    unseal-survivors: {for: survivors, steps: [unseal]}
    unseal:
      repeat: true
      text: On {member}, enter an unseal key. Skip this with auto-unseal.
      run: vault operator unseal && vault status
    remove-peer:
      at-source: true
      text: On {source}, remove {member} if the member list still has its old id and address.
      run: >-
        peers=$(vault operator raft list-peers) && echo "$peers" |
        awk -v id={id} -v address={address} '$1 == id && $2 != address { print; exit 1 }' && vault operator raft remove-peer {id}
      otherwise: >-
        {member} was not removed. If the member list has it with another id or address, it has been replaced: give the agent its current
        address, and ask for a new plan only if it is lost there too. Otherwise correct the error above, and repeat this step.
    set-aside:
      text: On the host that replaces {member}, move any data aside.
      run: >-
        (for file in "${DATA_DIR:?}/raft" "$DATA_DIR/vault.db"; do [ ! -e "$file" ] || mv "$file" "$file.old-$(date +%s)" || exit; done)
    join: {steps: [start-empty, join-source, unseal]}
    start-empty:
      do: start
      text: Start {member} with the node_id {name} and the same seal. Do not initialize it.
    join-source:
      repeat: true
      text: On {member}, join the cluster.
      run: >-
        vault operator raft join ${VAULT_CACERT:+"-leader-ca-cert=@$VAULT_CACERT"}
        ${VAULT_CLIENT_CERT:+"-leader-client-cert=@$VAULT_CLIENT_CERT"} ${VAULT_CLIENT_KEY:+"-leader-client-key=@$VAULT_CLIENT_KEY"}
        {source.url}
