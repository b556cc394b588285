package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.Action.Aspect;
import io.quorumwatch.bus.FirstStep;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** During a recorded outage, the message's step is the one that restores service. */
@Tag("simulation")
class OutageStepsTest {

    @ParameterizedTest
    @CsvSource({
        "recordings/etcd/kill-majority, 30, member-stopped, START",
        "recordings/vault/sealed-standbys, 30, node-sealed, RUN",
        "recordings/netsy/storage-down, 50, object-storage-failing, REPAIR",
        "recordings/netsy/storage-down, 110, primary-not-replaced, RESTART",
        "recordings/zipnet/ticket-renewed, 85, attestation-expired, RESTART",
        "recordings/zipnet/follower-stuck, 100, member-frozen, RESTART",
        "recordings/mosaik/leader-pause-plain-5, 120, member-frozen, RESTART",
        "recordings/mosaik/all-pause-3, 90, member-frozen, RESTART",
        "recordings/patroni/recovered-cause-first, 335, dcs-unreachable, INSPECT",
        "recordings/patroni/nofailover, 70, no-successor, START",
        "recordings/netsy/certificates-renewed, 160, certificate-expired, REPAIR"
    })
    void theStepSuppliesWhatIsMissing(String recording, int second, String cause, Action.Kind kind) {
        Situation urgent = urgent(recording, second);

        assertThat(urgent.cause()).isEqualTo(cause);
        assertThat(urgent.firstStep().actions().get(0).kind()).isEqualTo(kind);
    }

    @Test
    void followersThatWaitForTheirLeaderKeepRunningAndSoDoTheClients() {
        String recording = "recordings/zipnet/followers-ahead";

        assertThat(urgent(recording, 60).firstStep().actions())
                .extracting(Action::command)
                .containsExactly("backup");
        assertThat(Replayed.of(recording).incidents())
                .flatExtracting(Incident::causes)
                .noneMatch(cause -> cause.next().contains("Save the log of"));
    }

    @Test
    void aFailoverSaysWhatItLoses() {
        FirstStep step = urgent("recordings/patroni/lagging", 80).firstStep();

        assertThat(step.text()).contains("loses at least 11 MB").doesNotContain("unless");
        assertThat(step.actions()).containsExactly(Action.of(Action.Kind.START, List.of("pg-1")));
        assertThat(step.then().get(0).kind()).isEqualTo(Action.Kind.STOP);
        assertThat(step.then().get(1).command()).isEqualTo("failover");
        assertThat(step.then().get(1).losesWrites()).isTrue();
    }

    @Test
    void aFailoverClaimsNoCertainLossOfWalThatARestartedReplicaHadReceived() {
        FirstStep step =
                urgent("recordings/patroni/delayed-replica-restarted", 95).firstStep();

        assertThat(step.text()).contains("at least 4 MB of writes unless they are recovered from pg-2's WAL");
        assertThat(step.actions()).containsExactly(Action.of(Action.Kind.START, List.of("pg-1")));
    }

    @Test
    void crashingLeadersLeadToTheLogThroughout() {
        for (int second = 100; second < 160; second++) {
            assertThat(urgent("recordings/nomad/leaders-panic", second).cause())
                    .as("second %d", second)
                    .isEqualTo("members-crashing");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "recordings/patroni/dcs-disk-stalls, 75, LOG",
        "recordings/etcd/lossy, 69, NETWORK",
        "recordings/zipnet/aggregator-cut, 50, NETWORK",
        "recordings/consul/second-cluster, 120, LOG"
    })
    void anInspectionLooksWhereTheFaultIs(String recording, int second, Aspect aspect) {
        assertThat(urgent(recording, second).firstStep().actions().get(0).aspects())
                .contains(aspect);
    }

    @Test
    void aPeersExpiringTicketDoesNotBlockTheRenewalOfAnExpiredOne() {
        assertThat(Replayed.of("recordings/mosaik/ticket-expires-3")
                        .adviceAt(100, "server-2")
                        .safe())
                .isTrue();
    }

    @Test
    void aProvenOutageIsNotSentToAStarvedAgent() {
        List<Incident> down = Replayed.of("recordings/patroni/no-successor-starved-agent").incidents().stream()
                .filter(incident ->
                        incident.impact() != null && incident.impact().service() == Impact.Service.NOT_SERVING)
                .toList();

        assertThat(down)
                .isNotEmpty()
                .allSatisfy(incident -> assertThat(new IncidentSummary(incident, null)
                                .leading()
                                .firstStep()
                                .actions()
                                .get(0)
                                .aspects())
                        .isNotEqualTo(List.of(Aspect.AGENT)));
    }

    @ParameterizedTest
    @ValueSource(ints = {150, 152})
    void aFencedMemberIsNotStartedAgain(int second) {
        Situation urgent = urgent("recordings/zookeeper/standalone", second);

        assertThat(urgent.cause()).isEqualTo("split-brain");
        assertThat(urgent.firstStep().actions()).extracting(Action::command).containsExactly("backup");
    }

    @Test
    void theElectorRestartsLast() {
        assertThat(urgent("recordings/netsy/certificates-renewed", 80)
                        .firstStep()
                        .then())
                .filteredOn(Action::restarts)
                .flatExtracting(Action::members)
                .containsExactly("node-1", "node-3", "node-2");
    }

    @Test
    void theElectorStaysApprovedWhileItsPeersCrash() {
        Replayed run = Replayed.of("recordings/netsy/certificates-renewed");
        for (int second = 128; second < 170; second++) {
            assertThat(run.adviceAt(second, "node-2").safe())
                    .as("second %d", second)
                    .isTrue();
        }
    }

    @Test
    void aFrozenMajorityMayRestartButNotTheSurvivor() {
        Replayed run = Replayed.of("recordings/etcd/freeze-majority");

        assertThat(run.adviceAt(25, "m1").safe()).isFalse();
        assertThat(run.adviceAt(45, "m1").safe()).isTrue();
        assertThat(run.adviceAt(68, "m1").safe()).as("after the thaw").isFalse();
        assertThat(run.adviceAt(45, "m0").safe()).isFalse();
    }

    private static Situation urgent(String recording, int second) {
        ClusterConfig cluster = TestClusters.loadAll(Path.of("src/test/resources", recording, RecordingFiles.CONFIG))
                .clusters()
                .get(0);
        return new IncidentSummary(
                        Replayed.of(recording).incidentAt(second),
                        Profiles.load().profile(cluster).plan(cluster))
                .leading();
    }
}
