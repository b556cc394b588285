package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.judge.Findings;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Findings that treat a built-in condition like any other {@link ConditionSpec}. */
interface SpecFindings extends Findings {

    @Override
    void reportTrue(
            ConditionSpec condition,
            @Nullable String subject,
            Instant since,
            Severity atMost,
            Supplier<Map<String, Object>> evidence);

    @Override
    default void reportTrue(
            Condition condition,
            @Nullable String subject,
            Instant since,
            Severity atMost,
            Supplier<Map<String, Object>> evidence) {
        reportTrue((ConditionSpec) condition, subject, since, atMost, evidence);
    }

    @Override
    void reportFalse(ConditionSpec condition, @Nullable String subject, Supplier<Map<String, Object>> evidence);

    @Override
    default void reportFalse(Condition condition, @Nullable String subject, Supplier<Map<String, Object>> evidence) {
        reportFalse((ConditionSpec) condition, subject, evidence);
    }

    @Override
    void reportUnsettled(
            ConditionSpec condition, @Nullable String subject, Instant since, Supplier<Map<String, Object>> evidence);

    @Override
    default void reportUnsettled(
            Condition condition, @Nullable String subject, Instant since, Supplier<Map<String, Object>> evidence) {
        reportUnsettled((ConditionSpec) condition, subject, since, evidence);
    }

    @Override
    void reportUnknown(
            ConditionSpec condition,
            @Nullable String subject,
            UnknownReason reason,
            Supplier<Map<String, Object>> evidence);

    @Override
    default void reportUnknown(
            Condition condition,
            @Nullable String subject,
            UnknownReason reason,
            Supplier<Map<String, Object>> evidence) {
        reportUnknown((ConditionSpec) condition, subject, reason, evidence);
    }
}
