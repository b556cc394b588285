package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.MemberStatus.Connection;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.client.CertificateExpiry;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.client.Failure;
import io.quorumwatch.source.check.HttpSession;
import io.quorumwatch.source.check.Runner;
import io.quorumwatch.source.scrape.probe.ProbePlan;
import io.quorumwatch.source.scrape.probe.ProbePlan.Request;
import io.quorumwatch.source.scrape.probe.ProbeResult;
import io.quorumwatch.source.scrape.probe.ProbeResult.Response;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sends the requests of a plan to one member, in order, on a new connection. */
final class Probe {

    private final Connector connector;
    private final Endpoint target;
    private final ProbePlan plan;
    private final HttpMethod connectionTest;
    private final HttpSession session;
    private final IssuingAuthority authority = new IssuingAuthority();
    private @Nullable Instant certificateExpiry;
    private @Nullable Instant clientCertificateExpiry;

    /** If the plan lists no request, {@code connectionTest} is sent to the member's URL. */
    Probe(Connector connector, Endpoint target, ProbePlan plan, HttpMethod connectionTest) {
        this.connector = connector;
        this.target = plan.grpc() == null ? target : RequestTargets.of(plan.grpc(), target);
        this.plan = plan;
        this.connectionTest = connectionTest;
        session = new HttpSession(plan.login());
    }

    ProbePlan plan() {
        return plan;
    }

    /** Whether a probe shows more than the first scrape on a new connection does. */
    boolean addsInformation() {
        return target.tls() || !plan.requests().isEmpty();
    }

    /** As of the latest successful handshake, and of the file at the latest attempt. */
    IssuingAuthority authority() {
        return authority;
    }

    /** The future never fails. After an error, the result has the responses received so far. */
    Future<ProbeResult> run(Runner.Run run) {
        return run(run, List.of());
    }

    /** Like {@link #run(Runner.Run)}, without some of the requests. */
    Future<ProbeResult> run(Runner.Run run, List<Request> omitted) {
        List<Request> requests = plan.requests().stream()
                .filter(request -> !omitted.contains(request))
                .toList();
        HttpSession.Exchange exchange = session
        .new Exchange(
                run,
                target,
                connector.access,
                () -> connect(run.startedAt()),
                path -> requests.isEmpty() ? target.requestTarget(path) : target.sibling(path));
        Map<String, Response> responses = new HashMap<>();
        return run.limit(() -> requests.isEmpty()
                        ? exchange.send(connectionTest, target.path(), null).<Void>mapEmpty()
                        : sendRemaining(exchange, requests, responses))
                .map(done -> new ProbeResult(connection(run.startedAt(), null), responses))
                .recover(thrown -> connector
                        .explain(classify(thrown, exchange), target, run.startedAt())
                        .map(failure -> {
                            if (responses.size() < requests.size()) {
                                responses.put(
                                        requests.get(responses.size()).name(), new Response(0, "", failure.reason()));
                            }
                            return new ProbeResult(
                                    connection(run.startedAt(), exchange.responded() ? null : failure), responses);
                        }));
    }

    private RequestFailure classify(Throwable thrown, HttpSession.Exchange exchange) {
        RequestFailure failure = Failure.whileReading(thrown);
        return failure.reason() == ScrapeFailure.TIMEOUT
                        && !exchange.responded()
                        && target.access().client().proxy() != null
                ? RequestFailure.PROXY_TIMEOUT
                : failure;
    }

    private Future<HttpSession.Connection> connect(Instant now) {
        ProbePlan.Grpc grpc = plan.grpc();
        return (grpc == null ? connector.openForSession(target) : connector.openForGrpc(target, grpc))
                .recover(thrown -> Failure.future(Failure.classify(thrown)))
                .onSuccess(open -> {
                    certificateExpiry = CertificateExpiry.ofServer(open.http().sslSession(), now);
                    clientCertificateExpiry =
                            CertificateExpiry.ofAgent(open.http().sslSession(), now);
                    authority.onHandshake(open.http().sslSession());
                })
                .eventually(this::readAuthorities);
    }

    /** Also after a failed handshake, so that a renewed file counts while the member rejects the agent. */
    private Future<?> readAuthorities() {
        return target.tls()
                ? connector.access.authorities(target.access()).onSuccess(file -> file.ifPresent(authority::onFile))
                : Future.succeededFuture();
    }

    private static Future<Void> sendRemaining(
            HttpSession.Exchange exchange, List<Request> requests, Map<String, Response> responses) {
        if (responses.size() >= requests.size()) {
            return Future.succeededFuture();
        }
        Request request = requests.get(responses.size());
        return exchange.send(request.json() == null ? HttpMethod.GET : HttpMethod.POST, request.path(), request.json())
                .compose(response -> {
                    responses.put(request.name(), recordable(exchange, response));
                    return response.failure() == null
                            ? sendRemaining(exchange, requests, responses)
                            : Future.succeededFuture();
                });
    }

    /** Error pages of proxies may repeat the request with its credentials, so only JSON is kept. */
    private static Response recordable(HttpSession.Exchange exchange, Response response) {
        if (response.failure() != null) {
            return new Response(0, "", response.failure());
        }
        if (!response.body().stripLeading().startsWith("{")) {
            return new Response(response.status(), "", null);
        }
        String json = response.body();
        return new Response(response.status(), response.status() == 200 ? json : exchange.scrub(json), null);
    }

    private Connection connection(Instant at, @Nullable RequestFailure error) {
        return error == null
                ? new Connection(at, null, null, certificateExpiry, clientCertificateExpiry, null)
                : new Connection(at, error.reason(), error.detail(), certificateExpiry, clientCertificateExpiry, error);
    }
}
