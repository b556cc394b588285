package io.quorumwatch.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.testing.Pods;
import io.quorumwatch.testing.browser.Browser;
import io.quorumwatch.testing.browser.PrefixProxy;
import io.quorumwatch.testing.process.FreePorts;
import io.quorumwatch.testing.process.HttpProbe;
import io.quorumwatch.testing.process.RunningAgent;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The web UI in Chromium behind a path prefix. The proxy edits a real agent's responses to mock states that are costly to produce. */
class WebUiProxyIT {

    private static final String MARKUP = "<b id=markup>text</b>";

    private static RunningAgent agent;
    private static Browser browser;
    private PrefixProxy proxy;

    @BeforeAll
    static void start() {
        browser = Browser.start();
        agent = RunningAgent.run("""
                http: {listen: "127.0.0.1:0"}
                agent: {id: agent-a, journal-directory: none}
                maintenance:
                  - {clusters: [acme], members: [m2], until: "%s", reason: "%s"}
                clusters:
                  - name: acme
                    profile: etcd
                    members:
                      - {name: m1, metrics: "http://127.0.0.1:%s"}
                      - {name: m2, metrics: "http://127.0.0.1:%s"}
                """.formatted(
                        Instant.now().plusSeconds(7200),
                        MARKUP,
                        FreePorts.takeStable(1).get(0),
                        FreePorts.takeStable(1).get(0)));
    }

    @AfterAll
    static void stop() {
        if (agent != null) {
            agent.close();
        }
        if (browser != null) {
            browser.close();
        }
    }

    @BeforeEach
    void startProxy() throws IOException {
        proxy = new PrefixProxy(new HttpProbe(agent.address()));
    }

    @AfterEach
    void stopProxy() {
        try {
            browser.leave();
        } finally {
            proxy.close();
        }
    }

    @Test
    void theDetailsAgreeWithTheHeadline() {
        proxy.edit("/api/v1/clusters", json -> {
            ObjectNode cluster = ((ObjectNode) json.put("status", "not_ready").at("/clusters/0"))
                    .put("quorum_lost", true)
                    .put("down", true)
                    .put("status", "not_ready")
                    .put("looked", true)
                    .put("starting", false);
            json.withArrayProperty("clusters")
                    .add(cluster.deepCopy()
                            .put("name", "other")
                            .put("down", false)
                            .putNull("incident"));
            if (cluster.get("incident") instanceof ObjectNode incident) {
                incident.put("opened_at", Instant.now().minusSeconds(9 * 3600).toString())
                        .put("down_since", Instant.now().minusSeconds(9000).toString());
            }
        });
        proxy.edit("/api/v1/history", json -> {
            ObjectNode cluster = (ObjectNode) json.at("/clusters/0");
            cluster.put(
                    "intervals", "u".repeat(cluster.get("intervals").asText().length() - 1) + "n");
        });
        browser.open(proxy.page(""));
        browser.awaitText(".clusters", "down since");
        assertThat(browser.texts(".clusters .state")).containsExactly("✕ Down", "✕ Not ready");
        browser.awaitText(".overall", "1 down");
        browser.awaitCount(".clusters .strip .bad[d$='h1']", 1);

        browser.click(".identity a[href$=acme]");
        browser.awaitText(".headline", "Timeline");
        assertThat(browser.texts(".heading p")).containsExactly("etcd");
    }

    @Test
    void aProvenOutageComesBeforeAClusterThatCannotBeSeen() {
        proxy.edit("/api/v1/clusters", json -> {
            ObjectNode template = ((ObjectNode) json.at("/clusters/0"))
                    .put("status", "not_ready")
                    .put("down", false)
                    .put("looked", true)
                    .put("starting", false);
            template.putObject("incident")
                    .put("id", "acme-1")
                    .put("pages", true)
                    .put("severity", "page")
                    .put("opened_at", Instant.now().toString())
                    .put("title", "acme cannot be seen");
            ObjectNode down = template.deepCopy().put("name", "zoo").put("down", true);
            down.withObjectProperty("incident")
                    .put("title", "zoo is down")
                    .put("down_since", Instant.now().toString());
            json.withArrayProperty("clusters").add(down);
        });
        browser.open(proxy.page(""));

        browser.awaitText("h1", "zoo is down");
        assertThat(browser.texts(".clusters b")).containsExactly("zoo", "acme");

        browser.type("input", "acme");
        browser.awaitText("h1", "acme cannot be seen");
    }

