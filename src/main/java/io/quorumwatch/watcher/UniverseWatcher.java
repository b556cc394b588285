package io.quorumwatch.watcher;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.LoopMonitor;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.state.channel.LocalChannel;
import io.quorumwatch.state.verdict.TableChange;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.state.verdict.VerdictUpdate.Kind;
import io.quorumwatch.watcher.rule.ConcernJudge;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.MessageConsumer;
import java.util.List;
import java.util.function.Consumer;

/**
 * Watches universes: listens to the verdicts on all clusters that share one, and reports when several are hit at
 * once. What changes with time alone, the end of the calm, is said with the heartbeat.
 */
public final class UniverseWatcher extends VerticleBase {

    private final AgentClock clock;
    private final CrossClusterEvaluator panel;
    private Consumer<VerdictUpdate> updates = update -> {};

    public UniverseWatcher(AgentClock clock, CrossClusterEvaluator panel) {
        this.clock = clock;
        this.panel = panel;
    }

    @Override
    public Future<?> start() {
        EventBus bus = vertx.eventBus();
        updates = LocalChannel.UPDATES.publisher(bus);
        new PollLoop(
                        Timers.of(vertx),
                        clock,
                        ConcernJudge.HEARTBEAT,
                        () -> report(Kind.COMPLETE, panel.heartbeat(clock.wall())))
                .start(PollLoop.phaseOf(getClass().getSimpleName(), ConcernJudge.HEARTBEAT), LoopMonitor.REST_PERIOD);
        MessageConsumer<AgentDoubt> doubts = bus.localConsumer(Addresses.DOUBT, message -> {
            panel.doubt(message.body());
            report(Kind.CHANGES, panel.tick(clock.wall()));
        });
        return Future.join(
                doubts.completion(),
                // A quiet cluster may begin to share a universe, and has no update that would introduce it.
                LocalChannel.REPETITIONS
                        .subscribe(bus, repetitions -> repetitions.tables().forEach(this::accept))
                        .completion(),
                LocalChannel.TABLES.subscribe(bus, this::accept).completion());
    }

    /** Judges these clusters from now on. May be called from any thread. */
    public Future<Void> watch(List<WatchPlan> plans) {
        return OnContext.run(context, () -> {
            report(Kind.CHANGES, panel.watch(plans, clock.wall()));
            return Future.succeededFuture();
        });
    }

    private void accept(TableChange change) {
        List<Verdict> changes = panel.accept(change);
        if (!changes.isEmpty()) {
            report(Kind.CHANGES, changes);
        }
    }

    private void report(Kind kind, List<Verdict> verdicts) {
        VerdictUpdate.perCluster(kind, verdicts).forEach(updates);
    }
}
