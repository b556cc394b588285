package io.quorumwatch.profile.etcd;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.source.exposition.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the member ids that one member's metrics prove to exist. etcd 3.6 lists them. Earlier versions reveal a member that is down, or
 * has never started, only by the messages that they keep failing to send to it.
 */
final class KnownMembers {

    static final String SEND_FAILURES = "etcd_network_peer_sent_failures_total";

    /** A candidate sends only once per election timeout. */
    private static final Duration FAILURE_WINDOW = Duration.ofSeconds(5);

    private record Failures(double count, Instant increasedAt) {}

    private Map<String, Failures> failures = Map.of();
    private boolean hasBaseline;

    List<String> update(MemberReading reading, PageIndex page) {
        Set<String> ids = remotes(page.samples("etcd_network_known_peers"));
        if (ids.isEmpty()) {
            ids.addAll(remotes(page.samples("etcd_network_active_peers")));
            addUnreachable(reading.answeredAt(), page, ids);
        }
        if (reading.identity() != null) {
            ids.add(reading.identity());
        }
        return List.copyOf(ids);
    }

    private void addUnreachable(Instant now, PageIndex page, Set<String> ids) {
        Map<String, Failures> current = new HashMap<>();
        for (Sample sample : page.samples(SEND_FAILURES)) {
            String id = sample.labels().get("To");
            if (id != null) {
                Failures before = failures.getOrDefault(id, new Failures(0, Instant.MIN));
                Instant increasedAt = hasBaseline && sample.value() > before.count() ? now : before.increasedAt();
                current.put(id, new Failures(sample.value(), increasedAt));
                if (increasedAt.isAfter(now.minus(FAILURE_WINDOW))) {
                    ids.add(id);
                }
            }
        }
        failures = current;
        hasBaseline = true;
    }

    private static Set<String> remotes(List<Sample> samples) {
        Set<String> ids = new TreeSet<>();
        for (Sample sample : samples) {
            String id = sample.labels().get("Remote");
            if (id != null && sample.value() > 0) {
                ids.add(id);
            }
        }
        return ids;
    }
}
