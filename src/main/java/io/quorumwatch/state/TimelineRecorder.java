package io.quorumwatch.state;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ServiceTimeline.Kind;
import io.quorumwatch.state.ServiceTimeline.Period;
import io.quorumwatch.state.member.Serving;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Extends a {@link ServiceTimeline} with each reading. Immutable.
 *
 * <p>{@link Service} waits for an election before it reports an outage, but clients fail from the start. So time without proof stays
 * pending until later readings show what it was: an outage or a failover makes it downtime, and a return of the same leader leaves it
 * unseen, unless it was brief.
 *
 * @param pendingSince the start of the time without proof that is in no period yet; null while there is proof
 * @param reportedAt when a watcher last reported an outage, or a doubt about the service
 * @param blackout the latest one, while it may still prove to be an outage
 */
record TimelineRecorder(
        ServiceTimeline timeline,
        FailureOnset onset,
        @Nullable Instant pendingSince,
        Instant reportedAt,
        @Nullable Blackout blackout) {

    static final TimelineRecorder NONE = continuing(ServiceTimeline.EMPTY);

    /** Longer than any system takes to notice that it has lost its leader. A later failure says nothing about the time before. */
    private static final Duration MAX_PENDING = Duration.ofMinutes(1);

    /** What the latest readings show, without any allowance. */
    enum Evidence {
        SERVES,
        FAILS,
        /** No member responds. */
        BLIND,
        /** Some members respond, and those that do not may serve. */
        UNDECIDED
    }

    static TimelineRecorder continuing(ServiceTimeline timeline) {
        return new TimelineRecorder(timeline, FailureOnset.NONE, null, Instant.MIN, null);
    }

    /** Records that the agent had no readings until now. */
    TimelineRecorder withGap(Instant now) {
        Period gap = unseen(Objects.requireNonNullElse(timeline.until(), now), now, Service.Reason.NOT_SCRAPED);
        return new TimelineRecorder(timeline.with(gap), FailureOnset.NONE, null, reportedAt, null);
    }

    /**
     * Records the latest reading, which the cluster state already contains.
     *
     * @param reason why there is no proof; if this reading has brought one, why there was none before
     */
    TimelineRecorder with(ClusterState cluster, Evidence evidence, Service.@Nullable Reason reason, Instant now) {
        TimelineRecorder next = read(cluster, evidence, reason, now);
        ServiceTimeline recorded = next.timeline.withMarginsOf(cluster);
        Blackout current = blackout;
        if (evidence == Evidence.BLIND && (current == null || current.servedAt() != null)) {
            current = new Blackout(unprovenSince(cluster, now), null);
        } else if (evidence == Evidence.SERVES && current != null) {
            current = current.served(now);
        }
        if (current != null && current.wasOutage(cluster)) {
            ServiceTimeline corrected = recorded.withDowntimeFrom(current.from(), "all-restarted");
            return new TimelineRecorder(corrected, next.onset, next.pendingSince, next.reportedAt, null);
        }
        return new TimelineRecorder(recorded, next.onset, next.pendingSince, next.reportedAt, current);
    }

    private Instant unprovenSince(ClusterState cluster, Instant now) {
        return pendingSince != null ? pendingSince : onset.leaderSilentSince(cluster, now);
    }

    private TimelineRecorder read(
            ClusterState cluster, Evidence evidence, Service.@Nullable Reason reason, Instant now) {
        Verdict outage = evidence == Evidence.BLIND ? null : cluster.findings().outage();
        Instant round = cluster.findings().lastRoundAt();
        if (outage != null && !Split.isShownBy(outage.condition(), cluster.plan())) {
            // A condition that returns within its recovery period keeps its first start.
            Instant since = outage.since().isBefore(reportedAt) ? now : outage.since();
            Instant from = round != null && Condition.ROUND_STALL.isOf(outage)
                    ? round
                    : StalledChain.onset(cluster, outage, since);
            ServiceTimeline next = StalledChain.isUnconfirmed(cluster, outage) && evidence != Evidence.FAILS
                    ? timeline.with(new Period(Kind.UNSEEN, Instants.earlier(from, now), now, outage.condition(), null))
                    : down(cluster, from, now, outage.condition());
            return new TimelineRecorder(next, onset, now, now, blackout);
        }
        if (round != null && awaitsRound(cluster, evidence, now)) {
            return decided(down(cluster, round, now, "no-round"), now);
        }
        boolean unseen = reason != null && reason.isUnseen();
        Verdict doubt = cluster.findings().doubt();
        if (evidence == Evidence.SERVES && doubt != null) {
            Instant from = doubt.since().isBefore(reportedAt) ? now : Instants.earlier(doubt.since(), now);
            ServiceTimeline next = timeline.with(new Period(Kind.UNSEEN, from, now, doubt.condition(), null));
            return new TimelineRecorder(next, onset.served(cluster, now), null, now, blackout);
        }
        if (evidence == Evidence.SERVES) {
            return served(cluster, unseen, now);
        }
        Instant since = unprovenSince(cluster, now);
        if (evidence == Evidence.FAILS) {
            return decided(
                    down(
                            cluster,
                            timeline.isDown() ? since : onset.ofOutage(cluster, since),
                            now,
                            Objects.requireNonNull(reason).word()),
                    now);
        }
        boolean staysUnseen = timeline.kind() == Kind.UNSEEN && unseen;
        if (evidence == Evidence.BLIND || staysUnseen || now.isAfter(since.plus(MAX_PENDING))) {
            return decided(timeline.with(unseen(since, now, Service.Reason.CANNOT_SEE)), now);
        }
        return new TimelineRecorder(
                timeline, onset, Instants.later(since, FailureOnset.lastWrite(cluster)), reportedAt, blackout);
    }

    /** Where rounds are the service, a fault that delays one began with the round before, and only the next round ends it. */
    private boolean awaitsRound(ClusterState cluster, Evidence evidence, Instant now) {
        if (evidence == Evidence.BLIND
                || !cluster.findings().isRoundOverdue(cluster.plan().terms(), now)) {
            return false;
        }

        return evidence == Evidence.FAILS
                || cluster.findings().lacksRoundAfterDowntime(timeline)
                || (evidence == Evidence.UNDECIDED && cluster.members().stream().anyMatch(ObservedMember::stopped));
    }

    private TimelineRecorder served(ClusterState cluster, boolean wasUnseen, Instant now) {
        ObservedMember leader = cluster.lastLeader();
        ServiceTimeline next = timeline;
        if (onset.leader() != null && leader != null && !leader.name().equals(onset.leader())) {
            // The new leader is the sole one only when the former has given up its claim, which can be much later.
            Instant until = pendingSince == null ? leader.leadsSince() : now;
            Instant from =
                    Instants.earlier(Objects.requireNonNullElse(pendingSince, until), onset.ofFailover(cluster, until));
            next = until.isAfter(from) ? down(cluster, from, until, "failover") : next;
        } else if (pendingSince != null && wasUnseen) {
            next = next.with(unseen(pendingSince, now, Service.Reason.CANNOT_SEE));
        } else if (pendingSince != null && isLongWithoutProof(cluster, pendingSince, now)) {
            next = next.with(unseen(pendingSince, now, Service.Reason.UNCONFIRMED));
        }
        Instant from = pendingSince == null ? Objects.requireNonNullElse(next.until(), now) : now;
        Period serving = new Period(Kind.SERVING, from, Instants.later(from, now), Serving.SERVING, null);
        return new TimelineRecorder(next.with(serving), onset.served(cluster, now), null, reportedAt, blackout);
    }

    /** Only a gap in service can be unseen: after a failure, the downtime lasts until this proof. Rounds have gaps of their own. */
    private boolean isLongWithoutProof(ClusterState cluster, Instant since, Instant now) {
        return timeline.kind() == Kind.SERVING
                && cluster.findings().lastRoundAt() == null
                && now.isAfter(since.plus(cluster.plan().staleAfter()));
    }

    private TimelineRecorder decided(ServiceTimeline next, Instant now) {
        return new TimelineRecorder(next, onset, now, reportedAt, blackout);
    }

    private ServiceTimeline down(ClusterState cluster, Instant from, Instant until, String evidence) {
        String member = onset.lostMember(cluster, cluster.reading().answeredAt());
        return timeline.with(new Period(Kind.DOWN, Instants.earlier(from, until), until, evidence, member));
    }

    private static Period unseen(Instant from, Instant until, Service.Reason reason) {
        return new Period(Kind.UNSEEN, Instants.earlier(from, until), until, reason.word(), null);
    }
}