    @Test
    void anAgentThatIsStartingOrWasPausedSaysSo() throws IOException {
        proxy.edit("/api/v1/clusters", json -> json.put("starting", true).putArray("clusters"));
        for (String page : List.of("#/clusters/acme", "#/", "#/incidents/acme-1")) {
            browser.leave();
            browser.open(proxy.page(page));
            browser.awaitText("h1", "The agent is starting");
            browser.awaitText(".overall", "Starting");
        }
        browser.checkLayout("starting");

        browser.open(proxy.page("#/clusters/acme"));
        proxy.edit("/api/v1/clusters", json -> {});
        proxy.edit(
                "/health/agent",
                json -> json.putObject("components")
                        .putObject("agent/self")
                        .put("status", "affected")
                        .put("reason", "paused"));
        browser.awaitText("main", "m1", "It was not running for a while");
    }

    @Test
    void theFocusFollowsItsClusterAndBackLeavesAFilter() {
        listWithAffected("c");
        browser.open(proxy.page("#/clusters"));
        browser.awaitText(".clusters li:first-child b", "c");
        browser.focus(".identity a[href$='/a']");

        listWithAffected("b");
        browser.awaitText(".clusters li:first-child b", "b");
        listWithAffected("a");
        browser.awaitText(".clusters li:first-child b", "a");
        assertThat(browser.texts(".clusters :focus")).containsExactly("a");

        browser.click(".totals .warning");
        browser.awaitCount(".clusters li", 1);
        browser.back();
        browser.awaitCount(".clusters li", 3);
    }

    @Test
    void theFocusStaysOnALabelAndBackClearsOneAtATime() {
        listWithAffected("a");
        browser.open(proxy.page("#/clusters"));

        browser.press(".labels [value='team=b']");
        browser.awaitCount(".clusters li", 1);
        assertThat(browser.texts(".labels :focus")).containsExactly("team=b");
        browser.press(".labels [value='env=prod']");
        browser.awaitCount(".labels [aria-pressed=true]", 2);

        browser.back();
        browser.awaitCount(".labels [aria-pressed=true]", 1);
    }

    @Test
    void aLostHostTakesTheHeadlineAndLinksToItsClusters() throws IOException {
        proxy.edit("/api/v1/clusters", json -> {
            ObjectNode cluster = (ObjectNode) json.at("/clusters/0");
            cluster.putObject("incident")
                    .put("id", "acme-1")
                    .put("pages", true)
                    .put("severity", "page")
                    .put("opened_at", Instant.now().toString())
                    .put("title", "acme is down");
            ObjectNode folded = cluster.deepCopy().put("name", "orders");
            folded.withObjectProperty("incident")
                    .put("pages", false)
                    .put("folded_into", "acme")
                    .put("title", "orders is down");
            json.withArrayProperty("clusters").add(folded);
        });
        for (String path : List.of("/api/v1/hosts", "/api/v1/hosts?lost")) {
            proxy.edit(path, json -> json.setAll(Pods.yaml("""
                    hosts:
                      - host: db-1
                        names: [db-1, 10.0.0.1]
                        members: [{cluster: acme, member: m1}, {cluster: orders, member: pg-1}]
                        lost: {since: "2026-01-01T00:00:00Z", clusters: [acme, orders]}
                    """)));
        }
        browser.open(proxy.page(""));

        browser.awaitText(".headline", "The host db-1 is lost", "the silent members of acme, orders", "acme is down.");
        browser.awaitText(".clusters li:last-child", "Folded into acme", "Its host db-1 is lost.");
        browser.checkLayout("lost-host-overview");
        browser.press("h1 a");
        browser.awaitText(".hosts", "Lost", "since 2026-01-01", "orders pg-1");
        browser.checkLayout("lost-host");

        browser.expectError("404");
        browser.press(".explains a");
        browser.awaitText(".explained-by", "Its host db-1 is lost.");
    }

