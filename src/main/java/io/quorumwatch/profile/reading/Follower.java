package io.quorumwatch.profile.reading;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.source.scrape.reader.Look;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** What the latest scrapes show about one member's attachment to a leader. */
final class Follower {

    /** The signals of the latest successful scrape. */
    Signals signals = Signals.NONE;

    PeerReport report = PeerReport.NONE;

    /** Null while scrapes succeed. */
    @Nullable
    Instant failingSince;

    boolean refused;

    /** When it was first seen leading after it had been seen in another role; {@link Instant#MIN} if it never was. */
    Instant tookOver = Instant.MIN;

    /** Since when it has responded without following the leader. */
    @Nullable
    Instant detachedSince;

    /** The latest conclusion, which is kept while the evidence is unclear. */
    boolean connected = true;

    void scraped(Signals current, Instant now) {
        if (current.isTrue(Signal.LEADS) && !signals.isTrue(Signal.LEADS) && signals.has(Signal.LEADS)) {
            tookOver = now;
        }
        signals = current;
        failingSince = null;
        refused = false;
    }

    void failed(Look scrape) {
        failingSince = Instants.since(failingSince, true, scrape.askedAt());
        refused = scrape.failure() == ScrapeFailure.REFUSED;
        detachedSince = null;
    }

    /** Whether it is in its group and responds, or has failed to only since the given time. */
    boolean isPresent(Instant tolerated) {
        return responds(tolerated) && !signals.isFalse(Signal.IN_GROUP);
    }

    boolean responds(Instant tolerated) {
        return !signals.equals(Signals.NONE) && !refused && (failingSince == null || failingSince.isAfter(tolerated));
    }
}
