package io.quorumwatch.state;

import java.time.Duration;

/** The interval at which a node's manager compares its server with the external store, and publishes its state there. */
final class LoopWait {

    private static final String SIGNAL = "loop-wait";
    private static final Duration DEFAULT = Duration.ofSeconds(10);

    private LoopWait() {}

    static Duration of(ObservedMember member) {
        double seconds = member.signals().get(SIGNAL);
        return seconds > 0 ? Duration.ofSeconds((long) Math.min(Math.ceil(seconds), Integer.MAX_VALUE)) : DEFAULT;
    }
}
