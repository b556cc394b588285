package io.quorumwatch.health;

import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.state.Service;
import io.quorumwatch.state.verdict.TableChange;
import io.quorumwatch.state.verdict.VerdictTable;
import io.quorumwatch.state.verdict.VerdictUpdate;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Feeds a {@link HealthState} with single verdicts. The methods return whether a status, reason or severity changed. */
public final class HealthLedger {

    private final HealthState health;
    private final Map<String, VerdictTable> tables = new HashMap<>();

    public HealthLedger(AgentIdentity identity, Instant now) {
        health = new HealthState(identity, now);
    }

    /** Expects a cluster that serves until {@link #service} says otherwise. */
    public void expect(ExpectedCluster cluster, Instant now) {
        health.expect(cluster, now);
        service(cluster.name(), new Service(null, now), Duration.ofDays(1), now);
        tables.putIfAbsent(cluster.name(), VerdictTable.EMPTY);
    }

    void service(String cluster, Service service, Duration validity, Instant now) {
        health.accept(cluster, service, validity, now);
    }

    void forget(String cluster) {
        tables.remove(cluster);
        health.retain(tables.keySet());
    }

    public boolean hear(Verdict verdict) {
        TableChange change = TableChange.applying(
                VerdictUpdate.of(VerdictUpdate.Kind.CHANGES, verdict),
                tables.getOrDefault(verdict.watched(), VerdictTable.EMPTY));
        tables.replace(verdict.watched(), change.after());
        return changes(() -> health.accept(change));
    }

    boolean doubt(AgentDoubt doubt) {
        return changes(() -> health.accept(doubt));
    }

    void slept(Instant from, Instant to) {
        health.skip(from, to);
    }

    boolean note(String part, HealthStatus status, String reason, Map<String, Object> details, Instant at) {
        return changes(() -> health.note(part, status, reason, details, at));
    }

    long edition() {
        return health.edition();
    }

    public HealthReport report(Instant now) {
        return health.report(now);
    }

    private boolean changes(Runnable change) {
        long before = health.edition();
        change.run();
        return health.edition() != before;
    }
}
