package io.quorumwatch.state;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.channel.Approval;
import io.quorumwatch.state.picture.LinkGraph;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds when clients began to fail, which is often before any member reports a fault. Immutable.
 *
 * @param leader the leader at the latest proof of service
 * @param committedAt the latest commit that a follower, a write check or a leader that needs no follower has shown
 * @param pause the latest gap between two commits. A follower can show the next leader's commits before that leader is scraped
 * @param checkedAt the start of the latest passed check that needs a leader with a quorum
 * @param soundAt when that leader last responded without a fault
 */
record FailureOnset(
        @Nullable String leader,
        Instant committedAt,
        @Nullable Pause pause,
        Instant checkedAt,
        Instant soundAt) {

    static final FailureOnset NONE = new FailureOnset(null, Instant.MIN, null, Instant.MIN, Instant.MIN);

    /** The signal of a follower that commits wait for. */
    private static final String SYNCHRONOUS = "synchronous";

    /** A time without commits. */
    record Pause(Instant from, Instant until) {}

    /** Records a reading that proves service. */
    FailureOnset served(ClusterState cluster, Instant now) {
        ObservedMember current = cluster.lastLeader();
        String name = current == null ? null : current.name();
        Instant at = Instants.later(
                committedAt,
                followerCommits(cluster, name) || commitsAlone(cluster, current) ? now : lastWrite(cluster));
        boolean paused = at.isAfter(committedAt.plus(cluster.plan().staleAfter()));
        boolean sound = current != null
                && current.up()
                && current.name().equals(cluster.reading().member())
                && cluster.servingHistory(current.name()).isSound();
        return new FailureOnset(
                name,
                at,
                paused ? new Pause(committedAt, at) : pause,
                Instants.later(checkedAt, lastPassed(cluster, ClientCheck.Kind.READ)),
                sound ? now : soundAt);
    }

    /** Since when the leader has neither responded nor committed; now if it responds. */
    Instant leaderSilentSince(ClusterState cluster, Instant now) {
        return silentSince(cluster, committedAt, now);
    }

    /** Members keep their roles until they notice lost links, but the commits of a busy cluster stop at once. */
    Instant ofOutage(ClusterState cluster, Instant unprovenSince) {
        if (pause == null || !committedAt.isAfter(unprovenSince.minus(longestFailover(cluster)))) {
            return unprovenSince;
        }
        ObservedMember sole = cluster.soleLeader(cluster.reading().answeredAt());
        // Under a leader that stays in office, only writes may fail, so nothing else proves service.
        boolean inOffice = sole != null && sole.up();
        // Otherwise one write does not make a cluster busy, although each follower shows it at another instant.
        Duration spread = inOffice
                ? Duration.ZERO
                : cluster.plan().cluster().pollEvery().multipliedBy(3).dividedBy(2);
        Instant served =
                lastResponseOfLostVoter(cluster, inOffice ? committedAt : Instants.later(committedAt, checkedAt));
        return committedAt.isAfter(pause.until().plus(spread))
                ? Instants.earlier(unprovenSince, notBeforeApproval(cluster, served))
                : unprovenSince;
    }

    /** While a voter that the outage has taken still served, a lack of commits was only a lack of writes. */
    private Instant lastResponseOfLostVoter(ClusterState cluster, Instant notBefore) {
        return cluster.members().stream()
                .filter(member -> !member.up() && cluster.membership().voters().contains(member.name()))
                .flatMap(member -> member.name().equals(leader)
                        ? Stream.of(soundAt)
                        : Stream.ofNullable(member.lastSuccess()).map(MemberReading::answeredAt))
                .reduce(notBefore, Instants::later);
    }

    /** A leader that is cut off responds and keeps its claim, so only the pause of its followers' commits shows when writes stopped. */
    Instant ofFailover(ClusterState cluster, Instant end) {
        Instant committed =
                pause != null && !end.isAfter(pause.until().plus(cluster.plan().staleAfter()))
                        ? pause.from()
                        : committedAt;
        ObservedMember former = cluster.member(Objects.requireNonNull(leader));
        boolean deposed = former != null
                && former.up()
                && (cluster.claimants().contains(former)
                        || !cluster.servingHistory(former.name()).isSound())
                && committed.isAfter(end.minus(longestFailover(cluster)));
        return deposed ? notBeforeApproval(cluster, committed) : silentSince(cluster, committed, end);
    }

    /** If the leader was healthy when its restart was approved, an earlier lack of commits was only a lack of writes. */
    private Instant notBeforeApproval(ClusterState cluster, Instant lastCommit) {
        return cluster.approvals().stream()
                .filter(approval -> approval.member().equals(leader))
                .map(Approval::from)
                .filter(approvedAt -> !approvedAt.isAfter(
                        soundAt.plus(cluster.plan().cluster().pollEvery())))
                .reduce(lastCommit, Instants::later);
    }

    /** See {@link ServiceTimeline.Period#lostMember}. */
    @Nullable
    String lostMember(ClusterState cluster, Instant now) {
        List<ObservedMember> stopped =
                cluster.members().stream().filter(ObservedMember::stopped).toList();
        if (stopped.size() > 1 && cluster.picture(now).quorum().isLost()) {
            return null;
        }
        return stopped.stream()
                .filter(member -> now.isBefore(
                        Objects.requireNonNullElse(member.failingSince(), now).plus(Timing.SOON)))
                .map(ObservedMember::name)
                .findFirst()
                .orElse(leader);
    }

    /** The start of the latest reading's write check, if it passed. */
    static Instant lastWrite(ClusterState cluster) {
        return lastPassed(cluster, ClientCheck.Kind.WRITE);
    }

    private static Instant lastPassed(ClusterState cluster, ClientCheck.Kind kind) {
        for (ClientCheck check : cluster.reading().status().checks()) {
            if (check.passed() && check.kind() == kind) {
                return check.at();
            }
        }
        return Instant.MIN;
    }

    private Instant silentSince(ClusterState cluster, Instant committed, Instant now) {
        ObservedMember former = leader == null ? null : cluster.member(leader);
        Instant failing = former == null ? null : former.failingSince();
        return failing == null ? now : Instants.later(failing, committed);
    }

    private static Duration longestFailover(ClusterState cluster) {
        return LinkGraph.lossShowsWithin(cluster.plan())
                .plus(cluster.plan().periods().electionAllowance());
    }

    /** Whether the reading shows writes on a primary that waits for no replica. Replicas that stall are then no outage. */
    private static boolean commitsAlone(ClusterState cluster, @Nullable ObservedMember leader) {
        return leader != null
                && leader.name().equals(cluster.reading().member())
                && leader.up()
                && leader.increase(Signal.COMMIT_INDEX) > 0
                && cluster.topology() == Topology.EXTERNAL
                && !(leader.signals().get(Signal.CONFIRMATIONS_NEEDED) > 0)
                && cluster.members().stream()
                        .noneMatch(member -> member.signals().isTrue(SYNCHRONOUS));
    }

    private static boolean followerCommits(ClusterState cluster, @Nullable String leader) {
        ObservedMember member = cluster.member(cluster.reading().member());
        return member != null
                && member.up()
                && !member.name().equals(leader)
                && (member.increase(Signal.COMMIT_INDEX) > 0 || member.increase(Signal.ROUNDS_FINALIZED) > 0);
    }
}
