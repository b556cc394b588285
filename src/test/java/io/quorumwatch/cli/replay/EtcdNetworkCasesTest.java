package io.quorumwatch.cli.replay;

import static io.quorumwatch.cli.replay.Replayed.END;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Recordings of real etcd clusters. The expected results are model-labelled. */
@Tag("simulation")
class EtcdNetworkCasesTest {

    /** Inbound packets to the peer port of m1 are dropped. Writes through it fail from second 17 to 65. */
    @Test
    void aOneWayLinkIsNamedWithItsDirection() {
        Replayed run = Replayed.of("recordings/etcd/peer-port-inbound");

        assertThat(run.healthBetween(35, 64)).containsExactly(HealthStatus.AFFECTED);
        assertThat(run.incidentAt(35).severity()).isEqualTo(Severity.WARNING);
        assertThat(firstCauses(run, 0, 63)).allSatisfy(cause -> {
            assertThat(cause.cause()).isEqualTo("link-one-way");
            assertThat(cause.subjects()).containsExactly("m1->m0");
            assertThat(cause.next()).startsWith("Check whether messages from m1 reach m0");
        });
        assertThat(run.incidentAt(END).firstCause().recovered()).isTrue();
    }

    /** m1 is unreachable for 8 s in every 22 s, from second 17 to 136. m2 is stopped from 82 to 108. */
    @Test
    void aFlappingNetworkIsOneCauseAndOneIncidentFromTheSecondFlap() {
        Replayed run = Replayed.of("recordings/etcd/flapping-restart");

        assertThat(updates(run, 48, 150)).allSatisfy(incident -> {
            assertThat(incident.id()).isEqualTo(run.incidentAt(48).id());
            assertThat(incident.resolved()).isFalse();
            assertThat(incident.causes())
                    .filteredOn(cause -> !cause.cause().equals("member-stopped"))
                    .singleElement()
                    .satisfies(cause -> {
                        assertThat(cause.cause()).isEqualTo("link-flapping");
                        assertThat(cause.recovered()).isFalse();
                        assertThat(cause.next()).containsSubsequence("network of m1", "Also check its CPU");
                    });
        });
        assertThat(run.incidentAt(100).firstCause().cause()).isEqualTo("member-stopped");
        assertThat(run.incidentAt(END).firstCause().recovered()).isTrue();
    }

    /** The link of m1 carries less than the leader writes, from second 12 to 57. */
    @Test
    void aSaturatedLinkIsSlowAndNotCut() {
        Replayed run = Replayed.of("recordings/etcd/throttled-link");

        assertThat(firstCauses(run, 35, 56)).allSatisfy(cause -> {
            assertThat(cause.cause()).isEqualTo("network-slow");
            assertThat(cause.subjects()).containsExactly("m1");
        });
    }

    /** m2 is cut off at second 18, and the others from each other at 94. From 175, m0 shows its working link to m2 as down. */
    @Test
    void aPartitionIsReadAsEtcdBehavesInOne() {
        Replayed run = Replayed.of("recordings/etcd/three-way-partition");

        RankedCause oneCutOff = run.incidentAt(60).firstCause();
        assertThat(oneCutOff.likelihood()).isEqualTo(Likelihood.VERY_LIKELY);
        assertThat(oneCutOff.subjects()).containsExactly("m2");
        assertThat(oneCutOff.against()).isEmpty();
        assertThat(oneCutOff.next()).contains("m0, m1 | m2").doesNotContain("restart");
        assertThat(firstCauses(run, 105, 202))
                .allSatisfy(cause -> assertThat(cause.subjects()).doesNotContain("m0"));
        assertThat(run.firingAt(END)).doesNotContain("partition");
        assertThat(run.incidentAt(END).firstCause().recovered()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "auth-enabled-later, 86, 100, member-stopped, why m1 is not running",
        "bridge-no-prevote, 25, 120, link-cut, m0->m1",
        "certificate-renewal, 45, 140, certificate-expired, Renew the expired certificate",
        "force-new-cluster-repaired, 55, 90, cluster-reset, Keep the data directory of m0",
        "removed-member, 30, 90, member-stopped, --lost m0",
        "unstarted-voter-removed, 66, 118, voter-not-started, etcdctl member remove"
    })
    void otherFaultsKeepTheirCauseUntilTheRepair(String recording, int from, int to, String cause, String step) {
        Replayed run = Replayed.of("recordings/etcd/" + recording);

        assertThat(firstCauses(run, from, to)).extracting(RankedCause::cause).containsOnly(cause);
        assertThat(run.incidentAt(to).firstCause().next()).contains(step);
        assertThat(run.incidents().stream().map(Incident::id).distinct()).hasSize(1);
        assertThat(run.incidentAt(END).firstCause().recovered()).isTrue();
        assertThat(updates(run, to, END))
                .flatExtracting(Incident::causes)
                .noneMatch(each -> each.next().contains("before 2027"));
    }

    @Test
    void theStepsForAddingMembersStayUntilTheLastOneIsAdded() {
        assertThat(firstCauses(Replayed.of("recordings/etcd/force-new-cluster-repaired"), 55, 114))
                .isNotEmpty()
                .allSatisfy(cause -> assertThat(cause.next()).contains("quorumwatch recover"));
    }

    @Test
    void aRotatedPasswordOpensNoIncident() {
        assertThat(Replayed.of("recordings/etcd/password-rotated").incidents()).isEmpty();
    }

    private static List<RankedCause> firstCauses(Replayed run, double from, double to) {
        return updates(run, from, to).stream().map(Incident::firstCause).toList();
    }

    /** Every update that was current at some time in the period; never empty. */
    private static List<Incident> updates(Replayed run, double from, double to) {
        List<Incident> all = run.incidents();
        int begun = (int)
                all.stream().filter(each -> run.secondOf(each.at()) <= from).count();
        int ended =
                (int) all.stream().filter(each -> run.secondOf(each.at()) <= to).count();
        assertThat(ended).as("updates by second %s", to).isPositive();
        return all.subList(Math.max(0, begun - 1), ended);
    }
}
