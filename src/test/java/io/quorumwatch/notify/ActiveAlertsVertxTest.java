package io.quorumwatch.notify;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.ReceiverConfig.Kind;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.VirtualTime;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The request that lists Alertmanager's alerts, against a mock. */
class ActiveAlertsVertxTest {

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() throws Exception {
        await(vertx.close());
    }

    /** Returns the method and URI that the server has seen. */
    private String get(String path, int status, int maxBytes) throws Exception {
        HttpServer server = await(vertx.createHttpServer()
                .requestHandler(request -> {
                    var unused = request.response().setStatusCode(status).end(request.method() + " " + request.uri());
                })
                .listen(0, "127.0.0.1"));
        Receiver receiver = ReceiverFactory.create(
                "r", ReceiverConfig.of(Kind.ALERTMANAGER, "http://127.0.0.1:" + server.actualPort() + path, null));
        return await(OnContext.run(vertx.getOrCreateContext(), () -> {
            ReceiverClient client = new ReceiverClient(vertx, new VirtualTime());
            return client.resolve(receiver)
                    .compose(destination -> client.get(destination, "filter=a", maxBytes))
                    .andThen(done -> client.close());
        }));
    }

    @Test
    void itKeepsThePathAndQueryOfTheReceiver() throws Exception {
        assertThat(get("", 200, 100)).isEqualTo("GET /api/v2/alerts?filter=a");
        assertThat(get("/am?tenant=x", 200, 100)).isEqualTo("GET /am/api/v2/alerts?tenant=x&filter=a");
    }

    @Test
    void anotherStatusAndALongResponseAreFailures() {
        assertThatThrownBy(() -> get("", 403, 100)).hasMessageContaining("status 403");
        assertThatThrownBy(() -> get("", 200, 10)).hasMessageContaining("more than 10 bytes");
    }
}
