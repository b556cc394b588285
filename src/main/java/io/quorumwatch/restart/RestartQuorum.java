package io.quorumwatch.restart;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Declarations;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.health.MemberState;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.CheckFailure;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.Departures;
import io.quorumwatch.state.Membership;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Providers;
import io.quorumwatch.state.Reachability;
import io.quorumwatch.state.ReportedPeers;
import io.quorumwatch.state.SelfReport;
import io.quorumwatch.state.Serving;
import io.quorumwatch.state.Stability;
import io.quorumwatch.state.picture.Change;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Counts the voters that are certain to remain while one member restarts. Every doubt is resolved against the restart. */
final class RestartQuorum {

    /** A shorter failure may be one flap. A restart would erase the member's history, and hide that the next one is due. */
    static final Duration LASTING_FAILURE = Duration.ofSeconds(30);

    /** A start that makes no progress for this long counts as hung. */
    private static final Duration HUNG_START = Duration.ofMinutes(2);

    private static final String LEARNER_ROLE = "learner";
    private static final String START_FAILED = "start-failed";
    private static final Set<MemberState> PARTICIPATING_ROLES = Set.of(MemberState.LEADER, MemberState.FOLLOWER);

    private final ClusterState state;
    private final RestartConditions conditions;
    private final Instant now;
    private final ObservedMember target;
    private final Membership membership;

    /** Voters and learners, each once. */
    private final List<ObservedMember> replicas;

    private final List<ObservedMember> voters;

    /** Computed on first use, because several checks need it and each voter's role takes a search of the verdicts. */
    private @Nullable List<ObservedMember> servingVoters;

    RestartQuorum(ClusterState state, RestartConditions conditions, ObservedMember target, Instant now) {
        this.state = state;
        this.conditions = conditions;
        this.now = now;
        this.target = target;
        membership = state.membership();
        replicas = state.members().stream()
                .filter(member -> membership.group().contains(member.name())
                        || (member.config().role().equals(LEARNER_ROLE)
                                && !membership.duplicates().containsKey(member.name())))
                .toList();
        voters = replicas.stream()
                .filter(member -> membership.voters().contains(member.name()))
                .toList();
    }

    List<ObservedMember> replicas() {
        return replicas;
    }

    List<ObservedMember> voters() {
        return voters;
    }

    /** Whether the member votes, or the evidence that it does not is weak. */
    boolean mayVote(ObservedMember member) {
        boolean doubtful = membership.listed()
                ? member.identity() == null && membership.group().contains(member.name())
                : member.signals().isFalse(Signal.LEARNER);
        return membership.voters().contains(member.name()) || (doubtful && replicas.contains(member));
    }

    /** Whether another member than the target has no place on the member list, such as a client's pod that the selector matches. */
    boolean isUnlisted(ObservedMember member) {
        return membership.listed()
                && !member.equals(target)
                && !membership.voters().contains(member.name());
    }

    /** The number of votes, raised where metrics suggest more voters than the configuration does. */
    int votes() {
        if (membership.listed()) {
            return membership.votes();
        }
        int known = replicas.stream()
                .filter(ObservedMember::up)
                .mapToInt(member -> member.status().knownIds().size())
                .max()
                .orElse(0);
        int accountedFor = Math.max(replicas.size(), membership.votes() + replicas.size() - voters().size());
        boolean maybePromoted = mayVote(target) && !membership.voters().contains(target.name());
        return membership.votes()
                + Math.max(0, known - accountedFor)
                + (maybePromoted ? 1 : 0)
                + ReportedPeers.unknownPeers(state);
    }

    int majority() {
        return state.topology().quorumOf(votes());
    }

    /** The other voters that serve now. */
    List<ObservedMember> serving() {
        if (servingVoters == null) {
            servingVoters = voters.stream()
                    .filter(voter -> !voter.equals(target) && participates(voter) && !failsClients(voter))
                    .toList();
        }
        return servingVoters;
    }

    /** The other voters that serve, and have not dropped out recently. */
    List<ObservedMember> reliable() {
        return serving().stream().filter(voter -> !isUnstable(voter)).toList();
    }

    /** The other voters that are not {@link #reliable()}. */
    List<ObservedMember> unreliable() {
        List<ObservedMember> reliable = reliable();
        return voters().stream()
                .filter(voter -> !voter.equals(target) && !reliable.contains(voter))
                .toList();
    }

