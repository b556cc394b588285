package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.Situation;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Recordings in which a message could easily claim more than the agent has seen, or less. */
@Tag("simulation")
class ObservedClaimsTest {

    @Test
    void aMemberThatHangsOnItsLogPipeIsNoWitnessAndItsDiskIsNotBlamed() {
        Replayed run = Replayed.of("recordings/etcd/log-pipe");

        assertThat(run.incidentAt(45).facts()).noneMatch(fact -> fact.kind() == IncidentFact.Kind.RUNNING);
        assertThat(run.adviceAt(45, "etcd-1").safe()).isFalse();
        assertThat(run.adviceAt(45, "etcd-3").safe()).isFalse();
        assertThat(leading(run, 70).title()).isEqualTo("etcd-1 is completing no writes");
        assertThat(step(run, 70)).contains("iostat").doesNotContain("restart");
    }

    @Test
    void aPrimaryThatPassesItsCheckHasNotStopped() {
        Replayed run = Replayed.of("recordings/patroni/rest-port-closed");

        assertThat(run.incidentAt(200).causes()).noneMatch(cause -> cause.proven() && !cause.recovered());
        assertThat(step(run, 200)).contains("listens at").doesNotContain("start it");
    }

    /** The replicas stall near second 48, and the primary takes writes until it is lost near second 69. */
    @Test
    void replicasThatStallAreNoOutageWhileThePrimaryTakesWrites() {
        Replayed run = Replayed.of("recordings/patroni/unconfigured-replica");

        assertThat(run.incidentAt(120).facts())
                .filteredOn(fact -> fact.kind() == IncidentFact.Kind.OUTAGE)
                .singleElement()
                .satisfies(outage -> assertThat(run.secondOf(outage.since())).isBetween(66.0, 71.0));
    }

    /** No member responds from second 14, and the first refuses connections near second 27. */
    @Test
    void anOutageThatFollowsUnseenTimeClaimsNoStart() {
        assertThat(Replayed.of("recordings/etcd/power-cut-restored")
                        .incidentAt(40)
                        .summary())
                .contains("The outage began at 14:26:52 UTC or earlier.");
    }

    @Test
    void theErrorOfACertificateIsQuoted() {
        assertThat(Replayed.of("recordings/etcd/not-yet-valid").incidentAt(60).summary())
                .contains("its certificate is not valid yet (NotBefore: ");
    }

    @Test
    void anElectionThatDoesNotSettleLeadsToTheClocks() {
        assertThat(step(Replayed.of("recordings/zipnet/no-leader-skew-modelled"), 30))
                .contains("Check the time synchronization of server-1", "off by 40 s");
    }

    @Test
    void aRestartedConsulServerSendsTheReaderToItsLog() {
        assertThat(step(Replayed.of("recordings/consul/rpc-port-blocked"), 200))
                .startsWith("Read the end of the log of consul-2")
                .doesNotContain("data directory");
    }

    private static Situation leading(Replayed run, double second) {
        Incident incident = run.incidentAt(second);
        return Situation.leading(incident.situations(), incident.conditions());
    }

    private static String step(Replayed run, double second) {
        return Objects.requireNonNull(leading(run, second).firstStep()).text();
    }
}
