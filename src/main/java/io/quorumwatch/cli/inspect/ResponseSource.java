package io.quorumwatch.cli.inspect;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.source.scrape.JsonRequest;
import io.quorumwatch.source.scrape.JsonResponse;
import io.quorumwatch.source.scrape.PageFormat;
import io.quorumwatch.source.scrape.RequestPlan;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Gets the responses to a profile's JSON requests from a member or from files. A failed request does not stop the others. */
final class ResponseSource {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private ResponseSource() {}

    /** Sends the requests concurrently, to where the agent would. Requests that have a response already are left out. */
    static Map<String, JsonResponse> fetch(Profile profile, String url, Map<String, JsonResponse> known) {
        HttpClient client = PageSource.newClient();
        RequestPlan plan = profile.json().plan();
        Map<String, CompletableFuture<JsonResponse>> pending = new HashMap<>();
        for (JsonRequest request : plan.requests()) {
            if (!known.containsKey(request.name())) {
                HttpRequest http = PageSource.request(
                        url,
                        member -> plan.url(member, request, profile.format() != PageFormat.NONE),
                        "application/json",
                        request.body());
                pending.put(request.name(), send(client, http, request));
            }
        }
        Map<String, JsonResponse> responses = new HashMap<>(known);
        pending.forEach((name, response) -> responses.put(name, response.join()));
        return responses;
    }

    private static CompletableFuture<JsonResponse> send(HttpClient client, HttpRequest http, JsonRequest request) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        Consumer<Optional<byte[]>> collect = chunk ->
                chunk.filter(bytes -> body.size() <= JsonRequest.MAX_BODY_BYTES).ifPresent(body::writeBytes);
        return client.sendAsync(http, BodyHandlers.ofByteArrayConsumer(collect))
                .thenApply(response -> response(request, response.statusCode(), body.toByteArray()))
                .completeOnTimeout(
                        JsonResponse.failed(0, ScrapeFailure.TIMEOUT), TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(failure -> JsonResponse.failed(0, reason(failure.getCause())));
    }

    private static ScrapeFailure reason(@Nullable Throwable failure) {
        if (failure instanceof SSLException) {
            return ScrapeFailure.TLS;
        }
        return failure instanceof ConnectException || failure instanceof HttpConnectTimeoutException
                ? ScrapeFailure.UNREACHABLE
                : ScrapeFailure.CLOSED;
    }

    private static JsonResponse response(JsonRequest request, int status, byte[] body) {
        if (!request.statuses().contains(status)) {
            return JsonResponse.failed(
                    status, Objects.requireNonNullElse(ScrapeFailure.ofStatus(status), ScrapeFailure.BAD_STATUS));
        }
        return body.length > JsonRequest.MAX_BODY_BYTES
                ? JsonResponse.failed(status, ScrapeFailure.TOO_LARGE)
                : JsonResponse.of(status, ByteBuffer.wrap(body));
    }

    /** Reads a saved body from a file, or from standard input for {@code -}. It counts as having the request's lowest accepted status. */
    static JsonResponse read(JsonRequest request, String file) {
        try (InputStream in = file.equals("-") ? System.in : Files.newInputStream(Path.of(file))) {
            return response(
                    request, Collections.min(request.statuses()), in.readNBytes(JsonRequest.MAX_BODY_BYTES + 1));
        } catch (IOException | InvalidPathException unreadable) {
            throw CommandFailure.failed(
                    "cannot read " + file + "; expected a file with the response to request " + request.name());
        }
    }
}
