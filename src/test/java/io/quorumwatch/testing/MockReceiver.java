package io.quorumwatch.testing;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.testing.process.FreePorts;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;

/** A loopback receiver. {@code /slack} and {@code /v2/enqueue} enforce the documented limits of Slack and PagerDuty Events v2. */
public final class MockReceiver {

    public static final String ROUTING_KEY = "0123456789abcdef0123456789abcdef";

    /** A request and the status that it got. */
    public record Request(String uri, MultiMap headers, String body, Instant at, int status) {

        public JsonObject json() {
            return new JsonObject(body);
        }
    }

    private record Response(int status, String body, Map<String, String> headers) {}

    private final List<Request> requests = new CopyOnWriteArrayList<>();
    private final Queue<Response> scripted = new LinkedBlockingQueue<>();
    private final AgentClock clock;
    private final HttpServer server;

    public MockReceiver(Vertx vertx, AgentClock clock, HttpServerOptions options) throws Exception {
        this.clock = clock;
        server = await(vertx.createHttpServer(options)
                .requestHandler(request -> request.bodyHandler(body -> respond(request, body)))
                .listen(FreePorts.takeStable(1).get(0), "127.0.0.1"));
    }

    public int port() {
        return server.actualPort();
    }

    public String url(String path) {
        return "http://127.0.0.1:" + port() + path;
    }

    public List<Request> requests() {
        return requests;
    }

    public void failNext(int status, String body, Map<String, String> headers) {
        scripted.add(new Response(status, body, headers));
    }

    public void stop() throws Exception {
        await(server.close());
    }

    private void respond(HttpServerRequest request, Buffer body) {
        if (request.method().equals(HttpMethod.HEAD) || isListOfAlerts(request)) {
            // The agent reads Alertmanager's clock and its alerts with these, and does without either.
            var unused = request.response().setStatusCode(405).end();
            return;
        }
        Response response = scripted.isEmpty() ? evaluate(request.path(), body) : scripted.remove();
        requests.add(new Request(request.uri(), request.headers(), body.toString(), clock.wall(), response.status));
        request.response().headers().addAll(response.headers);
        var unused = request.response().setStatusCode(response.status).end(response.body);
    }

    private static boolean isListOfAlerts(HttpServerRequest request) {
        return request.method().equals(HttpMethod.GET) && request.path().endsWith("/api/v2/alerts");
    }

    private Response evaluate(String path, Buffer body) {
        boolean slack = path.startsWith("/slack");
        boolean pagerDuty = path.equals("/v2/enqueue");
        if (slack && acceptedWithin(path, 1) >= 1) {
            return new Response(429, "rate_limited", Map.of("Retry-After", "1"));
        }
        if (pagerDuty && acceptedWithin(path, 60) >= 120) {
            return new Response(429, "", Map.of());
        }
        try {
            if (slack) {
                validateMessage(body.toJsonObject());
            } else if (pagerDuty) {
                assertThat(body.length()).isLessThanOrEqualTo(512_000);
                validateEvent(body.toJsonObject());
            }
            return new Response(pagerDuty ? 202 : 200, "ok", Map.of());
        } catch (AssertionError | RuntimeException invalid) {
            return new Response(400, "invalid_payload", Map.of());
        }
    }

    private long acceptedWithin(String path, int seconds) {
        Instant since = clock.wall().minusSeconds(seconds);
        return requests.stream()
                .filter(each -> each.uri.equals(path) && each.status < 300 && each.at.isAfter(since))
                .count();
    }

    private static void validateMessage(JsonObject message) {
        assertThat(message.getString("text")).hasSizeBetween(1, 4000);
        assertThat(message.getJsonArray("blocks")).hasSizeBetween(1, 50);
        for (Object each : message.getJsonArray("blocks")) {
            JsonObject block = (JsonObject) each;
            switch (block.getString("type")) {
                case "header" -> validateText(block.getJsonObject("text"), 150, "plain_text");
                case "section" -> validateText(block.getJsonObject("text"), 3000, "plain_text|mrkdwn");
                case "context" ->
                    assertThat(block.getJsonArray("elements"))
                            .hasSizeBetween(1, 10)
                            .allSatisfy(text -> validateText((JsonObject) text, 3000, "plain_text|mrkdwn"));
                default -> throw new AssertionError("unknown block type");
            }
        }
    }

    private static void validateText(JsonObject text, int limit, String types) {
        assertThat(text.getString("type")).matches(types);
        assertThat(text.getString("text")).hasSizeBetween(1, limit);
    }

    private static void validateEvent(JsonObject event) {
        assertThat(event.getString("routing_key")).hasSize(32);
        assertThat(event.getString("dedup_key")).hasSizeBetween(1, 255);
        assertThat(event.getString("event_action")).isIn("trigger", "acknowledge", "resolve");
        if (event.getString("event_action").equals("trigger")) {
            JsonObject payload = event.getJsonObject("payload");
            assertThat(payload.getString("summary")).hasSizeBetween(1, 1024);
            assertThat(payload.getString("source")).isNotBlank();
            assertThat(payload.getString("severity")).isIn("critical", "error", "warning", "info");
            assertThat(payload.getInstant("timestamp")).isNotNull();
            assertThat(event.getJsonArray("links")).allMatch(link -> ((JsonObject) link).containsKey("href"));
        }
    }
}
