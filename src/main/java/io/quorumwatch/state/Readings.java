package io.quorumwatch.state;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.SignalNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Corrects readings that cannot be taken as they are. */
final class Readings {

    private static final List<Signal> SAME_ON_EVERY_MEMBER =
            List.of(Signal.IN_GROUP, Signal.HEARS_LEADER, Signal.BONDS, Signal.COMMITTEE_SIZE);

    private Readings() {}

    /**
     * A supervisor that cannot query its server reports the role that it last knew. That role holds if a client check passes or, without
     * such a result, if a peer still follows the member. Otherwise the server counts as stopped.
     */
    static MemberReading withConfirmedState(MemberReading reading, List<ObservedMember> members) {
        if (!(reading.signals().get(SignalNames.STATE_UNKNOWN) > 0) || isRunning(reading, members)) {
            return reading;
        }
        Signals.Builder signals = reading.signals().toBuilder();
        List.of(Signal.IN_GROUP, Signal.LEADS, Signal.HEARS_LEADER).forEach(signal -> signals.set(signal, 0));
        return reading.with(signals.build());
    }

    private static boolean isRunning(MemberReading reading, List<ObservedMember> members) {
        List<ClientCheck> checks = reading.status().checks();
        if (checks.stream().anyMatch(ClientCheck::passed)) {
            return true;
        }
        return checks.stream().noneMatch(ClientCheck::failed)
                && reading.signals().isTrue(Signal.LEADS)
                && members.stream()
                        .anyMatch(peer -> peer.current(Signal.LEADS) == 0 && peer.current(Signal.HEARS_LEADER) > 0);
    }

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
                reading.status(),
                reading.cause());
    }
}
