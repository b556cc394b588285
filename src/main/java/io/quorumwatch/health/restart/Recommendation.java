package io.quorumwatch.health.restart;

import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.health.MemberState;
import io.quorumwatch.incident.diagnosis.Cause;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Providers;
import io.quorumwatch.state.picture.Change;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The causes whose steps recommend restarting one member. Their symptoms do not block that restart, because it is what ends them. A guess
 * recommends nothing.
 */
final class Recommendation {

    private final ClusterState state;
    private final ObservedMember target;
    private final RestartQuorum quorum;
    private final Instant now;
    private final List<RankedCause> causes;

    Recommendation(
            List<RankedCause> diagnosed, ClusterState state, ObservedMember target, RestartQuorum quorum, Instant now) {
        this.state = state;
        this.target = target;
        this.quorum = quorum;
        this.now = now;
        causes = diagnosed.stream()
                .filter(cause ->
                        !cause.recovered() && !cause.alternative() && cause.likelihood() != Likelihood.POSSIBLE)
                .filter(cause -> cause.restarts().contains(target.name()))
                .toList();
    }

    List<String> causes() {
        return causes.stream().map(RankedCause::cause).distinct().toList();
    }

    /** Whether a proven fault of the target itself needs its restart. */
    boolean provesOwnFault() {
        return causes.stream()
                .anyMatch(cause -> cause.proven() && cause.subjects().contains(target.name()));
    }

    boolean explains(Verdict verdict) {
        return causes.stream().anyMatch(cause -> cause.explains().contains(verdict.condition()));
    }

    /** Whether the cluster already does not serve, and no other voter is away, so that members restart one at a time. */
    boolean allowsRepair(RestartPolicy.Repair repair, RestartConditions conditions) {
        if (Cause.MEMBER_FROZEN.equals(repair.cause()) && now.isBefore(quorum.targetFailureConfirmedAt())) {
            // A member that has just resumed needs no restart.
            return false;
        }
        boolean mayBoot = repair.despite().contains(Condition.MEMBER_BOOTING.key());
        return causes.stream().anyMatch(cause -> cause.cause().equals(repair.cause()))
                && (state.service(now).fails() || conditions.roundsAreStalled())
                && quorum.voters().stream()
                        .allMatch(voter -> voter.up() && (mayBoot || quorum.role(voter) != MemberState.BOOTING));
    }

    /**
     * The voter whose restart stopped the rounds of the majority that the target belongs to. A mistake on that voter looks like the first
     * step of a planned change, and restarting the target would spread it.
     */
    Optional<String> voterThatStoppedRounds(RestartConditions conditions) {
        if (!quorum.isInMajority(target) || target.current(Signal.ROUNDS_FINALIZED) == 0) {
            return Optional.empty();
        }
        Duration window = state.plan().terms().roundStallLimit().multipliedBy(2);
        List<String> suspects = quorum.unreliable().stream()
                .filter(voter -> !voter.up() || !quorum.isInMajority(voter))
                .map(ObservedMember::name)
                .toList();
        return conditions.roundsStalledSince().stream()
                .flatMap(since -> state.picture(now).changesSince(since.minus(window)).stream()
                        .filter(change -> !change.at().isAfter(since)))
                .flatMap(Recommendation::interrupted)
                .filter(suspects::contains)
                .findFirst();
    }

    private static Stream<String> interrupted(Change change) {
        if (change instanceof Change.Departed departed) {
            return Stream.of(departed.member());
        }
        return change instanceof Change.Restarted restarted ? Stream.of(restarted.member()) : Stream.empty();
    }

    /** Whether a stable majority stays. It must serve, unless the cluster already rejects its clients. */
    boolean leavesMajority() {
        if (state.leaders(now).size() != 1) {
            return false;
        }
        if (state.service(now).fails()) {
            return isMajority(quorum.replicating().stream()
                    .filter(voter -> !now.isBefore(state.stability(voter.name()).unstableUntil())));
        }
        boolean mayFlap =
                (quorum.isUnstable(target) || !target.up()) && now.isBefore(quorum.targetFailureConfirmedAt());
        return !mayFlap && new Providers(state, now).consensusWorks() && isMajority(quorum.reliable().stream());
    }

    private boolean isMajority(Stream<ObservedMember> staying) {
        return quorum.connected(staying.toList()) >= quorum.majority();
    }
}
