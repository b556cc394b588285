package io.quorumwatch.source.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumwatch.bus.ClientCheck.Fault;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.client.ErrorBody;
import io.quorumwatch.source.scrape.probe.ProbeResult.Response;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import java.util.List;

/** Sends one request. The profile's patterns classify the response, or else its status does. */
final class HttpCheck implements Check {

    private static final int SERVER_ERROR = 500;
    private static final List<String> NO_SPACE = List.of("database space exceeded", "no space left on device");

    /** Consul's limit for writes responds with a plain 503, as a proxy would. */
    private static final List<String> RATE_LIMITED = List.of("rate limit exceeded");

    private final CheckSpec.Http http;
    private final HttpSession session;

    HttpCheck(CheckSpec.Http http) {
        this.http = http;
        session = new HttpSession(http.login().isEmpty() ? null : new TokenLogin(http.login(), http.loginAfter()));
    }

    /** A pattern is a status or a part of the body. */
    static boolean matches(Response response, List<String> patterns) {
        return patterns.stream()
                .anyMatch(each -> each.matches("\\d{3}")
                        ? each.equals(String.valueOf(response.status()))
                        : response.body().contains(each));
    }

    @Override
    public Future<CheckResult> run(CheckRun run) {
        Endpoint endpoint = run.endpoint();
        String path = Checker.expand(http.path(), run.member(), run.parameters());
        String body = http.body() == null ? null : Checker.expand(http.body(), run.member(), run.parameters());
        HttpSession.Exchange exchange = session
        .new Exchange(
                run.run(),
                endpoint,
                run.shared().files(),
                () -> run.shared()
                        .connect()
                        .apply(endpoint)
                        .onSuccess(open -> run.onConnected(
                                open.http().sslSession(), !endpoint.access().insecureSkipVerify())),
                other -> endpoint.requestTarget(endpoint.path().replace(path, other)));
        return exchange.send(HttpMethod.valueOf(http.method()), path, body)
                .map(response -> result(response, describe(response, exchange)))
                .otherwise(thrown -> exchange.responded()
                        ? CheckResult.interrupted(thrown, "the response is incomplete")
                        : CheckResult.of(thrown));
    }

    /** The body of a 401 may repeat a credential in a form that would not be recognized. */
    private static String describe(Response response, HttpSession.Exchange exchange) {
        String explanation =
                response.status() == 401 ? null : ErrorBody.explanation(UTF_8.encode(response.body()), exchange::scrub);
        return "status " + response.status() + (explanation == null ? "" : ": " + explanation);
    }

    /** An API's own errors are JSON or, if the profile lists any, among those. */
    private boolean isFromGateway(Response response) {
        String body = response.body().stripLeading();
        if (body.startsWith("<")) {
            return response.status() >= SERVER_ERROR;
        }
        return CheckResult.isGatewayStatus(response.status())
                && !body.startsWith("{")
                && !http.failed().isEmpty();
    }

    private CheckResult result(Response response, String text) {
        if (matches(response, http.skipped())) {
            return CheckResult.SKIPPED;
        }
        boolean accepted = matches(response, http.statuses());
        boolean failed = matches(response, http.failed());
        if (matches(response, http.denied())) {
            return CheckResult.of(Fault.ACCESS, text);
        }
        if (accepted && !failed) {
            return response.body().contains(http.expect()) ? CheckResult.PASSED : CheckResult.failed(text);
        }
        if (matches(response, NO_SPACE)) {
            return CheckResult.of(Fault.NO_SPACE, text);
        }
        if (failed) {
            return CheckResult.of(Fault.UNAVAILABLE, text);
        }
        if (matches(response, RATE_LIMITED)) {
            return CheckResult.of(Fault.RATE_LIMIT, text);
        }
        if (isFromGateway(response)) {
            return CheckResult.ofGateway(response.status(), text);
        }
        return switch (response.status()) {
            case 401, 403, 407 -> CheckResult.of(Fault.ACCESS, text);
            case 429 -> CheckResult.of(Fault.RATE_LIMIT, text);
            case 503 -> CheckResult.of(Fault.UNAVAILABLE, text);
            default ->
                response.status() < SERVER_ERROR ? CheckResult.of(Fault.SETTINGS, text) : CheckResult.failed(text);
        };
    }
}
