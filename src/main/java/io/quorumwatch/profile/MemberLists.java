package io.quorumwatch.profile;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.catalogue.Topology;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.definition.PeerTable;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.profile.reading.PeerRows;
import io.quorumwatch.source.discovery.MemberReport;
import io.quorumwatch.source.discovery.MemberReport.Listed;
import io.quorumwatch.source.discovery.MemberTerms;
import io.quorumwatch.source.scrape.json.JsonRequest;
import io.quorumwatch.source.scrape.probe.ProbePlan;
import io.quorumwatch.source.scrape.probe.ProbeResult;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.state.Departures;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Reads a cluster's own member list from its scrapes, for discovery. */
public final class MemberLists {

    private MemberLists() {}

    /** What discovery needs of the cluster's profile. */
    public static MemberTerms terms(Profiles profiles, ClusterConfig cluster) {
        Profile profile = profiles.profile(cluster);
        LookReader reader = profiles.readerFor(cluster);
        ProbePlan probes = reader.probes();
        Duration maxAge = reader.requests().requests().stream()
                .map(JsonRequest::every)
                .filter(Objects::nonNull)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
        var terms = profile.terms();
        return new MemberTerms(
                terms.roles(),
                terms.defaultRole(),
                terms.pages().path(),
                profile.voters(),
                profile.catalogue().topology() == Topology.EXTERNAL,
                (scrape, reading) -> reading.seen() ? report(profile, probes, scrape, reading) : MemberReport.DOWN,
                (scrape, reading) -> listRequestedAt(probes, maxAge, scrape, reading));
    }

    /**
     * The earliest time at which the scrape's list may have been requested. Where members announce that they leave, the list's age does
     * not matter, because the cluster also removes failed members by itself.
     */
    private static Instant listRequestedAt(ProbePlan probes, Duration maxAge, Look scrape, MemberReading reading) {
        ProbeResult probe = scrape.probe();
        if (probes.memberList() != null && probe != null) {
            return probe.connection().at();
        }
        return reading.signals().has(Departures.LEAVING)
                ? scrape.askedAt()
                : scrape.askedAt().minus(maxAge);
    }

    static boolean hasTable(Profile profile) {
        return profile.json().peers().stream().anyMatch(PeerTable::listsMembers);
    }

    private static MemberReport report(Profile profile, ProbePlan probes, Look scrape, MemberReading reading) {
        boolean leads = reading.signals().isTrue(Signal.LEADS);
        List<Peer> peers = Objects.requireNonNullElse(reading.status().members(), List.of());
        URI scraped = Objects.requireNonNull(scrape.member().metrics());
        Map<String, List<String>> urls = probes.memberList() != null && scrape.probe() != null
                ? probes.memberUrls(scrape.probe(), scraped)
                : PeerUrls.of(PeerRows.addresses(profile, scrape), scraped);
        if (!leads && hasTable(profile)) {
            // A follower's reading repeats the list of the last watched leader, and the present one may not be watched
            // yet.
            peers = PeerRows.addressed(profile, scrape);
        }
        // A reading can repeat an earlier list, whose addresses this scrape lacks.
        List<Listed> list = peers.stream()
                .filter(peer -> !urls.isEmpty())
                .map(peer ->
                        new Listed(peer.id(), peer.name(), peer.learner(), urls.getOrDefault(peer.id(), List.of())))
                .toList();
        return new MemberReport(
                true, reading.identity(), leads, leads || !reading.signals().isFalse(Signal.HEARS_LEADER), list);
    }
}
