package io.quorumwatch.restart;

import static io.quorumwatch.restart.RestartCase.names;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Runs the checks behind one {@link RestartAdvice}, in order. The first that applies decides. */
final class RestartCheck {

    private final RestartCase restart;
    private final DcsChecks dcs;
    private final AdviceComposer composer;
    private final DataChecks data;
    private final QuorumChecks health;
    private final ClusterState state;
    private final ObservedMember target;
    private final RestartQuorum quorum;
    private final Repairs repairs;
    private final RestartPolicy policy;
    private final RestartCost cost;
    private final RestartText text;
    private final Instant now;

    RestartCheck(RestartCase restart, DcsHealth dcsHealth) {
        this.restart = restart;
        composer = new AdviceComposer(restart);
        dcs = new DcsChecks(restart, composer, dcsHealth);
        data = new DataChecks(restart, composer);
        health = new QuorumChecks(restart, composer);
        state = restart.state();
        target = restart.target();
        quorum = restart.quorum();
        repairs = restart.repairs();
        policy = restart.policy();
        cost = restart.cost();
        text = restart.text();
        now = restart.now();
    }

    RestartAdvice advise(Instant notBefore) {
        return dcs.withStoreFirst(runChecks(notBefore));
    }

    private RestartAdvice runChecks(Instant notBefore) {
        RestartAdvice advice = data.check().or(this::checkOwnView).orElseGet(() -> checkMember(notBefore));
        return advice.safe() && restart.mayRun()
                ? checkApproval(advice.reason())
                        .or(this::checkCutOffReader)
                        .or(this::checkLoopback)
                        .or(new FailingGateways(restart, composer)::check)
                        .or(this::checkWeights)
                        .or(this::checkStandIns)
                        .or(this::checkScans)
                        .orElse(advice)
                : advice;
    }

    /** What holds for every approval of a running member, whichever check gave it. */
    private Optional<RestartAdvice> checkApproval(Reason approval) {
        boolean outage = state.service(now).fails();
        if (outage && !approval.isRepair() && !restart.needsRestart()) {
            return Optional.of(composer.notServing());
        }
        if (!outage && !approval.isRepair()) {
            return Optional.empty();
        }
        return composer.refuse(Reason.RESTART_UNDER_WAY, new RestartsUnderWay(state, target, quorum, now).members())
                .or(data::checkLastCopy)
                .or(data::checkFirstAtDcs);
    }

    private Optional<RestartAdvice> checkOwnView() {
        return Optional.ofNullable(state.picture(now).ownMember())
                .map(own ->
                        composer.advice(Reason.MEMBERSHIP_UNKNOWN, List.of(target.name()), text.ownView(own.member())));
    }

    private Optional<RestartAdvice> checkCutOffReader() {
        return cost.ofCutOffReader()
                .map(price -> composer.advice(Reason.PROFILE_CONSTRAINT, List.of(target.name()), price));
    }

    private Optional<RestartAdvice> checkLoopback() {
        return new LoopbackAddress(state, target, quorum.voters(), now)
                .refusal()
                .map(message -> composer.advice(Reason.PROFILE_CONSTRAINT, List.of(target.name()), message));
    }

    /** In an outage, or if the target does not serve, its weight holds up nothing. */
    private Optional<RestartAdvice> checkWeights() {
        List<Signals> remaining =
                quorum.serving().stream().map(ObservedMember::signals).toList();
        if (!state.service(now).serves()
                || state.serving(target.name(), now).fails()
                || !WeightedVotes.areNoQuorum(remaining)) {
            return Optional.empty();
        }
        return Optional.of(composer.advice(
                Reason.MAJORITY_AT_RISK,
                List.of(target.name()),
                remaining.size() + 1 == quorum.votes() ? text.indispensable() : text.weightAtRisk()));
    }

    /** A node that serves can still lack what the target has. */
    private Optional<RestartAdvice> checkStandIns() {
        if (state.serving(target.name(), now).fails()) {
            return Optional.empty();
        }
        StandIns standIns = new StandIns(state, target, now);
        List<String> old = names(standIns.withOldHeads(), member -> true);
        if (!old.isEmpty()) {
            return Optional.of(composer.advice(Reason.PROFILE_CONSTRAINT, List.of(target.name()), text.oldHeads(old))
                    .endingByItself());
        }
        List<String> lacking = names(standIns.withUncheckedBlocks(), member -> true);
        return lacking.isEmpty()
                ? Optional.empty()
                : Optional.of(composer.advice(
                        Reason.PROFILE_CONSTRAINT, List.of(target.name()), text.uncheckedBlocks(lacking)));
    }

    /** This refusal ends by itself, so it comes last and hides none that lasts. */
    private Optional<RestartAdvice> checkScans() {
        StandIns standIns = new StandIns(state, target, now);
        if (!standIns.areBehindInScanning() || state.serving(target.name(), now).fails()) {
            return Optional.empty();
        }
        String explanation = text.onlyScanned(names(standIns.serving(), member -> true));
        return Optional.of(composer.advice(Reason.PROFILE_CONSTRAINT, List.of(target.name()), explanation)
                .endingByItself());
    }

