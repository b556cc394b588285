openapi: 3.1.0
info:
  title: Quorumwatch agent
  version: "1"
  summary: Health, incidents and metrics of the clusters that a Quorumwatch agent monitors.
  description: |
    Responses are served from snapshots. Only restart advice can trigger requests to members.

    Every GET endpoint also supports HEAD, and the health endpoints also support OPTIONS.
    Responses are not cacheable, and cross-origin access is not allowed. Request bodies are
    rejected with 413, except for log push and writes. Add `?pretty` for indented JSON. Timestamps are RFC 3339 in UTC.
    Errors use the `Refusal` schema.

    If the web configuration defines users, every endpoint requires basic authentication, except log push and
    writes, which use tokens.

    In a fleet any agent responds for all clusters. Only `/livez`, `/readyz`, `/metrics` and readings on the event bus are local.
  license: {name: Apache-2.0, identifier: Apache-2.0}
security:
  - {}
  - basic: []
tags:
  - {name: probes, description: "Endpoints for load balancers, orchestrators and Prometheus."}
  - {name: clusters, description: Cluster state and incidents.}
  - {name: maintenance, description: Maintenance windows.}
  - {name: logs, description: Log ingestion.}
  - {name: subscribers, description: Live events.}
  - {name: people, description: Web UI.}
