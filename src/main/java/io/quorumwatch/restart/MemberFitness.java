package io.quorumwatch.restart;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Declarations;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.health.MemberState;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.CheckFailure;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.Departures;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.SelfReport;
import io.quorumwatch.state.Stability;
import io.quorumwatch.state.member.Reachability;
import io.quorumwatch.state.member.Serving;
import io.quorumwatch.state.picture.Change;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Whether each member can be relied on while the target restarts. It is stricter than health, which waits for a fault to last. */
record MemberFitness(ClusterState state, RestartConditions conditions, ObservedMember target, Instant now) {

    /** A shorter failure may be one flap. A restart would erase the member's history, and hide that the next one is due. */
    static final Duration LASTING_FAILURE = Duration.ofSeconds(30);

    /** A start that makes no progress for this long counts as hung. */
    private static final Duration HUNG_START = Duration.ofMinutes(2);

    private static final String START_FAILED = "start-failed";
    private static final Set<MemberState> PARTICIPATING_ROLES = Set.of(MemberState.LEADER, MemberState.FOLLOWER);

    MemberState role(ObservedMember member) {
        return MemberState.of(state, member, now, condition -> conditions.state(condition, member.name()));
    }

    /** A member list can show a learner as a voter while Raft does not count it, so the member must agree that it votes. */
    boolean participates(ObservedMember voter) {
        return voter.up()
                && !voter.signals().isTrue(Signal.LEARNER)
                && SelfReport.transition(voter) == null
                && !voter.signals().isTrue(Departures.LEAVING)
                && PARTICIPATING_ROLES.contains(role(voter));
    }

    /** Whether the member responds, but clients cannot use it. */
    boolean failsClients(ObservedMember member) {
        return member.up()
                && (symptom(member) != null || state.serving(member.name(), now).fails() || stoppedReplicating(member));
    }

    /** What the latest scrape and probe show to be wrong, or null. The serving state waits for a fault to last; a restart must not. */
    static @Nullable String symptom(ObservedMember member) {
        MemberStatus status = member.status();
        if (Objects.equals(status.healthy(), false) || status.connectionFailed()) {
            return "its health check fails or times out";
        }
        if (member.checkFailures().stream().anyMatch(CheckFailure::castsDoubt)) {
            return "its client check fails or times out";
        }
        if (status.alarmed()) {
            return "an alarm is armed";
        }
        if (member.signals().isTrue(Signal.DEGRADED) || member.signals().isTrue(Signal.UNREADY)) {
            return "it reports itself as unhealthy";
        }
        return stoppedApplying(member) ? "it applies no entries" : null;
    }

    /** Whether the member's latest scrape showed no progress, although entries were waiting. */
    boolean isBehind(ObservedMember member) {
        return stoppedReplicating(member) || stoppedApplying(member);
    }

    /**
     * Without a mesh, an isolated follower reports its leader until a timeout. Its index shows the fault sooner: it stays below what the
     * leader had before the follower was scraped.
     */
    boolean stoppedReplicating(ObservedMember member) {
        ObservedMember leader = state.soleLeader(now);
        MemberReading earlier = leader == null ? null : leader.previousSuccess();
        MemberReading latest = member.lastSuccess();
        return state.plan().catalogue().topology() != Topology.MESH
                && earlier != null
                && latest != null
                && earlier.answeredAt().isBefore(latest.askedAt())
                && member.increase(Signal.COMMIT_INDEX) == 0
                && member.signals().get(Signal.COMMIT_INDEX) < earlier.signals().get(Signal.COMMIT_INDEX);
    }

    private static boolean stoppedApplying(ObservedMember member) {
        MemberReading previous = member.previousSuccess();
        return previous != null
                && member.increase(Signal.APPLIED_INDEX) == 0
                && member.signals().get(Signal.APPLIED_INDEX)
                        < previous.signals().get(Signal.COMMIT_INDEX);
    }

    /** Whether the member responds, and reports that its latest attempt to start has failed. */
    static boolean failedToStart(ObservedMember member) {
        return member.up() && member.signals().isTrue(START_FAILED);
    }

    /** When the running target will have failed for longer than one flap takes; {@link Instant#MAX} if it has no fault of its own. */
    Instant targetFailureConfirmedAt() {
        Instant idleSince = target.startIdleSince();
        if (idleSince != null
                && !now.isBefore(idleSince.plus(HUNG_START))
                && state.service(now).serves()) {
            return idleSince.plus(HUNG_START);
        }
        Serving serving = state.serving(target.name(), now);
        boolean failing = serving.reason() != null
                && (serving.reason().isOwnFault() || failedToStart(target))
                && target.reachability(now) != Reachability.REFUSED;
        return failing ? Objects.requireNonNullElse(serving.since(), now).plus(LASTING_FAILURE) : Instant.MAX;
    }

    /** Whether the member dropped out so recently that it may do so again during the restart. */
    boolean isUnstable(ObservedMember member) {
        Stability stability = state.stability(member.name());
        return stability.interrupted() || now.isBefore(stability.unstableUntil());
    }

    /** Whether the voter's dropouts refuse a restart that repairs nothing. */
    boolean blocksRoutineRestart(ObservedMember voter) {
        return isUnstable(voter) || now.isBefore(blocksRoutineRestartUntil(voter));
    }

    /** The profile's longer wait protects only a peer that serves. A restart of the voter itself may be its remedy. */
    Instant blocksRoutineRestartUntil(ObservedMember voter) {
        Stability stability = state.stability(voter.name());
        if (voter.equals(target) || !state.serving(target.name(), now).serves()) {
            return stability.unstableUntil();
        }
        Duration wait = Declarations.of(state.plan().catalogue()).dropoutWait();
        return Instants.later(
                stability.unstableUntil(), stability.lastWitnessed().plus(wait));
    }

    /** How many new processes of the member have responded within this time. */
    long startsWithin(ObservedMember member, Duration period) {
        return state.picture(now).changesSince(now.minus(period)).stream()
                .filter(change -> change instanceof Change.Restarted restarted
                        && restarted.member().equals(member.name()))
                .count();
    }
}
