package io.quorumwatch.incident.activity;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.HeldBackBy;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Severity;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class InhibitionsTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final IncidentActivity activity = new IncidentActivity();

    @Test
    void aSilenceIsRecordedOnceAndOutlastsItsIncident() {
        activity.update(outage(0, HeldBackBy.PLANNED_WORK));
        activity.update(outage(5, HeldBackBy.PLANNED_WORK));
        activity.update(incident(9));

        assertThat(resolve().isSilenced()).isTrue();
        assertThat(activity.eventsOf("db-1")).map(IncidentEvent::kind).containsExactly("silenced", "ended");
    }

    @Test
    void anOutageThatOutlastsItsWindowWasNotSilenced() {
        activity.update(outage(0, HeldBackBy.PLANNED_WORK));
        activity.update(outage(5, null));

        assertThat(resolve().isSilenced()).isFalse();
    }

    @Test
    void aWindowAfterThePageDoesNotHideIt() {
        activity.update(outage(0, null));
        activity.add(new IncidentEvent("db-1", START, IncidentEvent.NOTIFIED, "pager", "Firing (page)"));
        activity.update(outage(5, HeldBackBy.PLANNED_WORK));

        assertThat(resolve().isSilenced()).isFalse();
    }

    @Test
    void aFoldThatEndsWithItsFaultIsKeptAcrossARestart() {
        activity.update(outage(0, null));
        activity.showFolded(Map.of("db", "kv"), Set.of());
        activity.showFolded(Map.of("db", "kv"), Set.of());
        activity.update(incident(9));
        activity.showFolded(Map.of(), Set.of());
        Incident resolved = resolve().incident();

        IncidentActivity restored = new IncidentActivity();
        restored.merge(activity.snapshot());
        assertThat(restored.inhibitions(resolved).foldedInto()).isEqualTo("kv");
        assertThat(restored.eventsOf("db-1")).map(IncidentEvent::kind).containsExactly("folded", "ended");
    }

    @Test
    void aPageThatIsUnfoldedNoLongerCountsAsFolded() {
        activity.update(outage(0, null));
        activity.showFolded(Map.of("db", "kv"), Set.of());
        activity.showFolded(Map.of(), Set.of());

        assertThat(resolve().foldedInto()).isNull();
    }

    private Inhibitions resolve() {
        Incident resolved = incident(20).closed(START.plusSeconds(20));
        activity.update(resolved);
        return activity.inhibitions(resolved);
    }

    private static Incident outage(int second, @Nullable HeldBackBy inhibition) {
        return incident(second, new IncidentCondition("quorum-lost", null, Severity.PAGE, START, true, inhibition));
    }

    private static Incident incident(int second, IncidentCondition... conditions) {
        return new Incident(
                "db",
                "db-1",
                IncidentState.CHANGED,
                START.plusSeconds(second),
                START,
                null,
                Severity.PAGE,
                List.of(conditions),
                List.of());
    }
}
