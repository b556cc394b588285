package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.config.MemberConfig;
import io.vertx.core.Future;
import org.jspecify.annotations.Nullable;

/** Scrapes one member over some transport, and publishes its readings. Scrapes never overlap. Used from one event loop only. */
interface MemberLoop {

    /** Starts the scheduled scrape, unless one is still running. */
    void tick();

    /** Another member may have died, so a scrape outside the schedule is welcome. */
    void scrapeExtra();

    /**
     * Completes when the member's reading is as fresh as it can be made.
     *
     * @param urgent whether a caller waits, so that the protections against overload must not delay it
     */
    Future<Void> refresh(boolean urgent);

    /** Whether this loop can continue for the member after a reload. */
    boolean scrapes(MemberConfig member);

    /** Null before the first scrape has ended. */
    @Nullable
    MemberReading latest();

    /** Whether the latest scrape succeeded. */
    default boolean responds() {
        MemberReading latest = latest();
        return latest != null && latest.failure() == null;
    }

    /** Nothing is published after this. */
    void stop();
}
