package io.quorumwatch.state.picture;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What one successful scrape says about its member's links. Some systems name each peer, and others only count them. */
public final class LinkReport {

    public static final LinkReport NONE = new LinkReport(Instant.MIN, Double.NaN, Map.of(), false);

    private final Instant askedAt;
    private final double count;
    private final Map<String, Boolean> named;

    /** Whether it names all its links, and only configured members. */
    private final boolean complete;

    private LinkReport(Instant askedAt, double count, Map<String, Boolean> named, boolean complete) {
        this.askedAt = askedAt;
        this.count = count;
        this.named = named;
        this.complete = complete;
    }

    static LinkReport of(ClusterState state, @Nullable MemberReading reading) {
        if (reading == null) {
            return NONE;
        }
        Map<String, Boolean> named = reading.links();
        if (!areConfigured(state, named)) {
            // The scrape may be older than the one that showed whose id it names.
            named = new HashMap<>();
            for (Map.Entry<String, Boolean> link : reading.links().entrySet()) {
                ObservedMember peer = state.resolve(link.getKey());
                String name = peer == null ? link.getKey() : peer.name();
                named.put(name, reading.links().getOrDefault(name, link.getValue()));
            }
        }
        double count = reading.signals().get(Signal.BONDS);
        boolean complete = !named.isEmpty()
                && areConfigured(state, named)
                && !(count > Collections.frequency(named.values(), true));
        return new LinkReport(reading.askedAt(), count, named, complete);
    }

    private static boolean areConfigured(ClusterState state, Map<String, Boolean> links) {
        for (String peer : links.keySet()) {
            if (state.member(peer) == null) {
                return false;
            }
        }
        return true;
    }

    /** A peer that is not named has no link, unless one of the links may lead to it without the agent knowing. */
    public LinkState to(String peer) {
        LinkState link = namedLinkTo(peer);
        return link == LinkState.UNKNOWN && complete ? LinkState.DOWN : link;
    }

    /** Like {@link #to}, but unknown for every peer that it does not name. */
    public LinkState namedLinkTo(String peer) {
        Boolean up = named.get(peer);
        if (up == null) {
            return LinkState.UNKNOWN;
        }
        return up ? LinkState.UP : LinkState.DOWN;
    }

    /** The number of its links; NaN if it does not report that. */
    public double count() {
        return count;
    }

    /** Whether it names this peer, as linked or not. */
    public boolean names(String peer) {
        return named.containsKey(peer);
    }

    public boolean namesPeers() {
        return !named.isEmpty();
    }

    /** The peers that it names as linked, by their configured names or else their ids. */
    public Stream<String> linkedPeers() {
        return named.entrySet().stream().filter(Map.Entry::getValue).map(Map.Entry::getKey);
    }

    Instant askedAt() {
        return askedAt;
    }

    /** Whether it belongs to a round of scrapes before that of this time. Those of one round start within half an interval. */
    boolean precedes(Instant time, Duration interval) {
        // Dividing a Duration uses BigDecimal, and this runs for every pair of members.
        return askedAt.isBefore(time)
                && askedAt.plusNanos(interval.toNanos() / 2).isBefore(time);
    }
}