    private RestartAdvice checkMember(Instant notBefore) {
        if (state.membership().votes() == 0 && quorum.replicas().isEmpty()) {
            return checkProfile().or(() -> checkLastServing(notBefore)).orElseGet(composer::nonVoter);
        }
        return composer.refuse(Reason.NOT_LOOKED_YET, restart.voters(voter -> voter.latest() == null))
                .or(this::checkAddress)
                .or(() -> checkDown(notBefore))
                .or(() -> composer.refuse(Reason.STALE, restart.voters(voter -> isStale(voter, notBefore))))
                .or(this::checkOnlyVoter)
                .or(dcs::check)
                .or(this::checkProfile)
                .or(() -> checkLastServing(notBefore))
                .or(this::checkRepair)
                .or(this::checkSuccession)
                .or(health::check)
                .orElseGet(() -> composer.advice(Reason.TOLERATED, List.of()));
    }

    /** Refusals that name a successor or other voters would not be true of it. */
    private Optional<RestartAdvice> checkOnlyVoter() {
        boolean alone = quorum.votes() == 1 && quorum.replicas().equals(List.of(target));
        boolean othersServe =
                state.plan().serviceNeeds().anyMember() && state.members().size() > 1;
        if (!alone || othersServe || !state.service(now).serves()) {
            return Optional.empty();
        }
        // A blocking condition comes first, because a planned interruption does not make that restart safe.
        return health.checkConditions(verdict -> false)
                .filter(advice -> advice.reason() == Reason.CONDITION_TRUE)
                .or(() -> Optional.of(
                        composer.advice(Reason.MAJORITY_AT_RISK, List.of(target.name()), text.onlyVoter())));
    }

    /** Where any one member is enough, another one must be proven to serve, unless this one fails anyway or has no peer to wait for. */
    private Optional<RestartAdvice> checkLastServing(Instant notBefore) {
        StandIns standIns = new StandIns(state, target, now);
        if (standIns.all().isEmpty() || state.serving(target.name(), now).fails()) {
            return Optional.empty();
        }
        List<ObservedMember> others = standIns.serving();
        if (others.stream().anyMatch(member -> !isStale(member, notBefore))) {
            return Optional.empty();
        }
        return composer.refuse(Reason.NOT_LOOKED_YET, names(state.members(), member -> member.latest() == null))
                .or(() -> composer.refuse(Reason.STALE, names(others, member -> true)))
                .or(() -> composer.refuse(Reason.LAST_SERVING, target.up() ? List.of(target.name()) : List.of()));
    }

    private Optional<RestartAdvice> checkAddress() {
        Map<String, String> duplicates = state.membership().duplicates();
        boolean duplicated = duplicates.containsKey(target.name()) || duplicates.containsValue(target.name());
        return composer.refuse(
                Reason.AMBIGUOUS_ADDRESS,
                duplicated || target.loadBalanced()
                        ? List.of(target.name())
                        : restart.voters(ObservedMember::loadBalanced));
    }

    private boolean isStale(ObservedMember voter, Instant notBefore) {
        MemberReading latest = Objects.requireNonNull(voter.latest());
        if (latest.answeredAt().isBefore(now.minus(state.plan().cluster().readingsLast()))) {
            return true;
        }
        MemberStatus.Connection probe = latest.status().connection();
        // A member that times out or fails its clients is not relied on, so its result need not be new.
        boolean reliedOn = latest.provesProcessGone() || (latest.seen() && !isKnownToFail(voter));
        return reliedOn
                && (latest.askedAt().isBefore(notBefore)
                        || (probe != null && probe.at().isBefore(notBefore)));
    }

    /** A probe that timed out is unlikely to complete again before the deadline. */
    private static boolean isKnownToFail(ObservedMember voter) {
        return Objects.equals(voter.status().healthy(), false) || voter.status().connectionFailed();
    }

    private Optional<RestartAdvice> checkDown(Instant notBefore) {
        if (quorum.stopEvidence().doubtThatTargetIsDown() != null) {
            return composer.refuse(Reason.MAY_BE_RUNNING, List.of(target.name()));
        }
        if (!quorum.stopEvidence().targetIsDown() || isStale(target, notBefore)) {
            return Optional.empty();
        }
        return new FullDatabase(restart, composer)
                .checkStart()
                .or(() -> Optional.of(
                        quorum.mayVote(target)
                                ? composer.advice(Reason.ALREADY_DOWN, List.of())
                                : composer.nonVoter()));
    }

    /** What protects only the member's own role does not apply if no service is left to protect, or if another member has that role. */
    private Optional<RestartAdvice> checkProfile() {
        boolean roleIsVoid = repairs.isNeededFor(RestartPolicy.Fault.CERTIFICATE_EXPIRED)
                || repairs.isNeededFor(RestartPolicy.Fault.STALE_ELECTOR);
        return data.checkRefusals(policy.refusals().stream().filter(refusal -> refusal.anyMember() || !roleIsVoid));
    }

    private Optional<RestartAdvice> checkSuccession() {
        return Optional.ofNullable(state.soleLeader(now))
                .flatMap(new RestartSuccession(state, target, quorum.serving(), policy.settings(), now)::check)
                .map(obstacle -> composer.advice(
                        obstacle.reason(),
                        names(obstacle.members(), member -> true),
                        state.plan().text().render(obstacle.explanation(), target.name())));
    }

    private Optional<RestartAdvice> checkRepair() {
        return repairs.needed()
                .map(repair -> data.checkRefusals(repair.refusals().stream())
                        .or(() -> health.checkConditions(verdict -> repairs.tolerates(repair, verdict)))
                        .orElseGet(() -> composer.advice(Reason.REPAIRS_MEMBER, List.of())));
    }
}
