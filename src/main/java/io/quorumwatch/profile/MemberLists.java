package io.quorumwatch.profile;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.definition.PeerTable;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.profile.reading.PeerRows;
import io.quorumwatch.source.discovery.MemberReport;
import io.quorumwatch.source.discovery.MemberReport.Listed;
import io.quorumwatch.source.discovery.MemberTerms;
import io.quorumwatch.source.scrape.Look;
import io.quorumwatch.source.scrape.ProbePlan;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Reads a cluster's own member list from its scrapes, for discovery. */
public final class MemberLists {

    private MemberLists() {}

    /** What discovery needs of the cluster's profile. */
    public static MemberTerms terms(Profiles profiles, ClusterConfig cluster) {
        Profile profile = profiles.profile(cluster);
        ProbePlan probes = profiles.readerFor(cluster).probes();
        var terms = profile.terms();
        return new MemberTerms(
                terms.roles(),
                terms.defaultRole(),
                terms.pages().path(),
                profile.voters(),
                (scrape, reading) -> reading.seen() ? report(profile, probes, scrape, reading) : MemberReport.DOWN);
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
