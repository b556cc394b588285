package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * An etcd follower is cut off, as when its name moves to another address, and its connections return one at a time. The peer gauges show
 * every link as up throughout.
 */
@Tag("simulation")
class HalfRestoredLinkTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final int LEADER = 0;
    private static final int CUT = 2;

    /** What passes between the leader and the follower. */
    enum Link {
        DOWN(false, false),
        TO_FOLLOWER_ONLY(true, false),
        TO_LEADER_ONLY(false, true),
        HEARTBEATS_ONLY(true, true),
        UP(true, true);

        private final boolean toFollower;
        private final boolean toLeader;

        Link(boolean toFollower, boolean toLeader) {
            this.toFollower = toFollower;
            this.toLeader = toLeader;
        }
    }

    private final VirtualWatch watch = new VirtualWatch("""
            clusters:
            - name: kv
              profile: etcd
              members:
              - {name: m0, metrics: "http://m0:2379"}
              - {name: m1, metrics: "http://m1:2379"}
              - {name: m2, metrics: "http://m2:2379"}
            """, START, profile -> FamilyFilter.NONE);

    private final long[][] received = new long[3][3];
    private int second;
    private int followerIndex;

    @ParameterizedTest
    @EnumSource(names = {"TO_FOLLOWER_ONLY", "TO_LEADER_ONLY", "HEARTBEATS_ONLY"})
    void theNetworkStaysTheCauseUntilEntriesFlow(Link halfRestored) {
        run(20, Link.UP);
        run(40, Link.DOWN);
        int restoredAt = watch.incidents().size() - 1;
        run(45, halfRestored);

        assertThat(watch.incidents().subList(restoredAt, watch.incidents().size()))
                .allSatisfy(incident -> {
                    assertThat(incident.firstCause().cause()).isEqualTo("network-partition");
                    assertThat(incident.firstCause().recovered()).isFalse();
                    assertThat(incident.causes()).extracting(RankedCause::cause).doesNotContain("member-frozen");
                });

        run(90, Link.UP);
        assertThat(watch.latest().values()).singleElement().matches(Incident::resolved);
    }

    private void run(int seconds, Link link) {
        for (int end = second + seconds; second < end; second++) {
            received[LEADER][1]++;
            received[1][LEADER]++;
            received[CUT][LEADER] += link.toFollower ? 1 : 0;
            received[LEADER][CUT] += link.toLeader ? 1 : 0;
            // A follower without a leader asks every peer for its vote.
            received[1][CUT] += link.toLeader && !link.toFollower ? 1 : 0;
            followerIndex = link == Link.UP ? leaderIndex() : followerIndex;
            for (int member = 0; member < 3; member++) {
                Instant at = START.plusSeconds(second).plusMillis(10L * member);
                watch.look(RecordedLooks.of(
                        1, at, at.plusMillis(2), "m" + member, null, 200, metrics(member, link), false));
            }
        }
    }

    private int leaderIndex() {
        return 100 + 10 * second;
    }

    private String metrics(int member, Link link) {
        StringBuilder text = new StringBuilder("""
                etcd_server_id{server_id="a%d"} 1
                etcd_server_has_leader %d
                etcd_server_is_leader %d
                etcd_server_proposals_committed_total %d
                etcd_network_peer_sent_bytes_total %d
                """.formatted(
                        member,
                        member != CUT || link.toFollower ? 1 : 0,
                        member == LEADER ? 1 : 0,
                        member == CUT ? followerIndex : leaderIndex(),
                        second));
        for (int peer = 0; peer < 3; peer++) {
            if (peer != member) {
                text.append("""
                        etcd_network_active_peers{Local="a%d",Remote="a%d"} 1
                        etcd_network_peer_received_bytes_total{From="a%d"} %d
                        """.formatted(member, peer, peer, received[member][peer]));
            }
        }
        return text.toString();
    }
}
