package io.quorumwatch.incident;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.HeldBackBy;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.desk.evidence.Truth;
import io.quorumwatch.incident.diagnosis.PlannedWork;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.member.AuthorityExpiry;
import io.quorumwatch.state.member.Serving;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One condition of an open incident. It is <em>active</em> while its verdict fires, and can stay <em>firing</em> for longer, until its
 * recovery is proven.
 */
final class ConditionState {

    private Verdict lastFiring;
    private Instant since;
    private boolean active = true;
    private boolean firing = true;
    private boolean flapping;
    private boolean planned;
    private boolean recovering;

    /** Since when a recovering condition has been observed again. */
    private @Nullable Instant returnedAt;

    private Instant coveredAt = Instant.MIN;
    private Instant inactiveSince = Instant.MIN;

    /** For a crash loop, when an outage's alert last reported it; null if its member has failed since. */
    private @Nullable Instant reportedByOutageAt;

    private Severity severity;

    /** The highest severity since the verdict last began to fire. */
    private Severity activeSeverity;

    /** When the verdict last fired at {@link #severity}. */
    private Instant severityAt;

    ConditionState(Verdict verdict, boolean flapping, Instant now) {
        this.flapping = flapping;
        lastFiring = verdict;
        since = verdict.since();
        severity = verdict.severity();
        activeSeverity = severity;
        severityAt = now;
    }

    /** Continues a condition of another agent's incident, whose evidence is not known. */
    static ConditionState restore(String cluster, IncidentCondition condition, Instant now) {
        Verdict verdict = new Verdict(
                cluster,
                Concern.WATCHER,
                condition.condition(),
                condition.subject(),
                VerdictState.FIRING,
                VerdictState.FIRING,
                condition.severity(),
                now,
                condition.since(),
                condition.condition(),
                Map.of());
        ConditionState state = new ConditionState(verdict, condition.flapping(), now);
        state.active = condition.firing();
        state.firing = condition.firing();
        state.recovering = condition.recovering();
        if (condition.recovering()) {
            state.accompanyOutage(now);
        }
        state.planned = condition.heldBackBy() == HeldBackBy.PLANNED_WORK;
        return state;
    }

    /**
     * Records a firing verdict. An earlier, higher severity is kept for the flap period only: a warning must not page because it once did.
     *
     * @param returned whether it cleared within the flap period
     */
    void fire(Verdict verdict, boolean returned, Duration flapPeriod, Instant now) {
        boolean doubtEnded = endsDoubt(verdict);
        if (!active || doubtEnded || verdict.severity().compareTo(activeSeverity) > 0) {
            activeSeverity = verdict.severity();
        }
        if (!firing
                || doubtEnded
                || activeSeverity.compareTo(severity) >= 0
                || !now.isBefore(severityAt.plus(flapPeriod))) {
            severity = activeSeverity;
            severityAt = now;
        }
        since = Instants.earlier(since, verdict.since());
        lastFiring = verdict;

        flapping |= returned;
        active = true;
        firing = true;
    }

    /** Whether it paged only in doubt, and now warns: a crash loop without a responding peer, or a CA that has proven to be an old copy. */
    private boolean endsDoubt(Verdict verdict) {
        boolean peerResponds =
                Condition.CRASH_LOOP.isOf(verdict) && lastFiring.evidence().containsKey(Figures.NO_PEER_RESPONDS);
        boolean oldCopy = Condition.CERTIFICATE_EXPIRING.isOf(verdict)
                && verdict.evidence().containsKey(AuthorityExpiry.OUTDATED_EVIDENCE);
        return (peerResponds || oldCopy) && !verdict.severity().pages();
    }

