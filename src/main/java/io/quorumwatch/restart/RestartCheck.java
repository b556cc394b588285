package io.quorumwatch.restart;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.health.MemberState;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.DroppedVoters;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Providers;
import io.quorumwatch.state.Reachability;
import io.quorumwatch.state.Serving;
import io.quorumwatch.state.UnconfiguredPrimary;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the checks behind one {@link RestartAdvice}, in order. The first that applies decides. */
final class RestartCheck {

    private final ClusterState state;
    private final DcsHealth dcsHealth;
    private final RestartConditions conditions;
    private final ObservedMember target;
    private final RestartQuorum quorum;
    private final Providers providers;
    private final RestartPolicy policy;
    private final Repairs repairs;
    private final List<Situation> situations;

    /** The causes of the situations that permit this restart. */
    private final List<String> permitting;

    private final RestartCost cost;
    private final RestartText text;
    private final Instant now;

    RestartCheck(
            ClusterState state,
            List<Verdict> verdicts,
            List<Situation> situations,
            DcsHealth dcsHealth,
            String name,
            Instant now) {
        ObservedMember member = state.member(name);
        if (member == null) {
            throw new IllegalArgumentException("no such member: " + name);
        }
        this.state = state;
        this.dcsHealth = dcsHealth;
        this.now = now;
        target = member;
        conditions = new RestartConditions(state.plan(), verdicts, now);
        quorum = new RestartQuorum(state, conditions, member, now);
        providers = new Providers(state, now);
        policy = RestartPolicy.of(state.plan().catalogue());
        this.situations = situations;
        List<Situation> own = situations.stream()
                .filter(each -> each.restarts().contains(name))
                .toList();
        permitting = own.stream().map(Situation::cause).distinct().toList();
        repairs = new Repairs(state, member, quorum, conditions, own, now);
        cost = new RestartCost(state, member, quorum, now);
        text = new RestartText(state, member, quorum, now);
    }

    RestartAdvice advise(Instant notBefore) {
        RestartAdvice advice = checkRefusals(policy.refusals().stream().filter(RestartPolicy.Refusal::protectsData))
                .or(this::checkDropped)
                .or(this::checkFence)
                .or(this::checkOutdatedPrimary)
                .or(this::checkSharedId)
                .or(this::checkOwnView)
                .orElseGet(() -> checkMember(notBefore));
        return advice.safe() && mayRun()
                ? checkApproval(advice.reason())
                        .or(this::checkCutOffReader)
                        .or(this::checkLoopback)
                        .or(this::checkScans)
                        .orElse(advice)
                : advice;
    }

    /** What holds for every approval of a running member, whichever check gave it. */
    private Optional<RestartAdvice> checkApproval(Reason approval) {
        boolean outage = state.service(now).fails();
        if (outage && !approval.isRepair() && !needsRestart()) {
            return Optional.of(notServing());
        }
        if (!outage && !approval.isRepair()) {
            return Optional.empty();
        }
        return refuse(Reason.RESTART_UNDER_WAY, new RestartsUnderWay(state, target, quorum, now).members())
                .or(this::checkLastCopy);
    }

    private Optional<RestartAdvice> checkOwnView() {
        return Optional.ofNullable(state.picture(now).ownMember())
                .map(own -> advice(Reason.MEMBERSHIP_UNKNOWN, List.of(target.name()), text.ownView(own.member())));
    }

    /** The incident remembers a change of the member list from before the agent's start. */
    private Optional<RestartAdvice> checkDropped() {
        boolean dropped = state.droppedVoters().contains(target.name())
                || fence(target)
                        .filter(fence -> fence.cause().equals(DroppedVoters.CAUSE))
                        .isPresent();
        return dropped
                ? Optional.of(advice(Reason.DATA_AT_RISK, List.of(target.name()), text.dropped()))
                : Optional.empty();
    }

    private Optional<RestartAdvice> checkSharedId() {
        return state.leadsUnderSharedId(target.name())
                ? Optional.of(advice(Reason.AMBIGUOUS_ADDRESS, List.of(target.name()), text.sharedId()))
                : Optional.empty();
    }

    private Optional<RestartAdvice> checkFence() {
        return fence(target).map(fence -> advice(Reason.DATA_AT_RISK, List.of(target.name()), text.fenced(fence)));
    }

