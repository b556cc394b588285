package io.quorumwatch.integration.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The example's readiness probe, against one mock that is both the agent and etcd. */
class SidecarProbeTest {

    @ParameterizedTest
    @CsvSource({
        "serving, none, 200, true",
        "unhealthy, NOSPACE, 200, true",
        "unhealthy, NOSPACE, 503, false",
        "unhealthy, CORRUPT, 200, false",
        "cut-off, NOSPACE, 200, false"
    })
    void onlyAMemberThatServesOrIsMerelyFullIsReady(String state, String alarm, int readStatus, boolean ready)
            throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/health", exchange -> {
            boolean agent = exchange.getRequestURI().getPath().equals("/health/kv/members/etcd-0");
            int status = agent
                    ? (state.equals("serving") ? 200 : 503)
                    : exchange.getRequestURI().getQuery() == null ? 503 : readStatus;
            byte[] body = ("{\"reason\":\"" + (agent ? state : "ALARM " + alarm) + "\"}").getBytes(UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        try {
            URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
            assertThat(SidecarExample.passes("readinessProbe", "etcd-0", url)).isEqualTo(ready);
        } finally {
            server.stop(0);
        }
    }
}
