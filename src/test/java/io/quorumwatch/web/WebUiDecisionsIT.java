package io.quorumwatch.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.testing.browser.Browser;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.FreePorts;
import io.quorumwatch.testing.process.HttpProbe;
import io.quorumwatch.testing.process.RunningAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The web UI in Chromium leaves durations, pages and acknowledgements to a real agent that watches real etcd. */
class WebUiDecisionsIT {

    private static final String TOKEN = "s3cret-token";

    @TempDir
    private Path journal;

    @Test
    void theAgentReadsADurationAsItWasTyped() throws IOException {
        try (EtcdCluster etcd = EtcdCluster.start(1);
                Browser browser = Browser.start();
                RunningAgent agent = RunningAgent.run(writable(etcd.quickConfiguration("kv")))) {
            HttpProbe api = new HttpProbe(agent.address());
            browser.open(agent.address());
            browser.click("[name=start-maintenance]");
            browser.type("#token", TOKEN);
            submitDuration(browser, "1 h 30 mins");
            browser.awaitCount("dialog", 0);
            JsonNode window = api.get("/api/v1/maintenance").json().at("/windows/0");
            assertThat(Duration.between(
                            Instant.parse(window.path("from").asText()),
                            Instant.parse(window.path("until").asText())))
                    .isEqualTo(Duration.ofMinutes(90));

            browser.click("[name=start-maintenance]");
            browser.type("#token", "  ");
            browser.paste("#reason", "new\tdisk");
            submitDuration(browser, "1 30 min");
            browser.awaitText("dialog [role=alert]", "Enter the write token.");
            browser.type("#token", TOKEN);
            browser.expectError("400");
            browser.click("dialog [type=submit]");
            browser.awaitText("dialog [role=alert]", "Invalid duration \"1 30 min\"");
            browser.checkLayout("ambiguous-duration");
            assertThat(api.get("/api/v1/maintenance").json().path("windows")).hasSize(1);

            submitDuration(browser, "2 hours");
            browser.awaitText("main", "left): new disk");
            browser.leave();
        }
    }

    private static void submitDuration(Browser browser, String text) {
        browser.clear("#duration");
        browser.type("#duration", text);
        browser.click("dialog [type=submit]");
    }

    @Test
    void aSilencedOrUncriticalOutageIsDownAndOnlyAnUnsilencedOnePages() throws IOException {
        try (EtcdCluster alpha = EtcdCluster.start(1);
                EtcdCluster kv = EtcdCluster.start(1);
                Browser browser = Browser.start();
                RunningAgent agent = RunningAgent.run(silencedAndUncritical(alpha, kv))) {
            browser.open(agent.address());
            browser.awaitCount(".clusters .state .good", 2);

            alpha.kill(0);
            kv.kill(0);
            agent.eventually(
                    "all incidents have the severity of a page",
                    view -> assertThat(view.get("/api/v1/incidents").json().path("incidents"))
                            .map(incident -> incident.path("severity").asText())
                            .containsExactly("page", "page", "page"));

            browser.awaitCount(".clusters .paging", 2);
            browser.awaitText(".headline.paging h1", "kv is down");
            browser.awaitText(".headline .explains", "This outage explains the incidents of db");
            browser.awaitText(".clusters li:not(.paging)", "alpha is down", "Silenced", "Maintenance");
            browser.awaitTexts(".clusters b", names -> assertThat(names).containsExactly("kv", "db", "alpha"));
            browser.awaitTexts(
                    ".clusters li:not(:nth-child(2)) .state",
                    states -> assertThat(states).containsExactly("✕ Down", "✕ Down"));
            assertThat(browser.texts(".clusters .paging:has(.identity a[href$=kv])")
                            .get(0))
                    .contains("Page")
                    .doesNotContain("Maintenance");
            browser.awaitText(".overall", "2 down");
            browser.awaitText("main > .notice", "suspended by the unplanned outage of kv");
            browser.click(".totals .bad");
            browser.awaitCount(".clusters li", 3);
            browser.checkLayout("silenced-outage");

            browser.click(".identity a[href$=kv]");
            browser.awaitText(".members", "Down");
            assertThat(browser.texts(".members").get(0)).doesNotContain("Maintenance");
            browser.awaitText(".outages", "Ongoing");
            assertThat(browser.texts(".headline .toolbar").get(0)).contains("Opened at");
            browser.checkLayout("suspended-window");

            browser.press(".explains a[href$=db]");
            browser.awaitText(".explained-by", "Explained by the outage of its store kv.");
            browser.checkLayout("dependent");
            browser.press(".explained-by a");
            browser.awaitText("h1", "kv is down");

            browser.open(agent.address().resolve("/#/clusters/alpha"));
            browser.awaitText(".conditions", "Silenced");
            browser.checkLayout("silenced-cluster");
            alpha.restart(0);
            browser.awaitText(".incidents [data-label=Severity]", "Silenced");
            browser.click(".incidents a");
            browser.awaitText(".headline .toolbar", "Resolved", "Silenced");
            browser.awaitText(".timeline", "Silenced");
            browser.leave();
        }
    }

