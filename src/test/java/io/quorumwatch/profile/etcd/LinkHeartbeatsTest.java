package io.quorumwatch.profile.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.cli.replay.Replayed;
import io.quorumwatch.testing.Looks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A model of etcd's link heartbeats. Member 1 leads, and exchanges Raft messages with every other. */
@Tag("slow")
class LinkHeartbeatsTest {

    @ParameterizedTest
    @CsvSource({"4, 3, 1, 5", "5, 5, 1, 5", "6, 3, 30, 5", "7, 7, 1, 5", "7, 5, 30, 5", "6, 3, 1, 10", "5, 3, 1, 30"})
    void aCutBetweenFollowersIsMissingUntilItIsRepaired(int version, int size, int poll, int readTimeout) {
        Model etcd = new Model(size, size, poll, version, readTimeout);
        etcd.run(420);
        assertThat(etcd.evaluation.everFired()).isEmpty();

        etcd.cut(2, 3);
        etcd.run(240);
        assertThat(etcd.evaluation.firing()).containsExactly("bond-missing m2", "bond-missing m3", "partition");

        etcd.lost.clear();
        etcd.run(240);
        assertThat(etcd.evaluation.firing()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"3, 30", "3, 31", "3, 32", "3, 33", "3, 34", "5, 40", "5, 41", "5, 42", "5, 43", "5, 44"})
    void aLinkChangesOnceWhileItsCutMovesThroughTheWindow(int size, int healthySeconds) {
        Model etcd = new Model(size, size, 1, 5, 5);
        etcd.run(healthySeconds);
        etcd.cut(size - 1, size);
        List<Boolean> states = new ArrayList<>(List.of(true));
        for (int second = 0; second < 80; second++) {
            if (second == 40) {
                etcd.lost.clear();
            }
            etcd.run(1);
            Boolean up = etcd.evaluation.latest().links().get("m" + (size - 1));
            if (!states.get(states.size() - 1).equals(up)) {
                states.add(up);
            }
        }
        assertThat(states).containsExactly(true, false, true);
    }

    @Test
    void aCutFromBeforeTheAgentsStartIsFound() {
        Model etcd = new Model(3, 3, 1, 6, 5);
        etcd.cut(2, 3);
        etcd.run(200);
        assertThat(etcd.evaluation.firing()).contains("bond-missing m2", "bond-missing m3");
    }

    @Test
    void aCutOutlastsTheRestartOfAnotherMember() {
        Model etcd = new Model(5, 5, 1, 6, 5);
        etcd.cut(2, 3);
        etcd.run(90);
        etcd.restart(5);
        for (int i = 0; i < 20; i++) {
            etcd.run(5);
            assertThat(etcd.evaluation.firing()).contains("bond-missing m2", "bond-missing m3");
        }
    }

    @Test
    void twoCutsThatCannotBeAssignedOnlyWarn() {
        Model etcd = new Model(5, 5, 1, 6, 5);
        etcd.run(30);
        etcd.cut(2, 3);
        etcd.cut(4, 5);
        etcd.run(200);
        assertThat(etcd.evaluation.firing()).hasSize(4).allMatch(name -> name.startsWith("link-heartbeats-missing"));
    }

    @Test
    void aShortfallThatAnUnwatchedMemberMayExplainOnlyWarns() {
        Model etcd = new Model(4, 3, 1, 6, 5);
        etcd.run(30);
        etcd.cut(2, 4);
        etcd.cut(3, 4);
        etcd.run(200);
        assertThat(etcd.evaluation.everFired())
                .containsExactly("link-heartbeats-missing m2", "link-heartbeats-missing m3");
    }

    @Test
    void aLinkThatCarriesRaftMessagesIsNotMissing() {
        Model etcd = new Model(3, 3, 1, 6, 5);
        etcd.run(30);
        etcd.cut(1, 2);
        etcd.run(200);
        assertThat(etcd.evaluation.everFired())
                .containsExactly("link-heartbeats-missing m1", "link-heartbeats-missing m2");
    }

    @Test
    void aGaugeOfZeroIsStaleOnlyIfBothEndsHearAll() {
        Model etcd = new Model(3, 3, 1, 6, 5);
        etcd.run(30);
        etcd.zero.add(List.of(2, 3));
        etcd.run(120);
        assertThat(etcd.evaluation.firing()).isEmpty();

        etcd.lost.add(List.of(3, 2));
        etcd.run(120);
        assertThat(etcd.evaluation.firing()).contains("bond-missing m2");
    }

    @ParameterizedTest
    @CsvSource({"4, 5, 5, 5", "5, 6, 5, 5", "6, 7, 5, 5", "7, 6, 5, 5", "6, 6, 5, 10", "6, 6, 5, 30", "6, 6, 30, 5"})
    void aRolloutOfAVersionOrAReadTimeoutIsSilent(int from, int to, int oldTimeout, int newTimeout) {
        Model etcd = new Model(3, 3, 1, from, oldTimeout);
        for (int member = 3; member >= 1; member--) {
            etcd.run(400);
            etcd.versions[member] = to;
            etcd.timeouts[member] = newTimeout;
            etcd.restart(member);
        }
        etcd.run(400);
        assertThat(etcd.evaluation.everFired()).isEmpty();
    }

