package io.quorumwatch;

import static io.quorumwatch.EmbeddingHost.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.subscriber.ClusterSubscription;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.HttpProbe;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/** What an embedding application easily gets wrong. */
@Timeout(Waiting.SECONDS)
@ExtendWith(VertxExtension.class)
@Isolated("reads the log of the process")
class EmbeddingMistakesVertxTest {

    private final Logger logger = (Logger) LoggerFactory.getLogger("io.quorumwatch.health.VerdictAddresses");
    private final Logger subscriptions = (Logger) LoggerFactory.getLogger(ClusterSubscription.class);
    private final List<String> logged = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            String cause = event.getThrowableProxy() == null
                    ? ""
                    : event.getThrowableProxy().getMessage();
            logged.add(event.getMessage() + event.getKeyValuePairs() + cause);
        }
    };

    private EmbeddingHost host;

    @BeforeEach
    void start(Vertx vertx) throws Exception {
        host = new EmbeddingHost(vertx);
        appender.start();
        logger.addAppender(appender);
        subscriptions.addAppender(appender);
    }

    @AfterEach
    void detach() {
        logger.detachAppender(appender);
        subscriptions.detachAppender(appender);
    }

    private static void publishTwice(Vertx vertx, String address, String cluster, Concern concern, String condition) {
        Instant now = Instant.now();
        Verdict verdict = new Verdict(
                cluster,
                concern,
                condition,
                null,
                VerdictState.FIRING,
                VerdictState.OK,
                Severity.WARNING,
                now,
                now,
                condition,
                Map.of());
        vertx.eventBus().publish(Addresses.verdict(address), verdict).publish(Addresses.verdict(address), verdict);
    }

    @Test
    void aVerdictWithoutInterceptionIsLoggedOnce(Vertx vertx) {
        Agent agent = new Agent(host.options("kv"));
        var unused = vertx.deployVerticle(agent).await();
        await(() -> assertThat(agent.health().status().healthy()).isTrue());

        publishTwice(vertx, "kv", "kv", Concern.MEMBER, "first");
        publishTwice(vertx, "kv", "kv", Concern.MEMBER, "second");

        await(() -> assertThat(logged).anyMatch(line -> line.contains("second")));
        assertThat(logged)
                .hasSize(2)
                .allSatisfy(line -> assertThat(line).contains("verdict_ignored", "Agent.register"));
    }

    @Test
    void anInterceptedVerdictCountsOrIsLoggedOnceWithTheReason(Vertx vertx) {
        Agent agent = new Agent(host.options("kv").setInterceptEventBus(true));
        var unused = vertx.deployVerticle(agent).await();

        publishTwice(vertx, "kw", "kw", Concern.MEMBER, "own");
        publishTwice(vertx, "kw", "kv", Concern.MEMBER, "own");
        publishTwice(vertx, "kv", "kv", Concern.ROUND, "own-round");
        publishTwice(vertx, "kv", "kv", Concern.MEMBER, "own");

        await(() -> assertThat(agent.health().components().get("kv/member").reason())
                .isEqualTo("own"));
        assertThat(logged)
                .satisfiesExactly(
                        line -> assertThat(line).contains("does not monitor this cluster"),
                        line -> assertThat(line).contains("instead of quorumwatch.verdict.kv"),
                        line -> assertThat(line).contains("no component for the concern round"));
    }

    @Test
    void aMountedRouterRedirectsItsPathWithoutASlash(Vertx vertx) {
        Agent agent = new Agent(host.options("kv"));
        var unused = vertx.deployVerticle(agent).await();
        Router router = Router.router(vertx);
        router.route("/ops/qw/*").subRouter(agent.router());
        int port = vertx.createHttpServer()
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        URI bare = URI.create("http://127.0.0.1:" + port + "/ops/qw?a=b");

        HttpResponse<String> response = host.send(HttpRequest.newBuilder(bare));

        assertThat(response.statusCode()).isEqualTo(307);
        URI target = bare.resolve(response.headers().firstValue("location").orElseThrow());
        assertThat(target).hasPath("/ops/qw/").hasQuery("a=b");
        assertThat(host.send(HttpRequest.newBuilder(target)).statusCode()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"true, field service is missing", "false, the reply is not a JsonObject"})
    void anUnreadableReplyIsLoggedOnce(boolean isJson, String error, Vertx vertx) {
        AtomicInteger requests = new AtomicInteger();
        vertx.eventBus().consumer(Addresses.CLUSTER_REQUEST, request -> {
            request.reply(isJson ? new JsonObject() : "serving");
            if (requests.incrementAndGet() < 3) {
                vertx.eventBus().publish(Addresses.HEALTH, "changed");
            }
        });
        ClusterSubscription.open(vertx, "kv", report -> {});

        await(() -> assertThat(requests).hasValueGreaterThan(2));
        assertThat(logged).singleElement().asString().contains("cluster_reply_unreadable", "kv", error);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/ops/qw", ""})
    void aRouterFromBeforeTheDeploymentServesAfterIt(String path, Vertx vertx) throws Exception {
        Agent agent = new Agent(new AgentOptions());
        Router router = path.isEmpty() ? agent.router() : Router.router(vertx);
        if (!path.isEmpty()) {
            router.route(path + "/*").subRouter(agent.router());
        }
        int port = vertx.createHttpServer()
                .requestHandler(router)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        HttpProbe http = new HttpProbe(URI.create("http://127.0.0.1:" + port));
        assertThat(http.get(path + "/health").status()).isEqualTo(503);

        vertx.deployVerticle(agent).await();
        assertThat(http.get(path + "/api/v1/clusters").status()).isEqualTo(200);
        assertThat(http.get(path + "/").body()).contains("<html");
        assertThat(http.get(path + "/absent").status()).isEqualTo(404);
    }

    @Test
    void aDurationIsValidatedLikeItsText() throws Exception {
        JsonObject cluster =
                AgentOptions.cluster("kv", "etcd", "127.0.0.1:1").put("poll-every", Duration.ofMillis(2500));
        AgentOptions options = new AgentOptions(JsonObject.of("clusters", List.of(cluster)));
        assertThat(options.load().clusters().get(0).pollEvery()).hasMillis(2500);

        cluster.put("poll-every", Duration.ofSeconds(-3));
        assertThatThrownBy(() -> new AgentOptions().addCluster(cluster).load())
                .hasMessageContainingAll("poll-every", "-3s");
    }
}
