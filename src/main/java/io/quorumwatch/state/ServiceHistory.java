package io.quorumwatch.state;

import io.quorumwatch.state.Service.Reason;
import io.quorumwatch.state.ServiceEvidence.Proof;
import io.quorumwatch.state.StuckLeader.Stall;
import io.quorumwatch.state.TimelineRecorder.Evidence;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Derives a cluster's {@link Service} and its timeline from its readings. Immutable.
 *
 * <p>A cluster stops being ready when proof has been missing for longer than an election takes, or as soon as no member serves. Only proof
 * makes it ready again. With a long interval, a stopped majority also ends its readiness, but pages only once a later scrape confirms it.
 *
 * @param readAt the time of the latest reading; null at first and after a jump of the clock
 * @param resumedAt the first reading after the agent started or was paused; null once there has been proof since
 * @param provisional whether it fails only because a majority was found stopped, and the election allowance has not passed yet
 * @param stall null unless the leader is stuck, or was when the agent could last tell
 */
record ServiceHistory(
        Service service,
        @Nullable Instant readAt,
        @Nullable Instant resumedAt,
        boolean provisional,
        @Nullable Stall stall,
        TimelineRecorder recorder) {

    static final ServiceHistory NONE =
            new ServiceHistory(Service.NOT_SCRAPED, null, null, false, null, TimelineRecorder.NONE);

    /** Returns the history after the latest reading, which the cluster state already contains. */
    ServiceHistory with(ClusterState cluster, Instant now) {
        boolean resumes = readAt == null
                || now.isAfter(readAt.plus(cluster.plan().cluster().readingsLast()));
        return (resumes ? resumed(cluster, now) : this).read(cluster, now);
    }

    private ServiceHistory resumed(ClusterState cluster, Instant now) {
        boolean outdated = readAt != null
                && now.isAfter(readAt.plus(cluster.serviceValidity()).plus(Service.MAX_PAUSE));
        Service kept = service.serves() ? new Service(Reason.UNCONFIRMED, now) : service;
        return new ServiceHistory(
                outdated ? Service.NOT_SCRAPED : kept, readAt, now, false, stall, recorder.withGap(now));
    }

    private ServiceHistory read(ClusterState cluster, Instant now) {
        ServiceEvidence evidence = new ServiceEvidence(cluster, now);
        Stall stalled = Stall.next(stall, cluster, now);
        Proof found = evidence.proof();
        boolean doubted = stalled != null && found != Proof.NONE;
        Proof proof = doubted ? Proof.NONE : found;
        if (proof == Proof.PROVEN
                && cluster.findings().storeDown()
                && StoreDependence.isUnprovenWithoutStore(cluster)) {
            Service unproven = service.reason() == Reason.STORE_DOWN ? service : new Service(Reason.STORE_DOWN, now);
            return new ServiceHistory(
                    unproven,
                    now,
                    null,
                    false,
                    stalled,
                    recorder.with(cluster, Evidence.BLIND, Reason.STORE_DOWN, now));
        }
        if (proof == Proof.PROVEN
                || (cluster.findings().roundProvesService(cluster, now) && showsTooLittle(cluster, evidence))) {
            Service proven = service.serves() ? service : new Service(null, now);
            return new ServiceHistory(
                    proven, now, null, false, stalled, recorder.with(cluster, Evidence.SERVES, service.reason(), now));
        }
        SlowScrapes slow = new SlowScrapes(cluster, evidence.members(), now);
        boolean tolerated = service.ready() || provisional;
        boolean restarts = service.serves()
                || (service.ready() && proof == Proof.HEARSAY)
                || (tolerated && slow.renewAllowance(recorder.timeline()));
        Instant since = restarts ? now : Objects.requireNonNullElse(service.since(), now);
        boolean allowed = tolerated && !slow.outlast(since, evidence.allowance());
        if (isSettling(cluster, evidence, since, now)) {
            boolean expired = service.ready()
                    && !allowed
                    && !now.isBefore(since.plus(cluster.plan().periods().tellsAfter()));
            Service kept = new Service(expired ? Reason.STALE : service.reason(), since);
            return new ServiceHistory(
                    kept,
                    now,
                    resumedAt,
                    provisional && allowed,
                    stalled,
                    recorder.with(cluster, Evidence.UNDECIDED, kept.reason(), now));
        }
        boolean withinAllowance = allowed && (evidence.anyMemberServes() || slow.mayShowService());
        boolean early = withinAllowance && (provisional || slow.leaveMajorityStopped(since));
        Reason reason = doubted ? Reason.CANNOT_SEE : evidence.reason();
        Service next = new Service(withinAllowance && !early ? Reason.UNCONFIRMED : reason, since);
        Evidence shown = withoutAllowance(cluster, next, evidence, proof);
        return new ServiceHistory(
                next, now, resumedAt, early, stalled, recorder.with(cluster, shown, next.reason(), now));
    }

    /**
     * Whether a lack of proof means nothing yet, because the agent has only just started or resumed. A pause makes its own requests time out.
     * So that an agent that keeps pausing still decides, members that have all been scraped again and have no leader end the wait.
     */
    private boolean isSettling(ClusterState cluster, ServiceEvidence evidence, Instant unprovenSince, Instant now) {
        Instant resumed = resumedAt;
        Duration period = cluster.plan().periods().tellsAfter();
        if (resumed == null || !now.isBefore(resumed.plus(period))) {
            return false;
        }
        boolean scrapedAgain = cluster.members().stream()
                .map(ObservedMember::latest)
                .allMatch(latest -> latest == null || !latest.answeredAt().isBefore(resumed));
        return now.isBefore(unprovenSince.plus(period)) || !scrapedAgain || evidence.reason() != Reason.NO_LEADER;
    }

    /** Whether the leader or most members do not respond. Otherwise the scrapes decide, because they are more recent than any round. */
    private static boolean showsTooLittle(ClusterState cluster, ServiceEvidence evidence) {
        ObservedMember leader = cluster.lastLeader();
        return leader == null || !leader.up() || evidence.reason().isUnseen();
    }

    private static Evidence withoutAllowance(
            ClusterState cluster, Service service, ServiceEvidence evidence, Proof proof) {
        if (service.fails()) {
            return Evidence.FAILS;
        }
        if (cluster.members().stream().noneMatch(member -> member.up() || member.stopped())) {
            return Evidence.BLIND;
        }
        return service.ready()
                        && proof == Proof.NONE
                        && showsFailure(cluster)
                        && !evidence.reason().isUnseen()
                ? Evidence.FAILS
                : Evidence.UNDECIDED;
    }

    /** A gap in the proof is no failure: where only rounds prove the service, there is one between any two of them. */
    private static boolean showsFailure(ClusterState cluster) {
        ObservedMember leader = cluster.lastLeader();
        return (leader != null && leader.stopped())
                || cluster.members().stream()
                        .anyMatch(member -> member.up()
                                && cluster.servingHistory(member.name()).showsFault());
    }

    /** The answer at a time after the latest reading. Proof expires when readings stop. */
    Service at(Instant now, Duration validity) {
        return readAt != null && now.isAfter(readAt.plus(validity)) ? new Service(Reason.CANNOT_SEE, readAt) : service;
    }

    /** Keeps the answer, but none of its times. */
    ServiceHistory afterClockJump() {
        return new ServiceHistory(
                new Service(service.ready() ? Reason.UNCONFIRMED : service.reason(), null),
                null,
                null,
                false,
                null,
                TimelineRecorder.continuing(recorder.timeline().afterClockJump()));
    }
}
