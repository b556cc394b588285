package io.quorumwatch.desk.evidence;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.internal.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * When each kind of event was last written by a member, or about it by others. Pure.
 *
 * @hidden
 */
public final class LastEvents {

    private final Map<EventKind, Instant> times = new EnumMap<>(EventKind.class);

    private final Map<EventKind, Instant> seriesStarts = new EnumMap<>(EventKind.class);
    private final Map<String, LogEvent> byName = new HashMap<>();

    /** Lines in which a member speaks of another, when they name one. */
    static boolean aboutPeer(EventKind kind) {
        return switch (kind) {
            case TICKET_EXPIRED, PEER_REFUSED, BOND_SILENT, SECRET_REFUSED, IMAGE_REFUSED, CLOCK_OFF -> true;
            default -> false;
        };
    }

    public void note(LogEvent event) {
        byName.merge(event.name(), event, (previous, next) -> next.at().isBefore(previous.at()) ? previous : next);
        Instant known = times.get(event.kind());
        if (known == null || event.at().isAfter(known.plus(Timing.SOON))) {
            seriesStarts.put(event.kind(), event.at());
        }
        if (known == null || event.at().isAfter(known)) {
            times.put(event.kind(), event.at());
        }
    }

    /** The latest built-in or profile-defined event with this name, or null. */
    public @Nullable LogEvent lastEvent(String name) {
        return byName.get(name);
    }

    /** When an event of this kind was last written; null when never. */
    @Nullable
    public Instant last(EventKind kind) {
        return times.get(kind);
    }

    /** Whether the latest series of such events, without a long gap between them, began before this time. */
    public boolean beganBefore(EventKind kind, Instant time) {
        return seriesStarts.getOrDefault(kind, Instant.MAX).isBefore(time);
    }

    /** Whether one was written at most this long ago. */
    public boolean recently(EventKind kind, Instant now, Duration within) {
        Instant at = times.get(kind);
        return at != null && !at.isBefore(now.minus(within));
    }

    /** Whether the member ever said that it is up. */
    boolean saidUp() {
        return saidUpSince(Instant.MIN);
    }

    /** Whether it had said so before then. */
    boolean saidUpBefore(Instant time) {
        return Stream.of(EventKind.NODE_UP, EventKind.GROUP_JOINED)
                .map(times::get)
                .anyMatch(at -> at != null && at.isBefore(time));
    }

    /**
     * Whether it has written since its process began what nobody writes who is not in the group.
     *
     * @param gone when its port last refused, for its log may not be read any more; null when it never did
     */
    boolean showPart(@Nullable Instant gone) {
        Instant up = times.get(EventKind.NODE_UP);
        Instant begun = Instants.later(gone, up == null ? Instant.MIN : up);
        return times.entrySet().stream()
                .anyMatch(
                        event -> event.getKey().showsPart() && !event.getValue().isBefore(begun));
    }

    /** Whether it has said so at this time or later. */
    boolean saidUpSince(Instant time) {
        return Stream.of(EventKind.NODE_UP, EventKind.GROUP_JOINED)
                .map(times::get)
                .anyMatch(at -> at != null && !at.isBefore(time));
    }
}