    private Optional<RestartAdvice> checkOutdatedPrimary() {
        return new UnconfiguredPrimary(state, now).hasOutdated(target.name())
                ? Optional.of(advice(Reason.DATA_AT_RISK, List.of(target.name()), text.outdated()))
                : Optional.empty();
    }

    private Optional<RestartAdvice> checkCutOffReader() {
        return cost.ofCutOffReader().map(price -> advice(Reason.PROFILE_CONSTRAINT, List.of(target.name()), price));
    }

    private Optional<RestartAdvice> checkLoopback() {
        return new LoopbackAddress(state, target, quorum.voters(), now)
                .refusal()
                .map(message -> advice(Reason.PROFILE_CONSTRAINT, List.of(target.name()), message));
    }

    /** This refusal ends by itself, so it comes last and hides none that lasts. */
    private Optional<RestartAdvice> checkScans() {
        StandIns standIns = new StandIns(state, target, now);
        if (!standIns.areBehindInScanning() || state.serving(target.name(), now).fails()) {
            return Optional.empty();
        }
        String explanation = text.onlyScanned(names(standIns.serving(), member -> true));
        return Optional.of(advice(Reason.PROFILE_CONSTRAINT, List.of(target.name()), explanation));
    }

    /** Whether there is evidence for that: a fault of its own, a step that restarts it, or a repair of the profile. */
    private boolean needsRestart() {
        Serving.Reason fault = state.serving(target.name(), now).reason();
        return (fault != null && fault.isOwnFault() && fault != Serving.Reason.CUT_OFF)
                || RestartQuorum.failedToStart(target)
                || !permitting.isEmpty()
                || repairs.needed().isPresent();
    }

    private Optional<RestartAdvice> checkLastCopy() {
        return state.service(now).fails() && cost.holdsLastCopy()
                ? Optional.of(advice(
                        Reason.DATA_AT_RISK,
                        List.of(target.name()),
                        cost.lastCopy() + " This ends when another member responds."))
                : Optional.empty();
    }

    private RestartAdvice checkMember(Instant notBefore) {
        if (state.membership().votes() == 0 && quorum.replicas().isEmpty()) {
            return checkProfile().or(() -> checkLastServing(notBefore)).orElseGet(this::nonVoter);
        }
        return refuse(Reason.NOT_LOOKED_YET, voters(voter -> voter.latest() == null))
                .or(this::checkAddress)
                .or(() -> checkDown(notBefore))
                .or(() -> refuse(Reason.STALE, voters(voter -> isStale(voter, notBefore))))
                .or(this::checkOnlyVoter)
                .or(this::checkDcs)
                .or(this::checkProfile)
                .or(() -> checkLastServing(notBefore))
                .or(this::checkRepair)
                .or(this::checkSuccession)
                .or(() -> checkHealth()
                        .map(advice -> advice.safe() ? advice : checkPermitted().orElse(advice)))
                .orElseGet(() -> advice(Reason.TOLERATED, List.of()));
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
        return checkConditions(verdict -> false)
                .filter(advice -> advice.reason() == Reason.CONDITION_TRUE)
                .or(() -> Optional.of(advice(Reason.MAJORITY_AT_RISK, List.of(target.name()), text.onlyVoter())));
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
        return refuse(Reason.NOT_LOOKED_YET, names(state.members(), member -> member.latest() == null))
                .or(() -> refuse(Reason.STALE, names(others, member -> true)))
                .or(() -> refuse(Reason.LAST_SERVING, target.up() ? List.of(target.name()) : List.of()));
    }

    private Optional<RestartAdvice> checkHealth() {
        return checkLost().or(this::checkCluster).or(this::checkQuorum).or(this::checkService);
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
                || allowed.stream().anyMatch(repair -> repairs.tolerates(repair, verdict));
        return new SpreadingChange(state, quorum, conditions, now)
                .origin(target)
                .map(changed -> advice(Reason.PROFILE_CONSTRAINT, List.of(changed), text.spreads(changed)))
                .or(() -> checkRejoin(tolerated))
                .or(this::checkRoles)
                .or(() -> Optional.of(
                        advice(Reason.RECOMMENDED, List.of(), text.recommended(permitting, allowed.isEmpty()))));
    }

    /** What an approved restart stops; empty if nothing that clients still use. */
    String price() {
        return mayRun() ? new RestartWarnings(state, target, repairs, conditions, now).price() : "";
    }

