package io.quorumwatch.runtime;

import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.health.HealthAggregator;
import io.quorumwatch.incident.journal.Journal;
import io.quorumwatch.metrics.DeliveryCollector;
import io.quorumwatch.metrics.MetricNames;
import io.quorumwatch.metrics.MetricsBinder;
import io.quorumwatch.notify.agent.DeliveryListener;
import io.quorumwatch.watcher.SelfWatcher;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Shows the results of the agent's own work in health, conditions and metrics: journal writes, deliveries, reloads and maintenance. */
final class SelfReport implements Journal.Listener, DeliveryListener {

    private final HealthAggregator health;
    private final MetricsBinder metrics;
    private final AgentComponent journal;
    private final AgentComponent notify;
    private final AgentComponent config;
    private final AgentComponent memberLimit;
    private final AgentComponent guard;
    private List<String> maintenanceProblems = List.of();
    private volatile @Nullable String damagedState;
    private volatile @Nullable String failedReload;
    private volatile @Nullable String unreviewedDeletion;
    private @Nullable String saveError;
    private volatile Set<List<String>> undeliveredRisks = Set.of();
    private volatile Supplier<List<DeliveryCollector.Route>> routes = List::of;
    private volatile SortedMap<String, String> stalledRemovals = Collections.emptySortedMap();

    SelfReport(HealthAggregator health, SelfWatcher watcher, MetricsBinder metrics) {
        this.health = health;
        this.metrics = metrics;
        journal = new AgentComponent("journal", Condition.JOURNAL_UNWRITABLE, health, watcher);
        notify = new AgentComponent("notify", Condition.NOTIFIER_FAILING, health, watcher);
        config = new AgentComponent("config", Condition.CONFIG_RELOAD_FAILED, health, watcher);
        memberLimit = new AgentComponent("members", Condition.MEMBER_LIMIT_EXCEEDED, health, watcher);
        guard = new AgentComponent("guard", Condition.GUARD_BYPASSED, health, watcher);
    }

    AgentComponent journal() {
        return journal;
    }

    AgentComponent memberLimit() {
        return memberLimit;
    }

    /** Starts the counters at 0, so that {@code increase()} sees the first write. */
    void journalOpened() {
        count(MetricNames.JOURNAL_WRITES, 0, "ok");
        count(MetricNames.JOURNAL_WRITES, 0, "failed");
    }

    @Override
    public void written() {
        count(MetricNames.JOURNAL_WRITES, 1, "ok");
        journal.works();
    }

    @Override
    public void failed(String why) {
        count(MetricNames.JOURNAL_WRITES, 1, "failed");
        journal.fails(why);
    }

    @Override
    public void receiverAdded(String receiver) {
        count(MetricNames.NOTIFICATIONS, 0, receiver, "ok");
        count(MetricNames.NOTIFICATIONS, 0, receiver, "failed");
    }

    @Override
    public void receiverRemoved(String receiver) {
        metrics.feed(ledger -> ledger.forget(MetricNames.NOTIFICATIONS, receiver));
    }

    @Override
    public void attempted(String receiver, boolean accepted) {
        count(MetricNames.NOTIFICATIONS, 1, receiver, accepted ? "ok" : "failed");
    }

    @Override
    public void failing(SortedMap<String, String> receivers) {
        if (receivers.isEmpty()) {
            notify.works();
        } else {
            notify.fails(receivers.entrySet().stream()
                    .map(each -> each.getKey() + ": " + each.getValue())
                    .collect(Collectors.joining("; ")));
        }
    }

    @Override
    public void alertmanagerRoutes(Supplier<List<DeliveryCollector.Route>> source) {
        routes = source;
    }

    List<DeliveryCollector.Route> routes() {
        return routes.get();
    }

    @Override
    public void undeliveredRisks(Set<List<String>> members) {
        undeliveredRisks = members;
    }

    boolean isRiskUndelivered(String cluster, String member) {
        return undeliveredRisks.contains(List.of(cluster, member));
    }

    @Override
    public void storeFailing(@Nullable String error) {
        journal.report("deliveries", error);
    }

    /** The error is null if every state file is saved. */
    void stateFiles(@Nullable String error, Collection<Path> damaged) {
        if (!Objects.equals(error, saveError)) {
            saveError = error;
            journal.report("files", error);
        }
        String description = damaged.isEmpty()
                ? null
                : "stored state may be missing; see "
                        + damaged.stream().map(Path::toString).collect(Collectors.joining(", "));
        if (Objects.equals(description, damagedState)) {
            return;
        }
        damagedState = description;
        if (description == null) {
            health.note("state", HealthStatus.READY, null, Map.of());
        } else {
            health.note("state", HealthStatus.AFFECTED, "state-damaged", Map.of("error", description));
        }
    }

    @Nullable
    String damagedState() {
        return damagedState;
    }

    void reloaded() {
        count(MetricNames.CONFIG_RELOADS, 1, "ok");
        config.works();
        failedReload = null;
    }

    /** The error can quote the file, so receivers get only the location. */
    void reloadFailed(String error, String location) {
        count(MetricNames.CONFIG_RELOADS, 1, "failed");
        config.fails(error);
        failedReload = location;
    }

    @Nullable
    String failedReload() {
        return failedReload;
    }

    /** The description is null once the last one is long enough ago. */
    void deletedWithoutReview(@Nullable String description) {
        unreviewedDeletion = description;
    }

    @Nullable
    String unreviewedDeletion() {
        return unreviewedDeletion;
    }

    /** The description is null once the last bypass is long enough ago. */
    void guardBypassed(@Nullable String description) {
        guard.report("guard", description);
    }

    /** Takes the step for each pod whose removal the guard has stalled. */
    void removalsStalled(SortedMap<String, String> steps) {
        if (steps.equals(stalledRemovals)) {
            return;
        }
        stalledRemovals = steps;
        if (steps.isEmpty()) {
            health.note("removals", HealthStatus.READY, null, Map.of());
        } else {
            health.note("removals", HealthStatus.AFFECTED, "removal-stalled", Map.copyOf(steps));
        }
    }

    Map<String, String> stalledRemovals() {
        return stalledRemovals;
    }

    void maintenanceProblems(List<String> problems) {
        if (problems.equals(maintenanceProblems)) {
            return;
        }
        maintenanceProblems = problems;
        if (problems.isEmpty()) {
            health.note("maintenance", HealthStatus.READY, null, Map.of());
        } else {
            health.note(
                    "maintenance",
                    HealthStatus.AFFECTED,
                    "maintenance-storage-failed",
                    Map.of("error", String.join("; ", problems)));
        }
    }

    private void count(MetricNames counter, int amount, String... labels) {
        metrics.feed(ledger -> ledger.count(counter, amount, labels));
    }
}
