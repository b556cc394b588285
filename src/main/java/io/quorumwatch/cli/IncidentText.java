package io.quorumwatch.cli;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.cli.console.Colour;
import io.quorumwatch.internal.JsonStreams;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** An incident for people, from its JSON form. */
record IncidentText(PrintWriter out, Colour colour) {

    /** An incident stays open for a while when nothing fires, lest one fault becomes two. */
    private static final String NOTHING = "no active conditions";

    /** What is wrong now in one line, why and what to do; then what is over. */
    void summary(JsonNode incident) {
        JsonNode cause = incident.path("causes").path(0);
        Findings findings = Findings.of(incident);
        out.println(colour.of(incident.path("severity").asText()) + "  "
                + incident.path("watched").asText() + "  " + present(findings.standing()) + "  ["
                + incident.path("id").asText() + "]");
        statement(incident).ifPresent(text -> out.println("    " + text));
        if (findings.standing().stream().anyMatch(IncidentText::isFlapping)) {
            out.println("    flapping: the incident stays open until the cluster has been stable");
        }
        acknowledgement(incident).ifPresent(text -> out.println("    " + text));
        if (!isGuess(cause, incident)) {
            out.println("    cause: " + called(cause) + (isUnknown(cause) ? "" : " (" + likelihood(cause) + ")"));
        }
        out.println("    next:  " + step(incident.has("situation") ? incident.path("situation") : cause));
        if (!findings.over().isEmpty()) {
            out.println("    resolved: " + Findings.inShort(findings.over()));
        }
    }

    /** Since when it is so, not since when the incident is open: that may have begun with something that is over. */
    private static String present(List<JsonNode> standing) {
        return standing.isEmpty()
                ? NOTHING
                : Findings.inShort(standing) + "  since "
                        + Findings.since(Findings.byTime(standing).get(0));
    }

    /** Everything: the situations with their procedures, the conditions, and the causes with the evidence for and against them. */
    void whole(JsonNode incident, boolean withGuesses) {
        statement(incident).ifPresent(text -> out.printf("%s%n%n", text));
        situations(incident);
        out.println("incident " + incident.path("id").asText());
        out.println("  cluster   " + incident.path("watched").asText());
        out.println("  severity  " + colour.of(incident.path("severity").asText()));
        JsonNode impact = incident.path("impact").path("summary");
        if (impact.isTextual()) {
            out.println("  impact    " + impact.asText());
        }
        acknowledgement(incident).ifPresent(text -> out.println("  " + text));
        JsonNode resolved = incident.path("resolved_at");
        out.println("  opened    " + incident.path("opened_at").asText()
                + (resolved.isNull() ? ", still open" : ", resolved " + resolved.asText())
                + (incident.path("resolution").asText().equals("removed") ? " because the cluster was removed" : ""));
        out.println();
        Findings findings = Findings.of(incident);
        if (resolved.isNull()) {
            out.println("active conditions, oldest first");
            timeline(findings.standing(), colour::of);
            if (findings.standing().isEmpty()) {
                out.println("  " + NOTHING);
            }
            out.println();
        }
        if (!findings.over().isEmpty()) {
            out.println("resolved conditions, oldest first");
            timeline(findings.over(), severity -> severity.toUpperCase(Locale.ROOT));
            out.println();
        }
        causes(incident, withGuesses);
    }

    private void causes(JsonNode incident, boolean withGuesses) {
        List<JsonNode> shown = JsonStreams.values(incident.path("causes"))
                .filter(cause -> withGuesses || !isGuess(cause, incident))
                .toList();
        if (!shown.isEmpty()) {
            out.println(
                    shown.stream().allMatch(cause -> cause.path("proven").asBoolean())
                            ? "proven causes"
                            : "possible causes");
        }
        int rank = 1;
        for (JsonNode cause : shown) {
            out.println(
                    rank + ". " + colour.strong(called(cause)) + (isUnknown(cause) ? "" : "  " + likelihood(cause)));
            facts("for", cause.path("for"));
            facts("against", cause.path("against"));
            facts("unknown", cause.path("unknown"));
            if (!incident.path("situations")
                    .findValuesAsText("next")
                    .contains(cause.path("next").asText())) {
                out.println("   next     " + step(cause));
            }
            rank++;
        }
    }

    /** An open incident without situations, as from an older agent, has its step only in its causes. */
    private static boolean isGuess(JsonNode cause, JsonNode incident) {
        return !cause.path("proven").asBoolean(true)
                && (!incident.path("situations").isEmpty() || incident.hasNonNull("resolved_at"));
    }

