package io.quorumwatch.source.check;

import io.quorumwatch.bus.ClientCheck.Fault;
import io.quorumwatch.bus.ClientCheck.Kind;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.client.Requests;
import io.quorumwatch.config.ClusterOptions.WriteCheck;
import io.quorumwatch.config.MemberConfig.Access;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientAgent;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.RequestOptions;
import java.util.HexFormat;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Makes one unary gRPC call over mutual TLS. The profile supplies the encoded message, and only the status of the response is read. */
final class GrpcCheck implements Check {

    private static final int TOO_MANY_REQUESTS = 429;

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
        client = client == null ? run.vertx().createHttpClient(GrpcCall.clientOptions()) : client;
        Endpoint to = new Endpoint(member.host(), member.port(), true, spec.path(), member.authority(), access);
        Requests requests =
                new Requests(client, run.shared().files(), run.shared().dialer());
        return requests.prepare(to, new RequestOptions())
                .map(GrpcCall::options)
                .compose(options -> requests.connect(to, options)
                        .compose(connection -> call(run, connection, options, access))
                        .map(response -> result(response, to, options.getHeaders())));
    }

    private Future<GrpcCall> call(
            CheckRun run, HttpClientConnection connection, RequestOptions options, Access access) {
        run.onEnd(connection::close);
        run.onConnected(connection.sslSession(), !access.insecureSkipVerify());
        byte[] message = HexFormat.of().parseHex(Objects.requireNonNullElse(spec.body(), ""));
        return GrpcCall.send(connection, options, Buffer.buffer(message));
    }

    private CheckResult result(GrpcCall response, Endpoint to, MultiMap sent) {
        String status = response.status();
        if (status == null) {
            String error = "HTTP status " + response.httpStatus() + " without a gRPC status";
            return CheckResult.isGatewayStatus(response.httpStatus())
                    ? CheckResult.ofGateway(response.httpStatus(), error)
                    : CheckResult.of(
                            response.httpStatus() == TOO_MANY_REQUESTS ? Fault.RATE_LIMIT : Fault.SETTINGS, error);
        }
        String message = response.error();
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
