package io.quorumwatch.health;

import io.quorumwatch.internal.time.AgentClock;
import java.time.Duration;
import java.time.Instant;

/** A wall clock that a test moves by hand; durations are real, so that timers keep their promises. */
public final class SetClock implements AgentClock {

    private volatile Instant wall;
    private volatile long paused;

    public SetClock(Instant wall) {
        this.wall = wall;
    }

    public void forward(Duration passed) {
        wall = wall.plus(passed);
    }

    /** Both clocks go on while nobody runs. */
    public void pause(Duration passed) {
        paused += passed.toNanos();
        wall = wall.plus(passed);
    }

    /** The same wall clock with a monotonic one that follows it, so that moving it is no step. */
    public AgentClock steady() {
        Instant origin = wall;
        return new AgentClock() {
            @Override
            public Instant wall() {
                return wall;
            }

            @Override
            public long nanos() {
                return Duration.between(origin, wall).toNanos();
            }
        };
    }

    @Override
    public Instant wall() {
        return wall;
    }

    @Override
    public long nanos() {
        return System.nanoTime() + paused;
    }
}
