package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.HttpProbe;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

@Timeout(Waiting.SECONDS)
@ExtendWith(VertxExtension.class)
class PathPrefixVertxTest {

    @Test
    void aPathWithThePrefixOfTheExternalUrlBlamesTheProxy(Vertx vertx) {
        JsonObject settings = JsonObject.of("listen", "127.0.0.1:0", "external-url", "https://ops.example.org/qw/");
        Agent agent = new Agent(new AgentOptions(JsonObject.of("http", settings)));
        vertx.deployVerticle(agent).await();
        HttpProbe http = new HttpProbe(URI.create("http://" + agent.listen()));

        for (String path : List.of("/qw", "/qw/", "/qw/health")) {
            assertThat(http.get(path).status()).isEqualTo(404);
            assertThat(http.get(path).body()).contains("the proxy must remove");
        }
        assertThat(http.get("/qwerty").body()).contains("/openapi.yaml").doesNotContain("proxy");
    }
}
