package io.quorumwatch.web;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.recovery.LastKnownMembers;
import io.quorumwatch.recovery.RecoveryAdvice;
import io.quorumwatch.recovery.RecoveryPlanner;
import io.quorumwatch.recovery.RecoveryRequest;
import io.quorumwatch.restart.WatchedDcs;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.DeliveryOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Serves {@code recovery}: scrapes the cluster on demand, and returns a plan for the declared losses or a refusal. It changes nothing. */
final class RecoveryRoute {

    /** This keeps a response under the command line's timeout of 5 s. */
    private static final Duration REFRESH_TIMEOUT = Duration.ofSeconds(3);

    /** Long enough for new readings to reach the snapshot. */
    private static final Duration SNAPSHOT_DELAY = Duration.ofMillis(150);

    private static final Set<String> PARAMETERS = Set.of("lost", "intact", "from", "lost-dcs", "unmanaged", "pretty");

    private final Vertx vertx;
    private final WebSources sources;
    private final AgentClock clock;

    RecoveryRoute(Vertx vertx, WebSources sources, AgentClock clock) {
        this.vertx = vertx;
        this.sources = sources;
        this.clock = clock;
    }

    /** Fails if the cluster is removed or handed over meanwhile. */
    Future<Answer> respond(ClusterRequest request) {
        MultiMap query = request.query();
        if (!PARAMETERS.containsAll(query.names()) || query.getAll("from").size() > 1) {
            return Future.succeededFuture(Answer.refusal(
                    400, "unknown or repeated parameter", "use lost, intact, from, lost-dcs and unmanaged"));
        }
        RecoveryRequest declared = new RecoveryRequest(
                names(query, "lost"),
                names(query, "intact"),
                query.get("from"),
                isSet(query, "lost-dcs"),
                isSet(query, "unmanaged"));
        if (!Collections.disjoint(declared.lost(), declared.intact())) {
            return Future.succeededFuture(
                    Answer.refusal(400, "a member is declared both lost and intact", "name it only once"));
        }
        DeliveryOptions options = new DeliveryOptions().setLocalOnly(true).setSendTimeout(REFRESH_TIMEOUT.toMillis());
        // A silent member lets the refresh time out, and the planner refuses scrapes that are too old.
        return vertx.eventBus()
                .request(Addresses.refresh(request.cluster()), null, options)
                .transform(refreshed -> Alarm.after(Timers.of(vertx), clock, SNAPSHOT_DELAY))
                .compose(elapsed -> {
                    ClusterSnapshot cluster = sources.clusters().cluster(request.cluster());
                    return cluster == null
                            ? Future.failedFuture("this agent does not watch the cluster")
                            : ApiWorker.of(vertx).build(() -> advise(cluster, declared, request.pretty()));
                });
    }

    private static List<String> names(MultiMap query, String parameter) {
        return query.getAll(parameter).stream()
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .toList();
    }

    private static boolean isSet(MultiMap query, String parameter) {
        return query.contains(parameter) && List.of("", "true").contains(query.get(parameter));
    }

    private Answer advise(ClusterSnapshot cluster, RecoveryRequest declared, boolean pretty) {
        Instant now = clock.wall();
        LastKnownMembers known =
                LastKnownMembers.next(sources.history().records().members(cluster.name()), cluster.state(), now);
        if (known != null && cluster.looked()) {
            List<String> members =
                    known.members().stream().map(LastKnownMembers.Entry::member).toList();
            if (!members.containsAll(declared.lost())
                    || !members.containsAll(declared.intact())
                    || (declared.from() != null && !members.contains(declared.from()))) {
                return Answer.unknown("member", "the cluster's members are: " + String.join(", ", members));
            }
        }
        WatchedDcs dcs = new WatchedDcs(sources.health().report());
        Map<String, Object> json = json(cluster, RecoveryPlanner.advise(cluster, known, declared, dcs, now), now);
        json.put("missing", known == null ? List.of() : RecoveryPlanner.missing(cluster.state(), known, now));
        return Answer.json(200, json, pretty);
    }

    private static Map<String, Object> json(ClusterSnapshot cluster, RecoveryAdvice advice, Instant now) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("cluster", cluster.name());
        json.put("generated_at", JsonForm.time(now));
        json.put("refused", advice.refused());
        json.put("reason", advice.reason().word());
        json.put("message", advice.message());
        json.put("facts", advice.facts());
        json.put("links", pairs(advice.links(), "title", "url"));
        json.put("variables", pairs(advice.variables(), "name", "description"));
        json.put("steps", advice.steps().stream().map(RecoveryRoute::json).toList());
        return json;
    }

    private static Map<String, Object> json(RecoveryAdvice.Step step) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("key", step.key());
        json.put("text", step.text());
        json.put("members", step.members());
        if (step.control() != null) {
            json.put("action", step.control().word());
        }
        if (step.command() != null) {
            json.put("command", step.command());
        }
        json.put("repeat", step.repeat());
        return json;
    }

    private static List<Map<String, String>> pairs(Map<String, String> entries, String key, String value) {
        return entries.entrySet().stream()
                .<Map<String, String>>map(entry -> new TreeMap<>(Map.of(key, entry.getKey(), value, entry.getValue())))
                .toList();
    }
}
