package io.quorumwatch.desk.evidence;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.state.Connectivity;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A view of a member's {@link Connectivity}. */
public final class Port {

    private Connectivity connectivity;

    public Port() {
        this(Connectivity.NONE);
    }

    Port(Connectivity connectivity) {
        this.connectivity = connectivity;
    }

    /** Advances this view alone by a scrape. */
    public void read(MemberReading reading) {
        connectivity = connectivity.with(reading);
    }

    /** When the member last refused a connection; null if it never did. */
    public @Nullable Instant refusedAt() {
        return connectivity.refusedAt();
    }

    /** Since when it has accepted every connection; null if it does not. */
    public @Nullable Instant takesSince() {
        return connectivity.acceptingSince();
    }
}
