package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.restart.Prerequisite;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.restart.RestartApprovals;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.channel.Approval;
import io.quorumwatch.testing.Records;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Restart advice names the risks that the agent cannot rule out, and only those. */
@Tag("simulation")
class UncertainApprovalsTest {

    private static final String UNKNOWN_POSITION = "cannot tell whether m2 has the latest writes";
    private static final String UNKNOWN_REMOVAL = "has never seen m2 in the member list";

    private SignalCluster cluster;

    @Test
    void aRestartedAgentDoesNotKnowWhichNodeHasTheLatestWrites() {
        patroni();
        cluster.member(2).stop();
        write(20);
        cluster.members.forEach(SignalCluster.Member::stop);
        cluster.run(20);
        assertThat(advice("m2").reason()).isEqualTo(Reason.DATA_AT_RISK);
        assertThat(advice("m0").safe()).isTrue();
        assertThat(advice("m0").warnings()).isEmpty();
        assertThat(advice("m1").warnings()).isEmpty();

        cluster.watch.agentRestarts();
        cluster.run(60);
        assertThat(cluster.incident().causes().get(0).firstStep().text())
                .contains("cannot tell which of m0, m1 and m2 has the latest writes");
        assertThat(advice("m2").message()).contains(UNKNOWN_POSITION);

        cluster.member(1)
                .set("streaming", 0)
                .set("locked", 0)
                .set("hears-leader", 0)
                .set("can-lead", 0)
                .set("bonds", 0)
                .start();
        cluster.run(20);
        assertThat(advice("m2").safe()).as("no repair is blocked").isTrue();
        assertThat(advice("m2").message()).contains(UNKNOWN_POSITION);
    }

    @Test
    void aNodeThatStoppedBeforeTheAgentStartedIsDoubtedOnlyWithoutAPrimary() {
        patroni();
        cluster.member(2).stop();
        cluster.watch.agentRestarts();
        write(20);
        assertThat(advice("m2").message()).doesNotContain(UNKNOWN_POSITION);

        cluster.members.forEach(SignalCluster.Member::stop);
        cluster.run(20);
        assertThat(advice("m2").message()).contains(UNKNOWN_POSITION);
        assertThat(advice("m0").warnings()).isEmpty();
    }

    @Test
    void votersThatLeftBeforeTheAgentStartedMayHaveBeenDropped() {
        mesh();
        list("m0", "m1", "m2");
        cluster.run(10);
        leave(2, "m0", "m1");
        leave(1, "m0");
        assertThat(advice("m2").message()).as("the agent saw both removals").doesNotContain(UNKNOWN_REMOVAL);

        cluster.watch.agentRestarts();
        cluster.run(20);
        assertThat(advice("m2").safe()).isTrue();
        assertThat(advice("m2").message()).contains(UNKNOWN_REMOVAL);
    }

    @Test
    void oneUnlistedMemberIsNoDroppedMajority() {
        mesh();
        leave(2, "m0", "m1");

        assertThat(advice("m2").safe()).isTrue();
        assertThat(advice("m2").warnings()).isEmpty();
    }

    @Test
    void aHealthyClusterWithoutAMemberListGetsNoWarning() {
        mesh();
        cluster.run(20);

        assertThat(advice("m1").safe()).isTrue();
        assertThat(advice("m1").warnings()).isEmpty();
    }

    @Test
    void aStepWaitsForTheReservationOfAnotherMember() {
        mesh();
        list("m0", "m1", "m2");
        cluster.run(20);

        assertThat(prerequisite("m1", 60))
                .map(Prerequisite::text)
                .get()
                .asString()
                .contains("reserved restart of m2");
        assertThat(prerequisite("m2", 60)).as("its own").isEmpty();
        assertThat(prerequisite("m1", 0)).as("an expired one").isEmpty();
    }

    private Optional<Prerequisite> prerequisite(String member, int secondsLeft) {
        ClusterState before = cluster.watch.clusterState();
        Approval held = new Approval("c", "m2", cluster.now.minusSeconds(10), cluster.now.plusSeconds(secondsLeft));
        ClusterState state = before.with(before.reading(), List.of(held));
        return new RestartApprovals(
                        state, cluster.watch.snapshot()::verdicts, List.of(), DcsHealth.UNKNOWN, cluster.now)
                .prerequisite(List.of(member));
    }

    private void patroni() {
        cluster = new SignalCluster("profile: patroni", 3);
        for (SignalCluster.Member member : cluster.members) {
            double leads = member.signals.get("leads");
            member.set("holds-lock", leads).set("streaming", 1 - leads).set("locked", 1);
        }
        write(20);
    }

    private void write(int seconds) {
        for (int second = 0; second < seconds; second++) {
            cluster.members.stream()
                    .filter(member -> member.failure == null)
                    .forEach(member -> member.signals.merge("commit-index", 1.0, Double::sum));
            cluster.run(1);
        }
    }

    private void mesh() {
        cluster = new SignalCluster("profile: etcd", 3);
        cluster.members.forEach(member -> member.set("bonds", 2).set("applied-index", 100));
    }

    private void leave(int index, String... remaining) {
        cluster.member(index).stop();
        cluster.members.forEach(member -> member.set("bonds", remaining.length - 1));
        list(remaining);
        cluster.run(20);
    }

    private void list(String... names) {
        List<Peer> peers =
                Stream.of(names).map(name -> new Peer(name, name, false)).toList();
        cluster.members.forEach(member ->
                member.status = Records.memberStatus(null, null, null, peers, List.of(), false, List.of(), null));
    }

    private RestartAdvice advice(String member) {
        return RestartAdvice.of(cluster.watch.snapshot(), member, cluster.now);
    }
}
