package io.quorumwatch.catalogue;

import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The reason that the line of a refusal states too, as in "unauthorized: MR_TD mismatch". A line gives one event, so a field carries it.
 *
 * @hidden
 */
public final class RefusalReason {

    public static final String FIELD = "refusal-reason";
    public static final Set<EventKind> REFUSALS = Set.of(EventKind.PEER_REFUSED, EventKind.REFUSED_BY_PEER);
    public static final Set<EventKind> REASONS =
            Set.of(EventKind.QUOTE_EXPIRED, EventKind.IMAGE_REFUSED, EventKind.CLOCK_OFF);

    private RefusalReason() {}

    /** Returns the reason as an event of the refused member, which has the name that the line gives it; null if the line lacks either. */
    public static @Nullable LogEvent of(LogEvent refusal) {
        String refused = refusal.kind() == EventKind.PEER_REFUSED ? refusal.field("peer") : refusal.member();
        if (refused == null) {
            return null;
        }
        return REASONS.stream()
                .filter(kind -> kind.word().equals(refusal.field(FIELD)))
                .map(kind -> new LogEvent(
                        refusal.watched(),
                        refused,
                        refusal.role(),
                        refusal.at(),
                        refusal.readAt(),
                        kind,
                        Map.of(),
                        refusal.line()))
                .findFirst()
                .orElse(null);
    }
}
