package io.quorumwatch.web;

import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.restart.Reservation;
import io.quorumwatch.state.host.Host;
import io.quorumwatch.state.host.Hosts;
import io.quorumwatch.state.host.LostHost;
import io.quorumwatch.state.host.Placement;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The JSON that lists hosts with their members and reservations.
 *
 * @param active the reservations of all clusters
 */
record HostJson(HostDirectory directory, List<Reservation> active, Instant now) {

    static final String HELD = "held";

    JsonObject list(HostDirectory.Survey survey) {
        Hosts hosts = survey.hosts();
        List<LostHost> lost = directory.lost(hosts);
        List<Placement> withoutHost = hosts.placements().stream()
                .filter(each -> hosts.of(each.cluster(), each.member()) == null)
                .toList();
        return new JsonObject()
                .put(
                        "hosts",
                        new JsonArray(hosts.all().stream()
                                .map(host -> host(
                                        host,
                                        host.names().stream()
                                                .map(directory::reservedName)
                                                .toList(),
                                        lost))
                                .toList()))
                .put("members_without_host", members(withoutHost))
                .put("unknown_clusters", new JsonArray(survey.unknown()))
                .put("generated_at", JsonForm.time(now));
    }

    /** Takes the names under which the host may have been reserved. */
    JsonObject host(Host host, Collection<String> names, List<LostHost> lostHosts) {
        return new JsonObject()
                .put("host", host.name())
                .put("declared", host.declared())
                .put("names", new JsonArray(host.names()))
                .put("members", members(host.members()))
                .put(
                        "lost",
                        lostHosts.stream()
                                .filter(each -> host.names().contains(each.name()))
                                .findFirst()
                                .map(HostJson::loss)
                                .orElse(null))
                .put("reservation", reservation(names));
    }

    private static JsonObject loss(LostHost host) {
        return JsonObject.of("since", JsonForm.time(host.since()), "clusters", new JsonArray(host.clusters()));
    }

    private JsonArray members(List<Placement> members) {
        return new JsonArray(
                members.stream().map(member -> directory.json(member, now)).toList());
    }

    /** The reservation of the host with these names; null if it has none. */
    @Nullable
    JsonObject reservation(Collection<String> names) {
        List<Reservation> parts = active.stream()
                .filter(each -> each.host() != null && each.host().isFor(names))
                .sorted(Comparator.comparing(Reservation::cluster))
                .toList();
        return parts.stream()
                .max(Comparator.comparing(Reservation::holdsHost).thenComparing(Reservation::until))
                .map(latest -> new JsonObject()
                        .put("host", Objects.requireNonNull(latest.host()).name())
                        .put("holder", latest.holder())
                        .put("until", latest.until().toString())
                        .put("state", latest.holdsHost() ? HELD : "released")
                        .put(
                                "members",
                                new JsonArray(parts.stream()
                                        .map(each -> JsonObject.of(
                                                "cluster",
                                                each.cluster(),
                                                "member",
                                                each.isUnplaced() ? null : each.member()))
                                        .distinct()
                                        .toList())))
                .orElse(null);
    }
}
