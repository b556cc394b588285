package io.quorumwatch.profile;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import io.quorumwatch.testing.Looks;
import io.quorumwatch.testing.TestClusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What single pages of Netsy mean, with the traps of facts/netsy-zksync.md B.3. */
class NetsyReadingTest {

    private final ClusterConfig cluster = TestClusters.of("shop", "netsy", Map.of(), "n1", "n2", "n3");
    private final LookReader reader = Profiles.load().readerFor(cluster);

    @CanIgnoreReturnValue
    private MemberReading read(String member, long millis, String health, String primary, String... more) {
        List<String> lines = new ArrayList<>(List.of(more));
        lines.add("netsy_info{cluster_id=\"shop\",quorum_config=\"majority\"} 1");
        for (String state : List.of("loading", "healthy", "degraded")) {
            lines.add("netsy_state_health{state=\"" + state + "\"} " + (state.equals(health) ? 1 : 0));
        }
        for (String state : List.of("replica", "starting", "active", "draining")) {
            lines.add("netsy_state_primary{state=\"" + state + "\"} " + (state.equals(primary) ? 1 : 0));
        }
        return reader.read(Looks.page(cluster, member, millis, lines.toArray(String[]::new)));
    }

    @Test
    void aReplicaHasARevisionAlthoughItsLatestOneStaysZero() {
        Signals signals = read("n2", 0, "healthy", "replica", "netsy_committed_revision 70", "netsy_latest_revision 0")
                .signals();

        assertThat(signals.get(Signal.COMMIT_INDEX)).isEqualTo(70);
        assertThat(signals.isFalse(Signal.LEADS)).isTrue();
        assertThat(signals.isTrue(Signal.IN_GROUP)).isTrue();
        assertThat(signals.isFalse(Signal.DEGRADED)).isTrue();
    }

    @Test
    void aNodeThatIsLoadingHasNotJoined() {
        assertThat(read("n1", 0, "loading", "replica").signals().isFalse(Signal.IN_GROUP))
                .isTrue();
        assertThat(read("n1", 1000, "degraded", "replica").signals().isTrue(Signal.IN_GROUP))
                .isTrue();
    }

    @Test
    void startingAndDrainingAreNoLead() {
        for (String state : List.of("starting", "draining")) {
            Signals signals = read("n1", 0, "healthy", state).signals();

            assertThat(signals.isFalse(Signal.LEADS)).as(state).isTrue();
            assertThat(signals.isTrue(Signal.CHANGES_LEAD)).as(state).isTrue();
        }
        assertThat(read("n1", 0, "healthy", "active").signals().isFalse(Signal.CHANGES_LEAD))
                .isTrue();
    }

    @Test
    void aNodeThatIsToldNotToWaitForReplicasLacksNothing() {
        String sync = "netsy_primary_write_path{path=\"sync\"} 1";
        String quorum = "netsy_primary_write_path{path=\"quorum\"} 0";
        assertThat(read("n1", 0, "healthy", "active", sync, quorum).signals().isFalse(Signal.QUORUM_WRITES))
                .isTrue();

        String disabled = "netsy_info{cluster_id=\"shop\",quorum_config=\"disabled\"} 1";
        assertThat(reader.read(Looks.page(cluster, "n1", 1000, disabled, sync, quorum))
                        .signals()
                        .isTrue(Signal.QUORUM_WRITES))
                .isTrue();
    }

    @Test
    void beforeTheFirstWriteNothingSaysHowWritesAreConfirmed() {
        assertThat(read("n1", 0, "healthy", "active").signals().has(Signal.QUORUM_WRITES))
                .isFalse();
    }

    @Test
    void streamsThatAreAllThereLinkEverybody() {
        var first = read("n2", 0, "healthy", "replica");
        assertThat(first.links()).as("the Primary is not known yet").isEmpty();
        read("n3", 1, "healthy", "replica");

        MemberReading primary = read("n1", 2, "healthy", "active", "netsy_primary_replication_streams 2");
        assertThat(primary.links()).isEqualTo(Map.of("n2", true, "n3", true));
        assertThat(read("n2", 3, "healthy", "replica").links()).isEqualTo(Map.of("n1", true, "n3", true));
    }

    @Test
    void whoStandsWhereThePrimaryWasBeforeLacksTheStreamThatIsMissing() {
        primaryAt(0, 10);
        follower("n2", 1, 10);
        follower("n3", 2, 10);
        primaryAt(1000, 20);
        follower("n2", 1001, 20);
        follower("n3", 1002, 10);
        primaryAt(2000, 30);

        MemberReading apart = follower("n3", 2002, 10);
        assertThat(apart.links()).isEqualTo(Map.of("n1", false, "n2", false));
        assertThat(apart.signals().isFalse(Signal.HEARS_LEADER)).isTrue();
        assertThat(follower("n2", 2003, 30).links()).isEqualTo(Map.of("n1", true, "n3", false));
    }

    @Test
    void whereNothingIsWrittenNobodyKnowsWhoseStreamIsMissing() {
        primaryAt(0, 10);
        follower("n2", 1, 10);
        follower("n3", 2, 10);

        MemberReading primary = primaryAt(1000, 10);
        assertThat(primary.links()).isEmpty();
        assertThat(primary.signals().get(Signal.BONDS)).as("but that one is").isOne();
        assertThat(follower("n2", 1001, 10).signals().has(Signal.BONDS)).isFalse();
    }

