package io.quorumwatch.web;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.config.server.WebConfig;
import io.quorumwatch.health.Saying;
import io.quorumwatch.testing.OnLoop;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetSocket;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Probes are answered while API requests or idle connections are at their limits. */
class ProbesUnderLoadVertxTest {

    private final BlockingQueue<RoutingContext> received = new LinkedBlockingQueue<>();

    /** A client connection, and everything that it has received once it is closed. */
    private record Client(NetSocket socket, Future<String> closed) {}

    @Test
    void aFullApiQueueRefusesApiRequestsOnlyAndSkipsAbandonedOnes() throws Exception {
        CompletableFuture<JsonObject> body = new CompletableFuture<>();
        AtomicInteger built = new AtomicInteger();
        Semaphore disconnected = new Semaphore(0);
        RouteSet routes = router -> RouteSet.read(router, "/slow", request -> {
            Answer.fromWorker(request, () -> {
                built.incrementAndGet();
                return body.join();
            });
            request.addEndHandler(ended -> request.vertx().runOnContext(next -> disconnected.release()));
            received.add(request);
        });
        try (Site site = Site.open(WebConfig.OPEN, WebLimits.DEFAULT, routes)) {
            site.watching(Concern.LEADER).says(Saying.ok());
            try {
                List<Client> clients = new ArrayList<>();
                for (int count = 0; count < ApiWorker.MAX_PENDING; count++) {
                    clients.add(connect(site, "/slow"));
                    assertThat(next()).isNotNull();
                }

                for (String path : List.of("clusters", "incidents", "blind-spots", "fleet", "history")) {
                    assertThat(site.json("/api/v1/" + path).getString("error"))
                            .as(path)
                            .isEqualTo("too many concurrent API requests");
                }
                for (String path : List.of("/health", "/health/acme", "/livez", "/metrics")) {
                    assertThat(site.get(path).statusCode()).as(path).isEqualTo(200);
                }
                assertThat(site.json("/health/acme/members/a").getString("state"))
                        .isEqualTo("unknown");
                assertThat(await(site.vertx.executeBlocking(() -> "free", false)))
                        .as("the workers of /metrics and of large reports")
                        .isEqualTo("free");

                for (Client client : clients) {
                    await(client.socket().close());
                }
                assertThat(disconnected.tryAcquire(clients.size(), Waiting.SECONDS, TimeUnit.SECONDS))
                        .isTrue();
            } finally {
                body.complete(new JsonObject());
            }
            Eventually.passes(
                    "the queue drains",
                    Waiting.LIMIT,
                    () -> assertThat(site.get("/api/v1/incidents").statusCode()).isEqualTo(200));
            assertThat(built.get()).as("only those that had begun").isBetween(1, 2);
        }
    }

    @Test
    void atTheLimitAProbeReplacesAnIdleConnectionThenABusyOneButNoSubscriber() throws Exception {
        WebLimits three = new WebLimits(Duration.ofMinutes(10), 4096, 8192, 3, 1, 10, 65_536);
        try (Site site = Site.open(WebConfig.OPEN, three, router -> RouteSet.read(router, "/held", received::add))) {
            RawSubscriber subscriber = RawSubscriber.of(site, Addresses.members("acme"));
            Client oldest = connect(site, "/held");
            assertThat(next()).isNotNull();
            Client idle = connect(site, "");

            Client newer = connect(site, "/held");
            RoutingContext held = next();
            assertThat(await(idle.closed())).isEmpty();
            assertThat(oldest.closed().isComplete()).isFalse();

            assertThat(site.get("/livez").statusCode()).isEqualTo(200);
            assertThat(await(oldest.closed())).isEmpty();
            await(held.response().end("done"));
            assertThat(await(newer.closed())).endsWith("done");
            site.vertx.eventBus().publish(Addresses.members("acme"), JsonObject.of("watched", "still subscribed"));
            subscriber.awaitText("still subscribed");
            await(subscriber.socket.close());
        }
    }

    private RoutingContext next() throws InterruptedException {
        return Objects.requireNonNull(received.poll(Waiting.SECONDS, TimeUnit.SECONDS), "no request arrived");
    }

    /** Sends nothing if the path is empty. */
    private static Client connect(Site site, String path) throws Exception {
        return await(OnLoop.ask(
                site.vertx,
                () -> site.net.connect(site.port(), "127.0.0.1").map(socket -> {
                    StringBuilder text = new StringBuilder();
                    Promise<String> closed = Promise.promise();
                    socket.handler(text::append).closeHandler(end -> closed.complete(text.toString()));
                    if (!path.isEmpty()) {
                        var unused = socket.write("GET " + path + " HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n");
                    }
                    return new Client(socket, closed.future());
                })));
    }
}
