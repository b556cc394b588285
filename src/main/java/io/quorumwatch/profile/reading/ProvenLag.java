package io.quorumwatch.profile.reading;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Compares an index that may be stale with what the leader had before that index was taken, so that its age never counts as lag. */
final class ProvenLag {

    private final NavigableMap<Instant, Double> leaderIndex = new TreeMap<>();
    private final Duration retention;
    private String leader = "";

    ProvenLag(Duration retention) {
        this.retention = retention;
    }

    /** Records that the leader had at least this index at this time. */
    void leaderHad(String name, double index, Instant at) {
        Map.Entry<Instant, Double> last = leaderIndex.lastEntry();
        if (!name.equals(leader) || (last != null && (index < last.getValue() || at.isBefore(last.getKey())))) {
            leaderIndex.clear();
            leader = name;
        }
        if (!Double.isNaN(index)) {
            leaderIndex.put(at, index);
        }
        leaderIndex.headMap(at.minus(retention)).clear();
    }

    /** How many entries a member certainly lacked; {@code NaN} if the leader's index of that time is unknown. */
    double of(PeerReport.Cell index) {
        Map.Entry<Instant, Double> earlier = leaderIndex.floorEntry(index.asOf());
        return earlier == null ? Double.NaN : Math.max(0, earlier.getValue() - index.value());
    }
}
