package io.quorumwatch.web;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.history.MemberEvent;
import io.quorumwatch.history.RecordView;
import io.quorumwatch.history.RecordView.Outage;
import io.quorumwatch.history.RecordView.Period;
import io.quorumwatch.incident.activity.IncidentEvent;
import io.quorumwatch.internal.time.Instants;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** What happened during an incident: its part of the cluster's record, its messages, and who acknowledged it. */
final class IncidentTimeline {

    private record Entry(Instant at, String kind, JsonObject fields) {}

    private final List<Entry> entries = new ArrayList<>();
    private final Incident incident;
    private final RecordView record;
    private final Instant end;

    private IncidentTimeline(Incident incident, RecordView record) {
        this.incident = incident;
        this.record = record;
        end = Objects.requireNonNullElse(incident.resolvedAt(), Instant.MAX);
    }

    /** The entries, oldest first. */
    static List<JsonObject> of(
            Incident incident, RecordView record, List<IncidentEvent> activity, Duration scrapeInterval) {
        return new IncidentTimeline(incident, record).build(record.eventsBesideOutages(scrapeInterval), activity);
    }

    private List<JsonObject> build(List<MemberEvent> events, List<IncidentEvent> activity) {
        Instant firstSymptom = record.recordedStartOf(incident);
        List<Outage> outages = record.outagesOf(incident);
        Instant start = outages.isEmpty()
                ? firstSymptom
                : Instants.earlier(firstSymptom, outages.get(0).from());
        addMembers(events, start);
        outages.forEach(this::add);
        addUnseen(start);
        add(incident.openedAt(), "incident-opened", new JsonObject());
        if (incident.resolved()) {
            Resolution resolution = Objects.requireNonNullElse(incident.resolution(), Resolution.RECOVERED);
            add(end, "incident-resolved", JsonObject.of("detail", resolution.word()));
        }
        for (IncidentEvent event : activity) {
            if (!event.kind().equals(IncidentEvent.ENDED)) {
                add(event.at(), event.kind(), DeliveryJson.fields(event));
            }
        }
        return entries.stream()
                .sorted(Comparator.comparing(Entry::at))
                .map(entry -> JsonObject.of("at", JsonForm.time(entry.at()), "kind", entry.kind())
                        .mergeIn(entry.fields()))
                .toList();
    }

    /** Includes the earlier stop of a member that the incident is about. */
    private void addMembers(List<MemberEvent> events, Instant start) {
        Map<String, MemberEvent> before = new HashMap<>();
        for (MemberEvent event : events) {
            if (event.at().isBefore(start)) {
                before.put(event.member(), event);
            } else if (!event.at().isAfter(end)) {
                add(event);
            }
        }
        before.values().stream()
                .filter(event -> event.kind().isAbsence()
                        && incident.conditions().stream()
                                .anyMatch(each -> event.member().equals(each.subject())))
                .forEach(this::add);
    }

    private void add(MemberEvent event) {
        String kind = switch (event.kind()) {
            case STOPPED -> "member-stopped";
            case UNREACHABLE -> "member-unreachable";
            case RETURNED -> "member-returned";
            case RESTARTED -> "member-restarted";
            case ELECTED -> "leader-changed";
        };
        add(event.at(), kind, JsonObject.of("subject", event.member()));
    }

    private void add(Outage outage) {
        Instant servingAt = outage.servingAt();
        JsonObject fields = HistoryRoutes.json(outage);
        if (servingAt == null && incident.resolved()) {
            // The cluster was removed, so nobody saw the end.
            fields.put("ongoing", false).put("lower_bound", true);
        }
        add(outage.from(), "down", fields);
        if (servingAt != null) {
            add(
                    servingAt,
                    "serving",
                    JsonObject.of(
                            "down_seconds",
                            HistoryRoutes.seconds(outage.uptime().down()),
                            "lower_bound",
                            outage.lowerBound()));
        }
    }

    private void addUnseen(Instant start) {
        for (Period period : record.periods()) {
            Duration length = Duration.between(period.from(), period.until());
            if (period.state() == RecordView.State.UNSEEN
                    && length.toMillis() >= Durations.MIN_UNSEEN_MS
                    && period.until().isAfter(start)
                    && period.from().isBefore(end)) {
                add(
                        period.from(),
                        "unseen",
                        JsonObject.of(
                                "until",
                                JsonForm.time(period.until()),
                                "unseen_seconds",
                                HistoryRoutes.seconds(length)));
            }
        }
    }

    private void add(Instant at, String kind, JsonObject fields) {
        entries.add(new Entry(at, kind, fields));
    }
}
