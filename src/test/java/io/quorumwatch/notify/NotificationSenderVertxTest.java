package io.quorumwatch.notify;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.config.access.Secret;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.VirtualTime;
import io.quorumwatch.notify.NotificationSender.Outcome;
import io.quorumwatch.notify.agent.DeliveryGate;
import io.quorumwatch.testing.MockReceiver;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Delivers to mock receivers over HTTP, in virtual time. */
@Tag("slow")
class NotificationSenderVertxTest {

    private final Vertx vertx = Vertx.vertx();
    private final Context context = vertx.getOrCreateContext();
    private final VirtualTime time = new VirtualTime();
    private volatile boolean current = true;
    private final DeliveryGate gate = new DeliveryGate() {
        @Override
        public boolean isCurrent() {
            return current;
        }
    };
    private final BlockingQueue<Outcome> outcomes = new LinkedBlockingQueue<>();

    @TempDir
    private Path directory;

    private MockReceiver mock;
    private NotificationSender sender;
    private Path keyFile;
    private Path urlFile;

    private void start(Kind kind) throws Exception {
        mock = new MockReceiver(vertx, time, new HttpServerOptions());
        String url = mock.url(kind == Kind.PAGERDUTY ? "/v2/enqueue" : "/" + kind.key());
        keyFile = Files.writeString(directory.resolve("key"), MockReceiver.ROUTING_KEY + "\r\n");
        urlFile = Files.writeString(directory.resolve("url"), url);
        Receiver receiver = ReceiverFactory.create(
                "r", new ReceiverConfig(kind, url, urlFile, Access.PLAIN, new Secret.InFile(keyFile), "info"));
        sender = new NotificationSender(
                receiver,
                new ReceiverClient(vertx, time),
                new DeliveryContext(
                        "a0",
                        gate,
                        DeliveryStore.NONE,
                        new Simulation(1).agent(),
                        (alias, cluster) -> Trouble.context(cluster),
                        new CommonCauses(new OpenIncidents()),
                        time),
                time,
                (unused, outcome) -> outcomes.add(outcome));
    }

    @AfterEach
    void close() throws Exception {
        await(vertx.close());
    }

    private void run(Runnable action) throws Exception {
        await(OnContext.run(context, () -> {
            action.run();
            sender.wake();
            time.advance(Duration.ofMillis(10));
            return Future.succeededFuture();
        }));
    }

    private void publish(Incident... incidents) throws Exception {
        run(() -> Stream.of(incidents)
                .forEach(each -> sender.reconciler().update(each, Trouble.context(each.watched()), 0)));
    }

    private void expect(Outcome outcome) throws Exception {
        assertThat(outcomes.poll(Waiting.SECONDS, TimeUnit.SECONDS)).isEqualTo(outcome);
    }

    /** Advances to the end of the sender's pause and returns its length. */
    private Duration skipPause() throws Exception {
        return await(OnContext.run(context, () -> {
            Instant start = time.wall();
            while (time.timers() > 0) {
                time.advance(Duration.ofMillis(100));
            }
            return Future.succeededFuture(Duration.between(start, time.wall()));
        }));
    }

    @ParameterizedTest
    @CsvSource({"SLACK, 5", "PAGERDUTY, 125"})
    void staysWithinTheRateLimit(Kind kind, int clusters) throws Exception {
        start(kind);
        publish(IntStream.range(0, clusters)
                .mapToObj(i -> Trouble.paging("kv" + i))
                .toArray(Incident[]::new));
        expect(Outcome.DELIVERED);
        for (int i = 1; i < clusters; i++) {
            assertThat(skipPause()).isLessThanOrEqualTo(Duration.ofSeconds(1));
            expect(Outcome.DELIVERED);
        }
        assertThat(mock.requests()).hasSize(clusters);
    }

    @ParameterizedTest
    @CsvSource({
        "SLACK, 429, 45, 45",
        "SLACK, 429, 999999, 600",
        "SLACK, 500, , 1",
        "PAGERDUTY, 429, , 30",
        "PAGERDUTY, 429, soon, 30",
        "PAGERDUTY, 503, , 1",
        "WEBHOOK, 401, , 1",
        "ALERTMANAGER, 503, 'Thu, 01 Jan 2026 00:00:20 GMT', 20"
    })
    void retriesAfterTheRequiredDelay(Kind kind, int status, String retryAfter, int seconds) throws Exception {
        start(kind);
        mock.failNext(status, "", retryAfter == null ? Map.of() : Map.of("Retry-After", retryAfter));
        publish(Trouble.paging("kv"));
        expect(Outcome.FAILED);

        assertThat(skipPause()).hasSeconds(seconds);
        expect(Outcome.DELIVERED);
    }

