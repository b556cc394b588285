package io.quorumwatch.judge;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.vertx.core.Future;
import io.vertx.core.eventbus.MessageConsumer;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One cluster's judge, its ears on the bus, and when it must be asked again. Used by its watcher alone. */
final class JudgedCluster {

    private WatchPlan plan;
    private final ConcernJudge judge;
    private final String verdicts;
    private final MessageConsumer<?> readings;
    private final @Nullable MessageConsumer<LogEvent> events;
    private final HeartbeatSchedule heartbeats;
    private Instant queuedFor = Instant.MAX;
    private Instant next = Instant.MAX;

    /**
     * @param now the monotonic time, from which its turn in the heartbeats is reckoned
     * @param events null when its rules hear of none
     */
    JudgedCluster(
            WatchPlan plan,
            ConcernJudge judge,
            long now,
            MessageConsumer<?> readings,
            @Nullable MessageConsumer<LogEvent> events) {
        this.plan = plan;
        this.judge = judge;
        this.readings = readings;
        this.events = events;
        verdicts = Addresses.verdict(plan.watched());
        heartbeats = new HeartbeatSchedule(plan.watched(), judge, now);
    }

    WatchPlan plan() {
        return plan;
    }

    ConcernJudge judge() {
        return judge;
    }

    /** Where its verdicts are published. */
    String verdicts() {
        return verdicts;
    }

    /** When it must be asked again, whatever is heard until then. */
    Instant next() {
        return next;
    }

    /** Judges by a plan that differs in members and holds only; answers what changes by that. */
    List<Verdict> change(WatchPlan changed, Instant now) {
        plan = changed;
        return judge.change(changed, now);
    }

    /** Finds out anew when it must be asked again. */
    Instant lookAhead(Instant now) {
        next = judge.nextChange(now);
        return next;
    }

    /**
     * Judges what was just heard: answers what has changed, or all that stands when figures have moved that somebody shows. That is as good
     * as a heartbeat, and the next one waits its full time.
     *
     * @param nanos the monotonic time
     */
    List<Verdict> judge(Instant now, long nanos) {
        return heartbeats.takeEarly(nanos) ? judge.heartbeat(now) : judge.judge(now);
    }

    /** Takes the heartbeat that is due; returns whether one was. */
    boolean takeBeat(long now) {
        return heartbeats.takeDue(now);
    }

    /** Its position in the watcher's deadline queue, which is never later than {@link #next()}. */
    Instant queuedFor() {
        return queuedFor;
    }

    void queueFor(Instant deadline) {
        queuedFor = deadline;
    }

    Future<Void> unregister() {
        return events == null
                ? readings.unregister()
                : Future.join(readings.unregister(), events.unregister()).mapEmpty();
    }
}
