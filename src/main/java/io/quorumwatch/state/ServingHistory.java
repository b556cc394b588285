package io.quorumwatch.state;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Cadence;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.member.Reachability;
import io.quorumwatch.state.member.Serving;
import io.quorumwatch.state.member.Serving.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Derives one member's {@link Serving} state from its scrapes. Immutable.
 *
 * <p>A member that serves stops when a symptom has lasted longer than a client waits, or longer than an election takes if there is one.
 * Any other member starts to serve only when it has no symptom at all.
 *
 * @param detachedSince since when every scrape has shown the member without a leader
 * @param unhealthySince since when it has failed its health or client checks
 * @param rejectsWrites whether that failure concerns the writes of other members too, if this one leads
 */
record ServingHistory(
        Serving serving,
        Stability stability,
        Progress progress,
        Tenure tenure,
        WriteAttempts attempts,
        @Nullable Instant detachedSince,
        @Nullable Instant unhealthySince,
        boolean rejectsWrites) {

    static final ServingHistory NONE =
            new ServingHistory(Serving.UNKNOWN, Stability.STABLE, Progress.NONE, WriteAttempts.NONE);

    /** A usual timeout of a client's request. */
    static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(5);

    /** The deadline of a probe. One that fails sooner has been repeated by then. */
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(3);

    private static final Set<Reason> DROPOUTS =
            EnumSet.of(Reason.CUT_OFF, Reason.STALLED, Reason.LAGGING, Reason.UNHEALTHY);

    private ServingHistory(Serving serving, Stability stability, Progress progress, WriteAttempts attempts) {
        this(serving, stability, progress, Tenure.NONE, attempts, null, null, false);
    }

    /** Whether the member serves, and its latest scrape showed no symptom at all. */
    boolean isSound() {
        return serving.serves() && !showsFault();
    }

    /** Whether the latest scrape showed a symptom that a member which the agent merely cannot see would not have. */
    boolean showsFault() {
        return detachedSince != null
                || (unhealthySince != null && !isLockedOut())
                || (progress.late() && !progress.equals(Progress.STARTED));
    }

    boolean isAttached() {
        return detachedSince == null;
    }

    /** For a leader: whether nothing shows that it cannot commit. */
    boolean commits() {
        return isAttached() && !progress.late() && !rejectsWrites;
    }

    private boolean isLockedOut() {
        return serving.reason() == Reason.UNKNOWN && unhealthySince != null && !rejectsWrites;
    }

    /** Returns the history after the member's latest reading, which the cluster state already contains. */
    ServingHistory with(ClusterState cluster, ObservedMember member, Instant now) {
        Symptoms symptoms = new Symptoms(cluster, member, now);
        if (member.up()) {
            return (cluster.reading().restarted() ? restarted(now) : this).scraped(cluster, member, symptoms, now);
        }
        if (member.reachable(now)) {
            return this;
        }
        Instant since = Objects.requireNonNullElse(member.failingSince(), now);
        Serving next = become(symptoms.whyUnreachable(), since);
        boolean gone = member.reachability(now) == Reachability.REFUSED;
        Stability after = stability.withInterruption(
                !gone && (stability.interrupted() || serving.serves() || serving.reason() == Reason.STARTING));
        return new ServingHistory(next, after, Progress.STARTED, gone ? WriteAttempts.NONE : attempts);
    }

    private ServingHistory restarted(Instant now) {
        Serving starting = new Serving(Reason.STARTING, now);
        return new ServingHistory(starting, Stability.STABLE, Progress.STARTED, WriteAttempts.NONE);
    }

    private ServingHistory scraped(ClusterState cluster, ObservedMember member, Symptoms symptoms, Instant now) {
        MemberStatus.Connection probe = member.status().connection();
        boolean failsProbe = symptoms.failsProbe();
        boolean served = SlowScrapes.showService(cluster, member);
        Tenure led = tenure.with(member, served, now);
        boolean detached =
                symptoms.isDetached() || (led.isOnProbation() && cluster.plan().needsLeader());
        ServingHistory observed = new ServingHistory(
                serving,
                stability,
                progress.with(
                        member.index(), symptoms.wantedIndex(), now, deadline(cluster.plan()), prompt(cluster.plan())),
                led,
                symptoms.lacksMajority() ? WriteAttempts.NONE : attempts.with(member, now),
                Instants.since(served ? null : detachedSince, detached, now),
                Instants.since(
                        unhealthySince,
                        failsProbe || symptoms.reportsFailure() || symptoms.failedCheck() != null,
                        failsProbe && probe != null ? Instants.later(probe.at(), now.minus(PROBE_TIMEOUT)) : now),
                symptoms.rejectsWrites());
        Serving next = member.loadBalanced() ? become(Reason.UNKNOWN, now) : observed.evaluate(cluster, symptoms, now);
        // An alarm or a defragmentation does not come back by itself.
        boolean explained = member.status().alarmed() || member.signals().isTrue(Signal.DEFRAGMENTING);
        boolean dropsOut = DROPOUTS.contains(next.reason()) && !explained && hadStarted();
        Stability after;
        if (next.serves()) {
            after = stability.serving(now);
        } else if (dropsOut && serving.serves() && !observed.isDetachedSinceElection(cluster)) {
            after = stability.withWitnessedInterruption();
        } else {
            after = stability.withInterruption(stability.interrupted() || dropsOut);
        }
        return new ServingHistory(
                next,
                after,
                observed.progress,
                led,
                observed.attempts,
                observed.detachedSince,
                observed.unhealthySince,
                observed.rejectsWrites);
    }

    /** Whether it has not had a leader since the latest election, as while it synchronizes with the winner. */
    private boolean isDetachedSinceElection(ClusterState cluster) {
        return detachedSince != null && !cluster.lastElection().isBefore(detachedSince);
    }

    private boolean hadStarted() {
        return serving.serves() || serving.reason() == Reason.NO_LEADER;
    }

    private Serving evaluate(ClusterState cluster, Symptoms symptoms, Instant now) {
        if (symptoms.transition() != null) {
            return become(symptoms.transition(), now);
        }
        if (symptoms.isOutsideGroup()) {
            return become(Reason.STARTING, now);
        }
        if (symptoms.isLearner()) {
            return become(Reason.LEARNER, now);
        }
        Serving fault = confirmedFault(cluster, symptoms, now);
        boolean starting = serving.reason() == Reason.STARTING;
        if (fault != null) {
            boolean catchesUp = fault.reason() == Reason.LAGGING || fault.reason() == Reason.STALLED;
            // The time of a start or an election does not count as the member's own trouble.
            Instant since = starting || serving.reason() == Reason.NO_LEADER ? now : fault.since();
            return starting && catchesUp ? serving : become(fault.reason(), since);
        }
        boolean suspect = detachedSince != null || unhealthySince != null || progress.late();
        if (serving.serves() || !suspect) {
            return become(null, now);
        }
        return serving.reason() == Reason.DOWN
                ? become(stability.interrupted() ? Reason.LAGGING : Reason.STARTING, now)
                : serving;
    }

    private @Nullable Serving confirmedFault(ClusterState cluster, Symptoms symptoms, Instant now) {
        if (symptoms.repliesWithError()) {
            return new Serving(Reason.UNHEALTHY, unhealthySince);
        }
        if (detachedSince != null && symptoms.isMajorityStopped()) {
            return new Serving(Reason.NO_LEADER, detachedSince);
        }
        if (hasLasted(detachedSince, CLIENT_TIMEOUT, cluster, now)) {
            return new Serving(symptoms.othersHaveLeader() ? Reason.CUT_OFF : Reason.NO_LEADER, detachedSince);
        }
        if (detachedSince == null && attempts.areStuck()) {
            return new Serving(Reason.STALLED, attempts.movedAt());
        }
        if (detachedSince == null && symptoms.reportsStall()) {
            return new Serving(Reason.STALLED, now);
        }
        if (detachedSince == null
                && progress.late()
                && hasLasted(progress.targetAt(), deadline(cluster.plan()), cluster, now)) {
            boolean stalled =
                    progress.isStalled(now, deadline(cluster.plan()).plus(FollowerLag.usualPause(cluster.plan())));
            return new Serving(stalled ? Reason.STALLED : Reason.LAGGING, progress.targetAt());
        }
        if (hasLasted(unhealthySince, PROBE_TIMEOUT, cluster, now) && isConfirmed(symptoms)) {
            if (symptoms.isLockedOut()) {
                return new Serving(Reason.UNKNOWN, unhealthySince);
            }
            // A member that is known to lag fails its health check for that reason.
            boolean explained = progress.late() && serving.fails() && serving.reason() != Reason.STARTING;
            return explained ? serving : new Serving(Reason.UNHEALTHY, unhealthySince);
        }
        return symptoms.isBehindChain() ? new Serving(Reason.LAGGING, now) : null;
    }

    /** A client check that timed out counts only when the next one has failed too, and has begun while scrapes worked. */
    private boolean isConfirmed(Symptoms symptoms) {
        ClientCheck check = symptoms.failedCheck();
        return check == null
                || unhealthySince == null
                || symptoms.failsProbe()
                || symptoms.reportsFailure()
                || !check.at().isBefore(Instants.later(unhealthySince.minus(PROBE_TIMEOUT), symptoms.scrapedSince()));
    }

    private static boolean hasLasted(@Nullable Instant since, Duration period, ClusterState cluster, Instant now) {
        if (since == null || now.isBefore(since.plus(period))) {
            return false;
        }
        Timing election = cluster.plan().timing(Condition.LEADER_ABSENT);
        return election == null
                || now.isAfter(cluster.lastElection().plus(CLIENT_TIMEOUT))
                || !now.isBefore(since.plus(election.first()));
    }

    /** How long a member may take to apply an entry. A long interval cannot measure less than the time until the next scrape. */
    static Duration deadline(WatchPlan plan) {
        Cadence cadence = plan.cadence();
        return Collections.max(List.of(
                CLIENT_TIMEOUT, cadence.usuallyStaleAfter(), cadence.interval().minus(Cadence.JITTER)));
    }

    /** Half the usual deadline, and always more than an interval. */
    private static Duration prompt(WatchPlan plan) {
        return Collections.max(List.of(CLIENT_TIMEOUT, plan.staleAfter())).dividedBy(2);
    }

    /** Keeps the time at which the trouble began when only its reason changes. */
    private Serving become(@Nullable Reason reason, @Nullable Instant since) {
        if (reason == serving.reason() && serving.since() != null) {
            return serving;
        }
        boolean continues =
                stability.interrupted() && DROPOUTS.contains(reason) && serving.reason() != Reason.NO_LEADER;
        return new Serving(reason, continues ? serving.since() : since);
    }
}