    @Test
    void retriesARejectedPageOnlyAfterTheKeyIsCorrected() throws Exception {
        start(Kind.PAGERDUTY);
        Files.writeString(keyFile, "too-short");
        publish(Trouble.paging("kv"));
        expect(Outcome.FAILED);
        run(() -> time.advance(NotificationSender.PROBE_INTERVAL));
        expect(Outcome.PROBED);
        assertThat(sender.failure()).isEqualTo("status 400 (check the routing key)");
        assertThat(mock.requests()).hasSize(1);

        Files.writeString(keyFile, MockReceiver.ROUTING_KEY);
        run(() -> time.advance(NotificationSender.PROBE_INTERVAL));
        expect(Outcome.DELIVERED);
        assertThat(sender.failure()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"400, invalid_payload", "403, action_prohibited", "404, no_service", "410, channel_is_archived"})
    void aRejectedSlackMessageDoesNotBlockOthers(int status, String code) throws Exception {
        start(Kind.SLACK);
        mock.failNext(status, code, Map.of());
        publish(Trouble.paging("kv"), Trouble.paging("lab"));
        expect(Outcome.FAILED);
        assertThat(sender.failure()).isEqualTo("status " + status + " (" + code + ")");

        assertThat(skipPause()).hasSeconds(1);
        expect(Outcome.DELIVERED);
        assertThat(mock.requests().get(1).body()).contains("Firing (page): lab");
    }

    @Test
    void readsRotatedFilesForEachAttempt() throws Exception {
        start(Kind.WEBHOOK);
        Files.writeString(keyFile, "");
        publish(Trouble.paging("kv"));
        expect(Outcome.FAILED);

        Files.writeString(keyFile, "rotated\n");
        Files.writeString(urlFile, mock.url("/moved"));
        assertThat(skipPause()).hasSeconds(1);
        expect(Outcome.DELIVERED);
        assertThat(mock.requests()).singleElement().satisfies(request -> {
            assertThat(request.uri()).isEqualTo("/moved");
            assertThat(request.headers().get(Signature.HEADER)).isEqualTo(Signature.of(request.body(), "rotated"));
        });
    }

    @Test
    void probesAnIdleReceiverWithoutSendingRequests() throws Exception {
        start(Kind.WEBHOOK);
        run(() -> {});
        expect(Outcome.PROBED);
        mock.stop();
        for (int i = 0; i < NotificationSender.FAILURE_THRESHOLD; i++) {
            assertThat(sender.failure()).isNull();
            run(() -> time.advance(NotificationSender.PROBE_INTERVAL));
            expect(Outcome.PROBED);
        }
        assertThat(sender.failure()).contains("refused");
        assertThat(mock.requests()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = "EMAIL", mode = EnumSource.Mode.EXCLUDE)
    void sendsNothingWhileTheAgentIsOutOfDate(Kind kind) throws Exception {
        start(kind);
        current = false;
        publish(Trouble.paging("kv"));
        assertThat(mock.requests()).isEmpty();
        run(() -> current = true);

        expect(Outcome.DELIVERED);
        assertThat(mock.requests().get(0).body()).contains("quorum-lost");
    }

    @ParameterizedTest
    @EnumSource(names = {"SLACK", "PAGERDUTY"})
    void truncatesOversizedText(Kind kind) throws Exception {
        start(kind);
        publish(quoting("&😀\"".repeat(100_000)));

        expect(Outcome.DELIVERED);
        assertThat(mock.requests().get(0).json().encode())
                .contains("(truncated)")
                .doesNotContain("\uFFFD");
    }

    @Test
    void memberTextIsNeverSlackMarkup() throws Exception {
        start(Kind.SLACK);
        publish(quoting("<!channel> <https://other.test|click>\u001b *bold*"));
        expect(Outcome.DELIVERED);

        JsonObject message = mock.requests().get(0).json();
        assertThat(message.getString("text")).contains("&lt;!channel&gt;").doesNotContain("<", "\u001b");
        assertThat(message.getBoolean("mrkdwn")).isFalse();
        assertThat(message.mapTo(JsonNode.class).path("blocks"))
                .filteredOn(block -> block.toString().contains("<!channel>"))
                .isNotEmpty()
                .allMatch(block -> block.at("/text/type").asText().equals("plain_text"));
    }

    private static Incident quoting(String text) {
        return new Incident(
                "kv",
                "kv-1",
                IncidentState.OPENED,
                Trouble.START,
                Trouble.START,
                null,
                Severity.PAGE,
                List.of(new IncidentCondition("member-down", text, Severity.PAGE, Trouble.START, true, null)),
                List.of(new RankedCause(
                        "unknown", Likelihood.VERY_LIKELY, List.of(text), List.of(text), List.of(), List.of(), text)));
    }
}
