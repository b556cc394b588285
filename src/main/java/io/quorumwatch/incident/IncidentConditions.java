package io.quorumwatch.incident;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.health.HealthPolicy;
import io.quorumwatch.incident.diagnosis.PlannedWork;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The conditions of a cluster's open incident. Decides when each stops firing. */
final class IncidentConditions {

    static final int MAX_CONDITIONS = 1000;

    private static final Comparator<IncidentCondition> MOST_SEVERE_FIRST = Comparator.comparing(
                    IncidentCondition::severity)
            .reversed()
            // The specific conditions say more than the one that every outage has.
            .thenComparing(condition -> condition.condition().equals(Condition.CLUSTER_NOT_READY.key()))
            .thenComparing(IncidentCondition::since)
            .thenComparing(IncidentCondition::condition)
            .thenComparing(condition -> String.valueOf(condition.subject()));

    /** With these reasons, a condition is unknown because of a fault that has a condition of its own. */
    private static final Set<String> SUPERSEDED = Set.of(
            UnknownReason.MEMBER_UNSEEN.word(), UnknownReason.BOOTING.word(), UnknownReason.NO_SINGLE_LEADER.word());

    private static final Set<Service.Reason> UNDECIDED =
            EnumSet.of(Service.Reason.UNCONFIRMED, Service.Reason.NOT_SCRAPED, Service.Reason.STALE);

    private final CaseFile file;
    private final Map<Topic, ConditionState> states = new TreeMap<>();
    private final FlapHistory history = new FlapHistory();
    private Predicate<String> enabled = key -> true;
    private Severity highest = Severity.WARNING;

    /** The condition of the present or latest outage, which the {@link OutageTracker} decides. */
    private @Nullable IncidentCondition outage;

    /** Until then, a restored condition may have no verdict yet. */
    private Instant warmUpEnd = Instant.MIN;

    IncidentConditions(CaseFile file) {
        this.file = file;
    }

    void restore(Incident incident, Instant now) {
        if (incident.resolved()) {
            history.restore(incident);
            return;
        }
        warmUpEnd = now.plus(Interruption.warmUp(file.plan()));
        for (IncidentCondition condition : incident.conditions()) {
            if (condition.condition().equals(Outage.CONDITION)) {
                outage = condition;
            } else {
                states.put(condition.topic(), ConditionState.restore(incident.watched(), condition, now));
            }
            highest = Collections.max(List.of(highest, condition.severity()));
        }
    }

    /** Sets the conditions for which a verdict can still be expected. */
    void retain(Set<String> keys) {
        enabled = keys::contains;
    }

    /** Applies the firing verdicts, and clears the other conditions whose recovery is proven. */
    void update(List<Verdict> firing, @Nullable IncidentCondition firingOutage, boolean ready, Instant now) {
        if (firingOutage != null) {
            outage = firingOutage;
            highest = Collections.max(List.of(highest, outage.severity()));
        } else if (outage != null) {
            outage = outage.calmed();
        }
        Duration flapPeriod = file.plan().periods().flapPeriod();
        history.expire(flapPeriod, now);
        // One member shows a relapse before the others are scraped. Its symptom must not page ahead of the outage.
        Duration confirmation =
                outage != null && !outage.firing() ? file.plan().periods().tellsAfter() : Duration.ZERO;
        boolean outagePages = firingOutage != null && firingOutage.severity().pages();
        Set<Topic> active = new HashSet<>();
        for (Verdict reported : firing) {
            Verdict verdict = awaitsService(reported, now) ? reported.withSeverity(Severity.WARNING) : reported;
            boolean returned = history.fired(verdict.topic());

            ConditionState state =
                    states.computeIfAbsent(verdict.topic(), topic -> new ConditionState(verdict, returned, now));
            boolean disproven = (ready && isDisprovenByService(verdict))
                    || (!outagePages && state.trackQuietSinceOutage(verdict, file.state(), now));
            state.trackRecovery(verdict, confirmation, disproven, now);
            state.fire(verdict, returned, flapPeriod, now);
            if (outagePages) {
                state.accompanyOutage(now);
            }
            active.add(verdict.topic());
            highest = Collections.max(List.of(highest, verdict.severity()));
        }

        PlannedWork windows = PlannedWork.at(file, now);
        for (ConditionState state : states.values()) {
            if (state.firing() && !active.contains(state.topic())) {
                state.deactivate(now);
                // A page that ended just before the outage's own would announce a recovery that has not happened.
                boolean needed = !ready
                        && !outagePages
                        && (firing.isEmpty() || state.severity().pages());
                if (!needed
                        && !(state.isUnstable(flapPeriod, now) && isConfigured(state.topic()))
                        && !isUnproven(state.topic(), !firing.isEmpty() || firingOutage != null, now)) {
                    clear(state);
                }
            }
            if (state.firing()) {
                state.classify(windows);
            }
        }
        if (ready) {
            history.confirm(now);
        }
        evict();
    }

    /**
     * A partition pages as an outage if clients fail, and by itself if they do not. After a gap in the scrapes, its page waits until that
     * is known. If it stays unknown, the cluster pages as unseen.
     */
    private boolean awaitsService(Verdict verdict, Instant now) {
        if (outage != null || !isNewPartitionPage(verdict)) {
            return false;
        }
        ClusterState cluster = file.state();
        boolean undecided = UNDECIDED.contains(cluster.service(now).reason())
                && !cluster.timeline().isDown();
        return undecided || !verdict.firing() || verdict.recovering();
    }

