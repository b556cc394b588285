package io.quorumwatch.web;

import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.bus.Prose;
import io.quorumwatch.fleet.FleetView;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.maintenance.MaintenanceException;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Gets the {@link FreshAdvice} for members of many clusters side by side, with one request to each agent. Used on one context. */
final class AdviceBatches {

    static final String TOPIC = "http.advice";

    /** Longer than advice takes. */
    private static final Duration REQUEST_TIMEOUT = Duration.ofMillis(4500);

    /** No member is asked for after this, because the first results would be too old by the time of the last. */
    private static final Duration LAST_REQUEST = Duration.ofSeconds(3);

    /** Fewer than {@link OwnerClient} allows. */
    private static final int SINGLE_REQUESTS = 24;

    private final WebSources sources;
    private final FreshAdvice fresh;
    private final Function<ClusterRequest, Future<Answer>> owner;
    private final AgentClock clock;

    AdviceBatches(Vertx vertx, WebSources sources, AgentClock clock) {
        this.sources = sources;
        this.clock = clock;
        fresh = new FreshAdvice(vertx, sources, clock);
        owner = ClusterRoutes.owner(vertx, sources, clock);
    }

    /** Returns the advice for these members of each cluster, as the member's route has it. Fails if any is unavailable. */
    Future<List<JsonObject>> get(Map<String, List<String>> members) {
        long startNanos = clock.nanos();
        Map<Optional<String>, Map<String, List<String>>> byAgent = new HashMap<>();
        members.forEach((cluster, names) -> byAgent.computeIfAbsent(otherOwner(cluster), absent -> new HashMap<>())
                .put(cluster, names));
        List<Future<List<JsonObject>>> batches = new ArrayList<>();
        byAgent.forEach(
                (agent, batch) -> batches.add(agent.isEmpty() ? local(batch) : remote(agent.get(), batch, startNanos)));
        return concat(batches).map(advice -> requireAll(members, advice));
    }

    /** Responds to another agent's batch. */
    Future<Buffer> serve(Buffer request) {
        JsonObject json = PrivateJson.object(request);
        Map<String, List<String>> members = new HashMap<>();
        json.fieldNames()
                .forEach(cluster -> members.put(
                        cluster,
                        json.getJsonArray(cluster).stream().map(String::valueOf).toList()));
        return local(members).map(advice -> PrivateJson.toBuffer(JsonObject.of("advice", new JsonArray(advice))));
    }

    private Optional<String> otherOwner(String cluster) {
        FleetSources fleet = sources.fleet();
        return fleet == null
                ? Optional.empty()
                : fleet.watchers(cluster).stream()
                        .findFirst()
                        .map(FleetView.Watcher::agent)
                        .filter(agent -> !agent.equals(fleet.transport().self()));
    }

    /** Leaves out the members that this agent does not watch. */
    private Future<List<JsonObject>> local(Map<String, List<String>> members) {
        List<Future<List<JsonObject>>> results = new ArrayList<>();
        members.forEach((name, names) -> {
            ClusterSnapshot cluster = sources.clusters().cluster(name);
            if (cluster != null) {
                fresh.of(cluster, names)
                        .forEach(result -> results.add(result.map(each -> List.of(new JsonObject(each.json())))
                                .otherwise(List.of())));
            }
        });
        return concat(results);
    }

    /** If the agent has left or does not know batches, the members' own route finds one that responds. */
    private Future<List<JsonObject>> remote(String agent, Map<String, List<String>> members, long startNanos) {
        return Objects.requireNonNull(sources.fleet())
                .transport()
                .request(
                        agent,
                        TOPIC,
                        PrivateJson.toBuffer(new JsonObject(Map.<String, Object>copyOf(members))),
                        REQUEST_TIMEOUT)
                // After this process was paused, an outdated response can arrive before the timeout fires.
                .expecting(response -> clock.nanos() - startNanos <= REQUEST_TIMEOUT.toNanos())
                .map(response -> {
                    JsonArray advice = PrivateJson.object(response).getJsonArray("advice");
                    return IntStream.range(0, advice.size())
                            .mapToObj(advice::getJsonObject)
                            .toList();
                })
                .recover(failure -> singly(requests(members), startNanos));
    }

    private static List<ClusterRequest> requests(Map<String, List<String>> members) {
        List<ClusterRequest> requests = new ArrayList<>();
        members.forEach((cluster, names) -> names.forEach(member -> requests.add(new ClusterRequest(
                cluster,
                ClusterRequest.Part.RESTART_ADVICE,
                MultiMap.caseInsensitiveMultiMap().add("member", member)))));
        return requests;
    }

    private Future<List<JsonObject>> singly(List<ClusterRequest> requests, long startNanos) {
        if (requests.isEmpty() || clock.nanos() - startNanos > LAST_REQUEST.toNanos()) {
            return Future.succeededFuture(List.of());
        }
        int count = Math.min(SINGLE_REQUESTS, requests.size());
        Future<List<JsonObject>> first = concat(requests.subList(0, count).stream()
                .map(request -> owner.apply(request)
                        .map(response -> response.status() == 200
                                ? List.of(PrivateJson.object(response.body()))
                                : List.<JsonObject>of()))
                .toList());
        return concat(List.of(
                first, first.compose(done -> singly(requests.subList(count, requests.size()), startNanos))));
    }

    private static Future<List<JsonObject>> concat(List<Future<List<JsonObject>>> parts) {
        return Future.all(parts)
                .map(all ->
                        parts.stream().flatMap(part -> part.result().stream()).toList());
    }

    private static List<JsonObject> requireAll(Map<String, List<String>> members, List<JsonObject> advice) {
        Map<String, Long> counts = advice.stream()
                .collect(Collectors.groupingBy(each -> each.getString("cluster"), Collectors.counting()));
        List<String> missing = members.entrySet().stream()
                .filter(each ->
                        counts.getOrDefault(each.getKey(), 0L) < each.getValue().size())
                .map(Map.Entry::getKey)
                .toList();
        if (!missing.isEmpty()) {
            throw new MaintenanceException(
                    MaintenanceException.Kind.UNAVAILABLE,
                    "no agent gave advice for " + Prose.list(missing),
                    "retry in a few seconds; GET /api/v1/fleet lists the agents");
        }
        return advice;
    }
}