    @Test
    void anOutageIsRedBeforeItPages() {
        proxy.edit("/api/v1/clusters", json -> {
            ObjectNode cluster = ((ObjectNode) json.at("/clusters/0")).put("down", true);
            cluster.putObject("incident")
                    .put("id", "acme-1")
                    .put("pages", false)
                    .put("severity", "warning")
                    .put("opened_at", Instant.now().toString())
                    .put("title", "acme is down");
            json.withArrayProperty("clusters").add(cluster.deepCopy().put("name", "other"));
        });
        browser.open(proxy.page(""));

        browser.awaitText(".headline.bad:not(.paging)", "acme is down");
    }

    private void listWithAffected(String affected) {
        proxy.edit("/api/v1/clusters", json -> {
            ObjectNode template = ((ObjectNode) json.at("/clusters/0"))
                    .putNull("incident")
                    .put("down", false)
                    .put("looked", true)
                    .put("starting", false);
            ArrayNode clusters = json.putArray("clusters");
            for (String name : List.of("a", "b", "c")) {
                clusters.add(template.deepCopy()
                        .put("name", name)
                        .put("status", name.equals(affected) ? "affected" : "ready")
                        .set("labels", json.objectNode().put("env", "prod").put("team", name)));
            }
        });
    }

    @Test
    void aRedirectToALoginSuggestsAReload() {
        browser.open(proxy.page(""));
        browser.awaitText(".heading", "acme");

        proxy.logOut();

        browser.awaitText("body", "reload the page and log in");
    }

    @Test
    void sortsAndFilters300ClustersWithoutARequestForEach() throws IOException {
        proxy.edit("/api/v1/clusters", json -> {
            ObjectNode template =
                    ((ObjectNode) json.at("/clusters/0")).putNull("incident").put("looked", true);
            ArrayNode clusters = json.putArray("clusters");
            for (int i = 1; i <= 300; i++) {
                String status = Map.of(250, "not_ready", 120, "affected").getOrDefault(i, "ready");
                ObjectNode cluster = template.deepCopy()
                        .put("name", "c" + i)
                        .put("status", status)
                        .put("down", i == 250)
                        .put("stale", i == 200)
                        .put("starting", false)
                        .set("labels", json.objectNode().put("team", i % 100 == 0 ? MARKUP : "db"));
                if (i == 250) {
                    ObjectNode incident = cluster.putObject("incident")
                            .put("id", "c250-1")
                            .put("pages", true)
                            .put("severity", "page")
                            .put("opened_at", Instant.now().toString())
                            .put("title", "c250 is down")
                            .put("cause", "member-stopped");
                    incident.putArray("subjects");
                    incident.putObject("acknowledgement").put("author", MARKUP);
                }
                clusters.add(cluster);
            }
        });
        browser.open(proxy.page(""));

        browser.awaitCount(".clusters .strip", 300);
        assertThat(browser.texts(".clusters b")).startsWith("c250", "c200", "c120", "c1", "c2");
        browser.awaitText("body", "No current data for c200");
        browser.awaitText(".clusters .state .good", "Serving");
        browser.awaitText(".clusters .acknowledged", "Acknowledged by " + MARKUP);
        browser.awaitText(".headline.paging", "c250 is down", "2 more clusters to check: c120, c200.");
        browser.awaitText(".clusters .paging", "Page", "c250 is down");
        browser.checkLayout("overview");
        browser.click(".labels button");
        assertThat(browser.texts(".clusters b")).containsExactly("c200", "c100", "c300");
        browser.click(".labels [aria-pressed=true]");

        browser.type("input", "C12");
        browser.awaitCount(".clusters li", 11);
        browser.click(".totals .warning");
        assertThat(browser.texts(".clusters b")).containsExactly("c120");
        assertThat(browser.texts("h1")).containsExactly("c120 is serving");
        assertThat(proxy.requested()).noneMatch(path -> path.startsWith("/api/v1/clusters/"));
    }

