package io.quorumwatch;

import static io.quorumwatch.RaftWorld.reply;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Severity;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent that sees only n1, a mock member of a group of three. */
@Tag("slow")
class OwnMemberVertxTest {

    /** The ways to configure such an agent. */
    enum Setup {
        OWN_MEMBER,
        COMMITTEE_SIZE,
        VOTERS,
        ALL_ADDRESSES
    }

    @AutoClose
    private final RaftWorld world = new RaftWorld();

    private Setup setup;

    private void start(Setup chosen, JsonObject reply) throws Exception {
        setup = chosen;
        replyWith(reply);
        JsonObject cluster = setup == Setup.ALL_ADDRESSES
                ? RaftWorld.cluster("orders", "n1", "n2", "n3")
                : RaftWorld.cluster("orders", "n1");
        if (setup == Setup.COMMITTEE_SIZE) {
            cluster.put("parameters", JsonObject.of("committee-size", 3));
        }
        world.deploy(new AgentOptions().setListen("127.0.0.1:0").addCluster(cluster));
        world.run(5);
    }

    private void replyWith(JsonObject reply) {
        world.member("n1", () -> setup == Setup.VOTERS ? reply.put("voters", JsonArray.of("n1", "n2", "n3")) : reply);
    }

    private void assertSilentFor(int seconds) throws Exception {
        world.run(seconds);
        assertThat(world.incidents).isEmpty();
        assertThat(world.statuses).as(world.agent.health().toString()).containsOnly(HealthStatus.READY);
    }

    @ParameterizedTest
    @EnumSource
    void isSilentWhileItsMemberFollowsAndLeadsAnIdleGroup(Setup chosen) throws Exception {
        start(chosen, reply("follower", "n2", "n2"));
        assertSilentFor(70);
        assertThat(world.get("/health/orders/members/n1")).contains("\"serving\"");

        replyWith(reply("candidate", null).put("term", 3));
        assertSilentFor(2);
        replyWith(reply("leader", "n1", "n3").put("term", 3));
        assertSilentFor(70);
        replyWith(reply("leader", "n1", "n2", "n3").put("term", 3));
        assertSilentFor(40);
        replyWith(reply("leader", "n1", "n2").put("term", 3));
        assertSilentFor(70);

        assertThat(world.advice("n1").getBoolean("safe")).isFalse();
        assertThat(world.advice("n1").getString("message")).contains("sees only n1");
    }

    @ParameterizedTest
    @EnumSource
    void exportsNoFigureAboutTheGroup(Setup chosen) throws Exception {
        start(chosen, reply("follower", "n2", "n2"));
        for (JsonObject reply : List.of(reply("follower", "n2", "n2"), reply("leader", "n1", "n2"))) {
            replyWith(reply);
            world.run(10);

            assertThat(world.get("/metrics"))
                    .contains("quorumwatch_member_serving{", "quorumwatch_raft_commit_index{")
                    .doesNotContainPattern(
                            "quorumwatch_(failure_tolerance|leaders|leader_changes_total|bonds|link_up)\\{")
                    .doesNotContain("\"n2\"");
            assertThat(new JsonObject(world.get("/api/v1/clusters/orders")).getMap())
                    .containsEntry("failure_tolerance", null)
                    .containsEntry("votes", 0);
        }
    }

    @Test
    void givesItsMembersOwnReasonAndClaimsNoOutage() throws Exception {
        start(Setup.OWN_MEMBER, reply("follower", "n2", "n2"));
        replyWith(JsonObject.of("error", "disk full"));
        world.run(3);

        ComponentHealth service = world.agent.health().components().get("orders/service");
        assertThat(service.reason()).isEqualTo("member-unhealthy");
        assertThat(service.details()).containsEntry("state", "unknown");
    }

    @ParameterizedTest
    @ValueSource(strings = {"starting", "stopping"})
    void aMemberThatIsNotRunningIsNotReady(String lifecycle) throws Exception {
        start(Setup.OWN_MEMBER, reply("follower", "n2", "n2").put("lifecycle", lifecycle));
        assertThat(world.statuses).containsOnly(HealthStatus.NOT_READY);
        world.run(2);
        assertThat(world.agent.health().components().get("orders/service").reason())
                .isEqualTo("member-" + lifecycle);

        replyWith(reply("follower", "n2", "n2").put("lifecycle", "running"));
        world.run(2);
        assertSilentFor(5);
    }

    @Test
    void aFollowerThatAppliesNoneOfItsEntriesIsNotReady() throws Exception {
        start(Setup.OWN_MEMBER, reply("follower", "n2", "n2"));
        replyWith(reply("follower", "n2", "n2").put("pending_proposals", 36));
        assertSilentFor(4);
        world.run(3);
        world.run(20);
        assertThat(world.statuses).containsOnly(HealthStatus.NOT_READY);
        assertThat(world.incidents).noneMatch(incident -> incident.impact().service() == Impact.Service.NOT_SERVING);

        world.member("n1", () -> world.writing(reply("follower", "n2", "n2")).put("pending_proposals", 36));
        world.run(2);
        world.run(10);
        assertThat(world.statuses).allMatch(HealthStatus::healthy);
    }

