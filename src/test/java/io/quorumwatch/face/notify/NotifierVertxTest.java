package io.quorumwatch.face.notify;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.config.AgentConfig.NotifySettings;
import io.quorumwatch.config.AgentConfig.Webhook;
import io.quorumwatch.desk.journal.Remembered;
import io.quorumwatch.desk.journal.Untold;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.time.SystemClock;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import java.nio.file.Files;
import java.nio.file.Path;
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

class NotifierVertxTest {

    @TempDir
    private Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final BlockingQueue<Request> requests = new LinkedBlockingQueue<>();
    private final BlockingQueue<SortedMap<String, String>> failing = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> accepting = new LinkedBlockingQueue<>();
    private final Set<String> told = ConcurrentHashMap.newKeySet();
    private final BlockingQueue<Untold> kept = new LinkedBlockingQueue<>();
    private final BlockingQueue<HttpServerRequest> held = new LinkedBlockingQueue<>();
    private Notifier notifier = notifier(new NotifySettings(List.of(), List.of()));
    private volatile int status = 200;
    private volatile boolean silent = true;
    private int port;

    private Notifier notifier(NotifySettings settings) {
        return new Notifier(settings, new Heard(), kept::add, new SystemClock());
    }

    /** What a receiver was sent. */
    private record Request(String path, @Nullable String signature, String body) {}

    private final class Heard implements Notifier.Listener {

        @Override
        public void receiverAdded(String receiver) {
            told.add(receiver);
        }

        @Override
        public void receiverRemoved(String receiver) {
            told.remove(receiver);
        }

        @Override
        public void attempted(String receiver, boolean accepted) {
            if (accepted) {
                accepting.add(receiver);
            }
        }

        @Override
        public void failing(SortedMap<String, String> receivers) {
            failing.add(receivers);
        }
    }

    @BeforeEach
    void receiver() throws Exception {
        HttpServer server = vertx.createHttpServer().requestHandler(this::receive);
        port = await(server.listen(0, "127.0.0.1")).actualPort();
    }

    private void receive(HttpServerRequest request) {
        request.body().onSuccess(body -> {
            if (silent && request.path().startsWith("/silent")) {
                return;
            }
            if (request.path().startsWith("/held")) {
                held.add(request);
                return;
            }
            if (request.path().startsWith("/broken")) {
                request.response().setStatusCode(500).end();
                return;
            }
            requests.add(new Request(request.path(), request.getHeader(Signature.HEADER), body.toString()));
            request.response().setStatusCode(status).end();
        });
    }

    @AfterEach
    void closeVertx() throws Exception {
        await(vertx.close());
    }

    private String url(String path) {
        return "http://127.0.0.1:" + port + path;
    }

    private void tells(List<String> alertmanagers, Webhook... webhooks) throws Exception {
        await(vertx.deployVerticle(notifier));
        await(notifier.change(new NotifySettings(alertmanagers, List.of(webhooks))));
    }

    private void happens(Incident incident) {
        vertx.eventBus().publish(Addresses.INCIDENT, incident);
    }

    private Request next() throws InterruptedException {
        return Objects.requireNonNull(requests.poll(Waiting.SECONDS, TimeUnit.SECONDS), "nobody was told");
    }

    @Test
    void anAlertmanagerIsToldUnderItsOwnPath() throws Exception {
        tells(List.of(url("/alerts/")));
        happens(Trouble.opened("kv"));
        assertThat(next()).satisfies(request -> {
            assertThat(request.path()).isEqualTo("/alerts/api/v2/alerts");
            assertThat(request.body()).startsWith("[{").contains("\"watched\":\"kv\"");
        });
    }

    @Test
    void aWebhookWithASecretCanCheckWhoTellsIt() throws Exception {
        Path secret = Files.writeString(directory.resolve("secret"), "Jefe\n");
        tells(List.of(), new Webhook(url("/hook"), secret));
        happens(Trouble.opened("kv"));
        Request request = next();
        assertThat(request.signature()).isEqualTo(Signature.of(request.body(), "Jefe"));
    }

    @Test
    void whatIsRefusedIsToldAgainAndTheReceiverIsFailingMeanwhile() throws Exception {
        status = 503;
        tells(List.of(), new Webhook(url("/hook"), null));
        happens(Trouble.opened("kv"));
        assertThat(failing.poll(Waiting.SECONDS, TimeUnit.SECONDS)).containsEntry("127.0.0.1:" + port, "status 503");
        assertThat(requests).as("one attempt may always fail").hasSize(NotificationSender.FAILURE_THRESHOLD);
        requests.clear();

        status = 200;
        assertThat(next().body()).contains("\"state\":\"opened\"");
        assertThat(failing.poll(Waiting.SECONDS, TimeUnit.SECONDS)).isEmpty();
    }

    private Untold nextKept() throws InterruptedException {
        return Objects.requireNonNull(kept.poll(Waiting.SECONDS, TimeUnit.SECONDS), "nothing was kept");
    }

