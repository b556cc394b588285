package io.quorumwatch.restart;

import static io.quorumwatch.restart.RestartCase.names;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.health.MemberState;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Providers;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Checks that the other voters keep the cluster serving, and that the restarted member can rejoin them. */
final class QuorumChecks {

    private final RestartCase restart;
    private final AdviceComposer composer;
    private final ClusterState state;
    private final ObservedMember target;
    private final RestartQuorum quorum;
    private final RestartConditions conditions;
    private final Repairs repairs;
    private final Providers providers;
    private final DelayedReplicas delayed;
    private final List<String> permitting;
    private final RestartText text;
    private final Instant now;

    QuorumChecks(RestartCase restart, AdviceComposer composer) {
        this.restart = restart;
        this.composer = composer;
        state = restart.state();
        target = restart.target();
        quorum = restart.quorum();
        conditions = restart.conditions();
        repairs = restart.repairs();
        providers = restart.providers();
        permitting = restart.permitting();
        text = restart.text();
        now = restart.now();
        delayed = new DelayedReplicas(state, conditions, now);
    }

    /** Empty if the cluster tolerates the restart. */
    Optional<RestartAdvice> check() {
        return checkLost()
                .or(this::checkCluster)
                .or(this::checkQuorum)
                .or(this::checkService)
                .map(advice -> advice.safe() ? advice : checkPermitted().orElse(advice));
    }

    /**
     * Empty unless a situation permits the restart, and that leaves a majority or is a repair of the profile. The situation waives the
     * conditions that it explains, but none about data.
     */
    private Optional<RestartAdvice> checkPermitted() {
        List<RestartPolicy.Repair> allowed = repairs.permitted();
        if (permitting.isEmpty() || (allowed.isEmpty() && !quorum.keepsMajorityForRepair())) {
            return Optional.empty();
        }
        Predicate<Verdict> tolerated = verdict -> (repairs.explains(verdict) && !conditions.isDataAtRisk(verdict))
                || allowed.stream().anyMatch(repair -> repairs.tolerates(repair, verdict))
                || repairs.isOfStoppedReplica(verdict);
        return new SpreadingChange(state, quorum, conditions, now)
                .origin(target)
                .map(changed -> composer.advice(Reason.PROFILE_CONSTRAINT, List.of(changed), text.spreads(changed)))
                .or(() -> checkRejoin(tolerated))
                .or(this::checkRoles)
                .or(() -> Optional.of(composer.advice(
                        Reason.RECOMMENDED, List.of(), text.recommended(permitting, allowed.isEmpty()))));
    }

    private Optional<RestartAdvice> checkLost() {
        return new LostMember(state, target, quorum, conditions, now)
                .prove(repairs.hasProvenFault())
                .map(proof -> {
                    if (proof.kind() == LostMember.Kind.NO_VOTE) {
                        return checkConditions(proof.tolerated()).orElseGet(composer::nonVoter);
                    }
                    return checkRejoin(proof.tolerated())
                            .or(this::checkRoles)
                            .or(this::checkService)
                            .orElseGet(() -> proof.kind() == LostMember.Kind.HIDDEN
                                    ? composer.advice(Reason.TOLERATED, List.of(), text.hidden())
                                    : composer.advice(Reason.ALREADY_FAILING, List.of()));
                });
    }

    /** A voter with a cluster of its own never catches up, so its condition is the better reason. */
    private Optional<RestartAdvice> checkCluster() {
        Predicate<ObservedMember> behind = voter -> quorum.fitness().role(voter) == MemberState.BOOTING
                || quorum.fitness().role(voter) == MemberState.CATCHING_UP;
        return composer.refuse(Reason.NOT_CAUGHT_UP, restart.voters(behind.and(voter -> !voter.isAlone())))
                .or(() -> checkRejoin(new SilentFollowerLinks(state, now)::explain))
                .or(() -> composer.refuse(Reason.NOT_CAUGHT_UP, restart.voters(behind)));
    }

