package io.quorumwatch.restart;

import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.restart.RestartAdvice.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Restart advice for one member, without regard to reservations, and what every member contributes. The Kubernetes guard combines it with
 * the state of the pods. Agents exchange it as JSON.
 *
 * @param specific whether the refusal concerns this member's role or missing evidence, and not the health of the cluster
 * @param passing whether the refusal is expected to end by itself
 * @param nextStep as in {@link RestartAdvice}
 */
public record RestartFacts(
        boolean safe,
        String reason,
        boolean specific,
        String explanation,
        List<String> warnings,
        int majority,
        List<Contribution> members,
        boolean passing,
        @Nullable String nextStep) {

    /** A condition that has been true for this long is unlikely to be an effect of the previous restart. */
    private static final Duration LASTING = Duration.ofMinutes(1);

    private static final Set<Reason> CLUSTER_UNHEALTHY = EnumSet.of(
            Reason.CONDITION_TRUE,
            Reason.UNKNOWN,
            Reason.NOT_CAUGHT_UP,
            Reason.NOT_SERVING,
            Reason.MAJORITY_AT_RISK,
            Reason.NO_SINGLE_LEADER,
            Reason.UNSTABLE,
            Reason.CERTIFICATE_EXPIRED,
            Reason.MEMBERSHIP_UNKNOWN);

    public static RestartFacts of(ClusterSnapshot cluster, RestartAdvice advice, Instant now) {
        return new RestartFacts(
                advice.safe(),
                advice.reason().word(),
                !advice.safe() && !CLUSTER_UNHEALTHY.contains(advice.reason()),
                advice.explanation(),
                advice.warnings(),
                advice.majority(),
                Contribution.of(cluster, now),
                isPassing(cluster, advice, now),
                advice.nextStep());
    }

    private static boolean isPassing(ClusterSnapshot cluster, RestartAdvice advice, Instant now) {
        return switch (advice.reason()) {
            case NOT_LOOKED_YET,
                    STALE,
                    NOT_CAUGHT_UP,
                    UNKNOWN,
                    NO_SINGLE_LEADER,
                    UNSTABLE,
                    NOT_SERVING,
                    LAST_SERVING,
                    RESTART_UNDER_WAY -> true;
            case CONDITION_TRUE ->
                cluster.verdicts().stream()
                        .filter(each -> each.firing() && advice.blocking().contains(each.condition()))
                        .allMatch(each ->
                                each.recovering() || now.isBefore(each.since().plus(LASTING)));
            default -> advice.endsByItself();
        };
    }

    /** Whether the refusal protects data, so that nothing but a person may override it. */
    public boolean protectsData() {
        return reason.equals(Reason.DATA_AT_RISK.word());
    }

    /** Whether the member's process is known not to run. */
    public boolean provesDown() {
        return reason.equals(Reason.ALREADY_DOWN.word());
    }
}
