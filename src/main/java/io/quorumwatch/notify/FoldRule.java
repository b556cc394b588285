package io.quorumwatch.notify;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentFact.Kind;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Stores;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.Behaviour;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.health.LongerWaits;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.internal.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether the message about a common cause stands for that of a cluster. The cause is the outage of its store, or the loss of a host. It
 * must explain all that the message would report, and only a page with the same labels stands for a page. Pure. {@link FoldedPages} adds
 * that the receiver must have accepted the cause's message.
 *
 * @param conditions those of the incident that the message would report
 * @param recoveredAt when the cluster's latest outage that is over has ended; null if none is known
 */
record FoldRule(
        Incident incident,
        WatchPlan plan,
        List<IncidentCondition> conditions,
        @Nullable Instant recoveredAt) {

    /** Two signs of one event can be dated this far apart. */
    static final Duration NOTICED_WITHIN = Duration.ofSeconds(30);

    /** A dependent can live this long on its leases. */
    private static final Duration LATEST_START = Duration.ofMinutes(2);

    private static final Set<Kind> STOPPED =
            Set.of(Kind.REFUSING, Kind.POD_NOT_RUNNING, Kind.NODE_NOT_READY, Kind.NODE_DELETED, Kind.FENCED);

    /** Whether this outage of the store stands for the message, given that it {@link #followsFromStore()}. */
    boolean foldsInto(StoreOutage outage, WatchPlan store, Instant now) {
        return !outage.planned()
                && isCoveredBy(outage.severity(), store.cluster().options().labels())
                && pages().allMatch(page ->
                        beganWith(outage.startedAt(), startOf(page)) || (isOfOutage(page) && hungUntilReturn(outage)))
                && conditions.stream().allMatch(each -> each.severity().pages() || beganDuring(outage, each.since()))
                && (isRecovering()
                        || !(isOverdue(outage, now) || (hasFailedAgain(outage) && !hungUntilReturn(outage))));
    }

    /** Whether another cluster's alert, which has this note, stands for the message, given that it {@link #followsFromAbsence()}. */
    boolean foldsInto(HostNote note, Alert other) {
        List<String> named = note.membersOf(plan.watched());
        return isCoveredBy(other.severity(), other.labels())
                && named.containsAll(suspects())
                && conditions.stream().allMatch(each -> beganAfter(note.since(), each.since()))
                && conditions.stream()
                        .filter(FoldRule::isAbsence)
                        .allMatch(each -> beganWith(note.since(), each.since()));
    }

    /** Whether the other members have a symptom that began well after the host was lost. The host may stay lost for days. */
    boolean hasLaterSymptom(HostNote note) {
        List<String> named = note.membersOf(plan.watched());
        return conditions.stream()
                .filter(each -> each.subject() == null || !named.contains(each.subject()))
                .anyMatch(each -> each.since().isAfter(note.since().plus(LATEST_START)));
    }

    /** Whether an outage of the store can account for all conditions, whenever it began. */
    boolean followsFromStore() {
        return !risksData(each -> false)
                && conditions.stream().allMatch(this::followsFromStore)
                && (isRecovering() || !hasOwnAbsence());
    }

    /** Whether absent members can account for all conditions, wherever they run. Of the pages, that holds only for a former leader. */
    boolean followsFromAbsence() {
        ConditionLookup lookup = new ConditionLookup(plan, ErrorBarrier.NONE);
        Impact impact = incident.impact();
        return !risksData(FoldRule::isFormerLeader)
                && (impact == null || impact.service() != Impact.Service.NOT_SERVING)
                && IncidentFact.find(incident.facts(), Kind.FATAL_ERROR) == null
                && pages().allMatch(FoldRule::isFormerLeader)
                && conditions.stream().noneMatch(each -> isAbsence(each) && each.flapping())
                && conditions.stream()
                        .allMatch(each -> each.condition().equals(Condition.WATCHER_BLIND.key())
                                || RoutineWork.mayFollowFromAbsence(each, lookup))
                && situations().noneMatch(this::needsMoreThanItsHost);
    }

    /** Whether the conditions only wait for their recovery period. */
    boolean isRecovering() {
        return conditions.stream().allMatch(IncidentCondition::recovering);
    }

    /** Whether any condition of the incident fires, including those that the message would not report. */
    boolean fires() {
        return firing().findAny().isPresent();
    }

    /** Whether the message would ask to fence a former leader. Only a page that names that member can stand for it. */
    boolean needsFence() {
        return conditions.stream().anyMatch(FoldRule::isFormerLeader);
    }

    boolean allRespond() {
        return absentMembers().findAny().isEmpty();
    }

    /**
     * Returns the words with which the title of a page says why it has left its fold.
     *
     * @param outage that of the store; null if the cause is a host
     */
    String reasonToLeave(String cause, @Nullable StoreOutage outage, Instant now) {
        if (!cause.equals(Stores.of(plan))) {
            return followsFromAbsence() ? "No other alert covers this now" : "Further fault";
        }
        List<String> stopped = incident.facts().stream()
                .filter(fact -> STOPPED.contains(fact.kind()))
                .flatMap(fact -> fact.members().stream())
                .toList();
        if (!followsFromStore()) {
            return stopped.isEmpty()
                    ? "Not covered by the page of " + cause
                    : "Own fault (" + Prose.list(stopped) + " down)";
        }
        if (outage != null && hasFailedAgain(outage) && !hungUntilReturn(outage)) {
            return "Down again";
        }
        return outage != null && isOverdue(outage, now)
                ? "Outlasts the outage of " + cause
                : "Not covered by the page of " + cause;
    }

    static boolean isFormerLeader(IncidentCondition condition) {
        return condition.condition().equals(Condition.SPLIT_BRAIN_RISK.key());
    }

    private static boolean isAbsence(IncidentCondition condition) {
        return condition.condition().equals(Condition.MEMBER_DOWN.key());
    }

    private static boolean isOverdue(StoreOutage outage, Instant now) {
        return outage.servedUntil(now).compareTo(Stores.RETURN_WITHIN) >= 0;
    }

    /** Other labels may belong to another team, and a page must wake that team. */
    private boolean isCoveredBy(Severity severity, Map<String, String> labels) {
        return pages().allMatch(page -> page.severity().compareTo(severity) <= 0
                && plan.cluster().options().labels().equals(labels));
    }

    private Stream<IncidentCondition> firing() {
        return incident.conditions().stream().filter(IncidentCondition::firing);
    }

    private Stream<IncidentCondition> pages() {
        return conditions.stream().filter(each -> each.severity().pages());
    }

    private Stream<Situation> situations() {
        return incident.situations().stream()
                .filter(situation ->
                        conditions.stream().anyMatch(each -> !each.recovering() && situation.explains(each)));
    }

    private Stream<String> absentMembers() {
        return incident.facts().stream()
                .filter(fact -> fact.kind().isAbsence())
                .flatMap(fact -> fact.members().stream());
    }

    /** The members that the message would blame. The others only show the symptoms. */
    private List<String> suspects() {
        return Stream.of(
                        absentMembers(),
                        situations().flatMap(each -> each.subjects().stream()),
                        conditions.stream()
                                .filter(each -> isAbsence(each) || isFormerLeader(each))
                                .flatMap(each -> Stream.ofNullable(each.subject())))
                .flatMap(members -> members)
                .toList();
    }

    private boolean needsMoreThanItsHost(Situation situation) {
        return situation.proven()
                && !situation.cause().equals("pod-node-lost")
                && !RoutineWork.absences(Runbook.of(plan.catalogue())).contains(situation.cause())
                && conditions.stream().noneMatch(each -> each.condition().equals(situation.cause()));
    }

    private boolean risksData(Predicate<IncidentCondition> excepted) {
        Impact impact = incident.impact();
        return (impact != null && impact.service() == Impact.Service.DATA_AT_RISK)
                || firing().filter(excepted.negate()).anyMatch(each -> LongerWaits.risksData(plan, each.condition()));
    }

    /** The profile's cause for the outage of its store lists what that explains. */
    private boolean followsFromStore(IncidentCondition condition) {
        Runbook runbook = Runbook.of(plan.catalogue());
        String key = runbook.causeWith(Behaviour.DCS_OUTAGE);
        CauseSpec cause = key == null ? null : runbook.cause(key);
        return cause != null && (Outages.isOutage(condition) || cause.explains().contains(condition.condition()));
    }

    /** Whether a member has stopped, or is absent in a way that its store cannot cause. */
    private boolean hasOwnAbsence() {
        return incident.facts().stream().anyMatch(fact -> STOPPED.contains(fact.kind()))
                || incident.situations().stream().anyMatch(each -> each.cause().equals(Cause.MEMBER_STOPPED))
                || firing().filter(each -> isAbsence(each) && !each.recovering())
                        .anyMatch(each -> !followsFromStore(each));
    }

    /** A failure after the cluster has served is another fault, whether or not its first outage has ended. */
    private boolean hasFailedAgain(StoreOutage store) {
        Outage outage = incident.outage();
        return outage != null
                && outage.open()
                && outage.servingSince() == null
                && (outage.intermittent() || (recoveredAt != null && recoveredAt.isAfter(store.startedAt())));
    }

    /**
     * Whether the cluster was unseen since the store failed, and was found down when that returned. Nodes that hang on their store
     * respond again before they have a leader, so their one fault shows as two outages.
     */
    private boolean hungUntilReturn(StoreOutage store) {
        Instant overSince = store.overSince();
        Outage own = incident.outage();
        Durations durations = incident.durations();
        if (overSince == null || own == null || durations == null || durations.unseenMs() == 0) {
            return false;
        }
        Instant downSince = incident.facts().stream()
                .filter(fact -> fact.kind() == Kind.OUTAGE)
                .flatMap(fact -> Stream.ofNullable(fact.since()))
                .findFirst()
                .orElse(own.startedAt());
        return Duration.between(overSince, downSince).abs().compareTo(NOTICED_WITHIN) <= 0
                && incident.conditions().stream()
                        .anyMatch(each -> followsFromStore(each) && beganWith(store.startedAt(), each.since()));
    }

    /** A symptom that appears during the cluster's outage is as old as that. */
    private Instant startOf(IncidentCondition page) {
        Outage own = incident.outage();
        if (own != null && own.open() && page.flapping()) {
            // A condition that returns keeps the time of its first occurrence.
            return own.startedAt();
        }
        return own != null && isOfOutage(page) ? Instants.earlier(own.startedAt(), page.since()) : page.since();
    }

    private boolean isOfOutage(IncidentCondition page) {
        Outage own = incident.outage();
        return own != null
                && !page.since().isBefore(own.startedAt().minus(NOTICED_WITHIN))
                && (own.open() || own.endedWithin(Duration.ZERO, page.since()));
    }

    /** A dependent shows further symptoms while it returns. */
    private static boolean beganDuring(StoreOutage store, Instant start) {
        Instant end = store.hasServedAt(Stores.RETURN_WITHIN);
        return beganAfter(store.startedAt(), start) && (end == null || start.isBefore(end));
    }

    private static boolean beganAfter(Instant cause, Instant start) {
        return !start.isBefore(cause.minus(NOTICED_WITHIN));
    }

    private static boolean beganWith(Instant cause, Instant start) {
        return beganAfter(cause, start) && !start.isAfter(cause.plus(LATEST_START));
    }
}