    private boolean isNewPartitionPage(Verdict verdict) {
        ConditionState known = states.get(verdict.topic());
        boolean paging = known != null && known.firing() && known.severity().pages();
        return !paging
                && Condition.PARTITION.isOf(verdict)
                && verdict.severity().pages();
    }

    /** A lagging agent may never get to clear the lost links and quorum of an outage. The return of service shows their recovery. */
    private boolean isDisprovenByService(Verdict verdict) {
        return outage != null
                && !verdict.firing()
                && verdict.severity().pages()
                && (verdict.concern() == Concern.BOND || HealthPolicy.explainsService(verdict.condition()));
    }

    private boolean isUnproven(Topic topic, boolean othersFire, Instant now) {
        Verdict latest = file.verdicts().of(topic.condition(), topic.subject());
        if (latest == null) {
            return now.isBefore(warmUpEnd)
                    && !now.plus(Interruption.warmUp(file.plan())).isBefore(warmUpEnd)
                    && isEvaluated(topic);
        }
        return switch (latest.state()) {
            case PENDING -> true;
            case UNKNOWN -> !othersFire || !SUPERSEDED.contains(latest.reason());
            // A verdict that still fires here has dropped to info.
            case OK, FIRING -> false;
        };
    }

    private boolean isEvaluated(Topic topic) {
        return enabled.test(topic.condition()) && isConfigured(topic);
    }

    private boolean isConfigured(Topic topic) {
        return topic.subject() == null || file.plan().knows(topic.subject());
    }

    private void clear(ConditionState state) {
        Verdict latest =
                file.verdicts().of(state.topic().condition(), state.topic().subject());
        if (!state.planned() && (latest == null || latest.state() != VerdictState.UNKNOWN)) {
            history.cleared(state.topic());
        }
        state.clear();
    }

    /** Members come and go during a long incident. Cleared conditions are dropped first, oldest first. */
    private void evict() {
        while (states.size() + (outage == null ? 0 : 1) > MAX_CONDITIONS) {
            Comparator<ConditionState> order = Comparator.comparing(ConditionState::firing)
                    .thenComparing(state -> state.firing() && state.severity().pages())
                    .thenComparing(ConditionState::since);
            states.remove(Collections.min(states.values(), order).topic());
        }
    }

    /**
     * Whether the verdict begins to page for a partition, or pages again within its recovery period after an outage. A warning does that too,
     * if its condition has kept the severity of an earlier page.
     */
    boolean mayPrecedeOutage(Verdict verdict) {
        if (!verdict.firing() || verdict.recovering()) {
            return false;
        }
        ConditionState known = states.get(verdict.topic());
        return isNewPartitionPage(verdict)
                || (outage != null
                        && known != null
                        && known.isRecovering()
                        && !known.isCoveredByOutage()
                        && (verdict.severity().pages() || known.severity().pages()));
    }

    /** Returns the verdict; if it has become unknown, as it was while it fired. */
    Verdict asFired(Verdict verdict) {
        ConditionState known = verdict.state() == VerdictState.UNKNOWN ? states.get(verdict.topic()) : null;
        if (known == null) {
            return verdict;
        }
        return new Verdict(
                verdict.watched(),
                verdict.concern(),
                verdict.condition(),
                verdict.subject(),
                VerdictState.FIRING,
                verdict.previous(),
                verdict.severity(),
                verdict.at(),
                known.since(),
                verdict.condition(),
                verdict.evidence());
    }

    /** Returns the highest severity that is firing, or null if nothing is. */
    @Nullable
    Severity severity() {
        return Stream.concat(
                        Stream.ofNullable(outage)
                                .filter(IncidentCondition::firing)
                                .map(IncidentCondition::severity),
                        states.values().stream().filter(ConditionState::firing).map(ConditionState::severity))
                .max(Comparator.naturalOrder())
                .orElse(null);
    }

    /** Returns the highest severity since the incident opened. */
    Severity highestSeverity() {
        return highest;
    }

    /** Whether a condition keeps firing although its verdict does not, so that time alone can clear it. */
    boolean awaitsRecovery() {
        return states.values().stream().anyMatch(state -> state.firing() && (!state.active() || state.isReturning()));
    }

    List<IncidentCondition> published() {
        ConditionState universe = states.get(new Topic(Condition.UNIVERSE_INCIDENT.key(), null));
        boolean universePages = universe != null
                && universe.firing()
                && !universe.planned()
                && universe.severity().pages();
        return Stream.concat(
                        Stream.ofNullable(outage),
                        states.values().stream()
                                .map(state -> state.published(universePages && isCoveredByUniverse(state))))
                .sorted(MOST_SEVERE_FIRST)
                .toList();
    }

    /** One page for the universe replaces on-call's pages, but not an outage, anything more severe or anything for other audiences. */
    private boolean isCoveredByUniverse(ConditionState state) {
        ConditionSpec spec = file.plan().condition(state.topic().condition());
        return state.firing()
                && state.severity() == Severity.PAGE
                && spec != null
                && spec != Condition.UNIVERSE_INCIDENT
                && spec.audience() == Audience.ON_CALL;
    }

    /** Forgets the conditions of a resolved incident, but not when they recovered. */
    void reset() {
        states.clear();
        outage = null;
        highest = Severity.WARNING;
    }
}
