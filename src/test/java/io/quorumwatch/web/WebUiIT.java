package io.quorumwatch.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.demo.simulation.Fault;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.browser.Browser;
import io.quorumwatch.testing.process.AgentProcess;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.HttpProbe;
import io.quorumwatch.testing.process.RunningAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The web UI in Chromium, served by a real agent that watches real etcd or the simulated cluster of the demo. */
class WebUiIT {

    private static final String TOKEN = "s3cret-token";

    @Test
    void followsAKilledEtcdMemberToResolutionAndAcrossAnAgentRestart(@TempDir Path journal) throws IOException {
        try (EtcdCluster etcd = EtcdCluster.start(3);
                Browser browser = Browser.start()) {
            int victim = etcd.follower(etcd.indexOf(etcd.awaitLeader(Waiting.LIMIT)));
            String cause = "Member stopped: " + etcd.member(victim).name();
            String configuration =
                    etcd.quickConfiguration("etcd.prod").replace("directory: none", "directory: " + journal);
            Path token = Files.writeString(journal.resolve("write.token"), TOKEN);
            String incident;
            try (RunningAgent agent =
                    RunningAgent.run(configuration.replace("http: {", "http: {write-token-file: " + token + ", "))) {
                browser.open(agent.address());
                browser.awaitText(
                        "main",
                        "Tolerates 1 failure",
                        "Peer connections",
                        etcd.member(0).metrics().toString());
                browser.awaitText("[data-chart=database]", "Database size", "KiB");
                browser.awaitText(".headline.good h1", "etcd.prod is serving");
                browser.awaitCount(".graph .link.good", 3);
                browser.awaitCount(".answers .good", 4);
                browser.awaitText(".passing", "Inactive conditions");
                browser.awaitCount("[aria-label=Answers] + .members", 1);
                browser.awaitOnDesktopScreen(".findings");
                browser.checkLayout("etcd-healthy");
                browser.awaitText("[data-label=Availability]", "%");

                startsAndEndsMaintenance(browser, agent, etcd.member(victim).name());

                killsDuringAnApproval(browser, etcd, victim);
                browser.awaitText(".headline.warning", "etcd.prod is serving, but", "has stopped", "Next step");
                browser.awaitText(".causes", "Possible causes", cause);
                browser.awaitText(".node.down", etcd.member(victim).name());
                assertThat(browser.texts("main").get(0).toLowerCase(Locale.ROOT))
                        .containsSubsequence("next step", "conditions", "possible causes")
                        .doesNotContain("bond", "committee", "undefined");
                browser.checkLayout("etcd-cluster");

                browser.click(".headline a");
                browser.awaitText(".timeline", etcd.member(victim).name() + " stopped", "Incident opened");
                browser.awaitText("[data-chart=database]", etcd.member(victim).name() + " no data");
                browser.checkLayout("etcd-incident");
                browser.click("[name=acknowledge]");
                browser.type("#note", "<i>new disk</i>");
                browser.type("#token", TOKEN);
                browser.click("dialog [type=submit]");
                browser.awaitText("main", "Acknowledged", "<i>new disk</i>");
                browser.awaitCount("dialog", 0);
                browser.click("[name=unacknowledge]");
                browser.type("#token", TOKEN);
                browser.click("dialog [type=submit]");
                browser.awaitText(".timeline", "Acknowledgement undone");
                incident = agent.found(
                        "the incident",
                        view -> view.get("/api/v1/incidents")
                                .json()
                                .at("/incidents/0/id")
                                .textValue());

                etcd.restart(victim);
                browser.awaitText(".timeline", "Acknowledged", "restarted", "Incident resolved");
                browser.awaitText("h1", "etcd.prod has recovered");
                browser.click(".causes summary");
                assertThat(browser.texts(".causes").get(0)).doesNotContain("The incident is resolved");
                browser.leave();
                assertThat(agent.stop()).isEqualTo(AgentProcess.TERMINATED);
            }
            try (RunningAgent agent = RunningAgent.run(configuration)) {
                browser.open(agent.address().resolve("/#/incidents/" + HttpProbe.encoded(incident)));
                browser.awaitText("main", "Resolved", incident);
                browser.checkLayout("etcd-resolved");
                browser.click(".headline a");
                browser.awaitText("main", "affected for", "Resolved incidents");
                browser.leave();
            }
        }
    }

    /** The first view that shows the stopped member approves no other. */
    private static void killsDuringAnApproval(Browser browser, EtcdCluster etcd, int victim) {
        browser.awaitCount(".members .advice .good", 3);
        etcd.kill(victim);
        String others =
                ".members:has([data-label=State] .bad) tr:not(:has([data-label=State] .bad)) .if-current > .badge";
        List<String> first = Eventually.found("a view with a stopped member", Waiting.LIMIT, () -> {
            List<String> answers = browser.texts(others);
            return answers.isEmpty() ? null : answers;
        });
        // On a busy machine, the scrape of a running member can fail as well.
        assertThat(first).containsOnly("✕ No");
        browser.awaitTexts(others, answers -> assertThat(answers).containsExactly("✕ No", "✕ No"));
        browser.awaitText(".members tr:has([data-label=State] .bad) .advice", "Yes");
    }

