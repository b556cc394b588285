package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.internal.time.PauseDetector;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.state.ObservedMember;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One evaluation of all rules: applies each finding to its timeline and returns the changes.
 *
 * @param out given what is to be said
 * @param output which verdicts it gets
 * @param barrier keeps a verdict whose evidence throws
 */
record Assessment(
        ClusterView view,
        Timelines timelines,
        AgentDoubt doubt,
        Instant now,
        Collection<Verdict> out,
        Output output,
        ErrorBarrier barrier)
        implements SpecFindings {

    /** Which verdicts an assessment reports. */
    enum Output {
        CHANGES,
        CHANGES_AND_NEW_EVIDENCE,
        ALL
    }

    @Override
    public void reportTrue(
            ConditionSpec condition,
            @Nullable String subject,
            Instant since,
            Severity atMost,
            Supplier<Map<String, Object>> evidence) {
        Predicate<ConditionTimeline> finding = timeline -> {
            if (!timeline.hasFired() && mayBeOwnTimeout(condition, subject, since)) {
                return timeline.unseen(now, UnknownReason.PAUSED, true);
            }
            timeline.suppliedBy(InputSource.of(view, subject, now));
            timeline.deferWarning(subject != null && view.state().hasJustLeft(subject, now));
            return timeline.seenTrue(now, since, atMost, outlastsDoubt(condition) ? AgentDoubt.NONE : doubt);
        };
        if (outlastsDoubt(condition)) {
            lay(condition, subject, finding, evidence);
        } else {
            see(condition, subject, finding, evidence);
        }
    }

    /** An agent that was just paused is short of CPU, as during a start on a busy host. Its scrapes must time out for longer to count. */
    private boolean mayBeOwnTimeout(ConditionSpec condition, @Nullable String subject, Instant since) {
        if (!condition.equals(Condition.MEMBER_DOWN)
                || subject == null
                || !now.isBefore(PauseDetector.calmAt(doubt))
                || doubt.clockJumped()) {
            return false;
        }
        ObservedMember member = view.state().member(subject);
        RequestFailure failure = member == null ? null : member.scrapeFailure();
        return failure != null
                && (failure.kind() == RequestFailure.Kind.TIMEOUT
                        || failure.kind() == RequestFailure.Kind.CONNECT_TIMEOUT)
                && now.isBefore(since.plus(Timing.SOON));
    }

    private boolean outlastsDoubt(ConditionSpec condition) {
        return now.isBefore(doubt.pagesAfter()) && TimelessEvidence.proves(view.plan(), condition);
    }

    @Override
    public void reportFalse(ConditionSpec condition, @Nullable String subject, Supplier<Map<String, Object>> evidence) {
        see(condition, subject, timeline -> timeline.seenFalse(now), evidence);
    }

    @Override
    public void reportUnsettled(
            ConditionSpec condition, @Nullable String subject, Instant since, Supplier<Map<String, Object>> evidence) {
        see(condition, subject, timeline -> timeline.seenUnsettled(now, since, doubt), evidence);
    }

    @Override
    public void reportUnknown(
            ConditionSpec condition,
            @Nullable String subject,
            UnknownReason reason,
            Supplier<Map<String, Object>> evidence) {
        UnknownReason why = nobodyToJudge(condition) ? UnknownReason.NO_MEMBERS : reason;
        boolean paused = now.isBefore(doubt.until()) && !doubt.clockJumped();
        lay(
                condition,
                subject,
                timeline -> {
                    if (timeline.lacksInput(why) && blindness(condition) == null) {
                        return timeline.inputMissing(now, InputSource.of(view, subject, now));
                    }
                    return timeline.hasEverFired() && blindness(condition) == null && needsOtherMembers(why)
                            ? timeline.end(now)
                            : timeline.unseen(now, why, paused);
                },
                evidence);
    }

    /**
     * Whether the agent sees only its own member, which serves, and the condition needs the leader or the others. It may never see them, so a
     * condition that has fired then counts as false. Otherwise it could not end.
     */
    private boolean needsOtherMembers(UnknownReason why) {
        return (why == UnknownReason.NO_SINGLE_LEADER || why == UnknownReason.MEMBER_UNSEEN)
                && view.picture(now).ownMember() != null
                && view.state().service(now).serves();
    }

    /**
     * Completes an assessment in which a rule failed. Whatever has no finding may have been that rule's and becomes unknown, so that it is
     * neither forgotten nor resolved.
     */
    void reportMissingAsUnknown(Concern concern) {
        WatchPlan plan = view.plan();
        Set<Topic> missing = new TreeSet<>(timelines.restoredTopics());
        Set<String> present = new HashSet<>();
        timelines.forEach((condition, subject, timeline) -> {
            if (plan.judges(condition, subject)) {
                present.add(condition.key());
                if (!timelines.isNamed(timeline)) {
                    missing.add(new Topic(condition.key(), subject));
                }
            }
        });
        missing.forEach(topic -> present.add(topic.condition()));
        plan.enabled().stream()
                .filter(condition ->
                        !condition.equals(Condition.CLUSTER_NOT_READY) && !present.contains(condition.key()))
                .forEach(condition -> missing.add(new Topic(condition.key(), null)));
        for (Topic topic : missing) {
            ConditionSpec condition = plan.condition(topic.condition());
            if (condition != null && condition.concern() == concern && plan.judges(condition, topic.subject())) {
                reportUnknown(condition, topic.subject(), UnknownReason.RULE_FAILED, Map::of);
            }
        }
    }

    /** What the rules have seen counts only while the agent can see. */
    private void see(
            ConditionSpec condition,
            @Nullable String subject,
            Predicate<ConditionTimeline> finding,
            Supplier<Map<String, Object>> evidence) {
        UnknownReason blindness = blindness(condition);
        if (blindness == null) {
            lay(condition, subject, finding, evidence);
        } else {
            reportUnknown(condition, subject, blindness, evidence);
        }
    }

    /** Why nothing can be said, whatever the rules make of what they have; null when it can. */
    private @Nullable UnknownReason blindness(ConditionSpec condition) {
        if (nobodyToJudge(condition)) {
            return UnknownReason.NO_MEMBERS;
        }
        if (!now.isBefore(doubt.until())) {
            return null;
        }
        return doubt.clockJumped() ? UnknownReason.CLOCK_JUMPED : UnknownReason.PAUSED;
    }

    /** The agent is judged by itself, and has no members. For a cluster, watcher-blind reports that there are none. */
    private boolean nobodyToJudge(ConditionSpec condition) {
        return view.members().isEmpty()
                && !view.plan().watched().equals(ClusterConfig.AGENT)
                && !condition.key().equals(Condition.WATCHER_BLIND.key());
    }

    /** @param finding tells it to the timeline, and says whether anything that a verdict says has changed by it */
    private void lay(
            ConditionSpec condition,
            @Nullable String subject,
            Predicate<ConditionTimeline> finding,
            Supplier<Map<String, Object>> evidence) {
        Timing timing = view.plan().timing(condition);
        if (timing == null) {
            return;
        }
        ConditionTimeline timeline = timelines.named(condition, subject, timing, now);
        if (condition == Condition.MEMBER_DOWN && !timing.first().isZero()) {
            // Its recovery period is short, so a member that keeps failing could otherwise hide behind the pending
            // period.
            timeline.warnOfRelapsesWithin(view.plan().periods().flapPeriod());
        }
        VerdictState previous = timeline.state();
        boolean wanted = finding.test(timeline) || output == Output.ALL;
        if (wanted || output == Output.CHANGES_AND_NEW_EVIDENCE) {
            Consumer<Map<String, Object>> report = facts -> {
                if (wanted || !timeline.hasReported(facts)) {
                    out.add(timeline.say(view.plan().watched(), subject, previous, now, facts));
                }
            };
            if (!barrier.attempt("the evidence of a rule", () -> report.accept(evidence.get()))) {
                report.accept(Map.of());
            }
        }
    }
}
