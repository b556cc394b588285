package io.quorumwatch.notify;

import io.quorumwatch.bus.HeldBackBy;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.incident.summary.Message;
import io.quorumwatch.incident.summary.MessageComposer;
import io.quorumwatch.incident.summary.ThresholdText;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The identity and the readable fields of an alert, which all message formats share. */
public final class AlertText {

    /** The {@code alertname} of every alert sent to Alertmanager. */
    public static final String ALERT_NAME = "QuorumwatchIncident";

    /** With the longest names, this keeps a key within PagerDuty's 255 characters. */
    private static final int MAX_LABELS_IN_KEY = 80;

    private static final int MAX_KEY_BYTES = 255;

    public static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("HH:mm:ss 'UTC'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private AlertText() {}

    /** Has no incident id, so that agents can agree on it even when they cannot reach each other. */
    public static String dedupKey(Alert alert) {
        Channel channel = alert.channel();
        Instant start = alert.start();
        String key = "quorumwatch/" + alert.alias() + installation(alert)
                + (channel.equals(Channel.INCIDENT) || channel.equals(Channel.ON_CALL) ? "" : "/" + channel.key())
                + (start == null ? "" : "/" + start.getEpochSecond());
        String reason = alert.reasons().key();
        if (reason == null) {
            return key;
        }
        String whole = key + "/" + reason;
        return whole.getBytes(StandardCharsets.UTF_8).length <= MAX_KEY_BYTES
                ? whole
                : key + "/" + Signature.fingerprint(reason);
    }

    /** Returns the part of the deduplication key that tells sites apart, such as {@code /env=prod,site=eu}; empty without any label. */
    public static String installation(Alert alert) {
        String text = siteLabels(alert);
        return text.isEmpty() ? "" : "/" + (text.length() > MAX_LABELS_IN_KEY ? Signature.fingerprint(text) : text);
    }

    private static String siteLabels(Alert alert) {
        SortedMap<String, String> labels = new TreeMap<>(alert.shared().installation());
        labels.putAll(Objects.requireNonNullElse(alert.keyLabels(), Map.of()));
        return labels.entrySet().stream()
                .map(label -> label.getKey() + "=" + URLEncoder.encode(label.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining(","));
    }

    /** The labels by which Alertmanager identifies it. */
    public static SortedMap<String, String> labels(Alert alert) {
        SortedMap<String, String> labels = alert.allLabels();
        labels.put("alertname", ALERT_NAME);
        labels.put("watched", alert.cluster().equals(ClusterConfig.AGENT) ? ClusterConfig.AGENT : alert.alias());
        labels.put("severity", alert.shared().severity(alert.severity().word()));
        labels.put("audience", Objects.requireNonNull(alert.audience()).word());
        IncidentCondition first = first(alert);
        Instant outageStart = alert.outage() ? alert.start() : null;
        if (outageStart != null) {
            labels.put(
                    "outage_start", outageStart.truncatedTo(ChronoUnit.SECONDS).toString());
        }
        Instant start = alert.start();
        if (start != null && alert.keyLabels() != null) {
            String site = siteLabels(alert);
            labels.put("page_id", start.getEpochSecond() + (site.isEmpty() ? "" : "-" + Signature.fingerprint(site)));
        }
        Instant faultStart = alert.faultStart();
        if (faultStart != null) {
            labels.put("fault_start", faultStart.toString());
        }
        if (!dataRisk(alert).isEmpty()) {
            labels.put("data_risk", dataRisk(alert));
        }
        // A user's label of this name would keep every page from the pager.
        labels.compute("caused_by", (name, own) -> alert.reasons().causedBy());
        if (alert.episodeLabel()) {
            labels.put("alert_episode", episode(alert));
        }
        if (alert.outage()) {
            labels.put("outage", "true");
        } else if (first != null && first.condition().equals(HeldBackBy.UNIVERSE_INCIDENT.word())) {
            labels.put("scope", "universe");
        }
        return labels;
    }

    /**
     * A silence matches every alert that has its labels, whatever other labels that alert has. This one is on every alert, and differs
     * wherever {@code outage}, {@code outage_start}, {@code fault_start} or {@code data_risk} does, so a silence covers no worse alert that follows.
     */
    private static String episode(Alert alert) {
        Instant outageStart = alert.outage() ? alert.start() : null;
        Instant faultStart = alert.faultStart();
        return (alert.outage() ? "outage" : "fault")
                + (outageStart == null ? "" : "-" + outageStart.getEpochSecond())
                + (faultStart == null ? "" : "-worse-" + faultStart.getEpochSecond())
                + (dataRisk(alert).isEmpty() ? "" : "-" + dataRisk(alert));
    }

    /** A route that groups by this wakes a person who has acknowledged the earlier page. An outage's alert has a group of its own. */
    private static String dataRisk(Alert alert) {
        return alert.outage() ? "" : String.join(",", alert.reasons().risks());
    }

    public static SortedMap<String, String> annotations(Alert alert, ClusterContext context) {
        Incident content = alert.content();
        SortedMap<String, String> annotations = context.conditions()
                .summarize(
                        content,
                        summary -> annotations(alert, context, summary),
                        () -> new TreeMap<>(Map.of("summary", minimalSummary(content), "incident", content.id())));
        Message message = message(alert, context);
        annotations.put("title", UndeliveredPages.title(alert.reasons().title(message.title()), context.endedAt()));
        annotations.put("facts", message.factText());
        annotations.put("step", message.step());
        annotations.put("details", message.details());
        annotations.values().removeIf(String::isEmpty);
        return annotations;
    }

    /** Returns what a person reads. An update leaves out what its reader already has. */
    public static Message message(Alert alert, ClusterContext context) {
        Incident content = alert.content();
        Message note = MissedAlerts.message(content);
        if (note != null) {
            return note;
        }
        return context.conditions()
                .summarize(
                        content,
                        summary -> withReasonToWake(
                                context.others()
                                        .addTo(message(summary, status(alert, context), context.previous()), alert),
                                alert),
                        () -> new Message(
                                content.watched()
                                        + (content.resolved() ? ": this alert has ended" : " has an incident"),
                                List.of(minimalSummary(content)),
                                "",
                                ""));
    }

    private static Message message(IncidentSummary summary, String note, @Nullable Incident previous) {
        MessageComposer composer = new MessageComposer(summary);
        Message message = previous == null
                ? composer.compose(note)
                : composer.composeUpdate(note, previous, !thread(previous).equals(thread(summary.incident())));
        return ThresholdText.addTo(message, summary, previous);
    }

    /** A page that leaves its fold could be mistaken for a duplicate of its cause's. */
    private static Message withReasonToWake(Message message, Alert alert) {
        String reason = alert.news().subjectOf(Statement.LEFT_FOLD);
        return reason == null
                ? message
                : new Message(reason + ": " + message.title(), message.facts(), message.step(), message.details());
    }

    /** Identifies the messages that belong together. Each outage, and each escalation of one, starts a new thread. */
    public static String thread(Incident incident) {
        Outage outage = incident.outage();
        return incident.id() + (outage == null ? "" : " " + outage.alertStart());
    }

    public static String summary(Incident incident, ClusterContext context) {
        return context.conditions().summarize(incident, IncidentSummary::text, () -> minimalSummary(incident));
    }

    /** Replaces a summary that throws, and therefore uses nothing but the names in the incident. */
    private static String minimalSummary(Incident incident) {
        if (incident.resolved()) {
            return "This alert for " + incident.watched() + " has ended.";
        }
        String conditions = incident.conditions().stream()
                .filter(IncidentCondition::firing)
                .map(IncidentCondition::condition)
                .distinct()
                .collect(Collectors.joining(", "));
        return incident.watched() + " has an incident" + (conditions.isEmpty() ? "" : ": " + conditions)
                + ". An internal error of the agent prevents a full description.";
    }

    private static SortedMap<String, String> annotations(Alert alert, ClusterContext context, IncidentSummary summary) {
        Incident content = alert.content();
        IncidentCondition first = first(alert);
        RankedCause cause = CauseStatements.notified(content).get(0);
        SortedMap<String, String> annotations = new TreeMap<>(context.links(content, first));
        annotations.put("summary", summary.text());
        annotations.put("symptoms", summary.otherSymptoms());
        annotations.put(
                "conditions",
                content.conditions().stream()
                        .map(IncidentCondition::condition)
                        .distinct()
                        .collect(Collectors.joining(", ")));
        summary.symptoms().stream()
                .findFirst()
                .ifPresent(worst ->
                        annotations.put("description", context.conditions().description(worst)));
        annotations.put("cause", first == null ? "" : describe(cause));
        annotations.put("evidence", cause.guessed() ? "" : String.join("; ", cause.supporting()));
        annotations.put("next", summary.nextSteps());
        annotations.put("incident", content.id());
        annotations.put("status", status(alert, context));
        return annotations;
    }

    /** A symptom can come and go during a fault that has never ended. The condition that is its cause stands for it, or else the oldest that the cause explains. */
    private static boolean keepsReturning(Incident content) {
        RankedCause first = content.firstCause();
        String cause = first.cause();
        return content.conditions().stream()
                .filter(IncidentCondition::firing)
                .filter(each -> first.explains().isEmpty() || first.explains().contains(each.condition()))
                .min(Comparator.comparing(
                                (IncidentCondition each) -> !each.condition().equals(cause))
                        .thenComparing(IncidentCondition::since)
                        .thenComparing(each -> !each.flapping()))
                .filter(IncidentCondition::flapping)
                .isPresent();
    }

    /** Explains what the words "firing" and "resolved" would leave out. */
    private static String status(Alert alert, ClusterContext context) {
        Incident content = alert.content();
        if (!content.resolved()) {
            if (keepsReturning(content)) {
                return "This fault has occurred more than once.";
            }
            return context.absences().repeaters().isEmpty()
                    ? ""
                    : "Down again within " + RecentAbsences.MEMORY.toMinutes() + " minutes: "
                            + Prose.list(context.absences().repeaters().stream()
                                    .sorted()
                                    .toList()) + ".";
        }
        if (content.resolution() == Resolution.REMOVED) {
            return "The cluster was removed from the configuration. It may not have recovered.";
        }
        if (content.conditions().isEmpty()) {
            return "The agent has no complete record of earlier notifications. Any alert for this cluster is resolved.";
        }
        if (content.resolution() != null) {
            return "";
        }
        if (!content.watched().equals(ClusterConfig.AGENT)) {
            return "The incident is still open with other conditions.";
        }
        return content.conditions().stream().anyMatch(AgentIncident::isReceiverFailure)
                ? "Notification delivery may still be failing."
                : "The agent may still have another failure.";
    }

    public static @Nullable IncidentCondition first(Alert alert) {
        return alert.content().conditions().stream().findFirst().orElse(null);
    }

    private static String describe(RankedCause cause) {
        String about = cause.subjects().isEmpty() ? "" : " on " + String.join(", ", cause.subjects());
        return cause.cause() + about + " ("
                + (cause.guessed()
                        ? "guess"
                        : cause.proven() ? "proven" : cause.likelihood().word().replace('_', ' ')) + ")";
    }
}
