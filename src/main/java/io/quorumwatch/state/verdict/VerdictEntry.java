package io.quorumwatch.state.verdict;

import io.quorumwatch.bus.OnTopic;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The latest verdict on one condition and subject, with what its readers need of the earlier ones.
 *
 * @param fired the latest firing verdict, until the condition is ok again
 * @param changedAt when its state or its firing severity last changed
 * @param unseenSince since when it has been unknown for a reason that affects health sooner or later
 * @param everKnown whether it has ever been anything but unknown
 * @param everFine whether it has been observed to be false
 * @param expiresAt null while a watcher's heartbeats confirm it
 */
public record VerdictEntry(
        Verdict verdict,
        @Nullable Verdict fired,
        Instant changedAt,
        @Nullable Instant unseenSince,
        boolean everKnown,
        boolean everFine,
        @Nullable Instant expiresAt)
        implements OnTopic {

    static VerdictEntry after(@Nullable VerdictEntry before, Verdict next, @Nullable Instant expiresAt) {
        VerdictEntry known =
                before == null ? new VerdictEntry(next, null, next.at(), null, false, false, null) : before;
        boolean fine = next.state() == VerdictState.OK || next.previous() == VerdictState.OK;
        return new VerdictEntry(
                next,
                known.firedAfter(next),
                known.isChangedBy(next) ? next.at() : known.changedAt,
                unseenSince(before, next),
                known.everKnown || next.state() != VerdictState.UNKNOWN,
                known.everFine || fine,
                expiresAt);
    }

    private @Nullable Verdict firedAfter(Verdict next) {
        return switch (next.state()) {
            case FIRING -> next;
            case OK -> null;
            case PENDING -> fired;
            case UNKNOWN -> fired == null && next.previous() == VerdictState.FIRING ? next : fired;
        };
    }

    private static @Nullable Instant unseenSince(@Nullable VerdictEntry before, Verdict next) {
        if (next.state() != VerdictState.UNKNOWN
                || !(UnknownReason.countsAgainstHealth(next.reason()) || isBooting(next))) {
            return null;
        }
        if (before == null || before.verdict.state() != VerdictState.UNKNOWN) {
            return next.since();
        }
        // Time in which another condition accounted for it does not count.
        return Objects.requireNonNullElse(before.unseenSince, next.at());
    }

    VerdictEntry expiringAt(Instant time) {
        return new VerdictEntry(verdict, fired, changedAt, unseenSince, everKnown, everFine, time);
    }

    /** Whether the next verdict has another state, or fires with another severity. */
    public boolean isChangedBy(Verdict next) {
        return next.state() != next.previous() || (next.firing() && next.severity() != verdict.severity());
    }

    @Override
    public String condition() {
        return verdict.condition();
    }

    @Override
    public @Nullable String subject() {
        return verdict.subject();
    }

    /** Whether it fires at least as a warning, or did when it could last be evaluated. */
    public boolean hurts() {
        return fired != null && fired.severity().compareTo(Severity.WARNING) >= 0;
    }

    /** Whether it cannot be evaluated, no other condition accounts for that, and it was not firing. */
    public boolean blind() {
        return unseenSince != null && !isBooting(verdict) && !hurts();
    }

    /** Whether it cannot be evaluated because its subject has not joined, and it was not firing. */
    public boolean booting() {
        return unseenSince != null && isBooting(verdict) && !hurts();
    }

    private static boolean isBooting(Verdict verdict) {
        return verdict.reason().equals(UnknownReason.BOOTING.word());
    }
}
