package io.quorumwatch.notify;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Situation;
import java.time.Instant;
import java.util.List;

/** Publishes successive states of one incident of {@code kv}, which opens when this is created. The fields stay from one state to the next. */
final class IncidentDraft {

    final Instant openedAt;
    Durations durations = Durations.ZERO;
    List<IncidentFact> facts = List.of();
    List<Situation> situations = List.of();
    Outage outage;

    private final Simulation world;
    private final String id;

    IncidentDraft(Simulation world) {
        this(world, "kv-1");
    }

    private IncidentDraft(Simulation world, String id) {
        this.world = world;
        this.id = id;
        openedAt = world.time.wall();
    }

    /** For a test with several incidents, which the time of their opening tells apart. */
    static IncidentDraft withOwnId(Simulation world) {
        return new IncidentDraft(world, Incident.idOf("kv", world.time.wall()));
    }

    void publish(Severity severity, List<IncidentCondition> conditions, List<RankedCause> causes, Impact impact) {
        world.publish(new Incident(
                "kv",
                id,
                IncidentState.CHANGED,
                world.time.wall(),
                openedAt,
                null,
                severity,
                conditions,
                causes,
                null,
                impact,
                durations,
                facts,
                null,
                outage,
                situations));
    }
}
