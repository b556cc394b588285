package io.quorumwatch.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.browser.Browser;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.HttpProbe;
import io.quorumwatch.testing.process.RunningAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the person on call reads and does in Chromium during repeated outages of real etcd. */
class WebUiOutagesIT {

    private static final String TOKEN = "s3cret-token";
    private static final Pattern LENGTH = Pattern.compile("down for ((?:at least )?\\d[^.,]*)");

    @Test
    void eachOutageHasItsOwnIncidentAndOneLength(@TempDir Path journal) throws IOException {
        try (EtcdCluster etcd = EtcdCluster.start(3);
                Browser browser = Browser.start();
                RunningAgent agent = RunningAgent.run(configuration(etcd, journal))) {
            browser.open(agent.address());
            for (int outage = 1; outage <= 2; outage++) {
                browser.awaitText(".headline.good h1", "kv is serving");
                etcd.kill(1);
                etcd.kill(2);
                // A page can show an outage that is still too short for an incident.
                browser.awaitText(".headline:has(.toolbar) h1", "kv is down");
                etcd.restart(1);
                etcd.restart(2);
                int resolved = outage;
                agent.eventually(
                        "the incident resolves",
                        view -> assertThat(view.get("/api/v1/incidents").json().findValues("resolved_at"))
                                .filteredOn(JsonNode::isTextual)
                                .hasSize(resolved));
            }
            browser.awaitCount(".outages a", 2);
            List<String> incidents = browser.texts(".outages a");
            assertThat(incidents).doesNotHaveDuplicates();

            for (int row = 0; row < incidents.size(); row++) {
                browser.open(agent.address().resolve("/#/incidents/" + HttpProbe.encoded(incidents.get(row))));
                browser.awaitText(".timeline", incidents.get(row));
                String length = lengthPattern(browser.texts(".headline .facts").get(0));
                // The history is sampled and cached, so it has the end of an outage later than the incident does.
                browser.awaitTexts(
                        ".timeline b",
                        entries -> assertThat(entries)
                                .filteredOn(entry -> entry.startsWith("Down for"))
                                .singleElement()
                                .asString()
                                .matches("Down for " + length));
                browser.back();
                browser.awaitCount(".outages a", 2);
                browser.awaitTexts(
                        ".outages tr:nth-child(" + (row + 1) + ") [data-label=Length]",
                        cells -> assertThat(cells)
                                .singleElement()
                                .asString()
                                .containsPattern("(?i)^" + length)
                                .doesNotContain("Ongoing"));
            }
            browser.leave();
        }
    }

    /** A pause of the agent during an incident makes its downtime a lower bound, but an outage's only if it paused during that outage. */
    private static String lengthPattern(String facts) {
        Matcher headline = LENGTH.matcher(facts);
        assertThat(headline.find()).isTrue();
        String length = headline.group(1);
        return facts.contains("in an unknown state") ? length.replace("at least ", "(at least )?") : length;
    }

