package io.quorumwatch.incident.journal;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What a journal is given in tests: a cluster of which a member is down. */
final class Memories {

    static final Instant START = Instant.parse("2026-12-19T03:00:00Z");

    private Memories() {}

    static Verdict down(String watched) {
        return new Verdict(
                watched,
                Concern.MEMBER,
                "member-down",
                "m2",
                VerdictState.FIRING,
                VerdictState.OK,
                Severity.WARNING,
                START,
                START.minusSeconds(3),
                "member-down",
                Map.of("failed_scrapes", 3L));
    }

    static Incident incident(String watched) {
        return new Incident(
                watched,
                watched + "-20261219T030000.000Z",
                IncidentState.OPENED,
                START,
                START,
                null,
                Severity.WARNING,
                List.of(new IncidentCondition(
                        "member-down", "m2", Severity.WARNING, START.minusSeconds(3), true, null)),
                List.of(new RankedCause(
                        "member-stopped",
                        Likelihood.VERY_LIKELY,
                        List.of("m2"),
                        List.of("nobody listens on the port of m2 — not “busy”"),
                        List.of(),
                        List.of(),
                        "start m2")));
    }

    static ClusterMemory memory(String watched) {
        return new ClusterMemory(watched, Set.of("10.0.0.2:2379"), START, null, List.of(down(watched)));
    }
}
