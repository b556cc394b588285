package io.quorumwatch.source.check;

import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.client.BoundedBody;
import io.quorumwatch.source.scrape.probe.ProbeResult.Response;
import io.quorumwatch.source.scrape.probe.Transcoder;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of one unary gRPC call.
 *
 * @param status null if the response has none, so that it is not from a gRPC server
 * @param error the server's text for the status; empty if there is none
 * @param body the framed response; null if it exceeds the size limit
 */
public record GrpcCall(
        int httpStatus,
        @Nullable String status,
        String error,
        @Nullable Buffer body) {

    /** A compression flag and a length precede each message. */
    private static final int PREFIX_BYTES = 5;

    /** Closes a connection whose server accepts it but never starts HTTP/2. No caller has received that one, so none can close it. */
    private static final int IDLE_SECONDS = 60;

    /** For a client that speaks HTTP/2 from the start, with or without TLS. */
    public static HttpClientOptions clientOptions() {
        return new HttpClientOptions()
                .setProtocolVersion(HttpVersion.HTTP_2)
                .setUseAlpn(true)
                .setConnectTimeout((int) Checker.CONNECT_TIMEOUT.toMillis())
                .setIdleTimeout(IDLE_SECONDS)
                .setHttp2ClearTextUpgrade(false);
    }

    /** Turns the prepared options of an HTTP request into those of a gRPC connection and call. */
    public static RequestOptions options(RequestOptions prepared) {
        if (prepared.getSslOptions() != null) {
            prepared.getSslOptions().setUseAlpn(true);
        }
        // HTTP/2 has the authority instead of a Host header.
        return prepared.removeHeader(HttpHeaders.HOST)
                .setMethod(HttpMethod.POST)
                .putHeader("content-type", "application/grpc")
                .putHeader("te", "trailers");
    }

    /** Completes when the trailers have arrived. The caller sets the deadline and closes the connection. */
    static Future<GrpcCall> send(HttpClientConnection connection, RequestOptions options, Buffer message) {
        Promise<GrpcCall> ended = Promise.promise();
        connection.exceptionHandler(ended::tryFail);
        Buffer uncompressed =
                Buffer.buffer().appendByte((byte) 0).appendInt(message.length()).appendBuffer(message);
        connection
                .request(options)
                .compose(request -> request.exceptionHandler(ended::tryFail)
                        .send(uncompressed)
                        .compose(GrpcCall::read))
                .onSuccess(ended::tryComplete)
                .onFailure(ended::tryFail);
        return ended.future();
    }

    private static Future<GrpcCall> read(HttpClientResponse response) {
        Future<BoundedBody> read = BoundedBody.read(response, HttpSession.MAX_BODY_BYTES);
        // The trailers follow even a body that is too large.
        return response.end().compose(end -> read).map(body -> {
            // An error without a body has its status in the headers.
            MultiMap fields = response.trailers().contains("grpc-status") ? response.trailers() : response.headers();
            return new GrpcCall(
                    response.statusCode(),
                    fields.get("grpc-status"),
                    Objects.requireNonNullElse(fields.get("grpc-message"), ""),
                    body.truncated() ? null : body.bytes());
        });
    }

    /** The response that an HTTP gateway would give for this call. */
    Response asGatewayResponse(Transcoder transcoder, String path) {
        if (status == null) {
            return new Response(httpStatus == 200 ? 502 : httpStatus, "", null);
        }
        if (!status.equals("0")) {
            return new Response(gatewayStatus(status), PrivateJson.encode(JsonObject.of("message", error)), null);
        }
        if (body == null) {
            return new Response(0, "", ScrapeFailure.TOO_LARGE);
        }
        boolean framed =
                body.length() >= PREFIX_BYTES && body.getByte(0) == 0 && body.getInt(1) == body.length() - PREFIX_BYTES;
        String json = framed ? transcoder.decode(path, body.slice(PREFIX_BYTES, body.length())) : null;
        return json == null ? new Response(0, "", ScrapeFailure.BAD_BODY) : new Response(200, json, null);
    }

    private static int gatewayStatus(String grpcStatus) {
        return switch (grpcStatus) {
            case "3", "9", "11" -> 400; // INVALID_ARGUMENT, FAILED_PRECONDITION, OUT_OF_RANGE
            case "16" -> 401; // UNAUTHENTICATED
            case "7" -> 403; // PERMISSION_DENIED
            case "5", "12" -> 404; // NOT_FOUND, UNIMPLEMENTED
            case "8" -> 429; // RESOURCE_EXHAUSTED
            case "14" -> 503; // UNAVAILABLE
            case "4" -> 504; // DEADLINE_EXCEEDED
            default -> 500;
        };
    }
}
