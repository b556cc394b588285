package example;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.HealthReport;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.List;

/** Runs {@link EmbeddedAgent} against a mock etcd member that fails, and against one that serves. */
final class EmbeddedAgentCheck {

    static final String METRICS = """
            etcd_server_has_leader 1
            etcd_server_is_leader 1
            etcd_server_proposals_committed_total 1
            """;

    private EmbeddedAgentCheck() {}

    static void run() throws IOException {
        run(false);
        run(true);
    }

    private static void run(boolean serves) throws IOException {
        Vertx vertx = Vertx.vertx();
        try {
            int member = vertx.createHttpServer()
                    .requestHandler(request -> {
                        var unused = request.response()
                                .setStatusCode(serves ? 200 : 500)
                                .end(METRICS);
                    })
                    .listen(0, "127.0.0.1")
                    .await()
                    .actualPort();
            Promise<Void> healthy = Promise.promise();
            vertx.eventBus().<HealthReport>localConsumer(Addresses.HEALTH, message -> {
                if (message.body().status().healthy()) {
                    healthy.tryComplete();
                }
            });

            int port =
                    EmbeddedAgent.start(vertx, 0, "127.0.0.1:" + member).await().actualPort();
            if (serves) {
                healthy.future().await();
            }

            for (String path : List.of("/ready", "/quorumwatch/health/kv")) {
                expectStatus(URI.create("http://127.0.0.1:" + port + path), serves ? 200 : 503);
            }
        } finally {
            vertx.close().await();
        }
    }

    static void expectStatus(URI url, int expected) throws IOException {
        int status = ((HttpURLConnection) url.toURL().openConnection()).getResponseCode();
        if (status != expected) {
            throw new AssertionError("Expected " + expected + " from " + url + ", but the status was " + status);
        }
    }
}
