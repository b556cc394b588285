package io.quorumwatch.cli;

import io.quorumwatch.bus.BusMessage;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.cli.console.Console;
import io.quorumwatch.cli.console.JsonLines;
import io.quorumwatch.cli.replay.AdviceChange;
import io.quorumwatch.cli.replay.FoldChange;
import io.quorumwatch.cli.replay.HealthChange;
import io.quorumwatch.cli.replay.SentMessage;
import io.quorumwatch.notify.Reason;
import io.quorumwatch.restart.RestartAdvice;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Prints the results of a replay as text or JSON lines. */
final class ReplayPrinter {

    private final Console console;
    private final @Nullable JsonLines json;

    ReplayPrinter(Console console, boolean asJson) {
        this.console = console;
        json = asJson ? new JsonLines(console.out()) : null;
    }

    void message(BusMessage message) {
        if (json != null) {
            json.write(JsonForm.of(message));
        } else if (message instanceof Verdict verdict && verdict.state() != verdict.previous()) {
            console.out().println(text(verdict));
        } else if (message instanceof Incident incident) {
            console.out().println(text(incident));
        }
    }

    void health(HealthChange change) {
        String status = change.status().word();
        print(
                "health",
                change.at(),
                change.watched(),
                Map.of("status", status, "reasons", change.reasons()),
                "health: " + status + (change.reasons().isEmpty() ? "" : " " + change.reasons()));
    }

    void advice(AdviceChange change) {
        RestartAdvice advice = change.advice();
        Map<String, Object> fields = new TreeMap<>(advice.fields());
        fields.put("member", change.member());
        print(
                "restart_advice",
                change.at(),
                change.watched(),
                fields,
                "restart of " + change.member() + (advice.safe() ? ": safe (" : ": NOT safe (")
                        + advice.reason().word()
                        + (advice.blocking().isEmpty() ? "" : ": " + String.join(", ", advice.blocking())) + "), "
                        + advice.remaining() + " of " + advice.voters() + " voters remain"
                        + (advice.warnings().isEmpty() ? "" : ". " + String.join(" ", advice.warnings())));
    }

    void sent(SentMessage message) {
        Reason reason = message.reason();
        print(
                "message",
                message.at(),
                message.watched(),
                Map.of("text", message.text(), "reason", reason.key()),
                "message: " + message.text() + "\nReason: " + reason.key() + ". " + reason.sentence());
    }

    void fold(FoldChange change) {
        String cause = change.cause();
        print(
                "fold",
                change.at(),
                change.watched(),
                cause == null ? Map.of("folded", false) : Map.of("folded", true, "caused_by", cause),
                cause == null ? "fold: ended" : "fold: the message about " + cause + " stands for this cluster's");
    }

    private void print(String kind, Instant at, String cluster, Map<String, Object> fields, String text) {
        if (json == null) {
            // Further lines are indented, so that none can pass for another result.
            String indented = at + " " + cluster + " " + text.replace("\n", "\n    ");
            List.of(indented.split("\n", -1)).forEach(console.out()::println);
            return;
        }
        Map<String, Object> line = new TreeMap<>(fields);
        line.putAll(Map.of(
                "kind",
                kind,
                "at",
                Objects.requireNonNull(JsonForm.time(at)),
                "watched",
                cluster,
                "schema_version",
                JsonForm.SCHEMA_VERSION));
        json.write(line);
    }

    private static String text(Incident incident) {
        RankedCause cause = incident.firstCause();
        return incident.at() + " " + incident.watched() + " incident " + incident.id() + " "
                + incident.state().word() + " " + incident.severity().word().toUpperCase(Locale.ROOT) + ": "
                + cause.cause() + (cause.subjects().isEmpty() ? "" : " of " + String.join(", ", cause.subjects()))
                + (cause.guessed() ? " (a guess, " : " (")
                + cause.likelihood().word().replace('_', ' ') + "); next: "
                + Situation.leading(Situation.of(incident), incident.conditions())
                        .next();
    }

    private static String text(Verdict verdict) {
        String about = verdict.subject() == null ? "" : " of " + verdict.subject();
        String severity = verdict.firing() ? " " + verdict.severity().word().toUpperCase(Locale.ROOT) : "";
        return verdict.at() + " " + verdict.watched() + " " + verdict.condition() + about + ": "
                + verdict.previous().word() + " -> " + verdict.state().word() + severity + " " + verdict.evidence();
    }
}
