package io.quorumwatch.state;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Since when each synchronous standby has stood still behind its primary. Immutable. */
record StandbyWaits(Map<String, Wait> waits) {

    static final StandbyWaits NONE = new StandbyWaits(Map.of());

    /** The primary's attribute with the comma-separated names of the standbys that may confirm its commits. */
    private static final String CONFIRMING = "confirming-followers";

    /** The primary's settings make a commit wait until the standby has replayed it. */
    private static final String AWAITS_REPLAY = "commits-await-replay";

    private static final String REPLAYED = "replayed-position";

    /** The position is the replayed one if the standby waits at its replay, and otherwise the received one. */
    record Wait(double position, boolean atReplay, Instant since) {}

    StandbyWaits with(ObservedMember scraped, @Nullable ObservedMember primary) {
        MemberReading reading = scraped.lastSuccess();
        if (reading == null || !scraped.up()) {
            return this;
        }
        Wait known = waits.get(scraped.name());
        boolean atReplay =
                primary != null && primary.signals().isTrue(AWAITS_REPLAY) && hasStoppedReplay(scraped, known);
        double position =
                atReplay ? scraped.signals().get(REPLAYED) : scraped.signals().get(Signal.COMMIT_INDEX);
        boolean behind = primary != null
                && lists(primary, scraped)
                && position < primary.signals().get(Signal.COMMIT_INDEX);
        boolean continues = known != null
                && known.position() == position
                && !reading.restarted()
                && !known.since().isBefore(scraped.lifecycle().reachableSince());
        if (behind ? continues : known == null) {
            return this;
        }
        Map<String, Wait> next = new HashMap<>(waits);
        next.compute(
                scraped.name(), (name, before) -> behind ? new Wait(position, atReplay, reading.answeredAt()) : null);
        return new StandbyWaits(next);
    }

    /** The received WAL can end inside a record, which cannot be replayed yet. So more must have arrived behind it. */
    private static boolean hasStoppedReplay(ObservedMember standby, @Nullable Wait known) {
        double replayed = standby.signals().get(REPLAYED);
        MemberReading previous = standby.previousSuccess();
        return (known != null && known.atReplay() && known.position() == replayed)
                || (previous != null
                        && previous.signals().get(REPLAYED) == replayed
                        && previous.signals().get(Signal.COMMIT_INDEX) > replayed
                        && standby.increase(Signal.COMMIT_INDEX) > 0);
    }

    StandbyWaits retain(Set<String> members) {
        return new StandbyWaits(WalHistory.only(members, waits));
    }

    /** Whether its own scrapes have shown that for longer than the period. */
    boolean hasWaited(ObservedMember standby, Duration period) {
        Wait wait = waits.get(standby.name());
        MemberReading last = standby.lastSuccess();
        return wait != null
                && last != null
                && last.answeredAt().isAfter(wait.since().plus(period));
    }

    static List<String> listedBy(ObservedMember primary) {
        String names = primary.status().attributes().get(CONFIRMING);
        return names == null ? List.of() : List.of(names.split(",", -1));
    }

    static boolean lists(ObservedMember primary, ObservedMember standby) {
        String name = Objects.requireNonNullElse(standby.identity(), standby.name());
        return listedBy(primary).stream().anyMatch(name::equalsIgnoreCase);
    }
}
