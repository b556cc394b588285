package io.quorumwatch.notify;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.HeldBackBy;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Topic;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The one rule for what is news: a {@link Statement} that differs from the receiver's latest message, once it has differed for long enough.
 * Changes that belong together then share a message, and a change that reverts in time needs none. Pure.
 *
 * <p>This class derives the statements. {@link NewsRow} lists which differences count, and how long each must last.
 *
 * @param everyChange whether the receiver gets every change at once, because it groups and delays them by itself
 * @param forPeople whether the receiver shows only the short message
 * @param absenceGrace how long a member may be merely absent before that is news; zero if routine work is news like anything else
 * @param quietUpTo the highest severity at which an update wakes nobody; null for a pager
 */
record NewsRule(
        boolean everyChange,
        boolean forPeople,
        Duration absenceGrace,
        @Nullable Severity quietUpTo) {

    /** Bad news waits this long for what comes with it. A page does not, and neither do the first outage and cause of one. */
    static final Duration GATHERING = Duration.ofSeconds(10);

    /** Good news waits this long, because the resolution usually follows and includes it. So does a mere doubt. */
    static final Duration CONFIRMATION = Duration.ofSeconds(30);

    /** What comes and goes is news only once it has stayed, or stayed away, for this long. */
    static final Duration STABILITY = Duration.ofMinutes(2);

    /** An outage that lasts has paged by then. */
    static final Duration OUTAGE_PAGE_WITHIN = Duration.ofSeconds(15);

    /** A fault's symptoms have fired by then. A standing warning must not hide what begins later. */
    static final Duration LATER_FAULT = Duration.ofMinutes(10);

    /** By then its own scrapes show whether a member that has just gone is only restarting. */
    static final Duration NEXT_SCRAPES = Duration.ofSeconds(3);

    private static final String TYPED = Statement.TYPED.key("");

    private static final String CHANGED = Statement.CHANGED.key("");

    /**
     * Returns what the alert states with its next content.
     *
     * @param previous null if the alert is new
     */
    News statements(@Nullable Alert previous, Alert next, Incident incident, ClusterContext context) {
        Incident content = next.content();
        boolean silenced = content.conditions().stream().noneMatch(IncidentCondition::unplanned);
        News known = previous == null ? News.NONE : previous.news();
        if (previous != null && !known.hasStatements() && (previous.revision() > 0 || silenced)) {
            // An earlier release or another agent sent the alert, and left only its content.
            known = News.NONE
                    .with(madeBy(previous.content(), previous.content(), Set.of(), context))
                    .sent();
        } else if (previous != null && known.hasStatements() && !known.latest().contains(TYPED)) {
            known = withActions(known, madeBy(previous.content(), previous.content(), Set.of(), context));
        }
        Set<String> keys = madeBy(content, incident, known.latest(), context);
        if (!absenceGrace.isZero()) {
            keys.addAll(new RoutineWork(content, incident, context).statements(keys));
        }
        context.others().statements(next, known).forEach(keys::add);
        known = forPeople ? withoutFinished(known, keys, content) : known;
        // An agent that is short of CPU loses sight of an outage again and again, which says nothing about the cluster.
        boolean blinded = known.lastSaid(Statement.OUTAGE)
                && content.facts().stream().anyMatch(fact -> fact.kind() == IncidentFact.Kind.AGENT_OVERLOADED);
        News news = silenced || blinded ? known.with(keys).silenced() : known.with(keys);
        boolean changed = known.current().contains(CHANGED) || (previous != null && mustResend(previous, next));
        return changed ? news.adding(CHANGED) : news;
    }

    private Set<String> madeBy(Incident content, Incident incident, Set<String> known, ClusterContext context) {
        ConditionLookup lookup = context.conditions();
        Set<String> made = new HashSet<>(Statement.madeBy(content, incident, lookup));
        made.add(TYPED);
        made.addAll(lookup.summarize(
                content,
                summary -> forPeople ? SituationStatements.of(summary, known) : CauseStatements.of(content, known),
                Set::of));
        return made;
    }

    /** A person gets no message when a member returns, or for a restart that they have carried out. Both are forgotten, so that the next is news. */
    private static News withoutFinished(News known, Set<String> current, Incident content) {
        Set<String> failing = content.conditions().stream()
                .filter(IncidentCondition::firing)
                .flatMap(each -> Stream.ofNullable(each.subject()))
                .map(Statement.MEMBER::key)
                .collect(Collectors.toSet());
        Set<String> latest = new HashSet<>(known.latest());
        latest.removeIf(
                key -> Statement.kindOf(key) == Statement.MEMBER && !current.contains(key) && !failing.contains(key));
        SituationStatements.carriedOut(content)
                .filter(key -> !current.contains(key))
                .forEach(latest::remove);
        // Where a procedure restarts one member after the other, the first restart can end the need for the rest.
        if (SituationStatements.restartsUnderWay(content)
                .anyMatch(key -> SituationStatements.isImpliedRestart(key, known))) {
            latest.removeIf(key -> !current.contains(key) && SituationStatements.isImpliedRestart(key, known));
        }
        return new News(known.current(), latest, known.earlier());
    }

    /** Takes the step and the risks to data of a stored alert as sent, so that an upgrade repeats no message. */
    private static News withActions(News stored, Set<String> made) {
        Predicate<String> added = key ->
                SituationStatements.isOfStep(key) || Statement.kindOf(key) == Statement.DATA || key.equals(TYPED);
        Set<String> latest = Stream.concat(
                        stored.latest().stream().filter(key -> Statement.kindOf(key) != null && !added.test(key)),
                        made.stream().filter(added))
                .collect(Collectors.toSet());
        return new News(stored.current(), latest, stored.earlier());
    }

    private boolean mustResend(Alert previous, Alert next) {
        Incident before = previous.content();
        Incident after = next.content();
        if (everyChange
                && (!before.in(after.state()).equals(after)
                        || !previous.labels().equals(next.labels()))) {
            return true;
        }
        boolean renamed =
                next.channel().equals(Channel.INCIDENT) && !before.watched().equals(after.watched());
        // An unplanned outage lifts every window, and its page has said so.
        return renamed
                || (next.channel().includes(Audience.ON_CALL) && hasEscalated(before, after))
                || (leftWindow(before, after) && !Outages.pages(before));
    }

    private static boolean hasEscalated(Incident before, Incident after) {
        Outage earlier = before.outage();
        Outage outage = after.outage();
        return outage != null
                && outage.open()
                && !Objects.equals(
                        outage.escalatedAt(), earlier == null || !earlier.open() ? null : earlier.escalatedAt());
    }

    /**
     * A difference that is news once it has lasted.
     *
     * @param reportsFault whether it is the beginning of a fault, and not its end, its cause or its step
     */
    record Wait(NewsRow row, Duration duration, boolean reportsFault) {}

    /** Returns the wait of each difference from the latest message that can become news. */
    Map<String, Wait> waits(Alert alert) {
        News news = alert.news();
        Map<String, Wait> waits = new HashMap<>();
        for (String key : news.differences()) {
            Statement kind = Statement.kindOf(key);
            if (kind != null) {
                // The step that remains must itself have lasted, so another one starts the wait again.
                String timed = kind == Statement.AWAITED ? key + SituationStatements.presentStep(news) : key;
                waitOf(new Difference(this, alert, kind, key)).ifPresent(wait -> waits.put(timed, wait));
            }
        }
        return waits;
    }

    private static Optional<Wait> waitOf(Difference difference) {
        boolean fault = difference.begins() && Statement.OF_FAULTS.contains(difference.kind());
        return NewsRow.of(difference)
                .flatMap(row -> row.waitOf(difference).map(duration -> new Wait(row, duration, fault)));
    }

    /** Whether a condition has outlasted the window that silenced it. */
    static boolean leftWindow(Incident before, Incident after) {
        Set<Topic> planned = before.conditions().stream()
                .filter(each -> each.heldBackBy() == HeldBackBy.PLANNED_WORK)
                .map(IncidentCondition::topic)
                .collect(Collectors.toSet());
        return after.conditions().stream().anyMatch(each -> each.unplanned() && planned.contains(each.topic()));
    }
}
