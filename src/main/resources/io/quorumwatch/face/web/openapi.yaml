openapi: 3.1.0
info:
  title: Quorumwatch agent
  version: "1"
  summary: What a Quorumwatch agent says about the committees that it watches.
  description: |
    Every path reads a snapshot: a request costs the same however many clusters are watched, and makes nothing be looked at.

    HEAD is GET without the body. Nothing may be cached (`Cache-Control: no-store`), no other origin may read it, requests with a
    body are refused with 413, except for pushed logs. JSON keys are sorted; `?pretty` lays JSON out for people. Times are RFC 3339 in UTC. Whatever is
    refused says why and what to do instead, see `Refusal`.

    With users in the web configuration every path asks for HTTP basic authentication, except that pushed logs ask for their token.
  license: {name: Apache-2.0, identifier: Apache-2.0}
security:
  - {}
  - basic: []
tags:
  - {name: probes, description: For load balancers, orchestrators and people in a hurry.}
  - {name: clusters, description: What was seen last.}
  - {name: logs, description: What members say.}
  - {name: subscribers, description: What is going on, as it happens.}
  - {name: people, description: For a browser.}
paths:
  /health:
    get:
      tags: [probes]
      summary: The aggregate of everything
      description: |
        The worst of all components counts; one that is not critical counts as `affected` at most. `causes` names the components that
        made the status what it is. Refreshed at once when a status or reason changes, and at least every half second.
      parameters: [{$ref: "#/components/parameters/pretty"}]
      responses:
        "200": {$ref: "#/components/responses/Health"}
        "503": {$ref: "#/components/responses/Health"}
  /health/{cluster}:
    get:
      tags: [probes]
      summary: The aggregate of one cluster, or of the agent's own parts
      parameters:
        - {$ref: "#/components/parameters/cluster"}
        - {$ref: "#/components/parameters/pretty"}
      responses:
        "200": {$ref: "#/components/responses/Health"}
        "404": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/Health"}
  /health/{cluster}/{component}:
    get:
      tags: [probes]
      summary: One component
      description: The answer follows the component's own status, also when it is not critical.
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
  /livez:
    get:
      tags: [probes]
      summary: Whether the agent's own loop turns
      description: Never looks at the clusters. Stays 200 while the agent shuts down.
      responses:
        "200":
          description: It turns.
          content:
            application/json:
              schema:
                type: object
                required: [status]
                properties: {status: {const: alive}}
  /readyz:
    get:
      tags: [probes]
      summary: Whether the agent can serve
      description: |
        Ready once the configuration is loaded and the first look at every cluster is done, or was given up for a reason. How
        the clusters are does not matter here.
      parameters: [{$ref: "#/components/parameters/pretty"}]
      responses:
        "200": {$ref: "#/components/responses/Readiness"}
        "503": {$ref: "#/components/responses/Readiness"}
  /metrics:
    get:
      tags: [probes]
      summary: The agent's metrics for Prometheus
      description: Text 0.0.4 or OpenMetrics 1.0 by `Accept`, compressed when `Accept-Encoding` allows gzip.
      responses:
        "200":
          description: The page.
          content:
            text/plain: {schema: {type: string}}
            application/openmetrics-text: {schema: {type: string}}
        "503": {description: Nobody writes pages; the agent starts or stops.}
  /api/v1/clusters:
    get:
      tags: [clusters]
      summary: All clusters, each in a few figures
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
                  status: {$ref: "#/components/schemas/Status", description: Of everything, as in /health.}
                  generated_at: {type: string, format: date-time}
                  clusters: {type: array, items: {$ref: "#/components/schemas/ClusterSummary"}}
  /api/v1/clusters/{cluster}:
    get:
      tags: [clusters]
      summary: Everything that is known about a cluster
      parameters:
        - {$ref: "#/components/parameters/cluster"}
        - {$ref: "#/components/parameters/pretty"}
      responses:
        "200":
          description: Members, links, lag, rounds and findings; at most a tenth of a second old.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Cluster"}
        "404": {$ref: "#/components/responses/Refusal"}
  /api/v1/clusters/{cluster}/rounds:
    get:
      tags: [clusters]
      summary: How the rounds of the last hour went
      parameters:
        - {$ref: "#/components/parameters/cluster"}
        - {$ref: "#/components/parameters/pretty"}
      responses:
        "200":
          description: The rounds, the oldest first, those within ten seconds together.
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
                        at: {type: string, format: date-time, description: When the last of them was finalized.}
                        interval_seconds: {type: number, description: "From one to the next, on average."}
                        participants: {type: [integer, "null"], description: Of the round with the fewest.}
        "404": {$ref: "#/components/responses/Refusal"}
  /api/v1/clusters/{cluster}/safe-to-restart:
    get:
      tags: [clusters]
      summary: Whether a member may be restarted now
      description: |
        Safe when the others, seen, bonded among themselves and caught up, remain a majority, nothing fires or is about to within
        30 s, and what is known is fresh. What is not known speaks against it. A member whose process is gone may be started whatever
        else fires, a lost majority included: `already-down` says so.
      parameters:
        - {$ref: "#/components/parameters/cluster"}
        - name: member
          in: query
          required: true
          schema: {type: string}
        - {$ref: "#/components/parameters/pretty"}
      responses:
        "200":
          description: The advice; also when it is no.
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RestartAdvice"}
        "400": {$ref: "#/components/responses/Refusal"}
        "404": {$ref: "#/components/responses/Refusal"}
  /api/v1/incidents:
    get:
      tags: [clusters]
      summary: Open and recent incidents, with ranked causes and evidence
      description: |
        Open ones first, the loudest before the older; then up to 100 that were resolved since the agent started, the newest first.
      parameters: [{$ref: "#/components/parameters/pretty"}]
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
  /api/v1/incidents/{id}:
    get:
      tags: [clusters]
      summary: One incident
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
  /api/v1/blind-spots:
    get:
      tags: [clusters]
      summary: What cannot be judged with the present signals, and the change that would help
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
                        remedy: {type: string, description: The change that would help.}
  /eventbus/*:
    get:
      tags: [subscribers]
      summary: The event bus over WebSocket
      description: |
        The Vert.x event bus bridge: plain WebSocket at `/eventbus/websocket`, SockJS below `/eventbus` (its WebSocket transport only).

        Send `{"type":"register","address":"quorumwatch.health"}` to subscribe, and receive
        `{"type":"rec","address":…,"body":…}` for each message. Addresses: `quorumwatch.health`, `quorumwatch.incident`,
        `quorumwatch.reading.<cluster>`, `quorumwatch.verdict.<cluster>` and `quorumwatch.event.<cluster>`. Nothing can be sent to the
        bus: `send` and `publish` are answered `{"type":"err","body":"access_denied"}`. The server sends WebSocket pings and drops
        who does not answer them, and whoever falls too far behind.
      responses:
        "101": {description: The connection is a WebSocket now.}
        "400": {description: Not a WebSocket handshake.}
        "403": {$ref: "#/components/responses/Refusal"}
  /api/v1/logs/{cluster}/{member}:
    post:
      tags: [logs]
      summary: Takes in lines of a member's log
      description: |
        For members whose log is configured as `push`. A line of the log on each line of the body, as plain text or as the JSON
        objects that the member writes; at most 8 MiB, 64 MiB unpacked, 64 KiB a line. The answer comes when every line has been read:
        lines are read in the order of their bodies. While more is pushed than can be read, the connection is not read on; after two
        seconds the answer is 429. Every refusal of a body says how many of its lines were `accepted` before; those are not to be
        sent again.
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
                  dropped: {type: integer, description: Lines among them that were too long and have lost their end.}
        "400": {$ref: "#/components/responses/Refusal"}
        "401": {$ref: "#/components/responses/Refusal"}
        "403": {$ref: "#/components/responses/Refusal"}
        "404": {$ref: "#/components/responses/Refusal"}
        "408": {$ref: "#/components/responses/Refusal"}
        "413": {$ref: "#/components/responses/Refusal"}
        "415": {$ref: "#/components/responses/Refusal"}
        "429": {$ref: "#/components/responses/Refusal"}
        "503": {$ref: "#/components/responses/Refusal"}
  /:
    get:
      tags: [people]
      summary: A page that shows all of this, live
      description: It asks the paths above, relative to its own, so it works behind any prefix.
      responses:
        "200": {description: The page., content: {text/html: {schema: {type: string}}}}
  /page/{file}:
    get:
      tags: [people]
      summary: What the page is made of
      parameters:
        - {name: file, in: path, required: true, schema: {type: string}}
      responses:
        "200":
          description: A script or a style.
          content:
            text/javascript: {schema: {type: string}}
            text/css: {schema: {type: string}}
        "404": {$ref: "#/components/responses/Refusal"}
  /openapi.yaml:
    get:
      tags: [probes]
      summary: This description
      responses:
        "200":
          description: OpenAPI 3.1.
          content:
            application/yaml: {schema: {type: string}}
components:
  securitySchemes:
    token: {type: http, scheme: bearer, description: The token of the member's log.}
    basic: {type: http, scheme: basic}
  parameters:
    cluster:
      name: cluster
      in: path
      required: true
      description: The cluster's configured name; for health also `agent`.
      schema: {type: string}
    pretty:
      name: pretty
      in: query
      required: false
      allowEmptyValue: true
      description: Lay the JSON out for people.
      schema: {type: string}
  responses:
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
              missing: {type: array, items: {type: string}, description: What is still to come.}
              given_up: {type: array, items: {type: string}, description: What was tried and not seen, with the reason.}
    Refusal:
      description: It cannot be answered.
      content:
        application/json:
          schema: {$ref: "#/components/schemas/Refusal"}
  schemas:
    Status:
      description: Best to worst; readers take a word that they do not know for `not_ready`.
      enum: [ready, affected, shutting_down, shut_down, not_ready, panicked]
    Refusal:
      type: object
      required: [error, remedy]
      properties:
        error: {type: string, description: What is wrong.}
        remedy: {type: string, description: What to do instead.}
    Incident:
      type: object
      required: [kind, at, watched, id, state, opened_at, resolved_at, severity, conditions, findings, causes]
      properties:
        kind: {const: incident}
        at: {type: string, format: date-time, description: When it was last reviewed.}
        watched: {type: string}
        id: {type: string}
        state: {enum: [opened, changed, resolved]}
        opened_at: {type: string, format: date-time}
        resolved_at: {type: [string, "null"], format: date-time}
        severity: {enum: [info, warning, page, critical]}
        conditions: {type: array, items: {type: string}, description: "Each once, the loudest first."}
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
        causes:
          type: array
          description: The likeliest first, then those that are over; never empty.
          items:
            type: object
            required: [cause, likelihood, subjects, for, against, unknown, next]
            properties:
              cause: {type: string}
              likelihood: {enum: [possible, likely, very_likely]}
              subjects: {type: array, items: {type: string}}
              for: {type: array, items: {type: string}}
              against: {type: array, items: {type: string}}
              explains: {type: array, items: {type: string}, description: The conditions of the incident that this cause explains.}
              recovered: {type: boolean, description: Whether the fault has ended.}
              unknown: {type: array, items: {type: string}}
              next: {type: string, description: The next command or step.}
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
        reason: {type: string, description: The loudest condition's key, or why it is not judged; left out when ready.}
        since: {type: string, format: date-time, description: Since when status and reason have been what they are.}
        age_ms: {type: integer, description: How long ago its judge last said anything.}
        critical: {type: boolean}
        details: {type: object, description: The evidence of the loudest condition, or figures of a healthy component.}
    ClusterSummary:
      type: object
      required: [name, profile, critical, status, looked, leaders, members, findings, votes, quorum_lost, failure_tolerance]
      properties:
        name: {type: string}
        profile: {type: string}
        critical: {type: boolean}
        status: {$ref: "#/components/schemas/Status"}
        looked: {type: boolean, description: Whether the first look at every member has ended.}
        leaders: {type: array, items: {type: string}}
        members:
          type: object
          properties: {total: {type: integer}, up: {type: integer}}
        findings:
          description: How many conditions are in each state; in the whole cluster the verdicts themselves.
          type: object
          properties: {firing: {type: integer}, pending: {type: integer}, unknown: {type: integer}}
        votes: {type: integer, description: How many members are to have a vote; 0 where nobody votes.}
        quorum_lost: {type: boolean, description: Whether no connected part of the committee has a majority.}
        failure_tolerance: {type: [integer, "null"], description: How many more members may fail.}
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
        quorum_lost: {type: boolean}
        failure_tolerance: {type: [integer, "null"]}
        members: {type: array, items: {$ref: "#/components/schemas/Member"}}
        links:
          type: object
          description: By member and peer, whether the link is up; only where the pages name peers.
          additionalProperties: {type: object, additionalProperties: {type: boolean}}
        lag:
          type: object
          description: By member, corrected for the time between the looks.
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
        blind_spots: {type: array, items: {type: string}, description: Conditions that can never be judged here.}
    Member:
      type: object
      required: [name, role, state, up, signals]
      properties:
        name: {type: string}
        role: {type: string, description: Its configured role.}
        state: {enum: [leader, follower, candidate, catching_up, booting, hung, unknown]}
        up: {type: boolean}
        asked_at: {type: [string, "null"], format: date-time}
        answered_at: {type: [string, "null"], format: date-time}
        last_seen_at: {type: [string, "null"], format: date-time}
        failure: {type: [string, "null"], description: Why the last look gave no page.}
        error: {type: [string, "null"], description: More of why, for people.}
        identity: {type: [string, "null"]}
        group: {type: [string, "null"]}
        network: {type: [string, "null"]}
        signals: {type: object, description: What its last page said., additionalProperties: {type: [number, string]}}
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
    RestartAdvice:
      type: object
      required: [cluster, member, safe, reason, blocking, failure_tolerance, voters, majority, remaining, leads, generated_at]
      properties:
        cluster: {type: string}
        member: {type: string}
        safe: {type: boolean}
        reason:
          enum: [not-looked-yet, stale, not-caught-up, condition-true, unknown, no-vote, no-single-leader, majority-at-risk, already-down, tolerated]
        blocking: {type: array, items: {type: string}, description: Conditions or members that are the reason.}
        failure_tolerance: {type: integer}
        voters: {type: integer}
        majority: {type: integer}
        remaining: {type: integer, description: How many voters are left that are bonded to a majority while it restarts.}
        leads: {type: boolean, description: Its restart costs an election.}
        generated_at: {type: string, format: date-time}
