package io.quorumwatch.source.check;

import io.quorumwatch.client.Endpoint;
import io.quorumwatch.client.ErrorBody;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends one request. Unless the profile says otherwise, a 5xx status would stop any client, and a 3xx or 4xx status only the agent. */
record HttpCheck(CheckSpec spec) implements Check {

    private static final int MAX_BYTES = 64 * 1024;
    private static final int SERVER_ERROR = 500;

    record Response(int status, String body, @Nullable String explanation) {
        boolean matches(List<String> patterns) {
            return patterns.stream()
                    .anyMatch(
                            each -> each.matches("\\d{3}") ? each.equals(String.valueOf(status)) : body.contains(each));
        }

        String text() {
            return "status " + status + (explanation == null ? "" : ": " + explanation);
        }
    }

    @Override
    public Future<CheckResult> run(CheckRun run) {
        return send(run, null).map(this::result);
    }

    Future<Response> send(CheckRun run, @Nullable String token) {
        String body = spec.http().body();
        return send(
                run,
                spec.http().method(),
                run.endpoint().path(),
                body == null ? null : Checker.expand(body, run.member(), run.parameters()),
                token);
    }

    /** Keeps only the start of the body. A token replaces the configured authorization, and an empty one removes it. */
    static Future<Response> send(
            CheckRun run, String method, String path, @Nullable String body, @Nullable String token) {
        Endpoint endpoint = run.endpoint();
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.valueOf(method))
                .putHeader(HttpHeaders.USER_AGENT, run.shared().userAgent());
        return run.shared().requests().open(endpoint, options).compose((HttpClientRequest request) -> {
            run.onEnd(request.connection()::close);
            run.shared().onConnect().accept(request.connection());
            request.setURI(endpoint.requestTarget(path));
            if ("".equals(token)) {
                request.headers().remove(HttpHeaders.AUTHORIZATION);
            } else if (token != null) {
                request.putHeader(HttpHeaders.AUTHORIZATION, token);
            }
            return (body == null
                            ? request.send()
                            : request.putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                                    .send(body))
                    .compose(response -> {
                        Buffer start = Buffer.buffer();
                        response.exceptionHandler(ignored -> {})
                                .handler(chunk -> start.appendBuffer(
                                        chunk, 0, Math.min(chunk.length(), MAX_BYTES - start.length())));
                        return response.end()
                                .map(ended -> new Response(
                                        response.statusCode(),
                                        start.toString(),
                                        ErrorBody.explanation(
                                                ByteBuffer.wrap(start.getBytes()),
                                                text -> endpoint.scrub(text, request.headers()))));
                    });
        });
    }

    CheckResult result(Response response) {
        CheckSpec.Http http = spec.http();
        if (response.matches(http.skipped())) {
            return CheckResult.SKIPPED;
        }
        boolean accepted = response.matches(http.statuses());
        if (response.matches(http.denied())
                || !(accepted || response.matches(http.failed()) || response.status() >= SERVER_ERROR)) {
            // The body of a 401 may repeat a credential in a form that would not be recognized.
            return CheckResult.denied(response.status() == 401 ? "status 401" : response.text());
        }
        return accepted && !response.matches(http.failed()) && response.body().contains(http.expect())
                ? CheckResult.PASSED
                : CheckResult.failed(response.text());
    }
}
