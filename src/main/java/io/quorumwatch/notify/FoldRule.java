package io.quorumwatch.notify;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact.Kind;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.catalogue.Condition;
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
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Whether the page of a store stands for that of a cluster that depends on it. Pure. {@link FoldedPages} adds that the receiver must have
 * the store's page.
 *
 * @param incident that of the dependent
 * @param plan that of the dependent
 * @param recoveredAt when the dependent's latest outage that is over has ended; null if none is known
 */
record FoldRule(Incident incident, WatchPlan plan, @Nullable Instant recoveredAt) {

    /** Two signs of one event can be dated this far apart. */
    private static final Duration NOTICED_WITHIN = Duration.ofSeconds(30);

    /** A dependent can live this long on its leases. */
    private static final Duration LATEST_START = Duration.ofMinutes(2);

    /** The time that a dependent has to return after its store. */
    static final Duration RETURN_WITHIN = Duration.ofMinutes(2);

    private static final Set<Kind> STOPPED =
            Set.of(Kind.REFUSING, Kind.POD_NOT_RUNNING, Kind.NODE_NOT_READY, Kind.NODE_DELETED, Kind.FENCED);

    /** Whether this outage of the store stands for the incident's page to on-call. */
    boolean foldsInto(StoreOutage outage, WatchPlan store, Instant now) {
        boolean overdue = outage.servedUntil(now).compareTo(RETURN_WITHIN) >= 0;
        return isExplained()
                && !outage.planned()
                && plan.cluster()
                        .options()
                        .labels()
                        .equals(store.cluster().options().labels())
                && pages().allMatch(page -> page.severity().compareTo(outage.severity()) <= 0)
                && pages().allMatch(page ->
                        beganWith(outage, startOf(page)) || (isOfOutage(page) && hungUntilReturn(outage)))
                && (isRecovering() || !(overdue || (hasFailedAgain(outage) && !hungUntilReturn(outage))));
    }

    /** Whether an outage of the store can account for all that pages, whenever it began. */
    boolean isExplained() {
        return !risksData() && pages().allMatch(this::followsFromStore) && (isRecovering() || !hasOwnAbsence());
    }

    /** Whether the page only waits for its recovery period. */
    boolean isRecovering() {
        return pages().allMatch(IncidentCondition::recovering);
    }

    private Stream<IncidentCondition> firing() {
        return incident.conditions().stream().filter(IncidentCondition::firing);
    }

    private Stream<IncidentCondition> pages() {
        ConditionLookup lookup = new ConditionLookup(plan, ErrorBarrier.NONE);
        return firing().filter(each -> each.severity().pages() && lookup.audience(each) == Audience.ON_CALL);
    }

    private boolean risksData() {
        Impact impact = incident.impact();
        return (impact != null && impact.service() == Impact.Service.DATA_AT_RISK)
                || firing().anyMatch(each -> LongerWaits.risksData(plan, each.condition()));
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
                || firing().filter(each -> each.condition().equals(Condition.MEMBER_DOWN.key()) && !each.recovering())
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
                        .anyMatch(each -> followsFromStore(each) && beganWith(store, each.since()));
    }

    /** A symptom that appears during the cluster's outage is as old as that. */
    private Instant startOf(IncidentCondition page) {
        Outage own = incident.outage();
        return own != null && isOfOutage(page) ? Instants.earlier(own.startedAt(), page.since()) : page.since();
    }

    private boolean isOfOutage(IncidentCondition page) {
        Outage own = incident.outage();
        return own != null
                && !page.since().isBefore(own.startedAt().minus(NOTICED_WITHIN))
                && (own.open() || own.endedWithin(Duration.ZERO, page.since()));
    }

    private static boolean beganWith(StoreOutage store, Instant start) {
        return !start.isBefore(store.startedAt().minus(NOTICED_WITHIN))
                && !start.isAfter(store.startedAt().plus(LATEST_START));
    }
}
