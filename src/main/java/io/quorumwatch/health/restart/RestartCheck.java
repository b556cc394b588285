package io.quorumwatch.health.restart;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.desk.health.ClusterSnapshot;
import io.quorumwatch.desk.health.MemberState;
import io.quorumwatch.health.restart.RestartAdvice.Reason;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Reachability;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Runs the checks behind one {@link RestartAdvice}, in order. The first that applies decides. */
final class RestartCheck {

    /** Conditions of these concerns also block a restart while they are unknown or about to fire. */
    private static final Set<Concern> VITAL =
            Set.of(Concern.LEADER, Concern.BOND, Concern.RAFT, Concern.MEMBER, Concern.WATCHER);

    private final ClusterSnapshot cluster;
    private final ClusterState state;
    private final ObservedMember target;
    private final RestartQuorum quorum;
    private final RestartPolicy policy;
    private final Instant now;

    RestartCheck(ClusterSnapshot cluster, String name, Instant now) {
        ObservedMember member = cluster.state().member(name);
        if (member == null) {
            throw new IllegalArgumentException("no such member: " + name);
        }
        this.cluster = cluster;
        this.now = now;
        state = cluster.state();
        target = member;
        quorum = new RestartQuorum(cluster, member);
        policy = RestartPolicy.of(state.plan().catalogue());
    }

    RestartAdvice advise(Instant notBefore) {
        if (cluster.votes() == 0 && quorum.replicas().isEmpty()) {
            return checkProfile().orElseGet(this::nonVoter);
        }
        return refuse(Reason.NOT_LOOKED_YET, voters(voter -> voter.latest() == null))
                .or(this::checkAddress)
                .or(() -> checkDown(notBefore))
                .or(() -> refuse(Reason.STALE, voters(voter -> isStale(voter, notBefore))))
                .or(this::checkProfile)
                .or(this::checkRepair)
                .or(this::checkCluster)
                .or(this::checkQuorum)
                .orElseGet(() -> advice(Reason.TOLERATED, List.of()));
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
        if (latest.answeredAt().isBefore(now.minus(cluster.freshFor()))) {
            return true;
        }
        MemberStatus.Connection probe = latest.status().connection();
        // A member that times out is not relied on, so its result need not be new.
        return (latest.seen() || latest.provesProcessGone())
                && (latest.askedAt().isBefore(notBefore)
                        || (probe != null && probe.at().isBefore(notBefore)));
    }

    private Optional<RestartAdvice> checkDown(Instant notBefore) {
        if (!quorum.targetIsDown() || isStale(target, notBefore)) {
            return Optional.empty();
        }
        return Optional.of(quorum.mayVote(target) ? advice(Reason.ALREADY_DOWN, List.of()) : nonVoter());
    }

    private Optional<RestartAdvice> checkProfile() {
        return policy.refusals().stream()
                .filter(refusal ->
                        !refusal.onlyWithLeader() || !cluster.leaders().isEmpty())
                .filter(refusal -> !matching(refusal).isEmpty())
                .findFirst()
                .map(refusal -> advice(
                        Reason.PROFILE_CONSTRAINT,
                        matching(refusal),
                        state.plan()
                                .text()
                                .render(refusal.message(), matching(refusal).get(0))));
    }

    private List<String> warnings() {
        return policy.warnings().stream()
                .filter(warning -> warning.roles().isEmpty()
                        || warning.roles().contains(target.config().role()))
                .filter(warning -> warning.signal() == null
                        || target.signals().get(warning.signal())
                                > warning.above().in(state.plan()))
                .map(warning -> state.plan().text().render(warning.message(), target.name()))
                .toList();
    }

    private List<String> matching(RestartPolicy.Refusal refusal) {
        return names(
                refusal.anyMember() ? state.members() : List.of(target),
                member -> member.reachability(now) != Reachability.REFUSED
                        && member.signals().get(refusal.signal())
                                > refusal.above().in(state.plan()));
    }

    private Optional<RestartAdvice> checkRepair() {
        return policy.repairs().stream()
                .filter(repair -> target.up() && !target.signals().isTrue(Signal.LEADS) && needs(repair))
                .findFirst()
                .map(repair ->
                        checkConditions(repair.despite()).orElseGet(() -> advice(Reason.REPAIRS_MEMBER, List.of())));
    }