    /** The window of kv does not expect an outage. db depends on kv, and never runs. */
    private static String silencedAndUncritical(EtcdCluster alpha, EtcdCluster kv) {
        String second = kv.quickConfiguration("kv");
        Instant until = Instant.now().plus(Duration.ofHours(1));
        return alpha.quickConfiguration("alpha")
                + second.substring(second.indexOf("  - name: kv"))
                + """
                    critical: false
                  - name: db
                    profile: patroni
                    parameters: {dcs: kv, committee-size: 1, election-timeout: 1s}
                    members: [{name: pg-1, metrics: "http://127.0.0.1:%s"}]
                maintenance:
                  - {clusters: [alpha], until: "%s", outage: true}
                  - {clusters: [kv], until: "%s"}
                """.formatted(FreePorts.takeStable(1).get(0), until, until);
    }

    @Test
    void anAcknowledgementCoversWhatItsDialogShowed() throws IOException {
        try (EtcdCluster etcd = EtcdCluster.start(3);
                Browser browser = Browser.start();
                RunningAgent agent = RunningAgent.run(writable(etcd.quickConfiguration("kv")))) {
            browser.open(agent.address());
            browser.awaitText(".headline.good h1", "kv is serving");
            showsAReservationThatDoesNotSilence(browser, agent, etcd.member(1).name());
            etcd.kill(1);
            browser.click(".headline a");
            browser.awaitText("main", "Incident opened");
            browser.click("[name=acknowledge]");
            browser.type("#author", "ann");
            browser.type("#note", "new disk");
            browser.type("#token", TOKEN);

            etcd.kill(2);
            browser.awaitText(".headline.paging h1", "kv is down");
            agent.eventually("the outage has nothing further to add", view -> {
                JsonNode incident = view.get("/api/v1/incidents").json().at("/incidents/0");
                assertThat(incident.at("/outage/proven").asBoolean()).isTrue();
                assertThat(incident.path("findings").findValuesAsText("condition"))
                        .filteredOn("member-down"::equals)
                        .hasSize(2);
            });
            browser.expectError("409");
            browser.click("dialog [type=submit]");
            browser.awaitText("dialog [role=alert]", "The incident has become worse", "kv is down");
            assertThat(browser.texts("dialog").get(0)).doesNotContain("is serving");
            browser.checkLayout("become-worse");
            assertThat(browser.texts(".timeline").get(0)).doesNotContain("Acknowledged");

            browser.type("#expiry", "2 hours");
            browser.loseNextReply();
            browser.click("dialog [type=submit]");
            browser.awaitText("dialog [role=alert]", "may have taken effect");
            browser.click("dialog [type=submit]");
            browser.awaitCount("dialog", 0);
            browser.awaitText(".headline", "Acknowledged by ann", "new disk", "or until");

            etcd.kill(0);
            browser.awaitText(".timeline", "Acknowledgement lapsed", "new fault");
            assertThat(browser.texts(".timeline b")).containsOnlyOnce("Acknowledged by ann", "Acknowledgement lapsed");
            browser.checkLayout("lapsed");
            browser.leave();
        }
    }

    private static void showsAReservationThatDoesNotSilence(Browser browser, RunningAgent agent, String member)
            throws IOException {
        PatchScript script = new PatchScript(new HttpProbe(agent.address()), TOKEN);
        String path = "/api/v1/clusters/kv/reservations/" + member;
        script.reserve(path);
        browser.awaitText("main", "patch-script has reserved the restart of " + member + " until");
        browser.awaitText(".members .advice .info", "Reserved");
        assertThat(browser.texts(".members .advice .good")).isEmpty();
        browser.checkLayout("reserved-member");

        browser.click("nav [href='#/maintenance']");
        browser.awaitText(".reservations", member, "kv", "patch-script");
        browser.checkLayout("reservations");
        script.end(path);
        browser.awaitText(".reservations", "No restart is reserved.");
        browser.click("nav [href='#/clusters']");
    }

    private String writable(String configuration) throws IOException {
        Path token = Files.writeString(journal.resolve("write.token"), TOKEN);
        return configuration
                .replace("directory: none", "directory: " + journal)
                .replace("http: {", "http: {write-token-file: " + token + ", ");
    }
}
