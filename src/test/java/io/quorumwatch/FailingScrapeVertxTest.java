package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class FailingScrapeVertxTest {

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    @Test
    void theMessageGivesTheStatus() throws Exception {
        VirtualHost host = new VirtualHost(time);
        FakeMember member = FakeMember.start(time.vertx(), FakeAnswer.status("502 Bad Gateway", ""));
        JsonArray members = JsonArray.of(
                JsonObject.of("name", "m1", "metrics", member.metrics().toString()));
        host.deploy(host.options()
                .addCluster(host.cluster("kv").put("poll-every", "2s").put("members", members)));

        time.run(Duration.ofSeconds(70));

        assertThat(host.messages()).first().asString().contains("fails the agent's scrapes", "status 502");
    }
}
