package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.EtcdWriter;
import io.quorumwatch.testing.process.Eventually;
import io.quorumwatch.testing.process.FreePorts;
import io.quorumwatch.testing.process.HttpProbe;
import io.quorumwatch.testing.process.PrometheusServer;
import io.quorumwatch.testing.process.Promtool;
import io.quorumwatch.testing.process.RunningAgent;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** The harness itself: a test that trusts a broken harness proves nothing. */
class HarnessIT {

    @Test
    void etcdElectsAnotherLeaderAndPrometheusSeesTheKill() {
        // With pre-votes, a member that returns does not depose the leader.
        try (EtcdCluster etcd = EtcdCluster.start(3, member -> List.of("--pre-vote=true", "--election-timeout=4000"));
                EtcdWriter writer = EtcdWriter.start(etcd, 10);
                PrometheusServer prometheus = PrometheusServer.start(Map.of(
                        "first", etcd.member(0).metrics(),
                        "second", etcd.member(1).metrics(),
                        "third", etcd.member(2).metrics()))) {
            String first = etcd.awaitLeader(Waiting.LIMIT);
            Eventually.passes("twenty writes in a row succeed", Waiting.LIMIT, () -> {
                long written = writer.written();
                long failed = writer.failed();
                Eventually.passes(
                        "writes arrive",
                        Waiting.LIMIT,
                        () -> assertThat(writer.written()).isGreaterThan(written + 20));
                assertThat(writer.failed()).isEqualTo(failed);
            });
            Eventually.passes(
                    "prometheus scrapes all of them",
                    Waiting.LIMIT,
                    () -> assertThat(prometheus.query("up == 1")).hasSize(3));

            etcd.kill(etcd.indexOf(first));

            Eventually.passes("prometheus sees the kill", Waiting.LIMIT, () -> {
                assertThat(prometheus.query("up == 0")).hasSize(1);
                assertThat(prometheus.targets())
                        .filteredOn(target -> target.health().equals("down"))
                        .singleElement()
                        .satisfies(target -> assertThat(target.lastError()).contains("refused"));
            });
            String second = etcd.awaitLeader(Waiting.LIMIT);
            assertThat(second).isNotEqualTo(first);

            etcd.restart(etcd.indexOf(first));
            Eventually.passes(
                    "the member is back",
                    Waiting.LIMIT,
                    () -> assertThat(etcd.awaitLeader(Waiting.LIMIT)).isEqualTo(second));
        }
    }

    @Test
    void aPausedMemberDoesNotAnswerUntilItIsResumed() {
        try (EtcdCluster etcd = EtcdCluster.start(1)) {
            etcd.pause(0);
            HttpProbe impatient = new HttpProbe(etcd.member(0).http().base(), Duration.ofSeconds(1));
            assertThatThrownBy(() -> impatient.get("/metrics")).isInstanceOf(UncheckedIOException.class);
            etcd.resume(0);
            assertThat(etcd.member(0).http().get("/metrics").metrics().value("etcd_server_is_leader", Map.of()))
                    .isEqualTo(1);
        }
    }

    @Test
    void promtoolNamesWhatIsWrongAndOnlyThat() {
        assertThat(Promtool.checkMetrics("# HELP a_total Things.\n# TYPE a_total counter\na_total 1\n"))
                .isEmpty();
        assertThat(Promtool.checkMetrics("# TYPE a counter\na 1\n")).isNotEmpty();
    }

    @Test
    void aProcessThatIgnoresTheRequestToStopIsKilledOnClose() {
        Path here = Path.of(".").toAbsolutePath();
        ChildProcess deaf = ChildProcess.start(
                "deaf", here, Map.of(), List.of("sh", "-c", "trap '' TERM; echo ready; while :; do sleep 0.2; done"));
        try (deaf) {
            assertThat(deaf.awaitLine("ready", Waiting.LIMIT, "ready"::equals)).isEqualTo("ready");
            assertThatThrownBy(() -> deaf.stop(Duration.ofMillis(200))).hasMessageContaining("has not ended");
        }
        assertThat(deaf.alive()).isFalse();
        assertThat(ProcessHandle.of(deaf.pid()).map(ProcessHandle::isAlive).orElse(false))
                .isFalse();
    }

    @Test
    void eventuallyRetriesAFailureAndConsistentlyDoesNot() {
        try (RunningAgent agent =
                RunningAgent.run(OneMember.configuration(FreePorts.takeStable(1).get(0)))) {
            AtomicInteger attempts = new AtomicInteger();
            agent.eventually(
                    "the third attempt",
                    view -> assertThat(attempts.incrementAndGet()).isEqualTo(3));

            attempts.set(0);
            assertThatThrownBy(() -> agent.consistently(
                            "no second attempt",
                            view -> assertThat(attempts.incrementAndGet()).isNotEqualTo(2)))
                    .hasMessageContaining("violated: no second attempt");

            attempts.set(0);
            agent.consistently(
                    "it is alive",
                    view -> assertThat(view.get("/livez").status()).isEqualTo(200),
                    view -> assertThat(attempts.incrementAndGet()).isEqualTo(5));
            assertThat(attempts).hasValue(5);
        }
    }

    @Test
    void saysWhatWasLastSeenWhenTheTimeIsOver() {
        assertThatThrownBy(() -> Eventually.passes(
                        "one is two", Duration.ofSeconds(3), () -> assertThat(1).isEqualTo(2)))
                .hasMessageContaining("one is two")
                .hasMessageContaining("expected: 2");
    }
}
