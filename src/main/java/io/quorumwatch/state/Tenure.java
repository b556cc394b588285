package io.quorumwatch.state;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How long one member has had its current leader. After a leader that fell before it had lasted or committed, the next one must do either
 * before it counts: servers that cannot write to disk win elections all the time.
 *
 * @param since null while the member has no leader
 * @param term the term or the number of leader changes; {@code NaN} if the member reports neither
 * @param established whether the current leader has lasted or committed
 * @param followsShortOne whether the previous leader had done neither
 */
record Tenure(@Nullable Instant since, double term, boolean established, boolean followsShortOne) {

    static final Tenure NONE = new Tenure(null, Double.NaN, true, false);

    static final Duration LASTING = Duration.ofSeconds(5);

    /**
     * Returns the tenure after a successful scrape.
     *
     * @param served whether a leader has certainly worked since the previous scrape, although it may be gone again
     */
    Tenure with(ObservedMember member, boolean served, Instant now) {
        Signals signals = member.signals();
        boolean led = signals.isTrue(Signal.LEADS) || signals.isTrue(Signal.HEARS_LEADER);
        double current = signals.get(signals.has(Signal.TERM) ? Signal.TERM : Signal.LEADER_CHANGES);
        if (led && since != null && !(current > term)) {
            boolean proven =
                    established || member.increase(Signal.COMMIT_INDEX) > 0 || !now.isBefore(since.plus(LASTING));
            return new Tenure(since, current, proven, followsShortOne);
        }
        // The leader at the first scrape may be of any age.
        return new Tenure(
                led ? now : null,
                current,
                led && equals(NONE),
                !served && (since == null ? followsShortOne : !established));
    }

    /** Whether the member has a leader that does not count yet. */
    boolean isOnProbation() {
        return since != null && followsShortOne && !established;
    }
}