    private boolean needs(RestartPolicy.Repair repair) {
        String signal = repair.signal();
        return (signal != null && target.signals().get(signal) > 0)
                || cluster.verdicts().stream()
                        .anyMatch(verdict -> verdict.firing()
                                && target.name().equals(verdict.subject())
                                && repair.conditions().contains(verdict.condition()));
    }

    private Optional<RestartAdvice> checkCluster() {
        return refuse(
                        Reason.NOT_CAUGHT_UP,
                        voters(voter -> quorum.role(voter) == MemberState.BOOTING
                                || quorum.role(voter) == MemberState.CATCHING_UP))
                .or(() -> refuse(Reason.CERTIFICATE_EXPIRED, voters(this::hasExpiredCertificate)))
                .or(() -> checkConditions(Set.of()))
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

    private Optional<RestartAdvice> checkConditions(Set<String> tolerated) {
        return refuse(Reason.CONDITION_TRUE, conditions(tolerated, this::isActive))
                .or(() -> refuse(Reason.UNKNOWN, conditions(tolerated, RestartCheck::isUnknown)));
    }

    private boolean isActive(Verdict verdict) {
        return (verdict.firing() && verdict.severity() != Severity.INFO)
                || (VITAL.contains(verdict.concern()) && cluster.looming().contains(verdict));
    }

    private static boolean isUnknown(Verdict verdict) {
        return verdict.state() == VerdictState.UNKNOWN
                && VITAL.contains(verdict.concern())
                && UnknownReason.countsAgainstHealth(verdict.reason());
    }

    private List<String> conditions(Set<String> tolerated, Predicate<Verdict> filter) {
        List<String> learners = names(quorum.replicas(), member -> !quorum.mayVote(member));
        return cluster.verdicts().stream()
                .filter(filter)
                .filter(verdict -> verdict.subject() == null || !learners.contains(verdict.subject()))
                .map(Verdict::condition)
                .filter(key -> !tolerated.contains(key) && !policy.ignored().contains(key))
                .distinct()
                .toList();
    }

    private Optional<RestartAdvice> checkQuorum() {
        if (!quorum.mayVote(target)) {
            return Optional.of(nonVoter());
        }
        List<String> leaders = cluster.leaders();
        if (leaders.size() != 1) {
            return Optional.of(advice(Reason.NO_SINGLE_LEADER, leaders.isEmpty() ? voters(voter -> true) : leaders));
        }
        boolean votersKnown = state.membership().listed() || state.plan().saysCommitteeSize();
        return refuse(Reason.NOT_SERVING, voters(voter -> !voter.equals(target) && RestartQuorum.failsClients(voter)))
                .or(() -> refuse(
                        Reason.MAJORITY_AT_RISK,
                        quorum.remaining() < quorum.majority() ? List.of(target.name()) : List.of()))
                .or(() -> refuse(
                        Reason.MEMBERSHIP_UNKNOWN,
                        voters(voter -> !votersKnown
                                && !voter.equals(target)
                                && voter.status().roleUncertain())));
    }

    private RestartAdvice nonVoter() {
        return advice(Reason.NO_VOTE, List.of(target.name()));
    }

    private Optional<RestartAdvice> refuse(Reason reason, List<String> blocking) {
        return blocking.isEmpty() ? Optional.empty() : Optional.of(advice(reason, blocking));
    }

    private RestartAdvice advice(Reason reason, List<String> blocking) {
        String template = reason.template()
                .replace("{remaining}", Integer.toString(quorum.remaining()))
                .replace("{voters}", Integer.toString(quorum.votes()))
                .replace("{majority}", Integer.toString(quorum.majority()));
        String text = state.plan().text().render(template, target.name());
        return advice(reason, blocking, text.replace("{blocking}", String.join(", ", blocking)));
    }

    private RestartAdvice advice(Reason reason, List<String> blocking, String explanation) {
        boolean stopsProcess = reason.isSafe() && target.reachability(now) != Reachability.REFUSED;
        long tolerance = cluster.figure(Condition.QUORUM_MARGIN, Figures.FAILURE_TOLERANCE) instanceof Number evaluated
                ? evaluated.longValue()
                : Math.max(0, voters(ObservedMember::up).size() - quorum.majority());
        return new RestartAdvice(
                reason.isSafe(),
                reason,
                quorum.votes(),
                quorum.majority(),
                quorum.remaining(),
                tolerance,
                cluster.leaders().contains(target.name()),
                blocking,
                explanation,
                stopsProcess ? warnings() : List.of());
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
