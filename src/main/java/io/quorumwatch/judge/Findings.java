package io.quorumwatch.judge;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Where rules put what they find. In every assessment each condition of the concern is put once for each subject it applies to;
 * a subject that is not named any more is forgotten. Evidence is only asked for when a verdict is sent.
 */
public interface Findings {

    /**
     * The condition is true.
     *
     * @param subject the member or link that it is about, null for the cluster as a whole
     * @param since since when it has been true, as far as is known
     * @param atMost how loud it may become on what is known now
     * @param evidence the facts behind it
     */
    void reportTrue(
            Condition condition,
            @Nullable String subject,
            Instant since,
            Severity atMost,
            Supplier<Map<String, Object>> evidence);

    /** The condition is true, and may become as loud as it can. */
    default void reportTrue(
            Condition condition, @Nullable String subject, Instant since, Supplier<Map<String, Object>> evidence) {
        reportTrue(condition, subject, since, Severity.CRITICAL, evidence);
    }

    /** The condition is not true, and that is seen. */
    void reportFalse(Condition condition, @Nullable String subject, Supplier<Map<String, Object>> evidence);

    /**
     * Too little is seen for the condition to be true, and too much for calm: what fires goes on firing, and nothing else begins.
     *
     * @param since since when it has been so
     */
    void reportUnsettled(
            Condition condition, @Nullable String subject, Instant since, Supplier<Map<String, Object>> evidence);

    /** It is seen whether the condition is true, and if so as of now. */
    default void reportSeen(
            boolean isTrue,
            Condition condition,
            @Nullable String subject,
            Instant now,
            Supplier<Map<String, Object>> evidence) {
        if (isTrue) {
            reportTrue(condition, subject, now, evidence);
        } else {
            reportFalse(condition, subject, evidence);
        }
    }

    /** It cannot be seen whether the condition is true. */
    void reportUnknown(
            Condition condition,
            @Nullable String subject,
            UnknownReason reason,
            Supplier<Map<String, Object>> evidence);

    /** Reports any condition as true. The default implementations of these overloads accept built-in conditions only. */
    default void reportTrue(
            ConditionSpec condition,
            @Nullable String subject,
            Instant since,
            Severity atMost,
            Supplier<Map<String, Object>> evidence) {
        if (condition instanceof Condition builtIn) {
            reportTrue(builtIn, subject, since, atMost, evidence);
        }
    }

    /** Reports any condition as true, without a cap on its severity. */
    default void reportTrue(
            ConditionSpec condition, @Nullable String subject, Instant since, Supplier<Map<String, Object>> evidence) {
        reportTrue(condition, subject, since, Severity.CRITICAL, evidence);
    }

    /** Reports any condition as false. */
    default void reportFalse(
            ConditionSpec condition, @Nullable String subject, Supplier<Map<String, Object>> evidence) {
        if (condition instanceof Condition builtIn) {
            reportFalse(builtIn, subject, evidence);
        }
    }

    /** Keeps any condition firing if it already is. */
    default void reportUnsettled(
            ConditionSpec condition, @Nullable String subject, Instant since, Supplier<Map<String, Object>> evidence) {
        if (condition instanceof Condition builtIn) {
            reportUnsettled(builtIn, subject, since, evidence);
        }
    }

    /** Reports any condition as unknown. */
    default void reportUnknown(
            ConditionSpec condition,
            @Nullable String subject,
            UnknownReason reason,
            Supplier<Map<String, Object>> evidence) {
        if (condition instanceof Condition builtIn) {
            reportUnknown(builtIn, subject, reason, evidence);
        }
    }

    /** Reports any condition as true from now, or as false. */
    default void reportSeen(
            boolean isTrue,
            ConditionSpec condition,
            @Nullable String subject,
            Instant now,
            Supplier<Map<String, Object>> evidence) {
        if (isTrue) {
            reportTrue(condition, subject, now, evidence);
        } else {
            reportFalse(condition, subject, evidence);
        }
    }
}
