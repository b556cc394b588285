package io.quorumwatch.state;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.picture.LinkGraph;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds when clients began to fail, which is often before any member reports a fault. Immutable.
 *
 * @param leader the leader at the latest proof of service
 * @param committedAt the latest commit that a follower, a write check or a leader that needs no follower has shown
 * @param pause the latest gap between two commits. A follower can show the next leader's commits before that leader is scraped
 * @param soundAt when that leader last responded without a fault
 */
record FailureOnset(
        @Nullable String leader,
        Instant committedAt,
        @Nullable Pause pause,
        Instant soundAt) {

    static final FailureOnset NONE = new FailureOnset(null, Instant.MIN, null, Instant.MIN);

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
        return new FailureOnset(name, at, paused ? new Pause(committedAt, at) : pause, sound ? now : soundAt);
    }

    /** Since when the leader has neither responded nor committed; now if it responds. */
    Instant leaderSilentSince(ClusterState cluster, Instant now) {
        return silentSince(cluster, committedAt, now);
    }

    /** Members keep their roles until they notice lost links, but the commits of a busy cluster stop at once. */
    Instant ofOutage(ClusterState cluster, Instant unprovenSince) {
        boolean busy = pause != null && committedAt.isAfter(pause.until());
        return busy && committedAt.isAfter(unprovenSince.minus(longestFailover(cluster)))
                ? Instants.earlier(unprovenSince, notBeforeApproval(cluster, committedAt))
                : unprovenSince;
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
        for (ClientCheck check : cluster.reading().status().checks()) {
            if (check.passed() && check.kind() == ClientCheck.Kind.WRITE) {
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
        return LinkGraph.lossShowsWithin(cluster.plan()).plus(cluster.plan().electionAllowance());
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
