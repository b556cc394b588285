package io.quorumwatch.incident.summary;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.catalogue.WatchPlan;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds the value of a user's threshold rule to a message that has room for another fact. It has no unit, so only the rule's author can read
 * it. The summary leaves it out, because it changes all the time.
 */
public final class ThresholdText {

    private ThresholdText() {}

    /**
     * Returns the message with the value of the rule that it is about.
     *
     * @param previous the content of the reader's latest message, whose value only a more severe update repeats; null if there is none
     */
    public static Message addTo(Message message, IncidentSummary summary, @Nullable Incident previous) {
        Incident incident = summary.incident();
        WatchPlan plan = summary.plan();
        if (incident.resolved() || plan == null) {
            return message;
        }

        Stream<String> values = summary.leading().explains().stream()
                .filter(condition -> isUsersRule(condition, plan))
                .filter(condition -> previous == null
                        || incident.severity().compareTo(previous.severity()) > 0
                        || valueOf(condition, previous).isEmpty())
                .flatMap(condition -> valueOf(condition, incident).stream())
                .limit(1)
                .map(value -> "The rule " + value + ".");
        return new Message(
                message.title(),
                Stream.concat(message.facts().stream(), values).toList(),
                message.step(),
                message.details());
    }

    private static boolean isUsersRule(String condition, WatchPlan plan) {
        return plan.catalogue().runbook().stream()
                .anyMatch(file -> !file.isBuiltIn() && file.get("rules").has(condition));
    }

    private static Optional<String> valueOf(String condition, Incident incident) {
        return incident.facts().stream()
                .filter(fact -> fact.kind() == IncidentFact.Kind.THRESHOLD)
                .flatMap(fact -> Stream.ofNullable(fact.detail()))
                .filter(detail -> detail.startsWith(condition + " "))
                .findFirst();
    }
}
