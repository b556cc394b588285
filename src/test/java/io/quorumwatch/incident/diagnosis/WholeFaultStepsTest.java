package io.quorumwatch.incident.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.cli.replay.Replayed;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The next step fits the whole fault, whatever the latest scrape returned. */
@Tag("simulation")
class WholeFaultStepsTest {

    @ParameterizedTest
    @CsvSource({
        "consul/leave-upgrade, 41, 42, member-stopped, left the cluster gracefully, network",
        "etcd/mtu, 55, 90, entries-not-arriving, -M do, restart",
        "etcd/overlapping-reboots, 62, 80, member-stopped, off or rebooting, certificate",
        "nomad/descriptors, 60, 90, connections-failing, file descriptor limit, http_max_conns_per_client",
        "zookeeper/descriptors, 55, 120, file-descriptors-exhausted, LimitNOFILE, maxClientCnxns",
        "vault/new-address, 75, 80, member-not-rejoined, the log of vault-1, fault ended",
        "vault/on-consul, 125, 150, storage-failing, such as Consul, inspect",
        "netsy/peer-port-closed, 70, 125, network-partition, Check the network, restart node",
        "zksync/shared-postgres-down, 230, 600, member-unready, database not_ready, which component"
    })
    void aRecordedFaultKeepsItsCauseAndStep(
            String recording, int from, int to, String cause, String right, String wrong) {
        Replayed replayed = Replayed.of("recordings/" + recording);
        for (int second = from; second <= to; second++) {
            RankedCause first = replayed.incidentAt(second).firstCause();
            assertThat(first.cause()).as("second %d", second).isEqualTo(cause);
            assertThat(first.next()).contains(right).doesNotContain(wrong);
        }
    }

    @Test
    void netsyNodesAreRestartedOnlyOnceThePeerPortIsOpen() {
        Replayed replayed = Replayed.of("recordings/netsy/peer-port-closed");
        assertThat(replayed.incidents())
                .filteredOn(incident -> replayed.secondOf(incident.at()) < 125)
                .isNotEmpty()
                .noneMatch(incident -> incident.firstCause().next().contains("restart node"));
        assertThat(replayed.incidentAt(Replayed.END).causes())
                .anyMatch(cause -> cause.next().contains("restart node-1"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "etcd; 3; m2 m3; Start either m2 or m3 to",
                "consul; 3; m2 m3; Start either m2 or m3 to",
                "nomad; 3; m1 m2 m3; Start any 2 of m1, m2 and m3 to",
                "vault; 3; m2 m3; Start and unseal either m2 or m3 to",
                "zookeeper; 5; m3 m4 m5; Start any 1 of m3, m4 and m5 to",
                "etcd; 2; m1 m2; Start m1 and m2 to",
                "etcd; 5; m4 m5; Find out why m4"
            })
    void theStepBeginsWithTheVotersThatRestoreQuorum(String profile, int size, String stopped, String step) {
        String[] members = stopped.split(" ", -1);
        Case cluster =
                Case.of(profile, size).refuses(members).bonds(0, "m1", "m2").passes(5);
        Stream.of(members).forEach(member -> cluster.firesFor(member, "member-down"));

        assertThat(cluster.ranking().causes.get(0).next()).startsWith(step);
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd", "consul", "nomad", "vault", "zookeeper", "zipnet"})
    void aDeadHostKeepsItsStepWhileTheScrapeErrorsAlternate(String profile) {
        Case cluster = Case.of(profile, 3).bonds(1, "m1", "m2").firesFor("m3", "member-down");
        for (int round = 0; round < 3; round++) {
            cluster.fails(ScrapeFailure.UNREACHABLE, "m3")
                    .passes(3)
                    .ranking()
                    .advises(Cause.MEMBER_FROZEN, "ping -c 3");
            cluster.isSilent("m3").passes(3).ranking().advises(Cause.MEMBER_FROZEN, "ping -c 3");
        }
    }

    @Test
    void aZooKeeperServerThatCannotRejoinPointsToItsLog() {
        Case cluster = Case.of("zookeeper", 3)
                .signal(Signal.HEARS_LEADER, 1, "m1", "m2", "m3")
                .passes(5)
                .refuses("m3")
                .passes(3)
                .answers("m3")
                .signal(Signal.HEARS_LEADER, 0, "m3")
                .passes(10)
                .firesFor("m3", "member-not-serving");
        cluster.ranking().doesNotName(Cause.MEMBER_NOT_REJOINED);
        cluster.passes(10)
                .ranking()
                .begins(Cause.MEMBER_NOT_REJOINED, Likelihood.LIKELY, "m3")
                .advises(Cause.MEMBER_NOT_REJOINED, "log of m3");
        cluster.signal(Signal.HEARS_LEADER, 1, "m3").passes(2).ranking().doesNotName(Cause.MEMBER_NOT_REJOINED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd", "consul", "nomad", "vault", "zookeeper"})
    void aDnsOutageNeverPointsToTheDescriptorLimit(String profile) {
        Case cluster = Case.of(profile, 3);
        cluster.fires("connections-failing", "m2", Severity.WARNING, Map.of("failure", "dns"))
                .ranking()
                .advises("connections-failing", "Check DNS");
        cluster.fires("connections-failing", "m2", Severity.WARNING, Map.of("accepting", true))
                .ranking()
                .saysNothingOf("LimitNOFILE");
    }
}
