package io.quorumwatch.state;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Cadence;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.picture.Presence;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * How the election allowance works at a {@linkplain Cadence#isSlow long interval}, where the next reading is too far away to wait for. At
 * the usual one, it is a plain period.
 *
 * @param members those that serve clients
 */
record SlowScrapes(ClusterState cluster, List<ObservedMember> members, Instant now) {

    /** As many as a rolling restart of three members can cause. */
    private static final int MAX_ELECTIONS = 3;

    /**
     * Whether the member's latest scrape shows an election, and service since the previous one. Elections at both ends of a long interval are
     * no outage. Under a lasting leader, an occasional commit does not excuse failing clients.
     */
    static boolean showService(ClusterState cluster, ObservedMember member) {
        return cluster.plan().cadence().spansElection()
                && member.advanced()
                && (member.signals().isFalse(Signal.HEARS_LEADER)
                        || member.increase(Signal.LEADER_CHANGES) > 0
                        || cluster.claimants().stream().noneMatch(ObservedMember::up));
    }

    /** Whether the latest reading begins the allowance again. Leaders that keep falling commit too, so only a few rounds in a row can. */
    boolean renewAllowance(ServiceTimeline timeline) {
        ObservedMember scraped = cluster.member(cluster.reading().member());
        ServiceTimeline.Period downtime = timeline.isDown() ? timeline.latestDowntime() : null;
        Duration limit = cadence().interval().multipliedBy(MAX_ELECTIONS).minus(Cadence.JITTER);
        return scraped != null
                && showService(cluster, scraped)
                && (downtime == null || now.isBefore(downtime.from().plus(limit)));
    }

    /** Whether this round has shown service since the last one, or has a member left that could. */
    boolean mayShowService() {
        return awaitsRound() || members.stream().anyMatch(member -> showService(cluster, member));
    }

    /**
     * Whether proof has been missing for longer than the allowance. The first reading of a round says nothing yet about the others. An
     * allowance that was extended to just after the next round ends with that round, because the next reading comes a whole interval later.
     */
    boolean outlast(Instant unprovenSince, ServiceEvidence.Allowance allowance) {
        Cadence cadence = cadence();
        Instant end = unprovenSince.plus(allowance.length());
        if (awaitsRound()) {
            return !now.isBefore(end.plus(cadence.interval()));
        }
        Instant nextRound = unprovenSince.plus(cadence.interval()).minus(Cadence.JITTER);
        return !now.isBefore(
                allowance.extended() ? Instants.later(nextRound, unprovenSince.plus(cadence.electionTime())) : end);
    }

    private boolean awaitsRound() {
        Instant previousRound =
                cluster.reading().askedAt().minus(cadence().interval().dividedBy(2));
        return cadence().isSlow() && !members.stream().allMatch(member -> wasScrapedAfter(previousRound, member));
    }

    /** Whether a majority was found stopped at the same time, and no further round is due before an election would have ended. */
    boolean leaveMajorityStopped(Instant unprovenSince) {
        Cadence cadence = cadence();
        if (!cadence.isSlow()
                || !cluster.plan().needsQuorum()
                || now.plus(cadence.interval()).isBefore(unprovenSince.plus(cadence.electionTime()))) {
            return false;
        }
        // In a rolling restart, the member that refused before the latest stop is back.
        Instant latestStop = members.stream()
                .filter(ObservedMember::stopped)
                .map(member -> Objects.requireNonNull(member.failingSince()))
                .reduce(Instant.EPOCH, Instants::later);
        return !cluster.picture(now)
                .quorum()
                .voters()
                .haveMajorityWithout(voter -> voter.kind() == Presence.Kind.STOPPED
                        && wasScrapedAfter(latestStop.minus(Cadence.JITTER), cluster.member(voter.member())));
    }

    /** A member without an endpoint is never waited for. */
    private static boolean wasScrapedAfter(Instant time, @Nullable ObservedMember member) {
        MemberReading latest = member == null ? null : member.latest();
        return latest == null || latest.askedAt().isAfter(time);
    }

    private Cadence cadence() {
        return cluster.plan().cadence();
    }
}
