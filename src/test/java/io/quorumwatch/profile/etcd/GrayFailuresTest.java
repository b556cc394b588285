package io.quorumwatch.profile.etcd;

import static io.quorumwatch.cli.replay.Replayed.END;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.cli.replay.Replayed;
import io.quorumwatch.incident.TestAdvice;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Recordings of real members that fail because of their disk, data or identity. The expected results are model-labelled. */
@Tag("simulation")
class GrayFailuresTest {

    /** The leader's fsync blocks from second 17 to 124. */
    @Test
    void aStalledLeaderDiskIsNamedAndTheClusterServesThroughout() {
        Replayed run = Replayed.of("recordings/etcd/leader-disk-stall");

        assertThat(run.healthBetween(2, END)).doesNotContain(HealthStatus.NOT_READY);
        assertThat(onlyStep(run, 30, 123, "disk-stalled")).contains("log of m0", "iostat");
        assertThat(run.incidentAt(100).severity()).isEqualTo(Severity.PAGE);
        assertThat(run.incidentAt(END).firstCause().recovered()).isTrue();
        assertThat(run.incidentAt(END).firstCause().cause()).isEqualTo("disk-stalled");
    }

    /** Every fsync takes 3 s from second 17 to 339. */
    @Test
    void slowDisksAreNeverStalledOrFrozen() {
        Replayed run = Replayed.of("recordings/etcd/all-disks-slow");

        assertThat(run.incidents())
                .flatExtracting(Incident::causes)
                .extracting(RankedCause::cause)
                .contains("disk-slow")
                .doesNotContain("disk-stalled", "member-frozen");
    }

    /** m0 starts at second 43 and serves from 155. */
    @Test
    void aMemberThatReceivesASnapshotIsWaitedFor() {
        Replayed run = Replayed.of("recordings/etcd/snapshot-catch-up");

        assertThat(onlyStep(run, 55, 153, "snapshot-in-transfer")).startsWith("Let m0 receive");
        assertThat(run.incidentAt(END).resolved()).isTrue();
    }

    /** m0 panics on every start from second 27, and is replaced at 143. */
    @Test
    void aWipedMemberMustBeRemovedAndAdded() {
        Replayed run = Replayed.of("recordings/etcd/wiped-data-directory");

        assertThat(run.firingAt(40)).contains("crash-loop");
        assertThat(onlyStep(run, 40, 142, "crash-loop"))
                .containsSubsequence("Search the log of m0", "Keep a copy", "quorumwatch recover", "--lost m0");
        assertThat(causes(run, 155, END)).noneMatch(cause -> cause.next().contains("Only if the data is gone"));
    }

    /** m0 is added again at second 25 and started as a new cluster; it is corrected at 112. */
    @Test
    void anUnstartedVoterIsMatchedToTheMemberAtItsHost() {
        Replayed run = Replayed.of("recordings/etcd/cluster-id-mismatch");

        assertThat(onlyStep(run, 50, 111, "cluster-id-mismatch"))
                .contains(
                        "m0 runs but has not joined as d0b34f71e6383c82",
                        "Search the log of m0",
                        "--initial-cluster-state");
        assertThat(run.incidents())
                .flatExtracting(Incident::causes)
                .noneMatch(cause -> cause.next().contains("agent's configuration"));
    }

    /** The peer ports were not checked in this recording. m0 is restarted at second 91, and the certificates are renewed at 172. */
    @Test
    void aMemberThatCannotRejoinOverTlsHasOneStepThatNamesThePeerPort() {
        Replayed run = Replayed.of("recordings/etcd/peer-certificate-expiry");

        assertThat(onlyStep(run, 98, 171, "peer-certificate-invalid")).contains("-connect 10.77.1.1:2380");
        assertThat(run.incidentAt(END).resolved()).isTrue();
    }

    /** The check shows the peer certificate of m0 as valid until second 22, for another address from 44, and as correct from 64. */
    @Test
    void anExpiredOrMisnamedPeerCertificateRefusesEveryRestart() {
        Replayed run = Replayed.of("recordings/etcd/peer-certificates-checked");

        assertThat(run.incidentAt(18).firstCause().next())
                .startsWith("Renew the peer certificate of m0")
                .contains("127.0.0.1:50645");
        assertThat(onlyStep(run, 34, 42, "peer-certificate-invalid")).contains("-connect 127.0.0.1:50645");
        for (String member : List.of("m0", "m1", "m2")) {
            assertThat(run.adviceAt(30, member).safe()).isFalse();
            assertThat(run.adviceAt(62, member).message()).contains("peer certificate of m0 does not name the host");
            assertThat(run.adviceAt(END, member).safe()).isTrue();
        }
    }

    /** m0 is removed at second 18, and a supervisor keeps starting it until 95. */
    @Test
    void aRemovedMemberThatKeepsExitingHasNotLostItsData() {
        Replayed run = Replayed.of("recordings/etcd/removed-member");

        assertThat(causes(run, 23, 94))
                .allMatch(cause -> cause.next().startsWith("Take m0 out of the agent's configuration"));
    }

    /** Asserts that this cause of m0 is first throughout the period, with one step, and returns that step. */
    private static String onlyStep(Replayed run, double from, double to, String cause) {
        List<RankedCause> causes = causes(run, from, to);
        assertThat(causes).allSatisfy(first -> {
            assertThat(first.cause()).isEqualTo(cause);
            assertThat(first.subjects()).containsExactly("m0");
            assertThat(TestAdvice.withoutRefusal(first.next()))
                    .isEqualTo(TestAdvice.withoutRefusal(causes.get(0).next()));
        });
        return causes.get(0).next();
    }

    private static List<RankedCause> causes(Replayed run, double from, double to) {
        return Stream.concat(
                        Stream.of(run.incidentAt(from)),
                        run.incidents().stream()
                                .filter(each -> run.secondOf(each.at()) > from && run.secondOf(each.at()) <= to))
                .map(Incident::firstCause)
                .toList();
    }
}
