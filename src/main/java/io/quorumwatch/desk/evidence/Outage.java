package io.quorumwatch.desk.evidence;

import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.state.OutageHistory;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** A view of a member's {@link OutageHistory}. */
public final class Outage {

    private final OutageHistory history;
    private final @Nullable Instant restoredSince;

    public Outage() {
        this(new OutageHistory(), null);
    }

    Outage(OutageHistory history, @Nullable Instant restoredSince) {
        this.restoredSince = restoredSince;
        this.history = history;
    }

    /** Whether all responding peers lacked their link to the member at the same time. */
    public boolean wasLost() {
        return history.wasLost();
    }

    public void hear(LogEvent event) {
        history.accept(event);
    }

    /** Since when every scrape has failed in the same way; null while the member responds. */
    public @Nullable Instant failsSoSince() {
        return restoredSince != null ? restoredSince : history.since();
    }
}
