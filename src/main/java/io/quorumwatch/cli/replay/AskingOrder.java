package io.quorumwatch.cli.replay;

import io.quorumwatch.source.scrape.reader.Look;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Puts the looks at one cluster, which come as they end, into the order in which they were asked. It holds one only for as long as an
 * earlier one may still come: a member is asked again when it has answered, so all others must have answered since, or have had the time.
 */
final class AskingOrder {

    private final Duration longestLook;
    private final PriorityQueue<Look> waiting = new PriorityQueue<>(Comparator.comparing(Look::askedAt));
    private final Map<String, Instant> answered = new HashMap<>();

    /** @param longestLook a look that was asked so long ago has ended */
    AskingOrder(Iterable<String> members, Duration longestLook) {
        this.longestLook = longestLook;
        expect(members);
    }

    void expect(Iterable<String> members) {
        answered.clear();
        members.forEach(member -> answered.put(member, Instant.MIN));
    }

    void add(Look look) {
        waiting.add(look);
        answered.put(look.member().name(), look.answeredAt());
    }

    /** The next look, or null when there is none or when an earlier one may still come. */
    @Nullable
    Look next(Instant now) {
        Look first = waiting.peek();
        if (first == null) {
            return null;
        }
        boolean isNext = first.askedAt().isBefore(now.minus(longestLook))
                || answered.values().stream().noneMatch(last -> last.isBefore(first.askedAt()));
        return isNext ? waiting.poll() : null;
    }

    /** The next look, whatever may still come; null when there is none. */
    @Nullable
    Look last() {
        return waiting.poll();
    }
}
