package io.quorumwatch.profile.etcd;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.source.exposition.Sample;
import io.quorumwatch.state.history.Replication;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** The recent round-trip times of each link in one cluster. etcd measures rarely, so the samples of both ends are combined. */
final class RoundTrips {

    static final String FAMILY = "etcd_network_peer_round_trip_time_seconds";
    static final String SIGNAL = Replication.SECOND_SLOWEST_LINK;

    /** The window of the percentile that {@code peer-round-trip-slow} uses. */
    private static final Duration WINDOW = Duration.ofMinutes(2);

    private static final int MAX_PEERS = 64;
    private static final int MAX_SAMPLES = 16;

    private record Mean(Instant at, double seconds) {}

    /** One member's histogram for one peer. */
    private static final class Series {
        private final Deque<Mean> means = new ArrayDeque<>();
        private double sum = Double.NaN;
        private double count = Double.NaN;

        void update(double nextSum, double nextCount, Instant at) {
            if (nextCount > count) {
                means.addLast(new Mean(at, (nextSum - sum) / (nextCount - count)));
            }
            if (means.size() > MAX_SAMPLES) {
                means.removeFirst();
            }
            sum = nextSum;
            count = nextCount;
        }

        double slowest(Instant now) {
            means.removeIf(mean -> mean.at().plus(WINDOW).isBefore(now));
            return means.stream().mapToDouble(Mean::seconds).max().orElse(0);
        }
    }

    private record Member(String id, Map<String, Series> byPeer) {}

    private final Map<String, Member> members = new HashMap<>();

    /** Takes in a scrape and returns the round trip of the member's second slowest link; NaN if it has fewer than two peers. */
    double update(MemberReading reading, PageIndex page) {
        String id = reading.identity();
        if (id == null) {
            return Double.NaN;
        }
        Member member = members.get(reading.member());
        if (member == null || reading.restarted() || !member.id().equals(id)) {
            member = new Member(id, new HashMap<>());
            members.put(reading.member(), member);
        }
        Instant now = reading.answeredAt();
        Map<String, Double> sums = byPeer(page, "_sum");
        Map<String, Double> counts = byPeer(page, "_count");
        member.byPeer().keySet().retainAll(sums.keySet());
        Map<String, Double> links = new HashMap<>();
        for (Map.Entry<String, Double> sum : sums.entrySet()) {
            Series series = member.byPeer().computeIfAbsent(sum.getKey(), peer -> new Series());
            series.update(sum.getValue(), counts.getOrDefault(sum.getKey(), Double.NaN), now);
            links.put(sum.getKey(), series.slowest(now));
        }
        for (Member peer : members.values()) {
            Series reverse = peer.byPeer().get(id);
            if (reverse != null) {
                links.merge(peer.id(), reverse.slowest(now), Math::max);
            }
        }
        return links.values().stream()
                .sorted(Comparator.reverseOrder())
                .skip(1)
                .findFirst()
                .orElse(Double.NaN);
    }

    void keepOnly(Set<String> names) {
        members.keySet().retainAll(names);
    }

    private static Map<String, Double> byPeer(PageIndex page, String suffix) {
        Map<String, Double> values = new HashMap<>();
        for (Sample sample : page.samples(FAMILY + suffix)) {
            String peer = sample.labels().get("To");
            if (peer != null && values.size() < MAX_PEERS) {
                values.put(peer, sample.value());
            }
        }
        return values;
    }
}
