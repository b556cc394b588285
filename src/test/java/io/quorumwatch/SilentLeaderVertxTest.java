package io.quorumwatch;

import static io.quorumwatch.RaftWorld.reply;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Severity;
import io.vertx.core.json.JsonObject;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader stops replying to the agent, while its followers keep applying entries. */
@Tag("slow")
class SilentLeaderVertxTest {

    @AutoClose
    private final RaftWorld world = new RaftWorld();

    private JsonObject leader() {
        return world.writing(reply("leader", "n1", "n2", "n3"));
    }

    @BeforeEach
    void start() throws Exception {
        world.member("n1", this::leader);
        Stream.of("n2", "n3").forEach(name -> world.member(name, () -> world.writing(reply("follower", "n1", "n1"))));
        world.watch("n1", "n2", "n3");
        world.run(15);
    }

    private Supplier<JsonObject> stuckLeader(boolean overdue) {
        long stuckAt = world.index();
        return () -> overdue ? leader().put("oldest_wait_seconds", 6) : leader().put("applied_index", stuckAt);
    }

    private void pageFor(Supplier<JsonObject> stuck) throws Exception {
        world.member("n1", stuck);
        world.run(25);
        assertThat(world.incident().severity()).isEqualTo(Severity.PAGE);
    }

    private void resume(Supplier<JsonObject> reply) throws Exception {
        world.stop("n1");
        world.member("n1", reply);
    }

    @ParameterizedTest
    @CsvSource({"false, 3", "false, 8", "false, 90", "true, 3", "true, 90"})
    void silenceDoesNotEndTheOutageOfAStuckLeader(boolean overdue, int seconds) throws Exception {
        Supplier<JsonObject> stuck = stuckLeader(overdue);
        pageFor(stuck);
        world.incidents.clear();

        world.hang("n1");
        world.run(seconds);
        assertThat(world.statuses).noneMatch(HealthStatus::healthy);
        resume(stuck);
        world.run(20);

        assertThat(world.statuses).noneMatch(HealthStatus::healthy);
        assertThat(world.incidents)
                .allMatch(each -> each.outage().open() && each.outage().servingSince() == null);
        assertThat(world.incident().impact().service()).isEqualTo(Impact.Service.NOT_SERVING);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStuckLeaderThatReturnsRepairedServes(boolean overdue) throws Exception {
        pageFor(stuckLeader(overdue));
        world.hang("n1");
        world.run(10);

        resume(this::leader);
        world.run(4);

        assertThat(world.status("orders").healthy()).isTrue();
    }

    @Test
    void aNewLeaderServesAlthoughTheStuckOneStaysSilent() throws Exception {
        pageFor(stuckLeader(false));
        world.hang("n1");
        world.run(10);

        world.member("n2", () -> world.writing(reply("leader", "n2", "n3")).put("term", 3));
        world.member("n3", () -> world.writing(reply("follower", "n2", "n2")).put("term", 3));
        world.run(4);

        assertThat(world.status("orders").healthy()).isTrue();
    }

    @Test
    void aLeaderThatHasRecoveredMayFallSilent() throws Exception {
        pageFor(stuckLeader(false));
        world.member("n1", this::leader);
        world.run(10);

        world.hang("n1");
        world.run(90);

        assertThat(world.statuses).allMatch(HealthStatus::healthy);
    }
}
