package io.quorumwatch.state;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Corrects readings for addresses that do not map to members one to one. */
final class Readings {

    private static final List<Signal> SAME_ON_EVERY_MEMBER =
            List.of(Signal.IN_GROUP, Signal.HEARS_LEADER, Signal.BONDS, Signal.COMMITTEE_SIZE);

    private Readings() {}

    /** Drops per-member values, which cannot be compared between two scrapes through a load balancer. */
    static MemberReading clusterWide(MemberReading reading) {
        Signals.Builder signals = new Signals.Builder();
        SAME_ON_EVERY_MEMBER.forEach(
                signal -> signals.set(signal, reading.signals().get(signal)));
        return copy(reading, false, Map.of()).with(signals.build());
    }

    /** Renames links to a duplicate address after the member that it duplicates. */
    static MemberReading withoutAliases(MemberReading reading, Map<String, String> duplicates) {
        if (duplicates.isEmpty()) {
            return reading;
        }
        Map<String, Boolean> links = new HashMap<>();
        reading.links()
                .forEach((peer, up) -> links.merge(duplicates.getOrDefault(peer, peer), up, Boolean::logicalAnd));
        return copy(reading, reading.restarted(), links);
    }

    private static MemberReading copy(MemberReading reading, boolean restarted, Map<String, Boolean> links) {
        return new MemberReading(
                reading.watched(),
                reading.member(),
                reading.role(),
                reading.askedAt(),
                reading.answeredAt(),
                reading.failure(),
                reading.extra(),
                restarted,
                reading.signals(),
                links,
                reading.identity(),
                reading.group(),
                reading.network(),
                reading.error(),
                reading.complaint(),
                reading.status());
    }
}
