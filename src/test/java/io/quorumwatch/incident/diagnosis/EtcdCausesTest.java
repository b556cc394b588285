package io.quorumwatch.incident.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.cli.replay.Replayed;
import io.quorumwatch.testing.Records;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The causes and next steps for faults that were recorded on real etcd. */
@Tag("simulation")
class EtcdCausesTest {

    private static final Map<String, List<Incident>> REPLAYS = new ConcurrentHashMap<>();

    private static List<Incident> updates(String recording) {
        return REPLAYS.computeIfAbsent(
                recording,
                name -> Replayed.of("recordings/etcd/" + name).incidents().stream()
                        .filter(incident -> !incident.resolved())
                        .toList());
    }

    /** The last update before the fault was repaired. */
    private static Incident latest(String recording) {
        List<Incident> updates = updates(recording).stream()
                .filter(incident -> !incident.firstCause().recovered())
                .toList();
        assertThat(updates).isNotEmpty();
        return updates.get(updates.size() - 1);
    }

    private static List<RankedCause> allCauses(String recording) {
        return updates(recording).stream()
                .flatMap(incident -> incident.causes().stream())
                .toList();
    }

    @ParameterizedTest
    @CsvSource({
        "apply-stall-single, apply-stalled, database of m0",
        "connections-exhausted, connections-failing, LimitNOFILE",
        "corrupt-alarm, data-corrupted, If only m2 differs",
        "force-new-cluster, cluster-reset, Keep the data directory of m0",
        "learner-counted-as-voter, member-stopped, why m1 is not running",
        "learner-role-advice, member-stopped, why m1 is not running",
        "member-leaves-discovery, unmonitored-member-down, etcdctl member list",
        "member-listed-twice, duplicate-address, Correct the address",
        "metrics-port-closed, member-stopped, --listen-metrics-urls",
        "nospace-advice, database-full, etcdctl alarm disarm",
        "nospace-armed-before-start, database-full, alarm is still armed",
        "revision-divergence, revision-diverged, etcdctl endpoint hashkv --cluster --rev=",
        "single-node-member-add, voter-not-started, Start the added member",
        "unstarted-voter, member-stopped, why m1 is not running"
    })
    void namesTheCauseAndTheNextStep(String recording, String cause, String step) {
        Incident incident = latest(recording);
        assertThat(incident.firstCause().cause()).as("%s", incident).isEqualTo(cause);
        assertThat(incident.firstCause().next()).contains(step);
        assertThat(allCauses(recording))
                .extracting(RankedCause::cause)
                .doesNotContain(Cause.UNKNOWN, Cause.NETWORK_PARTITION);
    }

    @ParameterizedTest
    @ValueSource(strings = {"defrag", "load-balancer"})
    void opensNoIncident(String recording) {
        assertThat(updates(recording)).isEmpty();
    }

    @Test
    void corruptMemberIsReplacedAfterABackupAndBeforeTheDisarm() {
        assertThat(latest("corrupt-alarm").firstCause().next())
                .containsSubsequence("at m0", "snapshot save", "hashkv", "member remove", "member add", "alarm disarm")
                .containsPattern("member remove [0-9a-f]+ &&");
    }

    @Test
    void neverAdvisesEmptyingAMemberWhileThereIsOneCopy() {
        assertThat(allCauses("force-new-cluster"))
                .noneMatch(cause ->
                        cause.next().contains("empty data") || cause.cause().equals(Cause.WRONG_GROUP));
        assertThat(latest("force-new-cluster").causes())
                .noneMatch(cause -> cause.next().contains("then start it"));
    }

    @Test
    void advisesOnlyTheDisarmOnceThereIsRoom() {
        assertThat(updates("nospace-advice").get(0).firstCause().next())
                .containsSubsequence("snapshot save", "compact", "defrag", "grep CORRUPT && etcdctl alarm disarm");
        assertThat(latest("nospace-advice").firstCause().next()).doesNotContain("compact");
    }

    @Test
    void mentionsTheDuplicateAddress() {
        assertThat(latest("member-listed-twice").firstCause().supporting())
                .anyMatch(fact -> fact.contains("m2 and m1 lead to the same member"));
    }

    @Test
    void unstartedVoterStaysACauseBesideTheStoppedMember() {
        assertThat(updates("unstarted-voter"))
                .allSatisfy(incident -> assertThat(incident.causes())
                        .extracting(RankedCause::cause)
                        .contains("voter-not-started"));
        assertThat(allCauses("unstarted-voter")).noneMatch(cause -> cause.next().contains("--force-new-cluster"));
    }

    @Test
    void forcesANewClusterOnlyAfterABackup() {
        assertThat(latest("single-node-member-add").firstCause().next())
                .containsSubsequence("backup", "m0 once with --force-new-cluster");
    }

    /** The recording has no certificate data, so it can only point to the log. */
    @Test
    void memberThatDoesNotComeBackHasItsLogRead() {
        assertThat(latest("certificate-expiry").firstCause().next())
                .contains("log of m1")
                .doesNotContain("ping");
    }

    @Test
    void expiredCertificateExplainsTheFailingConnections() {
        MemberStatus expired = MemberStatus.of(Records.connection(Case.START, ScrapeFailure.TLS, null, Case.START));
        Case.of("etcd", 3)
                .status(expired, "m2")
                .passes(1)
                .firesFor("m2", "certificate-expiring")
                .firesFor("m2", "connections-failing")
                .ranking()
                .begins("certificate-expired", Likelihood.VERY_LIKELY, "m2")
                .advises("certificate-expired", "Do not restart any member");
    }

    @Test
    void aNameThatDoesNotResolveIsNotBlamedOnFileDescriptors() {
        Case.of("etcd", 3)
                .fires("connections-failing", "m2", Severity.WARNING, Map.of("failure", "dns"))
                .ranking()
                .advises("connections-failing", "Check DNS on the agent's host");
    }

    @Test
    void longDefragmentationIsNamedAndNotInterrupted() {
        Case.of("etcd", 3)
                .fires("apply-stalled", "m2", Severity.PAGE, Map.of("defragmenting", true))
                .ranking()
                .advises("apply-stalled", "m2 is defragmenting. Do not restart it.");
    }
}
