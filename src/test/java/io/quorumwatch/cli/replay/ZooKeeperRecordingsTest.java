package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.testing.TestClusters;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Recordings of ZooKeeper 3.9.4. All but {@code behind-nat} have the responses to {@code zabstate} that earlier releases requested. */
@Tag("simulation")
class ZooKeeperRecordingsTest {

    private static double at(Replayed replayed, String time) {
        return replayed.secondOf(Instant.parse("2026-12-26T" + time + "Z"));
    }

    /** The server addresses pass only the quorum ports. Later z1 restarts without its AdminServer, z2 is killed, and then z1. */
    @Test
    void theWarningForTheQuorumCertificateObeysTheLimitOfAllCertificates() {
        ClusterConfig cluster = VirtualWatch.config(
                "clusters: [{name: zk, profile: zookeeper, members: ['a:8080'], thresholds: {certificate-warning-hours: 4, certificate-page-hours: 1}}]");

        assertThat(VirtualWatch.PROFILES.profile(cluster).plan(cluster).threshold("quorum-certificate-expiring"))
                .isEqualTo(4);
    }

    @Test
    void anEnsembleBehindNatIsHealthyUntilItsHiddenVoterStops() {
        Replayed replayed = Replayed.of("recordings/zookeeper/behind-nat");
        assertThat(replayed.healthBetween(5, at(replayed, "11:56:05"))).containsExactly(HealthStatus.READY);
        assertThat(replayed.healthBetween(5, at(replayed, "11:56:47"))).allMatch(HealthStatus::healthy);
        assertThat(replayed.adviceAt(at(replayed, "11:56:46"), "z1").reason()).isEqualTo(Reason.MAY_BE_RUNNING);
        assertThat(replayed.healthAt(Replayed.END).healthy()).isFalse();
    }

    /** Its follower served again at about 34 s. The restart of zookeeper-1 at 78 s stopped writes. */
    @Test
    void aFollowerThatDroppedOutBlocksItsPeersForTwoMinutesButNotItself() {
        Replayed replayed = Replayed.of("recordings/zookeeper/lossy-follower");
        double stop = replayed.secondOf(Instant.parse("2027-01-04T16:25:58.500Z"));

        for (double second = 34; second < stop; second++) {
            assertThat(replayed.adviceAt(second, "zookeeper-1").safe()).isFalse();
            assertThat(replayed.adviceAt(second, "zookeeper-3").safe()).isFalse();
        }
        RestartAdvice advice = replayed.adviceAt(stop, "zookeeper-1");
        assertThat(advice.reason()).isEqualTo(Reason.UNSTABLE);
        assertThat(advice.message()).contains("zookeeper-2", "refused until 2027-01-04T16:27:1");
        assertThat(replayed.adviceAt(stop, "zookeeper-2").safe()).isTrue();
        assertThat(replayed.adviceAt(stop + 10, "zookeeper-1").reason()).isEqualTo(Reason.ALREADY_DOWN);
    }

    @Test
    void aZxidGivesTheTermAndTheCommitIndex() {
        AgentConfig config =
                TestClusters.loadAll(Path.of("src/test/resources/recordings/zookeeper/behind-nat/quorumwatch.yaml"));
        VirtualWatch watch = new VirtualWatch(config.clusters().get(0), Instant.EPOCH, any -> FamilyFilter.NONE);
        String srvr =
                "{\"command\": \"server_stats\", \"server_stats\": {\"server_state\": \"leader\", \"last_processed_zxid\": %d}}";
        JsonResponse response = JsonResponse.of(200, StandardCharsets.UTF_8.encode(srvr.formatted(0x5_8000_0007L)));

        watch.look(RecordedLooks.of(
                1, Instant.EPOCH, Instant.EPOCH, "z1", null, 200, "", false, null, Map.of("state", response)));

        assertThat(watch.clusterState().reading().signals().asMap())
                .containsEntry(Signal.TERM, 5.0)
                .containsEntry(Signal.COMMIT_INDEX, (double) 0x8000_0007L);
    }

    @ParameterizedTest
    @CsvSource({"standalone, 1", "follower, 0"})
    void aSingleStandaloneServerLeadsUnlessItWasInAnEnsemble(String firstState, double leads) {
        VirtualWatch watch = new VirtualWatch(
                "clusters: [{name: zk, profile: zookeeper, members: [{name: z1, metrics: 'http://z1:8080'}]}]",
                Instant.EPOCH,
                any -> FamilyFilter.NONE);
        Instant now = Instant.EPOCH;
        for (String state : List.of(firstState, "standalone")) {
            String srvr = "{\"command\": \"server_stats\", \"server_stats\": {\"server_state\": \"" + state + "\"}}";
            JsonResponse response = JsonResponse.of(200, StandardCharsets.UTF_8.encode(srvr));
            now = now.plusSeconds(1);
            watch.look(RecordedLooks.of(1, now, now, "z1", null, 200, "", false, null, Map.of("state", response)));
        }

        assertThat(watch.clusterState().reading().signals().get(Signal.LEADS)).isEqualTo(leads);
    }

    @Test
    void aVoterWithoutItsAdminServerIsNeitherDownNorALostQuorum() {
        Replayed replayed = Replayed.of("recordings/zookeeper/adminserver-off");
        RestartAdvice advice = replayed.adviceAt(at(replayed, "10:17:45"), "zk-1");
        assertThat(advice.reason()).isEqualTo(Reason.MAY_BE_RUNNING);
        assertThat(advice.message()).contains("the leader counts more followers (1) than the agent sees (0)");
        assertThat(replayed.healthBetween(1, at(replayed, "10:17:52"))).allMatch(HealthStatus::healthy);
        assertThat(replayed.fired()).noneMatch(condition -> condition.contains("quorum-lost"));
        assertThat(replayed.adviceAt(Replayed.END, "zk-1").reason()).isEqualTo(Reason.ALREADY_DOWN);
    }

    @Test
    void rejectedConnectionsWarnButDoNotBlockARestart() {
        Replayed replayed = Replayed.of("recordings/zookeeper/client-limit");
        double second = at(replayed, "10:07:30");
        assertThat(replayed.incidentAt(second).causes().get(0).next()).contains("maxClientCnxns");
        assertThat(replayed.healthAt(second)).isEqualTo(HealthStatus.AFFECTED);
        assertThat(replayed.adviceAt(second, "zk-1").safe()).isTrue();
    }

    @Test
    void aVoterAndAnObserverWithoutAQuorumAreNotPartitioned() {
        Replayed replayed = Replayed.of("recordings/zookeeper/read-only-observer");
        assertThat(replayed.fired()).contains("quorum-lost").doesNotContain("partition");
        assertThat(replayed.incidentAt(at(replayed, "10:08:34")).causes())
                .noneMatch(cause -> cause.cause().equals("network-partition"));
    }

    @Test
    void aStoppedServerThatIsNoVoterMayHaveBeenRemoved() {
        Replayed replayed = Replayed.of("recordings/zookeeper/removed-server");
        assertThat(replayed.incidentAt(Replayed.END).causes().get(0).next())
                .contains("zk-1 is no longer in the ensemble", "take it out of the agent's configuration");
    }
}
