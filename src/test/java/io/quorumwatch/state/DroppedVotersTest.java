package io.quorumwatch.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.health.Reading;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.TestClusters;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The members a, b and c were the voters. Only a responds. */
class DroppedVotersTest {

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private ClusterState state;

    @Test
    void aDroppedMajorityIsRememberedUntilEachIsListedAgain() {
        watch("etcd");
        lists(true, voter("a"));
        state = state.afterClockJump();
        lists(true, voter("a"));
        assertThat(dropped()).containsExactly("b", "c");

        lists(true, voter("a"), new Peer("new-id", "", true, "http://b:2380"));
        assertThat(dropped()).containsExactly("c");
    }

    @Test
    void aRestartedAgentRemembersThemUntilALeaderListsThem() {
        watch("etcd");
        lists(true, voter("a"));

        state = ClusterState.initial(state.plan(), state.droppedVoters().toStore());
        assertThat(dropped()).containsExactly("b", "c");
        lists(false, voter("a"), voter("b"), voter("c"));
        lists(true, voter("a"));
        assertThat(dropped()).containsExactly("b", "c");

        lists(true, voter("a"), new Peer("new-id", "", true, "http://b:2380"));
        assertThat(dropped()).containsExactly("c");
    }

    @Test
    void removalsDoNotAddUp() {
        watch("etcd");
        lists(true, voter("a"), voter("b"));
        lists(true, voter("a"));

        assertThat(dropped()).isEmpty();
    }

    @Test
    void aRestoreOfAllMembersWithNewIdsDropsNone() {
        watch("etcd");
        lists(true, voter("a"), new Peer("2", "b", false, "http://b:2380"), new Peer("3", "c", false, "http://c:2380"));

        assertThat(dropped()).isEmpty();
    }

    @Test
    void onlyALeadersListEndsIt() {
        watch("etcd");
        lists(true, voter("a"));
        lists(false, voter("a"), voter("b"), voter("c"));

        assertThat(dropped()).containsExactly("b", "c");
    }

    @Test
    void patroniIsExempt() {
        watch("patroni");
        lists(true, voter("a"));

        assertThat(dropped()).isEmpty();
    }

    private void watch(String profile) {
        ClusterConfig cluster = TestClusters.of("acme", profile, Map.of(), "a", "b", "c");
        state = ClusterState.initial(Profiles.load().profile(cluster).plan(cluster));
        lists(true, voter("a"), voter("b"), voter("c"));
    }

    private void lists(boolean leads, Peer... list) {
        now = now.plusSeconds(1);
        Signals signals = Reading.of("a").with(Signal.LEADS, leads ? 1 : 0).signals();
        state = state.with(Records.reading(
                        "acme", "a", "member", now, now, null, false, false, signals, Map.of(), "id-a", null, null)
                .with(signals, Records.memberStatus(null, null, null, List.of(list), List.of(), false, null, null)));
    }

    private List<String> dropped() {
        return Stream.of("a", "b", "c").filter(state.droppedVoters()::contains).toList();
    }

    private static Peer voter(String name) {
        return new Peer("id-" + name, name, false, "http://" + name + ":2380");
    }
}