    @Test
    void aDeposedLeaderStaysReadyWithItsOwnProposals() throws Exception {
        start(Setup.VOTERS, reply("leader", "n1", "n2", "n3"));
        replyWith(reply("follower", "n2", "n2").put("pending_proposals", 3).put("oldest_wait_seconds", 60));
        assertSilentFor(20);

        // The new leader has committed some entries, and the group is idle again.
        replyWith(world.writing(reply("follower", "n2", "n2")).put("pending_proposals", 3));
        assertSilentFor(20);
    }

    @Test
    void aDeposedLeaderStaysReadyUnderANewAgentUntilFurtherEntriesWait() throws Exception {
        start(Setup.VOTERS, reply("follower", "n2", "n2").put("pending_proposals", 5));
        assertSilentFor(10);

        replyWith(reply("follower", "n2", "n2").put("pending_proposals", 6));
        world.run(8);
        assertThat(world.status("orders")).isEqualTo(HealthStatus.NOT_READY);
    }

    static Stream<Arguments> cutOffs() {
        return Stream.of(Setup.values())
                .flatMap(setup -> Stream.of(
                        Arguments.of(setup, reply("leader", "n1", "n2", "n3"), reply("leader", "n1")),
                        Arguments.of(setup, reply("follower", "n2", "n2"), reply("follower", "n2")),
                        Arguments.of(setup, reply("follower", "n2", "n2"), reply("candidate", null))));
    }

    @ParameterizedTest
    @MethodSource("cutOffs")
    void aMemberThatIsCutOffIsNotReadyAndMayNotBeServing(Setup chosen, JsonObject healthy, JsonObject cutOff)
            throws Exception {
        start(chosen, healthy);
        assertSilentFor(40);

        replyWith(cutOff);
        world.run(12);
        world.run(65);

        assertThat(world.statuses).containsOnly(HealthStatus.NOT_READY);
        assertThat(world.get("/health/orders/members/n1")).contains("cut-off");
        assertThat(world.agent.health().components().get("orders/service").reason())
                .isEqualTo("member-cut-off");
        assertThat(world.incident().severity()).isEqualTo(Severity.PAGE);
        assertThat(world.incident().summary())
                .startsWith("orders may not be serving: n1 is out of contact with a majority");
        assertThat(world.incidents)
                .noneMatch(incident -> incident.impact().service() == Impact.Service.NOT_SERVING)
                .allSatisfy(incident -> assertThat(incident.summary()).doesNotContain("n2", "n3"));

        replyWith(healthy);
        world.run(90);
        assertThat(world.agent.openIncidents()).isEmpty();
    }

    @Test
    void aMemberThatIsCutOffFromTheStartProvesNoOutage() throws Exception {
        start(Setup.OWN_MEMBER, reply("candidate", null));
        world.run(90);

        assertThat(world.statuses).containsOnly(HealthStatus.NOT_READY);
        assertThat(world.incident().summary()).startsWith("orders may not be serving");
    }

    @Test
    void aLearnerAmongThePeersMakesNoMajority() throws Exception {
        start(Setup.VOTERS, reply("leader", "n1", "n2", "n4"));
        assertSilentFor(40);

        replyWith(reply("leader", "n1", "n4"));
        world.run(15);

        assertThat(world.status("orders")).isEqualTo(HealthStatus.NOT_READY);
    }

    @Test
    void aLearnerThatHearsItsLeaderIsReady() throws Exception {
        start(Setup.OWN_MEMBER, reply("listener", "n2", "n2"));

        assertSilentFor(70);
    }

    @Test
    void aGroupOfOneNeedsNoPeerAndIsDownWithoutItsLeader() throws Exception {
        start(Setup.OWN_MEMBER, reply("candidate", null));
        replyWith(reply("leader", "n1"));
        world.run(10);
        assertSilentFor(70);

        replyWith(reply("candidate", null));
        world.run(30);

        assertThat(world.incident().summary()).startsWith("orders is down");
    }

    @Test
    void itsOwnStuckLeaderIsAnOutage() throws Exception {
        start(Setup.VOTERS, reply("leader", "n1", "n2", "n3"));
        world.member("n1", () -> reply("leader", "n1", "n2", "n3").put("commit_index", world.index()));
        world.run(30);

        assertThat(world.incident().summary())
                .startsWith("orders is down: the applied index of the leader n1 is not moving");
        assertThat(world.advice("n1").getBoolean("safe")).isFalse();
    }
}
