package io.quorumwatch.health.restart;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.RestartPolicy.Fault;
import io.quorumwatch.catalogue.RestartPolicy.Repair;
import io.quorumwatch.health.MemberState;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Service;
import io.quorumwatch.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Finds the first of the profile's repairs that a member needs. These restarts are approved without a quorum check. */
record Repairs(
        ClusterState state,
        ObservedMember target,
        RestartQuorum quorum,
        RestartConditions conditions,
        Recommendation recommendation,
        Instant now) {

    /** A rollout takes the quorum only with a later member than its first. */
    private static final Duration ROLLOUT = Duration.ofMinutes(10);

    Optional<Repair> needed() {
        return RestartPolicy.of(state.plan().catalogue()).repairs().stream()
                .filter(repair ->
                        repair.fault() == Fault.UNRESPONSIVE ? hangsInAnOutage() : target.up() && needs(repair))
                .findFirst();
    }

    boolean isNeededFor(Fault fault) {
        return needed().filter(repair -> repair.fault() == fault).isPresent();
    }

    /** Whether the member presented an expired certificate to the latest client check. */
    boolean presentsExpiredCertificate() {
        return target.checks().stream().anyMatch(check -> check.fault() == ClientCheck.Fault.CERTIFICATE_EXPIRED);
    }

    /**
     * Whether the verdict does not block the repair. In an outage, neither does a condition that is over, or that is unknown while a peer is
     * down, as at each of its crashes. An active one that puts data at risk does, unless the repair lists it.
     */
    boolean tolerates(Repair repair, Verdict verdict) {
        if (repair.despite().contains(verdict.condition())) {
            return true;
        }
        if (repair.fault() == Fault.MISCONFIGURED && verdict.state() == VerdictState.UNKNOWN) {
            // Most conditions cannot be evaluated without a leader.
            return !conditions.isDataAtRisk(verdict);
        }
        boolean hiddenByCrash = verdict.state() == VerdictState.UNKNOWN
                && !quorum.voters().stream().allMatch(ObservedMember::up);
        if (hiddenByCrash && (repair.fault() == Fault.CERTIFICATE_EXPIRED || repair.fault() == Fault.UNRESPONSIVE)) {
            return true;
        }
        return state.service(now).fails()
                && !conditions.isDataAtRisk(verdict)
                && ((verdict.recovering() && verdict.severity() != Severity.CRITICAL)
                        || (hiddenByCrash && quorum.voters().stream().noneMatch(Repairs::mayLeadUnseen)));
    }

    /** When a majority hangs, each would otherwise wait for the others.  */
    private boolean hangsInAnOutage() {
        return recommendation.provesOwnFault()
                && !target.up()
                && state.service(now).fails()
                && state.leaders(now).isEmpty()
                && state.picture(now).presence(target.name()).isGone()
                && !now.isBefore(quorum.targetFailureConfirmedAt());
    }

    /** Only another restart undoes a bad change. A voter that does not respond would explain the outage without one. */
    private boolean restartedIntoAnOutage() {
        Service service = state.service(now);
        Instant startedAt = target.lifecycle().startedAt();
        Instant downSince = service.since();
        return service.reason() == Service.Reason.NO_LEADER
                && startedAt != null
                && downSince != null
                && startedAt.isAfter(downSince.minus(ROLLOUT))
                && !now.isBefore(Instants.later(startedAt, downSince).plus(RestartQuorum.LASTING_FAILURE))
                && state.leaders(now).isEmpty()
                && quorum.voters().stream().filter(ObservedMember::up).count() >= quorum.votes();
    }

    private boolean needs(Repair repair) {
        if (repair.fault() == Fault.MISCONFIGURED) {
            return restartedIntoAnOutage();
        }
        if (repair.fault() == Fault.CERTIFICATE_EXPIRED) {
            // A peer may be starting or crashing, because it cannot join before this member has a valid certificate.
            return presentsExpiredCertificate()
                    && state.service(now).fails()
                    && quorum.voters().stream().noneMatch(Repairs::mayLeadUnseen);
        }
        String signal = repair.signal();
        return !target.signals().isTrue(Signal.LEADS)
                && ((signal != null && target.signals().get(signal) > 0)
                        || repair.conditions().stream()
                                .anyMatch(key -> conditions.state(key, target.name()) == VerdictState.FIRING)
                        || (repair.fault() == Fault.FAILING && failsBesideAServingLeader()));
    }

    /** The refusals that protect a leader's unstored data need its current signals. */
    private static boolean mayLeadUnseen(ObservedMember voter) {
        return !voter.up() && !voter.stopped() && !voter.signals().isFalse(Signal.LEADS);
    }

    /** No other voter may be away, so that members restart one at a time. */
    private boolean failsBesideAServingLeader() {
        ObservedMember leader = state.soleLeader(now);
        return leader != null
                && !now.isBefore(quorum.targetFailureConfirmedAt())
                && quorum.serving().contains(leader)
                && target.current(Signal.COMMIT_INDEX) <= leader.current(Signal.COMMIT_INDEX)
                && quorum.voters().stream().allMatch(voter -> voter.up() && quorum.role(voter) != MemberState.BOOTING);
    }
}
