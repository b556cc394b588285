package io.quorumwatch.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.restart.RestartFacts;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulation")
class InteropRestartAdviceTest {

    /** In the recording, op-1 fails every call for logs from about second 17, and op-2 is the chain's other node. */
    @Test
    void theOnlyNodeThatReturnsLogsIsRefused() {
        Replayed replayed = Replayed.of("recordings/interop/logs-fail-modelled");

        assertThat(replayed.adviceAt(12, "op-2").safe()).as("before the fault").isTrue();
        assertThat(replayed.adviceAt(58, "op-2").reason()).isEqualTo(RestartAdvice.Reason.PROFILE_CONSTRAINT);
        assertThat(replayed.adviceAt(58, "op-2").message()).contains("behind on op-1,", "without op-2.");
        assertThat(replayed.adviceAt(58, "op-1").safe()).as("the failing node").isTrue();
        assertThat(replayed.adviceAt(58, "base-1").safe())
                .as("a node of another chain")
                .isTrue();
    }

    @Test
    void theRefusalForAScanDoesNotRepeatTheStepForAnInvalidMessage() {
        Replayed replayed = Replayed.of("recordings/interop/second-node-stalled");

        RestartAdvice advice = replayed.adviceAt(394, "a2");

        assertThat(advice.message()).contains("scanning is behind on a,");
        assertThat(advice.nextStep()).isNull();
    }

    /** The Kubernetes guard defers a removal only if its refusal is expected to end by itself. */
    @Test
    void aRollingRestartWaitsForTheScanOfTheRestartedNode() {
        SignalCluster cluster = withSecondScanBehind();
        RestartFacts behind = facts(cluster, "m0");
        assertThat(behind.reason()).isEqualTo("profile-constraint");
        assertThat(behind.passing()).isTrue();

        cluster.member(1).set("messages-unread", 0);
        cluster.run(10);
        assertThat(facts(cluster, "m0").safe()).isTrue();
    }

    @Test
    void aProfilesOwnRefusalDoesNotEndWithTheScan() {
        SignalCluster cluster = withSecondScanBehind();
        RestartAdvice own = new RestartAdvice(
                false,
                RestartAdvice.Reason.PROFILE_CONSTRAINT,
                0,
                0,
                0,
                1,
                false,
                List.of("m0"),
                "m0 is pinned by its operator.",
                List.of());

        assertThat(RestartFacts.of(cluster.watch.snapshot(), own, cluster.now).passing())
                .isFalse();
    }

    private static SignalCluster withSecondScanBehind() {
        SignalCluster cluster = new SignalCluster("profile: interop, parameters: {chains: [901]}", 2);
        for (SignalCluster.Member member : cluster.members) {
            member.signals.clear();
            member.set("chain-id", 901).set("chain", 901).set("head-age", 1).set("messages-unread", 0);
        }
        cluster.run(20);

        cluster.member(1).set("messages-unread", 45);
        cluster.run(10);
        return cluster;
    }

    private static RestartFacts facts(SignalCluster cluster, String member) {
        var snapshot = cluster.watch.snapshot();
        return RestartFacts.of(snapshot, RestartAdvice.of(snapshot, member, cluster.now), cluster.now);
    }
}