    @Test
    void showsAStartWithoutAWarningAndAPageAboveAnyOtherStatus() {
        proxy.edit("/api/v1/clusters", json -> {
            ObjectNode template = ((ObjectNode) json.put("status", "affected").at("/clusters/0"))
                    .putNull("incident")
                    .put("status", "affected")
                    .put("down", false)
                    .put("starting", true);
            json.withArray("/clusters").add(template.deepCopy().put("name", "b"));
        });
        browser.open(proxy.page(""));

        browser.awaitText("h1", "Checking 2 clusters");
        browser.awaitText(".overall", "Starting");
        assertThat(browser.texts(".top .warning, .headline.warning, .totals .warning, .clusters .badge.warning"))
                .isEmpty();

        proxy.edit("/api/v1/clusters", json -> {
            ObjectNode notReady = ((ObjectNode) json.at("/clusters/0"))
                    .putNull("incident")
                    .put("looked", true)
                    .put("starting", false)
                    .put("down", false)
                    .put("status", "not_ready");
            ObjectNode paging = notReady.deepCopy().put("name", "b").put("status", "affected");
            paging.putObject("incident")
                    .put("id", "b-1")
                    .put("pages", true)
                    .put("severity", "page")
                    .put("title", "b is serving, but its backup is overdue")
                    .put("opened_at", Instant.now().toString());
            json.withArray("/clusters").add(paging);
        });
        browser.awaitText("h1", "its backup is overdue");
        assertThat(browser.texts(".clusters b")).containsExactly("b", "acme");
        assertThat(browser.texts(".clusters .paging b")).containsExactly("b");
    }

    @Test
    void listsOutagesWithPlannedTimeApartInEitherTimeZone() throws IOException {
        proxy.edit("/api/v1/clusters/acme/outages", json -> json.setAll(Pods.yaml("""
                until: "2026-01-20T00:00:00Z"
                outages:
                  - {from: "2026-01-10T23:00:00Z", down_seconds: 90, planned_seconds: 60, incident: acme-expired}
                  - {from: "2026-01-05T00:00:00Z", down_seconds: 3}
                periods:
                  - {from: "2026-01-01T00:00:00Z", until: "2026-01-05T00:00:00Z", state: serving}
                  - {from: "2026-01-05T00:00:00Z", until: "2026-01-05T00:00:03Z", state: down}
                  - {from: "2026-01-05T00:00:03Z", until: "2026-01-10T23:00:00Z", state: unseen}
                  - {from: "2026-01-10T23:00:00Z", until: "2026-01-10T23:01:00Z", state: planned}
                  - {from: "2026-01-10T23:01:00Z", until: "2026-01-20T00:00:00Z", state: serving}
                """)));
        browser.useTimeZone("Asia/Kolkata");
        browser.open(proxy.page("#acme"));

        browser.awaitText(".outages", "2026-01-10 23:00:00", "1 min 30 s", "1 min of it in a maintenance window");
        assertThat(browser.texts(".outages a")).isEmpty();
        assertThat(browser.texts(".history > .strip path"))
                .singleElement()
                .asString()
                .endsWith("Serving");

        browser.click("[name=range][value='30d']");
        browser.awaitText(".axis", "2026-01-01 00:00:00, first observed");
        browser.awaitCount(".history > .strip .bad", 1);
        browser.awaitCount(".history > .strip .info", 1);
        browser.checkLayout("outages");

        browser.click("[name=local-time]");
        browser.leave();
        browser.open(proxy.page("#acme"));
        browser.awaitText(".outages", "2026-01-11 04:30:00");
        browser.awaitText("footer", "Times are UTC+05:30");
        browser.click("[name=local-time]");
        browser.awaitText(".outages", "2026-01-10 23:00:00");
    }

    @Test
    void marksTheDataAsStaleUntilTheAgentRespondsAgain() throws IOException {
        browser.open(proxy.page("#acme"));
        browser.awaitText(".members", "not reached since the agent started");
        browser.expectError("502");

        proxy.setFailing(true);
        browser.awaitText(".stale-banner", "This data is stale", "502", "Last update at");
        browser.awaitText(".overall", "Unknown");
        assertThat(browser.texts(".answers li")).isNotEmpty().allMatch(answer -> answer.contains("Unknown"));
        assertThat(browser.texts(".advice"))
                .hasSize(2)
                .allMatch(answer -> answer.strip().equals("? Unknown"));
        browser.awaitCount(".stale .node.down", 2);
        browser.checkLayout("stale");

        proxy.setFailing(false);
        browser.awaitCount(".stale-banner", 0);
    }

    @Test
    void showsMaintenanceOnEveryPageAndForeignTextAsText() {
        proxy.edit(
                "/api/v1/clusters/acme?advice",
                json -> ((ObjectNode) json.at("/members/0")).put("name", MARKUP).put("error", MARKUP));
        Map.of("clusters", "acme", "incidents", "Incidents", "maintenance", "Maintenance", "fleet", "No fleet")
                .forEach((page, title) -> {
                    browser.open(proxy.page("#/" + page));
                    browser.awaitText("h1", title);
                    browser.awaitText("body", "Maintenance on m2 in acme", MARKUP);
                    assertThat(browser.texts("#markup")).isEmpty();
                });
    }

