package io.quorumwatch.catalogue;

import io.quorumwatch.config.DurationText;
import java.time.Duration;

/**
 * How long a condition must be true, in terms of the cluster it is judged for.
 *
 * @param fixed a time that is the same for every cluster
 * @param rounds so many round periods more, and one round deadline after them; 0 for neither
 * @hidden
 */
public record Hold(Duration fixed, int rounds) {

    static final Hold AT_ONCE = seconds(0);

    static Hold seconds(long seconds) {
        return new Hold(Duration.ofSeconds(seconds), 0);
    }

    static Hold minutes(long minutes) {
        return seconds(60 * minutes);
    }

    /** So many round periods and a round deadline: the time in which work must have shown. */
    static Hold rounds(int rounds) {
        return new Hold(Duration.ZERO, rounds);
    }

    Duration in(ClusterTerms terms) {
        return rounds == 0
                ? fixed
                : fixed.plus(terms.roundPeriod().multipliedBy(rounds)).plus(terms.roundDeadline());
    }

    /** As a person says it: {@code immediately}, {@code after 1m30s}, {@code after 2 × round-period + round-deadline}. */
    public String words() {
        if (rounds > 0) {
            return "after " + rounds + " × round-period + round-deadline";
        }
        return fixed.isZero() ? "immediately" : "after " + DurationText.format(fixed);
    }
}
