package io.quorumwatch.web;

import io.quorumwatch.blindspot.BlindSpot;
import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.Stores;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.fleet.FleetView;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.restart.WatchedDcs;
import io.quorumwatch.state.Service;
import io.quorumwatch.state.member.MemberReadiness;
import io.quorumwatch.state.member.Serving;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lists the clusters of this agent and its fleet from local snapshots, without any request. Thread-safe. */
final class ClusterDirectory {

    private final WebSources sources;
    private final @Nullable FleetSources fleet;

    ClusterDirectory(WebSources sources) {
        this.sources = sources;
        fleet = sources.fleet();
    }

    boolean contains(String name) {
        return plan(name) != null
                || (fleet != null && fleet.view().get().clusters().containsKey(name));
    }

    /** Whether the agent does not know its clusters yet. */
    private boolean isStarting() {
        return isIncomplete() && names().isEmpty();
    }

    /** The response for a cluster that is not {@linkplain #contains listed}. */
    Answer missing() {
        return isStarting()
                ? Answer.refusal(503, "the agent is starting", "try again in a few seconds")
                : ClusterRoutes.unknownCluster();
    }

    @Nullable
    WatchPlan plan(String name) {
        ClusterSnapshot local = sources.clusters().cluster(name);
        if (local != null) {
            return local.state().plan();
        }
        return fleet == null ? null : fleet.plans().get().get(name);
    }

    /** Whether the list of clusters may still grow, because the agent is starting or has not joined its fleet. */
    boolean isIncomplete() {
        return !sources.clusters().declared()
                || (fleet != null && fleet.view().get().joining());
    }

    /** Null if no agent has reported the cluster's members, and this agent's configuration does not list them all. */
    @Nullable
    ClusterLayout layout(String name) {
        ClusterSnapshot local = sources.clusters().cluster(name);
        if (local != null) {
            return ClusterLayout.of(local);
        }
        JsonObject summary = Objects.requireNonNullElseGet(replicatedSummary(name), JsonObject::new);
        if (summary.containsKey(ClusterLayout.FIELD)) {
            return ClusterLayout.fromJson(name, summary.getJsonObject(ClusterLayout.FIELD))
                    .seenFromElsewhere();
        }
        WatchPlan plan = plan(name);
        return plan == null || plan.cluster().discover() != null
                ? null
                : ClusterLayout.of(
                                plan,
                                summary.getInteger("votes", 0) <= plan.members().size())
                        .seenFromElsewhere();
    }

    /** The cluster that this one cannot serve without; null if it names none. */
    @Nullable
    String store(String name) {
        WatchPlan plan = plan(name);
        if (plan != null) {
            return Stores.of(plan);
        }
        ClusterLayout layout = layout(name);
        return layout == null ? null : layout.store();
    }

    /** A member's {@link Serving#toJson()} from the agent whose health is shown; null if there is no such member. */
    @Nullable
    Map<String, Object> serving(String name, String member, Instant now) {
        JsonObject replicated = replicatedSummary(name);
        JsonObject members = replicated == null ? null : replicated.getJsonObject(ClusterSummary.SERVING);
        if (members != null && members.containsKey(member)) {
            return members.getJsonObject(member).getMap();
        }
        ClusterSnapshot local = sources.clusters().cluster(name);
        if (local != null) {
            return local.state().member(member) == null ? null : local.state().servingJson(member, now);
        }
        // The agent is starting, the cluster is unwatched, or its agent is of a release without serving states.
        boolean mayExist = !sources.clusters().declared() || (members == null && contains(name));
        return mayExist ? Serving.UNKNOWN.toJson() : null;
    }

    /** The member's {@link MemberReadiness#toJson()} from the same source. */
    @Nullable
    Map<String, Object> readiness(String name, String member, Instant now) {
        Map<String, Object> serving = serving(name, member, now);
        if (serving == null) {
            return null;
        }
        JsonObject state = new JsonObject(serving);
        JsonObject readiness = state.getJsonObject(MemberReadiness.FIELD, state);
        boolean mayGetTraffic = !readiness.containsKey("reason");
        return mayGetTraffic && hasWrongData(name, member, now) ? WrongData.READINESS : readiness.getMap();
    }

    private boolean hasWrongData(String name, String member, Instant now) {
        JsonObject replicated = replicatedSummary(name);
        if (replicated != null) {
            return replicated
                    .getJsonArray(ClusterSummary.WRONG_DATA, JsonArray.of())
                    .contains(member);
        }
        ClusterSnapshot local = sources.clusters().cluster(name);
        return local != null && WrongData.members(local, now).contains(member);
    }

    /** See {@link HostedApi#members}. */
    JsonObject members(String name, Instant now) {
        JsonObject summary = summary(
                name,
                local -> JsonObject.of(
                        "leaders",
                        new JsonArray(local.state().picture(now).leadership().leaders()),
                        ClusterSummary.SERVING,
                        new JsonObject(local.state().servingJson(now))));
        if (summary == null) {
            return new JsonObject();
        }
        JsonArray leaders = summary.getJsonArray("leaders", JsonArray.of());
        return JsonObject.of(
                "leader",
                leaders.size() == 1 ? leaders.getString(0) : null,
                "members",
                summary.getJsonObject(ClusterSummary.SERVING, JsonObject.of()));
    }

    /** The body of {@code /api/v1/clusters}. */
    JsonObject overview(Instant now) {
        Shared shared = shared(now);
        boolean starting = isStarting();
        List<Map<String, Object>> clusters = names().stream()
                .map(name -> entry(name, summary(name, ClusterSummary::counts), shared, now))
                .toList();
        return JsonObject.of(
                "clusters",
                clusters,
                "generated_at",
                JsonForm.time(now),
                "starting",
                starting,
                "status",
                shared.health().status().word());
    }