    /** Whether the member is linked to enough voters to form a majority with them. */
    boolean isInMajority(ObservedMember member) {
        return linkCount(member) + 1 >= majority();
    }

    /** How many of {@link #serving()} certainly vote and are connected to a majority. */
    int remaining() {
        return connected(serving());
    }

    /** The other voters that follow or are the leader and keep up, even if they reject their clients. */
    List<ObservedMember> replicating() {
        return voters().stream()
                .filter(voter -> !voter.equals(target) && participates(voter))
                .filter(voter -> !isBehind(voter))
                .toList();
    }

    /** Whether the member's latest scrape showed no progress, although entries were waiting. */
    boolean isBehind(ObservedMember member) {
        return stoppedReplicating(member) || stoppedApplying(member);
    }

    /** How many of these voters certainly vote and are connected to a majority among them. */
    int connected(List<ObservedMember> staying) {
        int linksNeeded = majority() - 1;
        long connected = staying.stream()
                .filter(voter ->
                        linksWithin(voter, staying) - SilentFollowerLinks.doubted(voter, staying) >= linksNeeded)
                .count();
        // If committee-size is lower than the number of apparent voters, some of them are learners.
        int hiddenLearners = Math.max(0, voters().size() - membership.votes());
        return (int) Math.max(0, connected - hiddenLearners);
    }

    /**
     * Why a voter whose port is closed may still run, as a template; null if nothing suggests that. Without a mesh, links are derived from
     * the agent's own scrapes and cannot confirm them, so the responding members must account for the leader and all its followers.
     */
    @Nullable
    String doubtThatTargetIsDown() {
        Instant closed = target.failingSince();
        if (closed == null || !target.stopped() || !mayVote(target)) {
            return null;
        }
        if (target.checks().stream()
                .anyMatch(check -> check.passed() && check.at().isAfter(closed))) {
            return "it has passed a client check since";
        }
        if (state.plan().catalogue().topology() == Topology.MESH) {
            return null;
        }
        List<ObservedMember> leaders = replicas.stream()
                .filter(member -> member.current(Signal.LEADS) > 0)
                .toList();
        List<ObservedMember> following = replicas.stream()
                .filter(member -> member.current(Signal.HEARS_LEADER) > 0 && !leaders.contains(member))
                .toList();
        if (leaders.isEmpty()) {
            return following.isEmpty() ? null : "{term:followers} report a {term:leader} that the agent does not see";
        }
        long seen = following.stream().filter(this::mayVote).count();
        String setting = RestartPolicy.of(state.plan().catalogue()).settings().get(Signal.FOLLOWERS);
        for (ObservedMember leader : leaders) {
            double counted = leader.current(Signal.FOLLOWERS);
            if (counted > seen) {
                return "the {term:leader} counts more {term:followers} (" + (long) counted + ") than the agent sees ("
                        + seen + ")";
            }
            if (Double.isNaN(counted) && setting != null) {
                return "cannot read " + setting;
            }
            if (Double.isNaN(counted) && seen + 1 < majority()) {
                return "the {term:leader} is still in office, which takes more {term:followers} than the agent sees";
            }
        }
        return null;
    }

    /** Whether the target is certainly not running. A refused connection alone may just mean a wrong or closed metrics port. */
    boolean targetIsDown() {
        MemberReading latest = target.latest();
        if (latest == null || !latest.provesProcessGone()) {
            return false;
        }
        if (!mayVote(target)) {
            return true;
        }
        List<ObservedMember> peers =
                replicas.stream().filter(ObservedMember::up).toList();
        if (!peers.isEmpty() && peers.stream().allMatch(peer -> lacksTarget(peer, peers))) {
            return true;
        }
        // In an outage, peers may be frozen or report no links. Then a port that used to be open is the evidence.
        if (target.lastSuccess() == null || peers.stream().anyMatch(this::hasTarget)) {
            return false;
        }
        ObservedMember leader = state.soleLeader(now);
        if (leader != null && leader.up()) {
            return lacksTarget(leader, peers);
        }
        return !target.equals(state.lastLeader())
                || peers.stream().noneMatch(peer -> peer.signals().isTrue(Signal.HEARS_LEADER));
    }

