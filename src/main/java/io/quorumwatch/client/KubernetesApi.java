package io.quorumwatch.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.config.discovery.KubernetesConfig;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.parsetools.RecordParser;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reads from a Kubernetes API server. Credentials are loaded for each request, because service account tokens are rotated. */
public final class KubernetesApi implements KubernetesObjects {

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** A quiet watch and a dead connection look the same, so the server is asked to end each watch after this time. */
    private static final Duration WATCH_LENGTH = Duration.ofSeconds(30);

    private static final int MAX_RESPONSE_BYTES = 16 << 20;
    private static final int MAX_EVENT_BYTES = 2 << 20;
    private static final int MAX_WAITING = 64;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Vertx vertx;
    private final KubernetesConfig config;
    private final HttpClientAgent client;

    public KubernetesApi(Vertx vertx, KubernetesConfig config) {
        this.vertx = vertx;
        this.config = config;
        client = vertx.createHttpClient(
                new HttpClientOptions()
                        .setConnectTimeout((int) TIMEOUT.toMillis())
                        .setMetricsName("kubernetes"),
                new PoolOptions().setMaxWaitQueueSize(MAX_WAITING));
    }

    @Override
    public Future<JsonNode> pods() {
        return request(podsPath(), TIMEOUT, this::json);
    }

    @Override
    public Future<JsonNode> find(String path) {
        return request(
                path,
                TIMEOUT,
                response -> response.statusCode() == 404 ? Future.succeededFuture(JSON.missingNode()) : json(response));
    }

    /** Passes on each event of the selected pods after a resource version, until the server ends the watch. */
    public Future<Void> watchPods(String version, Consumer<JsonNode> events) {
        String path = podsPath() + "&watch=true&allowWatchBookmarks=true&timeoutSeconds=" + WATCH_LENGTH.toSeconds()
                + "&resourceVersion=" + URLEncoder.encode(version, StandardCharsets.UTF_8);
        return request(path, WATCH_LENGTH.plus(TIMEOUT), response -> {
            if (response.statusCode() != 200) {
                return json(response).mapEmpty();
            }
            RecordParser lines = RecordParser.newDelimited("\n", line -> events.accept(parse(line)))
                    .maxRecordSize(MAX_EVENT_BYTES);
            return stream(response, lines);
        });
    }

    public Future<Void> close() {
        return client.close();
    }

    private String podsPath() {
        return "/api/v1/namespaces/" + config.namespace() + "/pods?labelSelector="
                + URLEncoder.encode(config.selector(), StandardCharsets.UTF_8);
    }

    private <T> Future<T> request(String path, Duration timeout, Function<HttpClientResponse, Future<T>> reader) {
        return vertx.executeBlocking(() -> Kubeconfig.load(config, System.getenv()), false)
                .timeout(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .compose(server -> client.request(new RequestOptions(server)
                                .setURI(server.getURI() + path)
                                .setConnectTimeout(TIMEOUT.toMillis()))
                        .recover(failure -> Future.failedFuture(
                                new IOException(Failure.classify(failure).message(), failure))))
                .compose(request -> request.exceptionHandler(ignored -> {})
                        .send()
                        .compose(reader)
                        .timeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                        .onFailure(failure -> {
                            var unused = request.reset();
                        }));
    }

    private Future<JsonNode> json(HttpClientResponse response) {
        return BoundedBody.read(response, MAX_RESPONSE_BYTES)
                .compose(body -> body.truncated()
                        ? Future.<JsonNode>failedFuture(new IllegalStateException(
                                "the response is larger than " + (MAX_RESPONSE_BYTES >> 20) + " MiB"))
                        : vertx.executeBlocking(() -> parse(body.bytes()), false))
                .compose(json -> response.statusCode() == 200 && json.has("metadata")
                        ? Future.succeededFuture(json)
                        : Future.failedFuture(failure(response.statusCode(), json)));
    }

    private static IOException failure(int status, JsonNode body) {
        String message = "status " + status + ": " + body.path("message").asText("not a Kubernetes object");
        return status == 403 ? new Forbidden(message) : new IOException(message);
    }

    private static Future<Void> stream(HttpClientResponse response, Handler<Buffer> chunks) {
        Promise<Void> ended = Promise.promise();
        response.exceptionHandler(ended::tryFail).endHandler(ended::tryComplete).handler(chunk -> {
            try {
                chunks.handle(chunk);
            } catch (IllegalStateException unusable) {
                ended.tryFail(unusable);
            }
        });
        return ended.future();
    }

    private static JsonNode parse(Buffer json) {
        try {
            return JSON.readTree(json.getBytes());
        } catch (IOException invalid) {
            return JSON.missingNode();
        }
    }
}
