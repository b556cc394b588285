package io.quorumwatch.watcher.member;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.state.picture.Claim;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** How one member's stops and starts relate to the service of its cluster. Not thread-safe. */
final class CrashImpact {

    private static final String LEARNER_ROLE = "learner";

    private final String member;

    private boolean refusing;
    private boolean leads;
    private Instant stoppedAt = Instant.MIN;

    /** The last scrape before its latest start. Its peers can show the end of an outage before a scrape shows that start. */
    private Instant beforeStartAt = Instant.MIN;

    /** The last scrape of the latest process that ended while it led. */
    private Instant lostLeaderAt = Instant.MIN;

    private Instant scrapedAt = Instant.MIN;

    CrashImpact(String member) {
        this.member = member;
    }

    void accept(MemberReading reading) {
        boolean refused = reading.provesProcessGone();
        if (leads && (refused || reading.restarted())) {
            lostLeaderAt = scrapedAt;
        }
        if (refused && !refusing) {
            stoppedAt = reading.answeredAt();
        }
        if (refused) {
            beforeStartAt = reading.answeredAt();
        } else if (reading.restarted()) {
            beforeStartAt = Instants.later(beforeStartAt, scrapedAt);
        }
        refusing = refused;
        if (reading.failure() == null) {
            leads = Claim.of(reading.signals()).leads();
            scrapedAt = reading.answeredAt();
        }
    }

    /**
     * Leaves out the latest restart if it fell into an outage, and the member has not stopped since. It may be the repair.
     *
     * @param restarts oldest first
     */
    List<Instant> withoutRepair(List<Instant> restarts, ClusterState cluster, Instant now) {
        if (restarts.isEmpty()) {
            return restarts;
        }
        Instant latest = restarts.get(restarts.size() - 1);
        // A start that only a log has reported has no such scrape.
        boolean scraped = beforeStartAt.isAfter(restarts.size() > 1 ? restarts.get(restarts.size() - 2) : Instant.MIN);
        Instant earliest = scraped ? Instants.earlier(beforeStartAt, latest) : latest;
        boolean repairs = !hasStoppedAgain(latest, cluster.plan(), now)
                && cluster.timeline().downtimes().stream()
                        .anyMatch(downtime -> downtime.from().isBefore(latest)
                                && !downtime.until().isBefore(earliest));
        return repairs ? restarts.subList(0, restarts.size() - 1) : restarts;
    }

    /** With a longer wait for outages, a stop counts only once its outage would show, or its page would bypass that wait. */
    private boolean hasStoppedAgain(Instant restart, WatchPlan plan, Instant now) {
        return stoppedAt.isAfter(restart)
                && (plan.periods().toleratedOutage().isZero()
                        || !now.isBefore(stoppedAt
                                .plus(plan.periods().electionAllowance())
                                .plus(Timing.SOON)));
    }

    /**
     * Whether the member is a follower or learner that the cluster has served without. The stop before the loop's first restart may still have been that
     * of a leader.
     */
    boolean isSpareFollower(ClusterState cluster, Instant firstRestart, Instant now) {
        WatchPlan plan = cluster.plan();
        return plan.needsLeader()
                && !plan.serviceNeeds().everyMember()
                && (plan.inCommittee(member) || isLearner(cluster))
                && lostLeaderAt.isBefore(firstRestart)
                && !cluster.service(now).fails()
                && scrapedPeers(cluster).findAny().isPresent()
                && cluster.timeline().downtimes().stream()
                        .filter(downtime -> downtime.from().isAfter(firstRestart))
                        .allMatch(downtime -> downtime.lostMember() != null && !member.equals(downtime.lostMember()));
    }

    /** Whether all other voters have failed their scrapes for a while. Nothing then shows whether the cluster serves without the member. */
    boolean lacksRespondingPeer(ClusterState cluster, Instant now) {
        return scrapedPeers(cluster).allMatch(peer -> {
            Instant failing = peer.failingSince();
            return failing != null && !now.isBefore(failing.plus(Timing.SOON));
        });
    }

    boolean hasRespondingPeer(ClusterState cluster) {
        return scrapedPeers(cluster).anyMatch(ObservedMember::up);
    }

    private Stream<ObservedMember> scrapedPeers(ClusterState cluster) {
        return cluster.members().stream()
                .filter(peer -> !peer.name().equals(member)
                        && cluster.plan().inCommittee(peer.name())
                        && peer.config().metrics() != null);
    }

    private boolean isLearner(ClusterState cluster) {
        ObservedMember observed = cluster.member(member);
        return observed != null && observed.config().role().equals(LEARNER_ROLE);
    }
}
