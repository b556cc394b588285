package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.incident.summary.Message;
import io.quorumwatch.incident.summary.MessageComposer;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.restart.RestartAdvice;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which of two Primaries is called the cluster's, on a modelled Netsy cluster. The expectations are model-labelled. */
@Tag("simulation")
class SecondLeadersTest {

    private static final Duration A_WHILE = Duration.ofSeconds(20);

    private final NetsyWatch watch = new NetsyWatch(3);
    private final FakeNetsy cluster = watch.cluster();

    @Test
    void whicheverOfTwoCommittingLeadersStopsIsNotStartedAgain() {
        var unused = splitsUnseen();
        cluster.kill("node-3");
        watch.strays(null);
        watch.watchFor(A_WHILE);
        assertThat(message().step()).contains("node-3", "do not start it as it is");
        assertThat(advice("node-3").reason()).isEqualTo(RestartAdvice.Reason.DATA_AT_RISK);

        watch.agentRestarts();
        watch.watchFor(A_WHILE);
        assertThat(advice("node-3").reason()).isEqualTo(RestartAdvice.Reason.DATA_AT_RISK);
    }

    @Test
    void ifNeitherLeaderRunsTheReaderChoosesOneSide() {
        String primary = splitsUnseen();
        cluster.kill("node-3");
        watch.strays(null);
        watch.watchFor(A_WHILE);
        cluster.kill("node-1");
        cluster.kill("node-2");
        watch.watchFor(A_WHILE);

        String choice = "Choose the side whose writes to keep, and start only that.";
        assertThat(message().step()).contains(primary + " and node-3", choice);
        assertThat(List.of(advice(primary), advice("node-3"))).allSatisfy(advice -> {
            assertThat(advice.safe()).isFalse();
            assertThat(advice.message()).contains(choice).doesNotContain("Do not start");
        });

        cluster.start("node-3");
        watch.strays("node-3");
        watch.watchFor(A_WHILE);
        assertThat(advice(primary).reason()).isEqualTo(RestartAdvice.Reason.DATA_AT_RISK);
    }

    @Test
    void aNodeThatStartsAloneIsStoppedFencedAndRemembered() {
        watch.watchFor(A_WHILE);
        String primary = cluster.primary();
        watch.strays("node-3");
        watch.watchFor(A_WHILE);

        assertThat(message().title()).contains("node-3 is acting as a second Primary");
        assertThat(message().step())
                .startsWith("Stop node-3")
                .contains("the majority follows " + primary, "on purpose, stop the others");
        assertThat(incident().severity().pages()).isTrue();
        assertThat(isReady("node-3")).isFalse();
        assertThat(isReady(primary)).isTrue();

        watch.agentRestarts();
        watch.watchFor(A_WHILE);
        assertThat(message().step()).startsWith("Stop node-3");

        watch.strays(null);
        cluster.kill("node-3");
        watch.watchFor(A_WHILE);
        assertThat(incident().facts()).anyMatch(fact -> fact.kind() == IncidentFact.Kind.FENCED);
        assertThat(message().step()).contains("do not start it as it is");
        assertThat(RestartAdvice.of(watch.snapshot(), "node-3", now(), Instant.MIN, DcsHealth.UNKNOWN, incident())
                        .safe())
                .isFalse();

        cluster.start("node-3");
        watch.watchFor(Duration.ofMinutes(12));
        assertThat(incident().resolved()).isTrue();
        assertThat(message().factText()).contains("node-3 led a second cluster", "are lost");
    }

    @Test
    void aNodeThatWasRecoveredOnPurposeIsTheClusterOnceTheOthersHaveStopped() {
        watch.watchFor(A_WHILE);
        watch.strays("node-3");
        watch.watchFor(A_WHILE);

        cluster.kill("node-1");
        cluster.kill("node-2");
        watch.watchFor(A_WHILE);

        assertThat(watch.firing()).doesNotContain("own-cluster");
        assertThat(isReady("node-3")).isTrue();
    }

    @Test
    void aPrimaryWithoutAMajorityIsNotCalledTheCluster() {
        watch.watchFor(A_WHILE);
        cluster.cutOff("node-1");
        watch.strays("node-3");
        watch.watchFor(A_WHILE);

        assertThat(watch.fired()).contains("leader-multiple").doesNotContain("own-cluster");
        assertThat(message().factText())
                .contains("node-2 leads no Replica and node-3 leads no Replica", "cannot tell which side");
    }

    @Test
    void aPrimaryThatTheAgentLostSightOfIsNotCalledTheCluster() {
        watch.watchFor(A_WHILE);
        String primary = cluster.primary();
        cluster.hide(primary);
        watch.strays("node-3");
        watch.watchFor(A_WHILE);
        cluster.show(primary);
        watch.watchFor(A_WHILE);

        assertThat(watch.fired()).doesNotContain("own-cluster");
        assertThat(message().factText())
                .contains(primary + " leads 1 Replica and node-3 leads no Replica", "cannot tell which side")
                .doesNotContain("new");
        assertThat(message().step()).startsWith("Stop the clients that write");

        watch.strays(null);
        cluster.start("node-3");
        watch.watchFor(Duration.ofMinutes(12));
        assertThat(incident().resolved()).isTrue();
        assertThat(message().factText()).contains("the writes of one side are lost");
    }

    /** Returns the earlier Primary, which the agent does not see while node-3 starts to lead too. */
    private String splitsUnseen() {
        watch.watchFor(A_WHILE);
        String primary = cluster.primary();
        cluster.hide(primary);
        watch.strays("node-3");
        watch.watchFor(A_WHILE);
        cluster.show(primary);
        watch.watchFor(A_WHILE);
        return primary;
    }

    private RestartAdvice advice(String node) {
        return RestartAdvice.of(watch.snapshot(), node, now(), Instant.MIN, DcsHealth.UNKNOWN, incident());
    }

    private boolean isReady(String node) {
        return watch.clusterState().readiness(node, now()).ready();
    }

    private Instant now() {
        return watch.clusterState().reading().answeredAt();
    }

    private Incident incident() {
        return watch.incidents().get(watch.incidents().size() - 1);
    }

    private Message message() {
        return new MessageComposer(
                        new IncidentSummary(incident(), watch.clusterState().plan()))
                .compose("");
    }
}
