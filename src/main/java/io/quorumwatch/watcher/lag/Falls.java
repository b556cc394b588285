package io.quorumwatch.watcher.lag;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.watcher.rule.Evidence;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Whose commit index fell although its process went on. */
final class Falls {

    /** A fall is said for at least this long, also when the index is regained at once. */
    private static final Duration LEAST = Duration.ofSeconds(15);

    /** And for no longer than this, also when it is never regained. */
    static final Duration MOST = Duration.ofMinutes(15);

    private final Map<String, Fall> falls = new HashMap<>();
    private final Map<String, Double> last = new HashMap<>();
    private final Map<String, @Nullable URI> addresses = new HashMap<>();

    record Fall(String member, double from, double to, Instant at) {

        Evidence evidence() {
            return new Evidence()
                    .with("fell_on", member)
                    .number("fell_from", from)
                    .number("fell_to", to)
                    .with(Figures.STANDS_UNTIL, at.plus(MOST));
        }
    }

    /** Takes up the one whose {@link Fall#evidence} an agent before this one has left. It counts when its member has been read. */
    void resume(Verdict before, Instant now) {
        String member = before.text("fell_on");
        Instant until = before.standsUntil(now.plus(MOST));
        if (member != null && until != null) {
            falls.put(
                    member, new Fall(member, before.number("fell_from"), before.number("fell_to"), until.minus(MOST)));
        }
    }

    void keepOnly(Set<String> members) {
        falls.keySet().retainAll(members);
        last.keySet().retainAll(members);
        addresses.keySet().retainAll(members);
    }

    /** An index from another address may be that of another process, so it is no fall. */
    void read(MemberReading reading, @Nullable URI address, Signal committed, boolean mayRestart) {
        String member = reading.member();
        double index = reading.signals().get(committed);
        if (!Objects.equals(addresses.put(member, address), address)) {
            last.remove(member);
        }
        if (reading.restarted() || mayRestart) {
            last.remove(member);
            falls.remove(member);
        }
        if (Double.isNaN(index)) {
            return;
        }
        Double before = last.put(member, index);
        if (before == null) {
            // Lower still than it fell: the process has begun anew while no agent looked.
            falls.computeIfPresent(member, (name, resumed) -> index < resumed.to() ? null : resumed);
        } else if (index < before) {
            falls.put(member, new Fall(member, before, index, reading.answeredAt()));
        }
    }

    /** The oldest that is still to be said; null when there is none. */
    @Nullable
    Fall oldest(Instant now) {
        Fall oldest = null;
        for (Fall fall : falls.values()) {
            if (now.isBefore(end(fall)) && (oldest == null || fall.at().isBefore(oldest.at()))) {
                oldest = fall;
            }
        }
        return oldest;
    }

    Instant nextEnd(Instant now) {
        Instant next = Instant.MAX;
        for (Fall fall : falls.values()) {
            next = Instants.earlierAfter(now, next, end(fall));
        }
        return next;
    }

    private Instant end(Fall fall) {
        Double index = last.get(fall.member());
        return index == null ? Instant.MIN : fall.at().plus(index >= fall.from() ? LEAST : MOST);
    }
}
