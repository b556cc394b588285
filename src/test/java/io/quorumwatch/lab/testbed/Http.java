package io.quorumwatch.lab.testbed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends each request over a new connection, as a client without a pool would. */
public final class Http {

    /** How long the lab's client waits for a write. */
    public static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern RESPONSE = Pattern.compile("HTTP/1\\.\\d (\\d{3}).*?\r\n\r\n(.*)", Pattern.DOTALL);

    /** The status is 0 if there was no response. */
    public record Response(int status, String body) {

        public boolean ok() {
            return status / 100 == 2;
        }

        /** A missing node if the body is not JSON. */
        public JsonNode json() {
            try {
                return JSON.readTree(body);
            } catch (IOException notJson) {
                return JSON.missingNode();
            }
        }
    }

    private Http() {}

    /** Repeats a request of the lab's setup until it succeeds. */
    @CanIgnoreReturnValue
    public static Response retry(String what, Supplier<Response> request) {
        AtomicReference<Response> last = new AtomicReference<>(new Response(0, ""));
        if (!Time.await(
                Duration.ofSeconds(90),
                () -> last.updateAndGet(previous -> request.get()).ok())) {
            throw new IllegalStateException("timed out waiting until " + what + ": " + last.get());
        }
        return last.get();
    }

    /** The request is a method and a path, such as {@code GET /health}. Each header is a whole line. */
    public static Response send(Host host, int port, String request, String body, String... headers) {
        return send(host, port, TIMEOUT, request, body, headers);
    }

    public static Response send(Host host, int port, Duration timeout, String request, String body, String... headers) {
        long deadline = Time.now() + timeout.toMillis();
        byte[] content = body.getBytes(StandardCharsets.UTF_8);
        // With HTTP/1.0 the response is not chunked, and ends with the connection.
        StringBuilder text = new StringBuilder(request + " HTTP/1.0\r\nContent-Length: " + content.length + "\r\n");
        for (String header : headers) {
            text.append(header).append("\r\n");
        }
        try (Socket socket = host.newSocket(port)) {
            socket.bind(new InetSocketAddress(Testbed.CLIENT_ADDRESS, 0));
            socket.connect(new InetSocketAddress(host.address(), port), (int) timeout.toMillis());
            socket.setSoTimeout((int) Math.max(1, deadline - Time.now()));
            socket.getOutputStream().write((text + "\r\n" + body).getBytes(StandardCharsets.UTF_8));
            Matcher response =
                    RESPONSE.matcher(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
            return response.matches()
                    ? new Response(Integer.parseInt(response.group(1)), response.group(2))
                    : new Response(0, "");
        } catch (IOException failed) {
            return new Response(0, "");
        }
    }
}
