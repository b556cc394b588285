package io.quorumwatch.incident;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.incident.diagnosis.Case;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.testing.TestClusters;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Drives a lifecycle in virtual time, evaluating it only when it asks for that. */
final class LifecycleDriver {

    static final String PAGE = "quorum-lost";
    static final String OUTAGE_WARNING = "leader-absent";
    static final String WARNING = "quorum-margin";

    final List<Incident> changes = new ArrayList<>();
    Instant now = Case.START;
    private final Map<String, Verdict> verdicts = new TreeMap<>();
    private WatchPlan plan;
    private IncidentLifecycle lifecycle;
    private Readiness readiness = Readiness.READY;

    LifecycleDriver() {
        this(plan("acme"));
    }

    LifecycleDriver(WatchPlan plan) {
        this.plan = plan;
        lifecycle = new IncidentLifecycle(plan);
    }

    static WatchPlan plan(String name) {
        return WatchPlan.of(TestClusters.of(name, "zipnet", Map.of(), "m1", "m2", "m3"), Set.of("committee"), Map.of());
    }

    void set(String condition, VerdictState state) {
        Severity severity = condition.equals(PAGE) ? Severity.PAGE : Severity.WARNING;
        String reason = state == VerdictState.UNKNOWN ? UnknownReason.NO_SIGNAL.word() : condition;
        verdicts.put(
                condition,
                new Verdict("acme", Concern.BOND, condition, null, state, state, severity, now, now, reason, Map.of()));
    }

    /** Sets the reason for which the cluster is not ready; null makes it ready. */
    void notReady(@Nullable String reason) {
        readiness = reason == null ? Readiness.READY : Readiness.notReady("acme/leader", reason);
    }

    void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            now = now.plusSeconds(1);
            verdicts.values()
                    .forEach(verdict ->
                            lifecycle.accept(verdict.renamed(plan.watched()).saidAt(now)));
            lifecycle.accept(readiness);
            if (lifecycle.isUrgent() || lifecycle.isDue(now)) {
                Optional.ofNullable(lifecycle.evaluate(now)).ifPresent(changes::add);
            }
        }
    }

    void restartAs(String name, Duration downtime) {
        ClusterMemory memory = lifecycle.snapshot(now);
        now = now.plus(downtime);
        plan = plan(name);
        lifecycle = new IncidentLifecycle(plan);
        lifecycle.restore(memory, now);
    }

    IncidentLifecycle lifecycle() {
        return lifecycle;
    }

    /** The latest published change. */
    Incident last() {
        return changes.get(changes.size() - 1);
    }

    /** The conditions that subscribers know as firing. */
    List<String> firing() {
        return changes.isEmpty()
                ? List.of()
                : last().conditions().stream()
                        .filter(IncidentCondition::firing)
                        .map(IncidentCondition::condition)
                        .toList();
    }

    boolean pages() {
        return firing().contains(PAGE) || firing().contains(Condition.CLUSTER_NOT_READY.key());
    }
}
