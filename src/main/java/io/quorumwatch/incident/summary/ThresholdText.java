package io.quorumwatch.incident.summary;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.catalogue.Declarations;
import io.quorumwatch.catalogue.WatchPlan;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Adds the measured value to a message that has room for another fact. A value without a unit is added only for a user's rule, whose author
 * can read it. The summary leaves it out, because it changes all the time.
 */
public final class ThresholdText {

    /** In a fact's detail, this separates the condition from a finished sentence. */
    public static final String SENTENCE = ": ";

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
                .filter(condition -> previous == null
                        || incident.severity().compareTo(previous.severity()) > 0
                        || detailOf(condition, previous).isEmpty())
                .flatMap(condition -> sentence(condition, summary, plan).stream())
                .limit(1);
        return new Message(
                message.title(),
                Stream.concat(message.facts().stream(), values).toList(),
                message.step(),
                message.details());
    }

    /** The value of a mere symptom would distract from the fault in the title. */
    private static Optional<String> sentence(String condition, IncidentSummary summary, WatchPlan plan) {
        String prefix = condition + SENTENCE;
        boolean inTitle = summary.leading().title() == null
                || summary.leading().cause().equals(condition)
                || summary.isInTitle(condition);
        return detailOf(condition, summary.incident())
                .filter(detail -> detail.startsWith(prefix) ? inTitle : isUsersRule(condition, plan))
                .map(detail ->
                        detail.startsWith(prefix) ? detail.substring(prefix.length()) : "The rule " + detail + ".");
    }

    private static boolean isUsersRule(String condition, WatchPlan plan) {
        return Declarations.of(plan.catalogue()).userRules().contains(condition);
    }

    private static Optional<String> detailOf(String condition, Incident incident) {
        return incident.facts().stream()
                .filter(fact -> fact.kind() == IncidentFact.Kind.THRESHOLD)
                .flatMap(fact -> Stream.ofNullable(fact.detail()))
                .filter(detail -> detail.startsWith(condition + " ") || detail.startsWith(condition + SENTENCE))
                .findFirst();
    }
}
