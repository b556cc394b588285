package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.state.Service;
import io.quorumwatch.testing.Records;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a follower's report of its leader proves while the agent sees a minority. Only a stored address proves nothing. */
@Tag("simulation")
class RememberedLeaderTest {

    private static SignalCluster oneFollower(String profile, boolean remembers) {
        SignalCluster cluster = new SignalCluster("profile: " + profile + ", parameters: {committee-size: 3}", 1);
        cluster.member(0).set("leads", 0).set("remembers-leader", remembers ? 1 : 0);
        return cluster;
    }

    @Test
    void theLastStandbyOfOpenBaoDoesNotServe() {
        Replayed replayed = Replayed.of("recordings/vault/openbao-majority-silent");

        assertThat(replayed.healthBetween(110, Replayed.END)).containsOnly(HealthStatus.NOT_READY);
        assertThat(replayed.incidentAt(Replayed.END).severity().pages()).isTrue();
        assertThat(replayed.incidentAt(Replayed.END).summary()).containsAnyOf("is down", "may not be serving");
    }

    /** Vault itself reports the health of its connection. */
    @ParameterizedTest
    @ValueSource(strings = {"etcd", "consul", "nomad", "zookeeper", "vault"})
    void oneWatchedVoterOfAnIdleClusterProvesService(String profile) {
        SignalCluster cluster = oneFollower(profile, false);
        cluster.run(60);

        assertThat(cluster.run(120)).allMatch(Service::serves);
    }

    @Test
    void theOwnFollowerOfAnEmbeddedAgentProvesService() {
        SignalCluster cluster = oneFollower("raft", false);
        cluster.member(0).set("connected-peers", 1);
        cluster.run(10);

        assertThat(cluster.run(120)).allMatch(Service::serves);
    }

    @Test
    void oneVisibleStandbyOfAnIdleOpenBaoIsUnknown() {
        SignalCluster cluster = oneFollower("vault", true);
        cluster.run(60);

        assertThat(cluster.run(120)).allMatch(service -> service.reason() == Service.Reason.CANNOT_SEE);
    }

    @Test
    void progressOrAWriteSupportsTheStoredAddress() {
        SignalCluster cluster = oneFollower("vault", true);
        cluster.run(60);

        cluster.member(0).set("commit-index", 101);
        assertThat(cluster.run(2)).allMatch(Service::serves);
        assertThat(cluster.run(2)).noneMatch(Service::serves);

        cluster.member(0).status = MemberStatus.NONE.withChecks(List.of(
                Records.clientCheck(ClientCheck.Kind.WRITE, ClientCheck.Outcome.PASSED, cluster.now, 0, null, null)));
        assertThat(cluster.run(4)).allMatch(Service::serves);
    }

    @Test
    void aBackendThatElectsHasTheCurrentAddress() {
        SignalCluster cluster = oneFollower("vault", true);
        cluster.member(0).set("elected-externally", 1);
        cluster.run(60);

        assertThat(cluster.run(60)).allMatch(Service::serves);
    }

    @Test
    void losingSightOfTheLeaderAloneIsNoOutage() {
        SignalCluster cluster = new SignalCluster("profile: vault", 3);
        cluster.members.forEach(member -> member.set("remembers-leader", 1));
        cluster.run(20);

        cluster.member(0).failure = ScrapeFailure.TIMEOUT;
        assertThat(cluster.run(180)).allMatch(Service::ready);

        cluster.member(1).failure = ScrapeFailure.TIMEOUT;
        cluster.run(40);
        assertThat(cluster.run(180)).noneMatch(Service::ready);
        assertThat(cluster.hasPaged()).isTrue();
    }
}
