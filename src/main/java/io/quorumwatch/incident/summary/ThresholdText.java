package io.quorumwatch.incident.summary;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.Situation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Adds a threshold rule's value to a message that has room for another fact. The summary leaves it out, because it changes all the time. */
public final class ThresholdText {

    private ThresholdText() {}

    /**
     * Returns the message with the value of the rule that it is about.
     *
     * @param previous the content of the reader's latest message, whose value an update does not repeat; null if there is none
     */
    public static Message addTo(Message message, Incident incident, @Nullable Incident previous) {
        if (incident.resolved()) {
            return message;
        }

        List<String> explained =
                Situation.leading(Situation.of(incident), incident.conditions()).explains();
        Stream<String> values = explained.stream()
                .filter(condition ->
                        previous == null || valueOf(condition, previous).isEmpty())
                .flatMap(condition -> valueOf(condition, incident).stream())
                .limit(1)
                .map(value -> "The rule " + value + ".");
        return new Message(
                message.title(),
                Stream.concat(message.facts().stream(), values).toList(),
                message.step(),
                message.details());
    }

    private static Optional<String> valueOf(String condition, Incident incident) {
        return incident.facts().stream()
                .filter(fact -> fact.kind() == IncidentFact.Kind.THRESHOLD)
                .flatMap(fact -> Stream.ofNullable(fact.detail()))
                .filter(detail -> detail.startsWith(condition + " "))
                .findFirst();
    }
}
