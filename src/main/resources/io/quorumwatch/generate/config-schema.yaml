# The configuration's JSON Schema, with shorthands that ConfigSchema expands:
#   is: NAME        a reference to a definition
#   list-of: NAME   a list of that definition, a single one, or nothing
#   one-of: [...]   one of these words, or an environment variable
#   keys: {...}     a mapping with only these keys, their snake_case forms, their "aliases" and x- keys
# It must accept everything that the readers accept. They alone check ranges, files and combinations of keys.
# Patterns must work in both JavaScript and Go.

text: {type: [string, number, boolean]}
texts: {list-of: text}
variable: {type: string, pattern: '\$\{'}
integer: {type: [integer, string], pattern: '^-?[0-9]+$|\$\{', patternErrorMessage: "Expected a whole number."}
integers: {list-of: integer}
times: {type: [object, "null"], additionalProperties: {type: [string, integer]}}
duration:
  type: string
  pattern: '^([0-9]+(\.[0-9]+)?(ms|[smhdwy]))+$|\$\{'
  patternErrorMessage: "Expected a duration with a unit, such as 500ms or 1m30s."
flag:
  type: [boolean, string]
  pattern: &flag '^([Tt][Rr][Uu][Ee]|[Ff][Aa][Ll][Ss][Ee]|[Yy][Ee][Ss]|[Nn][Oo]|[Oo][Nn]|[Oo][Ff][Ff])$|\$\{'
  patternErrorMessage: "Expected true or false."

config:
  required: [clusters]
  keys:
    agent: {is: agent, description: "The agent's name, state and limits."}
    http: {is: http, description: "The server for /health, /metrics, the API and the web UI."}
    notify: {is: notify, description: "Where incidents are sent."}
    clusters: {type: array, items: {is: cluster}, description: "The clusters to monitor."}
    maintenance: {list-of: maintenance, description: "Windows that silence notifications. They do not change /health."}
    fleet: {is: fleet, description: "Shares the clusters with other agents."}
    guard: {is: guard, description: "The Kubernetes admission webhook that refuses unsafe evictions and deletions."}
    profile-files: {is: texts, description: "Files with custom profiles."}

agent:
  keys:
    id: {is: text, description: "Name in health reports, logs and metrics. Default: the host name."}
    journal-directory: {is: text, description: "Persistent state, relative to the working directory, or none. Default: an existing ./var/journal, else $STATE_DIRECTORY/var/journal, else a directory for this file in ~/.local/state/quorumwatch."}
    max-members: {is: integer, description: "Members beyond this total are reported and not monitored. Default: 20000."}
    not-ready-on-page: {is: flag, description: "Return 503 for every condition that pages, even if the cluster serves. Default: false."}

http:
  keys:
    listen: {is: text, description: "HOST:PORT, [IPV6]:PORT, :PORT or none. Default: 127.0.0.1:9745."}
    health-listen: {is: text, description: "A second address for probes, with only the status of /health, /livez and /readyz and no authentication. Default: none."}
    web-config-file: {is: text, description: "File with TLS and authentication settings, in the format of the Prometheus exporter toolkit."}
    external-url: {is: text, description: "Base of the links in notifications. Default: the listen address."}
    write-token-file: {is: text, description: "File with the token for maintenance windows, acknowledgements, restart reservations and backup reports."}
    reserve-token-file: {is: text, description: "File with a token that can only reserve restarts, silence the members that it reserves, and release by holder."}
    acknowledge-users: {is: texts, description: "Users of web-config-file who may acknowledge incidents without the token. Default: none."}

client:
  keys: &client
    bearer-token-file: {is: text, description: "File with a bearer token."}
    bearer-token: {is: text, description: "A bearer token. Use ${NAME} to keep it out of this file."}
    basic-auth: {is: basic-auth, description: "Basic authentication."}
    authorization: {is: authorization, description: "An Authorization header with any scheme."}
    tls: {is: tls, aliases: [tls-config], description: "Trusted certificates and the client certificate."}
    headers: {is: headers, description: "Additional request headers, by name."}
    proxy-url: {is: text, description: "URL of a proxy for the requests."}

endpoint:
  type: [object, string]
  keys: &endpoint
    url: {is: text, description: "The URL to call."}
    url-file: {is: text, description: "File that contains the URL, instead of url."}
    http-config: {is: client, description: "Credentials, TLS, headers and proxy, nested as in Alertmanager."}
    <<: *client

basic-auth:
  required: [username]
  keys:
    username: {is: text, description: "The user name."}
    password: {is: text, description: "The password. Use ${NAME} to keep it out of this file."}
    password-file: {is: text, description: "File with the password."}

