package io.quorumwatch.desk.evidence;

import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Since when a member has not answered, since when in the present way, and what its log shows meanwhile. */
public final class Outage {

    /** What a process had written before it stood still may be read a little later. */
    private static final Duration STILL_ARRIVING = Duration.ofSeconds(5);

    /** Whoever is silent for less keeps its bonds (facts/mosaik.md 5.1). */
    private static final Duration BONDS_LAST = Duration.ofMillis(3900);

    private @Nullable Instant since;
    private @Nullable Instant overAt;
    private @Nullable Instant failsSoSince;
    private @Nullable ScrapeFailure failure;
    private @Nullable Instant wroteAt;
    private boolean lacked;
    private @Nullable Instant bondedAgainSince;
    private Instant bondedUntil = Instant.MIN;
    private boolean lost;
    private boolean removed;

    /** A look has failed. */
    void failed(MemberReading reading) {
        Instant askedAt = reading.askedAt();
        // The first look at a host that is gone goes out on the connection that there was, and merely gets no answer.
        ScrapeFailure how = reading.reachesNobody() ? ScrapeFailure.TIMEOUT : reading.failure();
        since = since == null ? askedAt : since;
        if (failsSoSince == null || how != failure) {
            failsSoSince = askedAt;
            failure = how;
            wroteAt = null;
            lacked = false;
            bondedAgainSince = null;
            lost = false;
        }
    }

    /** It answers. */
    void ends(Instant at) {
        if (since != null && !at.isBefore(since.plus(BONDS_LAST))) {
            overAt = at;
        }
        since = null;
        failsSoSince = null;
        wroteAt = null;
        removed = false;
    }

    /** Some peer that answers shows no bond to it, or does not tell. */
    void isLacked() {
        lacked = true;
        bondedAgainSince = null;
    }

    /** All peers that answer show a bond to it. */
    void isBonded(Instant at) {
        bondedAgainSince = lacked && bondedAgainSince == null ? at : bondedAgainSince;
        bondedUntil = at;
    }

    /** Whether all peers have had bonds to it again for so long, which they had not since it began to fail in the present way. */
    boolean bondedAgainFor(Duration length) {
        return bondedAgainSince != null && !bondedUntil.isBefore(bondedAgainSince.plus(length));
    }

    /** All peers that answer surely have no bond to it. */
    void isLost() {
        lost = true;
    }

    /** The cluster does not count it any more. */
    void isRemoved() {
        removed = true;
    }

    /** Whether it was seen to be removed from the cluster since it fails. */
    boolean wasRemoved() {
        return removed;
    }

    /** Whether all peers that answered had lost it at some time since it began to fail in the present way. */
    public boolean wasLost() {
        return lost;
    }

    /** Whether peers have lacked it since it began to fail in the present way. */
    boolean wasLacked() {
        return lacked;
    }

    /** Its log says something. */
    public void hear(LogEvent event) {
        if (wroteAt == null
                && failsSoSince != null
                && LogWitness.isLine(event)
                && event.at().isAfter(failsSoSince.plus(STILL_ARRIVING))) {
            wroteAt = event.at();
        }
    }

    /** When it answered again after it had not for so long that its bonds were given up; null when there was no such time. */
    @Nullable
    Instant overAt() {
        return overAt;
    }

    /** When the first look was asked of those that fail in the present way, without another in between; null while it answers. */
    @Nullable
    public Instant failsSoSince() {
        return failsSoSince;
    }

    /** Whether it wrote its log by then, and not before it began to fail in the present way. */
    boolean wroteBefore(Instant time) {
        return wroteAt != null && wroteAt.isBefore(time);
    }
}
