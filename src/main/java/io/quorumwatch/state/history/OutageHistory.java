package io.quorumwatch.state.history;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.state.member.Connectivity;
import io.quorumwatch.state.picture.PeerLinks;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What peers and logs have shown of a member during its latest run of scrapes that failed in the same way. Not thread-safe. */
public final class OutageHistory {

    /** Lines that a process wrote before it stopped may be read this much later. */
    private static final Duration LOG_DELAY = Duration.ofSeconds(5);

    private @Nullable Instant since;
    private @Nullable Instant loggedAt;
    private @Nullable Instant relinkedSince;
    private Instant linkedUntil = Instant.MIN;
    private boolean missed;
    private boolean lost;
    private boolean unreachable;

    void accept(Connectivity connectivity, MemberReading reading) {
        Instant next = connectivity.sameFailureSince();
        boolean continues = Objects.equals(next, since);
        unreachable = reading.reachesNobody() || (unreachable && continues);
        if (continues) {
            return;
        }
        since = next;
        loggedAt = null;
        if (next != null) {
            relinkedSince = null;
            missed = false;
            lost = false;
        }
    }

    void accept(PeerLinks links, Instant at) {
        missed |= !links.allKept();
        lost |= links.allLost();
        relinkedSince = Instants.since(relinkedSince, missed && links.allKept(), at);
        linkedUntil = links.allKept() ? at : linkedUntil;
    }

    /** Records an event of the member's own log. */
    public void accept(LogEvent event) {
        boolean line = event.kind() != EventKind.LOG_FOLLOWED && event.kind() != EventKind.LOG_LOST;
        if (line && loggedAt == null && since != null && event.at().isAfter(since.plus(LOG_DELAY))) {
            loggedAt = event.at();
        }
    }

    /** When the run began; null while the member responds. */
    public @Nullable Instant since() {
        return since;
    }

    /** Whether any scrape of the run could not connect. Scrapes of a dead host show that only intermittently. */
    public boolean wasUnreachable() {
        return unreachable;
    }

    /** Whether any peer lacked its link to the member at some time, or did not report it. */
    public boolean wasMissed() {
        return missed;
    }

    /** Whether all peers lacked it at the same time. */
    public boolean wasLost() {
        return lost;
    }

    /** Whether all peers have been linked to it again for this long, after it was missed. */
    public boolean isRelinkedFor(Duration period) {
        return relinkedSince != null && !linkedUntil.isBefore(relinkedSince.plus(period));
    }

    /** Whether the member wrote to its log during the run and before this time. */
    public boolean loggedBefore(Instant time) {
        return loggedAt != null && loggedAt.isBefore(time);
    }
}
