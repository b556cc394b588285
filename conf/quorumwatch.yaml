# yaml-language-server: $schema=./quorumwatch.schema.json
# Example Quorumwatch configuration. Validate it with: quorumwatch check FILE
# To generate one for running members: quorumwatch init URL...
#
# "#key:" lines show a default. "# e.g." lines show an optional setting. Replace the two example clusters with your own.
#
# Durations need a unit: 500ms, 3s, 1m30s, 24h, 7d. Unknown keys are errors, unless they start with x-.
# ${NAME} and ${NAME:-default} insert an environment variable, $${ is a literal ${, and ~/ is the home directory.
# Paths are relative to this file, except journal-directory, which is relative to the working directory.
# SIGHUP reloads the file. If it is invalid, the running configuration stays in effect.

agent:
  # Name of this agent in health reports, logs and metrics. Default: the host name. Requires a restart.
  # e.g. id: watcher-1

  # Persists conditions, incidents and log positions across restarts. "none" disables persistence. Requires a restart.
  # Default: a directory for this file, which "quorumwatch check" prints.
  # e.g. journal-directory: /srv/quorumwatch

  # Members beyond this total are not monitored, and the agent reports that.
  #max-members: 20000

  # By default /health returns 503 only if a cluster does not serve, its data cannot be trusted, or the agent cannot see it.
  # With true, every condition that pages gives 503. Can also be set per cluster.
  #not-ready-on-page: false

http:
  # Address for /health, /metrics, the API and the web UI: HOST:PORT, [IPV6]:PORT or none. Port 0 picks a free port.
  # Requires a restart. There is no authentication unless web-config-file enables it.
  #listen: 127.0.0.1:9745

  # A second address for probes. It serves only the status of /health and its subroutes, /livez and /readyz, without TLS or a password.
  # Requires a restart.
  # e.g. health-listen: 0.0.0.0:9747

  # TLS and basic authentication, in the format of the Prometheus exporter toolkit.
  # e.g. web-config-file: web.yaml

  # Base URL of the links in notifications. Default: the listen address.
  # e.g. external-url: https://quorumwatch.example.org

  # Token for maintenance windows, acknowledgements, restart reservations and backup reports. Default: none is accepted.
  # e.g. write-token-file: write.token

  # Users of web-config-file who may acknowledge incidents without that token. Default: none.
  # e.g. acknowledge-users: [ann, bob]

# Shares the clusters with other agents. Off loopback, add tls: {ca-file, cert-file, key-file}. Requires a restart.
# e.g. fleet: {listen: "127.0.0.1:5701", peers: ["127.0.0.1:5701", "127.0.0.1:5702"], replicas: 2}

notify:
  # Alertmanager base URLs. Each receives one QuorumwatchIncident alert per cluster and audience.
  # To keep a URL out of this file, write {url-file: FILE}. Every receiver also takes basic-auth, bearer-token-file, tls, headers
  # and proxy-url. Try them with: quorumwatch notify test --config FILE
  #alertmanagers: []
  # e.g. alertmanagers: ["http://127.0.0.1:9093"]

  # Each webhook receives a JSON POST when an incident opens, changes or resolves. url-file can replace url.
  # With secret-file, the X-Quorumwatch-Signature header contains "sha256=" and the HMAC-SHA256 of the body.
  #webhooks: []
  # e.g. webhooks: [{url: "http://127.0.0.1:9000/hook", secret-file: hook.secret}]

  # Slack incoming webhooks and PagerDuty Events v2 integrations. They and webhooks get every cluster, unless they have a
  # "match" on cluster, labels or audience.
  # e.g. slack: [{url: "https://hooks.example.org/services/KEY", min-severity: info, match: {cluster: acme.mainnet}}]
  # e.g. pagerduty: [{routing-key-file: pagerduty.key, min-severity: page}]

  # Teams, Discord, Telegram, Google Chat, Mattermost and ntfy are webhooks with a "template", or with your own "template-file".
  # Such an entry is {url-file: teams.url, template: teams, min-severity: page}. Telegram and ntfy also need "variables".

  # Email. By default it needs STARTTLS, or implicit TLS on port 465. For a login, add username and password-file.
  # repeat-every repeats an unacknowledged page, and never a warning.
  # e.g. email: [{smtp: "smtp.example.org:587", from: quorumwatch@example.org, to: [ops@example.org], repeat-every: 4h}]

  # Labels for every notification. They are part of the dedup_key, so installations that share a receiver stay apart.
  # e.g. labels: {site: eu-1}

  # The values of the severity label for Alertmanager, also in the output of "quorumwatch generate". Default: {page: critical}.
  # e.g. severity-labels: {page: page}

  # A dead man's switch: this URL is called only while scraping, evaluation and delivery work.
  # e.g. heartbeat: {url: "https://switch.example.org/ping/KEY", interval: 1m, method: POST}

# Maintenance windows silence notifications. They do not change /health.
#   clusters, members: what is under maintenance; default: all
#   from, until: timestamps with a UTC offset; without "from" the window starts immediately
#   for: a duration instead of "until"; needs "from"
#   outage: also silence cluster-wide failures such as quorum loss. Data loss and security conditions always notify.
#maintenance: []
# e.g. maintenance: [{clusters: [kv], members: [m0], from: 2027-01-15T22:00:00Z, until: 2027-01-15T23:00:00Z, outage: false, reason: new disk}]

