package io.quorumwatch.profile.mosaik;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.profile.reading.PageIndex;
import io.quorumwatch.profile.reading.Peers;
import io.quorumwatch.source.exposition.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Assigns ticket expiry gauges to the member that holds the ticket. A series without a {@code peer} label describes the exporting member.
 * The ticket of a bonded peer that is not monitored is reported on the exporting member, with the peer's id.
 */
final class TicketExpiries {

    /** Member ids are inferred from several scrapes. Until then every peer would appear to be unmonitored. */
    private static final Duration IDENTIFICATION = Duration.ofSeconds(15);

    private static final String OWN = "";

    /** An expiry time in epoch seconds, and the holder's id if it is not the member itself. */
    record Expiry(double at, @Nullable String unmonitoredPeer) {}

    private record Report(Instant at, Map<String, Double> byPeer) {}

    private final List<String> families;
    private final Duration maxAge;
    private final Map<String, Report> reports = new HashMap<>();
    private final Map<String, String> identities = new HashMap<>();
    private final Set<String> formerIdentities = new HashSet<>();
    private final Map<String, Map<String, Instant>> unidentifiedSince = new HashMap<>();

    TicketExpiries(Profile profile, Duration scrapeInterval) {
        families = profile.signals().getOrDefault(Signal.ATTESTATION_EXPIRY, List.of()).stream()
                .flatMap(source -> source.families().stream())
                .toList();
        maxAge = scrapeInterval.multipliedBy(3);
    }

    /** Adds a scrape and returns the earliest expiry to report on the member; its time is {@code NaN} if none is known. */
    Expiry update(String member, PageIndex metrics, @Nullable String instance, Instant now) {
        Map<String, Double> byPeer = parse(metrics, instance);
        reports.put(member, new Report(now, byPeer));
        Double own = byPeer.get(OWN);
        Expiry earliest = new Expiry(own == null ? reportedByPeers(member, now) : own, null);
        for (Map.Entry<String, Instant> peer :
                unidentifiedSince.getOrDefault(member, Map.of()).entrySet()) {
            Double at = byPeer.get(peer.getKey());
            if (at != null
                    && now.isAfter(peer.getValue().plus(IDENTIFICATION).plus(maxAge))
                    && !(at >= earliest.at())) {
                earliest = new Expiry(at, peer.getKey());
            }
        }
        return earliest;
    }

    /** Notes the member's id and the peers in its last report that belong to no monitored member. */
    void identify(MemberReading reading) {
        String member = reading.member();
        if (reading.identity() != null) {
            String former = identities.put(member, reading.identity());
            if (former != null && !former.equals(reading.identity())) {
                formerIdentities.add(former);
            }
        }
        formerIdentities.removeIf(former ->
                reports.values().stream().noneMatch(report -> report.byPeer().containsKey(former)));
        Map<String, Instant> before = unidentifiedSince.getOrDefault(member, Map.of());
        Map<String, Instant> unidentified = new HashMap<>();
        for (String peer : Objects.requireNonNull(reports.get(member)).byPeer().keySet()) {
            // The series of a former peer stay until the process ends.
            boolean bonded = reading.links().getOrDefault(peer, !formerIdentities.contains(peer));
            if (bonded && !peer.equals(OWN) && !identities.containsValue(peer)) {
                unidentified.put(peer, before.getOrDefault(peer, reading.answeredAt()));
            }
        }
        unidentifiedSince.put(member, unidentified);
    }

    void keepOnly(Set<String> members) {
        reports.keySet().retainAll(members);
        identities.keySet().retainAll(members);
        unidentifiedSince.keySet().retainAll(members);
    }

    /** The latest time wins, because a peer may not have seen a renewal yet. */
    private double reportedByPeers(String member, Instant now) {
        String identity = identities.get(member);
        if (identity == null) {
            return Double.NaN;
        }
        return reports.values().stream()
                .filter(report -> report.byPeer().containsKey(identity)
                        && !now.isAfter(report.at().plus(maxAge)))
                .mapToDouble(report -> report.byPeer().getOrDefault(identity, Double.NaN))
                .max()
                .orElse(Double.NaN);
    }

    private Map<String, Double> parse(PageIndex metrics, @Nullable String instance) {
        Map<String, Double> byPeer = new HashMap<>();
        for (String family : families) {
            for (Sample sample : metrics.samples(family)) {
                if (instance == null || instance.equals(sample.labels().get("instance"))) {
                    String peer = sample.labels().get("peer");
                    byPeer.merge(peer == null ? OWN : Peers.canonical(peer), sample.value(), Math::min);
                }
            }
        }
        return byPeer;
    }
}