    @Test
    void onlyWhoMissedTheEndIsToldItByTheNextAgent() throws Exception {
        NotifySettings settings = new NotifySettings(
                List.of(url("/alerts")),
                List.of(new Webhook(url("/silent?token=s3cret"), null), new Webhook(url("/hook"), null)));
        notifier = notifier(settings);
        String first = await(vertx.deployVerticle(notifier));
        happens(Trouble.opened("kv"));
        assertThat(nextKept().receivers()).hasSize(2);
        Incident over = Trouble.opened("kv").closed(Trouble.START.plusSeconds(9));
        happens(over);
        Untold left = nextKept();
        assertThat(left.receivers()).hasSize(1).allSatisfy((receiver, incidents) -> {
            assertThat(receiver).startsWith("127.0.0.1:" + port + "#").doesNotContain("s3cret");
            assertThat(incidents).containsExactly(over.id());
        });
        await(vertx.undeploy(first));
        requests.clear();

        silent = false;
        notifier = notifier(settings);
        await(vertx.deployVerticle(notifier));
        await(notifier.resume(new Remembered(Trouble.START, List.of(), List.of(over), left)));
        assertThat(next()).satisfies(request -> {
            assertThat(request.path()).isEqualTo("/silent");
            assertThat(request.body()).contains("\"state\":\"resolved\"");
        });
        assertThat(nextKept()).isEqualTo(Untold.NOTHING);
        assertThat(requests).isEmpty();
    }

    @Test
    void ofTwoReceiversOnOneServerItIsSaidWhichOneFails() throws Exception {
        tells(List.of(url("/")), new Webhook(url("/broken"), null));
        happens(Trouble.opened("kv"));
        String server = "127.0.0.1:" + port;
        assertThat(accepting.poll(Waiting.SECONDS, TimeUnit.SECONDS)).isEqualTo(server + " (alertmanager)");
        assertThat(failing.poll(Waiting.SECONDS, TimeUnit.SECONDS))
                .containsExactly(Map.entry(server + " (webhook)", "status 500"));

        // With the other one gone there is nobody to tell it from.
        await(notifier.change(new NotifySettings(List.of(), List.of(new Webhook(url("/broken"), null)))));
        assertThat(failing.poll(Waiting.SECONDS, TimeUnit.SECONDS)).containsExactly(Map.entry(server, "status 500"));
        assertThat(told).containsExactly(server);
    }

    @Test
    void aPendingResolutionSurvivesAChangeOfCredentials() throws Exception {
        status = 401;
        tells(List.of(), new Webhook(url("/hook"), null));
        happens(Trouble.opened("kv").closed(Trouble.START.plusSeconds(9)));
        assertThat(next().signature()).isNull();

        Path secret = Files.writeString(directory.resolve("secret"), "corrected");
        await(notifier.change(new NotifySettings(List.of(), List.of(new Webhook(url("/hook"), secret)))));
        Request request = next();
        while (request.signature() == null) {
            request = next();
        }
        assertThat(request.body()).contains("\"state\":\"resolved\"");
    }

    @Test
    void clustersThatTheGateDoesNotHandleAreIgnored() throws Exception {
        notifier.useGate(new FakeGate());
        tells(List.of(), new Webhook(url("/hook"), null));
        happens(Trouble.opened(FakeGate.FOREIGN_CLUSTER));
        happens(Trouble.opened("kv"));
        assertThat(next().body()).contains("\"watched\":\"kv\"");
    }

    @Test
    void oneThatNeverAnswersKeepsNobodyWaiting() throws Exception {
        tells(List.of(), new Webhook(url("/silent"), null), new Webhook(url("/hook"), null));
        happens(Trouble.opened("kv"));
        assertThat(next().path()).isEqualTo("/hook");
        happens(Trouble.opened("lab"));
        assertThat(next().path()).isEqualTo("/hook");
    }

    @Test
    void whoeverIsToldNoMoreIsNotTriedAgain() throws Exception {
        status = 503;
        Webhook stays = new Webhook(url("/hook"), null);
        tells(List.of(), new Webhook(url("/held"), null), stays);
        happens(Trouble.opened("kv"));
        HttpServerRequest last = Objects.requireNonNull(held.poll(Waiting.SECONDS, TimeUnit.SECONDS));
        await(notifier.change(new NotifySettings(List.of(), List.of(stays))));
        await(last.response().setStatusCode(500).end());
        // The pause after a first failure is as long for both, and the other one's second is longer.
        assertThat(List.of(next().path(), next().path(), next().path())).containsOnly("/hook");
        assertThat(held).isEmpty();
    }

    @Test
    void whoeverIsNewIsToldOfWhatIsOpenAndTheOthersAreNotToldAgain() throws Exception {
        Webhook first = new Webhook(url("/first"), null);
        tells(List.of(), first);
        happens(Trouble.opened("kv"));
        happens(Trouble.opened("lab"));
        happens(Trouble.opened("lab").closed(Trouble.START.plusSeconds(9)));
        Request told = next();
        while (!told.body().contains("\"state\":\"resolved\"")) {
            told = next();
        }
        await(notifier.change(new NotifySettings(List.of(), List.of(first, new Webhook(url("/second"), null)))));
        assertThat(next()).satisfies(request -> {
            assertThat(request.path()).isEqualTo("/second");
            assertThat(request.body()).contains("\"watched\":\"kv\"");
        });
        happens(Trouble.opened("kv").closed(Trouble.START.plusSeconds(9)));
        assertThat(List.of(next().path(), next().path())).containsExactlyInAnyOrder("/first", "/second");
    }
}
