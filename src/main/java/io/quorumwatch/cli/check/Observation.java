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

/**
 * What one member reported about itself and its cluster.
 *
 * @param peers its member list; empty if it has none
 * @param urls the unvalidated client URLs in its member list, by member id
 */
record Observation(MemberConfig member, MemberReading reading, List<Peer> peers, Map<String, List<String>> urls) {

    /** An observation whose member list is the one in the reading. */
    Observation(MemberConfig member, MemberReading reading, Map<String, List<String>> urls) {
        this(member, reading, Objects.requireNonNullElse(reading.status().members(), List.of()), urls);
    }

    /** Takes the member list and its addresses from the profile's peers tables, if it has any. */
    static Observation of(Profile profile, Look scrape, MemberReading reading) {
        List<Peer> listed = reading.status().members();
        return new Observation(
                scrape.member(),
                reading,
                listed == null ? PeerRows.addressed(profile, scrape) : listed,
                PeerUrls.of(
                        PeerRows.addresses(profile, scrape),
                        Objects.requireNonNull(scrape.member().metrics())));
    }
}
