package io.quorumwatch.face.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.browser.Browser;
import io.quorumwatch.testing.process.AgentProcess;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.HttpProbe;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The web UI in Chromium, served by a real agent that watches real etcd or the simulated cluster of the demo. */
class WebUiIT {

    @Test
    void followsAKilledEtcdMemberToResolutionAndAcrossAnAgentRestart(@TempDir Path journal) throws IOException {
        try (EtcdCluster etcd = EtcdCluster.start(3);
                Browser browser = Browser.start()) {
            int victim = etcd.follower(etcd.indexOf(etcd.awaitLeader(Waiting.LIMIT)));
            String cause = "Member stopped: " + etcd.member(victim).name();
            String configuration = etcd.configuration("etcd.prod").replace("directory: none", "directory: " + journal);
            String incident;
            try (AgentProcess agent = AgentProcess.run(configuration)) {
                browser.open(agent.http().base());
                browser.awaitText(
                        "main",
                        "Tolerates 1 failure",
                        "Peer connections",
                        etcd.member(0).metrics().toString());
                browser.awaitText("[data-chart=database]", "Database size", "KiB");
                browser.awaitCount(".graph .link.good", 3);

                etcd.kill(victim);
                browser.awaitText(".cause", cause, "Next step");
                browser.awaitText(".node.down", etcd.member(victim).name());
                browser.click(".members button");
                browser.awaitText(".members [role=status]", "No.");
                assertThat(browser.texts("main").get(0).toLowerCase(Locale.ROOT))
                        .containsSubsequence("next step", "conditions")
                        .doesNotContain("bond", "committee", "undefined");
                browser.checkLayout("etcd-cluster");

                browser.click(".cause a");
                browser.awaitText(".timeline", "down or unreachable", "Incident opened");
                browser.awaitText("[data-chart=database]", etcd.member(victim).name() + " no data");
                browser.checkLayout("etcd-incident");
                incident = agent.http()
                        .get("/api/v1/incidents")
                        .json()
                        .at("/incidents/0/id")
                        .asText();

                etcd.restart(victim);
                browser.awaitText(".timeline", "Incident resolved");
                browser.leave();
                assertThat(agent.stop()).isEqualTo(AgentProcess.TERMINATED);
            }
            try (AgentProcess agent = AgentProcess.run(configuration)) {
                browser.open(agent.http().base().resolve("/#/incidents/" + HttpProbe.encoded(incident)));
                browser.awaitText("main", "Resolved", incident);
                browser.checkLayout("etcd-resolved");
                browser.click("h1 a");
                browser.awaitText("main", "affected for", "Resolved incidents");
                browser.leave();
            }
        }
    }

    @Test
    void drawsBothSidesAndBothLeadersOfAPartition() throws IOException {
        try (AgentProcess demo = AgentProcess.demo();
                Browser browser = Browser.start()) {
            browser.open(demo.http().base());
            browser.awaitCount(".node.leader.good", 1);
            browser.awaitText("main", "Bonds", "Participants per round");

            browser.click(".demo [name=partition]");

            browser.awaitCount(".node.leader.bad", 2);
            browser.awaitText(".graph .side", "2 of 3", "1 of 3");
            browser.awaitCount(".graph .link.bad", 2);
            browser.checkLayout("partition");
        }
    }
}
