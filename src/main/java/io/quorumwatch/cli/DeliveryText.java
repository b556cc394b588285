package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.cli.console.TerminalText;
import io.quorumwatch.incident.activity.IncidentEvent;
import io.quorumwatch.internal.JsonStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** An incident's messages and what waits now, from the JSON of an incident or a cluster. An older agent has fewer of these fields. */
final class DeliveryText {

    private static final Map<String, String> OUTCOMES =
            Map.of(IncidentEvent.NOTIFIED, "sent  ", IncidentEvent.HELD, "held  ", IncidentEvent.FAILED, "FAILED");

    private static final int MAX_INCIDENTS = 10;

    private DeliveryText() {}

    /**
     * The sections of {@code explain}, each after an empty line.
     *
     * @param settled whether the JSON is that of a resolved incident for which nothing waits
     */
    static List<String> sections(JsonNode json, boolean settled) {
        JsonNode escaped = TerminalText.escape(json);
        List<String> lines = new ArrayList<>(messages(escaped, settled));
        if (escaped.hasNonNull("caused_by")) {
            lines.add("");
            lines.add("This page is folded: the outage of "
                    + escaped.path("caused_by").asText() + " explains it, and has paged already.");
        }
        lines.addAll(waiting(escaped));
        if (escaped.hasNonNull("notifier")) {
            lines.add("");
            lines.add("The agent " + escaped.path("notifier").asText() + " sends this cluster's messages."
                    + (escaped.has("waiting") ? "" : " Run explain there to see what waits."));
        }
        return lines;
    }

    private static List<String> messages(JsonNode incident, boolean settled) {
        MessageOutcomes outcomes = MessageOutcomes.of(incident);
        List<String> lines = new ArrayList<>();
        for (JsonNode entry : outcomes.entries()) {
            if (outcomes.isSupersededHold(entry)) {
                continue;
            }
            String detail = settled && outcomes.isFinalHold(entry)
                    ? MessageOutcomes.status(entry) + ", not sent by this agent"
                    : entry.path("detail").asText();
            lines.add("  " + entry.path("at").asText() + "  "
                    + OUTCOMES.get(entry.path("kind").asText()) + "  "
                    + entry.path("subject").asText() + "  " + detail);
            addReason(lines, entry);
        }
        if (!lines.isEmpty()) {
            lines.addAll(0, List.of("", "messages, oldest first"));
        }
        return lines;
    }

    private static List<String> waiting(JsonNode json) {
        JsonNode waiting = json.path("waiting");
        if (!waiting.isArray()) {
            return List.of();
        }
        if (waiting.isEmpty()) {
            return List.of("", "No message is waiting.");
        }

        List<String> lines = new ArrayList<>(List.of("", "waiting now"));
        for (JsonNode each : waiting) {
            lines.add("  " + describe(each));
            addReason(lines, each);
        }
        return lines;
    }

    /** One line for each message that waits, for {@code status}. */
    static List<String> brief(JsonNode clusters) {
        return JsonStreams.values(clusters)
                .flatMap(cluster -> JsonStreams.values(cluster.path("waiting"))
                        .map(each -> "  WAITING  " + cluster.path("name").asText() + "  " + describe(each) + "  ("
                                + each.path("reason").asText() + ")"))
                .toList();
    }

    /** Names the cluster's latest resolved incidents, or returns nothing. The API lists the newest first. */
    static List<String> latestIncidents(JsonNode incidents, String cluster) {
        List<String> lines = JsonStreams.values(incidents)
                .filter(each -> each.path("watched").asText().equals(cluster) && each.hasNonNull("resolved_at"))
                .limit(MAX_INCIDENTS)
                .map(TerminalText::escape)
                .flatMap(each -> listed(each).stream())
                .collect(Collectors.toCollection(ArrayList::new));
        if (!lines.isEmpty()) {
            lines.addAll(0, List.of("", "latest incidents, newest first"));
            lines.add("For the messages of one, run: quorumwatch explain ID");
        }
        return lines;
    }

    private static List<String> listed(JsonNode incident) {
        List<String> lines = new ArrayList<>();
        lines.add("  " + incident.path("id").asText() + "  resolved at "
                + incident.path("resolved_at").asText());
        if (incident.hasNonNull("summary")) {
            lines.add("      " + incident.path("summary").asText());
        }
        List<String> failed = MessageOutcomes.of(incident).receiversWithFailedPage();
        if (!failed.isEmpty()) {
            lines.add("      FAILED to page " + String.join(", ", failed));
        }
        return lines;
    }

    private static String describe(JsonNode waiting) {
        String subject =
                waiting.hasNonNull("subject") ? " on " + waiting.path("subject").asText() : "";
        String what = waiting.hasNonNull("receiver")
                ? waiting.path("receiver").asText()
                : waiting.path("condition").asText() + subject;
        return what + "  " + waiting.path("status").asText()
                + (waiting.hasNonNull("until")
                        ? ", until " + waiting.path("until").asText()
                        : "");
    }

    private static void addReason(List<String> lines, JsonNode entry) {
        if (entry.hasNonNull("reason") && !MessageOutcomes.hasObviousReason(entry)) {
            String sentence = entry.path("explanation").asText();
            lines.add("      " + entry.path("reason").asText() + (sentence.isEmpty() ? "" : ": " + sentence));
        }
    }
}