authorization:
  keys:
    type: {is: text, description: "The scheme. Default: Bearer."}
    credentials: {is: text, description: "The credentials. Use ${NAME} to keep them out of this file."}
    credentials-file: {is: text, description: "File with the credentials."}

tls:
  keys:
    ca-file: {is: text, description: "PEM certificates to trust instead of Java's trust store."}
    cert-file: {is: text, description: "PEM client certificate. Needs key-file."}
    key-file: {is: text, description: "Unencrypted PEM key of the client certificate."}
    server-name: {is: text, description: "Name expected in the server's certificate."}
    insecure-skip-verify: {is: flag, description: "Do not verify the server's certificate. Default: false."}

headers:
  type: [object, "null"]
  additionalProperties:
    type: [object, array, string, number, boolean]
    keys:
      values: {is: texts, description: "The header's values."}
      secrets: {is: texts, description: "The same as values, for Prometheus configurations."}
      file: {is: texts, description: "Files with one value each."}

cluster:
  required: [name, profile]
  keys:
    name: {is: text, description: "Used in /health/NAME and as the watched label."}
    profile: {is: text, description: "The monitored system: a built-in profile, or one from profile-files."}
    members: {list-of: member, description: "The members, each as a URL, HOST:PORT or a mapping."}
    discover: {is: discover, description: "Finds members in addition to those listed."}
    poll-every: {is: duration, aliases: [scrape-interval], description: "Scrape interval, from 100ms to 1h. The default depends on the profile."}
    scrape-timeout: {is: duration, description: "At most poll-every. Default: 90% of it, and at most 3s for most profiles."}
    probe-every:
      description: "Interval of the agent's read-only checks of each member, or off. Default: 10s."
      anyOf: [{is: duration}, {is: flag}, {type: string, pattern: '^[Nn][Oo][Nn][Ee]$'}]
    write-check: {is: write-check, description: "Tests writes through each member. Default: false."}
    backup: {is: backup, description: "Warns when the latest backup is overdue. Default: not monitored."}
    reconnect-every: {is: duration, description: "How often a new connection is opened. Default: 30s."}
    enable-compression: {is: flag, description: "Whether scrapes ask for gzip. Default: true, except for a member on loopback."}
    critical: {is: flag, description: "With false, this cluster never makes /health or /health/CLUSTER return 503; /health/CLUSTER/service still does. Default: true."}
    not-ready-on-page: {is: flag, description: "Overrides agent.not-ready-on-page for this cluster."}
    labels: {type: [object, "null"], additionalProperties: {is: text}, description: "Labels for routing notifications."}
    agents: {is: texts, description: "The agents of a fleet that may watch this cluster. Default: any."}
    parameters: {type: [object, "null"], description: "Settings of the monitored system. The keys depend on the profile."}
    thresholds:
      description: "Overrides, by the key of a condition or limit."
      type: [object, "null"]
      patternProperties: {"^x-": {}}
      additionalProperties: {is: threshold}
    <<: *client

backup:
  required: [max-age]
  keys:
    max-age: {is: duration, description: "The age from which the latest backup is overdue, such as 26h."}
    files: {is: text, description: "The backup files, such as /backup/*.db or /backup/*/kv.db. Without it, the backup job reports over HTTP."}
    min-size: {is: text, description: "A smaller file is a failed backup, such as 5MB. Default: half the size of the earlier backups."}
    severity: {one-of: [warning, page, critical], description: "The severity of backup-overdue. Default: warning."}

write-check:
  type: [object, boolean, string]
  pattern: *flag
  keys:
    every: {is: duration, description: "Interval of the writes. Default: 10s."}
    <<: *client

# ConfigSchema gives each key of the built-in profiles' thresholds one of the next two types.
condition:
  description: "A condition: on, off, a pending period, or a mapping such as {warning: 20s, page: 1m}."
  anyOf: [{is: duration}, {is: flag}, {type: object}]

limit:
  description: "A limit: a number without a unit."
  type: [number, string]
  pattern: '^[0-9.]+$|\$\{'

threshold:
  type: [object, string, number, boolean]
  keys:
    warning: {is: duration, description: "How long the condition must be true before it warns."}
    page: {is: duration, description: "How long the condition must be true before it pages."}
    clear-after: {is: duration, description: "How long the condition must be false before it resolves."}
    above: {type: [number, string], description: "The threshold of a profile rule that fires above a number or duration."}
    below: {type: [number, string], description: "The threshold of a profile rule that fires below a number or duration."}

