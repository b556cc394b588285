package io.quorumwatch.restart;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.Providers;
import io.quorumwatch.state.member.Reachability;
import io.quorumwatch.state.member.Serving;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What one member contributes to its cluster now. Agents exchange it as JSON.
 *
 * @param responds whether the agent's latest scrape of it succeeded
 * @param seconds how long it has been in this state; 0 if that is unknown
 * @param processStart as in {@link Reservation}
 * @param answersReads whether it answers reads that need no leader; false from agents up to 0.6.0
 */
public record Contribution(
        String member,
        boolean voter,
        boolean responds,
        Kind kind,
        long seconds,
        @Nullable Double processStart,
        boolean answersReads) {

    /** How a member takes part. */
    public enum Kind {
        SERVES,
        /** It fails its clients or our checks, but replicates from a leader. */
        VOTES,
        /** It has a fault of its own, and may or may not still vote. */
        FAULTY,
        /** It is down, or cut off from members that serve. */
        ABSENT,
        /** It has no fault of its own, and waits for a leader. */
        WAITS,
        /** It may serve, but cannot be relied on. */
        UNKNOWN
    }

    /** The contribution of every member. */
    public static List<Contribution> of(ClusterSnapshot cluster, Instant now) {
        ClusterState state = cluster.state();
        RestartConditions conditions = new RestartConditions(state.plan(), cluster.verdicts(), now);
        return state.members().stream()
                .map(member -> of(state, member, new RestartQuorum(state, conditions, member, now), now))
                .toList();
    }

    private static Contribution of(ClusterState state, ObservedMember member, RestartQuorum quorum, Instant now) {
        Serving serving = state.serving(member.name(), now);
        Serving.Reason reason = serving.reason();
        Kind kind = reason == null
                ? member.up() && !quorum.fitness().failsClients(member) ? Kind.SERVES : Kind.UNKNOWN
                : switch (reason) {
                    case LEARNER -> Kind.SERVES;
                    case UNHEALTHY, LAGGING ->
                        member.up()
                                        && (state.soleLeader(now) != null
                                                || member.signals().isTrue(Signal.HEARS_LEADER))
                                ? Kind.VOTES
                                : Kind.FAULTY;
                    case STARTING, STOPPING, STALLED -> Kind.FAULTY;
                    case DOWN -> isGone(state, member, quorum, now) ? Kind.ABSENT : Kind.UNKNOWN;
                    case CUT_OFF -> new Providers(state, now).consensusWorks() ? Kind.ABSENT : Kind.WAITS;
                    case NO_LEADER -> Kind.WAITS;
                    case UNKNOWN -> hasNeverJoined(state, member, now) ? Kind.ABSENT : Kind.UNKNOWN;
                };
        Instant since = reason == null ? now : Objects.requireNonNullElse(serving.since(), now);
        double start = member.signals().get(Signal.START_TIME);
        return new Contribution(
                member.name(),
                quorum.mayVote(member),
                member.up(),
                kind,
                Duration.between(since, now).toSeconds(),
                Double.isFinite(start) ? start : null,
                new RestartCost(state, member, quorum, now).answersReads());
    }

    /** Peers cannot name a member that the agent has never seen, but the leader may have no link left for it. */
    private static boolean hasNeverJoined(ClusterState state, ObservedMember member, Instant now) {
        ObservedMember leader = state.soleLeader(now);
        long serving = state.members().stream()
                .filter(each -> each.up() && state.serving(each.name(), now).serves())
                .count();
        return member.lastSuccess() == null && leader != null && leader.current(Signal.BONDS) < serving;
    }

    /** A member whose port is closed or blocked may still be connected to its peers. */
    private static boolean isGone(ClusterState state, ObservedMember member, RestartQuorum quorum, Instant now) {
        return member.reachability(now) == Reachability.REFUSED
                ? quorum.stopEvidence().targetIsDown() && quorum.stopEvidence().doubtThatTargetIsDown() == null
                : state.members().stream().noneMatch(peer -> peer.up() && Objects.equals(peer.linkTo(member), true));
    }
}
