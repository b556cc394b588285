package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.custom.WatcherOptions;
import io.quorumwatch.internal.VertxInternals;
import io.quorumwatch.internal.WorkerPools;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An embedded agent beside exhausted worker pools. The member and Slack are mocks. */
@Timeout(Waiting.SECONDS)
@Tag("slow")
class HostWorkersVertxTest {

    /** No pool of the agent has this size. */
    private static final int HOST_THREADS = 3;

    /** With so many, {@code /health} is built on a worker. */
    private static final int WATCHERS = 50;

    private static final List<String> PATHS = List.of(
            "/health", "/health?pretty", "/metrics", "/", "/page/main.js", "/api/v1/clusters/kv", "/runbook/kv");

    private final AtomicReference<ThreadPoolExecutor> hostPool = new AtomicReference<>();
    private final CountDownLatch release = new CountDownLatch(1);
    private final Vertx vertx = VertxInternals.create(
            new VertxOptions().setWorkerPoolSize(HOST_THREADS), options -> null, (threads, size) -> {
                ThreadPoolExecutor pool = (ThreadPoolExecutor) Executors.newFixedThreadPool(size, threads);
                if (size == HOST_THREADS) {
                    hostPool.set(pool);
                }
                return pool;
            });
    private EmbeddingHost host;

    @BeforeEach
    void startMocks() throws Exception {
        host = new EmbeddingHost(vertx);
    }

    @AfterEach
    void close() {
        release.countDown();
        vertx.close().await();
    }

    @Test
    void nothingUsesTheHostsPool(@TempDir Path directory) throws Exception {
        for (int i = 0; i < HOST_THREADS; i++) {
            var unused = vertx.executeBlocking(this::block, false);
        }
        Agent agent = new Agent(host.options("kv").setJournalDirectory(directory.resolve("state")));
        agent.register("kv", options("upload-failed"), cluster -> Future.succeededFuture(true));
        String deployment = deployWithManyComponents(agent);

        JsonObject added = host.cluster("added");
        Path log = Files.createFile(directory.resolve("m1.log"));
        added.getJsonArray("members").getJsonObject(0).put("logs", JsonObject.of("file", log.toString()));
        agent.addCluster(added).await();
        EmbeddingHost.awaitComponent(agent, "added/service", HealthStatus.READY, null);
        host.awaitMessage("its snapshot was not uploaded");
        assertResponds(agent);
        vertx.undeploy(deployment).await();

        assertThat(hostPool.get().getTaskCount())
                .as("only the host's own tasks")
                .isEqualTo(HOST_THREADS);
    }

    @Test
    void responsesDoNotWaitForTheThreadsThatAStalledDiskHolds() throws InterruptedException {
        Agent agent = new Agent(host.options("kv"));
        String unused = deployWithManyComponents(agent);
        int threads = WorkerPools.deployment().getWorkerPoolSize();
        WorkerExecutor disk =
                vertx.createSharedWorkerExecutor(WorkerPools.deployment().getWorkerPoolName());
        CountDownLatch stalled = new CountDownLatch(threads);
        for (int i = 0; i < threads; i++) {
            var unusedTask = disk.executeBlocking(
                    () -> {
                        stalled.countDown();
                        return block();
                    },
                    false);
        }
        stalled.await();

        assertResponds(agent);
    }

    private String deployWithManyComponents(Agent agent) {
        for (int i = 0; i < WATCHERS; i++) {
            agent.register("kv", options("quiet-" + i), cluster -> Future.succeededFuture(false));
        }
        String deployment = vertx.deployVerticle(agent).await();
        EmbeddingHost.awaitComponent(agent, "kv/quiet-0", HealthStatus.READY, null);
        return deployment;
    }

    /** On the agent's own port, and mounted on a server of the host. */
    private void assertResponds(Agent agent) {
        int mounted = vertx.createHttpServer()
                .requestHandler(agent.router())
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        for (String address : List.of(agent.listen(), "127.0.0.1:" + mounted)) {
            for (String path : PATHS) {
                HttpRequest.Builder request = HttpRequest.newBuilder(URI.create("http://" + address + path));
                EmbeddingHost.await(() ->
                        assertThat(host.send(request).statusCode()).as(path).isEqualTo(200));
            }
        }
    }

    private boolean block() throws InterruptedException {
        release.await();
        return true;
    }

    private static WatcherOptions options(String condition) {
        return new WatcherOptions(condition)
                .setSummary("its snapshot was not uploaded")
                .setStep("Upload it.");
    }
}
