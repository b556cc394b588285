package io.quorumwatch;

import static io.quorumwatch.EmbeddingHost.await;
import static io.quorumwatch.EmbeddingHost.awaitComponent;
import static io.quorumwatch.bus.HealthStatus.AFFECTED;
import static io.quorumwatch.bus.HealthStatus.NOT_READY;
import static io.quorumwatch.bus.HealthStatus.READY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HeldBackBy;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.custom.Watcher;
import io.quorumwatch.custom.WatcherContext;
import io.quorumwatch.custom.WatcherOptions;
import io.quorumwatch.internal.time.VirtualVertx;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A whole agent with an application's watchers. The member and Slack are mocks. */
@Timeout(150)
@ExtendWith(VertxExtension.class)
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class RegisteredWatchersVertxTest {

    private static final Watcher HOLDS = cluster -> Future.succeededFuture(true);
    private static final Watcher FINE = cluster -> Future.succeededFuture(false);

    private EmbeddingHost host;

    /** The verticle of the manual. */
    static class LagWatcher extends VerticleBase {
        private final Agent agent;

        LagWatcher(Agent agent) {
            this.agent = agent;
        }

        @Override
        public Future<?> start() {
            WatcherOptions options = new WatcherOptions("reads-stale")
                    .setSummary("a follower serves stale reads")
                    .setStep("Send reads to {leader-name} until {detail.followers} has caught up.")
                    .setPendingPeriod(Duration.ofMinutes(1));
            agent.register("kv", options, cluster -> {
                List<String> behind = cluster.members().stream()
                        .filter(member -> member.lagEntries().orElse(0) > 500)
                        .map(member -> member.name())
                        .toList();
                cluster.addEvidence("followers", String.join(", ", behind));
                return Future.succeededFuture(cluster.leader().isEmpty() ? null : !behind.isEmpty());
            });
            return Future.succeededFuture();
        }
    }

    @BeforeEach
    void startMocks(Vertx vertx) throws Exception {
        host = new EmbeddingHost(vertx);
    }

    private static WatcherOptions options(String condition) {
        return new WatcherOptions(condition)
                .setSummary("its snapshot was not uploaded")
                .setStep("Upload {detail.file} from {leader-name}.")
                .setInterval(Duration.ofMillis(100));
    }

    @Test
    void aWatcherShowsEverywhereInItsOwnWordsAndRecovers(Vertx vertx) {
        AtomicBoolean holds = new AtomicBoolean(true);
        AtomicReference<WatcherContext> seen = new AtomicReference<>();
        Agent agent = new Agent(host.options("kv", "other"));
        agent.register("kv", options("upload-failed").setConcern("uploads"), cluster -> {
            seen.set(cluster);
            cluster.addEvidence("file", Path.of("kv.db"));
            return Future.succeededFuture(holds.get());
        });
        var unused = vertx.deployVerticle(agent).await();

        host.awaitMessage("kv is serving, but its snapshot was not uploaded", "Upload kv.db from m1.");
        assertThat(awaitComponent(agent, "kv/uploads", AFFECTED, "upload-failed")
                        .details())
                .containsEntry("file", "kv.db");
        awaitComponent(agent, "kv/watcher", READY, null);
        assertThat(agent.health().components()).doesNotContainKey("other/uploads");
        await(() -> {
            assertThat(host.get(agent, "/metrics"))
                    .containsPattern("quorumwatch_condition_firing\\{condition=\"upload-failed\".*watched=\"kv\"} 1")
                    .contains("component=\"uploads\"");
            assertThat(host.get(agent, "/runbook/kv"))
                    .containsSubsequence(
                            "<nav",
                            "href=\"#upload-failed\"",
                            "</nav>",
                            "id=\"upload-failed\"",
                            "Its snapshot was not uploaded.");
            assertThat(host.get(agent, "/api/v1/clusters/kv")).contains("its snapshot was not uploaded");
            assertThat(host.get(agent, "/api/v1/clusters/kv/safe-to-restart?member=m1"))
                    .contains("\"safe\"")
                    .doesNotContain("upload");
            assertThat(seen.get().leader()).contains("m1");
            assertThat(seen.get().serves()).isTrue();
            assertThat(seen.get().members())
                    .singleElement()
                    .matches(member -> member.name().equals("m1") && member.responds() && member.serves());
        });

        holds.set(false);

        awaitComponent(agent, "kv/uploads", READY, null);
    }

    @Test
    void watchersComeAndGoWithoutA503AndSurviveAReload() throws Exception {
        try (VirtualVertx time = new VirtualVertx()) {
            VirtualHost virtual = new VirtualHost(time);
            Agent agent = virtual.deploy(virtual.options("kv"));
            virtual.eventually(
                    () -> assertThat(agent.health().status().healthy()).isTrue());
            List<HealthReport> reports = new CopyOnWriteArrayList<>();
            time.vertx()
                    .eventBus()
                    .<HealthReport>localConsumer(Addresses.HEALTH, message -> reports.add(message.body()));

            agent.register("kv", options("upload-failed"), HOLDS);

            virtual.awaitStatus(agent, "kv/upload-failed", AFFECTED, "upload-failed");
            assertThat(reports).isNotEmpty().allMatch(report -> report.status().healthy());

            time.await(agent.reload(virtual.options("kv", "added").load()));
            agent.register("added", options("upload-failed"), FINE);

            virtual.awaitStatus(agent, "added/upload-failed", READY, null);
            virtual.awaitStatus(agent, "kv/upload-failed", AFFECTED, "upload-failed");

            agent.unregister("kv", "upload-failed");

            virtual.eventually(() -> assertThat(agent.health().components()).doesNotContainKey("kv/upload-failed"));
            virtual.eventually(() -> assertThat(agent.openIncidents())
                    .flatMap(incident -> incident.conditions())
                    .noneMatch(condition ->
                            condition.firing() && condition.condition().equals("upload-failed")));
        }
    }

    @Test
    void optionsDecideHealthRestartsAndSeverityAndAWindowSilences(@TempDir Path directory) throws Exception {
        try (VirtualVertx time = new VirtualVertx()) {
            VirtualHost virtual = new VirtualHost(time);
            JsonObject settings = virtual.options("kv", "planned")
                    .setJournalDirectory(directory.resolve("state"))
                    .toJson();
            settings.getJsonObject("http")
                    .put(
                            "write-token-file",
                            Files.writeString(directory.resolve("token"), "0123456789abcdef")
                                    .toString());
            Agent agent = virtual.deploy(new AgentOptions(settings));
            assertThat(virtual.post(
                                    agent,
                                    "/api/v1/maintenance",
                                    "0123456789abcdef",
                                    "{\"clusters\": [\"planned\"], \"for\": \"1h\", \"reason\": \"new bucket\"}")
                            .statusCode())
                    .isEqualTo(201);

            agent.register("planned", options("upload-failed"), HOLDS);
            agent.register(
                    "kv",
                    options("canary-lost")
                            .setSummary("the canary key is gone")
                            .setSeverity(Severity.PAGE)
                            .setOutage(true)
                            .setBlocksRestarts(true),
                    HOLDS);

            assertThat(virtual.awaitStatus(agent, "kv/canary-lost", NOT_READY, "canary-lost")
                            .details())
                    .containsEntry("severity", "page");
            virtual.awaitMessage("the canary key is gone");
            virtual.eventually(() -> assertThat(virtual.get(agent, "/metrics"))
                    .containsPattern("quorumwatch_service_seconds_total\\{state=\"not-serving\"[^}]*} [1-9]"));
            assertThat(time.get(
                            URI.create("http://" + agent.listen() + "/api/v1/clusters/kv/safe-to-restart?member=m1")))
                    .contains("canary");
            virtual.eventually(() -> assertThat(agent.openIncidents())
                    .flatMap(incident -> incident.conditions())
                    .anyMatch(each ->
                            each.condition().equals("upload-failed") && each.heldBackBy() == HeldBackBy.PLANNED_WORK));
            assertThat(virtual.messages()).noneMatch(message -> message.contains("not uploaded"));
        }
    }

    @Test
    void aWatcherThatThrowsOrHangsIsReportedAndAnUndeployedOneIsOnlyUnknown(Vertx vertx) {
        CountDownLatch release = new CountDownLatch(1);
        AtomicInteger blockedCalls = new AtomicInteger();
        Duration timeout = Duration.ofMillis(100);
        Agent agent = new Agent(host.options("kv"));
        agent.register("kv", options("throws"), cluster -> {
            throw new IllegalStateException("secret");
        });
        agent.register(
                "kv",
                options("hangs").setTimeout(timeout),
                cluster -> Promise.<Boolean>promise().future());
        agent.register("kv", options("blocks").setTimeout(timeout), cluster -> {
            blockedCalls.incrementAndGet();
            release.await();
            return Future.succeededFuture(false);
        });
        agent.register("kv", options("undecided"), cluster -> Future.succeededFuture(null));
        agent.register("kv", options("works"), FINE);
        try {
            var unused = vertx.deployVerticle(agent).await();
            String verticle = vertx.deployVerticle(new LagWatcher(agent)).await();
            awaitComponent(agent, "kv/reads-stale", READY, null);
            vertx.undeploy(verticle).await();

            for (String name : List.of("throws", "hangs", "blocks")) {
                awaitComponent(agent, "kv/" + name, AFFECTED, "rule-failed");
            }
            awaitComponent(agent, "kv/reads-stale", AFFECTED, "undetermined");
            awaitComponent(agent, "kv/undecided", AFFECTED, "undetermined");
            awaitComponent(agent, "kv/works", READY, null);
            await(() -> assertThat(agent.health()
                            .components()
                            .get("agent/internal")
                            .details()
                            .get("error")
                            .toString())
                    .contains(
                            "the watcher throws failed with java.lang.IllegalStateException for kv",
                            "the watcher hangs timed out after 100ms",
                            "the watcher blocks timed out")
                    .doesNotContain("reads-stale", "undecided", "secret"));
            host.awaitMessage("the watcher hangs, which timed out after 100ms for kv");
            assertThat(blockedCalls).hasValue(1);
        } finally {
            release.countDown();
        }

        var unused = vertx.deployVerticle(new LagWatcher(agent)).await();

        awaitComponent(agent, "kv/blocks", READY, null);
        awaitComponent(agent, "kv/reads-stale", READY, null);
    }

    @Test
    void aWatcherThatDoesNotFitTheConfigurationFailsTheDeploymentOrItsRegistration(Vertx vertx) {
        Agent early = new Agent(host.options("kv"));
        early.register("kw", options("upload-failed"), FINE);
        assertThatThrownBy(vertx.deployVerticle(early)::await)
                .hasMessage("watcher 'upload-failed': there is no cluster 'kw'; expected one of [kv]");

        Agent agent = new Agent(host.options("kv"));
        agent.register("kv", options("upload-failed"), FINE);
        var unused = vertx.deployVerticle(agent).await();

        assertThatThrownBy(() -> agent.register("kw", options("other"), FINE)).hasMessageContaining("no cluster");
        assertThatThrownBy(() -> agent.register("kv", options("upload-failed"), FINE))
                .hasMessageContaining("already registered");
        for (String taken : List.of("member-down", "member-stopped", "raft-lag-entries")) {
            assertThatThrownBy(() -> agent.register("kv", options(taken), FINE))
                    .hasMessageContaining("already uses this name");
        }
    }

    @Test
    void blockedWatchersDoNotStarveAnother(Vertx vertx) {
        Semaphore mount = new Semaphore(0);
        Agent agent = new Agent(host.options("kv"));
        for (int i = 0; i < 24; i++) {
            agent.register("kv", options("blocked-" + i), cluster -> {
                mount.acquire();
                return Future.succeededFuture(false);
            });
        }
        String deployment = vertx.deployVerticle(agent).await();
        await(() -> assertThat(mount.getQueueLength()).isEqualTo(24));

        agent.register("kv", options("upload-failed"), HOLDS);

        awaitComponent(agent, "kv/upload-failed", AFFECTED, "upload-failed");
        vertx.undeploy(deployment).await();
        await(() -> assertThat(mount.getQueueLength()).isZero());
    }
}
