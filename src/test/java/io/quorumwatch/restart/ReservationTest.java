package io.quorumwatch.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.health.Reading;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.TestClusters;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The pod "old" is reserved, and its Deployment replaces it by "new". The leader "a" and "b" stay. */
class ReservationTest {

    private static final Instant FROM = Instant.parse("2026-05-01T12:00:00Z");
    private static final Instant BEFORE = FROM.minusSeconds(3600);
    private static final Instant AFTER = FROM.plusSeconds(5);

    private Instant now = FROM.minusSeconds(5);
    private ClusterState state = ClusterState.initial(pods("a", "b", "old"));
    private final Reservation reservation;

    ReservationTest() {
        serve(BEFORE, "a", "b", "old");
        reservation = Reservation.of(state, "old", "guard", FROM, FROM.plusSeconds(600));
        now = FROM.plusSeconds(10);
        serve(BEFORE, "a", "b");
    }

    @Test
    void endsOnceTheSuccessorServes() {
        state = state.withPlan(pods("a", "b"));
        assertThat(isFulfilled()).as("without a successor").isFalse();

        state = state.withPlan(pods("a", "b", "new"));
        assertThat(isFulfilled()).as("before its first scrape").isFalse();

        state = state.with(Reading.of("new").at(now).failed(ScrapeFailure.REFUSED));
        assertThat(isFulfilled()).as("while it is down").isFalse();

        serve(AFTER, "new");
        assertThat(isFulfilled()).isTrue();
    }

    @Test
    void noRestartEndsOneThatLastsUntilItsRelease() {
        Reservation restarted = Reservation.untilRelease("kv", "b", "roll", FROM, FROM.plusSeconds(600));
        Reservation replaced = Reservation.untilRelease("kv", "old", "roll", FROM, FROM.plusSeconds(600));
        state = state.withPlan(pods("a", "b", "new"));
        serve(AFTER, "b", "new");

        assertThat(restarted.hasReturned(state, now)).isTrue();
        assertThat(restarted.isFulfilled(state, now)).isFalse();
        assertThat(replaced.isFulfilled(state, now)).isFalse();
        assertThat(restarted.describe()).endsWith("or until it is released.");
    }

    @Test
    void lastsWhileTheOldNameIsWatched() {
        state = state.withPlan(pods("a", "b", "old", "new"));
        serve(AFTER, "new");

        assertThat(isFulfilled()).isFalse();
    }

    @Test
    void lastsWhileAnyNewPodCouldBeTheSuccessor() {
        state = state.withPlan(pods("a", "b", "new", "extra"));
        serve(AFTER, "extra");

        assertThat(isFulfilled()).isFalse();
    }

    @Test
    void theRestartOfAPeerDoesNotEndIt() {
        state = state.withPlan(pods("a", "b"));
        serve(AFTER, "b");

        assertThat(isFulfilled()).isFalse();
    }

    @Test
    void renamingAConfiguredMemberDoesNotEndIt() {
        state = state.withPlan(plan(List.of(pod("a"), pod("b"), TestClusters.member("new", "member"))));
        serve(BEFORE, "new");

        assertThat(isFulfilled()).isFalse();
    }

    @Test
    void anAgentThatStartedLaterNeedsANewProcess() {
        state = ClusterState.initial(pods("a", "b", "new"));
        serve(BEFORE, "a", "b", "new");
        assertThat(isFulfilled()).isFalse();

        serve(AFTER, "new");
        assertThat(isFulfilled()).isTrue();
    }

    @Test
    void anAgentThatStartedLaterNeedsEveryVoter() {
        state = ClusterState.initial(pods("a", "b"));
        serve(AFTER, "a", "b");

        assertThat(state.serving("b", now).serves()).isTrue();
        assertThat(isFulfilled()).isFalse();
    }

    @Test
    void aMemberThatWasNeverSeenNeedsAProcessThatBeganLater() {
        for (Instant started : List.of(BEFORE, AFTER)) {
            state = ClusterState.initial(pods("a", "b", "old"));
            Reservation unseen = Reservation.of(state, "old", "guard", FROM, FROM.plusSeconds(600));
            serve(started, "a", "b", "old");

            assertThat(unseen.isFulfilled(state, now)).isEqualTo(started.equals(AFTER));
        }
    }

    private boolean isFulfilled() {
        return reservation.isFulfilled(state, now);
    }

    private void serve(Instant started, String... names) {
        for (int scrape = 0; scrape < 2; scrape++) {
            now = now.plusMillis(100);
            for (String name : names) {
                state = state.with(Reading.of(name)
                        .at(now)
                        .with(Signal.LEADS, name.equals("a") ? 1 : 0)
                        .with(Signal.HEARS_LEADER, 1)
                        .with(Signal.BONDS, 2)
                        .with(Signal.COMMIT_INDEX, 1)
                        .with(Signal.APPLIED_INDEX, 1)
                        .with(Signal.START_TIME, (double) started.getEpochSecond())
                        .reading());
            }
        }
    }

    private static WatchPlan pods(String... names) {
        return plan(Stream.of(names).map(ReservationTest::pod).toList());
    }

    private static MemberConfig pod(String name) {
        return TestClusters.member(name, "member")
                .withPod(Records.pod("storage", name, "10.0.0.1", Pod.State.RUNNING, "", null));
    }

    private static WatchPlan plan(List<MemberConfig> members) {
        return WatchPlan.of(
                TestClusters.of("kv", "etcd", Map.of("committee-size", 3L)).withMembers(members),
                Set.of("member"),
                Map.of());
    }
}
