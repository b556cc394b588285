package io.quorumwatch.catalogue;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What is true when a condition is, in full sentences for people who read them in an alert or in the runbook. Limits stand in the text by
 * their keys, so that no sentence can name another number than the one that is judged by.
 *
 * @hidden
 */
public final class Explanation {

    private static final Map<String, String> DESCRIPTIONS = Texts.load("descriptions.yaml");

    private Explanation() {}

    /** The limits that the description quotes, in order. */
    public static List<Limit> limits(Condition condition) {
        return ConditionText.placeholders(template(condition)).stream()
                .flatMap(name -> Stream.ofNullable(Limit.ofKey(name)))
                .toList();
    }

    static String template(Condition condition) {
        return Objects.requireNonNull(DESCRIPTIONS.get(condition.key()), condition.key());
    }
}
