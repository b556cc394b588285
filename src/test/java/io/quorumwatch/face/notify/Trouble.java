package io.quorumwatch.face.notify;

import io.quorumwatch.bus.HeldBackBy;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.ReceiverConfig.Kind;
import java.time.Instant;
import java.util.List;

/** Incidents to be told of: a stopped member, and what comes of it. */
final class Trouble {

    static final Instant START = Instant.parse("2026-12-19T03:00:00Z");

    private Trouble() {}

    static IncidentCondition firing(String condition, Severity severity) {
        return new IncidentCondition(condition, null, severity, START, true, null);
    }

    /** The same, as part of declared work. */
    static IncidentCondition planned(String condition, Severity severity) {
        return new IncidentCondition(condition, null, severity, START, true, HeldBackBy.PLANNED_WORK);
    }

    /** The incident of this cluster, {@code seconds} after it opened. */
    static Incident in(String watched, int seconds, IncidentState state, IncidentCondition... conditions) {
        return new Incident(
                watched,
                watched + "-1",
                state,
                START.plusSeconds(seconds),
                START,
                null,
                Severity.WARNING,
                List.of(conditions),
                List.of(new RankedCause(
                        "member-stopped",
                        Likelihood.VERY_LIKELY,
                        List.of("m2"),
                        List.of("m2: its port refuses connections"),
                        List.of(),
                        List.of(),
                        "start m2")));
    }

    static Incident paging(String watched) {
        return in(watched, 0, IncidentState.OPENED, firing("quorum-lost", Severity.PAGE));
    }

    static ClusterContext context(String cluster) {
        return ClusterContext.of(cluster, null, "https://watch.test/prefix", null);
    }

    static Outbox outbox(Kind kind, DeliveryGate gate) {
        return new Receiver("receiver", ReceiverConfig.of(kind, "http://127.0.0.1/", null))
                .newOutbox(Trouble::context, gate);
    }

    static Incident opened(String watched) {
        return in(watched, 0, IncidentState.OPENED, firing("quorum-margin", Severity.WARNING));
    }
}
