package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.internal.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One condition of one subject over time: lays the three-valued truth of each assessment on the condition's holds.
 *
 * <ul>
 *   <li>True for less than its first hold is pending, longer is firing, and a firing condition hardly ever grows quieter.
 *   <li>False while pending is ok at once; false while firing must stay so for the clearing time. Until then it goes on firing, but
 *       after {@link Timing#LEAST_CALM} of it the hold of what is louder begins anew.
 *   <li>Unknown is unknown at once. Where it is we who cannot see, it resolves nothing: what fired before goes on firing when it
 *       is seen true again, and must be seen calm for the clearing time before it is ok. Where only a member hides that may be
 *       there, or a leader is being elected, its holds stand still and go on when it is seen true again. Where there is nothing to be
 *       seen, another condition has taken over, and the pending period restarts.
 *   <li>Failed scrapes pause a pending period. Only an outage longer than {@link #SCRAPES_FAIL} restarts it, or one longer than
 *       {@link #BRIEF_FAILURE} once the condition has fired.
 *   <li>A missing input resolves nothing: a condition that fired stays active until it is false, or its {@link InputSource} is replaced.
 * </ul>
 *
 * <p>At 1,000 members there are 16,000 of these and each is asked every second. None is written to while nothing changes: a young
 * collection has to look at every place of the old room where a reference was written, be it the same one again.
 */
final class ConditionTimeline {

    /** A committee without a leader for longer than this has other troubles; mosaik needs up to 6 s (facts/mosaik.md 10), etcd less. */
    private static final Duration ELECTIONS_LAST = Duration.ofSeconds(15);

    private static final Duration SCRAPES_FAIL = Duration.ofMinutes(2);

    /** For a condition that has fired. After a longer absence, a member needs time to recover before it fires again. */
    private static final Duration BRIEF_FAILURE = Duration.ofSeconds(5);

    private static final Set<UnknownReason> FAILED_SCRAPE =
            Set.of(UnknownReason.MEMBER_UNSEEN, UnknownReason.MAJORITY_UNSEEN, UnknownReason.STALE);

    private final ConditionSpec condition;
    private Timing timing;

    private VerdictState state = VerdictState.UNKNOWN;
    private Severity severity;
    private String reason = UnknownReason.NOT_LOOKED_YET.word();
    private Instant since;
    private @Nullable Instant trueSince;
    private @Nullable Instant calmSince;
    /** Since when it has been hidden whether it is true, and for how long it was since {@link #trueSince}; no hold runs meanwhile. */
    private @Nullable Instant hiddenSince;

    private Duration hiddenFor = Duration.ZERO;
    private boolean fired;
    private boolean warningDeferred;

    /** Whether it has become true again during a recovery period. From then on, being false for a moment proves no recovery. */
    private boolean relapsed;

    /** Whether it has fired and not been ok since. Unlike {@link #fired}, this outlasts a hand-over to another condition. */
    private boolean unresolved;

    private boolean everFired;

    /** For how long after a recovery it fires again without a pending period. */
    private Duration relapsePeriod = Duration.ZERO;

    private Instant relapsesUntil = Instant.MIN;

    /** Where its inputs came from when it was last true. */
    private @Nullable InputSource source;

    /** Before this, a look that shows nothing proves nothing: an agent that has begun anew has not looked for long enough. */
    private @Nullable Instant tellsFrom;

    private int namedIn;
    private Map<String, Object> said = Map.of();

    /** @param began when it was first asked for; until then nobody could know */
    ConditionTimeline(ConditionSpec condition, Timing timing, Instant began) {
        this.condition = condition;
        this.timing = timing;
        this.since = began;
        this.severity = timing.firstSeverity();
    }

    /**
     * Goes on where the agent before this one stopped: what was true then counts from when it was, but for the time in which nobody looked.
     * It is true only when it is seen so again, and not over before it has been looked for long enough; until then it is unknown.
     *
     * @param seenUntil when that agent looked last
     * @param tellsFrom from when on it would show
     */
    void resume(Verdict before, Instant now, Instant seenUntil, Instant tellsFrom) {
        trueSince = Instants.earlier(before.since(), now);
        hiddenSince = Instants.earlier(seenUntil, now);
        fired = before.firing();
        unresolved = fired;
        everFired = fired;
        state = before.state();
        severity = before.severity();
        since = trueSince;
        this.tellsFrom = tellsFrom;
    }

    /** Moves a running pending period by a step of the clock, and pauses it until the new rules can tell whether the condition is still true. */
    void clockStepped(Duration step, Instant now, Instant tellsFrom) {
        if (trueSince != null) {
            trueSince = trueSince.plus(step);
            hiddenSince = hiddenSince == null ? now : hiddenSince.plus(step);
            this.tellsFrom = tellsFrom;
        }
    }

    /** Its rules have begun anew, and do not find it true before that time. */
    void showsFrom(Instant time) {
        tellsFrom = time;
    }

    /** Whether it fires, or did and has not been seen to be over. */
    boolean hasFired() {
        return fired;
    }

    boolean hasEverFired() {
        return everFired;
    }

    /** The subject is named in the assessment of this number, in which these holds count. */
    void nameIn(int assessment, Timing holds) {
        namedIn = assessment;
        if (timing != holds) {
            timing = holds;
        }
    }

    /** Whether the subject was named in it. */
    boolean isNamedIn(int assessment) {
        return namedIn == assessment;
    }

    /** The condition is true. Returns whether anything that a verdict says has changed. */
    boolean seenTrue(Instant now, Instant trueFrom, Severity atMost, AgentDoubt doubt) {
        boolean wasRecovering = isRecovering();
        relapsed |= wasRecovering;
        if (tellsFrom == null && calmSince != null && !now.isBefore(calmSince.plus(Timing.LEAST_CALM))) {
            forgetTruth();
        }
        forgetCalm();
        forgetResuming();
        if (trueSince == null || trueSince.isAfter(now)) {
            trueSince = Instants.earlier(now, trueFrom);
        }
        if (wasTrueWhileUnseen(now)) {
            hiddenSince = null;
        }
        endHiding(now);
        Severity level = level(now, trueSince.plus(hiddenFor), atMost, doubt);
        if (level == null && trueSince.isBefore(relapsesUntil)) {
            level = Severity.WARNING;
        }
        // The rule for crash loops decides how long its page lasts. The agent's own doubt does not end it.
        boolean mayFall = condition.growsQuieter() || (condition == Condition.CRASH_LOOP && !atMost.pages());
        if (fired && (level == null || (level.compareTo(severity) < 0 && !mayFall))) {
            level = severity;
        }
        if (level == null || (warningDeferred && !unresolved && !level.pages())) {
            return become(VerdictState.PENDING, timing.firstSeverity(), condition.key(), trueSince);
        }
        fired = true;
        unresolved = true;
        everFired = true;
        return become(VerdictState.FIRING, level, condition.key(), trueSince) || wasRecovering;
    }

    /** The condition is false. Returns whether anything that a verdict says has changed. */
    boolean seenFalse(Instant now) {
        if (fired) {
            endHiding(now);
            boolean wasRecovering = isRecovering();
            calmSince = calmSince == null ? now : calmSince;
            if (now.isBefore(clearsAt(calmSince))) {
                return tellsFrom == null
                        ? isRecovering() != wasRecovering
                        : become(VerdictState.UNKNOWN, severity, UnknownReason.NOT_LOOKED_YET.word(), now);
            }
            relapsesUntil = relapsePeriod.isZero() ? Instant.MIN : now.plus(relapsePeriod);
        }
        forgetResuming();
        fired = false;
        unresolved = false;
        relapsed = false;
        forgetCalm();
        forgetTruth();
        return become(VerdictState.OK, timing.firstSeverity(), "ok", now);
    }

    /** The condition no longer applies, so it is ok without a recovery period. Returns whether the verdict has changed. */
    boolean end(Instant now) {
        fired = false;
        return seenFalse(now);
    }

    /** The condition is not true, nor is its subject calm. Returns whether anything that a verdict says has changed. */
    boolean seenUnsettled(Instant now, Instant trueFrom, AgentDoubt doubt) {
        return fired ? seenTrue(now, trueFrom, Severity.CRITICAL, doubt) : seenFalse(now);
    }

    /**
     * It cannot be seen whether the condition is true. Returns whether anything that a verdict says has changed.
     *
     * @param agentPaused whether that may be because nobody has looked, and not because there was nothing to be seen
     */
    boolean unseen(Instant now, UnknownReason reason, boolean agentPaused) {
        forgetCalm();
        if (tellsFrom != null && !now.isBefore(tellsFrom)) {
            forgetResuming();
        }
        // Who has just begun to look cannot tell that others have taken over.
        boolean resuming = tellsFrom != null && trueSince != null;
        UnknownReason why = resuming ? UnknownReason.NOT_LOOKED_YET : reason;
        boolean electing = why == UnknownReason.NO_SINGLE_LEADER && isHiddenForLessThan(ELECTIONS_LAST, now);
        if (why == UnknownReason.NO_SIGNAL) {
            fired = unresolved;
        } else if (why.handsOver() && !electing) {
            fired = false;
        }
        boolean standsStill = resuming || electing || agentPaused || why == UnknownReason.MEMBER_HIDDEN;
        standsStill |= !fired
                && FAILED_SCRAPE.contains(why)
                && isHiddenForLessThan(unresolved ? BRIEF_FAILURE : SCRAPES_FAIL, now);
        if (standsStill && trueSince != null) {
            hiddenSince = hiddenSince == null ? now : hiddenSince;
        } else if (!fired) {
            forgetTruth();
        }
        return become(VerdictState.UNKNOWN, fired ? severity : timing.firstSeverity(), why.word(), now);
    }

    /** Sets whether a new warning stays pending. That delays no page, and ends nothing that has fired. */
    void deferWarning(boolean deferred) {
        warningDeferred = deferred;
    }

    /** Lets the condition warn at once if it returns within this time of a recovery. */
    void warnOfRelapsesWithin(Duration period) {
        if (!relapsePeriod.equals(period)) {
            relapsePeriod = period;
        }
    }

    /** Records where the inputs of a true condition come from. */
    void suppliedBy(@Nullable InputSource current) {
        if (!Objects.equals(source, current)) {
            source = current;
        }
    }

    /** Whether the reason means that a condition that fired lacks an input, or has not refilled its window since it did. */
    boolean lacksInput(UnknownReason why) {
        return unresolved
                && (why == UnknownReason.NO_SIGNAL
                        || (why == UnknownReason.NEEDS_TIME && reason.equals(UnknownReason.NO_SIGNAL.word())));
    }

    /** Handles {@link #lacksInput}. Returns whether the verdict has changed. */
    boolean inputMissing(Instant now, @Nullable InputSource current) {
        if (source == null) {
            suppliedBy(current);
        } else if (current != null && current.replaces(source)) {
            return current.starting() ? unseen(now, UnknownReason.BOOTING, false) : seenFalse(now);
        }
        return unseen(now, UnknownReason.NO_SIGNAL, false);
    }

    /** An overloaded agent sees a cluster only in glimpses. Without a leader before and after a brief gap, it did not serve in between. */
    private boolean wasTrueWhileUnseen(Instant now) {
        return condition == Condition.LEADER_ABSENT
                && reason.equals(UnknownReason.MAJORITY_UNSEEN.word())
                && isHiddenForLessThan(BRIEF_FAILURE, now);
    }

    private boolean isRecovering() {
        return calmSince != null && tellsFrom == null && !relapsed;
    }

    private Map<String, Object> withRecovery(Map<String, Object> evidence) {
        if (!isRecovering()) {
            return evidence;
        }
        Map<String, Object> marked = new HashMap<>(evidence);
        marked.put(Figures.RECOVERING, true);
        return marked;
    }

    private boolean isHiddenForLessThan(Duration length, Instant now) {
        return hiddenSince == null || now.isBefore(hiddenSince.plus(length));
    }

    private Instant clearsAt(Instant calmFrom) {
        return tellsFrom == null
                ? calmFrom.plus(timing.clearAfter())
                : Instants.later(tellsFrom, calmFrom.plus(Timing.LEAST_CALM));
    }

    private @Nullable Severity level(Instant now, Instant from, Severity atMost, AgentDoubt doubt) {
        Duration held = Duration.between(from, now);
        Severity cap = now.isBefore(doubt.pagesAfter()) && atMost.pages() ? Severity.WARNING : atMost;
        Severity level = null;
        if (timing.warningAfter() != null && held.compareTo(timing.warningAfter()) >= 0) {
            level = Severity.WARNING;
        }
        if (timing.pageAfter() != null && held.compareTo(timing.pageAfter()) >= 0) {
            level = timing.loudest();
        }
        return level != null && level.compareTo(cap) > 0 ? cap : level;
    }

    private boolean become(VerdictState newState, Severity newSeverity, String newReason, Instant from) {
        boolean changed = state != newState || severity != newSeverity || !reason.equals(newReason);
        if (state != newState) {
            since = from;
        }
        if (changed) {
            state = newState;
            severity = newSeverity;
            reason = newReason;
        }
        return changed;
    }

    private void forgetResuming() {
        if (tellsFrom != null) {
            tellsFrom = null;
        }
    }

    private void forgetCalm() {
        if (calmSince != null) {
            calmSince = null;
        }
    }

    private void forgetTruth() {
        if (trueSince != null) {
            trueSince = null;
            hiddenSince = null;
            hiddenFor = Duration.ZERO;
        }
    }

    private void endHiding(Instant now) {
        if (hiddenSince != null) {
            hiddenFor = hiddenFor.plus(Duration.between(hiddenSince, now));
            hiddenSince = null;
        }
    }

    /** The next time at which a hold or the calm runs out if nothing else changes; {@link Instant#MAX} for never. */
    Instant next(Instant now, AgentDoubt doubt) {
        Instant next = Instant.MAX;
        if (calmSince != null) {
            next = Instants.earlierAfter(now, next, clearsAt(calmSince));
        } else if (trueSince != null && hiddenSince == null) {
            Instant heldFrom = trueSince.plus(hiddenFor);
            next = timing.warningAfter() == null
                    ? next
                    : Instants.earlierAfter(now, next, heldFrom.plus(timing.warningAfter()));
            next = timing.pageAfter() == null
                    ? next
                    : Instants.earlierAfter(now, next, heldFrom.plus(timing.pageAfter()));
            next = Instants.earlierAfter(now, next, doubt.pagesAfter());
        }
        return next;
    }

    /**
     * Its verdict, with the very facts that were said last if they are the same. What stands is repeated every few seconds for days, and
     * whoever remembers it need not remember it anew.
     */
    Verdict say(
            String watched, @Nullable String subject, VerdictState previous, Instant now, Map<String, Object> facts) {
        Map<String, Object> evidence = withRecovery(facts);
        Verdict verdict = new Verdict(
                watched,
                condition.concern(),
                condition.key(),
                subject,
                state,
                previous,
                severity,
                now,
                since,
                reason,
                evidence.equals(said) ? said : evidence);
        if (said != verdict.evidence()) {
            said = verdict.evidence();
        }
        return verdict;
    }

    /** Whether its latest verdict had this evidence. */
    boolean hasReported(Map<String, Object> evidence) {
        return withRecovery(evidence).equals(said);
    }

    /** Whether nothing is true, recovering or in doubt: it is ok, or merely lacks an input. */
    boolean isIdle() {
        return !unresolved
                && (state == VerdictState.OK
                        || reason.equals(UnknownReason.NO_SIGNAL.word())
                        || reason.equals(UnknownReason.NEEDS_TIME.word()));
    }

    /** Its verdict with the evidence that was said last. */
    Verdict saidAgain(String watched, @Nullable String subject, Instant now) {
        return say(watched, subject, state, now, said);
    }

    VerdictState state() {
        return state;
    }

    Severity severity() {
        return severity;
    }

    Instant since() {
        return since;
    }
}
