package io.quorumwatch.web;

import io.quorumwatch.bus.Prose;
import io.quorumwatch.incident.IncidentBoard;
import io.quorumwatch.state.host.Hosts;
import io.quorumwatch.state.host.LostHost;
import io.quorumwatch.state.host.Placement;
import io.quorumwatch.state.member.Serving;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The hosts of the members that this agent and its fleet watch, from local snapshots and without any request. Thread-safe. */
final class HostDirectory {

    private final ClusterDirectory clusters;
    private final @Nullable FleetSources fleet;
    private final IncidentBoard incidents;

    /**
     * Where everything runs at one time.
     *
     * @param layouts of the clusters whose members are known
     * @param unknown the other clusters, sorted
     */
    record Survey(Hosts hosts, Map<String, ClusterLayout> layouts, List<String> unknown) {}

    HostDirectory(WebSources sources) {
        clusters = new ClusterDirectory(sources);
        fleet = sources.fleet();
        incidents = sources.incidents();
    }

    /** A host's normalized name as reservations have it. A fleet shares those, and a loopback address is another host for each agent. */
    String reservedName(String name) {
        return fleet != null && Placement.isLoopback(name)
                ? name + "@" + fleet.transport().self()
                : name;
    }

    Survey survey() {
        Map<String, ClusterLayout> layouts = new TreeMap<>();
        List<String> unknown = new ArrayList<>();
        for (String name : clusters.names()) {
            ClusterLayout layout = clusters.layout(name);
            if (layout == null || layout.members().isEmpty()) {
                unknown.add(name);
            } else {
                layouts.put(name, layout);
            }
        }
        Hosts hosts = Hosts.of(layouts.values().stream()
                .flatMap(each -> each.members().stream())
                .toList());
        return new Survey(hosts, layouts, unknown);
    }

    List<LostHost> lost(Hosts hosts) {
        return LostHost.among(hosts, incidents::open);
    }

    /** The warning for a store's member that shares its host with a dependent's leader; empty for any other member. */
    Optional<String> dependentLeaders(String cluster, String member, Instant now) {
        if (clusters.names().stream().noneMatch(name -> cluster.equals(clusters.store(name)))) {
            return Optional.empty();
        }
        return Optional.ofNullable(survey().hosts().of(cluster, member))
                .map(host -> dependentLeaders(host.members(), now).get(cluster));
    }

    /** That warning for each store, given the members of one host. */
    Map<String, String> dependentLeaders(List<Placement> onHost, Instant now) {
        Map<String, List<String>> leaders = new HashMap<>();
        for (Placement each : onHost) {
            String store = clusters.store(each.cluster());
            if (store != null
                    && each.member()
                            .equals(clusters.members(each.cluster(), now).getString("leader"))) {
                leaders.computeIfAbsent(store, absent -> new ArrayList<>())
                        .add(each.cluster() + " (" + each.member() + ")");
            }
        }
        Map<String, String> warnings = new HashMap<>();
        leaders.forEach((store, names) -> warnings.put(
                store,
                names.size() == 1
                        ? "The leader of " + names.get(0) + " is on the same host, and depends on " + store
                                + ". Move that leader first."
                        : "The leaders of " + Prose.list(names) + " are on the same host, and depend on " + store
                                + ". Move those leaders first."));
        return warnings;
    }

    /** A member as the API lists it. */
    JsonObject json(Placement member, Instant now) {
        JsonObject state = clusters.members(member.cluster(), now);
        JsonObject serving =
                state.getJsonObject("members", JsonObject.of()).getJsonObject(member.member(), JsonObject.of());
        return new JsonObject()
                .put("cluster", member.cluster())
                .put("member", member.member())
                .put("declared_host", member.declared())
                .put("address", member.address())
                .put("leads", member.member().equals(state.getString("leader")))
                .put("serving", Serving.SERVING.equals(serving.getString("state")))
                .put("store", clusters.store(member.cluster()));
    }
}
