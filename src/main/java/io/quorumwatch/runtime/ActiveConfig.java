package io.quorumwatch.runtime;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.StoredPosition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.history.ClusterRecords;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.incident.journal.Remembered;
import io.quorumwatch.incident.journal.Untold;
import io.quorumwatch.internal.HeapRoom;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.state.data.DataLedger;
import io.quorumwatch.watcher.Watchers;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The requested configuration, and the same with its discovered members. Applies changes one at a time, on the agent's context. */
final class ActiveConfig {

    private static final Logger logger = LoggerFactory.getLogger(ActiveConfig.class);

    private static final int MAX_MEMBERS_WITH_SMALL_OPTIONS = 300;

    private final WatchPlans plans;
    private final Outputs outputs;
    private final Watchers watchers;
    private final Sources sources;
    private final SelfMonitor selfMonitor;
    private final AgentClock clock;
    private AgentConfig requested;
    private AgentConfig found;

    /** The configuration that applies once the changes in progress are done. */
    private AgentConfig latest;

    private boolean heapSmall;
    private boolean optionsSmall;
    private Map<String, ClusterConfig> monitored = Map.of();
    private @Nullable String limitProblem;

    /** The latest configuration that waits to be applied. It replaces any earlier one, so the queue holds at most one. */
    private @Nullable AgentConfig queued;

    /** The clusters that the queued configuration restarts. */
    private final Map<String, ClusterMemory> queuedSeeds = new HashMap<>();

    /** The changes that are under way; each waits for the one before. */
    private Future<Void> applied = Future.succeededFuture();

    ActiveConfig(
            AgentConfig requested,
            WatchPlans plans,
            Outputs outputs,
            Watchers watchers,
            Sources sources,
            SelfMonitor selfMonitor,
            AgentClock clock) {
        this.requested = requested;
        this.found = requested;
        this.latest = requested;
        this.plans = plans;
        this.outputs = outputs;
        this.watchers = watchers;
        this.sources = sources;
        this.selfMonitor = selfMonitor;
        this.clock = clock;
    }

    AgentConfig requested() {
        return requested;
    }

    /** Discovery results for earlier configurations have no effect after this. */
    void request(AgentConfig next) {
        requested = next;
    }

    /** Compares by identity, because an equal configuration may be requested twice. */
    @SuppressWarnings("ReferenceEquality")
    boolean isRequested(AgentConfig config) {
        return requested == config;
    }

    /** Announces the first clusters to the outputs, before any is scraped or evaluated. */
    Future<Void> expect(AgentConfig first) {
        found = first;
        latest = first;
        return outputs.watch(
                MemberLimit.admit(first, monitored, Runtime.getRuntime().maxMemory())
                        .config());
    }

    /** Warns once each time the members outgrow the heap, or the JVM options that the launcher chose. */
    private void checkCapacity(int members) {
        long room = HeapRoom.members(Runtime.getRuntime().maxMemory());
        if (members > room && !heapSmall) {
            logger.atWarn()
                    .addKeyValue("members", members)
                    .addKeyValue("room_for", room)
                    .addKeyValue("remedy", HeapRoom.options(members))
                    .log("heap_small");
        }
        heapSmall = members > room;
        boolean outgrown =
                members > MAX_MEMBERS_WITH_SMALL_OPTIONS && "small".equals(System.getProperty("quorumwatch.size"));
        if (outgrown && !optionsSmall) {
            logger.atWarn()
                    .addKeyValue("members", members)
                    .addKeyValue("remedy", "restart with QUORUMWATCH_SIZE=large")
                    .log("jvm_options_small");
        }
        optionsSmall = outgrown;
    }

    int clusters() {
        return found.clusters().size();
    }

    /** Starts monitoring the {@linkplain #expect expected} clusters from the restored state. */
    Future<Void> begin(Remembered restored) {
        applied = watch(admit(found), restored);
        return applied;
    }

    /** Queues a configuration behind the changes in progress. Call it only after {@link #begin}. */
    Future<Void> apply(AgentConfig next) {
        boolean scheduled = queued != null;
        queued = next;
        latest = next;
        if (!scheduled) {
            applied = applied.transform(before -> applyQueued());
        }
        return applied;
    }

    /** Applies a change of the registered watchers. Call it only after {@link #begin}. */
    Future<Void> replan() {
        return apply(latest);
    }

    /** Also starts the seeded clusters from the given state, discarding what is known of them locally. */
    Future<Void> apply(AgentConfig next, List<ClusterMemory> seeds) {
        seeds.forEach(seed -> queuedSeeds.put(seed.watched(), seed));
        return apply(next);
    }

