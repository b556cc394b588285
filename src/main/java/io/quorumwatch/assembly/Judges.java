package io.quorumwatch.assembly;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ConcernWatcher;
import io.quorumwatch.judge.panel.Concerns;
import io.quorumwatch.judge.universe.UniverseWatcher;
import io.quorumwatch.judge.watcher.SelfWatcher;
import io.quorumwatch.state.ClusterStateTracker;
import io.quorumwatch.time.AgentClock;
import io.vertx.core.Deployable;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Who judges: a verticle for each concern. */
public final class Judges {

    private final ClusterStateTracker tracker;
    private final List<ConcernWatcher> watchers;
    private final UniverseWatcher universes;
    private final SelfWatcher self;

    public Judges(AgentClock clock) {
        tracker = new ClusterStateTracker(clock);
        watchers = Concerns.watchers(clock);
        watchers.forEach(ConcernWatcher::useSharedState);
        universes = new UniverseWatcher(clock, List.of());
        self = new SelfWatcher(clock);
    }

    public List<Deployable> verticles() {
        List<Deployable> verticles = new ArrayList<>(watchers);
        verticles.add(universes);
        verticles.add(self);
        verticles.add(tracker);
        return verticles;
    }

    /** Goes on where an agent before this one stopped, with what is judged next; see {@link ConcernWatcher#resume}. */
    Future<Void> resume(Map<String, List<Verdict>> standing, Instant until) {
        return Future.join(watchers.stream()
                        .map(watcher -> watcher.resume(standing, until))
                        .toList())
                .mapEmpty();
    }

    /** Judges these clusters from now on. */
    public Future<Void> watch(List<WatchPlan> plans) {
        List<Future<Void>> changes = new ArrayList<>();
        watchers.forEach(watcher -> changes.add(watcher.watch(plans)));
        changes.add(universes.watch(plans));
        changes.add(tracker.watch(plans));
        return Future.join(changes).mapEmpty();
    }

    /** The judge of the agent itself. */
    public SelfWatcher self() {
        return self;
    }
}
