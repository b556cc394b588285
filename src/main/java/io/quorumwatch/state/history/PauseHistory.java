package io.quorumwatch.state.history;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.state.ObservedMember;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Shows afterwards whether a member was paused or only unreachable: an unreachable member's activity counter keeps its rate. */
final class PauseHistory {

    /** Rates over shorter periods are too noisy to compare. */
    private static final Duration MIN_PERIOD = Duration.ofSeconds(5);

    /** A paused member still works off its queued messages when it resumes. */
    private static final double PAUSED_SHARE = 0.25;

    private @Nullable MemberReading baseline;
    private Instant resumedAt = Instant.MIN;

    /** Records a successful scrape of a member that was in the state {@code before}. */
    void accept(ObservedMember before, MemberReading reading) {
        MemberReading previous = before.lastSuccess();
        boolean afterTimeout = before.connectivity().isSilent();
        if (afterTimeout
                && baseline != null
                && previous != null
                && !reading.restarted()
                && rate(previous, reading) < PAUSED_SHARE * rate(baseline, previous)) {
            resumedAt = reading.answeredAt();
        }
        if (baseline == null
                || afterTimeout
                || reading.restarted()
                || !baseline.signals().has(Signal.GROUP_ACTIVITY)) {
            baseline = reading;
        }
    }

    boolean resumedAfter(Instant time) {
        return resumedAt.isAfter(time);
    }

    private static double rate(MemberReading from, MemberReading to) {
        Duration period = Duration.between(from.answeredAt(), to.answeredAt());
        double increase =
                to.signals().get(Signal.GROUP_ACTIVITY) - from.signals().get(Signal.GROUP_ACTIVITY);
        return period.compareTo(MIN_PERIOD) < 0 ? Double.NaN : increase / period.toMillis();
    }
}
