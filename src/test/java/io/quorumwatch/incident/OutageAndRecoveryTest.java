package io.quorumwatch.incident;

import static io.quorumwatch.bus.VerdictState.FIRING;
import static io.quorumwatch.bus.VerdictState.OK;
import static io.quorumwatch.incident.LifecycleDriver.OUTAGE_WARNING;
import static io.quorumwatch.incident.LifecycleDriver.PAGE;
import static io.quorumwatch.incident.LifecycleDriver.WARNING;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.testing.Seeds;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("simulation")
class OutageAndRecoveryTest {

    private static final String NOT_READY = "cluster-not-ready";

    private final LifecycleDriver cluster = new LifecycleDriver();

    @ParameterizedTest
    @ValueSource(strings = {"stale", "not-looked-yet", "cannot-see"})
    void anOutageWithoutAConditionPagesAfterAMinute(String reason) {
        cluster.notReady(reason);
        cluster.run(60);
        assertThat(cluster.changes).isEmpty();
        cluster.run(1);
        assertThat(cluster.last().severity()).isEqualTo(Severity.PAGE);
        assertThat(cluster.last().causes()).singleElement().satisfies(cause -> {
            assertThat(cause.cause()).isEqualTo(NOT_READY);
            assertThat(cause.supporting()).contains("acme/leader is not ready: " + reason);
            assertThat(cause.next()).contains("`quorumwatch status acme`");
        });
        cluster.notReady(null);
        cluster.run(1);
        assertThat(cluster.last().resolution()).isEqualTo(Resolution.RECOVERED);
    }

    @Test
    void aClusterThatIsNotCriticalIsStillNotReadyItself() {
        ComponentHealth stale = new ComponentHealth(
                "acme/leader", HealthStatus.NOT_READY, "stale", cluster.now, cluster.now, false, Map.of());
        HealthReport report = Aggregate.of(new TreeMap<>(Map.of(stale.name(), stale)), cluster.now, Map.of());
        assertThat(report.status()).isEqualTo(HealthStatus.AFFECTED);
        assertThat(Readiness.of(report, "acme")).isEqualTo(Readiness.notReady("acme/leader", "stale"));
        assertThat(Readiness.of(report, "other").ready()).isFalse();
    }

    @Test
    void theOutagePagesWithItsFirstConditionAndOutlastsIt() {
        cluster.notReady(OUTAGE_WARNING);
        cluster.set(PAGE, FIRING);
        cluster.set(OUTAGE_WARNING, FIRING);
        cluster.run(300);
        assertThat(cluster.firing()).containsExactly(PAGE, NOT_READY, OUTAGE_WARNING);

        cluster.set(PAGE, OK);
        cluster.run(1);
        assertThat(cluster.firing()).containsExactly(NOT_READY, OUTAGE_WARNING);
    }

    @ParameterizedTest
    @ValueSource(strings = {"no-leader", "writes-failing", "members-failing", "booting"})
    void aProvenOutagePagesAfterTenSeconds(String reason) {
        cluster.notReady(reason);
        cluster.run(10);
        assertThat(cluster.changes).isEmpty();

        cluster.run(1);
        assertThat(cluster.firing()).containsExactly(NOT_READY);
        assertThat(cluster.pages()).isTrue();
    }

