package io.quorumwatch.web;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.testing.MockReceiver;
import io.quorumwatch.testing.browser.Browser;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.RunningAgent;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What the web UI says of held and failed messages, with real etcd, a mock Slack, and a mock PagerDuty that rejects the key. */
class MessageOutcomesIT {

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() throws Exception {
        await(vertx.close());
    }

    @Test
    void aShortRestartWasNotSentAndARejectedPageIsMarkedInTheList() throws Exception {
        MockReceiver mock = new MockReceiver(vertx, new SystemClock(), new HttpServerOptions());
        String receivers = """
                notify:
                  slack: [{url: "MOCK/slack", absence-grace: 1h}]
                  pagerduty: [{url: "MOCK/v2/enqueue", routing-key: wrong}]
                """.replace("MOCK", mock.url(""));
        try (EtcdCluster etcd = EtcdCluster.start(3);
                Browser browser = Browser.start();
                RunningAgent agent = RunningAgent.run(etcd.quickConfiguration("kv") + receivers)) {
            agent.eventually(
                    "it serves",
                    view -> assertThat(view.get("/health/kv").status()).isEqualTo(200));
            browser.open(agent.address().resolve("/#/incidents"));

            int follower = etcd.follower();
            etcd.kill(follower);
            browser.awaitCount(".incidents a", 1);
            browser.click(".incidents a");
            browser.awaitText(".timeline", "Held for", "Firing (warning), until");
            etcd.restart(follower);
            browser.awaitText(".timeline", "Incident resolved", "Firing (warning), not sent by this agent");

            browser.click("nav [href='#/incidents']");
            browser.awaitText(".incidents", "kv has recovered");
            assertThat(browser.texts("main").get(0)).doesNotContain("Page failed");

            etcd.kill(0);
            etcd.kill(1);
            browser.awaitText("main", "Page failed");
            browser.checkLayout("failed-page");
            browser.click(".incidents a");
            browser.awaitText(".timeline", "Could not notify", "status 400");
            assertThat(browser.texts(".timeline").get(0)).doesNotContain("A condition pages");
            browser.leave();
        }
    }
}
