package io.quorumwatch.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Severity;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SharedOutageTest {

    private static final Instant START = Instant.parse("2026-05-01T12:00:00Z");
    private static final Outage DOWN = Outage.starting(START, true);

    @Test
    void anAgentThatSawTheOutageLaterKeepsItsIdentity() {
        assertThat(next(DOWN, Outage.starting(START.plusSeconds(300), true))).isEqualTo(DOWN);
    }

    @Test
    void twoAgentsThatEscalateWakeThePersonOnce() {
        Outage first = DOWN.escalated(true, START.plusSeconds(200));

        assertThat(next(DOWN.withServingSince(START), first)).isEqualTo(first);
        assertThat(next(first.withServingSince(START), DOWN.escalated(true, START.plusSeconds(203)))
                        .escalatedAt())
                .isEqualTo(first.escalatedAt());
    }

    @Test
    void anAgentThatSeesTheClusterDownEscalatesAnUnseenOutage() {
        assertThat(next(Outage.starting(START, false), DOWN)).isEqualTo(DOWN.escalated(true, START.plusSeconds(1)));
    }

    @Test
    void anOutageIsRepeatedEvenIfItsAgentMissedTheOneBefore() {
        assertThat(next(DOWN.ended(START.plusSeconds(60)), Outage.starting(START.plusSeconds(540), true))
                        .repeated())
                .isTrue();
    }

    @Test
    void anUnwatchedClusterIsAnOutageBesideAnotherPage() {
        Incident unwatched = UnwatchedRule.incident("kv", START);
        IncidentCondition crashLoop = new IncidentCondition("crash-loop", "m1", Severity.PAGE, START, true, null);
        Incident paging = new Incident(
                "kv",
                "kv-1",
                IncidentState.OPENED,
                START,
                START,
                null,
                Severity.PAGE,
                List.of(crashLoop),
                unwatched.causes());

        SharedIncident raised = IncidentRules.raise(shared(paging), unwatched, START);

        assertThat(raised.incident().outage()).isNotNull().matches(Outage::open);
        assertThat(IncidentRules.raise(raised, unwatched, START.plusSeconds(1))).isSameAs(raised);
    }

    private static Outage next(Outage shared, Outage reported) {
        Incident incident = UnwatchedRule.incident("kv", START);
        return SharedOutage.continuing(shared(incident.withOutage(shared)), incident.withOutage(reported), START)
                .outage();
    }

    private static SharedIncident shared(Incident incident) {
        return new SharedIncident(incident, 0, "", List.of(), List.of());
    }
}