    @Test
    void listsConditionsWorstFirstAndMembersWithWholeNamesAndServingState() throws IOException {
        String longName = "etcd-0.etcd-headless.storage.svc.cluster.local:2379";
        proxy.edit("/api/v1/clusters/acme?advice", json -> {
            ObjectNode template = (ObjectNode) json.at("/members/0");
            ArrayNode members = json.putArray("members");
            for (String name : List.of(longName, "127.0.0.1:35001", "m1")) {
                members.add(template.deepCopy().put("name", name).without("serving"));
            }
            ((ObjectNode) members.get(0))
                    .putObject("serving")
                    .put("state", "not-serving")
                    .put("reason", "cut-off")
                    .put("since", "2026-01-01T00:00:00Z");
            ((ObjectNode) members.get(1)).putObject("serving").put("state", "unknown");
            ((ObjectNode) members.get(2)).put("up", true).putNull("failure");
            ObjectNode advice =
                    json.withObject("/advice/m1").put("safe", true).put("message", "Quorum holds. Rounds stop.");
            advice.putArray("warnings").add("Rounds stop.");
            ArrayNode findings = json.putArray("findings");
            for (String key : List.of("grpc-slow warning", "wrong-url page", "quorum-lost critical")) {
                findings.addObject()
                        .put("condition", key.split(" ", -1)[0])
                        .put("severity", key.split(" ", -1)[1])
                        .put("state", "firing")
                        .put("since", "2026-01-0" + findings.size() + "T00:00:00Z")
                        .putNull("subject");
            }
        });
        browser.open(proxy.page("#acme"));

        browser.awaitText(".conditions", "Quorum lost");
        assertThat(browser.texts(".conditions").get(0)).containsSubsequence("Quorum lost", "Wrong URL", "gRPC slow");
        assertThat(browser.texts(".node .name")).containsExactly("127.0.0.1:35001", longName, "m1");
        assertThat(browser.texts(".members [data-label=Service]"))
                .satisfiesExactly(
                        unknown -> assertThat(unknown).contains("Unknown"),
                        cutOff -> assertThat(cutOff).contains("Not serving", "Cut off since 2026-01-01"),
                        absent -> assertThat(absent).isEqualTo("–"));

        browser.awaitText(".advice .notice.warning", "Rounds stop.");
        browser.awaitTexts(
                ".advice",
                answers -> assertThat(answers.get(0))
                        .startsWith("✓ Yes Quorum holds.")
                        .containsOnlyOnce("Rounds stop."));
        browser.checkLayout("long-names");
        assertThat(proxy.requested())
                .contains("/api/v1/incidents?cluster=acme")
                .doesNotContain("/api/v1/incidents")
                .noneMatch(path -> path.contains("safe-to-restart"));
    }

    @Test
    void explainsHowToEnableMaintenanceWrites() {
        browser.open(proxy.page("#/maintenance"));

        browser.awaitText("main", "To start one here", "http.write-token-file");
        assertThat(browser.texts("[name=start-maintenance], [name=end-maintenance]"))
                .isEmpty();
    }

    @Test
    void showsTheProblemsOfAFleet() throws IOException {
        proxy.edit("/api/v1/fleet", json -> {
            json.put("enabled", true);
            json.putArray("cut_off").addObject().put("agent", "agent-a").put("cluster", "acme");
            json.putArray("assignments").addObject().put("cluster", "acme").putArray("agents");
            json.putArray("disagreements")
                    .addObject()
                    .put("cluster", "acme")
                    .putObject("statuses")
                    .put("agent-b", "ready");
        });
        browser.open(proxy.page(""));
        browser.click("nav [href='#/fleet']");

        browser.awaitText("main", "agent-a this agent", "Cut off from acme", "Disagreements", "agent-b", "Not watched");
        browser.checkLayout("fleet");
    }

    @Test
    void explainsALinkToAnUnknownIncident() {
        browser.open(proxy.page("#/incidents/expired"));

        browser.awaitText("main", "Incident not found", "expired");
        assertThatThrownBy(browser::leave).hasMessageContainingAll("incidents/expired", "404");
    }
}