member:
  type: [object, string]
  keys:
    name: {is: text, description: "The member label. Default: host:port."}
    metrics: {is: text, description: "URL to scrape. Without a path, the profile's path is added. An embedded agent also takes eventbus:ADDRESS."}
    url-file: {is: text, description: "File that contains the URL, instead of metrics."}
    role: {is: text, description: "One of the profile's roles, such as learner."}
    host: {is: text, description: "The machine that the member runs on, spelled alike in every cluster. Default: unknown, or a pod's node."}
    logs: {is: logs, description: "The member's log, from exactly one source."}
    <<: *client

logs:
  keys:
    file:
      description: "A log file."
      type: [object, string, number, boolean]
      keys:
        path: {is: text, description: "Path of the file."}
    journal:
      description: "The local systemd journal."
      required: [unit]
      keys:
        unit: &unit {is: text, description: "The systemd unit."}
    gateway:
      description: "A remote systemd-journal-gatewayd."
      required: [unit]
      keys:
        unit: *unit
        <<: *endpoint
    push:
      description: "Lines that are posted to the agent."
      keys:
        token-file: {is: text, description: "File with the bearer token that the sender must present."}

discover:
  keys:
    file-sd: {is: texts, description: "Prometheus file_sd files. The file name can contain *."}
    dns:
      description: "Finds members in DNS records."
      required: [name]
      keys:
        name: {is: text, description: "The name to resolve."}
        type: {one-of: [SRV, A, AAAA], description: "The record type. Default: SRV."}
        port: {is: integer, description: "The members' port, for A and AAAA records."}
    member-list:
      description: "Follows the cluster's own member list."
      required: [allow]
      keys:
        allow: {is: texts, description: "The hosts that may receive the cluster's credentials: addresses, ranges, names or *.DOMAIN."}
    kubernetes: {is: kubernetes, description: "Finds members among pods. It cannot be combined with another source."}
    ignore-role-label: {is: flag, description: "Gives every discovered member the default role. Default: false."}

kubernetes:
  required: [namespace, selector, port]
  keys:
    namespace: {is: text, description: "The pods' namespace."}
    selector: {type: [object, string, number, boolean], description: "A label selector such as app=kv, or a mapping of labels."}
    port: {is: text, description: "The number or name of a container port."}
    host: {is: text, description: "The name that TLS verifies, with {pod}, {svc} or {ip}. Default: {svc}.cluster.local."}
    scheme: {one-of: [http, https], description: "Default: https if the cluster has tls."}
    path: {is: text, description: "The path to scrape. Default: the profile's path."}
    kubeconfig: {is: text, description: "A kubeconfig file, for an agent outside the Kubernetes cluster."}
    context: {is: text, description: "The context to use in that file."}

notify:
  keys:
    alertmanagers: {list-of: alertmanager, description: "Alertmanagers, by base URL."}
    webhooks: {list-of: webhook, description: "Receivers of a JSON POST when an incident opens, changes or resolves."}
    slack: {list-of: slack, description: "Slack incoming webhooks."}
    pagerduty: {list-of: pagerduty, description: "PagerDuty Events v2 integrations."}
    email: {list-of: email, description: "Mail through an SMTP server."}
    heartbeat: {is: heartbeat, description: "A dead man's switch, called only while scraping, evaluation and delivery work."}
    runbook-url: {is: text, description: "The runbook that notifications link to. Default: the agent's own."}
    labels: {type: [object, "null"], additionalProperties: {is: text}, description: "Labels for every notification. They are part of the dedup_key, and so keep installations apart."}
    severity-labels:
      description: "The values of the severity label, for Alertmanager and the generated rules."
      keys:
        info: {is: text, description: "Default: info."}
        warning: {is: text, description: "Default: warning."}
        page: {is: text, description: "Default: critical, on which the usual routes page."}
        critical: {is: text, description: "Default: critical."}

alertmanager:
  type: [object, string]
  keys:
    <<: *endpoint
    absence-grace: {is: duration, description: "How long a member may be absent from a serving cluster before its warning is sent, or 0s. Default: 3m."}

webhook:
  type: [object, string]
  keys:
    <<: *endpoint
    secret-file: {is: text, description: "File with the key for the HMAC in the X-Quorumwatch-Signature header."}
    all-changes: {is: flag, description: "Send every change of an incident at once, including minor ones. Default: false."}
    min-severity: &min-severity {is: severity, description: "The lowest severity to send. Default: info."}
    match: &match {is: match, description: "Selects the incidents for this receiver. Default: all."}
    template: {one-of: [], description: "A built-in body for a chat service."}
    template-file: {is: text, description: "File with a Mustache template for the JSON body."}
    variables: {type: [object, "null"], additionalProperties: {is: text}, description: "Values for the template: chat_id for Telegram, and topic for ntfy."}
    absence-grace: &absence-grace {is: duration, description: "How long a member may be absent from a serving cluster before people are notified, or 0s. Default: 3m."}
    repeat-every: &repeat-every {is: duration, description: "How often an open page is repeated to people, at least 1m. A warning is never repeated. Default: never."}