    /** What a step must add to a refusal that waiting may never end; empty for any other. */
    String wayOut(RestartAdvice refusal) {
        boolean outlasted =
                new LastingOutage(state, conditions, now).outlasts(refusal.reason(), refusal.blocking(), target.name());
        return outlasted ? adviceInLastingOutage() : "";
    }

    /** The voters whose recovery can end a refusal. A repair needs no quorum, and so waits only for those that do not respond. */
    List<ObservedMember> awaitedVoters() {
        boolean isRepair = repairs.needed().isPresent() || !repairs.permitted().isEmpty();
        return quorum.mayVote(target)
                ? quorum.unreliable().stream()
                        .filter(voter -> fence(voter).isEmpty() && !(isRepair && voter.up()))
                        .toList()
                : List.of();
    }

    /** The situation for which the member was stopped, if a plain start would bring it back. */
    private Optional<Situation> fence(ObservedMember member) {
        Runbook runbook = Runbook.of(state.plan().catalogue());
        return situations.stream()
                .filter(each -> !member.up()
                        && each.proven()
                        && each.subjects().contains(member.name())
                        && runbook.keepsStopped(each.cause()))
                .findFirst();
    }

    private Optional<RestartAdvice> checkAddress() {
        Map<String, String> duplicates = state.membership().duplicates();
        boolean duplicated = duplicates.containsKey(target.name()) || duplicates.containsValue(target.name());
        return refuse(
                Reason.AMBIGUOUS_ADDRESS,
                duplicated || target.loadBalanced() ? List.of(target.name()) : voters(ObservedMember::loadBalanced));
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
        if (quorum.doubtThatTargetIsDown() != null) {
            return refuse(Reason.MAY_BE_RUNNING, List.of(target.name()));
        }
        if (!quorum.targetIsDown() || isStale(target, notBefore)) {
            return Optional.empty();
        }
        return Optional.of(quorum.mayVote(target) ? advice(Reason.ALREADY_DOWN, List.of()) : nonVoter());
    }

    /** What protects only the member's own role does not apply if no service is left to protect, or if another member has that role. */
    private Optional<RestartAdvice> checkProfile() {
        boolean roleIsVoid = repairs.isNeededFor(RestartPolicy.Fault.CERTIFICATE_EXPIRED)
                || repairs.isNeededFor(RestartPolicy.Fault.STALE_ELECTOR);
        return checkRefusals(policy.refusals().stream().filter(refusal -> refusal.anyMember() || !roleIsVoid));
    }

    private Optional<RestartAdvice> checkRefusals(Stream<RestartPolicy.Refusal> refusals) {
        return new ProfileRefusals(state, target, permitting, now)
                .first(refusals)
                .map(match -> advice(
                        match.refusal().protectsData() ? Reason.DATA_AT_RISK : Reason.PROFILE_CONSTRAINT,
                        match.members(),
                        match.message()));
    }

    /** A DCS that only rejects writes still renews leases, so the members themselves show no fault. */
    private Optional<RestartAdvice> checkDcs() {
        String dcs = policy.needsDcs(target.signals()) ? DcsHealth.nameIn(state.plan()) : null;
        return Optional.ofNullable(dcs)
                .map(dcsHealth::doubt)
                .map(doubt -> advice(
                        Reason.PROFILE_CONSTRAINT,
                        List.of(target.name()),
                        "The DCS " + dcs + " is not known to serve (" + doubt + "), and without it, stopping "
                                + target.name() + " can stop writes. Run `quorumwatch explain " + dcs + "`."));
    }

    private Optional<RestartAdvice> checkSuccession() {
        return Optional.ofNullable(state.soleLeader(now))
                .flatMap(new RestartSuccession(state, target, quorum.serving(), policy.settings(), now)::check)
                .map(obstacle -> advice(
                        obstacle.reason(),
                        names(obstacle.members(), member -> true),
                        state.plan().text().render(obstacle.explanation(), target.name())));
    }

    private Optional<RestartAdvice> checkRepair() {
        return repairs.needed()
                .map(repair -> checkRefusals(repair.refusals().stream())
                        .or(() -> checkConditions(verdict -> repairs.tolerates(repair, verdict)))
                        .orElseGet(() -> advice(Reason.REPAIRS_MEMBER, List.of())));
    }

