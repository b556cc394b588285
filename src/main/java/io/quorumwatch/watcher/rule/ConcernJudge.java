package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.internal.time.PauseDetector;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.watcher.rule.Assessment.Output;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Judges one concern of one cluster: readings and time in, verdicts out. Pure and deterministic; used from one thread at a time.
 */
public final class ConcernJudge {

    /** The interval at which current verdicts are republished. */
    public static final Duration HEARTBEAT = Duration.ofSeconds(5);

    /** How old the evidence of a false condition may get in a quiet cluster. */
    static final Duration QUIET_REFRESH = Duration.ofMinutes(1);

    /** The reason of the last verdict about a subject that is watched no more. */
    static final String LEFT = "left";

    private final ErrorBarrier barrier;
    private WatchPlan plan;
    private RuleSet rules;
    private ClusterView view;
    private final Timelines timelines = new Timelines();
    private AgentDoubt doubt = AgentDoubt.NONE;
    /** The {@link RuleSet#figureChanges} of what was said last of all that stands. */
    private long figuresSaid;

    private boolean committeeChanged;

    /** Log events and doubts can change a finding some scrapes later, so every scrape is evaluated in full until then. */
    private Instant unsettledUntil = Instant.MIN;

    /** When the evidence of all verdicts was last reported. */
    private Instant refreshedAt = Instant.MIN;

    /** Whether a rule has failed in the running assessment. */
    private boolean incomplete;

    /** Creates an evaluation that passes on whatever its only rule throws. */
    public ConcernJudge(WatchPlan plan, ConcernRule rule) {
        this(plan, new ProfileRules(List.of(rule)));
    }

    /** Creates an evaluation that passes on whatever the rules throw. */
    public ConcernJudge(WatchPlan plan, ProfileRules rules) {
        this(plan, rules, ErrorBarrier.NONE);
    }

    /** Creates an evaluation in which the results of a rule that throws are unknown. */
    ConcernJudge(WatchPlan plan, ProfileRules rules, ErrorBarrier barrier) {
        this.plan = plan;
        this.barrier = barrier;
        this.rules = guarded(rules);
        this.view = new ClusterView(plan);
    }

    private RuleSet guarded(ProfileRules unguarded) {
        return GuardedRules.of(unguarded, barrier, () -> incomplete = true);
    }

    public Concern concern() {
        return rules.concern();
    }

    /**
     * Goes on where an agent before this one stopped; to be called before anything is judged. What fired then fires again when it is seen
     * true, with its old time and as loudly, and holds go on where they stood; until then it is unknown.
     *
     * @param before what was true then of any concern, and what had been counted
     * @param seenUntil when that agent looked last
     */
    public void resume(List<Verdict> before, Instant seenUntil, Instant now) {
        List<Verdict> own = before.stream()
                .filter(verdict -> verdict.concern() == rules.concern())
                .toList();
        own.forEach(verdict -> rules.restore(verdict, now));
        timelines.resume(new Resumption(own, seenUntil, plan.periods().tellsAfter(), rules::timeToDetect));
    }

    /** Takes a reading in and derives the cluster state from it; says nothing yet. */
    public void read(MemberReading reading) {
        if (view.member(reading.member()) != null) {
            show(view.state().with(reading));
        }
    }

    /**
     * Takes in a state that was derived once for all concerns. New rules must not see members whose readings they missed, so the state is
     * adopted only if they have had a reading of each scraped member, and only if it is based on the same plan.
     */
    public void read(ClusterState shared) {
        if (shared.plan() == plan && (view.allLooked() || hasMissedNoMember(shared))) {
            show(shared);
        } else if (view.member(shared.reading().member()) != null) {
            show(view.state().with(shared.reading(), shared.approvals()));
        }
    }

    private boolean hasMissedNoMember(ClusterState shared) {
        return shared.members().stream()
                .filter(member -> member.latest() != null
                        && !member.name().equals(shared.reading().member()))
                .allMatch(member ->
                        Objects.requireNonNull(view.member(member.name())).looked());
    }

