package io.quorumwatch.source.check;

import io.quorumwatch.bus.ClientCheck.Fault;
import io.quorumwatch.bus.ClientCheck.Kind;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.client.Requests;
import io.quorumwatch.config.ClusterOptions.WriteCheck;
import io.quorumwatch.config.MemberConfig.Access;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import java.util.HexFormat;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Makes one unary gRPC call over mutual TLS. The profile supplies the encoded message, and only the status of the response is read. */
final class GrpcCheck implements Check {

    private final CheckSpec.Http spec;

    /** It is kept, because each client loads the TLS key again. */
    private @Nullable HttpClientAgent client;

    GrpcCheck(CheckSpec.Http spec) {
        this.spec = spec;
    }

    @Override
    public Future<CheckResult> run(CheckRun run) {
        Endpoint member = run.endpoint();
        WriteCheck write = run.shared().cluster().options().writeCheck();
        Access access =
                member.access().identity() == null && write != null ? write.over(member.access()) : member.access();
        if (access.identity() == null) {
            return Future.succeededFuture(
                    run.kind() == Kind.WRITE
                            ? CheckResult.of(Fault.SETTINGS, "no client certificate is configured")
                            : CheckResult.SKIPPED);
        }
        if (client == null) {
            client = run.vertx()
                    .createHttpClient(new HttpClientOptions()
                            .setProtocolVersion(HttpVersion.HTTP_2)
                            .setUseAlpn(true)
                            .setConnectTimeout(run.connectTimeoutMillis()));
        }
        Endpoint to = new Endpoint(member.host(), member.port(), true, spec.path(), member.authority(), access);
        Requests requests = new Requests(client, run.shared().files());
        RequestOptions defaults = new RequestOptions()
                .setMethod(HttpMethod.POST)
                .putHeader("content-type", "application/grpc")
                .putHeader("te", "trailers");
        return requests.prepare(to, defaults).compose(options -> {
            // HTTP/2 has the authority instead.
            options.removeHeader(HttpHeaders.HOST).getSslOptions().setUseAlpn(true);
            return requests.connect(to, options)
                    .compose(connection -> call(run, connection, options))
                    .map(response -> result(response, to, options.getHeaders()));
        });
    }

    /** Completes when the trailers have arrived. The body is discarded. */
    private Future<HttpClientResponse> call(CheckRun run, HttpClientConnection connection, RequestOptions options) {
        run.onEnd(connection::close);
        Requests.preventResumption(connection.sslSession());
        Promise<HttpClientResponse> ended = Promise.promise();
        connection.exceptionHandler(ended::tryFail);
        byte[] message = HexFormat.of().parseHex(Objects.requireNonNullElse(spec.body(), ""));
        Buffer uncompressed =
                Buffer.buffer().appendByte((byte) 0).appendInt(message.length).appendBytes(message);
        connection
                .request(options)
                .compose(request -> request.exceptionHandler(ended::tryFail)
                        .send(uncompressed)
                        .compose(response ->
                                response.exceptionHandler(ended::tryFail).end().map(response)))
                .onSuccess(ended::tryComplete)
                .onFailure(ended::tryFail);
        return ended.future();
    }

    private CheckResult result(HttpClientResponse response, Endpoint to, MultiMap sent) {
        // An error without a body has its status in the headers.
        MultiMap fields = response.trailers().contains("grpc-status") ? response.trailers() : response.headers();
        String status = fields.get("grpc-status");
        if (status == null) {
            String error = "HTTP status " + response.statusCode() + " without a gRPC status";
            return CheckResult.isGatewayStatus(response.statusCode())
                    ? CheckResult.ofGateway(response.statusCode(), error)
                    : CheckResult.of(Fault.SETTINGS, error);
        }
        String message = Objects.requireNonNullElse(fields.get("grpc-message"), "");
        String text = to.scrub("gRPC status " + status + ": " + message, sent);
        if (message.contains("disk is full")) {
            return CheckResult.of(Fault.NO_SPACE, text);
        }
        if (spec.failed().stream().anyMatch(message::contains)) {
            return CheckResult.of(Fault.UNAVAILABLE, text);
        }
        return switch (status) {
            case "0" -> CheckResult.PASSED;
            // INVALID_ARGUMENT and UNIMPLEMENTED
            case "3", "12" -> CheckResult.of(Fault.SETTINGS, text);
            // PERMISSION_DENIED, RESOURCE_EXHAUSTED and UNAUTHENTICATED
            case "7", "8", "16" -> CheckResult.of(Fault.ACCESS, text);
            case "14" -> CheckResult.of(Fault.UNAVAILABLE, text);
            default -> CheckResult.failed(text);
        };
    }
}
