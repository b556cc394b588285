package io.quorumwatch.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.health.Aggregate;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An agent takes over during an outage, which the other owner ends a moment later. The new owner's incident is still the inherited one. */
class TakeoverTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant ENDED = START.plusSeconds(90);
    private static final Instant NOW = ENDED.plusSeconds(2);

    @ParameterizedTest
    @CsvSource({", false", "not-looked-yet, false", "no-leader, true"})
    void onlyItsOwnScrapesOpenTheOutageAgain(@Nullable String reason, boolean reopens) {
        Outage outage = Outage.starting(START, true);
        Incident down = incident(Outage.CONDITION, Severity.PAGE).withOutage(outage);
        Incident serving = incident("member-down", Severity.WARNING).withOutage(outage.ended(ENDED));
        Watch watch = new Watch(null, new SharedIncident(down, 0, "other", List.of(), List.of()), 0);
        SharedIncident shared = new SharedIncident(serving, 1, "other", List.of(), List.of());

        watch.observe(observation(down, reason), List.of(), shared, NOW, 0);
        Opinion other = new Opinion(
                "other",
                true,
                watch.opinion().reachability(),
                observation(serving, null).health(),
                JsonObject.of(),
                serving,
                List.of(),
                serving.id(),
                null,
                false);
        SharedIncident next = IncidentRules.next(shared, List.of(other, watch.opinion()), NOW);

        assertThat(next.incident().outage().open()).isEqualTo(reopens);
    }

    private static Incident incident(String condition, Severity severity) {
        RankedCause cause =
                new RankedCause("unknown", Likelihood.POSSIBLE, List.of(), List.of(), List.of(), List.of(), "");
        return new Incident(
                "kv",
                "kv-1",
                IncidentState.CHANGED,
                START,
                START,
                null,
                severity,
                List.of(new IncidentCondition(condition, null, severity, START, true, null)),
                List.of(cause));
    }

    private static Observation observation(Incident incident, @Nullable String reason) {
        HealthStatus status = reason == null ? HealthStatus.READY : HealthStatus.NOT_READY;
        ComponentHealth service = new ComponentHealth("kv/service", status, reason, NOW, NOW, true, Map.of());
        return new Observation(
                true,
                Map.of("m0", NOW),
                Map.of(),
                Duration.ofSeconds(4),
                Aggregate.of(new TreeMap<>(Map.of(service.name(), service)), NOW, Map.of()),
                JsonObject.of(),
                incident,
                List.of(),
                false,
                Catalogue.DEFAULT);
    }
}