    private void show(ClusterState state) {
        List<MemberView> before = view.committee();
        view.show(state);
        committeeChanged |= !before.equals(view.committee());
        MemberView scraped = view.member(state.reading().member());
        if (scraped != null) {
            rules.onScrape(view, scraped, state.reading());
        }
    }

    /** Whether what logs say matters to it. */
    public boolean hearsEvents() {
        return rules.readsLogEvents();
    }

    /** Takes in what a log says; says nothing yet. One of a member that is not configured is left out. */
    public void hear(LogEvent event) {
        if (view.member(event.member()) != null) {
            rules.onLogEvent(view, event);
            unsettledUntil = event.readAt().plus(Timing.SOON);
        }
    }

    /** From now on the agent doubts its own eyes, for as long as the doubt says. */
    public void doubt(AgentDoubt newDoubt) {
        doubt = newDoubt;
        unsettledUntil = newDoubt.until().plus(Timing.SOON);
    }

    /**
     * Forgets what it has seen, and judges by these rules, which have seen nothing: the times of what was seen cannot be compared with
     * those to come. What fired stays so until it is seen to be over, and is handed to them as after a restart. A pending period
     * continues, or a clock that keeps stepping would never let it end.
     *
     * @param seenUntil the last time before the step
     */
    public void startOver(ProfileRules fresh, Instant seenUntil, Instant now) {
        rules = guarded(fresh);
        view = new ClusterView(plan);
        timelines.forEach((condition, subject, timeline) -> {
            if (timeline.hasFired()) {
                Verdict fired = timeline.saidAgain(plan.watched(), subject, now);
                rules.restore(fired, now);
                Duration longer = rules.timeToDetect(fired);
                if (!longer.isZero()) {
                    timeline.showsFrom(now.plus(plan.periods().tellsAfter()).plus(longer));
                }
            } else {
                timeline.clockStepped(
                        Duration.between(seenUntil, now),
                        now,
                        now.plus(plan.periods().tellsAfter()).plus(PauseDetector.CALM));
            }
        });
    }

    /**
     * Takes over a plan that differs in members and holds only. What is known of those that stay, and since when their conditions are true,
     * stays known.
     *
     * @return what has changed; a subject that left, and all was not well with it, says ok for the last time, for nobody else would
     */
    public List<Verdict> change(WatchPlan changed, Instant now) {
        plan = changed;
        view.show(view.state().withPlan(changed));
        rules.onPlanChange(
                changed, changed.members().stream().map(MemberConfig::name).collect(Collectors.toUnmodifiableSet()));
        List<Verdict> changes = new ArrayList<>();
        runRules(now, changes, Output.CHANGES);
        sayLastWords((condition, subject, timeline) -> !timelines.isNamed(timeline), now, changes);
        timelines.forgetUnnamed();
        return changes;
    }

    /**
     * It judges no more. What was not well, and what nobody will speak of any more, says ok for the last time.
     *
     * @param successor by what the cluster is judged from now on, by another judge who goes on from here; null when nobody does
     */
    public List<Verdict> leave(@Nullable WatchPlan successor, Instant now) {
        List<Verdict> last = new ArrayList<>();
        sayLastWords(
                (condition, subject, timeline) -> successor == null || !successor.judges(condition, subject),
                now,
                last);
        return last;
    }

    private void sayLastWords(Timelines.Filter leaving, Instant now, Collection<Verdict> out) {
        timelines.forEach((condition, subject, timeline) -> {
            if (leaving.test(condition, subject, timeline) && timeline.state() != VerdictState.OK) {
                out.add(lastWord(condition, subject, timeline.state(), timeline.severity(), now));
            }
        });
    }

    private Verdict lastWord(
            ConditionSpec condition, @Nullable String subject, VerdictState previous, Severity severity, Instant now) {
        return new Verdict(
                plan.watched(),
                condition.concern(),
                condition.key(),
                subject,
                VerdictState.OK,
                previous,
                severity,
                now,
                now,
                LEFT,
                Map.of());
    }

    /** Judges at this time and returns what has changed. */
    public List<Verdict> judge(Instant now) {
        List<Verdict> changes = new ArrayList<>(0);
        assess(now, changes, Output.CHANGES);
        return changes;
    }