slack:
  type: [object, string]
  keys:
    <<: *endpoint
    min-severity: *min-severity
    match: *match
    absence-grace: *absence-grace
    repeat-every: *repeat-every

email:
  required: [from, to]
  keys:
    smtp: {is: text, description: "The server, as HOST:PORT."}
    from: {is: text, description: "The sender's address, with or without a name."}
    to: {is: texts, description: "The recipients' addresses, at most 20."}
    username: {is: text, description: "The user name for the login."}
    password: {is: text, description: "The password. Use ${NAME} to keep it out of this file."}
    password-file: {is: text, description: "File with the password."}
    tls-mode: {one-of: [starttls, implicit, none], description: "Default: implicit on port 465, otherwise starttls. With none there can be no login."}
    tls: {is: tls, aliases: [tls-config], description: "Trusted certificates and the client certificate."}
    hello: {is: text, description: "The agent's name in EHLO. Default: the host name, with the sender's domain if it has none."}
    min-severity: *min-severity
    match: *match
    absence-grace: *absence-grace
    repeat-every: *repeat-every

pagerduty:
  type: [object, string, number]
  keys:
    <<: *endpoint
    routing-key: {is: text, description: "The integration key. Use ${NAME} to keep it out of this file."}
    routing-key-file: {is: text, description: "File with the integration key."}
    min-severity: {is: severity, description: "The lowest severity to send. Default: page."}
    match: *match

heartbeat:
  type: [object, string, "null"]
  keys:
    <<: *endpoint
    interval: {is: duration, description: "How often the URL is called. Default: 1m."}
    method: {one-of: [POST, GET, post, get], description: "GET sends no body. Default: POST."}

severity: {one-of: [info, warning, page, critical]}
audience: {one-of: [on-call, tee-operator, security]}

match:
  keys:
    cluster: {is: texts, description: "Names of clusters."}
    audience: {list-of: audience, description: "Audiences of conditions."}
    labels: {type: [object, "null"], additionalProperties: {is: texts}, description: "Labels of clusters or of the agent, each with its accepted values."}

maintenance:
  keys:
    clusters: {is: texts, description: "The clusters under maintenance. Default: all."}
    members: {is: texts, description: "The members under maintenance. Default: all."}
    from: {is: text, description: "The start, with a UTC offset, such as 2027-01-15T22:00:00Z. Default: immediately."}
    until: {is: text, description: "The end, with a UTC offset."}
    for: {is: duration, description: "The length, instead of until. Needs from."}
    outage: {is: flag, description: "Also silence failures of the whole cluster, such as quorum loss. Default: false."}
    reason: {is: text, description: "A short description of the work."}

fleet:
  required: [listen, peers]
  keys:
    listen: {is: text, description: "The membership address."}
    peers: {is: texts, description: "The agents' membership addresses, or a DNS name for all of them."}
    allow: {is: texts, description: "Further addresses, CIDR ranges or host names that may connect to the membership address, such as subscribers."}
    advertise: &advertise {is: text, description: "The address that peers connect to, behind NAT."}
    name: {is: text, description: "This agent's unique name. Default: agent.id, or the host name."}
    size: {is: integer, description: "The number of agents, for the majority of a reservation and the wait at a start. Default: the most peers seen."}
    replicas: {is: integer, description: "How many agents watch each cluster. Default: 2."}
    event-bus:
      description: "The event bus address."
      keys:
        listen: {is: text, description: "Default: the membership address, with 100 added to its port."}
        advertise: *advertise
    tls:
      description: "Mutual TLS for the event bus. Required off loopback."
      keys:
        ca-file: {is: text, description: "The fleet's PEM CA certificate."}
        cert-file: {is: text, description: "This agent's PEM certificate."}
        key-file: {is: text, description: "This agent's PEM private key."}
    insecure-plaintext: {is: flag, description: "Allows a fleet without tls off loopback. Default: false."}

guard:
  keys:
    listen: {is: text, description: "The webhook's HTTPS address. Default: 127.0.0.1:9746."}
    cert-file: {is: text, description: "The webhook's PEM certificate."}
    key-file: {is: text, description: "The webhook's PEM private key."}
    token-file: {is: text, description: "File with the secret part of the webhook's path."}
    client-ca-file: {is: text, description: "Requires a client certificate from this CA."}
    mode: {one-of: [enforce, warn], description: "With warn, unsafe requests are allowed with a warning. Default: enforce."}
    clusters: {is: texts, description: "The clusters to guard. Default: all local ones that discover pods."}
    reserve-for: {is: duration, description: "How long a deleted pod may take to serve again. Default: 10m."}