    /** m3 leads. The link between m1 and m2 is cut at about second 46, and m3 stops at 116. */
    @Test
    @Tag("simulation")
    void aSilentLinkRefusesOnlyTheRestartThatNeedsIt() {
        Replayed run = Replayed.of("recordings/etcd/silent-follower-link");

        assertThat(run.adviceAt(100, "m3").safe()).isFalse();
        assertThat(run.adviceAt(100, "m3").message()).contains("m1 and m2", "This ends when");
        assertThat(run.adviceAt(100, "m1").safe()).isTrue();
        assertThat(run.adviceAt(100, "m2").safe()).isTrue();
    }

    @Test
    void theLeadersApprovalDoubtsTheLinksUntilHeartbeatsProveThem() {
        Model etcd = new Model(3, 3, 1, 6, 5);
        etcd.run(5);
        assertThat(etcd.leaderDoubtsLinks()).isTrue();
        etcd.run(15);
        assertThat(etcd.leaderDoubtsLinks()).isFalse();
        etcd.restart(2);
        etcd.run(3);
        assertThat(etcd.leaderDoubtsLinks()).isTrue();
    }

    private static final class Model {

        final EtcdEvaluation evaluation;
        final int[] versions;
        final int[] timeouts;

        /** As receiver and sender: the heartbeats that are lost, and the gauges that are zero. */
        final Set<List<Integer>> lost = new HashSet<>();

        final Set<List<Integer>> zero = new HashSet<>();

        private final int size;
        private final int watched;
        private final int poll;
        private final long[] bytes;
        private final long[] startedAt;
        private long second;
        private boolean doubts;

        Model(int size, int watched, int poll, int version, int readTimeout) {
            this.size = size;
            this.watched = watched;
            this.poll = poll;
            evaluation = EtcdEvaluation.of(watched, poll);
            versions = new int[size + 1];
            timeouts = new int[size + 1];
            bytes = new long[size + 1];
            startedAt = new long[size + 1];
            Arrays.fill(versions, version);
            Arrays.fill(timeouts, readTimeout);
        }

        void cut(int one, int other) {
            lost.addAll(List.of(List.of(one, other), List.of(other, one)));
        }

        void restart(int member) {
            bytes[member] = 0;
            startedAt[member] = second;
        }

        boolean leaderDoubtsLinks() {
            return doubts;
        }

        void run(int seconds) {
            for (int i = 0; i < seconds; i++) {
                second++;
                for (int member = 1; member <= watched; member++) {
                    receive(member);
                    if (second % poll == 0) {
                        evaluation.accept(Looks.page(
                                evaluation.cluster(),
                                "m" + member,
                                1000 * second + 90 * (second * member % 7),
                                page(member)));
                        MemberReading reading = evaluation.latest();
                        doubts = member == 1 ? reading.signals().isTrue(LinkHeartbeats.UNPROVEN) : doubts;
                    }
                }
            }
        }

        /** One stream decodes to the receiver's own heartbeat. The other keeps the fields of an older sender. */
        private void receive(int member) {
            for (int peer = 1; peer <= size; peer++) {
                long beats = 3 * second / timeouts[peer] - 3 * (second - 1) / timeouts[peer];
                if (peer != member && !lost.contains(List.of(member, peer))) {
                    bytes[member] += beats * (bytes(member) + Math.max(bytes(member), bytes(peer)));
                }
            }
        }

        private int bytes(int member) {
            return versions[member] == 7 ? 2 : versions[member] == 6 ? 20 : 30;
        }

        private String page(int member) {
            StringBuilder page = new StringBuilder("""
                etcd_server_id{server_id="%d"} 1
                etcd_server_version{server_version="3.%d.1"} 1
                etcd_server_has_leader 1
                etcd_server_is_leader %d
                process_start_time_seconds %d
                etcd_network_peer_received_bytes_total{From="0"} %d
                """.formatted(
                            member, versions[member], member == 1 ? 1 : 0, 1000 + startedAt[member], bytes[member]));
            for (int peer = 1; peer <= size; peer++) {
                if (peer != member) {
                    page.append("etcd_network_active_peers{Local=\"%d\",Remote=\"%d\"} %d\n"
                            .formatted(member, peer, zero.contains(List.of(member, peer)) ? 0 : 1));
                    page.append("etcd_network_peer_received_bytes_total{From=\"%d\"} %d\n"
                            .formatted(peer, member == 1 || peer == 1 ? second - startedAt[member] : 0));
                }
            }
            return page.toString();
        }
    }
}
