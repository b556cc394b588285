package io.quorumwatch;

import static io.quorumwatch.RaftWorld.reply;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.testing.MockReceiver;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent that notifies a mock Slack of what mock members say about themselves and their voters. n1 leads, under writes. */
@Tag("slow")
class RaftSelfReportVertxTest {

    @AutoClose
    private final RaftWorld world = new RaftWorld();

    private MockReceiver slack;
    private volatile JsonArray voters = JsonArray.of("n1", "n2", "n3");

    private JsonObject leader(String... peers) {
        return world.writing(reply("leader", "n1", peers)).put("voters", voters);
    }

    private JsonObject follower() {
        return world.writing(reply("follower", "n1", "n1"));
    }

    private void start() throws Exception {
        start(new JsonObject());
    }

    private void start(JsonObject parameters) throws Exception {
        String[] names = voters.stream().toArray(String[]::new);
        Stream.of(names).forEach(name -> world.member(name, this::follower));
        world.member("n1", () -> leader(names));
        slack = new MockReceiver(world.vertx, world.time, new HttpServerOptions());
        world.deploy(new AgentOptions()
                .setListen("127.0.0.1:0")
                .setNotify(JsonObject.of("slack", JsonArray.of(JsonObject.of("url", slack.url("/chat")))))
                .addCluster(RaftWorld.cluster("orders", names).put("parameters", parameters)));
        world.run(15);
    }

    private List<String> messages() {
        return slack.requests().stream()
                .map(request -> request.json().getString("text"))
                .toList();
    }

    private void assertSilentFor(int seconds) throws Exception {
        world.run(seconds);
        assertThat(world.statuses).allMatch(HealthStatus::healthy);
        assertThat(messages()).isEmpty();
    }

    private void assertOneMessage(String part) {
        world.time.eventually("a message", () -> assertThat(messages()).isNotEmpty());
        assertThat(messages()).singleElement().asString().contains(part);
    }

    @Test
    void aSlowShutdownAndALongReplayShareTheGraceOfAnAbsence() throws Exception {
        start();
        world.member("n2", () -> JsonObject.of("lifecycle", "STOPPING"));
        world.member("n1", () -> leader("n3"));
        assertSilentFor(40);
        assertThat(world.get("/health/orders/members/n2")).contains("not-serving", "stopping");
        assertThat(world.advice("n3").getMap()).containsEntry("safe", false);
        assertThat(world.advice("n2").getMap()).containsEntry("safe", true);

        world.member(
                "n2",
                () -> reply("follower", "n1", "n1")
                        .put("lifecycle", "starting")
                        .put("applied_index", 0)
                        .put("started_at", 60.25));
        world.member("n1", () -> leader("n2", "n3"));
        assertSilentFor(125);
        assertThat(world.get("/health/orders/members/n2")).contains("not-serving", "starting");
        assertThat(world.advice("n3").getMap()).containsEntry("safe", false);

        world.run(30);
        assertOneMessage("(warning): orders is serving, but n2 is still starting");
    }

    @ParameterizedTest
    @ValueSource(strings = {"starting", "stopping"})
    void aMemberThatIsNotRunningVotesWhileTheLeaderHearsIt(String lifecycle) throws Exception {
        start();
        JsonObject idle = leader("n2");
        world.stop("n3");
        world.member("n1", () -> idle);
        world.member("n2", () -> JsonObject.of("lifecycle", lifecycle, "leader", null));
        world.run(40);
        assertThat(world.statuses).allMatch(HealthStatus::healthy);
        assertThat(world.advice("n2").getMap()).containsEntry("safe", false);

        world.member("n1", () -> idle.copy().put("peers", new JsonArray()));
        world.run(30);
        assertThat(world.incident().severity()).isEqualTo(Severity.PAGE);
        assertThat(world.incident().impact().service()).isEqualTo(Impact.Service.NOT_SERVING);
    }

