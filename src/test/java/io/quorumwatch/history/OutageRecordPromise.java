package io.quorumwatch.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.history.RecordView.Outage;
import io.quorumwatch.state.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Each outage belongs to one incident, whose messages give the length that the record gives. */
public final class OutageRecordPromise {

    private final ClusterRecords records = new ClusterRecords();
    private final RecordSampler sampler = new RecordSampler(records);
    private final Map<String, ClusterState> states = new HashMap<>();
    private final Map<String, Incident> open = new HashMap<>();
    private final List<Incident> resolved = new ArrayList<>();
    private Instant sampledAt = Instant.EPOCH;

    /** Records the state, as often as the agent does. */
    public void add(ClusterState state) {
        states.put(state.plan().watched(), state);
        Instant now = state.reading().answeredAt();
        if (!now.isBefore(sampledAt.plus(RecordSampler.INTERVAL))) {
            sample(now);
        }
    }

    public void add(Incident incident) {
        if (incident.resolved()) {
            open.remove(incident.watched());
            resolved.add(incident);
        } else {
            open.put(incident.watched(), incident);
        }
    }

    private void sample(Instant now) {
        Map<String, ClusterSample> samples = new HashMap<>();
        states.forEach((name, state) ->
                samples.put(name, new ClusterSample(state.timeline().proven(), null, false, false, open.get(name))));
        sampler.sample(
                samples,
                Aggregate.of(new TreeMap<>(), now, Map.of()),
                now,
                Duration.between(Instant.EPOCH, now).toNanos());
        sampledAt = now;
    }

    public void verify(Object name) {
        for (Incident incident : resolved) {
            RecordView record = records.view(incident, sampledAt);
            verify(
                    "%s: %s until %s, in %s".formatted(name, incident.id(), incident.resolvedAt(), record.periods()),
                    incident,
                    record);
        }
    }

    /** Compares a resolved incident with the record. */
    private static void verify(String name, Incident incident, RecordView record) {
        List<Outage> outages = record.outagesOf(incident);
        Durations stated = Objects.requireNonNull(incident.durations());
        assertThat(outages).as(name).allMatch(outage -> incident.id().equals(record.incidentOf(outage)));
        assertThat(record.outages())
                .filteredOn(outage -> incident.id().equals(record.incidentOf(outage)))
                .as(name)
                .isEqualTo(outages);
        assertThat(outages).as("%s: %s", name, stated).hasSize(stated.outages());
        assertThat(outages.stream()
                        .mapToLong(outage -> outage.uptime().down().toMillis())
                        .sum())
                .as("%s: downtime of %s", name, outages)
                .isEqualTo(stated.downMs());
        if (outages.stream().anyMatch(Outage::lowerBound)) {
            assertThat(stated.formatDowntime(IncidentFact.foundDown(incident.facts())))
                    .as("%s: %s in %s", name, stated, outages)
                    .startsWith("at least");
        }
    }
}
