package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.state.channel.LocalChannel;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.watcher.leader.LeaderWatcher;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a deployed agent still promises for a cluster that has become quiet, and of which it therefore sends few messages. */
@Tag("slow")
class QuietClusterVertxTest {
    private VirtualAgent deployed;

    @BeforeEach
    void becomeQuiet() throws Exception {
        deployed = new VirtualAgent(false);
        deployed.run(Duration.ofMinutes(1));
        assertThat(deployed.agent.health().status()).isEqualTo(HealthStatus.READY);
    }

    @AfterEach
    void close() throws Exception {
        deployed.close();
    }

    @Test
    void aNewSubscriberGetsEveryVerdictEveryFiveSeconds() throws Exception {
        List<Verdict> verdicts = subscribe(Addresses.verdict("kv"));
        List<HealthReport> reports = subscribe(Addresses.HEALTH);
        List<MemberReading> readings = subscribe(Addresses.reading("kv"));

        deployed.run(Duration.ofMinutes(1));

        assertThat(verdicts).allMatch(verdict -> verdict.state() == verdict.previous());
        assertThat(verdicts).extracting(Verdict::concern).contains(Concern.LEADER, Concern.BOND, Concern.RAFT);
        assertThat(verdicts.stream()
                        .collect(Collectors.groupingBy(Verdict::topic))
                        .values())
                .allSatisfy(repeated -> assertThat(repeated).hasSize(12));
        assertThat(readings).hasSize(18);
        assertThat(reports).isEmpty();
        assertThat(component("kv/leader").ageMillis(deployed.time.wall())).isLessThanOrEqualTo(5500);
    }

    @Test
    void metricsShowTheLagOfTheLatestScrape() throws Exception {
        for (long entries : List.of(3L, 7L, 0L)) {
            deployed.behind.put(2, entries);
            deployed.run(Duration.ofSeconds(10));

            assertThat(deployed.registry.scrape())
                    .contains("quorumwatch_raft_lag_entries{member=\"member-2\",watched=\"kv\"} " + entries + ".0");
        }
    }

    @Test
    void aSilentWatcherMakesItsClusterUnknown() throws Exception {
        List<Incident> incidents = subscribe(Addresses.INCIDENT);
        String condition = "quorumwatch_condition_firing{condition=\"leader-absent\"";
        assertThat(deployed.registry.scrape()).contains(condition);
        Waiting.await(
                deployed.vertx.undeploy(deployed.verticle(LeaderWatcher.class).deploymentID()));

        deployed.run(Duration.ofSeconds(16));
        assertThat(component("kv/leader").reason()).isEqualTo("stale");
        assertThat(component("kv/bond").status()).isEqualTo(HealthStatus.READY);

        deployed.run(Duration.ofSeconds(30));
        assertThat(deployed.agent.health().causes()).containsExactly("kv/leader");
        assertThat(deployed.agent.health().status()).isEqualTo(HealthStatus.NOT_READY);
        assertThat(deployed.registry.scrape()).doesNotContain(condition);

        deployed.run(Duration.ofMinutes(2));
        assertThat(incidents).anyMatch(incident -> incident.severity().pages());
        assertThat(incidents).noneMatch(incident -> incident.impact().service() == Impact.Service.NOT_SERVING);
    }

    @Test
    void aHangingMemberDoesNotHoldBackTheOthers() throws Exception {
        List<Duration> delays = new CopyOnWriteArrayList<>();
        var unused = LocalChannel.states("kv")
                .subscribe(
                        deployed.vertx.eventBus(),
                        round -> round.states()
                                .forEach(state -> delays.add(
                                        Duration.between(state.reading().answeredAt(), now()))));
        deployed.hanging.add(2);

        deployed.run(Duration.ofSeconds(10));

        assertThat(delays)
                .hasSizeGreaterThanOrEqualTo(2)
                .allSatisfy(delay -> assertThat(delay).isLessThanOrEqualTo(Duration.ofMillis(50)));
    }

    @Test
    void aKilledMemberIsSeenWithItsFirstFailedScrape() throws Exception {
        List<MemberReading> readings = subscribe(Addresses.reading("kv"));
        List<Verdict> verdicts = subscribe(Addresses.verdict("kv"));
        Waiting.await(deployed.servers.get(2).close());

        deployed.run(Duration.ofSeconds(1));

        Instant failedAt = readings.stream()
                .filter(MemberReading::provesProcessGone)
                .findFirst()
                .orElseThrow()
                .answeredAt();
        assertThat(verdicts)
                .filteredOn(
                        verdict -> verdict.condition().equals("quorum-margin") && verdict.state() != VerdictState.OK)
                .first()
                .satisfies(verdict -> assertThat(verdict.at()).isBetween(failedAt, failedAt.plus(VirtualVertx.STEP)));
    }

    @Test
    void aPauseOfTheAgentIsNotTheSilenceOfAWatcher() throws Exception {
        List<HealthReport> reports = subscribe(Addresses.HEALTH);
        List<Incident> incidents = subscribe(Addresses.INCIDENT);

        deployed.time.pause(Duration.ofSeconds(50));
        deployed.run(Duration.ofMinutes(1));

        assertThat(reports).anyMatch(report -> report.causes().contains("agent/loop"));
        assertThat(reports)
                .flatExtracting(report -> report.components().values())
                .noneMatch(component -> "silent".equals(component.details().get("why")));
        assertThat(incidents).isEmpty();
    }

    private Instant now() {
        return deployed.time.wall();
    }

    private ComponentHealth component(String name) {
        return deployed.agent.health().components().get(name);
    }

    private <T> List<T> subscribe(String address) throws Exception {
        List<T> bodies = new CopyOnWriteArrayList<>();
        Waiting.await(deployed.vertx
                .eventBus()
                .<T>localConsumer(address, message -> bodies.add(message.body()))
                .completion());
        return bodies;
    }
}