    @Test
    void aPageThatOnlyCountsAsNotReadyIsNoOutage() {
        cluster.notReady("crash-loop");
        cluster.run(120);

        assertThat(cluster.changes).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAWindowThatExpectsAnOutageCoversOne(boolean outage) {
        cluster.lifecycle()
                .useWindows(List.of(new Maintenance(
                        Set.of("acme"), Set.of(), cluster.now, cluster.now.plusSeconds(100), outage, null)));
        cluster.notReady("stale");
        cluster.run(90);
        assertThat(cluster.last().conditions().get(0).unplanned()).isEqualTo(!outage);
        cluster.run(11);
        assertThat(cluster.last().conditions().get(0).unplanned()).isTrue();
    }

    @Test
    void aWindowHidesNothingWhileAnUnplannedOutageLasts() {
        cluster.lifecycle()
                .useWindows(List.of(new Maintenance(
                        Set.of("acme"), Set.of(), cluster.now, cluster.now.plusSeconds(600), false, null)));
        cluster.set(WARNING, FIRING);
        cluster.run(5);
        assertThat(cluster.last().conditions()).noneMatch(IncidentCondition::unplanned);

        cluster.notReady("no-leader");
        cluster.run(11);
        assertThat(cluster.last().conditions()).hasSize(2).allMatch(IncidentCondition::unplanned);
        assertThat(cluster.last().firstCause().cause()).isNotEqualTo("planned-work");

        cluster.notReady(null);
        cluster.run(1);
        assertThat(cluster.last().conditions()).noneMatch(IncidentCondition::unplanned);
    }

    @Test
    void aPauseOfTheAgentIsNoOutage() {
        cluster.notReady("stale");
        cluster.run(5);
        cluster.now = cluster.now.plusSeconds(600);
        cluster.lifecycle().skip(Duration.ofMinutes(10));
        cluster.run(50);
        assertThat(cluster.changes).isEmpty();
        cluster.run(6);
        assertThat(cluster.pages()).isTrue();
    }

    @Test
    void thePendingPeriodSurvivesARename() {
        cluster.notReady("stale");
        cluster.run(40);
        cluster.restartAs("kv", Duration.ofSeconds(30));
        cluster.run(20);
        assertThat(cluster.changes).isEmpty();
        cluster.run(1);
        assertThat(cluster.last().watched()).isEqualTo("kv");
    }

    @Test
    void aRestartReportsNothingUntilTheRecoveryIsSeen() {
        cluster.notReady(PAGE);
        cluster.set(PAGE, FIRING);
        cluster.run(5);
        String id = cluster.last().id();
        cluster.restartAs("acme", Duration.ofDays(3));
        cluster.notReady("not-looked-yet");
        cluster.set(PAGE, VerdictState.UNKNOWN);
        cluster.run(5);
        assertThat(cluster.changes).hasSize(1);
        cluster.notReady(null);
        cluster.set(PAGE, OK);
        cluster.run(1);
        assertThat(cluster.last().id()).isEqualTo(id);
        assertThat(cluster.last().resolved()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFlappingPageEndsOnceAndThenOnlyWhenStable(boolean insideAWarning) {
        cluster.set(WARNING, insideAWarning ? FIRING : OK);
        for (int flap = 0; flap < 8; flap++) {
            cluster.set(PAGE, FIRING);
            cluster.run(20);
            cluster.set(PAGE, OK);
            cluster.run(20);
            assertThat(cluster.pages()).isEqualTo(flap > 0);
            assertThat(cluster.last().flapping()).isEqualTo(flap > 0);
        }
        cluster.run(100);
        assertThat(cluster.pages()).isTrue();
        cluster.run(1);
        assertThat(cluster.pages()).isFalse();
        assertThat(cluster.changes).filteredOn(Incident::resolved).hasSize(insideAWarning ? 0 : 2);
    }

    static IntStream seeds() {
        return Seeds.first(16);
    }

    /** Health and verdicts vary independently, which includes every order in which the live agent can receive them. */
    @ParameterizedTest
    @MethodSource("seeds")
    void thePromisesHoldInRandomHistories(int seed) {
        Random random = new Random(seed);
        List<String> conditions = List.of(PAGE, OUTAGE_WARNING, WARNING);
        Map<String, VerdictState> states = new HashMap<>();
        Map<String, Integer> lastFired = new HashMap<>();
        Map<String, Integer> recoveredAt = new HashMap<>();
        Set<String> cleared = new HashSet<>();
        Set<String> flapping = new HashSet<>();
        boolean ready = true;
        int notReadyFor = 0;
        int bound = 61;
        for (int second = 0; second < 2000; second++) {
            if (random.nextInt(25) == 0) {
                String condition = conditions.get(random.nextInt(3));
                VerdictState state = random.nextBoolean()
                        ? OK
                        : List.of(VerdictState.values()).get(random.nextInt(4));
                // A watcher reports a missing input only of what it last saw firing.
                if (state != VerdictState.UNKNOWN || states.get(condition) == FIRING) {
                    states.put(condition, state);
                    cluster.set(condition, state);
                }
            }
            if (random.nextInt(ready ? 150 : 70) == 0) {
                ready = !ready;
                cluster.notReady(ready ? null : "stale");
                bound = 61;
            }
            if (random.nextInt(400) == 0 && !states.containsValue(VerdictState.UNKNOWN)) {
                cluster.restartAs("name" + second, Duration.ZERO);
                // The warm-up may be repeated, and only the flapping of the open incident is restored.
                bound += 16;
                recoveredAt.clear();
                cleared.clear();
                int restart = second - 1;
                flapping.forEach(condition -> lastFired.put(condition, restart));
            }
            List<String> before = cluster.firing();
            boolean paged = cluster.pages();
            String openId = cluster.changes.isEmpty() || cluster.last().resolved()
                    ? null
                    : cluster.last().id();
            cluster.run(1);
            notReadyFor = ready ? 0 : notReadyFor + 1;

            if (notReadyFor >= bound || (paged && !ready)) {
                assertThat(cluster.pages()).as("an outage pages at %d", second).isTrue();
            }
            if (openId != null) {
                assertThat(cluster.last().id()).isEqualTo(openId);
                assertThat(cluster.last().resolved() && !ready)
                        .as("resolved in an outage")
                        .isFalse();
            }
            for (String condition : conditions) {
                VerdictState state = states.getOrDefault(condition, OK);
                boolean firing = cluster.firing().contains(condition);
                if (state == FIRING || state == VerdictState.UNKNOWN) {
                    lastFired.put(condition, second);
                    cleared.remove(condition);
                    Integer recovered = recoveredAt.remove(condition);
                    if (recovered != null && second - recovered < 120) {
                        flapping.add(condition);
                    }
                }
                boolean damped = flapping.contains(condition) && second - lastFired.getOrDefault(condition, 0) <= 120;
                if (state == FIRING || damped || (state != OK && before.contains(condition))) {
                    assertThat(firing).as("%s fires at %d", condition, second).isTrue();
                } else if (ready) {
                    assertThat(firing)
                            .as("%s has recovered at %d", condition, second)
                            .isFalse();
                }
                if (!firing && before.contains(condition)) {
                    flapping.remove(condition);
                    cleared.add(condition);
                }
                if (ready && cleared.remove(condition)) {
                    recoveredAt.put(condition, second);
                }
            }
            assertThat(flapping.isEmpty() || cluster.last().flapping())
                    .as("the incident says so")
                    .isTrue();
        }
    }
}