    /** Judges at this time and returns what stands, changed or not: the heartbeat. */
    public List<Verdict> heartbeat(Instant now) {
        figuresSaid = rules.figureChanges();
        refreshedAt = now;
        List<Verdict> standing = new ArrayList<>();
        assess(now, standing, Output.ALL);
        return standing;
    }

    /** Like {@link #judge} after {@link #read}, but in a steady cluster it evaluates only what the scrape can have changed. */
    List<Verdict> judgeScrape(Instant now) {
        if (!isQuiet(now)) {
            return judge(now);
        }
        List<Verdict> changes = new ArrayList<>(0);
        MemberView scraped =
                Objects.requireNonNull(view.member(view.state().reading().member()));
        rules.evaluateScrape(
                now, view, scraped, new Assessment(view, timelines, doubt, now, changes, Output.CHANGES, barrier));
        if (incomplete || !changes.isEmpty()) {
            assess(now, changes, Output.CHANGES);
        }
        return changes;
    }

    /** Whether the cluster is steady, and no condition of this concern is true or in doubt. */
    boolean isQuiet(Instant now) {
        return timelines.areIdle()
                && !committeeChanged
                && !now.isBefore(unsettledUntil)
                && view.state().isSteady(now);
    }

    /**
     * Like {@link #heartbeat}, without the verdicts that are the same as before, evidence included. In a quiet cluster, and before the first
     * scrape, it evaluates only what {@link RuleSet#refreshFigures} asks for.
     */
    List<Verdict> refresh(Instant now) {
        List<Verdict> changes = new ArrayList<>(0);
        boolean unchanged = isQuiet(now) || view.state().awaitsFirstScrape();
        if (unchanged
                && !owesFigures()
                && !now.isBefore(refreshedAt)
                && now.isBefore(refreshedAt.plus(QUIET_REFRESH))) {
            rules.refreshFigures(
                    now,
                    view,
                    new Assessment(view, timelines, doubt, now, changes, Output.CHANGES_AND_NEW_EVIDENCE, barrier));
            if (!incomplete && changes.stream().allMatch(verdict -> verdict.state() == VerdictState.OK)) {
                return changes;
            }
        }
        figuresSaid = rules.figureChanges();
        refreshedAt = now;
        assess(now, changes, Output.CHANGES_AND_NEW_EVIDENCE);
        return changes;
    }

    /** Returns whether a condition has gained or lost a subject since the last call. */
    boolean takeTopicsChanged() {
        return timelines.takeTopicsChanged();
    }

    boolean awaitsFirstScrape() {
        return view.state().awaitsFirstScrape();
    }

    WatchPlan plan() {
        return plan;
    }

    /** Whether figures that are shown by themselves have moved since the last heartbeat. */
    boolean owesFigures() {
        return rules.figureChanges() != figuresSaid;
    }

    /** The next time after {@code now} at which a verdict may change without a new reading; {@link Instant#MAX} for never. */
    public Instant nextChange(Instant now) {
        Instant next = rules.nextDeadline(now);
        Instant stale = view.nextStale(now);
        next = Instants.earlier(next, stale);
        if (now.isBefore(doubt.until()) && doubt.until().isBefore(next)) {
            next = doubt.until();
        }
        return Instants.earlier(next, timelines.next(now, doubt));
    }

    private void runRules(Instant now, Collection<Verdict> out, Output output) {
        timelines.beginAssessment();
        incomplete = false;
        Assessment assessment = new Assessment(view, timelines, doubt, now, out, output, barrier);
        rules.evaluate(now, view, assessment);
        if (incomplete) {
            assessment.reportMissingAsUnknown(concern());
        }
    }

    private void assess(Instant now, Collection<Verdict> out, Output output) {
        runRules(now, out, output);
        if (committeeChanged) {
            committeeChanged = false;
            sayLastWords((condition, subject, timeline) -> !timelines.isNamed(timeline), now, out);
        }
        timelines.forgetUnnamed();
        for (Verdict left : timelines.leftMeanwhile(now)) {
            ConditionSpec condition = plan.condition(left.condition());
            if (condition != null && plan.judges(condition, null)) {
                out.add(lastWord(condition, left.subject(), left.state(), left.severity(), now));
            }
        }
    }
}
