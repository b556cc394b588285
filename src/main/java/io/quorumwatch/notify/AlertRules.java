package io.quorumwatch.notify;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.HeldBackBy;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.config.ClusterConfig;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Derives a receiver's alert from an incident: routes it, and reduces it to the conditions that the receiver should know. Pure.
 *
 * @param outageApart whether the incident's outage has an alert of its own at this receiver
 * @param openOutage that alert, if it is open. A window does not end it, so it still reports on-call's conditions
 */
public record AlertRules(
        Receiver receiver,
        Incident incident,
        ClusterContext context,
        boolean outageApart,
        @Nullable Alert openOutage) {

    private static final Comparator<IncidentCondition> MOST_SEVERE_FIRST =
            Comparator.comparing(IncidentCondition::severity).reversed();

    /**
     * Returns the alert that the receiver should have, or null if it needs none.
     *
     * @param open the alert that is open so far
     */
    @Nullable
    Alert next(Channel channel, @Nullable Alert open) {
        if (open == null && !opens(channel)) {
            return null;
        }
        Alert previous = open != null ? open : Alert.assumed(context, channel, incident, incident.at());
        if (channel.equals(Channel.INCIDENT)) {
            return incident.resolved() ? previous.resolve(incident) : firing(previous, incident, open == null);
        }
        List<IncidentCondition> conditions = reported(channel, open);
        if (!conditions.isEmpty()) {
            Severity severity = conditions.get(0).severity();
            if (open != null && channel.outage() && open.severity().compareTo(severity) > 0) {
                // A fall in severity would be a new alert for Alertmanager, and notify again.
                severity = open.severity();
            }
            Alert next = firing(previous, content(severity, conditions), open == null);
            return channel.outage()
                    ? next.withReasons(
                            PageReasons.NONE.triggered(null, List.of()).addingRisks(risksOfOutagePage()))
                    : next;
        }
        if (incident.resolved()) {
            Resolution resolution = resolution();
            boolean same = incident.id().equals(previous.content().id());
            return same
                    ? previous.resolve(
                            content(previous.severity(), previous.content().conditions())
                                    .withCauses(incident.causes())
                                    .resolvedAs(resolution, incident.at()))
                    : previous.resolve(
                            incident.at(), resolution, previous.content().causes());
        }
        // An incident that stays open without any firing condition is waiting for evidence of recovery.
        return channel.outage() || incident.conditions().stream().anyMatch(IncidentCondition::firing)
                ? previous.resolve(incident.at(), null, previous.content().causes())
                : previous;
    }

    /** Only the agent's own incident ends without a resolution on purpose. */
    private @Nullable Resolution resolution() {
        return incident.watched().equals(ClusterConfig.AGENT)
                ? incident.resolution()
                : Objects.requireNonNullElse(incident.resolution(), Resolution.RECOVERED);
    }

    /** Returns the alert that another agent has opened with this severity, as far as the incident shows it. */
    public Alert adopt(Channel channel, Severity severity, Instant firedAt) {
        List<IncidentCondition> conditions = incident.conditions().stream()
                .filter(each -> channel.includes(context.conditions().audience(each)))
                .map(each -> atMost(severity, each))
                .sorted(MOST_SEVERE_FIRST)
                .toList();
        return Alert.assumed(context, channel, content(severity, conditions), firedAt);
    }

    /** Routing applies only here: an open alert is followed to its end, whatever a reload changes. */
    private boolean opens(Channel channel) {
        return Stream.of(Audience.values())
                .filter(channel::includes)
                .anyMatch(each -> receiver.routes(incident.watched(), context.allLabels(), each)
                        && !reported(new Channel(each, channel.outage()), null).isEmpty());
    }

    private List<IncidentCondition> reported(Channel channel, @Nullable Alert open) {
        if (channel.outage() && !reportsOutage(open)) {
            return List.of();
        }
        Predicate<IncidentCondition> leftToOutage = channel.equals(Channel.ON_CALL) ? belongsToOutage() : each -> false;
        List<IncidentCondition> conditions = new ArrayList<>();
        for (IncidentCondition each : incident.conditions()) {
            if (!each.firing() || !channel.includes(context.conditions().audience(each))) {
                continue;
            }
            if (leftToOutage.test(each) && (open == null || !open.severity().pages() || !reports(open, each))) {
                continue;
            }
            if (each.heldBackBy() == HeldBackBy.UNIVERSE_INCIDENT) {
                conditions.add(atMost(Severity.WARNING, each));
            } else if (each.unplanned() && !leftToOutage.test(each)) {
                conditions.add(each);
            } else if (open != null && continues(open, each)) {
                conditions.add(atMost(open.severity(), each));
            }
        }
        conditions.removeIf(each -> each.severity().compareTo(receiver.minSeverity()) < 0);
        conditions.sort(MOST_SEVERE_FIRST);
        return conditions;
    }

    private boolean reportsOutage(@Nullable Alert open) {
        return outageApart
                && Outages.pages(incident)
                && (open != null
                        || Objects.requireNonNull(Outages.conditionOf(incident)).unplanned());
    }

    /**
     * The outage alert stands for all of on-call's conditions but a {@linkplain DataRisks new risk to data}, and for those that are ending
     * after it. They only keep an earlier page open.
     */
    private Predicate<IncidentCondition> belongsToOutage() {
        if (reportsOutage(openOutage)) {
            Set<String> newRisks = DataRisks.beyond(risksOfOutagePage(), incident, context.conditions());
            return each -> !newRisks.contains(each.condition());
        }
        return each -> outageApart && ((each.recovering() && each.severity().pages()) || Outages.isOutage(each));
    }

    private Set<String> risksOfOutagePage() {
        return DataRisks.ofOutagePage(incident, openOutage, context.conditions());
    }

    /** A maintenance window neither ends nor escalates an open alert. An outage may show as another condition meanwhile. */
    private static boolean continues(Alert open, IncidentCondition planned) {
        return (open.severity().pages() && planned.severity().pages()) || reports(open, planned);
    }

    static boolean reports(Alert open, IncidentCondition condition) {
        return open.content().conditions().stream()
                .anyMatch(each -> each.topic().equals(condition.topic()));
    }

    private Alert firing(Alert previous, Incident content, boolean first) {
        // A cluster that is being removed has lost its labels, and its alert must keep them.
        Map<String, String> labels = context.conditions().plan() == null ? previous.labels() : context.labels();
        Alert next = previous.reporting(content, labels);
        return next.withNews(receiver.newsRule().statements(first ? null : previous, next, incident, context));
    }

    static boolean hasNewSymptom(Incident before, Incident after) {
        return !symptoms(before).containsAll(symptoms(after));
    }

    private static Set<Object> symptoms(Incident content) {
        return content.conditions().stream()
                .filter(IncidentCondition::unplanned)
                .map(each -> List.of(each.topic(), each.severity(), each.flapping()))
                .collect(Collectors.toSet());
    }

    private Incident content(Severity severity, List<IncidentCondition> conditions) {
        List<RankedCause> causes = incident.causes().stream()
                .filter(cause -> conditions.stream()
                        .anyMatch(each -> cause.equals(incident.causeOf(each))
                                || (!cause.alternative() && cause.explains().contains(each.condition()))))
                .toList();
        return new Incident(
                incident.watched(),
                incident.id(),
                IncidentState.CHANGED,
                incident.at(),
                incident.openedAt(),
                null,
                severity,
                conditions,
                causes.isEmpty() ? incident.causes() : causes,
                null,
                incident.impact(),
                incident.durations(),
                incident.facts(),
                null,
                incident.outage(),
                Situation.explaining(incident, conditions));
    }

    private static IncidentCondition atMost(Severity limit, IncidentCondition condition) {
        return condition.severity().compareTo(limit) <= 0
                ? condition
                : new IncidentCondition(
                        condition.condition(),
                        condition.subject(),
                        limit,
                        condition.since(),
                        condition.firing(),
                        condition.heldBackBy(),
                        condition.flapping(),
                        condition.recovering());
    }
}