    private static void startsAndEndsMaintenance(Browser browser, RunningAgent agent, String member)
            throws IOException {
        browser.expectError("401");
        browser.click("[name=start-maintenance]");
        browser.select("#scope", member);
        browser.type("#reason", "new disk");
        browser.type("#token", TOKEN.substring(0, 3));
        browser.click("dialog [type=submit]");
        browser.awaitText("dialog [role=alert]", "The write token is not valid");
        agent.consistently(
                "there is no window",
                view -> assertThat(view.get("/api/v1/maintenance").json().path("windows"))
                        .isEmpty());
        browser.checkLayout("maintenance-dialog");

        browser.type("#token", TOKEN.substring(3));
        browser.click("dialog [type=submit]");
        browser.awaitText("main", "Maintenance on " + member + " in etcd.prod", "new disk");
        browser.awaitCount("dialog", 0);

        browser.click("nav [href='#/maintenance']");
        browser.awaitCount("[name=end-maintenance]", 1);
        browser.checkLayout("maintenance");
        browser.click("[name=end-maintenance]");
        browser.awaitCount("#token:invalid", 1);
        browser.type("#token", TOKEN);
        browser.click("dialog [type=submit]");
        browser.awaitText("main", "No window is active or scheduled.");
        browser.awaitCount("dialog", 0);
        agent.consistently(
                "there is no window",
                view -> assertThat(view.get("/api/v1/maintenance").json().path("windows"))
                        .isEmpty());
        assertThat(browser.storageAndUrls()).contains("api/v1/maintenance/").doesNotContain(TOKEN);
        browser.click("nav [href='#/clusters']");
    }

    @Test
    void theDemoDrawsAPartitionAndIsCalmAgainAfterEveryButton() throws IOException {
        try (RunningAgent demo = RunningAgent.demo();
                Browser browser = Browser.start()) {
            browser.open(demo.address());
            browser.awaitCount(".node.leader.good", 1);
            browser.awaitText("main", "Bonds", "Participants per round");

            browser.awaitCount(".answers .good", 3);
            browser.awaitText(".answers", "Are rounds finalizing?", "3 of 3 bonds", "2 registered");
            browser.awaitText(".headline + .demo", "zipnet", "needs every server");
            browser.awaitCount(".demo > .buttons button", 5);
            browser.awaitOnPhoneScreen(".answers");
            browser.checkLayout("answers");

            browser.press(".demo [name=partition]");
            browser.awaitCount("[data-question=members] .bad", 1);

            browser.awaitCount(".node.leader.bad", 2);
            browser.awaitText(".graph .side", "2 of 3", "1 of 3");
            browser.awaitCount(".graph .link.bad", 2);
            browser.checkLayout("partition");

            // A request for the cluster can fall into the moment in which a reset has removed it.
            browser.expectError("404");
            browser.awaitText(".demo > .buttons", "Repair the faults");
            browser.awaitText(".headline", "To acknowledge, you need a write token");
            clearsTheDemo(browser);
            opensMoreFaults(browser);
            for (Fault fault : Fault.values()) {
                String button = ".demo [name=" + fault.word() + "]";
                browser.awaitText(button, fault.label());
                browser.press(button);
                browser.awaitText(".demo [role=status]", fault.label(), fault.expectation());
                if (fault != Fault.KILL_AGGREGATOR && fault != Fault.MUTE_AGGREGATOR) {
                    browser.press(".demo [name=repair]");
                    browser.awaitText(".demo [role=status]", "repaired");
                }
            }
            browser.awaitText(".outsiders .node.down", "aggregator");
            browser.awaitCount(".demo .active", 2);
            browser.checkLayout("demo-faults");
            clearsTheDemo(browser);
            browser.checkLayout("demo-cleared");
            demo.consistently(
                    "a reset is no gap in the logs",
                    view -> assertThat(view.events("log_gap")).isEmpty());
        }
    }

    /** A reset closes them if the page is drawn while the cluster is removed. */
    private static void opensMoreFaults(Browser browser) {
        if (browser.texts(".demo details[open]").isEmpty()) {
            browser.press(".demo summary");
        }
    }

    private static void clearsTheDemo(Browser browser) {
        opensMoreFaults(browser);
        browser.press(".demo [name=clear]");
        browser.awaitText(".demo [role=status]", "started again");
        browser.awaitText(".headline.good h1", "acme.mainnet is serving");
        browser.awaitCount(".answers .good", 3);
        browser.awaitCount(".demo .active", 0);
        // A response from the middle of the reset can arrive after its end, and is then cached.
        browser.awaitTexts("main", main -> assertThat(main.get(0)).doesNotContain("left the agent's configuration"));
    }
}
