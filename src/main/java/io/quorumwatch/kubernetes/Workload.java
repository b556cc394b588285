package io.quorumwatch.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.quorumwatch.client.KubernetesApi;
import io.quorumwatch.client.PodObject;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.Set;

/**
 * What the objects around a pod intend for it.
 *
 * @param ends whether its namespace or StatefulSet is gone, being deleted or scaled to zero
 * @param scaledAway whether its StatefulSet will not replace it
 * @param replicas of its StatefulSet; 0 if it has none
 * @param nodeLost whether its node is deleted or out of service
 */
record Workload(boolean ends, boolean scaledAway, int replicas, boolean nodeLost) {

    static final String OVERRIDE = "quorumwatch.io/allow-deletion";

    /** They delete a pod only after its namespace or owner, of whatever kind. */
    private static final Set<String> COLLECTORS = Set.of(
            "system:serviceaccount:kube-system:namespace-controller",
            "system:serviceaccount:kube-system:generic-garbage-collector");

    private static final String NAME = "[a-z0-9][a-z0-9.-]*";

    /** Why the pod may go without any request, so that an unavailable API server or agent cannot delay it. */
    static Optional<String> exemption(String user, PodObject pod) {
        if (pod.annotation(OVERRIDE).equals("true")) {
            return Optional.of("override");
        }
        if (isBeingDeleted(pod.json()) || pod.hasEnded()) {
            return Optional.of("not-running");
        }
        return Optional.of("workload-ending").filter(reason -> COLLECTORS.contains(user));
    }

    static Future<Workload> read(KubernetesApi api, String namespace, PodObject pod) {
        // The namespace comes first, because the role that allows reading its StatefulSets is deleted with it.
        return api.find("/api/v1/namespaces/" + namespace).compose(found -> {
            if (isBeingDeleted(found)) {
                return Future.succeededFuture(new Workload(true, false, 0, false));
            }
            Future<JsonNode> set = isInStatefulSet(pod)
                    ? api.find("/apis/apps/v1/namespaces/" + namespace + "/statefulsets/"
                            + pod.owner().path("name").asText())
                    : Future.succeededFuture(MissingNode.getInstance());
            String name = pod.json().at("/spec/nodeName").asText();
            // Without the permission to read nodes, the guard only acts later.
            Future<Boolean> lost = name.matches(NAME)
                    ? api.find("/api/v1/nodes/" + name).map(Workload::isLost).otherwise(false)
                    : Future.succeededFuture(false);
            return Future.all(set, lost).map(both -> of(pod, set.result(), lost.result()));
        });
    }

    static Workload of(PodObject pod, JsonNode statefulSet, boolean nodeLost) {
        if (!isInStatefulSet(pod)) {
            return new Workload(false, false, 0, nodeLost);
        }
        int replicas = statefulSet.at("/spec/replicas").asInt(1);
        String digits = pod.name().substring(pod.name().lastIndexOf('-') + 1);
        long index = digits.matches("\\d{1,10}")
                ? Long.parseLong(digits)
                        - statefulSet.at("/spec/ordinals/start").asLong()
                : 0;
        boolean ends = !statefulSet.at("/metadata/uid").equals(pod.owner().path("uid"))
                || isBeingDeleted(statefulSet)
                || replicas == 0;
        return new Workload(ends, index < 0 || index >= replicas, replicas, nodeLost);
    }

    /** Other projects have a kind of this name too. */
    static boolean isInStatefulSet(PodObject pod) {
        return pod.owner().path("kind").asText().equals("StatefulSet")
                && pod.owner().path("apiVersion").asText().equals("apps/v1")
                && pod.owner().path("name").asText().matches(NAME);
    }

    static boolean isLost(JsonNode node) {
        return node.isMissingNode()
                || node.at("/spec/taints")
                        .valueStream()
                        .anyMatch(taint -> taint.path("key").asText().equals("node.kubernetes.io/out-of-service"));
    }

    static boolean isBeingDeleted(JsonNode object) {
        return object.path("metadata").hasNonNull("deletionTimestamp");
    }
}
