package io.quorumwatch.history;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.state.ServiceTimeline;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** One agent's record of the cluster {@code acme}, whose service and health a test dictates second by second. */
public final class SampledCluster {

    static final Instant START = Instant.parse("2026-05-01T12:00:00Z");

    public final ClusterRecords records;
    public Instant now;
    ServiceTimeline timeline = ServiceTimeline.EMPTY;
    HealthStatus status = HealthStatus.READY;
    String reason;
    boolean disputed;
    public boolean planned;
    public Incident incident;

    private final RecordSampler sampler;
    private long nanos;

    SampledCluster(Instant start) {
        this(new ClusterRecords(), start);
    }

    public SampledCluster(ClusterRecords records, Instant start) {
        this.records = records;
        sampler = new RecordSampler(records);
        now = start;
        sample();
    }

    public void serves(int seconds) {
        pass(ServiceTimeline.Kind.SERVING, seconds);
    }

    public void fails(int seconds) {
        pass(ServiceTimeline.Kind.DOWN, seconds);
    }

    void pass(ServiceTimeline.Kind kind, int seconds) {
        for (int i = 0; i < seconds; i++) {
            leap(kind, Duration.ofSeconds(1));
        }
    }

    /** Lets time pass with one sample at its end. */
    public void leap(ServiceTimeline.Kind kind, Duration length) {
        timeline = timeline.with(new ServiceTimeline.Period(kind, now, now.plus(length), "", null));
        now = now.plus(length);
        nanos += length.toNanos();
        sample();
    }

    /** The first sample after a step still has the timeline from before it. */
    void stepClock(Duration step) {
        now = now.plus(step);
        sample();
        timeline = ServiceTimeline.EMPTY;
    }

    public RecordView view() {
        return records.view("acme", now);
    }

    RecordView.Uptime month() {
        return view().uptime(now.minus(Duration.ofDays(30)), now);
    }

    private void sample() {
        ComponentHealth health = new ComponentHealth("acme/leader", status, reason, now, now, true, Map.of());
        sampler.sample(
                Map.of("acme", new ClusterSample(timeline.proven(), null, disputed, planned, incident)),
                Aggregate.of(new TreeMap<>(Map.of(health.name(), health)), now, Map.of()),
                now,
                nanos);
    }
}