    private Optional<RestartAdvice> checkLost() {
        return new LostMember(state, target, quorum, conditions, now)
                .prove(repairs.hasProvenFault())
                .map(proof -> {
                    if (proof.kind() == LostMember.Kind.NO_VOTE) {
                        return checkConditions(proof.tolerated()).orElseGet(this::nonVoter);
                    }
                    return checkRejoin(proof.tolerated())
                            .or(this::checkRoles)
                            .or(this::checkService)
                            .orElseGet(() -> proof.kind() == LostMember.Kind.HIDDEN
                                    ? advice(Reason.TOLERATED, List.of(), text.hidden())
                                    : advice(Reason.ALREADY_FAILING, List.of()));
                });
    }

    /** It comes last, because the other reasons name the member or condition at fault. */
    private Optional<RestartAdvice> checkService() {
        boolean refused =
                !state.service(now).serves() && quorum.mayVote(target) && !providers.allowRestartOf(target.name());
        return refused ? Optional.of(notServing()) : Optional.empty();
    }

    private RestartAdvice notServing() {
        String reason = Objects.requireNonNull(state.service(now).reason()).word();
        return advice(
                Reason.NOT_SERVING,
                List.of(),
                "The cluster is not known to serve (" + reason + ").",
                RefusalEnd.of(Reason.NOT_SERVING, state.plan()));
    }

    /** A voter with a cluster of its own never catches up, so its condition is the better reason. */
    private Optional<RestartAdvice> checkCluster() {
        Predicate<ObservedMember> behind =
                voter -> quorum.role(voter) == MemberState.BOOTING || quorum.role(voter) == MemberState.CATCHING_UP;
        return refuse(Reason.NOT_CAUGHT_UP, voters(behind.and(voter -> !voter.isAlone())))
                .or(() -> checkRejoin(verdict -> false))
                .or(() -> refuse(Reason.NOT_CAUGHT_UP, voters(behind)));
    }

    /** Checks what can keep the restarted member out, or get worse while it is away. */
    private Optional<RestartAdvice> checkRejoin(Predicate<Verdict> tolerated) {
        return refuse(Reason.CERTIFICATE_EXPIRED, voters(this::hasExpiredCertificate))
                .or(() -> checkConditions(tolerated))
                .or(() -> refuse(Reason.MEMBERSHIP_UNKNOWN, conflictingLists()));
    }

    private boolean hasExpiredCertificate(ObservedMember member) {
        Instant expiry = member.status().certificateExpiry();
        return expiry != null && !expiry.isAfter(now);
    }

    private List<String> conflictingLists() {
        List<ObservedMember> reporting = quorum.replicas().stream()
                .filter(member -> member.up() && member.status().members() != null)
                .toList();
        long versions = reporting.stream()
                .map(member -> Set.copyOf(Objects.requireNonNull(member.status().members())))
                .distinct()
                .count();
        return names(reporting, member -> versions > 1);
    }

    private Optional<RestartAdvice> checkConditions(Predicate<Verdict> tolerated) {
        List<String> nonVoters =
                names(quorum.replicas(), member -> !quorum.mayVote(member) || quorum.isUnlisted(member));
        Predicate<Verdict> ignored =
                tolerated.or(verdict -> verdict.subject() != null && nonVoters.contains(verdict.subject()));
        List<Verdict> active = conditions.active(target.name(), ignored);
        if (active.isEmpty()) {
            return refuse(Reason.UNKNOWN, keys(conditions.unknown(target.name(), ignored)));
        }
        return Optional.of(advice(
                Reason.CONDITION_TRUE,
                keys(active),
                text.explain(Reason.CONDITION_TRUE, keys(active)),
                RefusalEnd.of(active, state.plan(), now)));
    }

    private static List<String> keys(List<Verdict> verdicts) {
        return verdicts.stream().map(Verdict::condition).distinct().toList();
    }

