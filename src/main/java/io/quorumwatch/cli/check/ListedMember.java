package io.quorumwatch.cli.check;

import io.quorumwatch.bus.MemberStatus.Peer;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Names;
import io.quorumwatch.config.access.UrlHost;
import java.net.URI;
import java.util.Comparator;
import java.util.List;

/**
 * An entry of a cluster's own member list.
 *
 * @param urls its advertised HTTP and HTTPS client URLs, reduced to scheme, host and port
 */
record ListedMember(Peer peer, List<URI> urls) {

    private static final int MAX_URLS = 4;

    /** The list that covers the most observed members, so that a member of another cluster cannot redefine this one. Of equals, the leader's; empty if none has one. */
    static List<ListedMember> of(List<Observation> observed) {
        return observed.stream()
                .sorted(Comparator.comparing(each -> !each.reading().signals().isTrue(Signal.LEADS)))
                .map(ListedMember::listedBy)
                .max(Comparator.comparingLong(list -> list.stream()
                        .filter(entry -> observed.stream().anyMatch(entry::is))
                        .count()))
                .orElse(List.of());
    }

    private static List<ListedMember> listedBy(Observation source) {
        return source.peers().stream()
                .sorted(Comparator.comparing(Peer::name))
                .map(peer -> new ListedMember(
                        peer,
                        source.urls().getOrDefault(peer.id(), List.of()).stream()
                                .flatMap(url -> UrlHost.origin(url).stream())
                                .distinct()
                                .limit(MAX_URLS)
                                .toList()))
                .toList();
    }

    /** A member that does not show its id, as some do without a quorum, is recognized by its address. */
    boolean is(Observation observed) {
        String id = observed.reading().identity();
        return id == null ? isAt(observed.member()) : peer.id().equals(id);
    }

    /** Whether the member's metrics URL has one of the advertised addresses. */
    boolean isAt(MemberConfig member) {
        URI metrics = member.metrics();
        return metrics != null && urls.stream().anyMatch(url -> sameOrigin(url, metrics));
    }

    static boolean sameOrigin(URI advertised, URI other) {
        return UrlHost.origin(advertised.toString()).equals(UrlHost.origin(other.toString()));
    }

    /** Its name, or its id if the name is missing or unfit for output. */
    String label() {
        return Names.isName(peer.name()) ? peer.name() : peer.id();
    }
}