    @Test
    void aGroupWhoseMembersAreAllStoppingPages() throws Exception {
        start();
        Stream.of("n1", "n2", "n3").forEach(name -> world.member(name, () -> JsonObject.of("lifecycle", "stopping")));
        world.run(30);

        assertOneMessage("(page): orders is down: n1, n2 and n3 are shutting down");
    }

    @Test
    void aGroupThatHasALeaderButNoRunningMemberPages() throws Exception {
        start();
        world.member("n1", () -> leader("n2", "n3").put("lifecycle", "starting"));
        Stream.of("n2", "n3")
                .forEach(name -> world.member(name, () -> follower().put("lifecycle", "starting")));
        world.run(45);

        assertOneMessage("(page): orders is down: n1, n2 and n3 are still starting");
    }

    @Test
    void anotherLifecycleIsIgnoredAndAnErrorGetsNoGrace() throws Exception {
        start();
        world.member("n2", () -> follower().put("lifecycle", "paused"));
        world.member("n3", () -> follower().put("lifecycle", JsonObject.of("phase", 1)));
        world.run(15);
        assertThat(world.statuses).containsOnly(HealthStatus.READY);

        world.member("n2", () -> JsonObject.of("lifecycle", "stopping", "error", "disk full"));
        world.run(25);
        assertThat(world.incident().conditions())
                .noneMatch(each -> each.condition().equals("member-down"));
        assertOneMessage("n2 is reporting an error");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOverdueProposalPagesAndARestartRepairsOnlyIfAMajorityApplies(boolean applies) throws Exception {
        start();
        JsonObject stuckLeader = leader("n2", "n3");
        JsonObject stuck = follower();
        Stream.of("n2", "n3").forEach(name -> world.member(name, () -> applies ? follower() : stuck));
        world.member("n1", () -> (applies ? leader("n2", "n3") : stuckLeader).put("oldest_wait_seconds", 5.5));
        world.run(2);
        world.run(40);

        assertThat(world.statuses).containsOnly(HealthStatus.NOT_READY);
        assertOneMessage("(page): orders is down: the leader n1 is not completing writes in time");
        assertThat(world.step().contains("restart")).isEqualTo(applies);
        assertThat(world.get("/metrics")).contains("quorumwatch_failure_tolerance{watched=\"orders\"} 0");
        assertThat(world.advice("n1").getMap()).containsEntry("safe", applies);
        assertThat(world.advice("n2").getMap()).containsEntry("safe", false);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 50})
    void theStepNamesALostClosureOnlyIfTheLeaderKeepsUpWithItsLog(int pending) throws Exception {
        start();
        world.member(
                "n1", () -> leader("n2", "n3").put("oldest_wait_seconds", 6).put("pending_proposals", pending));
        world.run(25);

        assertOneMessage("is not completing writes in time");
        assertThat(world.step().contains("closure that never ran")).isEqualTo(pending < 50);
    }

    @Test
    void aNewAgentDoesNotRelyOnAFollowerThatWasAlreadyStuck() throws Exception {
        world.member(
                "n1",
                () -> reply("leader", "n1", "n2", "n3").put("commit_index", 9).put("applied_index", 9));
        world.member(
                "n2", () -> reply("follower", "n1", "n1").put("commit_index", 9).put("applied_index", 9));
        world.member("n3", () -> reply("follower", "n1", "n1").put("pending_proposals", 2));
        world.watch("n1", "n2", "n3");
        world.run(15);

        assertThat(world.get("/health/orders/members/n3")).contains("not-serving");
        assertThat(world.advice("n2").getMap()).containsEntry("safe", false);
    }

