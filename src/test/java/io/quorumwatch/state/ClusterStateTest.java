package io.quorumwatch.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.health.Committee;
import io.quorumwatch.testing.Records;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterStateTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final ClusterState initial = ClusterState.initial(Committee.of(3));

    @Test
    void aReadingLeavesEarlierStatesUnchanged() {
        ClusterState first = initial.with(reading(1, "a", true, 0));
        ClusterState second = first.with(reading(1, "a", false, 1)).with(reading(2, "b", true, 1));

        assertThat(initial.leaders(START)).isEmpty();
        assertThat(first.leaders(START)).containsExactly("server-1");
        assertThat(first.leaderChanges()).isZero();
        assertThat(second.leaders(START.plusSeconds(1))).containsExactly("server-2");
        assertThat(second.afterClockJump().leaderChanges()).isOne();
    }

    @Test
    void reachingTheLeaderThroughAnotherAddressIsNoLeaderChange() {
        ClusterState state = initial.with(reading(2, "a", true, 0)).with(reading(1, "a", true, 0));

        assertThat(state.membership().duplicates()).isEqualTo(Map.of("server-2", "server-1"));
        assertThat(state.leaderChanges()).isZero();
    }

    @Test
    void aReplacedMemberIsNoLoadBalancerButAlternatingIdsAre() {
        ClusterState replaced = initial.with(reading(1, "a", false, 0)).with(reading(1, "b", false, 1));
        ClusterState alternating = replaced.with(reading(1, "a", false, 2));

        assertThat(replaced.members()).noneMatch(ObservedMember::loadBalanced);
        assertThat(alternating.members()).anyMatch(ObservedMember::loadBalanced);
        assertThat(alternating.with(reading(1, "a", false, 302)).members()).noneMatch(ObservedMember::loadBalanced);
    }

    private static MemberReading reading(int member, String id, boolean leads, int second) {
        Instant at = START.plusSeconds(second);
        Signals.Builder signals = new Signals.Builder();
        signals.set(Signal.LEADS, leads ? 1 : 0);
        return Records.reading(
                        "acme",
                        "server-" + member,
                        "committee",
                        at,
                        at,
                        null,
                        false,
                        false,
                        Signals.NONE,
                        Map.of(),
                        id,
                        null,
                        null)
                .with(signals.build(), Records.memberStatus(null, null, null, null, List.of(id), false, null, null));
    }
}
