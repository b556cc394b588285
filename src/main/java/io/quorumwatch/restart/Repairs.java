package io.quorumwatch.restart;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.RestartPolicy.Fault;
import io.quorumwatch.catalogue.RestartPolicy.Repair;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.health.MemberState;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.StalledStandbys;
import io.quorumwatch.state.picture.Presence;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Finds the profile's repairs that a member needs. These restarts are approved without a quorum check.
 *
 * @param permitting the situations that permit the target's restart
 */
record Repairs(
        ClusterState state,
        ObservedMember target,
        RestartQuorum quorum,
        RestartConditions conditions,
        List<Situation> permitting,
        Instant now) {

    Optional<Repair> needed() {
        return RestartPolicy.of(state.plan().catalogue()).repairs().stream()
                .filter(repair ->
                        repair.fault() == Fault.UNRESPONSIVE ? hangsInAnOutage() : target.up() && needs(repair))
                .findFirst();
    }

    /** The repairs that name a permitting situation. They apply in an outage while no other voter is away, so one member restarts at a time. */
    List<Repair> permitted() {
        return RestartPolicy.of(state.plan().catalogue()).repairs().stream()
                .filter(repair ->
                        permitting.stream().anyMatch(each -> each.cause().equals(repair.cause())))
                .filter(this::mayRun)
                .toList();
    }

    private boolean mayRun(Repair repair) {
        if (Cause.MEMBER_FROZEN.equals(repair.cause())
                && now.isBefore(quorum.fitness().targetFailureConfirmedAt())) {
            // A member that has just resumed needs no restart.
            return false;
        }
        boolean mayBoot = repair.despite().contains(Condition.MEMBER_BOOTING.key());
        // Where service needs every member, a proven fault of one stops it before any stall is measured.
        boolean stopsService = state.plan().serviceNeeds().everyMember() && hasProvenFault();
        return (state.service(now).fails() || conditions.roundsAreStalled() || stopsService)
                && quorum.voters().stream()
                        .allMatch(voter ->
                                voter.up() && (mayBoot || quorum.fitness().role(voter) != MemberState.BOOTING));
    }

    boolean explains(Verdict verdict) {
        return permitting.stream().anyMatch(each -> each.explains().contains(verdict.condition()));
    }

    /**
     * Whether the target is a stalled standby that blocks every commit, and the verdict only concerns another replica that is proven stopped.
     * The primary needs neither for a majority. A replica that is merely silent may have been promoted.
     */
    boolean isOfStoppedReplica(Verdict verdict) {
        ObservedMember primary = state.soleLeader(now);
        ObservedMember replica = verdict.subject() == null ? null : state.member(verdict.subject());
        return primary != null
                && replica != null
                && replica.signals().isFalse(Signal.LEADS)
                && state.picture(now).presence(replica.name()).kind() == Presence.Kind.STOPPED
                && !conditions.isDataAtRisk(verdict)
                && StalledStandbys.blocking(state, primary, now).contains(target);
    }

    /** Whether a proven fault of the target itself needs its restart. */
    boolean hasProvenFault() {
        return permitting.stream()
                .anyMatch(each -> each.proven() && each.subjects().contains(target.name()));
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
        return hasProvenFault()
                && !target.up()
                && state.service(now).fails()
                && state.leaders(now).isEmpty()
                && state.picture(now).presence(target.name()).isGone()
                && !now.isBefore(quorum.fitness().targetFailureConfirmedAt());
    }

    private boolean needs(Repair repair) {
        if (repair.fault() == Fault.STALE_ELECTOR) {
            return isStaleElector();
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

    private boolean isStaleElector() {
        return target.current(Signal.ELECTOR) > 0
                && target.current(Signal.DEGRADED) > 0
                && target.signals().isFalse(Signal.LEADS)
                && state.members().stream()
                        .anyMatch(peer -> peer.up()
                                && now.isBefore(peer.staleAt())
                                && peer.current(Signal.ELECTOR) > 0
                                && peer.signals().isFalse(Signal.DEGRADED));
    }

    /** The refusals that protect a leader's unstored data need its current signals. */
    private static boolean mayLeadUnseen(ObservedMember voter) {
        return !voter.up() && !voter.stopped() && !voter.signals().isFalse(Signal.LEADS);
    }

    /** No other voter may be away, so that members restart one at a time. */
    private boolean failsBesideAServingLeader() {
        ObservedMember leader = state.soleLeader(now);
        return leader != null
                && !now.isBefore(quorum.fitness().targetFailureConfirmedAt())
                && quorum.serving().contains(leader)
                && target.current(Signal.COMMIT_INDEX) <= leader.current(Signal.COMMIT_INDEX)
                && quorum.voters().stream()
                        .allMatch(voter -> voter.up() && quorum.fitness().role(voter) != MemberState.BOOTING);
    }
}
