package io.quorumwatch;

import static io.quorumwatch.RaftWorld.reply;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent that sees only its own member cannot evaluate a leader's conditions once that member follows. They must end all the same. */
@Tag("slow")
class OwnMemberRecoveryVertxTest {

    enum Fault {
        NOTHING_COMMITS(leader("n2", "n3").put("pending_proposals", 20)),
        NOTHING_APPLIES(leader("n2", "n3").put("commit_index", 9)),
        OVERDUE_PROPOSAL(leader("n2", "n3").put("oldest_wait_seconds", 30).put("pending_proposals", 20)),
        LOST_MAJORITY(leader()),
        NO_LEADER(reply("candidate", null));

        private final String reply;

        Fault(JsonObject reply) {
            this.reply = reply.encode();
        }
    }

    @TempDir
    private Path directory;

    @AutoClose
    private final RaftWorld world = new RaftWorld();

    private static JsonObject leader(String... peers) {
        return reply("leader", "n1", peers).put("voters", JsonArray.of("n1", "n2", "n3"));
    }

    private void deploy() throws Exception {
        world.deploy(new AgentOptions()
                .setListen("127.0.0.1:0")
                .setJournalDirectory(directory)
                .addCluster(RaftWorld.cluster("orders", "n1")));
    }

    static Stream<Arguments> cases() {
        return Stream.of(Fault.values())
                .flatMap(fault -> Stream.of(Arguments.of(fault, false), Arguments.of(fault, true)));
    }

    @ParameterizedTest(name = "{0}, restart: {1}")
    @MethodSource("cases")
    void aFormerLeaderIsReadySoonAfterItFollows(Fault fault, boolean restart) throws Exception {
        world.member("n1", () -> leader("n2", "n3"));
        deploy();
        world.run(15);
        world.member("n1", () -> new JsonObject(fault.reply));
        world.run(90);
        assertThat(world.agent.openIncidents()).isNotEmpty();

        world.member("n1", () -> world.writing(reply("follower", "n2", "n2")).put("started_at", restart ? 100 : 1));
        if (restart) {
            world.undeploy();
            deploy();
        }
        world.run(3);
        world.run(70);

        assertThat(world.statuses).as(world.agent.health().toString()).allMatch(HealthStatus::healthy);
        assertThat(world.agent.openIncidents()).isEmpty();
    }

    @Test
    void aLeaderThatStillCommitsNothingStaysOutOfServiceUnderANewAgent() throws Exception {
        world.member("n1", () -> new JsonObject(Fault.NOTHING_COMMITS.reply));
        deploy();
        world.run(90);
        world.undeploy();

        deploy();
        world.run(60);

        assertThat(world.statuses).noneMatch(HealthStatus::healthy);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theAlertForACommitIndexThatFellEndsOnceItIsRegained(boolean leads) throws Exception {
        JsonObject reply = leads ? leader("n2", "n3") : reply("follower", "n2", "n2");
        world.member("n1", () -> reply);
        deploy();
        world.run(15);
        world.member("n1", () -> reply.copy().put("commit_index", 3).put("applied_index", 3));
        world.run(30);
        assertThat(world.incident().conditions())
                .anyMatch(each -> each.condition().equals("history-rewritten"));

        world.member("n1", () -> reply);
        world.run(60);

        assertThat(world.agent.openIncidents()).isEmpty();
    }
}
