package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.judge.Findings;
import java.time.Instant;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Drops Java findings for a condition that the profile evaluates with a YAML rule instead. */
record UnlessReplaced(Catalogue catalogue, Findings findings) implements SpecFindings {

    @Override
    public void reportTrue(
            ConditionSpec condition,
            @Nullable String subject,
            Instant since,
            Severity atMost,
            Supplier<Map<String, Object>> evidence) {
        if (catalogue.rule(condition.key()) == null) {
            findings.reportTrue(condition, subject, since, atMost, evidence);
        }
    }

    @Override
    public void reportFalse(ConditionSpec condition, @Nullable String subject, Supplier<Map<String, Object>> evidence) {
        if (catalogue.rule(condition.key()) == null) {
            findings.reportFalse(condition, subject, evidence);
        }
    }

    @Override
    public void reportUnsettled(
            ConditionSpec condition, @Nullable String subject, Instant since, Supplier<Map<String, Object>> evidence) {
        if (catalogue.rule(condition.key()) == null) {
            findings.reportUnsettled(condition, subject, since, evidence);
        }
    }

    @Override
    public void reportUnknown(
            ConditionSpec condition,
            @Nullable String subject,
            UnknownReason reason,
            Supplier<Map<String, Object>> evidence) {
        if (catalogue.rule(condition.key()) == null) {
            findings.reportUnknown(condition, subject, reason, evidence);
        }
    }
}
