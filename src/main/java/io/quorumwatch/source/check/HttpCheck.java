package io.quorumwatch.source.check;

import io.quorumwatch.bus.ClientCheck.Fault;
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

/** Sends one request. The profile's patterns classify the response, or else its status does. */
record HttpCheck(CheckSpec spec) implements Check {

    private static final int MAX_BYTES = 64 * 1024;
    private static final int SERVER_ERROR = 500;
    private static final List<String> NO_SPACE = List.of("database space exceeded", "no space left on device");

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
                                .recover(cut -> Future.failedFuture("the response is incomplete"))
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
        boolean failed = response.matches(http.failed());
        // The body of a 401 may repeat a credential in a form that would not be recognized.
        String text = response.status() == 401 ? "status 401" : response.text();
        if (response.matches(http.denied())) {
            return CheckResult.of(Fault.ACCESS, text);
        }
        if (accepted && !failed) {
            return response.body().contains(http.expect()) ? CheckResult.PASSED : CheckResult.failed(text);
        }
        if (response.matches(NO_SPACE)) {
            return CheckResult.of(Fault.NO_SPACE, text);
        }
        if (failed) {
            return CheckResult.of(Fault.UNAVAILABLE, text);
        }
        return switch (response.status()) {
            case 401, 403, 407, 429 -> CheckResult.of(Fault.ACCESS, text);
            case 503 -> CheckResult.of(Fault.UNAVAILABLE, text);
            default ->
                response.status() < SERVER_ERROR ? CheckResult.of(Fault.SETTINGS, text) : CheckResult.failed(text);
        };
    }
}