# Custom profiles: new rules for a built-in system, or a new system. The name defaults to the file name without its extension.
#profile-files: []

clusters:
  - name: acme.mainnet                  # used in /health/NAME and as the "watched" label

    # etcd, vault, nomad, consul, zookeeper, patroni, mosaik, zipnet, netsy, zksync, interop, or one from profile-files.
    profile: zipnet

    # Scrape interval, from 100ms to 1h. The default depends on the profile.
    #poll-every: 1s

    # At most poll-every. Default: 90% of poll-every, at most 3s for most profiles.
    #scrape-timeout: 900ms

    # How often to open a new connection, so that keep-alive cannot hide an expired certificate or an exhausted listener.
    #reconnect-every: 30s

    # Whether scrapes ask for gzip. By default they do, unless the member is on loopback.
    # For example, enable-compression: false saves a little CPU on both sides.

    # With false, this cluster makes /health "affected" at worst, never 503.
    #critical: true

    # Settings of the monitored system. Timeouts are derived from them, so they must match the deployment.
    parameters:
      #round-period: 3s
      #round-deadline: 15s
      #fold-deadline: 2s
      #min-participants: 1
      #broadcast-bytes: 16384
      # The longest election timeout including jitter, and the extra delay after a start.
      #election-timeout: 2500ms
      #bootstrap-delay: 3s
      # Required to detect missing clients.
      # e.g. expected-clients: 12
      # When each attestation ticket expires, because zipnet does not export that.
      # e.g. ticket-expiry: {server-1: "2027-01-15T22:00:00Z"}
      # Metric labels that select the committee. Defaults: the group is detected, the instance is the cluster name or the
      # only one exported, and any network matches.
      # e.g. group: 5d0c91e7a2
      # e.g. instance: acme.mainnet
      # e.g. network: 77c3a90e
      # Number of voters. Default: the number of configured voting members.
      # e.g. committee-size: 3

    # Overrides by condition or limit. "quorumwatch generate runbook --config FILE" lists the limits and pending periods.
    #   leader-churn: off                                             disable (or: on)
    #   bond-missing: 20s                                             pending period before the first severity
    #   bond-missing: {warning: 20s, page: 90s, clear-after: 30s}     pending periods and recovery period
    #   raft-lag-entries: 5                                           a numeric limit
    #thresholds: {}
    # e.g. thresholds: {bond-missing: {warning: 20s, page: 90s}, raft-lag-entries: 10}

    # Credentials and TLS for all members. A member can override either. Secret files are read for each new connection.
    #   basic-auth: {username: watcher, password-file: acme.password}
    # e.g. bearer-token-file: acme.token
    #   tls: {ca-file: acme-ca.pem, cert-file: watcher.pem, key-file: watcher.key, server-name: acme.internal}
    # e.g. tls: {ca-file: acme-ca.pem}

    # The name defaults to host:port. The role and an omitted URL path come from the profile.
    # If a URL contains a key, put it in a file and use url-file instead of metrics.
    members:
      - name: server-1
        role: committee
        metrics: http://127.0.0.1:19100/metrics
        # Local systemd journal. The agent's user must be in the systemd-journal group.
        # e.g. logs: {journal: {unit: zipnet-server@acme-mainnet}}
      - name: server-2
        role: committee
        metrics: http://127.0.0.1:19101/metrics
        # Remote journal, through systemd-journal-gatewayd.
        # e.g. logs: {gateway: {url: "http://127.0.0.1:19531/entries", unit: zipnet-server@acme-mainnet}}
      - name: server-3
        role: committee
        metrics: http://127.0.0.1:19102/metrics
        # Log file. Rename and copytruncate rotation are supported.
        # e.g. logs: {file: /var/log/zipnet/server-3.log}
      - name: aggregator
        role: aggregator
        metrics: http://127.0.0.1:19110/metrics
        # Lines posted to /api/v1/logs/acme.mainnet/aggregator with a bearer token.
        # e.g. logs: {push: {token-file: push.token}}

    # Discover members from Prometheus file_sd files or DNS. A and AAAA records also need a port.
    # If discovery drops failed members, set parameters.committee-size so that the quorum size stays correct.
    # e.g. discover: {file-sd: [targets/*.json], dns: {name: _metrics._tcp.acme.internal, type: SRV}, ignore-role-label: false}
    # For pods, see src/docs/guide/kubernetes.md.

  - name: kv
    profile: etcd
    # Interval of the agent's read-only checks of each member (health, alarms, membership), or off.
    #probe-every: 10s
    # Warns when the newest backup is missing, too small or too old. Without files, the backup job reports each success over HTTP.
    # e.g. backup: {max-age: 26h, files: /var/backups/etcd/*.db, min-size: 1MB, severity: warning}
    members:
      - {name: m0, metrics: "http://127.0.0.1:2379"}
      - {name: m1, metrics: "http://127.0.0.1:22379"}
      - {name: m2, metrics: "http://127.0.0.1:32379"}
