package io.quorumwatch.health.restart;

import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.health.restart.RestartAdvice.Reason;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Restart advice for one member, without regard to reservations, and what every member contributes. The Kubernetes guard combines it with
 * the state of the pods. Agents exchange it as JSON.
 *
 * @param specific whether the refusal concerns this member's role or missing evidence, and not the health of the cluster
 */
public record RestartFacts(
        boolean safe,
        String reason,
        boolean specific,
        String explanation,
        List<String> warnings,
        int majority,
        List<Contribution> members) {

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
                Contribution.of(cluster, now));
    }

    /** Whether the member's process is known not to run. */
    public boolean provesDown() {
        return reason.equals(Reason.ALREADY_DOWN.word());
    }
}