    @Test
    void aRelapseNeverHasTheStartOfTheOutageBefore() throws Exception {
        start();
        world.member("n1", () -> leader("n2", "n3").put("oldest_wait_seconds", 6));
        world.run(30);
        world.member("n1", () -> leader("n2", "n3"));
        world.run(10);
        Instant served = world.time.wall().minusSeconds(8);
        world.incidents.clear();
        for (String name : List.of("n1", "n2", "n3")) {
            world.member(name, () -> JsonObject.of("error", "closed"));
        }
        world.run(20);

        assertThat(world.incidents)
                .flatExtracting(Incident::facts)
                .filteredOn(fact -> fact.kind() == IncidentFact.Kind.OUTAGE)
                .isNotEmpty()
                .allMatch(fact -> fact.since().isAfter(served));
    }

    @Test
    void aProposalMayWaitAsLongAsTheParameterSays() throws Exception {
        start(JsonObject.of("proposal-timeout", "20s"));
        world.member("n1", () -> leader("n2", "n3").put("oldest_wait_seconds", 20));

        assertSilentFor(15);
        assertThat(world.get("/api/v1/blind-spots")).doesNotContain("reply-");
    }

    @Test
    void entriesThatWaitOnFollowersFailOnlyTheirOwnRoutes() throws Exception {
        start();
        JsonObject idle = leader("n2", "n3");
        JsonObject waiting = follower().put("pending_proposals", 2);
        world.member("n1", () -> idle);
        Stream.of("n2", "n3").forEach(name -> world.member(name, () -> waiting));

        assertSilentFor(25);
        assertThat(world.get("/health/orders/members/n2")).contains("not-serving", "stalled");
    }

    @Test
    void aRemovedVoterThatKeepsRunningWarnsOnlyAfterTheGrace() throws Exception {
        voters = JsonArray.of("n1", "n2", "n3", "n4");
        start();
        voters = JsonArray.of("n1", "n2", "n3");
        dropFromTheGroup("n4");
        assertSilentFor(110);
        assertThat(world.incidents).isEmpty();
        assertThat(world.advice("n2").getMap()).containsEntry("safe", true).containsEntry("voters", 3);
        assertThat(world.advice("n4").getMap()).containsEntry("safe", true);

        world.run(30);
        assertOneMessage("(warning): orders is serving, but n4 is not among the voters");
    }

    @Test
    void twoVotersThatLeaveTogetherGetNoGrace() throws Exception {
        voters = JsonArray.of("n1", "n2", "n3", "n4", "n5");
        start();
        voters = JsonArray.of("n1", "n2", "n3");
        dropFromTheGroup("n4", "n5");
        world.run(25);

        assertThat(world.incident().summary()).contains("n4 and n5 are not among the voters");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMissingOrEmptyListRemovesNobody(boolean missing) throws Exception {
        voters = JsonArray.of("n1", "n2", "n3", "n4");
        start();
        voters = missing ? null : new JsonArray();
        dropFromTheGroup("n4");
        world.run(25);

        assertThat(world.incident().summary()).contains("n4").doesNotContain("not among the voters");
        assertThat(world.advice("n2").getMap()).containsEntry("safe", false).containsEntry("voters", 4);
    }

    @Test
    void aLearnerThatStopsWasNotRemoved() throws Exception {
        world.member("n1", () -> leader("n2", "n3", "n4"));
        Stream.of("n2", "n3").forEach(name -> world.member(name, this::follower));
        world.member("n4", () -> follower().put("role", "learner"));
        world.watch("n1", "n2", "n3", "n4");
        world.run(5);
        world.member("n4", () -> JsonObject.of("lifecycle", "stopping"));
        world.run(5);
        world.stop("n4");
        world.run(5);

        assertThat(new JsonObject(world.get("/api/v1/clusters/orders")).getJsonArray("removed"))
                .isEmpty();
    }

    private void dropFromTheGroup(String... names) {
        JsonObject alone = world.writing(reply("follower", null));
        Stream.of(names).forEach(name -> world.member(name, () -> alone));
        world.member("n1", () -> leader("n2", "n3"));
    }
}