    @Test
    void aDialogActsOnWhatTheScreenShows(@TempDir Path journal) throws IOException {
        try (EtcdCluster etcd = EtcdCluster.start(3);
                Browser browser = Browser.start();
                RunningAgent agent = RunningAgent.run(configuration(etcd, journal))) {
            HttpProbe api = new HttpProbe(agent.address());
            browser.open(agent.address());
            browser.awaitText(".headline.good h1", "kv is serving");
            listsAndChecksHosts(
                    browser,
                    new PatchScript(api, TOKEN),
                    "host-" + etcd.member(1).name());
            etcd.kill(etcd.follower());
            browser.click(".headline a");
            browser.awaitText("main", "Incident opened");

            browser.click("[name=acknowledge]");
            browser.awaitText("dialog h2", "Acknowledge: kv");
            browser.back();
            browser.awaitCount("dialog", 0);

            browser.click("[name=acknowledge]");
            String incident = HttpProbe.encoded(
                    api.get("/api/v1/incidents").json().at("/incidents/0/id").textValue());
            HttpProbe.Answer first = api.post(
                    "/api/v1/incidents/" + incident + "/acknowledge",
                    "{\"author\": \"first\", \"note\": \"new disk\"}",
                    "Content-Type",
                    "application/json",
                    "X-Quorumwatch-Token",
                    TOKEN);
            assertThat(first.status()).isEqualTo(200);
            browser.type("#author", "second");
            browser.type("#token", TOKEN);
            browser.click("dialog [type=submit]");
            browser.awaitText("dialog [role=alert]", "Acknowledged by first in the meantime: new disk");
            browser.click("dialog [type=submit]");
            browser.awaitText("main", "Acknowledged by second");
            browser.awaitCount("dialog", 0);

            browser.click("[name=start-maintenance]");
            browser.type("#token", TOKEN);
            browser.clear("#duration");
            browser.type("#duration", "2");
            browser.expectError("400");
            browser.click("dialog [type=submit]");
            browser.awaitText("dialog [role=alert]", "Invalid duration \"2\"", "Give each number its unit");
            browser.type("#duration", " h 30 min");
            browser.loseNextReply();
            browser.click("dialog [type=submit]");
            browser.awaitText("dialog [role=alert]", "may have taken effect");
            browser.click("dialog [type=submit]");
            browser.awaitCount("dialog", 0);
            assertThat(api.get("/api/v1/maintenance").json().path("windows")).hasSize(1);

            browser.click("[name=start-maintenance]");
            browser.type("#token", TOKEN);
            browser.loseNextReply();
            browser.click("dialog [type=submit]");
            browser.awaitText("dialog [role=alert]", "may have taken effect");
            browser.type("#duration", " 5 min");
            browser.click("dialog [type=submit]");
            browser.awaitCount("dialog", 0);
            assertThat(api.get("/api/v1/maintenance").json().path("windows"))
                    .map(window -> Duration.between(
                            Instant.parse(window.path("from").asText()),
                            Instant.parse(window.path("until").asText())))
                    .containsExactly(Duration.ofMinutes(65), Duration.ofMinutes(150));
            browser.leave();
        }
    }

    private static void listsAndChecksHosts(Browser browser, PatchScript script, String host) throws IOException {
        String path = "/api/v1/hosts/" + host + "/reservation";
        script.reserve(path);
        browser.press("nav [href='#/hosts']");
        browser.awaitText(".hosts tbody tr:first-child", host, "Reserved", "by patch-script until");
        browser.awaitText(".hosts", "3 of 3 hosts", "Leader");

        browser.expectError("409");
        Eventually.passes("the refusal of another host", Waiting.LIMIT, () -> {
            if (browser.texts(".hosts .advice .bad").isEmpty()) {
                browser.press(".hosts tr:last-child button");
            }
            assertThat(browser.texts(".hosts tr:last-child .advice").get(0))
                    .contains("✕ No", "patch-script has reserved the host " + host);
        });
        assertThat(browser.texts(".hosts tr:last-child :focus")).containsExactly("Check");
        browser.checkLayout("hosts");

        script.end(path + "?force=true");
        browser.awaitCount(".hosts [data-label=State] .good", 3);
        assertThat(browser.texts(".hosts tr:last-child .advice"))
                .containsExactly("The answer is out of date. Check again.");
        browser.click("nav [href='#/clusters']");
    }

    private static String configuration(EtcdCluster etcd, Path journal) throws IOException {
        Path token = Files.writeString(journal.resolve("write.token"), TOKEN);
        return etcd.quickConfiguration("kv")
                .replaceAll("\\{name: ([^,]+),", "{name: $1, host: host-$1,")
                .replace("thresholds: {", "thresholds: {flap-seconds: 1, ")
                .replace("directory: none", "directory: " + journal)
                .replace("http: {", "http: {write-token-file: " + token + ", ");
    }
}