    /** The rows that match, with their procedures. That of the message comes first. */
    private void situations(JsonNode incident) {
        JsonNode leading = incident.path("situation");
        List<JsonNode> rows = new ArrayList<>();
        incident.path("situations").forEach(row -> rows.add(row.equals(leading) ? 0 : rows.size(), row));
        for (JsonNode row : rows) {
            out.println("problem: " + colour.strong(problem(row)));
            out.printf("   next     %s%n%n", step(row));
        }
    }

    /** A situation whose cause is a guess has no title, so it is named by its conditions and members. */
    private static String problem(JsonNode situation) {
        if (situation.hasNonNull("title")) {
            return situation.path("title").asText();
        }
        String conditions = joined(situation.path("explains"));
        String members = joined(situation.path("subjects"));
        return (conditions.isEmpty() ? "a fault" : conditions) + (members.isEmpty() ? "" : " on " + members);
    }

    private static String joined(JsonNode names) {
        return JsonStreams.values(names).map(JsonNode::asText).collect(Collectors.joining(", "));
    }

    /** The text of the notifications. Older agents have only the impact, or neither. */
    private static Optional<String> statement(JsonNode incident) {
        JsonNode text = incident.has("summary")
                ? incident.path("summary")
                : incident.path("impact").path("summary");
        return Optional.ofNullable(text.textValue());
    }

    private void timeline(List<JsonNode> findings, UnaryOperator<String> severity) {
        for (JsonNode finding : Findings.byTime(findings)) {
            String subject = finding.path("subject").isNull()
                    ? ""
                    : " on " + finding.path("subject").asText();
            out.println("  " + Findings.since(finding) + "  "
                    + severity.apply(finding.path("severity").asText()) + "  "
                    + finding.path("condition").asText() + subject + meaning(finding)
                    + (isFlapping(finding) ? " (flapping; fires until it has been stable)" : "")
                    + heldBack(finding.path("held_back_by").asText("")));
        }
    }

    private static boolean isFlapping(JsonNode finding) {
        return finding.path("flapping").asBoolean();
    }

    private static String meaning(JsonNode finding) {
        if (finding.hasNonNull("summary")) {
            return ": " + finding.path("summary").asText();
        }
        Condition condition = Condition.ofKey(finding.path("condition").asText());
        return condition == null ? "" : ": " + condition.summary();
    }

    private static String heldBack(String by) {
        return switch (by) {
            case "" -> "";
            case "planned-work" -> " (silenced by a maintenance window)";
            default -> " (inhibited by " + by + ")";
        };
    }

    private void facts(String heading, JsonNode facts) {
        String first = heading;
        for (JsonNode fact : facts) {
            out.printf("   %-8s %s%n", first, fact.asText());
            first = "";
        }
    }

    /** Where no cause fits, its subjects are where to look. */
    private static String called(JsonNode cause) {
        List<String> subjects = new ArrayList<>();
        cause.path("subjects").forEach(each -> subjects.add(each.asText()));
        String whom = String.join(", ", subjects);
        String name = cause.path("cause").asText();
        if (subjects.isEmpty()) {
            return name;
        }
        return isUnknown(cause) ? name + ", check " + whom + " first" : name + " on " + whom;
    }

    /** Further lines are indented like the first, so that none can pass for another field. */
    private static String step(JsonNode cause) {
        return cause.path("next").asText().replaceAll("(\n|\\\\u000A)", "\n" + " ".repeat(12));
    }

    private static boolean isUnknown(JsonNode cause) {
        return cause.path("cause").asText().equals(RankedCause.UNKNOWN);
    }

    /** An older agent does not say whether a cause is proven. */
    private static String likelihood(JsonNode cause) {
        String likelihood = cause.path("likelihood").asText().replace('_', ' ');
        return (!cause.has("proven")
                        ? likelihood
                        : cause.path("proven").asBoolean() ? "proven" : "not proven, " + likelihood)
                + (cause.path("recovered").asBoolean() ? ", recovered" : "");
    }

    private static Optional<String> acknowledgement(JsonNode incident) {
        JsonNode given = incident.path("acknowledgement");
        if (!given.isObject()) {
            return Optional.empty();
        }
        String author = given.path("author").asText("");
        String note = given.path("note").asText("");
        return Optional.of("acknowledged" + (author.isEmpty() ? "" : " by " + author) + " at "
                + given.path("at").asText()
                + (given.has("until") ? " until " + given.path("until").asText() : "")
                + (note.isEmpty() ? "" : ": " + note));
    }
}
