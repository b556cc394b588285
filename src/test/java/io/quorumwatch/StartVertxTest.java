package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.internal.time.VirtualTime;
import io.quorumwatch.metrics.VertxMetrics;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.runtime.AgentRuntime;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.TestAgents;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** An agent that has much to begin with, and is asked to end before it has begun. */
@ExtendWith(VertxExtension.class)
@Timeout(value = 150)
class StartVertxTest {

    /** More than one batch. The next batch waits for the agent's clock, so the start cannot finish while that stands still. */
    private static final int CLUSTERS = 40;

    @TempDir
    private Path directory;

    @Test
    void anAgentThatIsAskedToEndWhileItStartsStopsAndStartsNothingMore(Vertx vertx) throws Exception {
        WholeAgent whole = new WholeAgent(vertx, directory);
        String[] clusters = new String[CLUSTERS];
        for (int i = 0; i < CLUSTERS; i++) {
            clusters[i] =
                    "  - {name: kv-%d, profile: etcd, poll-every: 200ms, members: [{name: m0, metrics: \"%s\"}]}%n"
                            .formatted(i, whole.members.get(0).metrics());
        }
        Promise<MemberReading> firstLook = Promise.promise();
        MessageConsumer<MemberReading> looks = vertx.eventBus()
                .localConsumer(Addresses.reading("kv-0"), message -> firstLook.tryComplete(message.body()));
        looks.completion().await(Waiting.SECONDS, TimeUnit.SECONDS);
        // With an HTTP server, the stop would wait for the clock too.
        AgentConfig config = whole.config(clusters);
        Agent agent = new Agent(new AgentRuntime(
                        Records.agentConfig(
                                config.agent(),
                                AgentConfig.HttpSettings.DISABLED,
                                config.notification(),
                                config.clusters()),
                        VertxMetrics.newRegistry(),
                        Profiles.load(),
                        new VirtualTime(),
                        WebConfig.OPEN,
                        List.of())
                .interceptBus());
        int before = vertx.deploymentIDs().size();

        Future<String> started = vertx.deployVerticle(agent);
        Eventually.passes("the first cluster is scraped", Waiting.LIMIT, () -> {
            vertx.eventBus().send(Addresses.refresh("kv-0"), null);
            assertThat(firstLook.future().isComplete()).isTrue();
        });
        assertThat(started.isComplete()).isFalse();

        agent.shutDown().await(Waiting.SECONDS, TimeUnit.SECONDS);
        assertThat(started.transform(end -> Future.succeededFuture(end.failed()))
                        .await(Waiting.SECONDS, TimeUnit.SECONDS))
                .as("the start has failed")
                .isTrue();
        assertThat(vertx.deploymentIDs()).hasSize(before);
    }

    /** What an agent before it has left is taken up first, and a change would otherwise begin without it. */
    @Test
    void aReloadWhileItStartsTakesEffectWhenItHasStarted(Vertx vertx) throws Exception {
        WholeAgent whole = new WholeAgent(vertx, directory);
        String kv = "  - {name: kv, profile: etcd, members: [{name: m0, metrics: \"%s\"}]}%n"
                .formatted(whole.members.get(0).metrics());
        AgentConfig changed = whole.config(kv, kv.replace("name: kv", "name: lab"));
        Promise<HealthReport> firstReport = Promise.promise();
        MessageConsumer<HealthReport> reports =
                vertx.eventBus().localConsumer(Addresses.HEALTH, message -> firstReport.tryComplete(message.body()));
        reports.completion().await(Waiting.SECONDS, TimeUnit.SECONDS);
        Agent agent = TestAgents.of(whole.config(kv), VertxMetrics.newRegistry());

        Future<String> started = vertx.deployVerticle(agent);
        Future<Void> reloaded = firstReport.future().compose(report -> agent.reload(changed));

        started.await(Waiting.SECONDS, TimeUnit.SECONDS);
        reloaded.await(Waiting.SECONDS, TimeUnit.SECONDS);
        Eventually.passes(
                "both clusters are judged",
                Duration.ofSeconds(Waiting.SECONDS),
                () -> assertThat(agent.health().components()).containsKeys("kv/leader", "lab/leader"));
        agent.shutDown().await(Waiting.SECONDS, TimeUnit.SECONDS);
        agent.shutDown().await(Waiting.SECONDS, TimeUnit.SECONDS);
        assertThat(vertx.deploymentIDs()).as("only the agent itself is left").hasSize(1);
    }
}
