package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.internal.time.Instants;
import java.time.Instant;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The timelines of one judge, by condition and subject; a subject that an assessment does not name any more is forgotten with it. */
final class Timelines {

    /** Takes the timelines one by one. */
    @FunctionalInterface
    interface Visitor {

        /**
         * @param subject null for the cluster as a whole
         */
        void visit(ConditionSpec condition, @Nullable String subject, ConditionTimeline timeline);
    }

    /** Chooses among the timelines. */
    @FunctionalInterface
    interface Filter {

        /**
         * @param subject null for the cluster as a whole
         */
        boolean test(ConditionSpec condition, @Nullable String subject, ConditionTimeline timeline);
    }

    private final Map<ConditionSpec, Map<String, ConditionTimeline>> bySubject = new TreeMap<>(ConditionSpec.ORDER);
    private int assessment;
    private boolean topicsChanged = true;
    private boolean idle;

    /** What stood when the agent before this one stopped; each is taken up when its subject is named first. */
    private Resumption resumption = Resumption.NONE;

    /** Takes up what the agent before this one has left. */
    void resume(Resumption before) {
        resumption = before;
    }

    /** What stood then of subjects that have left since; told once. */
    Collection<Verdict> leftMeanwhile(Instant now) {
        Collection<Verdict> left = resumption.left(now);
        topicsChanged |= !left.isEmpty();
        return left;
    }

    /** The restored topics that no assessment has named yet. */
    Collection<Topic> restoredTopics() {
        return resumption.topics();
    }

    /** An assessment begins, which will name the subjects that there are. */
    void beginAssessment() {
        assessment++;
    }

    /** The timeline of the subject, which the present assessment names by this; one that nobody asked for before begins now. */
    ConditionTimeline named(ConditionSpec condition, @Nullable String subject, Timing timing, Instant now) {
        Map<String, ConditionTimeline> subjects = bySubject.computeIfAbsent(condition, key -> new TreeMap<>());
        String name = subject == null ? "" : subject;
        ConditionTimeline timeline = subjects.get(name);
        if (timeline == null) {
            timeline = new ConditionTimeline(condition, timing, now);
            resumption.takeUp(condition, subject, timeline, now);
            subjects.put(name, timeline);
            topicsChanged = true;
        }
        timeline.nameIn(assessment, timing);
        return timeline;
    }

    /** Whether the present assessment has named its subject. */
    boolean isNamed(ConditionTimeline timeline) {
        return timeline.isNamedIn(assessment);
    }

    void forEach(Visitor visitor) {
        bySubject.forEach((condition, subjects) -> subjects.forEach(
                (subject, timeline) -> visitor.visit(condition, subject.isEmpty() ? null : subject, timeline)));
    }

    /** Forgets whom the present assessment has not named. */
    void forgetUnnamed() {
        idle = true;
        for (Map<String, ConditionTimeline> subjects : bySubject.values()) {
            for (Iterator<ConditionTimeline> each = subjects.values().iterator(); each.hasNext(); ) {
                ConditionTimeline timeline = each.next();
                if (isNamed(timeline)) {
                    idle &= timeline.isIdle();
                } else {
                    each.remove();
                    topicsChanged = true;
                }
            }
        }
    }

    /** Whether every timeline was idle after the last full assessment. */
    boolean areIdle() {
        return idle;
    }

    /** Returns whether a timeline has come or gone since the last call. */
    boolean takeTopicsChanged() {
        boolean changed = topicsChanged;
        topicsChanged = false;
        return changed;
    }

    /** The next time at which one of them changes of itself; {@link Instant#MAX} for never. */
    Instant next(Instant now, AgentDoubt doubt) {
        Instant next = Instant.MAX;
        if (idle) {
            return next;
        }
        for (Map<String, ConditionTimeline> subjects : bySubject.values()) {
            for (ConditionTimeline timeline : subjects.values()) {
                next = Instants.earlier(next, timeline.next(now, doubt));
            }
        }
        return next;
    }
}
