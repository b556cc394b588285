package io.quorumwatch.notify;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.Agents;
import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.incident.journal.Remembered;
import io.quorumwatch.incident.journal.Untold;
import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.notify.agent.AgentHealth;
import io.quorumwatch.notify.agent.DeliveryListener;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The verticle with real HTTP, timers and files. */
class NotifierVertxTest {

    @TempDir
    private Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final BlockingQueue<Request> requests = new LinkedBlockingQueue<>();
    private final BlockingQueue<SortedMap<String, String>> failing = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> storeErrors = new LinkedBlockingQueue<>();
    private final Set<String> names = ConcurrentHashMap.newKeySet();

    private Notifier notifier;
    private volatile int status = 200;
    private volatile boolean silent = true;
    private int port;

    private record Request(String path, @Nullable String signature, String body) {}

    private final class Surroundings implements DeliveryListener, AgentHealth {

        @Override
        public void receiverAdded(String receiver) {
            names.add(receiver);
        }

        @Override
        public void receiverRemoved(String receiver) {
            names.remove(receiver);
        }

        @Override
        public void attempted(String receiver, boolean accepted) {}

        @Override
        public void failing(SortedMap<String, String> receivers) {
            failing.add(receivers);
        }

        @Override
        public void storeFailing(@Nullable String error) {
            storeErrors.add(String.valueOf(error));
        }

        @Override
        public boolean serves(String cluster) {
            return true;
        }

        @Override
        public @Nullable String journalError() {
            return null;
        }

        @Override
        public boolean isMonitoring() {
            return true;
        }
    }

    @BeforeEach
    void listen() throws Exception {
        port = await(vertx.createHttpServer()
                        .requestHandler(request -> request.bodyHandler(body -> receive(request, body.toString())))
                        .listen(0, "127.0.0.1"))
                .actualPort();
    }

    private void receive(HttpServerRequest request, String body) {
        if (request.path().startsWith("/broken")) {
            var unused = request.response().setStatusCode(500).end();
        } else if (!silent || !request.path().startsWith("/silent")) {
            int response = status;
            requests.add(new Request(request.path(), request.getHeader(Signature.HEADER), body));
            var unused = request.response().setStatusCode(response).end();
        }
    }

    @AfterEach
    void close() throws Exception {
        await(vertx.close());
    }

    private AgentConfig config(String notify) throws Exception {
        return Agents.loadConfig(Files.writeString(
                directory.resolve("config.yaml"),
                """
                agent: {journal-directory: JOURNAL}
                clusters: [{name: kv, profile: etcd, members: ["m0.invalid:2379"]}]
                notify:\s""".replace("JOURNAL", directory.resolve("journal").toString())
                        + notify.replace("URL", "http://127.0.0.1:" + port)));
    }

    @CanIgnoreReturnValue
    private String start(String notify) throws Exception {
        Surroundings surroundings = new Surroundings();
        notifier = new Notifier(
                config(notify),
                StateDirectories.of(directory.resolve("journal")),
                surroundings,
                surroundings,
                new SystemClock());
        String id = await(vertx.deployVerticle(notifier));
        await(notifier.resume(new Remembered(Instant.now(), List.of(), List.of(), Untold.NOTHING)));
        notifier.watch(List.of());
        return id;
    }

    private void publish(Incident incident) {
        vertx.eventBus().publish(Addresses.INCIDENT, incident);
    }

    private static Incident resolved(String cluster) {
        return Trouble.paging(cluster).resolvedAs(Resolution.RECOVERED, Instant.now());
    }

    private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        return Objects.requireNonNull(queue.poll(Waiting.SECONDS, TimeUnit.SECONDS), "nothing arrived");
    }

    @Test
    void postsToAlertmanagersApiPath() throws Exception {
        start("{alertmanagers: URL/alerts/}");
        publish(Trouble.paging("kv"));

        assertThat(next(requests)).satisfies(request -> {
            assertThat(request.path()).isEqualTo("/alerts/api/v2/alerts");
            assertThat(request.body()).startsWith("[{").contains("\"watched\":\"kv\"");
        });
    }

    @Test
    void callsTheHeartbeatUrl() throws Exception {
        start("{heartbeat: URL/ping}");

        assertThat(next(requests)).satisfies(request -> {
            assertThat(request.path()).isEqualTo("/ping");
            assertThat(request.body()).contains("\"kind\":\"heartbeat\"");
        });
    }

    @Test
    void theNextRunSendsOnlyWhatWasNotDeliveredAndAHangingReceiverDelaysNoOther() throws Exception {
        String notify = "{webhooks: [\"URL/silent?token=s3cret\", URL/hook]}";
        String first = start(notify);
        publish(Trouble.paging("kv"));
        assertThat(next(requests).path()).isEqualTo("/hook");
        publish(resolved("kv"));
        assertThat(next(requests).path()).isEqualTo("/hook");
        await(vertx.undeploy(first));
        assertThat(directory.resolve("journal").resolve(DeliveryFile.NAME))
                .content()
                .doesNotContain("s3cret");

        silent = false;
        start(notify);
        assertThat(next(requests)).satisfies(request -> {
            assertThat(request.path()).isEqualTo("/silent");
            assertThat(request.body()).contains("\"state\":\"resolved\"");
        });
        publish(Trouble.paging("lab"));
        assertThat(List.of(next(requests), next(requests)))
                .allMatch(each -> each.body().contains("lab-1"));
    }

    @Test
    void pagesAlthoughItsStateCannotBeWritten() throws Exception {
        Files.writeString(directory.resolve("journal"), "not a directory");
        start("{webhooks: URL/hook}");
        publish(Trouble.paging("kv"));
        assertThat(next(requests).body()).contains("\"state\":\"opened\"");
        assertThat(next(storeErrors)).contains("journal");

        Files.delete(directory.resolve("journal"));
        assertThat(next(storeErrors)).isEqualTo("null");
        assertThat(directory.resolve("journal").resolve(DeliveryFile.NAME))
                .content()
                .contains("kv-1");
    }

    @Test
    void namesTheFailingOneOfTwoReceiversOnAServer() throws Exception {
        start("{alertmanagers: URL, webhooks: URL/broken}");
        publish(Trouble.paging("kv"));
        String server = "127.0.0.1:" + port;
        assertThat(next(failing)).containsExactly(Map.entry(server + " (webhook)", "status 500"));

        await(notifier.change(config("{webhooks: URL/broken}").notification()));
        assertThat(next(failing)).containsExactly(Map.entry(server, "status 500"));
        assertThat(names).containsExactly(server);
    }

    @Test
    void aPendingResolutionSurvivesAChangeOfCredentialsAndIsSigned() throws Exception {
        status = 401;
        start("{webhooks: URL/hook}");
        publish(Trouble.paging("kv"));
        assertThat(next(requests).signature()).isNull();
        publish(resolved("kv"));

        Files.writeString(directory.resolve("secret"), "corrected\n");
        await(notifier.change(
                config("{webhooks: {url: URL/hook, secret-file: secret}}").notification()));

        Request request = next(requests);
        while (request.signature() == null) {
            request = next(requests);
        }
        assertThat(request.body()).contains("\"state\":\"resolved\"");
        assertThat(request.signature()).isEqualTo(Signature.of(request.body(), "corrected"));
    }
}
