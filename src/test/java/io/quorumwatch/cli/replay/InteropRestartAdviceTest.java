package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.profile.UserProfile;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.restart.RestartFacts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
        SignalCluster cluster = twoNodesOfOneChain();
        cluster.member(1).set("messages-unread", 45);
        cluster.run(10);
        RestartFacts behind = facts(cluster, "m0");
        assertThat(behind.reason()).isEqualTo("profile-constraint");
        assertThat(behind.passing()).isTrue();

        cluster.member(1).set("messages-unread", 0);
        cluster.run(10);
        assertThat(facts(cluster, "m0").safe()).isTrue();
    }

    @Test
    void aNodeWithAnOldHeadStandsInOnlyForAnotherWithOne() {
        SignalCluster cluster = twoNodesOfOneChain();
        cluster.member(0).set("head-age", 2);
        cluster.member(1).set("head-age", 100);
        cluster.run(4);

        assertThat(facts(cluster, "m0").explanation()).contains("The head of m1 is much older");
        assertThat(facts(cluster, "m0").passing()).isTrue();
        assertThat(facts(cluster, "m1").safe()).isTrue();

        cluster.member(0).set("head-age", 100);
        cluster.run(4);
        assertThat(facts(cluster, "m0").safe()).isTrue();
    }

    @Test
    void aNodeWithUncheckedBlocksStandsInOnlyForAnotherWithSome() {
        SignalCluster cluster = twoNodesOfOneChain();
        cluster.member(0).set("blocks-unchecked", 0);
        cluster.member(1).set("blocks-unchecked", 40);
        cluster.run(4);

        assertThat(facts(cluster, "m0").explanation()).contains("but not through m1", "without approval");
        assertThat(facts(cluster, "m1").safe()).isTrue();

        cluster.member(0).set("blocks-unchecked", 5);
        cluster.run(4);
        assertThat(facts(cluster, "m0").safe()).isTrue();
    }

    /** After a short restart, a node whose calls for logs hang is not yet behind by the usual limit. */
    @Test
    void aRestartedNodeStandsInOnlyOnceItsScanHasPassedTheRestart() {
        SignalCluster cluster = withSecondNodeRestarted();
        for (int unread = 10; unread <= 40; unread += 2) {
            cluster.member(1).set("messages-unread", unread);
            cluster.run(2);
            assertThat(facts(cluster, "m0").safe()).as("%d s behind", unread).isFalse();
            assertThat(facts(cluster, "m0").passing()).isTrue();
            assertThat(facts(cluster, "m1").safe()).isTrue();
        }
    }

    @Test
    void aRestartedNodeStandsInSoonIfItsScanTrailsAsUsual() {
        SignalCluster cluster = withSecondNodeRestarted();
        cluster.member(1).set("messages-unread", 4);
        cluster.run(8);

        assertThat(facts(cluster, "m0").safe()).isTrue();
    }

    @Test
    void nodesThatReturnTogetherDoNotRefuseEachOther() {
        SignalCluster cluster = twoNodesOfOneChain();
        cluster.members.forEach(SignalCluster.Member::stop);
        cluster.run(6);
        cluster.members.forEach(member -> member.set("messages-unread", 12).start());
        cluster.run(4);

        assertThat(facts(cluster, "m0").safe()).isTrue();
        assertThat(facts(cluster, "m1").safe()).isTrue();

        cluster.member(1).set("messages-unread", 45);
        cluster.run(2);
        assertThat(facts(cluster, "m0").safe()).isFalse();
    }

    @Test
    void aProfilesOwnRefusalDoesNotEndWithTheScan() throws InvalidConfigException {
        SignalCluster cluster = customWithScansBehind();
        cluster.member(2).set("pinned", 1);
        cluster.run(10);

        RestartFacts facts = facts(cluster, "m2");
        assertThat(facts.explanation()).contains("m2 is pinned");
        assertThat(facts.passing()).isFalse();
    }

    @Test
    void aScanThatIsBehindHidesNoLastingRefusal() throws InvalidConfigException {
        SignalCluster cluster = customWithScansBehind();
        assertThat(facts(cluster, "m2").explanation()).contains("scanning is behind on m0 and m1");

        cluster.member(1).set("broken", 1);
        cluster.run(90);

        RestartFacts facts = facts(cluster, "m2");
        assertThat(facts.reason()).isEqualTo("condition-true");
        assertThat(facts.passing()).isFalse();
    }

    private static SignalCluster withSecondNodeRestarted() {
        SignalCluster cluster = twoNodesOfOneChain();
        cluster.member(1).stop();
        cluster.run(8);
        cluster.member(1).start();
        return cluster;
    }

    private static SignalCluster twoNodesOfOneChain() {
        SignalCluster cluster = new SignalCluster("profile: interop, parameters: {chains: [901]}", 2);
        for (SignalCluster.Member member : cluster.members) {
            member.signals.clear();
            member.set("chain-id", 901).set("chain", 901).set("head-age", 1).set("messages-unread", 0);
        }
        cluster.run(20);
        return cluster;
    }

    /** Three voters, of which only m2 has a current scan. */
    private static SignalCluster customWithScansBehind() throws InvalidConfigException {
        String profile = """
                extends: base
                service: {needs: any-member}
                roles: {all: [node], default: node, in-group: [node], voters: [node]}
                signals:
                  pinned: [{metrics: [pinned]}]
                  broken: [{metrics: [broken]}]
                group-signals:
                  in-group: [{metrics: [joined]}]
                  leads: [{metrics: [leads]}]
                  hears-leader: [{metrics: [joined]}]
                  unready: [{metrics: [unready]}]
                  messages-unread: [{metrics: [unread]}]
                rules:
                  disk-broken: {value: broken, above: 0, summary: "{member} has a broken disk"}
                restart-advice:
                  refuse: [{signal: pinned, message: "{member} is pinned."}]
                """;
        Profiles profiles = VirtualWatch.PROFILES.with(List.of(new UserProfile.File(Path.of("own.yaml"), profile)));
        SignalCluster cluster = new SignalCluster(profiles, "profile: own", 3, Map.of());
        for (SignalCluster.Member member : cluster.members) {
            member.set("unready", 0).set("pinned", 0).set("broken", 0).set("messages-unread", 45);
        }
        cluster.member(2).set("messages-unread", 0);
        cluster.run(20);
        return cluster;
    }

    private static RestartFacts facts(SignalCluster cluster, String member) {
        var snapshot = cluster.watch.snapshot();
        return RestartFacts.of(snapshot, RestartAdvice.of(snapshot, member, cluster.now), cluster.now);
    }
}