    private Optional<RestartAdvice> checkQuorum() {
        if (!quorum.mayVote(target)) {
            return Optional.of(composer.nonVoter());
        }
        if (providers.spare().orElse(0) > 0) {
            return Optional.of(
                    composer.advice(Reason.TOLERATED, List.of(), "Another member keeps serving, and one is enough."));
        }
        List<String> leaders = restart.leaders();
        if (leaders.size() != 1) {
            return Optional.of(composer.advice(
                    Reason.NO_SINGLE_LEADER, leaders.isEmpty() ? restart.voters(voter -> true) : leaders));
        }
        if (quorum.votes() == 1 && quorum.voters().equals(List.of(target)) && target.up()) {
            return Optional.of(composer.advice(Reason.MAJORITY_AT_RISK, List.of(target.name()), text.onlyWriter()));
        }
        return composer.refuse(
                        Reason.NOT_SERVING,
                        restart.voters(voter -> !voter.equals(target)
                                && !delayed.contains(voter)
                                && quorum.fitness().failsClients(voter)))
                .or(() -> SilentFollowerLinks.refusal(target, quorum)
                        .map(message -> composer.advice(Reason.MAJORITY_AT_RISK, List.of(target.name()), message)))
                .or(() -> composer.refuse(
                        Reason.MAJORITY_AT_RISK,
                        quorum.remaining() < quorum.majority() ? List.of(target.name()) : List.of()))
                .or(this::checkRoles)
                // This includes the target, whose restart would erase its history, also of a dropout that has only
                // begun.
                .or(() -> composer.refuse(
                        Reason.UNSTABLE,
                        restart.voters(voter -> (voter.equals(target) || !delayed.contains(voter))
                                && quorum.fitness().blocksRoutineRestart(voter))))
                .or(() -> composer.refuse(
                        Reason.STALE, target.up() || target.stopped() ? List.of() : List.of(target.name())));
    }

    /** It comes last, because the other reasons name the member or condition at fault. */
    private Optional<RestartAdvice> checkService() {
        boolean refused =
                !state.service(now).serves() && quorum.mayVote(target) && !providers.allowRestartOf(target.name());
        return refused ? Optional.of(composer.notServing()) : Optional.empty();
    }

    private Optional<RestartAdvice> checkRoles() {
        boolean votersKnown = state.membership().listed() || state.plan().saysCommitteeSize();
        return composer.refuse(
                Reason.MEMBERSHIP_UNKNOWN,
                restart.voters(voter ->
                        !votersKnown && !voter.equals(target) && voter.status().roleUncertain()));
    }

    /** Checks what can keep the restarted member out, or get worse while it is away. */
    private Optional<RestartAdvice> checkRejoin(Predicate<Verdict> tolerated) {
        return composer.refuse(Reason.CERTIFICATE_EXPIRED, restart.voters(this::hasExpiredCertificate))
                .or(new ExpiredAuthority(restart, composer)::check)
                .or(() -> checkConditions(tolerated))
                .or(new DifferingLists(restart, composer)::check);
    }

    private boolean hasExpiredCertificate(ObservedMember member) {
        Instant expiry = member.status().certificateExpiry();
        return expiry != null && !expiry.isAfter(now);
    }

    Optional<RestartAdvice> checkConditions(Predicate<Verdict> tolerated) {
        List<String> nonVoters =
                names(quorum.replicas(), member -> !quorum.mayVote(member) || quorum.isUnlisted(member));
        Predicate<Verdict> ignored = tolerated
                .or(verdict -> verdict.subject() != null && nonVoters.contains(verdict.subject()))
                .or(delayed::explain);
        List<Verdict> active = conditions.active(target.name(), ignored);
        if (active.isEmpty()) {
            return composer.refuse(Reason.UNKNOWN, keys(conditions.unknown(target.name(), ignored)));
        }
        return Optional.of(composer.advice(
                Reason.CONDITION_TRUE,
                keys(active),
                text.explain(Reason.CONDITION_TRUE, keys(active)),
                RefusalEnd.of(active, state.plan(), now)));
    }

    private static List<String> keys(List<Verdict> verdicts) {
        return verdicts.stream().map(Verdict::condition).distinct().toList();
    }
}
