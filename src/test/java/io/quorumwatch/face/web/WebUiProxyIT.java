package io.quorumwatch.face.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.testing.browser.Browser;
import io.quorumwatch.testing.browser.PrefixProxy;
import io.quorumwatch.testing.process.AgentProcess;
import io.quorumwatch.testing.process.FreePorts;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The web UI in Chromium behind a path prefix. The proxy edits a real agent's responses to mock states that are costly to produce. */
class WebUiProxyIT {

    private static final String MARKUP = "<b id=markup>text</b>";

    private static AgentProcess agent;
    private static Browser browser;
    private PrefixProxy proxy;

    @BeforeAll
    static void start() {
        browser = Browser.start();
        agent = AgentProcess.run("""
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
        proxy = new PrefixProxy(agent.http());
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
    void sortsAndFilters300ClustersWithoutARequestForEach() throws IOException {
        proxy.edit("/api/v1/clusters", json -> {
            ObjectNode template =
                    ((ObjectNode) json.at("/clusters/0")).putNull("incident").put("looked", true);
            ArrayNode clusters = json.putArray("clusters");
            for (int i = 1; i <= 300; i++) {
                String status = Map.of(250, "not_ready", 120, "affected").getOrDefault(i, "ready");
                clusters.add(template.deepCopy()
                        .put("name", "c" + i)
                        .put("status", status)
                        .put("stale", i == 200));
            }
        });
        browser.open(proxy.page(""));

        browser.awaitCount(".clusters .strip", 300);
        assertThat(browser.texts(".clusters b")).startsWith("c250", "c200", "c120", "c1", "c2");
        browser.awaitText(".notice", "No current data for c200");
        browser.checkLayout("overview");
        browser.type("input", "C12");
        browser.awaitCount(".clusters li", 11);
        browser.click(".totals .warning");
        assertThat(browser.texts(".clusters b")).containsExactly("c120");
        assertThat(proxy.requested()).noneMatch(path -> path.startsWith("/api/v1/clusters/"));
    }

    @Test
    void marksTheDataAsStaleUntilTheAgentRespondsAgain() throws IOException {
        browser.open(proxy.page("#acme"));
        browser.awaitText(".members", "never reached");
        browser.expectError("502");

        proxy.setFailing(true);
        browser.awaitText(".stale-banner", "This data is stale", "502", "Last update at");
        browser.awaitText(".overall", "Unknown");
        browser.awaitCount(".stale .node.down", 2);
        browser.checkLayout("stale");

        proxy.setFailing(false);
        browser.awaitCount(".stale-banner", 0);
    }

    @Test
    void showsMaintenanceOnEveryPageAndForeignTextAsText() {
        proxy.edit(
                "/api/v1/clusters/acme",
                json -> ((ObjectNode) json.at("/members/0")).put("name", MARKUP).put("error", MARKUP));
        Map.of("clusters", "acme", "incidents", "Incidents", "maintenance", "Maintenance", "fleet", "No fleet")
                .forEach((page, title) -> {
                    browser.open(proxy.page("#/" + page));
                    browser.awaitText("h1", title);
                    browser.awaitText(".notice", "Maintenance on m2 in acme", MARKUP);
                    assertThat(browser.texts("#markup")).isEmpty();
                });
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
