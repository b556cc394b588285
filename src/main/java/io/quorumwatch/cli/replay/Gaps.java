package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.internal.time.PauseDetector;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * Finds the times in which a recorder stood still: nobody was looked at, not even in vain. That says nothing of the members, as little as
 * a pause of a living agent does.
 */
final class Gaps {

    /** A shorter one makes nobody blind. */
    private static final Duration SHORTEST = Duration.ofSeconds(20);

    /** Looks that are always so far apart are no gap. */
    private static final int UNUSUAL = 3;

    private @Nullable Instant last;
    private Duration longest;

    /** @param pollEvery how far apart looks are to be, until they show how far apart they are */
    Gaps(Duration pollEvery) {
        longest = pollEvery;
    }

    /** Takes in when the next look comes; returns the doubt that arises when it comes much later than looks do, or null. */
    @Nullable
    AgentDoubt before(Instant look) {
        Instant before = last;
        if (look.equals(Instant.MAX) || look.equals(before)) {
            return null;
        }
        last = look;
        Duration gap = before == null ? Duration.ZERO : Duration.between(before, look);
        boolean standsStill = gap.compareTo(SHORTEST) >= 0 && gap.compareTo(longest.multipliedBy(UNUSUAL)) > 0;
        longest = gap.compareTo(longest) > 0 ? gap : longest;
        return standsStill && before != null
                ? new AgentDoubt(
                        before,
                        look.plus(PauseDetector.SETTLE),
                        look.plus(PauseDetector.CALM),
                        AgentDoubt.PAUSED,
                        gap.toMillis())
                : null;
    }
}
