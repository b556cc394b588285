package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.StoredPosition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.profile.concern.ConcernRules;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.data.DataLedger;
import io.quorumwatch.watcher.Watchers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Evaluates every rule of one cluster in full at every step. Rule tests use it, and it is the oracle for incremental evaluation. */
public final class JudgePanel {

    private final List<ConcernJudge> judges;
    private ClusterState state;
    private Instant latest = Instant.MIN;

    public JudgePanel(WatchPlan plan) {
        this(plan, concern -> true);
    }

    JudgePanel(WatchPlan plan, Predicate<Concern> evaluated) {
        state = ClusterState.initial(plan);
        judges = Watchers.rulesFor(plan, ConcernRules.ALL).stream()
                .filter(rules -> evaluated.test(rules.concern()))
                .map(rules -> new ConcernJudge(plan, rules))
                .toList();
    }

    /** Goes on where an agent before this one stopped, see {@link ConcernJudge#resume}. */
    public void resume(List<Verdict> standing, Instant seenUntil, Instant now) {
        resume(null, standing, seenUntil, now);
    }

    void resume(StoredPosition stored, List<Verdict> standing, Instant seenUntil, Instant now) {
        state = state.withPlan(state.plan(), DataLedger.restored(stored, standing, now));
        judges.forEach(judge -> judge.resume(standing, seenUntil, now));
    }

    /** Continues under another plan, as after a reload. */
    List<Verdict> change(WatchPlan plan, DataLedger ledger, Instant now) {
        state = state.withPlan(plan, ledger);
        return judges.stream()
                .flatMap(judge -> judge.change(plan, now).stream())
                .toList();
    }

    /** Takes the reading in and returns what it changes. */
    public List<Verdict> read(MemberReading reading) {
        if (state.member(reading.member()) == null) {
            return judge(reading.answeredAt());
        }
        state = state.with(reading);
        List<Verdict> changes = new ArrayList<>();
        for (ConcernJudge judge : judges) {
            judge.read(state);
            changes.addAll(judge.judge(notBefore(reading.answeredAt())));
        }
        return changes;
    }

    /**
     * Takes in what a log says and returns what it changes, at the time it was read; a line that comes late changes things now, and
     * not in the past.
     */
    public List<Verdict> hear(LogEvent event) {
        List<Verdict> changes = new ArrayList<>();
        for (ConcernJudge judge : judges) {
            if (judge.hearsEvents()) {
                judge.hear(event);
                changes.addAll(judge.judge(notBefore(event.readAt())));
            }
        }
        return changes;
    }

    private Instant notBefore(Instant at) {
        latest = Instants.later(latest, at);
        return latest;
    }

    /** Lets time pass until {@code now} and returns what that changes. */
    public List<Verdict> judge(Instant now) {
        List<Verdict> changes = new ArrayList<>();
        for (ConcernJudge judge : judges) {
            changes.addAll(judge.judge(notBefore(now)));
        }
        return changes;
    }

    /** What stands at this time, changed or not. */
    public List<Verdict> standing(Instant now) {
        List<Verdict> standing = new ArrayList<>();
        for (ConcernJudge judge : judges) {
            standing.addAll(judge.heartbeat(now));
        }
        return standing;
    }

    /** From now on the agent doubts its own eyes. */
    public void doubt(AgentDoubt doubt) {
        judges.forEach(judge -> judge.doubt(doubt));
    }

    /** The next time after {@code now} at which anything may change without a new reading; {@link Instant#MAX} for never. */
    public Instant nextChange(Instant now) {
        Instant next = Instant.MAX;
        for (ConcernJudge judge : judges) {
            Instant change = judge.nextChange(now);
            next = Instants.earlier(next, change);
        }
        return next;
    }

    /** The cluster state after the latest reading. */
    public ClusterState state() {
        return state;
    }
}