    private Future<Void> applyQueued() {
        AgentConfig next = admit(Objects.requireNonNull(queued));
        queued = null;
        Set<String> changed = next.clusters().stream()
                .filter(cluster -> !cluster.equals(monitored.get(cluster.name())))
                .map(ClusterConfig::name)
                .collect(Collectors.toCollection(HashSet::new));
        // A cluster that is no longer configured may have been renamed.
        Set<String> removed = new HashSet<>(monitored.keySet());
        next.clusters().forEach(cluster -> removed.remove(cluster.name()));
        changed.addAll(removed);
        List<ClusterMemory> stored = outputs.awaited().release(ClusterChanges.names(next));
        stored.forEach(memory -> queuedSeeds.put(memory.watched(), memory));
        if (queuedSeeds.isEmpty()) {
            return outputs.present(changed).compose(restored -> watch(next, restored));
        }
        Map<String, ClusterMemory> seeds = Map.copyOf(queuedSeeds);
        queuedSeeds.clear();
        AgentConfig others = next.withClusters(next.clusters().stream()
                .filter(cluster -> !seeds.containsKey(cluster.name()))
                .toList());
        return outputs.present(changed).compose(restored -> {
            Instant until =
                    stored.isEmpty() ? restored.until() : outputs.remembered().until();
            Remembered seeded = new Remembered(until, seeds.values(), List.of(), Untold.NOTHING);
            return watch(others, restored)
                    .transform(stopped -> outputs.seed(seeded))
                    .compose(done -> watch(next, seeded));
        });
    }

    private AgentConfig admit(AgentConfig wanted) {
        MemberLimit.Admission admission =
                MemberLimit.admit(wanted, monitored, Runtime.getRuntime().maxMemory());
        String problem = admission.problem();
        if (problem == null) {
            outputs.selfReport().memberLimit().works();
        } else if (!problem.equals(limitProblem)) {
            logger.atWarn().addKeyValue("error", problem).log("member_limit_exceeded");
            outputs.selfReport().memberLimit().fails(problem);
        }
        limitProblem = problem;
        return admission.config();
    }

    /** Completes when all changes so far are applied. */
    Future<Void> applied() {
        return applied;
    }

    /** The new and changed clusters continue from the {@code restored} state. */
    private Future<Void> watch(AgentConfig next, Remembered restored) {
        found = next;
        Map<String, ClusterConfig> before = monitored;
        monitored = next.clusters().stream().collect(Collectors.toMap(ClusterConfig::name, cluster -> cluster));
        checkCapacity(next.memberCount());
        List<WatchPlan> present = plans.of(next.clusters());
        List<WatchPlan> changed = present.stream()
                .filter(plan -> !plan.cluster().equals(before.get(plan.watched())))
                .toList();
        Map<String, List<Verdict>> standing = restored.standing(changed);
        Set<String> moved = movedClusters(before, next);
        outputs.history().records().forgetPositions(moved::contains);
        Map<String, StoredPosition> positions = storedPositions(changed);
        Map<String, DataLedger> ledgers = changed.stream()
                .filter(plan -> moved.contains(plan.watched()) || isNew(plan.cluster(), before.get(plan.watched())))
                .map(WatchPlan::watched)
                .collect(Collectors.toMap(
                        name -> name,
                        name -> DataLedger.restored(
                                positions.get(name), standing.getOrDefault(name, List.of()), clock.wall())));
        return stopScraping(moved, before)
                .compose(stopped -> watchers.resume(standing, restored.until()))
                .compose(resumed -> outputs.watch(next))
                .compose(tracked -> watchers.watch(present, ledgers))
                .compose(evaluating -> sources.apply(next.clusters(), standing, positions, restored.until()))
                .andThen(read -> selfMonitor.keepOnly(next.clusters()));
    }

    private static boolean isNew(ClusterConfig cluster, @Nullable ClusterConfig before) {
        return before == null || !before.profile().equals(cluster.profile());
    }

    private Set<String> movedClusters(Map<String, ClusterConfig> before, AgentConfig next) {
        List<Maintenance> windows = Stream.concat(
                        next.maintenance().stream(),
                        outputs.maintenance().schedule().windows().stream().map(window -> window.scope()))
                .toList();
        return next.clusters().stream()
                .filter(cluster -> {
                    ClusterConfig earlier = before.get(cluster.name());
                    return earlier != null && NewHistories.isPlannedMove(earlier, cluster, windows, clock.wall());
                })
                .map(ClusterConfig::name)
                .collect(Collectors.toSet());
    }

    /** No position of an old server may reach the new history, and the profile's own memory of them must go too. */
    private Future<Void> stopScraping(Set<String> moved, Map<String, ClusterConfig> before) {
        List<ClusterConfig> others = before.values().stream()
                .filter(cluster -> !moved.contains(cluster.name()))
                .toList();
        return moved.isEmpty() ? Future.succeededFuture() : sources.apply(others, Map.of(), Map.of(), Instant.MIN);
    }

    private Map<String, StoredPosition> storedPositions(List<WatchPlan> started) {
        ClusterRecords records = outputs.history().records();
        Map<String, StoredPosition> positions = new HashMap<>();
        for (WatchPlan plan : started) {
            records.storedPosition(
                            plan.watched(),
                            ClusterMemory.of(plan, Instant.MIN, null, List.of()).addresses())
                    .ifPresent(position -> positions.put(plan.watched(), position));
        }
        return positions;
    }
}
