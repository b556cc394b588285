package io.quorumwatch.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberStatus.Peer;
import org.junit.jupiter.api.Test;

/** Patroni has listed a replica that the agent's configuration lacks. */
class UnconfiguredNodesTest {

    private static final String STEP = "unconfigured-nodes";
    private static final Peer REPORTS = new Peer("reports", "reports", true);

    private final LossyCluster cluster = new LossyCluster("patroni", 3);

    @Test
    void aNodeIsAccountedForAfterItHasLeftTheListAndTheAgentHasRestarted() {
        listForAWhile();

        RecoveryAdvice plan = cluster.stop("m0")
                .waits("m1", 1000)
                .waits("m2", 1000)
                .restartAgent()
                .lost("m0");

        assertThat(plan.steps()).map(RecoveryAdvice.Step::key).containsSubsequence("fence", STEP, "fail-over");
        assertThat(plan.steps())
                .anySatisfy(step ->
                        assertThat(step.text()).contains("accounted for reports,", "keep it stopped", "gone for good"));
    }

    @Test
    void aNodeThatIsFirstListedAfterTheLossCounts() {
        cluster.stop("m0").list().add(REPORTS);

        RecoveryAdvice plan = cluster.waits("m1", 1000).waits("m2", 1000).lost("m0");

        assertThat(plan.steps()).map(RecoveryAdvice.Step::key).contains(STEP);
    }

    @Test
    void aNodeThatLeftUnderAnEarlierPrimaryDoesNot() {
        listForAWhile();
        cluster.follows("m0", 1000).leads("m1", 1000).pass();

        RecoveryAdvice plan =
                cluster.stop("m1").waits("m0", 1000).waits("m2", 1000).lost("m1");

        assertThat(plan.steps())
                .map(RecoveryAdvice.Step::key)
                .contains("fail-over")
                .doesNotContain(STEP);
    }

    private void listForAWhile() {
        cluster.list().add(REPORTS);
        cluster.leads("m0", 1000).pass().list().remove(REPORTS);
        cluster.leads("m0", 1000).pass();
    }
}
