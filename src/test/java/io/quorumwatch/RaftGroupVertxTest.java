package io.quorumwatch;

import static io.quorumwatch.RaftWorld.reply;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Situation;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent that sees the mock members n1 to n3 of a group under writes. n1 leads. */
@Tag("slow")
class RaftGroupVertxTest {

    private static final List<String> NAMES = List.of("n1", "n2", "n3");

    @AutoClose
    private final RaftWorld world = new RaftWorld();

    private JsonObject leader(String... peers) {
        return world.writing(reply("Leader", "n1", peers));
    }

    private JsonObject follower() {
        return world.writing(reply("Follower", "n1", "n1"));
    }

    private void serve() {
        world.member("n1", () -> leader("n2", "n3"));
        world.member("n2", this::follower);
        world.member("n3", this::follower);
    }

    private void start() throws Exception {
        serve();
        world.watch("n1", "n2", "n3");
        world.run(40);
        assertThat(world.status("orders")).isEqualTo(HealthStatus.READY);
    }

    private void assertNeverDown() {
        assertThat(world.statuses).allMatch(HealthStatus::healthy);
        assertThat(world.incidents).noneMatch(incident -> incident.impact().service() == Impact.Service.NOT_SERVING);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeaderThatAppliesNothingIsAnOutageThatItsRestartRepairs(boolean commitIndexStopsToo) throws Exception {
        start();
        long stuckAt = world.index();
        world.member("n1", () -> {
            JsonObject reply = leader("n2", "n3").put("applied_index", stuckAt);
            return commitIndexStopsToo
                    ? reply.put("commit_index", stuckAt).put("pending_proposals", world.index() - stuckAt)
                    : reply;
        });
        world.run(8);
        world.run(20);

        for (int minute = 0; minute < 2; minute++) {
            assertThat(world.statuses).containsOnly(HealthStatus.NOT_READY);
            assertThat(world.incident().severity()).isEqualTo(Severity.PAGE);
            assertThat(world.incident().summary())
                    .startsWith("orders is down: the applied index of the leader n1 is not moving");
            assertThat(world.step()).startsWith("Take a thread dump of n1, then restart n1.");
            assertThat(world.advice("n1").getMap()).containsEntry("reason", "recommended");
            assertThat(world.advice("n2").getMap()).containsEntry("safe", false);
            world.run(60);
        }
    }

    @Test
    void aStuckLeaderMayNotRestartWhileAFollowerIsStuckToo() throws Exception {
        start();
        long stuckAt = world.index();
        world.member("n1", () -> leader("n2", "n3").put("applied_index", stuckAt));
        world.member("n2", () -> follower().put("applied_index", stuckAt));
        world.run(60);

        assertThat(world.incident().impact().service()).isEqualTo(Impact.Service.NOT_SERVING);
        assertThat(world.advice("n1").getMap()).containsEntry("safe", false);
        assertThat(world.step()).startsWith("Do not restart n1 yet.");
    }

    @Test
    void aStuckFollowerIsNoOutage() throws Exception {
        start();
        long stuckAt = world.index();
        world.member("n2", () -> follower().put("applied_index", stuckAt));
        world.run(60);

        assertNeverDown();
        assertThat(world.incident().summary()).startsWith("orders is serving, but the applied index of n2");
    }

    @Test
    void aFollowerThatHasFallenBehindIsNotReady() throws Exception {
        start();
        JsonObject frozen = follower();
        world.member("n2", () -> frozen);
        world.run(60);

        assertThat(world.get("/health/orders/members/n2")).contains("not-serving");
        assertThat(world.get("/health/orders/members/n3")).contains("\"serving\"");
    }

    @Test
    void aLeaderThatAppliesSlowlyIsNoOutage() throws Exception {
        start();
        long slowFrom = world.index();
        world.member("n1", () -> leader("n2", "n3").put("applied_index", slowFrom + (world.index() - slowFrom) / 5));
        world.run(60);

        assertNeverDown();
    }

    @Test
    void anAddedVoterWarnsAndCountsAsDownForRestartAdviceOnly() throws Exception {
        start();
        world.member("n1", () -> leader("n2", "n3").put("voters", new JsonArray(NAMES)));
        world.run(40);
        assertThat(world.incidents).isEmpty();
        assertThat(world.advice("n2").getMap()).containsEntry("safe", true);

        world.member("n1", () -> leader("n2", "n3", "n4").put("voters", JsonArray.of("n1", "n2", "n3", "n4")));
        world.run(40);

        assertThat(world.incident().severity()).isEqualTo(Severity.WARNING);
        assertThat(world.incident().summary())
                .contains("not watching every voter")
                .doesNotContain("one more failure");
        assertThat(world.step()).contains("n4");
        assertThat(world.advice("n2").getMap()).containsEntry("safe", false).containsEntry("voters", 4);

        world.stop("n3");
        world.member("n1", () -> leader("n2", "n4").put("voters", JsonArray.of("n1", "n2", "n3", "n4")));
        world.run(60);
        assertNeverDown();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLinkIsLostOnlyIfItsPeerIsStillAVoter(boolean removed) throws Exception {
        start();
        for (int change = 0; change < 5; change++) {
            world.member("n1", () -> leader("n2", "n3").put("voters", NAMES));
            world.run(40);
            world.member("n1", () -> leader("n2").put("voters", removed ? NAMES.subList(0, 2) : NAMES));
            world.run(6);
        }

        assertThat(world.incidents.stream()
                        .flatMap(incident -> incident.conditions().stream())
                        .anyMatch(each -> each.condition().equals("bond-flapping")))
                .isEqualTo(!removed);
    }

    @Test
    void aVoterThatReplacesAWatchedMemberWarns() throws Exception {
        start();
        world.member("n1", () -> leader("n2", "n4").put("voters", JsonArray.of("n1", "n2", "n4")));
        world.run(45);

        assertThat(world.incident().conditions())
                .anyMatch(each -> each.condition().equals("voter-unwatched"));
        assertThat(world.advice("n2").getMap()).containsEntry("safe", false);
    }

    @Test
    void withoutVotersAnUnknownPeerIsABlindSpotThatBlocksRestartsEvenOnceItHasStopped() throws Exception {
        start();
        world.member("n1", () -> leader("n2", "n3", "n4"));
        world.run(20);
        world.member("n1", () -> leader("n2", "n3"));
        world.run(120);

        assertThat(world.incidents).isEmpty();
        assertThat(world.get("/api/v1/blind-spots")).contains("a peer that is not watched");
        assertThat(world.advice("n2").getMap()).containsEntry("safe", false).containsEntry("voters", 4);

        world.member("n1", () -> leader("n2", "n3", "n4").put("voters", new JsonArray(NAMES)));
        world.run(10);
        assertThat(world.advice("n2").getMap()).containsEntry("safe", true);
    }

    @Test
    void aListenerServesWithoutAVote() throws Exception {
        serve();
        world.member("n1", () -> leader("n2", "n3", "n4").put("voters", new JsonArray(NAMES)));
        world.member("n4", () -> follower().put("role", "LISTENER"));
        world.watch("n4", "n1", "n2", "n3");
        world.run(60);

        assertThat(world.incidents).isEmpty();
        assertThat(world.get("/health/orders/members/n4")).contains("\"serving\"");
        assertThat(world.advice("n4").getMap()).containsEntry("reason", "no-vote");
        assertThat(world.advice("n2").getMap()).containsEntry("safe", true).containsEntry("voters", 3);
    }

    @Test
    void anErrorMakesItsMemberNotServingAndIsQuotedOnOneShortLine() throws Exception {
        start();
        world.member("n3", () -> follower().put("error", " "));
        world.member(
                "n2", () -> JsonObject.of("error", "log is\r\ncorrupt at https://u:secret@disk/ " + "x".repeat(5000)));
        world.member("n1", () -> leader("n3"));
        world.run(130);

        assertNeverDown();
        assertThat(world.incident().severity()).isEqualTo(Severity.WARNING);
        assertThat(world.advice("n2").getMap()).containsEntry("safe", true);
        assertThat(world.get("/health/orders/members/n2")).contains("not-serving", "unhealthy");
        assertThat(world.get("/health/orders/members/n3")).contains("\"serving\"");
        assertThat(world.incident().summary())
                .startsWith("orders is serving, but n2 is reporting an error. n2 reports \"log is corrupt at ")
                .doesNotContain("secret", "\n", "does not respond")
                .hasSizeLessThan(450);
    }

    @Test
    void aGroupWhoseMembersAllReportAnErrorIsDown() throws Exception {
        start();
        NAMES.forEach(name -> world.member(name, () -> JsonObject.of("error", "STATE_ERROR")));
        world.run(30);

        assertThat(world.incident().severity()).isEqualTo(Severity.PAGE);
        assertThat(world.incident().summary())
                .startsWith("orders is down: n1, n2 and n3 are reporting an error")
                .contains("STATE_ERROR");
        assertThat(world.advice("n1").getString("message")).doesNotContain("Nothing shows");
    }

    @Test
    void aFollowerThatLearnsOfCommitsLateIsScrapedAgainForAdvice() throws Exception {
        start();
        // It learns of the commits twice a second, and is then still behind.
        Stream.of("n2", "n3")
                .forEach(name -> world.member(name, () -> {
                    long known = (world.index() - 1) / 3 * 3;
                    return follower().put("commit_index", known).put("applied_index", known);
                }));
        world.run(5);

        for (int request = 0; request < 24; request++) {
            assertThat(world.advice(NAMES.get(request % 3)).getMap()).containsEntry("safe", true);
            world.time.run(Duration.ofMillis(1100), () -> {});
        }
    }

    @Test
    void aFollowerWhoseIndexDoesNotMoveBlocksTheRestartOfAnother() throws Exception {
        start();
        JsonObject frozen = follower();
        world.member("n3", () -> frozen);
        world.run(1);

        assertThat(world.advice("n2").getMap()).containsEntry("safe", false);
    }

    @Test
    void aMalformedReplyIsQuotedAndNoCommandIsNamedWithoutAPort() throws Exception {
        NAMES.forEach(name -> world.member(name, () -> follower().put("role", "boss")));
        world.deploy(new AgentOptions().addCluster(RaftWorld.cluster("orders", "n1", "n2", "n3")));
        world.run(90);

        assertThat(world.incident().severity()).isEqualTo(Severity.PAGE);
        assertThat(world.step()).contains("the reply's field role must be leader, follower, candidate or learner");

        serve();
        world.run(30);
        for (String name : NAMES) {
            world.stop(name);
            world.run(70);
        }
        assertThat(world.incidents)
                .flatMap(Situation::of)
                .filteredOn(situation -> situation.firstStep() != null)
                .isNotEmpty()
                .allSatisfy(situation -> assertThat(
                                situation.next() + situation.firstStep().text())
                        .doesNotContain("quorumwatch"));
    }

    @Test
    void aPauseOfTheJvmDuringARequestFailsNoScrape() throws Exception {
        List<Message<Object>> held = new CopyOnWriteArrayList<>();
        List<MemberReading> readings = new CopyOnWriteArrayList<>();
        world.vertx.eventBus().consumer("raft.n1", held::add);
        world.watch("n1");
        world.vertx
                .eventBus()
                .<MemberReading>localConsumer(Addresses.reading("orders"), each -> readings.add(each.body()));
        for (int step = 0; step < 100 && held.isEmpty(); step++) {
            world.time.run(Duration.ofMillis(25), () -> {});
        }

        world.time.pause(Duration.ofSeconds(2));
        world.time.run(Duration.ofMillis(25), () -> {});
        world.time.run(Duration.ofSeconds(3), () -> {
            held.forEach(request -> request.reply(reply("leader", "n1")));
            held.clear();
        });

        assertThat(readings).isNotEmpty().allMatch(MemberReading::seen);
    }
}
