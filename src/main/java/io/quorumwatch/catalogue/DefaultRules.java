package io.quorumwatch.catalogue;

import io.quorumwatch.bus.Signal;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The built-in conditions that are plain thresholds. They work in any profile that enables them and provides their signals. */
final class DefaultRules {

    private DefaultRules() {}

    /** The rule that applies unless the profile has its own; null if the condition is evaluated in Java. */
    static @Nullable ThresholdRule of(Condition condition) {
        return switch (condition) {
            case MEMBER_DEGRADED, COMPONENT_AFFECTED -> above(value(Signal.DEGRADED), null);
            case MEMBER_UNREADY -> above(value(Signal.UNREADY), null);
            case DATA_DIVERGED -> above(value(Signal.DIVERGED), null);
            case LEAD_CHANGE_STUCK -> above(value(Signal.CHANGES_LEAD), null);
            case SYNC_BEHIND -> above(value(Signal.SYNC_GAP), Limit.SYNC_GAP_BLOCKS);
            case FSYNC_SLOW -> above(value(Signal.FSYNC_P99), Limit.FSYNC_SECONDS);
            case BACKEND_COMMIT_SLOW -> above(value(Signal.BACKEND_COMMIT_P99), Limit.BACKEND_COMMIT_SECONDS);
            case PEER_ROUND_TRIP_SLOW -> above(value(Signal.PEER_ROUND_TRIP_P99), Limit.PEER_ROUND_TRIP_SECONDS);
            case DATABASE_QUOTA_LOW ->
                above(
                        new RuleValue.Ratio(value(Signal.DATABASE_BYTES), value(Signal.DATABASE_QUOTA_BYTES)),
                        Limit.DATABASE_SHARE);
            case PROPOSALS_FAILING ->
                above(
                        new RuleValue.Rate(value(Signal.PROPOSALS_FAILED), Duration.ofMinutes(1)),
                        Limit.PROPOSALS_FAILED_RATE);
            default -> null;
        };
    }

    private static RuleValue.Current value(Signal signal) {
        return new RuleValue.Current(signal.word());
    }

    private static ThresholdRule above(RuleValue value, @Nullable Limit limit) {
        ThresholdRule.Comparison comparison =
                new ThresholdRule.Comparison(value, true, 0, limit == null ? null : limit.key());
        return new ThresholdRule(comparison, List.of(), Set.of(), false, false, null);
    }
}
