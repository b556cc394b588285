package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Severity;
import org.jspecify.annotations.Nullable;

/**
 * A condition that a profile defines under {@code rules}.
 *
 * @hidden
 */
public record ProfileCondition(
        String key,
        Concern concern,
        @Nullable Hold warning,
        @Nullable Hold page,
        Severity loudest,
        Audience audience,
        String runbook)
        implements ConditionSpec {

    /** Conditions are looked up on every evaluation, and the key is unique within a profile. */
    @Override
    public int hashCode() {
        return key.hashCode();
    }
}
