package io.quorumwatch.web;

import io.quorumwatch.bus.Prose;
import io.quorumwatch.maintenance.MaintenanceException;
import io.quorumwatch.maintenance.MaintenanceException.Kind;
import io.quorumwatch.restart.HostClaim;
import io.quorumwatch.restart.Reservation;
import io.quorumwatch.state.host.HostMatch;
import io.quorumwatch.state.host.Placement;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a restart of a host can affect.
 *
 * @param unplaced for each cluster that has no member there and cannot be ruled out, the members that could be there
 */
record HostScope(HostQuery query, HostMatch match, SortedMap<String, List<String>> unplaced) {

    private static final int MAX_STORED_NAMES = 8;

    /** Throws a {@link MaintenanceException} if the host or a named cluster is unknown, or if a cluster's members are. */
    static HostScope of(HostQuery query, HostDirectory.Survey survey) {
        Set<String> named = query.clusters();
        for (String cluster : named) {
            if (!survey.layouts().containsKey(cluster) && !survey.unknown().contains(cluster)) {
                throw new MaintenanceException(
                        Kind.NOT_FOUND,
                        "unknown cluster " + cluster,
                        "GET /api/v1/clusters lists the watched clusters");
            }
        }
        List<String> unknown = survey.unknown().stream()
                .filter(cluster -> named.isEmpty() || named.contains(cluster))
                .toList();
        if (!unknown.isEmpty()) {
            throw new MaintenanceException(
                    Kind.UNAVAILABLE,
                    "the members of " + Prose.list(unknown) + " are unknown",
                    "retry, or if none runs on this host, name the host's clusters with --clusters");
        }
        HostMatch match = query.findIn(survey.hosts());
        if (match.members().isEmpty() && named.isEmpty()) {
            throw noMember(query);
        }
        SortedMap<String, List<String>> unplaced = match.unplaced();
        survey.layouts().forEach((cluster, layout) -> {
            if (named.contains(cluster) || !layout.complete()) {
                unplaced.putIfAbsent(
                        cluster,
                        layout.members().stream().map(Placement::member).toList());
            }
        });
        match.members().forEach(member -> unplaced.remove(member.cluster()));
        if (!named.isEmpty()) {
            unplaced.keySet().retainAll(named);
        }
        return new HostScope(query, match, unplaced);
    }

    static MaintenanceException noMember(HostQuery query) {
        return new MaintenanceException(
                Kind.NOT_FOUND,
                "no watched member runs on " + query.name(),
                "give a member's declared host, or the name or address by which the agent reaches it; GET /api/v1/hosts lists them");
    }

    /** The members whose advice is needed, by cluster. */
    Map<String, List<String>> toCheck() {
        Map<String, List<String>> members = new TreeMap<>(unplaced);
        members.putAll(placed());
        return members;
    }

    /** The members on the host, by cluster. */
    SortedMap<String, List<String>> placed() {
        return match.members().stream()
                .collect(Collectors.groupingBy(
                        Placement::cluster, TreeMap::new, Collectors.mapping(Placement::member, Collectors.toList())));
    }

    /** Whether the reservation is part of this host's. */
    Predicate<Reservation> isOwn(HostDirectory directory) {
        Set<String> names = query.namesWith(match, directory);
        return each -> each.host() != null && each.host().isFor(names);
    }

    /** One claim for each cluster. An alias is not stored, because several hosts may have it, as they have a container bridge's address. */
    List<Reservation> claims(HostDirectory directory, String holder, Instant from, Instant until) {
        HostClaim host = new HostClaim(
                Stream.concat(Stream.of(Placement.normalize(query.name())), match.names().stream())
                        .map(directory::reservedName)
                        .distinct()
                        .limit(MAX_STORED_NAMES)
                        .toList(),
                null);
        return Stream.concat(
                        match.members().stream()
                                .map(each ->
                                        Reservation.onHost(host, each.cluster(), each.member(), holder, from, until)),
                        unplaced.keySet().stream()
                                .map(cluster -> Reservation.onHost(host, cluster, null, holder, from, until)))
                .toList();
    }
}
