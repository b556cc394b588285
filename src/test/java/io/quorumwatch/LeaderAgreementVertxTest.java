package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.log.EventLog;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.quorumwatch.testing.process.MetricsPage;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/** Every output names the same single leader, also when it is configured under two addresses. The members are mocks. */
@Isolated("reads the log of the process")
class LeaderAgreementVertxTest {

    @AutoClose
    private final VirtualVertx time = new VirtualVertx();

    private final Vertx vertx = time.vertx();
    private final Logger logger = (Logger) LoggerFactory.getLogger(EventLog.class);
    private final AtomicReference<String> logged = new AtomicReference<>("");
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            if (event.getMessage().equals("leader_changed")
                    && event.getKeyValuePairs().toString().contains("aliased")) {
                logged.set(event.getKeyValuePairs().toString());
            }
        }
    };

    @BeforeEach
    void captureLog() {
        appender.start();
        logger.addAppender(appender);
        logger.setLevel(Level.INFO);
    }

    @AfterEach
    void releaseLog() {
        logger.detachAppender(appender);
        logger.setLevel(null);
    }

    @Test
    void allOutputsAgreeOnTheLeader(@TempDir Path directory) throws Exception {
        WholeAgent agent = new WholeAgent(time, directory);
        agent.start("  - name: aliased\n    profile: etcd\n    probe-every: off\n    members:\n" + member("a", 1)
                + member("alias", 1) + member("b", 2) + member("c", 3));

        time.eventually("agreement", () -> {
            JsonObject api = json(agent, "/api/v1/clusters/aliased");
            assertThat(api.getJsonArray("members")).allMatch(member -> ((JsonObject) member).getBoolean("up"));
            assertThat(api.getJsonArray("leaders")).containsExactly("a");
            assertThat(api.getInteger("votes")).isEqualTo(3);
            assertThat(agent.get("/health/aliased/leader").body()).contains("\"leaders\":[\"a\"]");

            MetricsPage metrics = MetricsPage.parse(agent.get("/metrics").body());
            assertThat(metrics.value("quorumwatch_leaders", Map.of("watched", "aliased")))
                    .isEqualTo(1);
            assertThat(metrics.series("quorumwatch_member_role", Map.of("role", "leader")))
                    .filteredOn(series -> series.value() == 1)
                    .map(series -> series.labels().get("member"))
                    .containsExactly("a");
            assertThat(logged.get()).contains("new=\"a\"");

            assertThat(restartAdvice(agent, "a").getMap())
                    .containsEntry("leads", true)
                    .containsEntry("reason", "ambiguous-address");
            assertThat(restartAdvice(agent, "b").getMap())
                    .containsEntry("leads", false)
                    .containsEntry("reason", "tolerated");
        });
        agent.stop();
    }

    private static JsonObject json(WholeAgent agent, String path) throws Exception {
        return new JsonObject(agent.get(path).body());
    }

    private JsonObject restartAdvice(WholeAgent agent, String member) {
        return new JsonObject(time.get(URI.create(
                "http://" + agent.agent().listen() + "/api/v1/clusters/aliased/safe-to-restart?member=" + member)));
    }

    /** Member 1 leads. */
    private String member(String name, int id) throws Exception {
        StringBuilder metrics =
                new StringBuilder("etcd_server_has_leader 1\netcd_server_is_leader " + (id == 1 ? 1 : 0) + "\n");
        for (int peer = 1; peer <= 3; peer++) {
            if (peer != id) {
                metrics.append("etcd_network_active_peers{Local=\"" + id + "\",Remote=\"" + peer + "\"} 1\n");
            }
        }
        return "      - {name: " + name + ", metrics: \""
                + FakeMember.start(vertx, FakeAnswer.page(metrics.toString())).metrics() + "\"}\n";
    }
}
