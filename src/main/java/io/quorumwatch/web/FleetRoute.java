package io.quorumwatch.web;

import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.fleet.FleetView;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.internal.time.AgentClock;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** {@code /api/v1/fleet}: the agents, their assignments and where they differ. A single agent is shown as a fleet of one. */
record FleetRoute(WebSources sources, AgentClock clock) implements RouteSet {

    @Override
    public void mount(Router router) {
        RouteSet.read(router, "/api/v1/fleet", request -> Answer.fromWorker(request, this::body));
    }

    private JsonObject body() {
        FleetSources fleet = sources.fleet();
        FleetView view = fleet == null ? standalone() : fleet.view().get();
        int expected = fleet == null
                ? 1
                : Math.max(view.agents().size(), fleet.transport().membership().expected());
        Collection<FleetView.Cluster> clusters = view.clusters().values();
        return new JsonObject()
                .put("enabled", fleet != null)
                .put("agent", view.self())
                .put("joining", view.joining())
                .put("joined", !view.joining() && (view.agents().size() > 1 || expected == 1))
                .put("replicas", view.replicas())
                .put("expected_agents", expected)
                .put(
                        "agents",
                        view.agents().stream().map(agent -> agent(agent, view)).toList())
                .put(
                        "assignments",
                        clusters.stream().map(FleetRoute::assignment).toList())
                .put(
                        "disagreements",
                        clusters.stream()
                                .filter(FleetView.Cluster::disagreement)
                                .map(FleetRoute::disagreement)
                                .toList())
                .put("cut_off", clusters.stream().flatMap(FleetRoute::cutOff).toList())
                .put(
                        "differing_configurations",
                        view.agents().stream()
                                .filter(agent -> !agent.configDifferences().isEmpty())
                                .map(FleetView.Agent::name)
                                .toList())
                .put("problems", Stream.ofNullable(view.problem()).toList());
    }

    private FleetView standalone() {
        HealthReport health = sources.health().report();
        String self = String.valueOf(health.details().getOrDefault("agent", ""));
        String version = String.valueOf(health.details().getOrDefault("version", ""));
        SortedMap<String, FleetView.Cluster> clusters = new TreeMap<>();
        sources.clusters().all().forEach((name, cluster) -> {
            HealthStatus status = Aggregate.of(Aggregate.partOf(health, name), health.generatedAt(), Map.of())
                    .status();
            FleetView.Watcher watcher = new FleetView.Watcher(self, cluster.looked(), false, status, JsonObject.of());
            clusters.put(name, new FleetView.Cluster(name, List.of(self), self, List.of(watcher)));
        });
        return new FleetView(
                self,
                1,
                false,
                null,
                List.of(new FleetView.Agent(self, version, Duration.ZERO, false, List.of())),
                clusters);
    }

    private JsonObject agent(FleetView.Agent agent, FleetView view) {
        long assigned = view.clusters().values().stream()
                .filter(cluster -> cluster.owners().contains(agent.name()))
                .count();
        return new JsonObject()
                .put("id", agent.name())
                .put("self", agent.name().equals(view.self()))
                .put("state", agent.leaving() ? "leaving" : "live")
                .put("version", agent.version())
                .put("last_seen_at", JsonForm.time(clock.wall().minus(agent.age())))
                .put("clusters", assigned)
                .put("config_differs", !agent.configDifferences().isEmpty())
                .put("config_differences", agent.configDifferences());
    }

    private static JsonObject assignment(FleetView.Cluster cluster) {
        return new JsonObject()
                .put("cluster", cluster.name())
                .put("agents", cluster.owners())
                .put("notifier", cluster.notifier())
                .put(
                        "watchers",
                        cluster.watchers().stream().map(FleetRoute::watcher).toList());
    }

    private static JsonObject watcher(FleetView.Watcher watcher) {
        return new JsonObject()
                .put("agent", watcher.agent())
                .put("ready", watcher.ready())
                .put("cut_off", watcher.cutOff())
                .put("status", watcher.status().word());
    }

    private static JsonObject disagreement(FleetView.Cluster cluster) {
        JsonObject statuses = new JsonObject();
        cluster.watchers().stream()
                .filter(FleetView.Watcher::ready)
                .forEach(watcher ->
                        statuses.put(watcher.agent(), watcher.status().word()));
        return JsonObject.of("cluster", cluster.name(), "statuses", statuses);
    }

    private static Stream<JsonObject> cutOff(FleetView.Cluster cluster) {
        return cluster.watchers().stream()
                .filter(FleetView.Watcher::cutOff)
                .map(watcher -> JsonObject.of("agent", watcher.agent(), "cluster", cluster.name()));
    }
}
