package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.channel.FirstRound;
import io.quorumwatch.state.verdict.VerdictUpdate;
import io.quorumwatch.state.verdict.VerdictUpdate.Kind;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates one concern of one cluster and decides what to report. Pure: a {@link ConcernWatcher} drives it from the event bus and its timers,
 * and a replay from a recording.
 */
public final class ConcernEvaluator {

    private final ConcernJudge judge;
    private final Consumer<VerdictUpdate> out;
    private final HeartbeatSchedule heartbeats;
    private @Nullable FirstRound firstRound;

    /** Starts the heartbeats at the monotonic time {@code nanos}, and sends every update to {@code out}. */
    public ConcernEvaluator(ConcernJudge judge, long nanos, Consumer<VerdictUpdate> out) {
        this.judge = judge;
        this.out = out;
        heartbeats = new HeartbeatSchedule(judge.plan().watched(), judge, nanos);
    }

    /** Evaluates nothing until the first round of scrapes is complete or has timed out. */
    public ConcernEvaluator afterFirstRound() {
        firstRound = judge.awaitsFirstScrape() ? new FirstRound() : null;
        return this;
    }

    /** Continues the verdicts of an earlier agent, and reports them without waiting for a scrape; see {@link ConcernJudge#resume}. */
    public void resume(List<Verdict> before, Instant seenUntil, Instant now) {
        judge.resume(before, seenUntil, now);
        firstRound = before.isEmpty() ? firstRound : null;
    }

    public ConcernJudge judge() {
        return judge;
    }

    /** Evaluates what the scrape behind this state can have changed. */
    public void accept(ClusterState state, Instant now, long nanos) {
        judge.read(state);
        if (firstRound == null) {
            report(judge.judgeScrape(now), now);
            reportNewFigures(now, nanos);
        } else if (firstRound.endsWith(state)) {
            endFirstRound(now);
        }
    }

    public void accept(LogEvent event, Instant now, long nanos) {
        if (judge.hearsEvents()) {
            judge.hear(event);
            firstRound = null;
            evaluate(now);
            reportNewFigures(now, nanos);
        }
    }

    /** Evaluates everything. Call it at {@link ConcernJudge#nextChange}. */
    public void evaluate(Instant now) {
        if (firstRound == null) {
            report(judge.judge(now), now);
        }
    }

    /** Returns whether a heartbeat is due, and if so schedules the next one. */
    public boolean takeHeartbeat(long nanos) {
        return heartbeats.takeDue(nanos);
    }

    public void heartbeat(Instant now) {
        if (firstRound == null) {
            boolean complete = judge.takeTopicsChanged();
            send(complete ? Kind.COMPLETE : Kind.HEARTBEAT, complete ? judge.heartbeat(now) : judge.refresh(now), now);
        } else if (firstRound.endsAtHeartbeat()) {
            endFirstRound(now);
        }
    }

    /**
     * Like {@link #heartbeat}, but a quiet cluster sends only new evidence, if it has any.
     *
     * @return whether it is quiet, so that the watcher's own heartbeat must name it
     */
    boolean heartbeatUnlessQuiet(Instant now) {
        if (firstRound != null) {
            heartbeat(now);
            return false;
        }
        boolean complete = judge.takeTopicsChanged();
        List<Verdict> verdicts = complete ? judge.heartbeat(now) : judge.refresh(now);
        boolean quiet = !complete && judge.isQuiet(now);
        if (!quiet) {
            send(complete ? Kind.COMPLETE : Kind.HEARTBEAT, verdicts, now);
        } else if (!verdicts.isEmpty()) {
            send(Kind.FIGURES, verdicts, now);
        }
        return quiet;
    }

    private void endFirstRound(Instant now) {
        firstRound = null;
        send(Kind.COMPLETE, judge.heartbeat(now), now);
        boolean unused = judge.takeTopicsChanged();
    }

    void report(List<Verdict> changes, Instant now) {
        if (!changes.isEmpty()) {
            send(Kind.CHANGES, changes, now);
        }
    }

    private void reportNewFigures(Instant now, long nanos) {
        if (heartbeats.takeEarly(nanos)) {
            heartbeat(now);
        }
    }

    private void send(Kind kind, List<Verdict> verdicts, Instant now) {
        out.accept(new VerdictUpdate(judge.plan().watched(), judge.concern(), kind, now, verdicts));
    }
}
