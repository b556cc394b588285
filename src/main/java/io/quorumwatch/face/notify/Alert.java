package io.quorumwatch.face.notify;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.HeldBackBy;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * An alert as Alertmanager knows them. There is one for each audience that an incident concerns: who renews tickets is not who is on call.
 *
 * @param labels what makes it the same alert, whichever agent tells of it: {@code alertname}, {@code watched}, {@code severity},
 *     {@code audience} and the cluster's own labels
 * @param annotations what a person reads
 * @param startsAt when the incident opened
 */
record Alert(SortedMap<String, String> labels, SortedMap<String, String> annotations, Instant startsAt) {

    /** The alerts of all that fires at present and is more than declared work; none when nothing does. */
    static List<Alert> of(Incident incident, ClusterContext context) {
        Map<Audience, List<IncidentCondition>> byAudience = new EnumMap<>(Audience.class);
        notifiable(incident)
                .forEach(each -> byAudience
                        .computeIfAbsent(context.conditions().audience(each), audience -> new ArrayList<>())
                        .add(each));
        List<Alert> alerts = new ArrayList<>();
        byAudience.forEach((audience, conditions) -> alerts.add(of(incident, audience, conditions, context)));
        return alerts;
    }

    /** One alert for all audiences. For a resolved incident it describes the conditions that had fired. */
    static Alert combined(Incident incident, ClusterContext context) {
        List<IncidentCondition> conditions = incident.resolved() ? incident.conditions() : notifiable(incident);
        if (conditions.isEmpty()) {
            return new Alert(
                    new TreeMap<>(), new TreeMap<>(Map.of("summary", incident.watched())), incident.openedAt());
        }
        return of(incident, context.conditions().audience(conditions.get(0)), conditions, context);
    }

    /** The conditions that fire outside maintenance, most severe first. */
    static List<IncidentCondition> notifiable(Incident incident) {
        return incident.conditions().stream()
                .filter(IncidentCondition::unplanned)
                .sorted(Comparator.comparing(Alert::severity).reversed())
                .toList();
    }

    /** One whose page is held back is spoken for by the page of its universe. */
    static Severity severity(IncidentCondition condition) {
        boolean quiet = condition.heldBackBy() == HeldBackBy.UNIVERSE_INCIDENT;
        return quiet ? Severity.WARNING : condition.severity();
    }

    /** Describes only the audience's own conditions, of which the first is the most severe. */
    private static Alert of(
            Incident incident, Audience audience, List<IncidentCondition> conditions, ClusterContext context) {
        IncidentCondition first = conditions.get(0);
        SortedMap<String, String> labels = new TreeMap<>(context.labels());
        labels.put("alertname", Notifier.ALERT_NAME);
        labels.put("watched", incident.watched());
        labels.put("severity", severity(first).word());
        labels.put("audience", audience.word());
        if (first.condition().equals(HeldBackBy.UNIVERSE_INCIDENT.word())) {
            labels.put("scope", "universe");
        }
        RankedCause cause = incident.causeOf(first);
        SortedMap<String, String> annotations = new TreeMap<>();
        annotations.put(
                "summary",
                incident.watched() + ": "
                        + conditions.stream().map(context.conditions()::summary).collect(Collectors.joining("; ")));
        annotations.put("description", context.conditions().description(first));
        annotations.put("cause", cause(cause));
        annotations.put("evidence", String.join("; ", cause.supporting()));
        annotations.put("next", cause.next());
        annotations.put("incident", incident.id());
        annotations.putAll(context.links(incident, first));
        annotations.values().removeIf(String::isEmpty);
        return new Alert(labels, annotations, incident.openedAt());
    }

    private static String cause(RankedCause cause) {
        String about = cause.subjects().isEmpty() ? "" : " on " + String.join(", ", cause.subjects());
        return cause.cause() + about + " (" + cause.likelihood().word().replace('_', ' ') + ")";
    }

    /**
     * As Alertmanager takes it.
     *
     * @param endsAt when it was over, or when it will be taken for that unless it is told of again
     */
    SortedMap<String, Object> json(Instant endsAt) {
        SortedMap<String, Object> json = new TreeMap<>();
        json.put("labels", labels);
        json.put("annotations", annotations);
        json.put("startsAt", String.valueOf(JsonForm.time(startsAt)));
        json.put("endsAt", String.valueOf(JsonForm.time(endsAt)));
        String link = annotations.get(ClusterContext.INCIDENT_URL);
        if (link != null) {
            json.put("generatorURL", link);
        }
        return json;
    }
}