    /**
     * Updates whether it is recovering. A verdict that becomes unknown has not returned.
     *
     * @param confirmation how long a return must last to end the recovery
     * @param disproven whether other evidence shows the recovery, although the verdict cannot
     */
    void trackRecovery(Verdict verdict, Duration confirmation, boolean disproven, Instant now) {
        boolean wasRecovering = isRecovering();
        boolean observed = verdict.firing() && !verdict.recovering() && !disproven;
        returnedAt = Instants.since(returnedAt, wasRecovering && observed, now);
        recovering = verdict.recovering()
                || disproven
                || (wasRecovering && (returnedAt == null || now.isBefore(returnedAt.plus(confirmation))));
    }

    /**
     * Records that an outage's alert reports this page, if it is a crash loop. That fires for minutes after its repair, and must not wake the
     * person again when the outage ends.
     */
    void accompanyOutage(Instant now) {
        reportedByOutageAt = severity.pages() && Condition.CRASH_LOOP.isOf(lastFiring) ? now : null;
    }

    /** Returns whether its member has neither stopped nor started since an outage's alert reported it. Once it has, that is final. */
    boolean trackQuietSinceOutage(Verdict verdict, ClusterState state, Instant now) {
        Instant reportedAt = reportedByOutageAt;
        String member = verdict.subject();
        boolean quiet = reportedAt != null
                && member != null
                && state.serving(member, now).reason() != Serving.Reason.DOWN
                && verdict.timesUntil(now).stream().noneMatch(reportedAt::isBefore);
        reportedByOutageAt = quiet ? reportedAt : null;
        return quiet;
    }

    boolean isCoveredByOutage() {
        return reportedByOutageAt != null;
    }

    boolean isRecovering() {
        return firing && (recovering || !active);
    }

    boolean isReturning() {
        return recovering && returnedAt != null;
    }

    /** Records that the verdict does not fire. What a maintenance window covers is expected to come and go, and is not flapping. */
    void deactivate(Instant now) {
        if (active) {
            active = false;
            flapping &= !planned;
            inactiveSince = now;
            severityAt = activeSeverity == severity ? now : severityAt;
        }
        inactiveSince = Instants.earlier(inactiveSince, now);
    }

    boolean isUnstable(Duration flapPeriod, Instant now) {
        return flapping && now.isBefore(inactiveSince.plus(flapPeriod));
    }

    void clear() {
        firing = false;
        flapping = false;
        planned = false;
    }

    /** Updates whether a maintenance window covers it; if that is unknown, it stays as it was. */
    void classify(PlannedWork windows) {
        Truth covered = windows.includes(lastFiring);
        coveredAt = covered == Truth.TRUE ? windows.now() : coveredAt;
        planned = covered == Truth.TRUE
                || (planned
                        && (covered == Truth.UNKNOWN
                                || onlyRecallsTheWindow(windows.file().state(), windows.now())));
    }

    /** Whether it fires only for what happened within a window: it is recovering, or counts failures that have not recurred. */
    private boolean onlyRecallsTheWindow(ClusterState state, Instant now) {
        String member = lastFiring.subject();
        if (Condition.CRASH_LOOP.isOf(lastFiring) && member != null) {
            Serving serving = state.serving(member, now);
            return serving.serves()
                    && Objects.requireNonNullElse(serving.since(), now).isBefore(coveredAt);
        }
        if (Condition.OUTAGES_REPEATED.isOf(lastFiring)) {
            return state.timeline().downtimes().stream()
                    .allMatch(each -> each.from().isBefore(coveredAt));
        }
        return active && recovering;
    }

    boolean active() {
        return active;
    }

    boolean firing() {
        return firing;
    }

    boolean planned() {
        return planned;
    }

    Severity severity() {
        return severity;
    }

    Instant since() {
        return since;
    }

    Topic topic() {
        return lastFiring.topic();
    }

    /** Returns the condition as it is published. */
    IncidentCondition published(boolean inhibited) {
        HeldBackBy heldBackBy = inhibited ? HeldBackBy.UNIVERSE_INCIDENT : null;
        return new IncidentCondition(
                lastFiring.condition(),
                lastFiring.subject(),
                severity,
                since,
                firing,
                planned ? HeldBackBy.PLANNED_WORK : heldBackBy,
                flapping,
                isRecovering());
    }
}