    private Optional<RestartAdvice> checkQuorum() {
        if (!quorum.mayVote(target)) {
            return Optional.of(nonVoter());
        }
        if (providers.spare().orElse(0) > 0) {
            return Optional.of(advice(Reason.TOLERATED, List.of(), "Another member keeps serving, and one is enough."));
        }
        List<String> leaders = leaders();
        if (leaders.size() != 1) {
            return Optional.of(advice(Reason.NO_SINGLE_LEADER, leaders.isEmpty() ? voters(voter -> true) : leaders));
        }
        if (quorum.votes() == 1 && quorum.voters().equals(List.of(target)) && target.up()) {
            return Optional.of(advice(Reason.MAJORITY_AT_RISK, List.of(target.name()), text.onlyWriter()));
        }
        return refuse(Reason.NOT_SERVING, voters(voter -> !voter.equals(target) && quorum.failsClients(voter)))
                .or(() -> refuse(
                        Reason.MAJORITY_AT_RISK,
                        quorum.remaining() < quorum.majority() ? List.of(target.name()) : List.of()))
                .or(this::checkRoles)
                // This includes the target, whose restart would erase its history, also of a dropout that has only
                // begun.
                .or(() -> refuse(Reason.UNSTABLE, voters(quorum::blocksRoutineRestart)))
                .or(() -> refuse(Reason.STALE, target.up() || target.stopped() ? List.of() : List.of(target.name())));
    }

    private Optional<RestartAdvice> checkRoles() {
        boolean votersKnown = state.membership().listed() || state.plan().saysCommitteeSize();
        return refuse(
                Reason.MEMBERSHIP_UNKNOWN,
                voters(voter ->
                        !votersKnown && !voter.equals(target) && voter.status().roleUncertain()));
    }

    private List<String> leaders() {
        return state.leaders(now).stream().sorted().toList();
    }

    private RestartAdvice nonVoter() {
        return advice(Reason.NO_VOTE, List.of(target.name()));
    }

    private Optional<RestartAdvice> refuse(Reason reason, List<String> blocking) {
        return blocking.isEmpty() ? Optional.empty() : Optional.of(advice(reason, blocking));
    }

    private RestartAdvice advice(Reason reason, List<String> blocking) {
        return advice(reason, blocking, text.explain(reason, blocking), RefusalEnd.of(reason, state.plan()));
    }

    private RestartAdvice advice(Reason reason, List<String> blocking, String explanation) {
        return advice(reason, blocking, explanation, "");
    }

    /** The end says when a refusal ends, or what ends it. */
    private RestartAdvice advice(Reason reason, List<String> blocking, String explanation, String end) {
        boolean stopsProcess = reason.isSafe() && mayRun();
        boolean outlasted = new LastingOutage(state, conditions, now).outlasts(reason, blocking, target.name());
        String message = Stream.of(
                        explanation,
                        outlasted && RefusalEnd.asksOnlyToWait(reason) ? "" : end,
                        outlasted ? adviceInLastingOutage() : RefusalEnd.lastsWithFault(reason) ? adviceInOutage() : "")
                .filter(part -> !part.isBlank())
                .collect(Collectors.joining(" "));
        RestartWarnings warnings = new RestartWarnings(state, target, repairs, conditions, now);
        return new RestartAdvice(
                reason.isSafe(),
                reason,
                quorum.votes(),
                quorum.majority(),
                quorum.remaining(),
                tolerance(),
                leaders().contains(target.name()),
                blocking,
                message.strip(),
                stopsProcess ? warnings.all() : reason.isSafe() ? warnings.ofStart() : List.of(),
                stopsProcess && warnings.causesOutage(),
                RefusalEnd.nextStep(reason, situations));
    }

    /** Such a refusal lasts as long as the outage, so a person who knows more than the agent must be able to decide. */
    private String adviceInOutage() {
        if (target.up()) {
            return state.service(now).fails() && !needsRestart() ? cost.describe() : "";
        }
        return mayHang() && !state.service(now).serves() ? text.unprovenHang() : "";
    }

    private String adviceInLastingOutage() {
        return mayHang() ? text.unprovenHang() : cost.describeUnprovenRemedy();
    }

    private boolean mayHang() {
        return !target.up() && target.connectivity().isSilent() && permitting.isEmpty();
    }

    private boolean mayRun() {
        return target.reachability(now) != Reachability.REFUSED
                || state.picture(now).presence(target.name()).runs();
    }

    private long tolerance() {
        if (!providers.all().isEmpty()) {
            return providers.spare().orElse(0);
        }
        Number evaluated = conditions.failureTolerance();
        return evaluated != null
                ? evaluated.longValue()
                : Math.max(0, voters(ObservedMember::up).size() - quorum.majority());
    }

    private List<String> voters(Predicate<ObservedMember> filter) {
        return names(quorum.voters(), filter);
    }

    private static List<String> names(List<ObservedMember> members, Predicate<ObservedMember> filter) {
        return members.stream()
                .filter(filter)
                .map(ObservedMember::name)
                .sorted()
                .toList();
    }
}
