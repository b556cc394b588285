package io.quorumwatch.watcher;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.LoopMonitor;
import io.quorumwatch.internal.time.PollLoop;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.state.channel.LocalChannel;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.state.verdict.VerdictUpdate.Kind;
import io.quorumwatch.watcher.agent.SelfRules;
import io.quorumwatch.watcher.rule.ConcernJudge;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Watches the agent itself; its verdicts go out under the name {@value ClusterConfig#AGENT}. */
public final class SelfWatcher extends VerticleBase {

    private final AgentClock clock;
    private final SelfRules rules = new SelfRules();
    private final ConcernJudge judge = new ConcernJudge(WatchPlan.ofAgent(), rules);
    private @Nullable Alarm alarm;

    public SelfWatcher(AgentClock clock) {
        this.clock = clock;
    }

    @Override
    public Future<?> start() {
        Timers timers = Timers.of(vertx);
        alarm = new Alarm(timers, clock, this::judge);
        new PollLoop(timers, clock, ConcernJudge.HEARTBEAT, () -> report(Kind.COMPLETE, judge.heartbeat(clock.wall())))
                .start(PollLoop.phaseOf(getClass().getSimpleName(), ConcernJudge.HEARTBEAT), LoopMonitor.REST_PERIOD);
        vertx.eventBus().<AgentDoubt>localConsumer(Addresses.DOUBT, message -> {
            rules.doubt(message.body());
            judge();
        });
        judge();
        return Future.succeededFuture();
    }

    /** What the condition is about has failed, for this reason. May be called from any thread; one that is not deployed hears nothing. */
    public void failed(Condition condition, String why) {
        if (context != null) {
            context.runOnContext(ignored -> {
                rules.failed(condition, clock.wall(), why);
                judge();
            });
        }
    }

    /** What the condition is about works. May be called from any thread; one that is not deployed hears nothing. */
    public void worked(Condition condition) {
        if (context != null) {
            context.runOnContext(ignored -> {
                rules.worked(condition);
                judge();
            });
        }
    }

    private void judge() {
        Instant now = clock.wall();
        report(Kind.CHANGES, judge.judge(now));
        Instant next = judge.nextChange(now);
        if (alarm != null && !next.equals(Instant.MAX)) {
            alarm.set(next);
        }
    }

    private void report(Kind kind, List<Verdict> verdicts) {
        VerdictUpdate.perCluster(kind, verdicts).forEach(LocalChannel.UPDATES.publisher(vertx.eventBus()));
    }
}