    @CanIgnoreReturnValue
    private MemberReading primaryAt(long millis, long revision) {
        return read(
                "n1",
                millis,
                "healthy",
                "active",
                "netsy_primary_replication_streams 1",
                "netsy_committed_revision " + revision);
    }

    @CanIgnoreReturnValue
    private MemberReading follower(String member, long millis, long revision) {
        return read(member, millis, "healthy", "replica", "netsy_committed_revision " + revision);
    }

    @Test
    void nobodyLeadsWhileTheElectorHoldsElections() {
        String series = "netsy_elector_primary_elections_total{result=\"failure\"} ";
        read("n2", 0, "healthy", "replica", series + 7);
        assertThat(read("n3", 1, "healthy", "replica").signals().has(Signal.HEARS_LEADER))
                .as("counts of an earlier term say nothing")
                .isFalse();

        read("n2", 1000, "healthy", "replica", series + 9);
        assertThat(read("n3", 1001, "healthy", "replica").signals().isFalse(Signal.HEARS_LEADER))
                .isTrue();
    }

    @Test
    void requestsThatFailAreCountedFromNoneOn() {
        String requests = "netsy_client_requests_total{kind=\"put\",result=";
        assertThat(read("n1", 0, "healthy", "replica", requests + "\"success\"} 12")
                        .signals()
                        .get(Signal.PROPOSALS_FAILED))
                .isZero();
        assertThat(read("n1", 1000, "healthy", "replica", requests + "\"success\"} 12", requests + "\"error\"} 3")
                        .signals()
                        .get(Signal.PROPOSALS_FAILED))
                .isEqualTo(3);
    }

    @Test
    void aPageOfAnotherClusterIsOfNobodyHere() {
        read("n1", 0, "healthy", "active");
        read("n2", 1, "healthy", "replica");
        String foreign = "netsy_info{cluster_id=\"elsewhere\"} 1";

        MemberReading stranger =
                reader.read(Looks.page(cluster, "n3", 2, foreign, "netsy_state_primary{state=\"active\"} 1"));
        assertThat(stranger.signals().isFalse(Signal.IN_GROUP)).isTrue();
        assertThat(stranger.group()).isEqualTo("elsewhere");
    }

    @Test
    void aForeignElectorIsNoneOfOurs() {
        read("n1", 0, "healthy", "active");
        read("n2", 1, "healthy", "replica");

        Signals foreign = reader.read(Looks.page(
                        cluster,
                        "n3",
                        2,
                        "netsy_info{cluster_id=\"elsewhere\"} 1",
                        "netsy_state_elector{state=\"leader\"} 1"))
                .signals();
        assertThat(foreign.asMap()).containsOnlyKeys(Signal.IN_GROUP);
    }

    @Test
    void whoIsOursIsLearnedAnewWhenTheMembersAreOthers() {
        ClusterConfig four = TestClusters.of("shop", "netsy", Map.of(), "a1", "a2", "b1", "b2");
        LookReader moving = Profiles.load().readerFor(four);
        for (String member : List.of("a1", "a2", "b1", "b2")) {
            assertThat(inGroup(moving, four, member)).as(member).isEqualTo(member.startsWith("a") ? 1 : 0);
        }
        moving.change(TestClusters.of("shop", "netsy", Map.of(), "b1", "b2"));

        assertThat(inGroup(moving, four, "b1")).isEqualTo(1);
    }

    private static double inGroup(LookReader reader, ClusterConfig cluster, String member) {
        String info = "netsy_info{cluster_id=\"" + member.charAt(0) + "\"} 1";
        return reader.read(Looks.page(cluster, member, 0, info, "netsy_state_health{state=\"healthy\"} 1"))
                .signals()
                .get(Signal.IN_GROUP);
    }

    @Test
    void aNodeThatDegradesDuringBackfillIsStillLoading() {
        String registered = "netsy_loading_stage_duration_seconds_count{stage=\"registration\"} 1";
        assertThat(read("n1", 0, "degraded", "replica", registered).signals().get(Signal.IN_GROUP))
                .isZero();
    }

    @Test
    void theStreamOfALoadingNodeDoesNotHideAMissingOne() {
        primaryAt(0, 10);
        read("n2", 1, "loading", "replica", "netsy_committed_revision 10");
        assertThat(follower("n3", 2, 5).links()).isEqualTo(Map.of("n1", false));
    }

    @Test
    void aNewPrimaryGetsTimeToOpenItsStreams() {
        read("n1", 0, "healthy", "starting");
        for (int second = 1; second <= 6; second++) {
            follower("n2", second * 1000L, 10);
            MemberReading primary =
                    read("n1", second * 1000L, "healthy", "active", "netsy_primary_replication_streams 0");
            assertThat(primary.signals().has(Signal.BONDS))
                    .as("second %d", second)
                    .isEqualTo(second == 6);
        }
    }

    @Test
    void aNewElectorWithoutItsMemberListReportsNoNodeCount() {
        assertThat(read("n1", 0, "healthy", "replica", "netsy_elector_registered_nodes 0")
                        .signals()
                        .has(Signal.SERVERS_REGISTERED))
                .isFalse();
    }
}