    /** Whether the peer names the target as connected, or has more links than the other running members can explain. */
    private boolean hasTarget(ObservedMember peer) {
        Boolean link = peer.linkTo(target);
        return link != null
                ? link
                : linkCount(peer)
                        > replicas.stream()
                                .filter(other ->
                                        mayBeLinked(peer, other) && other.reachability(now) != Reachability.REFUSED)
                                .count();
    }

    private boolean lacksTarget(ObservedMember peer, List<ObservedMember> responding) {
        Boolean link = peer.linkTo(target);
        return link != null
                ? !link
                : linkCount(peer)
                        <= responding.stream()
                                .filter(other -> mayBeLinked(peer, other))
                                .count();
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

    /** Whether the member responds, and reports that its latest attempt to start has failed. */
    static boolean failedToStart(ObservedMember member) {
        return member.up() && member.signals().isTrue(START_FAILED);
    }

    /** Whether the member responds, but clients cannot use it. */
    boolean failsClients(ObservedMember member) {
        return member.up()
                && (symptom(member) != null || state.serving(member.name(), now).fails() || stoppedReplicating(member));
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

    /** Whether the member dropped out so recently that it may do so again during the restart. */
    private boolean isUnstable(ObservedMember member) {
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

    private static boolean stoppedApplying(ObservedMember member) {
        MemberReading previous = member.previousSuccess();
        return previous != null
                && member.increase(Signal.APPLIED_INDEX) == 0
                && member.signals().get(Signal.APPLIED_INDEX)
                        < previous.signals().get(Signal.COMMIT_INDEX);
    }

    MemberState role(ObservedMember member) {
        return MemberState.of(state, member, now, condition -> conditions.state(condition, member.name()));
    }

    /** A member list can show a learner as a voter while Raft does not count it, so the member must agree that it votes. */
    private boolean participates(ObservedMember voter) {
        return voter.up()
                && !voter.signals().isTrue(Signal.LEARNER)
                && SelfReport.transition(voter) == null
                && !voter.signals().isTrue(Departures.LEAVING)
                && PARTICIPATING_ROLES.contains(role(voter));
    }

    /** A lower bound of the voter's links to the given members. A link that names no peer is assumed to lead elsewhere if it can. */
    private double linksWithin(ObservedMember voter, List<ObservedMember> members) {
        long named = members.stream()
                .filter(peer -> Objects.equals(voter.linkTo(peer), true))
                .count();
        long elsewhere = replicas.stream()
                .filter(peer -> !members.contains(peer) && mayBeLinked(voter, peer))
                .filter(peer -> Objects.equals(voter.linkTo(peer), true)
                        || peer.reachability(now) != Reachability.REFUSED
                        || isHiddenTarget(peer))
                .count();
        long possible =
                members.stream().filter(peer -> mayBeLinked(voter, peer)).count();
        int unwatched = Math.max(0, membership.size() - membership.group().size());
        return Math.max((double) named, Math.min((double) possible, linkCount(voter) - (double) elsewhere - unwatched));
    }

    private boolean isHiddenTarget(ObservedMember member) {
        return member.equals(target)
                && state.picture(now).presence(member.name()).mayBeLinked();
    }

    private static boolean mayBeLinked(ObservedMember member, ObservedMember peer) {
        return !member.equals(peer) && !Objects.equals(member.linkTo(peer), false);
    }

    /** {@code NaN}, which fails every comparison, if the member does not report its links. */
    private static double linkCount(ObservedMember member) {
        return member.links().isEmpty()
                ? member.signals().get(Signal.BONDS)
                : Collections.frequency(member.links().values(), true);
    }

    /** Whether a stable majority stays during a repair. It must serve, unless the cluster already rejects its clients. */
    boolean keepsMajorityForRepair() {
        if (state.leaders(now).size() != 1) {
            return false;
        }
        if (state.service(now).fails()) {
            List<ObservedMember> stable = replicating().stream()
                    .filter(voter -> !now.isBefore(state.stability(voter.name()).unstableUntil()))
                    .toList();
            return connected(stable) >= majority();
        }
        boolean mayFlap = (isUnstable(target) || !target.up()) && now.isBefore(targetFailureConfirmedAt());
        return !mayFlap && new Providers(state, now).consensusWorks() && connected(reliable()) >= majority();
    }
}
