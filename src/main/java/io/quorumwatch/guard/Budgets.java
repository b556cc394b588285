package io.quorumwatch.guard;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.client.KubernetesObjects;
import io.quorumwatch.client.PodObject;
import io.quorumwatch.internal.JsonStreams;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.Optional;

/** Predicts that a disruption budget will refuse an eviction. Kubernetes checks budgets only after the guard has reserved the restart. */
final class Budgets {

    private Budgets() {}

    /** The name of such a budget. Without the permission to list them, {@link Turns} limits how long the reservation delays others. */
    static Future<Optional<String>> refusing(KubernetesObjects api, Removal removal, PodObject pod, Instant now) {
        // Whether a budget protects a pod that is not ready depends on its policy and on the version of Kubernetes.
        if (!removal.isEviction() || !PodState.of(pod, false, now).ready()) {
            return Future.succeededFuture(Optional.empty());
        }
        return api.find("/apis/policy/v1/namespaces/" + removal.namespace() + "/poddisruptionbudgets")
                .map(list -> JsonStreams.values(list.path("items"))
                        .filter(budget ->
                                budget.at("/status/disruptionsAllowed").asInt() == 0
                                        && selects(budget.at("/spec/selector"), pod))
                        .map(budget -> budget.at("/metadata/name").asText())
                        .findFirst())
                .otherwise(Optional.empty());
    }

    /** An empty selector selects every pod, and a missing one selects none. */
    static boolean selects(JsonNode selector, PodObject pod) {
        JsonNode labels = pod.json().at("/metadata/labels");
        return selector.isObject()
                && JsonStreams.properties(selector.path("matchLabels"))
                        .allMatch(label -> label.getValue().equals(labels.path(label.getKey())))
                && JsonStreams.values(selector.path("matchExpressions"))
                        .allMatch(each ->
                                matches(each, labels.path(each.path("key").asText())));
    }

    private static boolean matches(JsonNode expression, JsonNode value) {
        boolean listed = JsonStreams.values(expression.path("values")).anyMatch(value::equals);
        return switch (expression.path("operator").asText()) {
            case "In" -> listed;
            case "NotIn" -> !listed;
            case "Exists" -> !value.isMissingNode();
            case "DoesNotExist" -> value.isMissingNode();
            default -> false;
        };
    }
}
