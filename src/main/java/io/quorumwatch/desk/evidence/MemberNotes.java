package io.quorumwatch.desk.evidence;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.state.history.MemberHistory;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What diagnosis remembers about a member beyond its {@link MemberHistory}: log events, its fence and what an earlier agent saw. */
final class MemberNotes {

    private final MemberHistory history;
    private final LastEvents events = new LastEvents();
    private final LogWitness log = new LogWitness();
    private boolean loggedUpBeforeScrape;
    private boolean seenByEarlierAgent;
    private boolean fenced;
    private @Nullable String listedAddress;
    private @Nullable Instant movedAt;

    /** Since when an earlier agent saw it refuse connections; null once a scrape has had another result. */
    private @Nullable Instant refusingSince;

    MemberNotes(MemberHistory history) {
        this.history = history;
    }

    void restoreStop(@Nullable Instant since) {
        seenByEarlierAgent = true;
        refusingSince = since;
    }

    /** Relates the log to a scrape that the history already contains. */
    void scraped(MemberReading reading, MemberCase member) {
        fenced &= !reading.seen();
        trackAddress(reading);
        if (refusingSince != null && !member.gone()) {
            refusingSince = null;
        }
        loggedUpBeforeScrape |= events.saidUpBefore(reading.askedAt());
        double before = member.cluster()
                .picture()
                .links()
                .previousReportOf(member.name())
                .count();
        double links = member.links().count();
        if (!Double.isNaN(links) && (reading.restarted() || (!Double.isNaN(before) && links != before))) {
            log.shouldTell(reading.answeredAt());
        }
    }

    /**
     * Records an event of the member's own log.
     *
     * @param peer the peer that the line names, by its configured name if that is known
     * @param aboutOther whether the line is about that peer, another member
     */
    void hear(LogEvent event, @Nullable String peer, boolean aboutOther) {
        boolean ownClockOrImage = event.kind() == EventKind.IMAGE_REFUSED || event.kind() == EventKind.CLOCK_OFF;
        if (!aboutOther && (ownClockOrImage || !LastEvents.aboutPeer(event.kind()))) {
            events.note(event);
        }
        log.hear(event);
        history.accept(event);
        if (event.kind() == EventKind.REFUSED_BY_PEER) {
            history.refusals().add(event.at(), peer);
        }
    }

    /** Records an event about this member in another member's log. */
    void mentioned(LogEvent event) {
        events.note(event);
        switch (event.kind()) {
            case PEER_REFUSED, TICKET_EXPIRED, SECRET_REFUSED ->
                history.refusals().add(event.at(), event.member());
            default -> {}
        }
    }

    private void trackAddress(MemberReading reading) {
        List<MemberStatus.Peer> peers =
                Objects.requireNonNullElse(reading.status().members(), List.of());
        String address = reading.status().attributes().get("address");
        for (int i = 0; address == null && i < peers.size(); i++) {
            address =
                    peers.get(i).id().equals(reading.identity()) ? peers.get(i).peerUrl() : null;
        }
        if (address != null && !address.equals(listedAddress)) {
            movedAt = listedAddress == null ? null : reading.answeredAt();
            listedAddress = address;
        }
    }

    void markFenced() {
        fenced = true;
    }

    boolean isFenced() {
        return fenced;
    }

    @Nullable
    String addressChangedSince(Instant time) {
        return movedAt == null || movedAt.isBefore(time) ? null : listedAddress;
    }

    @Nullable
    Instant refusingSince() {
        return refusingSince;
    }

    /** Whether an earlier agent saw it, or it logged a start before the latest scrape. */
    boolean isKnownToHaveRun() {
        return seenByEarlierAgent || loggedUpBeforeScrape;
    }

    LastEvents events() {
        return events;
    }

    LogWitness log() {
        return log;
    }
}
