package io.quorumwatch.fleet;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.internal.time.Instants;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Merges the opinions on one cluster into its shared incident.
 *
 * <p>Any ready agent can open an incident. An agent that sees nothing wrong may merely have started late, so an open incident changes only
 * while some agent {@linkplain #accountsFor accounts for} it, and resolves only when no agent reports it or an outage any more.
 *
 * <p>When a split fleet heals, the older of two incidents survives, and both ids resolve together.
 */
final class IncidentRules {

    private IncidentRules() {}

    /** Returns the next state, or {@code current} if nothing changed. Earlier opinions win ties. */
    static @Nullable SharedIncident next(@Nullable SharedIncident current, Collection<Opinion> all, Instant now) {
        if (current != null && isOrphaned(current, all)) {
            return current;
        }
        List<Opinion> opinions = usable(current, all);
        Opinion best = null;
        Incident content = null;
        for (Opinion opinion : opinions) {
            Incident open = opinion.open();
            if (open != null && (content == null || exceeds(open, content))) {
                best = opinion;
                content = open;
            }
        }
        if (best == null || content == null) {
            return current == null || !current.open() || opinions.stream().anyMatch(Opinion::reportsOutage)
                    ? current
                    : resolve(current, conclusion(current, opinions.get(0)), Resolution.RECOVERED, now);
        }
        for (Opinion opinion : opinions) {
            content = including(content, opinion.open());
        }
        content = SharedOutage.continuing(current, content, now);
        if (current == null || !current.open()) {
            return new SharedIncident(
                    change(content, content, IncidentState.OPENED, after(current, now)),
                    0,
                    best.watch(),
                    best.verdicts(),
                    current == null ? List.of() : current.closed());
        }
        Incident before = current.incident();
        boolean same = essentials(before).equals(essentials(content));
        if (same && best.watch().equals(current.source()) && best.verdicts().equals(current.verdicts())) {
            return current;
        }
        return new SharedIncident(
                same ? before : change(before, content, IncidentState.CHANGED, after(current, now)),
                current.revision() + 1,
                best.watch(),
                best.verdicts(),
                current.closed());
    }

    /** Whether the incident is open and no agent can tell when it ends. An owner must then inherit its verdicts. */
    static boolean isOrphaned(SharedIncident current, Collection<Opinion> opinions) {
        return current.open() && usable(current, opinions).stream().noneMatch(opinion -> accountsFor(opinion, current));
    }

    /** Whether some agent accounts for the incident, and sees a fault as severe as the incident that is not just recovering. */
    static boolean isObserved(SharedIncident current, Collection<Opinion> opinions) {
        Severity severity = current.incident().severity();
        return usable(current, opinions).stream()
                .filter(opinion -> accountsFor(opinion, current))
                .flatMap(opinion -> Stream.ofNullable(opinion.open()))
                .flatMap(IncidentRules::firing)
                .anyMatch(each -> !each.recovering() && (each.severity().pages() || !severity.pages()));
    }

    /** Opens the incident, or adds its conditions to the open one unless that has an outage already. No agent accounts for the result. */
    static SharedIncident raise(@Nullable SharedIncident current, Incident page, Instant now) {
        Instant at = after(current, now);
        if (current == null || !current.open()) {
            return new SharedIncident(
                    change(page, SharedOutage.continuing(current, page, now), IncidentState.OPENED, at),
                    0,
                    "",
                    List.of(),
                    current == null ? List.of() : current.closed());
        }
        Incident before = current.incident();
        if (SharedOutage.openIn(before) != null && urgency(before).pages()) {
            return current;
        }
        Incident content = SharedOutage.continuing(current, including(page, before), now);
        return new SharedIncident(
                change(before, content, IncidentState.CHANGED, at),
                current.revision() + 1,
                "",
                current.verdicts(),
                current.closed());
    }

    static SharedIncident resolve(SharedIncident current, Incident content, Resolution reason, Instant now) {
        Instant at = after(current, now);
        Incident resolved = change(current.incident(), content, IncidentState.CHANGED, at)
                .withOutage(current.incident().outage())
                .resolvedAs(reason, at);
        return new SharedIncident(resolved, current.revision() + 1, current.source(), List.of(), current.closed())
                .withClosed(current.id());
    }

    /** Leaves out agents that are warming up or still report a resolved incident. The current source comes first. */
    private static List<Opinion> usable(@Nullable SharedIncident current, Collection<Opinion> opinions) {
        Stream<Opinion> ready = opinions.stream().filter(Opinion::ready);
        if (current == null) {
            return ready.toList();
        }
        return ready.filter(opinion -> {
                    Incident open = opinion.open();
                    return open == null || !(current.hasClosed(opinion.partOf()) || current.hasClosed(open.id()));
                })
                .sorted(Comparator.comparing(opinion -> !opinion.watch().equals(current.source())))
                .toList();
    }

    /** Whether the agent has all of the incident's conditions firing, or had them and could see them clear. */
    private static boolean accountsFor(Opinion opinion, SharedIncident current) {
        Incident open = opinion.open();
        boolean hadThem =
                opinion.watch().equals(current.source()) || current.version().equals(opinion.inherited());
        return (hadThem && !opinion.cutOff()) || (open != null && covers(open, current.incident()));
    }

    /** The source's own resolution has the final causes. */
    private static Incident conclusion(SharedIncident current, Opinion first) {
        Incident resolved = first.incident();
        return resolved != null && first.watch().equals(current.source()) ? resolved : current.incident();
    }

    /** Adds what fires only in the other incident, with its causes. It may concern another audience, which must be notified too. */
    private static Incident including(Incident content, @Nullable Incident other) {
        if (other == null) {
            return content;
        }
        Set<Topic> known = firing(content).map(IncidentCondition::topic).collect(Collectors.toSet());
        List<IncidentCondition> added =
                firing(other).filter(each -> !known.contains(each.topic())).toList();
        if (added.isEmpty()) {
            return content;
        }
        Map<Topic, IncidentCondition> conditions = new LinkedHashMap<>();
        Stream.concat(content.conditions().stream(), added.stream())
                .forEach(each -> conditions.put(each.topic(), each));
        Map<List<Object>, RankedCause> causes = new LinkedHashMap<>();
        Stream.concat(content.causes().stream(), added.stream().map(other::causeOf))
                .forEach(each -> causes.putIfAbsent(List.of(each.cause(), each.subjects()), each));
        return new Incident(
                content.watched(),
                content.id(),
                content.state(),
                content.at(),
                content.openedAt(),
                null,
                Collections.max(List.of(content.severity(), other.severity())),
                conditions.values().stream()
                        .sorted(Comparator.comparing(IncidentCondition::severity)
                                .reversed())
                        .toList(),
                List.copyOf(causes.values()),
                null,
                content.impact(),
                content.durations(),
                content.facts(),
                null,
                SharedOutage.openIn(content) != null ? content.outage() : other.outage(),
                situationsOfBoth(content, other, added));
    }

    /** Each agent's rows keep their order. An older agent has none, and then the causes stand in for all. */
    private static List<Situation> situationsOfBoth(Incident content, Incident other, List<IncidentCondition> added) {
        if (content.situations().isEmpty() || other.situations().isEmpty()) {
            return List.of();
        }
        return Stream.concat(content.situations().stream(), Situation.explaining(other, added).stream())
                .distinct()
                .toList();
    }

    private static boolean exceeds(Incident one, Incident other) {
        int difference = urgency(one).compareTo(urgency(other));
        return difference > 0 || (difference == 0 && covers(one, other) && !covers(other, one));
    }

    /** Conditions inside a maintenance window must not displace those that notify. */
    private static Severity urgency(Incident incident) {
        return incident.conditions().stream()
                .filter(IncidentCondition::unplanned)
                .map(IncidentCondition::severity)
                .max(Comparator.naturalOrder())
                .orElse(Severity.INFO);
    }

    /** Whether everything that fires in {@code other} fires at least as severely in {@code one}. */
    static boolean covers(@Nullable Incident one, Incident other) {
        Map<Topic, Severity> severities = new HashMap<>();
        if (one != null) {
            firing(one).forEach(each -> severities.put(each.topic(), each.severity()));
        }
        return firing(other)
                .allMatch(each ->
                        severities.getOrDefault(each.topic(), Severity.INFO).compareTo(each.severity()) >= 0);
    }

    private static Stream<IncidentCondition> firing(Incident incident) {
        return incident.conditions().stream().filter(IncidentCondition::firing);
    }

    /** What warrants a notification. Times and evidence values differ between agents that see the same fault. */
    private static List<Object> essentials(Incident incident) {
        return List.of(
                incident.severity(),
                Optional.ofNullable(incident.impact()),
                Optional.ofNullable(Outage.of(incident)),
                IncidentFact.essentials(incident.facts()),
                firing(incident)
                        .map(each -> Arrays.asList(
                                each.topic(), each.severity(), each.heldBackBy(), each.flapping(), each.recovering()))
                        .collect(Collectors.toSet()),
                incident.causes().stream()
                        .map(each -> List.of(
                                each.cause(), each.likelihood(), each.subjects(), each.recovered(), each.next()))
                        .toList(),
                incident.situations().stream()
                        .map(each -> List.of(each.row(), each.subjects(), each.next()))
                        .toList());
    }

    static Incident change(Incident identity, Incident content, IncidentState state, Instant at) {
        return new Incident(
                identity.watched(),
                identity.id(),
                state,
                at,
                identity.openedAt(),
                null,
                content.severity(),
                content.conditions(),
                content.causes(),
                null,
                content.impact(),
                content.durations(),
                content.facts(),
                null,
                content.outage(),
                content.situations());
    }

    /** Times identify changes, so they must survive JSON and increase even if the agents' clocks differ. */
    private static Instant after(@Nullable SharedIncident current, Instant now) {
        return (current == null
                        ? now
                        : Instants.later(now, current.incident().at().plusMillis(1)))
                .truncatedTo(ChronoUnit.MILLIS);
    }
}