    /** The overview entry of a cluster that this agent watches. */
    Map<String, Object> entry(ClusterSnapshot cluster, Instant now) {
        return entry(cluster.name(), ClusterSummary.counts(cluster), shared(now), now);
    }

    /** The health of the clusters that others depend on. */
    DcsHealth stores() {
        return new WatchedDcs(sources.health().report(), sources.incidents()::open);
    }

    /** What the entries of one response read, collected once for all of them. */
    private record Shared(
            HealthReport health, Map<String, Incident> incidents, WindowJson windows, ReservationJson reservations) {}

    private Shared shared(Instant now) {
        return new Shared(
                sources.health().report(),
                openIncidents(),
                new WindowJson(sources.maintenance().schedule(), sources.incidents(), now),
                new ReservationJson(sources.maintenance().reservations().active(now)));
    }

    HealthStatus status(String name, Instant now) {
        return healthOf(name, sources.health().report(), now).status();
    }

    private static HealthReport healthOf(String name, HealthReport health, Instant now) {
        return Aggregate.of(Aggregate.partOf(health, name), now, Map.of());
    }

    /** Only a proven outage counts. The status cannot tell: it is at most affected for a cluster that is not critical. */
    private static boolean isDown(String name, HealthReport own, @Nullable Incident incident) {
        ComponentHealth service = own.components().get(name + "/service");
        Impact impact = incident == null ? null : incident.impact();
        return (service != null && Service.isFailure(service.reason()))
                || (impact != null && impact.service() == Impact.Service.NOT_SERVING);
    }

    private static boolean isStarting(HealthReport cluster) {
        return cluster.status() != HealthStatus.READY
                && cluster.components().values().stream()
                        .filter(each -> each.status() != HealthStatus.READY)
                        .allMatch(each -> UnknownReason.isStartup(String.valueOf(each.reason())));
    }

    private Map<String, Object> entry(String name, @Nullable JsonObject summary, Shared shared, Instant now) {
        Incident incident = shared.incidents().get(name);
        HealthReport own = healthOf(name, shared.health(), now);
        HealthStatus status = own.status();
        WatchPlan plan = plan(name);
        JsonObject json = new JsonObject(new TreeMap<>())
                .mergeIn(summary == null ? ClusterSummary.unknown(name, plan) : summary)
                .put("status", (summary == null ? HealthStatus.NOT_READY : status).word())
                .put("down", summary != null && isDown(name, own, incident))
                .put("stale", summary == null)
                .put("starting", summary != null && isStarting(own))
                .put(
                        "agents",
                        fleet == null
                                ? List.of()
                                : fleet.watchers(name).stream()
                                        .map(FleetView.Watcher::agent)
                                        .toList())
                .put(
                        "incident",
                        incident == null
                                ? null
                                : IncidentJson.brief(
                                        incident,
                                        plan,
                                        status,
                                        sources.incidents().activity()))
                .put("maintenance", shared.windows().ofCluster(name))
                .put("reservations", shared.reservations().ofCluster(name));
        if (plan != null && json.getValue(Figures.FAILURE_TOLERANCE) != null && stores().isStoreDown(plan)) {
            // Without its store, no member can take over from another.
            json.put(Figures.FAILURE_TOLERANCE, 0);
        }
        json.mergeIn(DeliveryJson.waiting(sources, name, now));
        json.remove(ClusterSummary.BLIND_SPOTS);
        json.remove(ClusterSummary.WRONG_DATA);
        json.remove(ClusterLayout.FIELD);
        SummaryTimeline.removeFrom(json);
        return json.getMap();
    }

    List<Object> blindSpots() {
        Map<String, List<BlindSpot>> onBoard =
                sources.incidents().picture().blindSpots().stream().collect(Collectors.groupingBy(BlindSpot::watched));
        List<Object> spots = new ArrayList<>();
        for (String name : names()) {
            JsonObject summary =
                    summary(name, local -> ClusterSummary.of(local, onBoard.getOrDefault(name, List.of())));
            if (summary != null) {
                summary.getJsonArray(ClusterSummary.BLIND_SPOTS, JsonArray.of()).forEach(spots::add);
            }
        }
        return spots;
    }

    /** The summary from the agent whose health is shown; null if it has expired or has not arrived. */
    private @Nullable JsonObject summary(String name, Function<ClusterSnapshot, JsonObject> summarize) {
        JsonObject replicated = replicatedSummary(name);
        if (replicated != null) {
            return replicated.isEmpty() ? null : replicated;
        }
        ClusterSnapshot local = sources.clusters().cluster(name);
        return local == null ? null : summarize.apply(local);
    }

    /** Null unless another agent's health is shown for the cluster. */
    private @Nullable JsonObject replicatedSummary(String name) {
        if (fleet == null) {
            return null;
        }
        List<FleetView.Watcher> watchers = fleet.watchers(name);
        return watchers.isEmpty()
                        || watchers.get(0).agent().equals(fleet.transport().self())
                ? null
                : watchers.get(0).summary();
    }

    /** Sorted. */
    Set<String> names() {
        Set<String> names = new TreeSet<>(sources.clusters().all().keySet());
        if (fleet != null) {
            names.addAll(fleet.plans().get().keySet());
            names.addAll(fleet.view().get().clusters().keySet());
        }
        return names;
    }

    private Map<String, Incident> openIncidents() {
        return sources.incidents().picture().open().stream()
                .collect(Collectors.toMap(Incident::watched, incident -> incident, (worst, other) -> worst));
    }
}
