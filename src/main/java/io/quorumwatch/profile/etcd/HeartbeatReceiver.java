package io.quorumwatch.profile.etcd;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.source.exposition.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** What one etcd process has received from its peers, which are named by their ids. */
final class HeartbeatReceiver {

    private static final String RECEIVED = "etcd_network_peer_received_bytes_total";
    private static final String GAUGE = "etcd_network_active_peers";

    /** Link heartbeats have no sender. */
    private static final String NO_SENDER = "0";

    private static final Pattern MINOR_VERSION = Pattern.compile("3\\.(\\d{1,3})\\.");

    /** The size at which the receiver counts a heartbeat, by its minor version. */
    private static final Map<Integer, Integer> BYTES = Map.of(4, 30, 5, 30, 6, 20, 7, 2);

    /** A slower scrape does not show when its counter was read. */
    private static final Duration PROMPT = Duration.ofSeconds(1);

    private static final int MAX_PEERS = 64;

    private record Received(double bytes, Instant at) {}

    final String name;
    final String id;
    final HeartbeatRate rate = new HeartbeatRate();

    /** The peers that should send it heartbeats, and those whose link is up by the other evidence. */
    Set<String> peers = Set.of();

    Set<String> linked = Set.of();

    /** Since when it has had a shortfall that fits no link. */
    @Nullable
    Instant shortSince;

    private final int bytes;
    private final Map<String, Received> messages = new HashMap<>();
    private final Map<String, Instant> gaugeZeroSince = new HashMap<>();
    private Instant scrapedAt = Instant.MIN;
    private boolean follows;

    private HeartbeatReceiver(String name, String id, int bytes) {
        this.name = name;
        this.id = id;
        this.bytes = bytes;
    }

    /** Null unless the member has received heartbeats, and their size in its version is known. */
    static @Nullable HeartbeatReceiver of(MemberReading reading, PageIndex page) {
        String id = reading.identity();
        if (id == null || page.samples(RECEIVED).stream().noneMatch(HeartbeatReceiver::countsHeartbeats)) {
            return null;
        }
        for (Sample sample : page.samples(EtcdMember.VERSION)) {
            Matcher version =
                    MINOR_VERSION.matcher(String.valueOf(sample.labels().get("server_version")));
            Integer bytes = version.lookingAt() ? BYTES.get(Integer.valueOf(version.group(1))) : null;
            if (bytes != null) {
                return new HeartbeatReceiver(reading.member(), id, bytes);
            }
        }
        return null;
    }

    void observe(MemberReading reading, PageIndex page) {
        scrapedAt = reading.answeredAt();
        follows = reading.signals().isTrue(Signal.HEARS_LEADER)
                && !reading.signals().isTrue(Signal.LEADS);
        for (Sample sample : page.samples(RECEIVED)) {
            String sender = sample.labels().get("From");
            Received before = messages.get(sender);
            if (countsHeartbeats(sample)) {
                if (!reading.askedAt().plus(PROMPT).isBefore(scrapedAt)) {
                    rate.observe(scrapedAt, sample.value() / bytes);
                }
            } else if (sender != null
                    && (before == null ? messages.size() < MAX_PEERS : before.bytes() != sample.value())) {
                messages.put(sender, new Received(sample.value(), scrapedAt));
            }
        }
        Set<String> zero = new HashSet<>();
        for (Sample sample : page.samples(GAUGE)) {
            String peer = sample.labels().get("Remote");
            if (peer != null && sample.value() == 0 && peers.contains(peer)) {
                zero.add(peer);
                gaugeZeroSince.putIfAbsent(peer, scrapedAt);
            }
        }
        gaugeZeroSince.keySet().retainAll(zero);
    }

    Instant scrapedAt() {
        return scrapedAt;
    }

    boolean follows() {
        return follows;
    }

    boolean hasMessageSince(String peer, Instant time) {
        Received last = messages.get(peer);
        return last != null && last.at().isAfter(time);
    }

    boolean gaugeIsZeroSince(String peer, Instant time) {
        return !gaugeZeroSince.getOrDefault(peer, Instant.MAX).isAfter(time);
    }

    /** An older sender adds fields, which the receiver counts too. */
    boolean knowsSizeFrom(HeartbeatReceiver sender) {
        return sender.bytes <= bytes;
    }

    private static boolean countsHeartbeats(Sample sample) {
        return NO_SENDER.equals(sample.labels().get("From"));
    }
}
