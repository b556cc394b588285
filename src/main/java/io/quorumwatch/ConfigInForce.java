package io.quorumwatch;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.incident.journal.Remembered;
import io.quorumwatch.incident.journal.Untold;
import io.quorumwatch.internal.HeapRoom;
import io.quorumwatch.watcher.Watchers;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The configuration that is in force: what was asked for, and the same with the members that were found. Changes are applied one after
 * the other. Used on the agent's context only.
 */
final class ConfigInForce {

    private static final Logger logger = LoggerFactory.getLogger(ConfigInForce.class);

    private final WatchPlans plans;
    private final Subscribers subscribers;
    private final Watchers watchers;
    private final Sources sources;
    private final AgentPulse pulse;
    private AgentConfig asked;
    private AgentConfig found;
    private boolean heapSmall;
    private Map<String, ClusterConfig> monitored = Map.of();
    private @Nullable String limitProblem;

    /** The latest configuration that waits to be applied. It replaces any earlier one, so the queue holds at most one. */
    private @Nullable AgentConfig queued;

    /** The clusters that the queued configuration restarts. */
    private final Map<String, ClusterMemory> queuedSeeds = new HashMap<>();

    /** The changes that are under way; each waits for the one before. */
    private Future<Void> applied = Future.succeededFuture();

    public ConfigInForce(
            AgentConfig asked,
            WatchPlans plans,
            Subscribers subscribers,
            Watchers watchers,
            Sources sources,
            AgentPulse pulse) {
        this.asked = asked;
        this.found = asked;
        this.plans = plans;
        this.subscribers = subscribers;
        this.watchers = watchers;
        this.sources = sources;
        this.pulse = pulse;
    }

    /** What was asked for last. */
    public AgentConfig asked() {
        return asked;
    }

    /** This is asked for from now on; what is found for something else has no effect any more. */
    public void ask(AgentConfig next) {
        asked = next;
    }

    /** Whether this is what was asked for last: the very same object, since the same text may be asked for twice. */
    public boolean isAsked(AgentConfig config) {
        return asked == config;
    }

    /** Lets the subscribers expect what was found, before anybody judges or looks. */
    public Future<Void> expect(AgentConfig first) {
        found = first;
        return subscribers.watch(MemberLimit.admit(first, monitored).config());
    }

    /** Says once that the heap is too small for that many, whether they were configured or found. */
    private void warnOfHeap(int members) {
        long room = HeapRoom.members(Runtime.getRuntime().maxMemory());
        if (members > room && !heapSmall) {
            logger.atWarn()
                    .addKeyValue("members", members)
                    .addKeyValue("room_for", room)
                    .addKeyValue("remedy", HeapRoom.options(members))
                    .log("heap_small");
        }
        heapSmall = members > room;
    }

    /** How many clusters are watched. */
    public int clusters() {
        return found.clusters().size();
    }

    /** Applies what {@link #expect} was told of, and goes on where an agent before this one stopped. */
    public Future<Void> begin(Remembered left) {
        applied = watch(admit(found), left);
        return applied;
    }

    /** Applies this configuration when the changes before it are done. Not before the first one has begun. */
    public Future<Void> apply(AgentConfig next) {
        boolean scheduled = queued != null;
        queued = next;
        if (!scheduled) {
            applied = applied.transform(before -> applyQueued());
        }
        return applied;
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
        if (queuedSeeds.isEmpty()) {
            return subscribers.present(changed).compose(left -> watch(next, left));
        }
        Map<String, ClusterMemory> seeds = Map.copyOf(queuedSeeds);
        queuedSeeds.clear();
        AgentConfig others = next.withClusters(next.clusters().stream()
                .filter(cluster -> !seeds.containsKey(cluster.name()))
                .toList());
        return subscribers.present(changed).compose(left -> {
            Remembered seeded = new Remembered(left.until(), seeds.values(), List.of(), Untold.NOTHING);
            return watch(others, left)
                    .transform(stopped -> subscribers.seed(seeded))
                    .compose(done -> watch(next, seeded));
        });
    }

    private AgentConfig admit(AgentConfig wanted) {
        MemberLimit.Admission admission = MemberLimit.admit(wanted, monitored);
        String problem = admission.problem();
        if (problem == null) {
            subscribers.memberLimit().works();
        } else if (!problem.equals(limitProblem)) {
            logger.atWarn().addKeyValue("error", problem).log("member_limit_exceeded");
            subscribers.memberLimit().fails(problem);
        }
        limitProblem = problem;
        return admission.config();
    }

    /** Done when all changes so far are. */
    public Future<Void> applied() {
        return applied;
    }

    /**
     * @param left what is known of clusters that will be judged anew
     */
    private Future<Void> watch(AgentConfig next, Remembered left) {
        found = next;
        Map<String, ClusterConfig> before = monitored;
        monitored = next.clusters().stream().collect(Collectors.toMap(ClusterConfig::name, cluster -> cluster));
        warnOfHeap(next.memberCount());
        List<WatchPlan> present = plans.of(next.clusters());
        Map<String, List<Verdict>> standing = left.standing(present.stream()
                .filter(plan -> !plan.cluster().equals(before.get(plan.watched())))
                .toList());
        return watchers.resume(standing, left.until())
                .compose(resumed -> subscribers.watch(next))
                .compose(tracked -> watchers.watch(present))
                .compose(judged -> sources.apply(next.clusters(), standing, left.until()))
                .andThen(read -> pulse.keepOnly(next.clusters()));
    }
}
