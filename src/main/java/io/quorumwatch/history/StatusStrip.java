package io.quorumwatch.history;

import io.quorumwatch.history.Span.Kind;
import java.time.Duration;
import java.time.Instant;

/**
 * A cluster's record in equal intervals.
 *
 * @param intervals the worst status of each, oldest first: {@code n} not ready, {@code a} affected, {@code r} ready, {@code p} ready but
 *     partly unobserved, {@code u} unobserved
 */
public record StatusStrip(String intervals, Duration ready, Duration affected, Duration notReady) {

    /** A quick restart of the agent, or the delay of another agent's observation, does not mark an interval as partly unobserved. */
    private static final Duration TOLERATED_GAP = Duration.ofMinutes(1);

    /** Intervals that are aligned to the epoch, of which the last includes the present. */
    public record Scale(Duration step, int count) {

        public static final Scale DAY = new Scale(Duration.ofMinutes(15), 96);
        public static final Scale MONTH = new Scale(Duration.ofDays(1), 30);

        public Instant from(Instant now) {
            return Instant.ofEpochSecond((now.getEpochSecond() / step.toSeconds() - count + 1) * step.toSeconds());
        }
    }

    /** The health of 24 hours. It includes the downtime that health did not show, such as an election. */
    public static StatusStrip ofDay(RecordView record) {
        Intervals notReady = record.down().plus(record.times(Kind.NOT_READY));
        Intervals affected = record.times(Kind.AFFECTED).minus(notReady);
        Intervals ready =
                record.serving().plus(record.times(Kind.READY)).minus(notReady).minus(affected);
        return of(Scale.DAY, record.until(), ready, affected, notReady);
    }

    /** The service of 30 days. */
    public static StatusStrip ofMonth(RecordView record) {
        return of(Scale.MONTH, record.until(), record.serving(), Intervals.between(0, 0), record.down());
    }

    private static StatusStrip of(Scale scale, Instant now, Intervals ready, Intervals affected, Intervals notReady) {
        long start = scale.from(now).toEpochMilli();
        long end = now.toEpochMilli();
        StringBuilder codes = new StringBuilder();
        for (int index = 0; index < scale.count(); index++) {
            long from = start + index * scale.step().toMillis();
            long until = Math.min(end, from + scale.step().toMillis());
            long readyMs = ready.millisBetween(from, until);
            if (notReady.millisBetween(from, until) > 0) {
                codes.append('n');
            } else if (affected.millisBetween(from, until) > 0) {
                codes.append('a');
            } else if (readyMs == 0) {
                codes.append('u');
            } else {
                codes.append(until - from - readyMs > TOLERATED_GAP.toMillis() ? 'p' : 'r');
            }
        }
        return new StatusStrip(
                codes.toString(),
                Duration.ofMillis(ready.millisBetween(start, end)),
                Duration.ofMillis(affected.millisBetween(start, end)),
                Duration.ofMillis(notReady.millisBetween(start, end)));
    }
}