paths:
  /health:
    get:
      tags: [probes]
      summary: Overall health
      description: |
        The worst status of all components; a non-critical component counts as `affected` at most. `causes` lists the components
        responsible. Updated on every change of status or reason, and at least twice a second.
      parameters: [{$ref: "#/components/parameters/pretty"}]
      responses:
        "200": {$ref: "#/components/responses/Health"}
        "503": {$ref: "#/components/responses/Health"}
  /health/{cluster}:
    get:
      tags: [probes]
      summary: Health of one cluster, or of the agent
      parameters:
        - {$ref: "#/components/parameters/cluster"}
        - name: unknown
          in: query
          description: With `keep`, the code is 200 if the cluster is `not_ready` only because the agent cannot see it.
          schema: {enum: [keep]}
        - {$ref: "#/components/parameters/pretty"}
      responses:
        "200": {$ref: "#/components/responses/Health"}
        "404": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/Health"}
  /health/{cluster}/{component}:
    get:
      tags: [probes]
      summary: Health of one component
      description: The status code follows the component's status, even if it is not critical.
      parameters:
        - {$ref: "#/components/parameters/cluster"}
        - name: component
          in: path
          required: true
          description: A concern such as `leader`, or a part of the agent such as `loop`.
          schema: {type: string}
        - {$ref: "#/components/parameters/pretty"}
      responses:
        "200": {$ref: "#/components/responses/Component"}
        "404": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/Component"}
  /health/{cluster}/members/{member}:
    get:
      tags: [probes]
      summary: Readiness of one member
      description: Returns 200 while clients can use the member, and 503 if they cannot or that is unknown.
      parameters:
        - {$ref: "#/components/parameters/cluster"}
        - name: member
          in: path
          required: true
          description: The member's configured or discovered name.
          schema: {type: string}
        - name: unknown
          in: query
          description: With `keep`, a member that the agent cannot see gets 200.
          schema: {enum: [keep]}
        - name: degraded
          in: query
          description: With `drop`, a usable member that lags, has no leader or cannot be scraped gets 503.
          schema: {enum: [drop]}
        - {$ref: "#/components/parameters/pretty"}
      responses:
        "200": {$ref: "#/components/responses/Serving"}
        "404": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/Serving"}
  /livez:
    get:
      tags: [probes]
      summary: Agent liveness
      description: Independent of cluster health. Stays 200 during shutdown.
      responses:
        "200":
          description: The event loop is responsive.
          content:
            application/json:
              schema:
                type: object
                required: [status]
                properties: {status: {const: alive}}
        "503":
          description: The agent cannot join its fleet, because an earlier attempt hangs and cannot be ended. Restart the agent.
          content:
            application/json:
              schema:
                type: object
                required: [status]
                properties: {status: {const: needs_restart}}
  /readyz:
    get:
      tags: [probes]
      summary: Agent readiness
      description: |
        Ready once the configuration is loaded, the first scrape of every cluster has completed or failed, and a fleet agent has joined or
        given up (at most 30 s). Independent of cluster health.
      parameters: [{$ref: "#/components/parameters/pretty"}]
      responses:
        "200": {$ref: "#/components/responses/Readiness"}
        "503": {$ref: "#/components/responses/Readiness"}
  /metrics:
    get:
      tags: [probes]
      summary: The agent's metrics for Prometheus
      description: Text 0.0.4 or OpenMetrics 1.0 by `Accept`, compressed when `Accept-Encoding` allows gzip.
      parameters:
        - name: level
          in: query
          description: "`basic` has what the generated rules need. The dashboards need `full`."
          schema: {type: string, enum: [basic, full], default: full}
      responses:
        "200":
          description: The metrics.
          content:
            text/plain: {schema: {type: string}}
            application/openmetrics-text: {schema: {type: string}}
        "400": {description: The level is unknown.}
        "503": {description: "The agent is starting or stopping, or has too many requests for metrics."}
  /api/v1/clusters:
    get:
      tags: [clusters]
      summary: List clusters
      parameters: [{$ref: "#/components/parameters/pretty"}]
      responses:
        "200":
          description: The clusters by name.
          content:
            application/json:
              schema:
                type: object
                required: [status, generated_at, clusters]
                properties:
                  status: {$ref: "#/components/schemas/Status", description: "Overall status, as in /health."}
                  generated_at: {type: string, format: date-time}
                  starting: {type: boolean, description: Whether the agent does not know its clusters yet. A request for one then gets 503.}
                  clusters: {type: array, items: {$ref: "#/components/schemas/ClusterSummary"}}
        "503": {$ref: "#/components/responses/Refusal"}
  /api/v1/clusters/{cluster}:
    get:
      tags: [clusters]
      summary: Cluster details
      parameters:
        - {$ref: "#/components/parameters/cluster"}
        - {name: advice, in: query, schema: {type: string}, description: "If present, the response has the field `advice`."}
        - {$ref: "#/components/parameters/pretty"}
      responses:
        "200":
          description: Members, links, lag, rounds and findings; at most a tenth of a second old.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Cluster"}
        "404": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/NoOwner"}
  /api/v1/clusters/{cluster}/messages:
    get:
      tags: [clusters]
      summary: Cross-chain messages and scan progress
      description: Open and recently closed messages, by member and then newest first. Empty for profiles without messages.
      parameters:
        - {$ref: "#/components/parameters/cluster"}
        - name: status
          in: query
          explode: false
          schema: {type: array, items: {$ref: "#/components/schemas/MessageStatus"}}
        - {name: member, in: query, explode: false, schema: {type: array, items: {type: string}}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 1000, default: 100}}
        - {name: cursor, in: query, description: The next_cursor of the previous response., schema: {type: string}}
        - {$ref: "#/components/parameters/pretty"}
      responses:
        "200":
          description: Up to `limit` messages.
          content:
            application/json:
              schema:
                type: object
                required: [cluster, chains, total, next_cursor, messages]
                properties:
                  cluster: {type: string}
                  chains: {type: array, items: {$ref: "#/components/schemas/ChainProgress"}}
                  total: {type: integer, description: All messages that match the filter.}
                  next_cursor: {type: [string, "null"]}
                  messages: {type: array, items: {$ref: "#/components/schemas/CrossChainMessage"}}
        "400": {$ref: "#/components/responses/Refusal"}
        "404": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/NoOwner"}
  /api/v1/clusters/{cluster}/components:
    get:
      tags: [clusters]
      summary: Components in the members' own health checks
      parameters:
        - {$ref: "#/components/parameters/cluster"}
        - {$ref: "#/components/parameters/pretty"}
      responses:
        "200":
          description: Up to 64 components of each member whose last scrape succeeded. Empty for profiles without components.
          content:
            application/json:
              schema:
                type: object
                required: [cluster, components]
                properties:
                  cluster: {type: string}
                  components:
                    type: array
                    items:
                      type: object
                      properties:
                        member: {type: string}
                        component: {type: string}
                        status: {enum: [ready, affected, not_ready, shutting_down, shut_down, panicked, unknown]}
                        cursors: {type: object, additionalProperties: {type: integer}}
        "404": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/NoOwner"}
  /api/v1/clusters/{cluster}/rounds:
    get:
      tags: [clusters]
      summary: Round history for the last hour
      parameters:
        - {$ref: "#/components/parameters/cluster"}
        - {$ref: "#/components/parameters/pretty"}
      responses:
        "200":
          description: Rounds in ten-second buckets, oldest first.
          content:
            application/json:
              schema:
                type: object
                required: [cluster, rounds]
                properties:
                  cluster: {type: string}
                  rounds:
                    type: array
                    items:
                      type: object
                      required: [at, interval_seconds, participants]
                      properties:
                        at: {type: string, format: date-time, description: When the last round in the bucket was finalized.}
                        interval_seconds: {type: number, description: Mean time between rounds.}
                        participants: {type: [integer, "null"], description: Lowest participant count in the bucket.}
        "404": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/NoOwner"}
  /api/v1/clusters/{cluster}/safe-to-restart:
    get:
      tags: [clusters]
      summary: Check whether a member is safe to restart
      description: |
        Safe only on fresh evidence that a connected, caught-up majority of voters remains and serves. Missing evidence gives
        `safe: false`. The reason `already-down` means that the member's process has stopped and can be started.
      parameters:
        - {$ref: "#/components/parameters/cluster"}
        - name: member
          in: query
          required: true
          schema: {type: string}
        - {$ref: "#/components/parameters/pretty"}
      responses:
        "200":
          description: The advice. The status is 200 even if `safe` is false.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RestartAdvice"}
        "400": {$ref: "#/components/responses/Refusal"}
        "404": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/NoOwner"}
  /api/v1/clusters/{cluster}/recovery:
    get:
      tags: [clusters]
      summary: Plan the recovery from lost members
      description: Scrapes the cluster, and returns a plan or the reason why there is none. It changes nothing.
      parameters:
        - {$ref: "#/components/parameters/cluster"}
        - {name: lost, in: query, description: "Members whose data is gone for good, separated by commas.", schema: {type: string}}
        - {name: intact, in: query, description: Survivors that have their data but cannot respond., schema: {type: string}}
        - {name: from, in: query, description: The member to continue from., schema: {type: string}}
        - {name: lost-dcs, in: query, description: Patroni's DCS has lost its data., schema: {type: boolean}}
        - {name: unmanaged, in: query, description: Give steps although the members are pods or use grpc-port., schema: {type: boolean}}
        - {$ref: "#/components/parameters/pretty"}
      responses:
        "200":
          description: The plan. The status is 200 even if `refused` is true.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RecoveryPlan"}
        "400": {$ref: "#/components/responses/Refusal"}
        "404": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/NoOwner"}
  /api/v1/clusters/{cluster}/backup:
    post:
      tags: [clusters]
      summary: Report a successful backup
      description: For a cluster that has `backup.max-age` without `backup.files`. It needs no body, and any agent of a fleet accepts it.
      security: [{writeToken: []}, {writeTokenHeader: []}]
      parameters:
        - {$ref: "#/components/parameters/cluster"}
      responses:
        "200":
          description: The report is recorded, and persisted if the agent has a journal directory.
          content:
            application/json:
              schema:
                type: object
                required: [cluster, recorded]
                properties:
                  cluster: {type: string}
                  recorded: {type: boolean}
        "401": {$ref: "#/components/responses/Refusal"}
        "403": {$ref: "#/components/responses/Refusal"}
        "404": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/Refusal"}
  /api/v1/clusters/{cluster}/reservations/{member}:
    post:
      tags: [clusters]
      summary: Reserve the restart of a member if it is safe
      description: |
        Checks as `safe-to-restart` does. A reservation refuses other restarts in the cluster until the member has restarted and serves,
        or until it expires. The same holder can repeat the request.
      security: [{writeToken: []}, {writeTokenHeader: []}, {reserveToken: []}]
      parameters:
        - {$ref: "#/components/parameters/cluster"}
        - {name: member, in: path, required: true, schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [for, holder]
              properties:
                for: {type: string, description: A duration from 10s to 24h.}
                holder: {type: string, maxLength: 200, description: A name that identifies the caller.}
                silence: {type: boolean, default: false, description: Whether the member's absence is planned and not notified.}
                until_release: {type: boolean, default: false, description: Whether the reservation outlasts the member's restarts.}
      responses:
        "200":
          description: The restart is refused, and nothing was reserved.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RestartAdvice"}
        "201":
          description: The restart is safe. The reservation is persisted, and every live agent has it.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RestartAdvice"}
        "400": {$ref: "#/components/responses/Refusal"}
        "401": {$ref: "#/components/responses/Refusal"}
        "403": {$ref: "#/components/responses/Refusal"}
        "404": {$ref: "#/components/responses/Refusal"}
        "409": {$ref: "#/components/responses/Refusal"}
        "413": {$ref: "#/components/responses/Refusal"}
        "415": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/Refusal"}
    delete:
      tags: [clusters]
      summary: End the reservation of a member
      description: Can be repeated. The reserve token needs `holder`.
      security: [{writeToken: []}, {writeTokenHeader: []}, {reserveToken: []}]
      parameters:
        - {name: holder, in: query, schema: {type: string}, description: "Refuses with 409 if another holds it. Without it, the release is forced."}
        - {$ref: "#/components/parameters/cluster"}
        - {name: member, in: path, required: true, schema: {type: string}}
      responses:
        "200":
          description: The member has no reservation now.
          content:
            application/json:
              schema:
                type: object
                required: [cluster, member, released, unconfirmed_agents]
                properties:
                  cluster: {type: string}
                  member: {type: string}
                  released: {type: boolean, description: Whether it had one.}
                  unconfirmed_agents: {type: integer}
        "401": {$ref: "#/components/responses/Refusal"}
        "403": {$ref: "#/components/responses/Refusal"}
        "404": {$ref: "#/components/responses/Refusal"}
        "409": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/Refusal"}
  /api/v1/hosts:
    get:
      tags: [clusters]
      summary: List the hosts with their members and reservations
      description: Shows the latest scheduled scrapes, and starts none.
      parameters:
        - {name: lost, in: query, schema: {type: string}, description: "If present, `hosts` has only the lost ones."}
        - {$ref: "#/components/parameters/pretty"}
      responses:
        "200":
          description: The hosts.
          content:
            application/json:
              schema:
                type: object
                required: [hosts, members_without_host, unknown_clusters, generated_at]
                properties:
                  hosts: {type: array, items: {$ref: "#/components/schemas/Host"}}
                  members_without_host: {type: array, items: {$ref: "#/components/schemas/HostMember"}}
                  unknown_clusters: {type: array, items: {type: string}, description: The clusters whose members are not known.}
                  generated_at: {type: string, format: date-time}
        "503": {$ref: "#/components/responses/Refusal"}
  /api/v1/hosts/{host}:
    get:
      tags: [clusters]
      summary: Show one host
      parameters:
        - {$ref: "#/components/parameters/host"}
        - {$ref: "#/components/parameters/alias"}
        - {$ref: "#/components/parameters/pretty"}
      responses:
        "200":
          description: The host.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Host"}
        "400": {$ref: "#/components/responses/Refusal"}
        "404": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/Refusal"}
  /api/v1/hosts/{host}/safe-to-restart:
    get:
      tags: [clusters]
      summary: Check whether a host is safe to restart
      description: Checks its members side by side, and every member that could run there in a cluster that cannot be ruled out.
      parameters:
        - {$ref: "#/components/parameters/host"}
        - {$ref: "#/components/parameters/alias"}
        - {$ref: "#/components/parameters/hostClusters"}
        - {$ref: "#/components/parameters/pretty"}
      responses:
        "200":
          description: The restart is safe.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/HostAdvice"}
        "400": {$ref: "#/components/responses/Refusal"}
        "404": {$ref: "#/components/responses/Refusal"}
        "409":
          description: The restart is not safe.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/HostAdvice"}
        "503": {$ref: "#/components/responses/Refusal"}
  /api/v1/hosts/{host}/reservation:
    post:
      tags: [clusters]
      summary: Reserve a host if it is safe to restart
      description: |
        Always checks, and reserves all of the host's clusters or none. A refusal keeps what the holder already has. The reservation
        lasts until it is released or expires.
      security: [{writeToken: []}, {writeTokenHeader: []}, {reserveToken: []}]
      parameters:
        - {$ref: "#/components/parameters/host"}
        - {$ref: "#/components/parameters/alias"}
        - {$ref: "#/components/parameters/hostClusters"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [for, holder]
              properties:
                for: {type: string, description: A duration from 10s to 24h.}
                holder: {type: string, maxLength: 200, description: A name that identifies the caller.}
                silence: {type: boolean, default: false, description: "Whether the members' absences are not notified, each for up to 15 minutes."}
      responses:
        "201":
          description: The restart is safe. The reservation is persisted, and every live agent has it.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/HostAdvice"}
        "400": {$ref: "#/components/responses/Refusal"}
        "401": {$ref: "#/components/responses/Refusal"}
        "403": {$ref: "#/components/responses/Refusal"}
        "404": {$ref: "#/components/responses/Refusal"}
        "409":
          description: The restart is not safe, or the agent has no state directory.
          content:
            application/json:
              schema:
                anyOf: [{$ref: "#/components/schemas/HostAdvice"}, {$ref: "#/components/schemas/Refusal"}]
        "413": {$ref: "#/components/responses/Refusal"}
        "415": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/Refusal"}
    delete:
      tags: [clusters]
      summary: Release a host
      description: Each member stays reserved until a later scrape shows it serving, at most until the expiry. Give either `holder` or `force`.
      security: [{writeToken: []}, {writeTokenHeader: []}, {reserveToken: []}]
      parameters:
        - {$ref: "#/components/parameters/host"}
        - {$ref: "#/components/parameters/alias"}
        - {name: holder, in: query, schema: {type: string}, description: Refuses with 409 if another holds it.}
        - {name: force, in: query, schema: {const: true}, description: Ends any holder's reservation at once. Needs the write token.}
      responses:
        "200":
          description: The host is not held now.
          content:
            application/json:
              schema:
                type: object
                required: [host, released, unconfirmed_agents]
                properties:
                  host: {type: string}
                  released: {type: boolean, description: Whether it was.}
                  unconfirmed_agents: {type: integer}
        "400": {$ref: "#/components/responses/Refusal"}
        "401": {$ref: "#/components/responses/Refusal"}
        "403": {$ref: "#/components/responses/Refusal"}
        "409": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/Refusal"}
  /api/v1/hosts/{host}/reservation/renew:
    post:
      tags: [clusters]
      summary: Extend a host's reservation
      description: Checks nothing, and so approves nothing. Refuses with 409 unless the holder still holds the host.
      security: [{writeToken: []}, {writeTokenHeader: []}, {reserveToken: []}]
      parameters:
        - {$ref: "#/components/parameters/host"}
        - {$ref: "#/components/parameters/alias"}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [for, holder]
              properties:
                for: {type: string, description: A duration from 10s to 24h.}
                holder: {type: string, maxLength: 200, description: A name that identifies the caller.}
      responses:
        "200":
          description: The reservation lasts at least that long.
          content:
            application/json:
              schema:
                type: object
                required: [host, reservation]
                properties:
                  host: {type: string}
                  reservation: {$ref: "#/components/schemas/HostReservation"}
        "400": {$ref: "#/components/responses/Refusal"}
        "401": {$ref: "#/components/responses/Refusal"}
        "403": {$ref: "#/components/responses/Refusal"}
        "409": {$ref: "#/components/responses/Refusal"}
        "413": {$ref: "#/components/responses/Refusal"}
        "415": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/Refusal"}
  /api/v1/history:
    get:
      tags: [clusters]
      summary: Status and availability of every cluster
      parameters:
        - {$ref: "#/components/parameters/pretty"}
      responses:
        "200":
          description: 96 intervals per cluster, oldest first. The last one is in progress.
          content:
            application/json:
              schema:
                type: object
                required: [from, step_seconds, clusters]
                properties:
                  from: {type: string, format: date-time}
                  step_seconds: {type: integer}
                  days_from: {type: string, format: date-time, description: The start of the first of the `days`.}
                  clusters:
                    type: array
                    items:
                      type: object
                      properties:
                        name: {type: string}
                        intervals:
                          type: string
                          description: "The worst status of each interval: n not ready, a affected, r ready, p ready but partly unobserved, u unobserved."
                        days: {type: string, description: "The service on each of 30 UTC days: n down at some time, r served, p served but partly unobserved, u unobserved."}
                        observed_since: {type: string, format: date-time, description: The first observation of the 30 days. Left out if there is none.}
                        ready_seconds: {type: integer}
                        affected_seconds: {type: integer}
                        not_ready_seconds: {type: integer}
                        availability: {$ref: "#/components/schemas/Availability"}
        "503": {$ref: "#/components/responses/Refusal"}
  /api/v1/clusters/{cluster}/outages:
    get:
      tags: [clusters]
      summary: The outages and the periods of service of the last 30 days
      parameters:
        - {$ref: "#/components/parameters/cluster"}
        - {$ref: "#/components/parameters/pretty"}
      responses:
        "200":
          description: The cluster's record, as any agent of a fleet has it.
          content:
            application/json:
              schema:
                type: object
                required: [cluster, from, until, outages, periods]
                properties:
                  cluster: {type: string}
                  from: {type: string, format: date-time}
                  until: {type: string, format: date-time}
                  availability: {$ref: "#/components/schemas/Availability"}
                  outages:
                    type: array
                    description: Newest first. Only proof of service separates two.
                    items:
                      type: object
                      required: [from, until, ongoing, down_seconds, lower_bound, unseen_seconds, planned_seconds]
                      properties:
                        from: {type: string, format: date-time}
                        until: {type: string, format: date-time, description: When the cluster was last seen down.}
                        ongoing: {type: boolean, description: Whether there has been no proof of service since.}
                        down_seconds: {type: integer}
                        lower_bound: {type: boolean, description: "Whether the outage may have been longer, because its start or a part of it was unseen."}
                        unseen_seconds: {type: integer, description: The time between its start and the next proof of service in which no agent could tell.}
                        planned_seconds: {type: integer, description: The part of `down_seconds` in maintenance windows that expect an outage.}
                        incident: {type: string, description: The id of its incident. Left out if none opened.}
                  periods:
                    type: array
                    description: Contiguous and oldest first, from the first observation to the last.
                    items:
                      type: object
                      required: [from, until, state]
                      properties:
                        from: {type: string, format: date-time}
                        until: {type: string, format: date-time}
                        state: {type: string, enum: [serving, down, planned, unseen]}
        "404": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/Refusal"}
  /api/v1/clusters/{cluster}/charts:
    get:
      tags: [clusters]
      summary: The charts of the cluster's profile for the last hour
      parameters:
        - {$ref: "#/components/parameters/cluster"}
        - {$ref: "#/components/parameters/pretty"}
      responses:
        "200":
          description: One value per step, oldest first; null where nothing was observed.
          content:
            application/json:
              schema:
                type: object
                required: [cluster, from, step_seconds, charts]
                properties:
                  cluster: {type: string}
                  from: {type: string, format: date-time}
                  step_seconds: {type: integer}
                  charts:
                    type: array
                    items:
                      type: object
                      properties:
                        key: {type: string}
                        title: {type: string}
                        unit: {type: string, enum: [number, seconds, bytes]}
                        omitted: {type: integer, description: Series beyond the eight with the highest peaks.}
                        series:
                          type: array
                          items:
                            type: object
                            properties:
                              name: {type: string, description: A member or the cluster.}
                              values: {type: array, items: {type: [number, "null"]}}
        "404": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/NoOwner"}
  /api/v1/incidents:
    get:
      tags: [clusters]
      summary: Open and recent incidents, with ranked causes and evidence
      description: |
        Open incidents by severity and age, followed by up to 100 resolved incidents, newest first.
      parameters:
        - {name: cluster, in: query, schema: {type: string}, description: Lists only this cluster's incidents. May be repeated.}
        - {$ref: "#/components/parameters/pretty"}
      responses:
        "200":
          description: The incidents.
          content:
            application/json:
              schema:
                type: object
                required: [incidents]
                properties:
                  incidents: {type: array, items: {$ref: "#/components/schemas/Incident"}}
        "503": {$ref: "#/components/responses/Refusal"}
  /api/v1/incidents/{id}:
    get:
      tags: [clusters]
      summary: One incident
      description: Open or recently resolved. In a fleet, a superseded ID returns the incident that replaced it.
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
        - {$ref: "#/components/parameters/pretty"}
      responses:
        "200":
          description: The incident.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Incident"}
        "404": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/Refusal"}
  /api/v1/incidents/{id}/acknowledge:
    post:
      tags: [clusters]
      summary: Acknowledge an open incident
      description: >-
        Stops its reminders until it gets worse or expires. Any agent of a fleet accepts it. A user in http.acknowledge-users needs no
        token, and is then recorded as the author. A repeat with the same author and note renews the expiry, and adds no event.
      security: [{writeToken: []}, {writeTokenHeader: []}, {basic: []}]
      parameters:
        - {name: id, in: path, required: true, description: The incident's ID or its cluster's name., schema: {type: string}}
        - {name: extent, in: query, description: "The incident's `extent` when its reader saw it. If it has become worse since, the response is 409.", schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                author: {type: string, maxLength: 200}
                note: {type: string, maxLength: 200}
                for: {type: string, description: "The time until it expires, such as 2h or 1 h 30 min; at least 1s. Default: never."}
      responses:
        "200":
          description: It is acknowledged, and that is persisted if the agent has a journal directory.
          content:
            application/json:
              schema:
                type: object
                required: [id, acknowledged]
                properties:
                  id: {type: string}
                  acknowledged: {type: boolean}
                  acknowledgement: {$ref: "#/components/schemas/Acknowledgement"}
        "400": {$ref: "#/components/responses/Refusal"}
        "401": {$ref: "#/components/responses/Refusal"}
        "403": {$ref: "#/components/responses/Refusal"}
        "404": {$ref: "#/components/responses/Refusal"}
        "409": {$ref: "#/components/responses/Refusal"}
        "413": {$ref: "#/components/responses/Refusal"}
        "415": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/Refusal"}
  /api/v1/incidents/{id}/unacknowledge:
    post:
      tags: [clusters]
      summary: Withdraw an incident's acknowledgement
      description: Its reminders resume. Authorized like acknowledging. Responds with 409 if it is not acknowledged.
      security: [{writeToken: []}, {writeTokenHeader: []}, {basic: []}]
      parameters:
        - {name: id, in: path, required: true, description: The incident's ID or its cluster's name., schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                author: {type: string, maxLength: 200}
                note: {type: string, maxLength: 200}
      responses:
        "200":
          description: It is withdrawn, and that is persisted if the agent has a journal directory.
          content:
            application/json:
              schema:
                type: object
                required: [id, acknowledged]
                properties:
                  id: {type: string}
                  acknowledged: {type: boolean}
        "400": {$ref: "#/components/responses/Refusal"}
        "401": {$ref: "#/components/responses/Refusal"}
        "403": {$ref: "#/components/responses/Refusal"}
        "404": {$ref: "#/components/responses/Refusal"}
        "409": {$ref: "#/components/responses/Refusal"}
        "413": {$ref: "#/components/responses/Refusal"}
        "415": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/Refusal"}
  /api/v1/login:
    get:
      tags: [clusters]
      summary: The caller's login, and whether it may acknowledge without the token
      responses:
        "200":
          description: Only the agent's own login counts, not a proxy's.
          content:
            application/json:
              schema:
                type: object
                required: [user, may_acknowledge]
                properties:
                  user: {type: [string, "null"]}
                  may_acknowledge: {type: boolean}
  /api/v1/blind-spots:
    get:
      tags: [clusters]
      summary: Conditions that cannot be evaluated, and how to enable them
      parameters: [{$ref: "#/components/parameters/pretty"}]
      responses:
        "200":
          description: The blind spots, by cluster.
          content:
            application/json:
              schema:
                type: object
                required: [blind_spots]
                properties:
                  blind_spots:
                    type: array
                    items:
                      type: object
                      required: [watched, member, condition, conditions, reason, remedy]
                      properties:
                        watched: {type: string}
                        member: {type: [string, "null"]}
                        condition: {type: string, description: The first of the conditions.}
                        conditions: {type: array, items: {type: string}}
                        reason: {type: string, description: What is missing.}
                        remedy: {type: string, description: How to supply the missing input.}
        "503": {$ref: "#/components/responses/Refusal"}
  /api/v1/fleet:
    get:
      tags: [clusters]
      summary: Agents, assignments and disagreements
      parameters: [{$ref: "#/components/parameters/pretty"}]
      responses:
        "200":
          description: The fleet as this agent sees it. Without a fleet, this agent alone.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Fleet"}
        "503": {$ref: "#/components/responses/Refusal"}
  /api/v1/maintenance:
    get:
      tags: [maintenance]
      summary: Active and scheduled maintenance windows
      parameters: [{$ref: "#/components/parameters/pretty"}]
      responses:
        "200":
          description: Configured windows, then the others by their end.
          content:
            application/json:
              schema:
                type: object
                required: [windows, writable, problems]
                properties:
                  windows: {type: array, items: {$ref: "#/components/schemas/Window"}}
                  reservations: {type: array, items: {$ref: "#/components/schemas/Reservation"}}
                  writable: {type: boolean, description: Whether http.write-token-file is set.}
                  problems: {type: array, items: {type: string}, description: Storage faults.}
    post:
      tags: [maintenance]
      summary: Add a maintenance window
      security: [{writeToken: []}, {writeTokenHeader: []}]
      parameters:
        - {name: Idempotency-Key, in: header, schema: {type: string}, description: "A repeated request with the same key and body returns the first window, or 409 if that has ended recently."}
      requestBody:
        required: true
        description: At most 4 KiB. Requires either `clusters` or `all_clusters`, and either `for` or `until`.
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                clusters: {type: array, items: {type: string}}
                all_clusters: {type: boolean}
                members: {type: array, items: {type: string}, description: All by default.}
                from: {type: string, format: date-time, description: Now by default; at most 90 days ahead.}
                for: {type: string, description: A duration such as 2h or 1 h 30 min; at most 30d.}
                until: {type: string, format: date-time}
                outage: {type: boolean, description: Also silence cluster-wide failures.}
                reason: {type: string, maxLength: 200}
                author: {type: string, maxLength: 200}
      responses:
        "201":
          description: The window is persisted and applied.
          content:
            application/json:
              schema:
                allOf: [{$ref: "#/components/schemas/Window"}, {$ref: "#/components/schemas/WindowChange"}]
        "400": {$ref: "#/components/responses/Refusal"}
        "401": {$ref: "#/components/responses/Refusal"}
        "403": {$ref: "#/components/responses/Refusal"}
        "409": {$ref: "#/components/responses/Refusal"}
        "413": {$ref: "#/components/responses/Refusal"}
        "415": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/Refusal"}
  /api/v1/maintenance/{id}:
    delete:
      tags: [maintenance]
      summary: End a maintenance window
      description: Can be repeated. A configured window cannot be ended and returns 409.
      security: [{writeToken: []}, {writeTokenHeader: []}]
      parameters:
        - {name: id, in: path, required: true, schema: {type: string}}
      responses:
        "200":
          description: The end is persisted and applied.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/WindowChange"}
        "401": {$ref: "#/components/responses/Refusal"}
        "403": {$ref: "#/components/responses/Refusal"}
        "404": {$ref: "#/components/responses/Refusal"}
        "409": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/Refusal"}
  /eventbus/*:
    get:
      tags: [subscribers]
      summary: The event bus over WebSocket
      description: |
        The Vert.x event bus bridge: plain WebSocket at `/eventbus/websocket`, SockJS below `/eventbus` (its WebSocket transport only).

        Send `{"type":"register","address":"quorumwatch.health"}` to subscribe, and receive
        `{"type":"rec","address":…,"body":…}` for each message. Addresses: `quorumwatch.health`, `quorumwatch.incident`,
        `quorumwatch.reading.<cluster>`, `quorumwatch.members.<cluster>`, `quorumwatch.verdict.<cluster>` and
        `quorumwatch.event.<cluster>`. Nothing can be sent to the
        bus: `send` and `publish` return `{"type":"err","body":"access_denied"}`. Frames are binary and contain UTF-8 JSON. The server
        disconnects clients that ignore WebSocket pings or fall too far behind. At the subscriber limit it closes with code 1013.
      responses:
        "101": {description: Upgraded to WebSocket.}
        "400": {description: Not a WebSocket handshake.}
        "403": {$ref: "#/components/responses/Refusal"}
  /api/v1/logs/{cluster}/{member}:
    post:
      tags: [logs]
      summary: Push a member's log lines
      description: |
        For members with a `push` log source. Send one entry per line, as text or JSON. The limits are 8 MiB per request (64 MiB
        uncompressed) and 64 KiB per line. Lines are processed in order before the response is sent. A full queue applies
        backpressure, then returns 429 after two seconds. Error responses include the number of `accepted` lines; do not resend those.
      security: [{token: []}]
      parameters:
        - {$ref: "#/components/parameters/cluster"}
        - name: member
          in: path
          required: true
          schema: {type: string}
      requestBody:
        required: true
        content:
          text/plain: {schema: {type: string}}
          application/x-ndjson: {schema: {type: string}}
      responses:
        "200":
          description: All lines were read.
          content:
            application/json:
              schema:
                type: object
                required: [accepted, dropped]
                properties:
                  accepted: {type: integer, description: Lines that were read.}
                  dropped: {type: integer, description: Accepted lines that were truncated.}
        "400": {$ref: "#/components/responses/Refusal"}
        "401": {$ref: "#/components/responses/Refusal"}
        "408": {$ref: "#/components/responses/Refusal"}
        "413": {$ref: "#/components/responses/Refusal"}
        "415": {$ref: "#/components/responses/Refusal"}
        "429": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/Refusal"}
  /:
    get:
      tags: [people]
      summary: Web UI
      description: Uses relative URLs, so it works behind a reverse proxy with any path prefix.
      responses:
        "200": {description: The web UI., content: {text/html: {schema: {type: string}}}}
  /page/{file}:
    get:
      tags: [people]
      summary: Web UI assets
      parameters:
        - {name: file, in: path, required: true, schema: {type: string}}
      responses:
        "200":
          description: A script or stylesheet.
          content:
            text/javascript: {schema: {type: string}}
            text/css: {schema: {type: string}}
        "404": {$ref: "#/components/responses/Refusal"}
  /runbook/{cluster}:
    get:
      tags: [people]
      summary: The cluster's runbook, which alerts link to
      parameters:
        - {name: cluster, in: path, required: true, schema: {type: string}}
      responses:
        "200":
          description: One section per condition and cause, with the cluster's thresholds.
          content:
            text/html: {schema: {type: string}}
        "404": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/Refusal"}
  /openapi.yaml:
    get:
      tags: [probes]
      summary: This OpenAPI document
      responses:
        "200":
          description: OpenAPI 3.1.
          content:
            application/yaml: {schema: {type: string}}
components:
  securitySchemes:
    token: {type: http, scheme: bearer, description: The token of the member's log.}
    writeToken: {type: http, scheme: bearer, description: The token in http.write-token-file.}
    reserveToken: {type: http, scheme: bearer, description: The token in http.reserve-token-file. X-Quorumwatch-Token takes it too.}
    writeTokenHeader: {type: apiKey, in: header, name: X-Quorumwatch-Token, description: "The same token, beside a login. It takes precedence."}
    basic: {type: http, scheme: basic}
  parameters:
    cluster:
      name: cluster
      in: path
      required: true
      description: The cluster's configured name; for health also `agent`.
      schema: {type: string}
    host:
      name: host
      in: path
      required: true
      description: A declared host, or a member's name or address. The agent resolves no name, and rejects loopback from other machines.
      schema: {type: string}
    alias:
      name: alias
      in: query
      description: Further names and addresses of the host, separated by commas.
      schema: {type: string}
    hostClusters:
      name: clusters
      in: query
      description: The clusters that run on the host, separated by commas. Others count only if a member is found there.
      schema: {type: string}
    pretty:
      name: pretty
      in: query
      required: false
      allowEmptyValue: true
      description: Indent the JSON.
      schema: {type: string}
  responses:
    Serving:
      description: Whether the member serves.
      content:
        application/json:
          schema:
            allOf:
              - {$ref: "#/components/schemas/Serving"}
              - required: [cluster, member, schema_version]
                properties:
                  cluster: {type: string}
                  member: {type: string}
                  schema_version: {const: 1}
    Health:
      description: 200 when the status is `ready` or `affected`, else 503.
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Health"}
    Component:
      description: 200 when the status is `ready` or `affected`, else 503.
      content:
        application/json:
          schema:
            allOf:
              - {$ref: "#/components/schemas/Component"}
              - type: object
                required: [schema_version, name, generated_at]
                properties:
                  schema_version: {const: 1}
                  name: {type: string}
                  generated_at: {type: string, format: date-time}
    Readiness:
      description: 200 when nothing is missing.
      content:
        application/json:
          schema:
            type: object
            required: [status, missing, given_up]
            properties:
              status: {enum: [ready, not_ready, shutting_down]}
              missing: {type: array, items: {type: string}, description: Startup steps that are still pending.}
              given_up: {type: array, items: {type: string}, description: "Targets whose first scrape failed, and a fleet that could not be joined, with the reason."}
    NoOwner:
      description: No agent of the fleet that watches the cluster is available. Its state is unknown.
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Refusal"}
    Refusal:
      description: The request failed.
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Refusal"}
  schemas:
    Serving:
      type: object
      required: [state]
      properties:
        state: {enum: [serving, not-serving, unknown]}
        reason: {enum: [down, starting, stopping, cut-off, no-leader, stalled, lagging, unhealthy, learner, wrong-data]}
        since: {type: string, format: date-time}
        degraded:
          description: Only in readiness. What is wrong with a member that clients can still use.
          enum: [down, cut-off, no-leader, stalled, lagging, unhealthy, unknown]
        readiness:
          description: Only in a cluster's data. The fields of the member's readiness route, if they differ from this state.
          type: object
    Availability:
      type: object
      description: How the windows 24h and 30d divide. Time before monitoring began is unseen.
      additionalProperties:
        type: object
        properties:
          serving_seconds: {type: integer}
          down_seconds: {type: integer}
          planned_down_seconds: {type: integer, description: The part of `down_seconds` in maintenance windows that expect an outage.}
          unseen_seconds: {type: integer}
    Window:
      type: object
      required: [id, source, state, clusters, members, from, until, outage, reason, author]
      properties:
        id: {type: string}
        source: {enum: [api, config, reservation]}
        state: {enum: [active, scheduled]}
        clusters: {type: array, items: {type: string}, description: Empty means all.}
        members: {type: array, items: {type: string}, description: Empty means all.}
        from: {type: [string, "null"], format: date-time}
        until: {type: string, format: date-time}
        outage: {type: boolean}
        suspended_in: {type: array, items: {type: string}, description: The clusters whose unplanned outage suspends it. Left out if there are none.}
        reason: {type: [string, "null"]}
        author: {type: [string, "null"]}
    WindowChange:
      type: object
      required: [id, state, unconfirmed_agents]
      properties:
        id: {type: string}
        state: {enum: [active, scheduled, ended]}
        unconfirmed_agents: {type: integer, description: Agents that missed the change. They receive it when they reconnect.}
    Fleet:
      type: object
      required: [enabled, agent, agents, assignments, disagreements, cut_off, differing_configurations, problems]
      properties:
        enabled: {type: boolean}
        agent: {type: string, description: The responding agent.}
        joining: {type: boolean, description: Whether it is synchronizing after a start or a pause.}
        joined: {type: boolean, description: False while it is joining or reaches none of its peers.}
        replicas: {type: integer}
        expected_agents: {type: integer}
        agents:
          type: array
          description: Agents whose state has expired are omitted.
          items:
            type: object
            properties:
              id: {type: string}
              self: {type: boolean}
              state: {enum: [live, leaving]}
              version: {type: string}
              last_seen_at: {type: string, format: date-time}
              clusters: {type: integer, description: Number of assigned clusters.}
              config_differs: {type: boolean}
              config_differences: {type: array, items: {type: string}, description: Keys that differ from the responding agent's.}
        assignments:
          type: array
          items:
            type: object
            properties:
              cluster: {type: string}
              agents: {type: array, items: {type: string}, description: The assigned agents.}
              notifier: {type: string, description: The agent that notifies first.}
              watchers:
                type: array
                description: The agents that watch it now, starting with the one whose health is shown.
                items:
                  type: object
                  properties:
                    agent: {type: string}
                    ready: {type: boolean}
                    cut_off: {type: boolean}
                    status: {$ref: "#/components/schemas/Status"}
        disagreements:
          type: array
          items:
            type: object
            properties:
              cluster: {type: string}
              statuses: {type: object, additionalProperties: {$ref: "#/components/schemas/Status"}, description: By agent.}
        cut_off:
          type: array
          description: Agents that cannot reach members that another agent can.
          items: {type: object, properties: {agent: {type: string}, cluster: {type: string}}}
        differing_configurations: {type: array, items: {type: string}, description: Agent IDs.}
        problems: {type: array, items: {type: string}}
    IncidentSummary:
      type: [object, "null"]
      description: The open incident and its first cause.
      properties:
        id: {type: string}
        severity: {enum: [info, warning, page, critical]}
        opened_at: {type: string, format: date-time}
        down_since: {type: string, format: date-time, description: Since when the present outage is proven. Absent unless the title says that the cluster is down.}
        title: {type: string, description: The title of the incident's message.}
        cause: {type: string}
        subjects: {type: array, items: {type: string}}
        proven: {type: boolean, description: Whether the evidence proves the cause.}
        summary: {type: string}
        next: {type: string}
        pages: {type: boolean, description: "Whether it pages now. False while it is silenced, covered by the page of another incident, or over. HTTP API only."}
        caused_by: {type: string, description: "The store whose page stands for this one at every pager, while it does. HTTP API only."}
        folded_into: {type: string, description: "Like `caused_by`, but a resolved incident keeps it unless it paged afterwards. HTTP API only."}
        silenced: {type: boolean, description: "Present and true if planned work covers all that would page. A resolved incident keeps it unless it paged. HTTP API only."}
        explained_by: {type: string, description: "The store whose outage leads the open incident's message, whether or not its page is folded. HTTP API only."}
        recovering: {type: boolean, description: "Present and true while the open incident only waits for its recovery period: every member serves, no fault is left and no data was lost."}
        acknowledgement: {$ref: "#/components/schemas/Acknowledgement"}
    Acknowledgement:
      type: object
      description: Present while it stops the reminders.
      required: [at, author, note]
      properties:
        at: {type: string, format: date-time}
        author: {type: string}
        note: {type: string}
        until: {type: string, format: date-time, description: When it expires; absent if it does not.}
    MessageStatus: {enum: [pending, valid, invalid, disputed, unwatched, replaced, orphaned]}
    CrossChainMessage:
      type: object
      properties:
        member: {type: string}
        chain: {type: string, description: Decimal ID of the executing chain.}
        block: {type: integer}
        block_hash: {type: string}
        log_index: {type: integer}
        transaction_hash: {type: string}
        status: {$ref: "#/components/schemas/MessageStatus"}
        reason: {type: [string, "null"], description: The check that failed.}
        declared: {type: [boolean, "null"], description: Whether the access list declares the message.}
        cross_safety_violated: {type: boolean}
        since: {type: string, format: date-time}
        source:
          type: [object, "null"]
          description: The referenced log, as the sender claims it. Numbers that can exceed 53 bits are decimal strings.
          properties:
            chain: {type: string}
            block: {type: string}
            log_index: {type: integer}
            timestamp: {type: string}
            origin: {type: string}
            payload_hash: {type: string}
    ChainProgress:
      type: object
      description: Every block from first_block to the latest head is checked, queued or in an unchecked range.
      properties:
        member: {type: string}
        chain: {type: string}
        heads: {type: object, additionalProperties: {type: integer}, description: Block numbers by tag.}
        first_block: {type: integer}
        checked_blocks: {type: integer}
        queued_blocks: {type: integer}
        unchecked_ranges:
          type: array
          items:
            type: object
            properties:
              from: {type: integer}
              to: {type: integer}
              reason: {enum: [pruned, refused, unverifiable, acknowledged]}
        pending_messages: {type: integer}
        scan_lag_seconds: {type: number}
        last_error: {type: [string, "null"]}
    Status:
      description: Ordered from best to worst. Clients should treat unknown values as `not_ready`.
      enum: [ready, affected, shutting_down, shut_down, not_ready, panicked]
    Refusal:
      type: object
      required: [error, remedy]
      properties:
        error: {type: string, description: What is wrong.}
        remedy: {type: string, description: What to do instead.}
        unknown: {type: string, description: "`cluster` or `member`, if a route of a cluster does not know that name."}
    Incident:
      type: object
      required: [kind, at, watched, id, state, opened_at, resolved_at, resolution, severity, conditions, findings, causes]
      properties:
        kind: {const: incident}
        at: {type: string, format: date-time, description: Time of the last evaluation.}
        watched: {type: string}
        id: {type: string}
        state: {enum: [opened, changed, resolved]}
        opened_at: {type: string, format: date-time}
        resolved_at: {type: [string, "null"], format: date-time}
        resolution: {enum: [recovered, removed, null], description: "Why it was resolved. Null while it is open, and if an older agent resolved it."}
        impact:
          type: [object, "null"]
          description: What it means for clients. Null once it is resolved, for the agent's own incidents, and from an older agent.
          required: [service, members]
          properties:
            service: {enum: [serving, not_serving, data_at_risk, unknown]}
            members: {type: object, description: The reason of each member that does not serve., additionalProperties: {type: string}}
            summary: {type: string}
            voters:
              type: [object, "null"]
              description: How many voters there are, how many are not down, and how many a quorum needs (all, where service needs every one). Null if that is not known.
              properties: {total: {type: integer}, up: {type: integer}, quorum: {type: integer}}
        summary: {type: string, description: "The impact, the facts and a proven cause in a few sentences, as in notifications. HTTP API and webhooks only."}
        pages: {type: boolean, description: "Whether it pages now. False while it is silenced, covered by the page of another incident, or over. HTTP API only."}
        caused_by: {type: string, description: "The store whose page stands for this one at every pager, while it does. HTTP API only."}
        folded_into: {type: string, description: "Like `caused_by`, but a resolved incident keeps it unless it paged afterwards. HTTP API only."}
        silenced: {type: boolean, description: "Present and true if planned work covers all that would page. A resolved incident keeps it unless it paged. HTTP API only."}
        explained_by: {type: string, description: "The store whose outage leads the open incident's message, whether or not its page is folded. HTTP API only."}
        recovering: {type: boolean, description: "Present and true while the open incident only waits for its recovery period: every member serves, no fault is left and no data was lost."}
        extent: {type: string, description: "An opaque summary of what is wrong, for a request to acknowledge it. Absent once resolved. HTTP API only."}
        acknowledgement:
          type: object
          description: Present while an acknowledgement stops the reminders. HTTP API only.
          required: [at, author, note]
          properties: {at: {type: string, format: date-time}, author: {type: string}, note: {type: string}, until: {type: string, format: date-time}}
        timeline:
          type: array
          description: What happened, oldest first. Only in `GET /api/v1/incidents/{id}`.
          items:
            type: object
            required: [at, kind]
            properties:
              at: {type: string, format: date-time}
              kind:
                type: string
                description: >-
                  `down`, `serving`, `unseen`, `member-stopped`, `member-unreachable`, `member-returned`, `member-restarted`, `leader-changed`,
                  `incident-opened`, `incident-resolved`, or a kind of `events` other than `ended`. Ignore others.
              subject: {type: string, description: "The member, the new leader, the receiver or the author."}
              detail: {type: string, description: "The resolution, or as in `events`."}
              reason: {type: string, description: As in `events`.}
              explanation: {type: string, description: As in `events`.}
              status: {type: string, description: As in `events`.}
              pages: {type: boolean, description: As in `events`.}
              recorded_once: {type: boolean, description: As in `events`.}
              until: {type: string, format: date-time, description: The end of `down` and `unseen`.}
              ongoing: {type: boolean, description: "Of `down`, as in the list of outages. False once the incident is resolved."}
              down_seconds: {type: integer, description: "Of `down`, and of the `serving` that ends it."}
              lower_bound: {type: boolean, description: "Of `down` and `serving`, as in the list of outages."}
              unseen_seconds: {type: integer, description: Of `down` and `unseen`.}
              planned_seconds: {type: integer, description: Of `down`.}
        events:
          type: array
          description: Its messages, acknowledgements and ended conditions, oldest first; left out while that is empty. HTTP API only.
          items:
            type: object
            required: [at, kind, subject, detail]
            properties:
              at: {type: string, format: date-time}
              kind:
                type: string
                description: >-
                  `ended`, `notified`, `notification-held`, `notification-failed`, `acknowledged`, `unacknowledged`, `acknowledgement-expired`,
                  `acknowledgement-lapsed`, `silenced`, `folded` or `inhibition-ended`. Ignore others.
              subject: {type: string, description: "The condition, the receiver, the author, or what the page was folded into."}
              detail: {type: string, description: "The condition's member, the note, why an acknowledgement lapsed, or the message's status with the end of its hold or its error. May be empty."}
              reason: {type: string, description: "Why the message was due or held, such as `page` or `absence-grace`. Left out by an older agent."}
              explanation: {type: string, description: The reason as a sentence.}
              status: {type: string, description: "Of a message, such as `Firing (page)`."}
              pages: {type: boolean, description: Whether a sent or failed message has the severity `page` or `critical`.}
              recorded_once: {type: boolean, description: Whether a sent message also stands for the later ones of its severity.}
        waiting: {$ref: "#/components/schemas/Waiting"}
        notifier: {$ref: "#/components/schemas/Notifier"}
        durations:
          type: [object, "null"]
          description: How long the cluster was affected until `at`. Null for the agent's own incidents, and from an older agent.
          properties:
            down_ms: {type: integer, description: "How long it did not serve, including elections."}
            degraded_ms: {type: integer, description: "How long anything was wrong, including the time that it was down."}
            unseen_ms: {type: integer, description: How long no agent could tell whether it served.}
            outages: {type: integer, description: The number of periods that `down_ms` adds up.}
        outage:
          type: object
          description: The present or latest outage, from its first page on. Left out if there has been none, and by an older agent.
          properties:
            started_at: {type: string, format: date-time, description: When the cluster stopped being ready.}
            repeated: {type: boolean, description: Whether another outage ended in the hour before it.}
            proven: {type: boolean, description: False if the agent only cannot see the cluster.}
            intermittent: {type: boolean, description: Whether the cluster has served since the latest page.}
            serving_since: {type: [string, "null"], format: date-time, description: Since when it has served again while the outage stays open.}
            escalated_at: {type: [string, "null"], format: date-time, description: When it last paged again because it got worse.}
            ended_at: {type: [string, "null"], format: date-time}
        situations:
          type: array
          description: The rows of the table of situations that match, in its order. Absent once resolved, and from an older agent.
          items: {$ref: "#/components/schemas/Situation"}
        situation: {$ref: "#/components/schemas/Situation"}
        facts:
          type: array
          description: What differs from a healthy cluster, then what has changed. Only the changes once it is resolved.
          items:
            type: object
            required: [kind, members, peers]
            properties:
              kind: {type: string, description: "What was observed, such as `refusing` or `leader_changed`. Later releases may add kinds."}
              members: {type: array, items: {type: string}}
              peers: {type: array, items: {type: string}, description: "The other ends of links, or the new leader."}
              since: {type: [string, "null"], format: date-time}
              detail: {type: [string, "null"], description: "An error as its source gave it, or the name of a node."}
        severity: {enum: [info, warning, page, critical]}
        conditions: {type: array, items: {type: string}, description: "Distinct condition keys, most severe first."}
        findings:
          type: array
          items:
            type: object
            required: [condition, subject, severity, since, firing]
            properties:
              condition: {type: string}
              subject: {type: [string, "null"]}
              severity: {enum: [info, warning, page, critical]}
              since: {type: string, format: date-time}
              firing: {type: boolean}
              flapping: {type: boolean, description: "The condition returned soon after it cleared, and keeps firing until it has been stable."}
              recovering: {type: boolean, description: "The condition is no longer observed, and fires only until its recovery is certain."}
              summary: {type: string, description: "What the condition means. HTTP API only, for clusters that are still configured."}
              description: {type: string, description: A longer form of the summary.}
        message:
          type: object
          description: What a chat receiver would show for the whole incident now. HTTP API only.
          required: [title, facts, step]
          properties:
            title: {type: string}
            facts: {type: array, items: {type: string}}
            step: {type: string, description: The first safe action. Empty once the incident is resolved.}
        step: {$ref: "#/components/schemas/Step"}
        causes:
          type: array
          description: Ranked causes; never empty. Present faults come before earlier ones, and proven causes before guesses.
          items:
            type: object
            required: [cause, likelihood, subjects, for, against, unknown, next]
            properties:
              cause: {type: string}
              summary: {type: string, description: What the cause means. HTTP API only.}
              proven: {type: boolean, description: "Whether the evidence proves it. Otherwise it is a guess, and `next` only says what to check."}
              likelihood: {enum: [possible, likely, very_likely]}
              subjects: {type: array, items: {type: string}}
              for: {type: array, items: {type: string}}
              against: {type: array, items: {type: string}}
              explains: {type: array, items: {type: string}, description: The conditions of the incident that this cause explains.}
              recovered: {type: boolean, description: Whether the fault has ended and its member has served again.}
              headline: {type: [string, "null"], description: 'The cause as part of a sentence, such as "etcd-2 has stopped".'}
              first_step: {$ref: "#/components/schemas/Step"}
              disruptive: {type: boolean, description: "Whether the next step stops a member that serves, or can lose data."}
              alternative: {type: boolean, description: Whether it is only another possible explanation.}
              restarts: {type: array, items: {type: string}, description: "The members that the next step restarts, or lets the reader choose from."}
              unknown: {type: array, items: {type: string}}
              next: {type: string, description: The next command or step.}
    Situation:
      type: object
      description: A matching row. The incident's own `situation` is the one that gives its message the title and step; HTTP API only.
      properties:
        row: {type: string, description: "Its name, or `none` if a cause stands in for it."}
        cause: {type: string, description: The key of the cause or condition whose remedy it gives.}
        subjects: {type: array, items: {type: string}}
        explains: {type: array, items: {type: string}, description: The conditions that it accounts for.}
        title: {type: [string, "null"], description: Null if the facts state what is observed.}
        fact: {type: [string, "null"], description: A further sentence for the message.}
        next: {type: string, description: The whole procedure.}
        first_step: {$ref: "#/components/schemas/Step"}
        restarts: {type: array, items: {type: string}, description: The members whose restart it permits.}
        proven: {type: boolean}
        disruptive: {type: boolean}
        urgent: {type: boolean, description: Whether it comes before a page even as a warning.}
    Step:
      type: object
      description: The first safe action of a procedure, which messages show. Absent once resolved, and from an older agent.
      properties:
        cause: {type: string, description: "Only in the incident's own `step`, which is that of its message. HTTP API only."}
        text: {type: string}
        restarts: {type: boolean, description: Whether the text orders a restart.}
        restores: {type: boolean, description: Whether it supplies what the service lacks.}
        actions: {type: array, items: {$ref: "#/components/schemas/Action"}, description: "What the text asks for, in order."}
        then: {type: array, items: {$ref: "#/components/schemas/Action"}, description: What the rest of the procedure asks for.}
    Action:
      type: object
      properties:
        kind: {enum: [start, restart, stop, inspect, repair, run, escalate, wait, other]}
        members: {type: array, items: {type: string}}
        count: {type: integer, description: How many of the members are enough.}
        aspects: {type: array, items: {type: string}, description: "What to inspect or repair, such as `disk` or `dcs`."}
        command: {type: [string, "null"], description: "What to run, such as `unseal`."}
        loses_writes: {type: boolean, description: Whether it can lose acknowledged writes.}
        refused: {type: boolean, description: Whether restart advice refuses this restart now.}
    Health:
      type: object
      required: [schema_version, status, generated_at, causes, details, components]
      properties:
        schema_version: {const: 1}
        status: {$ref: "#/components/schemas/Status"}
        generated_at: {type: string, format: date-time}
        causes: {type: array, items: {type: string}}
        details: {type: object, description: About the agent itself.}
        components:
          type: object
          description: By name, `<cluster>/<concern>` or `agent/<part>`.
          additionalProperties: {$ref: "#/components/schemas/Component"}
    Component:
      type: object
      required: [status, since, age_ms, critical]
      properties:
        status: {$ref: "#/components/schemas/Status"}
        reason: {type: string, description: "Key of the most severe condition, or why the state is unknown. Omitted when ready."}
        since: {type: string, format: date-time, description: When the status or reason last changed.}
        age_ms: {type: integer, description: Time since the last evaluation.}
        critical: {type: boolean}
        details: {type: object, description: "Evidence for the most severe condition, or measurements of a healthy component."}
    ClusterSummary:
      type: object
      required: [name, profile, critical, status, looked, leaders, members, findings, votes, quorum_lost, failure_tolerance]
      properties:
        name: {type: string}
        profile: {type: string}
        critical: {type: boolean}
        status: {$ref: "#/components/schemas/Status"}
        down: {type: boolean, description: "Whether it is proven not to serve, also if it is silenced or not critical."}
        looked: {type: boolean, description: Whether the first scrape of every member has finished.}
        leaders: {type: array, items: {type: string}}
        members:
          type: object
          properties: {total: {type: integer}, up: {type: integer}}
        findings:
          description: Number of conditions in each state.
          type: object
          properties: {firing: {type: integer}, pending: {type: integer}, unknown: {type: integer}}
        labels: {type: object, additionalProperties: {type: string}, description: Its configured labels.}
        votes: {type: integer, description: Expected number of voters; 0 for systems without consensus and in an agent that sees only its own member.}
        unwatched_voters: {type: integer, description: Listed voters that are not configured.}
        removed: {type: array, items: {type: string}, description: Configured members that the cluster no longer lists.}
        quorum_lost: {type: boolean, description: Whether no connected group of voters has a majority.}
        service_needs: {type: string, enum: [majority, every-member, primary, any-member], description: What the cluster needs to serve.}
        failure_tolerance: {type: [integer, "null"], description: Number of further member failures that the cluster tolerates.}
        serving: {type: object, description: Each member's serving state., additionalProperties: {$ref: "#/components/schemas/Serving"}}
        stale: {type: boolean, description: "Whether no agent has current data, so that the counts are unknown."}
        starting: {type: boolean, description: Whether it is not `ready` only because some checks have no first result yet.}
        agents: {type: array, items: {type: string}, description: The agents that watch it; empty without a fleet.}
        incident: {$ref: "#/components/schemas/IncidentSummary"}
        maintenance: {type: array, items: {$ref: "#/components/schemas/Window"}}
        reservations: {type: array, items: {$ref: "#/components/schemas/Reservation"}}
        waiting: {$ref: "#/components/schemas/Waiting"}
        notifier: {$ref: "#/components/schemas/Notifier"}
    Notifier:
      type: string
      description: In a fleet, the agent that sends the cluster's messages first. Left out of a resolved incident. HTTP API only.
    Waiting:
      type: array
      description: >-
        What has not been sent yet: messages to a receiver, and conditions that do not count yet. Left out of a resolved incident, and if
        another agent is the `notifier`. HTTP API only.
      items:
        type: object
        required: [receiver, condition, subject, status, until, reason]
        properties:
          receiver: {type: [string, "null"], description: Null for a condition.}
          condition: {type: [string, "null"], description: Null for a message.}
          subject: {type: [string, "null"], description: The condition's member.}
          status: {type: string, description: "The status that the message would have, such as `Firing (warning)`."}
          until: {type: [string, "null"], format: date-time, description: When the wait ends if nothing changes; null if that is not known.}
          reason: {type: string, description: "Such as `absence-grace`. Later releases may add reasons."}
          explanation: {type: string, description: The reason as a sentence.}
    Cluster:
      type: object
      required: [schema_version, generated_at, name, members, links, lag, rounds, findings, blind_spots]
      properties:
        schema_version: {const: 1}
        generated_at: {type: [string, "null"], format: date-time}
        name: {type: string}
        profile: {type: string}
        critical: {type: boolean}
        status: {$ref: "#/components/schemas/Status"}
        looked: {type: boolean}
        leaders: {type: array, items: {type: string}}
        votes: {type: integer}
        unwatched_voters: {type: integer}
        removed: {type: array, items: {type: string}}
        quorum_lost: {type: boolean}
        service_needs: {type: string, enum: [majority, every-member, primary, any-member], description: What the cluster needs to serve.}
        failure_tolerance: {type: [integer, "null"]}
        members: {type: array, items: {$ref: "#/components/schemas/Member"}}
        serving: {type: object, additionalProperties: {$ref: "#/components/schemas/Serving"}}
        links:
          type: object
          description: Peer connection state by member and peer, if the metrics identify peers.
          additionalProperties: {type: object, additionalProperties: {type: boolean}}
        lag:
          type: object
          description: Replication lag by member, corrected for the time between scrapes.
          additionalProperties:
            type: object
            properties: {entries: {type: [number, "null"]}, seconds: {type: [number, string, "null"]}}
        rounds:
          type: object
          properties:
            finalized: {type: [integer, "null"]}
            last_finalized_at: {type: [string, "null"], format: date-time}
            last_finalized_seconds_ago: {type: [number, "null"]}
            interval_seconds: {type: [number, "null"]}
            participants: {type: [integer, "null"]}
        findings: {type: array, items: {$ref: "#/components/schemas/Verdict"}}
        blind_spots: {type: array, items: {type: string}, description: Conditions that lack the signals they need.}
        stale: {type: boolean, description: "Whether no agent has current data, so that the counts are unknown."}
        starting: {type: boolean, description: Whether it is not `ready` only because some checks have no first result yet.}
        agents: {type: array, items: {type: string}, description: The agents that watch it; empty without a fleet.}
        incident: {$ref: "#/components/schemas/IncidentSummary"}
        maintenance: {type: array, items: {$ref: "#/components/schemas/Window"}}
        reservations: {type: array, items: {$ref: "#/components/schemas/Reservation"}}
        waiting: {$ref: "#/components/schemas/Waiting"}
        notifier: {$ref: "#/components/schemas/Notifier"}
        labels: {type: object, additionalProperties: {type: string}, description: Its configured labels.}
        answers:
          type: array
          description: The answers to the profile's questions, in its order.
          items:
            type: object
            required: [key, question, state, figure, reasons, conditions]
            properties:
              key: {type: string}
              question: {type: string}
              state: {type: string, enum: ["yes", warning, "no", unknown]}
              figure: {type: string, description: The current values as text; may be empty.}
              reasons: {type: array, items: {type: string}, description: "What is wrong, or what an answer needs."}
              conditions: {type: array, items: {type: string}, description: The conditions behind it.}
        passing_conditions: {type: array, items: {type: string}, description: The conditions that are known to be false for all their subjects.}
        passing_client_checks:
          type: array
          items:
            type: object
            properties: {member: {type: string}, kind: {type: string, enum: [connect, read, write]}, seconds: {type: number}}
        terms: {type: object, additionalProperties: {type: string}, description: The system's own names for terms such as leader.}
        advice:
          type: object
          description: >-
            With `?advice`, each member's advice for the state in this response, without a new scrape. A reserved member is refused.
            Before a restart, use `safe-to-restart`, which checks again. Absent if an older agent watches the cluster.
          additionalProperties: {$ref: "#/components/schemas/RestartAdvice"}
        needs_handover: {type: boolean, description: "Whether stopping its leader causes a failover through a DCS, so that a restart should move it first."}
    Member:
      type: object
      required: [name, role, state, up, signals]
      properties:
        name: {type: string}
        role: {type: string, description: Its configured role.}
        state: {enum: [leader, follower, candidate, catching_up, booting, hung, unknown]}
        up: {type: boolean}
        serving: {$ref: "#/components/schemas/Serving"}
        asked_at: {type: [string, "null"], format: date-time}
        answered_at: {type: [string, "null"], format: date-time}
        last_seen_at: {type: [string, "null"], format: date-time}
        failure: {type: [string, "null"], description: Why the last scrape failed.}
        error: {type: [string, "null"], description: Error details.}
        identity: {type: [string, "null"]}
        group: {type: [string, "null"]}
        network: {type: [string, "null"]}
        signals: {type: object, description: Signal values from the last successful scrape., additionalProperties: {type: [number, string]}}
        address: {type: [string, "null"], description: Its URL without secrets.}
        pod: {type: boolean, description: Whether it was discovered as a Kubernetes pod.}
        in_group: {type: boolean, description: Whether its role belongs to the consensus group.}
    Verdict:
      type: object
      required: [kind, at, watched, concern, condition, subject, state, previous, severity, since, reason, evidence]
      properties:
        kind: {const: verdict}
        at: {type: string, format: date-time}
        watched: {type: string}
        concern: {type: string}
        condition: {type: string}
        subject: {type: [string, "null"]}
        state: {enum: [ok, pending, firing, unknown]}
        previous: {enum: [ok, pending, firing, unknown]}
        severity: {enum: [info, warning, page, critical]}
        since: {type: string, format: date-time}
        reason: {type: string}
        evidence: {type: object}
        summary: {type: string, description: What the condition means. HTTP API only.}
    RecoveryPlan:
      type: object
      required: [cluster, generated_at, refused, reason, message, facts, links, variables, steps]
      properties:
        cluster: {type: string}
        generated_at: {type: string, format: date-time}
        refused: {type: boolean}
        reason:
          description: The case that the plan is for, or from `not-scraped` on, why it is refused.
          enum: [replace, lost-majority, lost-primary, lost-dcs, no-survivor, find-newest, not-scraped, not-lost, may-hold-data, empty-member,
                 undeclared, unknown-voters, has-leader, majority-survives, primary-survives, dcs-down, dcs-works, not-newest, nothing-lost,
                 no-plan]
        message: {type: string}
        missing: {type: array, items: {type: string}, description: "The members that do not respond, or respond without the cluster's data."}
        facts: {type: array, items: {type: string}, description: What the plan keeps and may lose.}
        links:
          type: array
          items: {type: object, required: [title, url], properties: {title: {type: string}, url: {type: string}}}
        variables:
          type: array
          description: The shell variables that the commands need.
          items: {type: object, required: [name, description], properties: {name: {type: string}, description: {type: string}}}
        steps:
          type: array
          description: Empty for a refusal, and where only the links apply.
          items:
            type: object
            required: [key, text, members, repeat]
            properties:
              key: {type: string}
              text: {type: string}
              members: {type: array, items: {type: string}, description: On whose hosts the step is carried out.}
              action: {enum: [start, stop]}
              command: {type: string, description: For a POSIX shell.}
              repeat: {type: boolean, description: Whether the command may fail until the cluster is ready for it.}
    Host:
      type: object
      required: [host, declared, names, members, lost, reservation]
      properties:
        host: {type: string}
        declared: {type: boolean, description: Whether a member declares it or is a pod on it.}
        names: {type: array, items: {type: string}, description: Its declared names and its members' addresses.}
        members: {type: array, items: {$ref: "#/components/schemas/HostMember"}}
        lost:
          type: [object, "null"]
          description: Null unless all its members are silent, those of several clusters fell silent together, and another host responds.
          required: [since, clusters]
          properties:
            since: {type: string, format: date-time}
            clusters: {type: array, items: {type: string}, description: The clusters whose members fell silent together.}
        reservation:
          anyOf: [{$ref: "#/components/schemas/HostReservation"}, {type: "null"}]
    Reservation:
      type: object
      description: An active reservation, whether or not it silences. That of a host is listed once for each of its clusters.
      required: [cluster, member, holder, until, message]
      properties:
        cluster: {type: string}
        member: {type: string, description: A text with spaces if a host's reservation covers any member.}
        host: {type: string, description: Present if it is part of this host's reservation.}
        holder: {type: string}
        until: {type: string, format: date-time}
        message: {type: string, description: "Who has reserved what, and what ends it."}
    HostMember:
      type: object
      required: [cluster, member, declared_host, address, leads, serving, store]
      properties:
        cluster: {type: string}
        member: {type: string}
        declared_host: {type: [string, "null"]}
        address: {type: [string, "null"], description: "The host in its URL; null for a pod, or on another agent's loopback."}
        leads: {type: boolean}
        serving: {type: boolean, description: False also if that is unknown.}
        store: {type: [string, "null"], description: The cluster on which its cluster depends.}
    HostReservation:
      type: object
      required: [host, holder, until, state, members]
      properties:
        host: {type: string}
        holder: {type: string}
        until: {type: string, format: date-time}
        state: {enum: [held, released]}
        members:
          type: array
          description: What is still reserved. The member is null for a cluster that could not be ruled out.
          items:
            type: object
            properties:
              cluster: {type: string}
              member: {type: [string, "null"]}
    HostAdvice:
      type: object
      required: [host, safe, message, members, unplaced, generated_at]
      properties:
        host: {type: string}
        safe: {type: boolean}
        message: {type: string, description: The whole advice as lines of text.}
        reason: {const: several-members, description: "Present if the host runs two members of one cluster, so that waiting does not help."}
        members: {type: array, items: {$ref: "#/components/schemas/RestartAdvice"}, description: "In a refusal, only those that refuse."}
        unplaced:
          type: array
          description: The clusters that could not be ruled out. A refusal has only those that refuse, each with a member that it cannot spare.
          items:
            type: object
            required: [cluster, safe]
            properties:
              cluster: {type: string}
              safe: {type: boolean}
              member: {type: string}
              reason: {type: string}
              message: {type: string}
        reservation: {$ref: "#/components/schemas/HostReservation"}
        generated_at: {type: string, format: date-time}
    RestartAdvice:
      type: object
      required: [cluster, member, safe, reason, blocking, failure_tolerance, voters, majority, remaining, leads, generated_at]
      properties:
        cluster: {type: string}
        member: {type: string}
        safe: {type: boolean}
        reason:
          enum: [not-looked-yet, stale, not-caught-up, condition-true, unknown, no-vote, no-single-leader, majority-at-risk, already-down, tolerated,
                 ambiguous-address, membership-unknown, not-serving, certificate-expired, profile-constraint, repairs-member, reserved,
                 unstable, already-failing, no-successor, needed-to-commit, setting-unknown, may-be-running, recommended, last-serving,
                 data-at-risk, restart-under-way]
        message: {type: string, description: "The reason in plain language, followed by the warnings or the next step."}
        causes_outage: {type: boolean, description: Whether the approved restart stops a service that clients still use.}
        next_step: {type: string, description: "For a refusal, the incident's step that ends the fault."}
        reservation:
          type: object
          description: The cluster's reservation, if it has one.
          required: [member, holder, until]
          properties:
            member: {type: string, description: The reserved member. A text with spaces if a host's reservation covers any member.}
            host: {type: string, description: Present if it is part of this host's reservation.}
            holder: {type: string}
            until: {type: string, format: date-time}
        warnings: {type: array, items: {type: string}, description: "What a safe restart still interrupts, or what must follow it."}
        blocking: {type: array, items: {type: string}, description: Conditions or members that block the restart.}
        failure_tolerance: {type: integer}
        voters: {type: integer}
        majority: {type: integer}
        remaining: {type: integer, description: Voters that stay connected to a majority during the restart.}
        leads: {type: boolean, description: "Whether the member is the leader, so that a restart causes an election."}
        generated_at: {type: string, format: date-time}
