package io.quorumwatch.cli.check;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.profile.PeerUrls;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.profile.reading.PeerRows;
import io.quorumwatch.source.scrape.reader.Look;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What one member reported about itself and its cluster.
 *
 * @param peers its member list; empty if it has none
 * @param urls the unvalidated client URLs in its member list, by member id
 * @param addresses the addresses as the list has them, which may be those for peers
 */
record Observation(
        MemberConfig member,
        MemberReading reading,
        List<Peer> peers,
        Map<String, List<String>> urls,
        Map<String, List<String>> addresses) {

    /** An observation whose member list is the one in the reading. */
    Observation(MemberConfig member, MemberReading reading, Map<String, List<String>> urls) {
        this(member, reading, Objects.requireNonNullElse(reading.status().members(), List.of()), urls, urls);
    }

    /** Takes the member list and its addresses from the profile's peers tables, if it has any. */
    static Observation of(Profile profile, Look scrape, MemberReading reading) {
        List<Peer> listed = reading.status().members();
        Map<String, List<String>> addresses = PeerRows.addresses(profile, scrape);
        return new Observation(
                scrape.member(),
                reading,
                listed == null ? PeerRows.addressed(profile, scrape) : listed,
                PeerUrls.of(addresses, Objects.requireNonNull(scrape.member().metrics())),
                addresses);
    }

    /** The name that the cluster gives itself, such as Patroni's scope. */
    @Nullable
    String clusterName() {
        return reading.status().attributes().get("cluster-name");
    }
}
