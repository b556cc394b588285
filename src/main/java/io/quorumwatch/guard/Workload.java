package io.quorumwatch.guard;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.quorumwatch.client.KubernetesObjects;
import io.quorumwatch.client.PodObject;
import io.quorumwatch.internal.JsonStreams;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the objects around a pod intend for it.
 *
 * @param statefulSet a missing node if it has none
 */
record Workload(Intent intent, NodeState node, JsonNode statefulSet) {

    static final String OVERRIDE = "quorumwatch.io/allow-deletion";

    private static final String NAMESPACE_CONTROLLER = "system:serviceaccount:kube-system:namespace-controller";

    /** It deletes a pod only after its owner, of whatever kind. */
    private static final String GARBAGE_COLLECTOR = "system:serviceaccount:kube-system:generic-garbage-collector";

    static final String NAME = "[a-z0-9][a-z0-9.-]*";

    /** Karpenter and cluster-autoscaler drain a node under these taints, without cordoning it. */
    private static final Set<String> DRAIN_TAINTS = Set.of("karpenter.sh/disrupted", "ToBeDeletedByClusterAutoscaler");

    enum Intent {
        /** The pod will be replaced, as far as the guard can tell. */
        REPLACE,
        /** Its StatefulSet will not replace it, but other members stay. */
        SCALE_DOWN,
        /** The StatefulSets of all members were deleted without their pods. That precedes both their replacement and a teardown. */
        ORPHAN,
        /** Its namespace is being deleted, or the StatefulSets of all members are deleted with their pods or scaled to zero. */
        END;

        boolean coversCluster() {
            return this == ORPHAN || this == END;
        }
    }

    enum NodeState {
        IN_SERVICE,
        CORDONED,
        /** Deleted or out of service. */
        LOST;

        static NodeState of(JsonNode node) {
            List<String> taints = JsonStreams.values(node.at("/spec/taints"))
                    .map(taint -> taint.path("key").asText())
                    .toList();
            if (node.isMissingNode() || taints.contains("node.kubernetes.io/out-of-service")) {
                return LOST;
            }
            boolean draining = taints.stream().anyMatch(DRAIN_TAINTS::contains);
            return draining || node.at("/spec/unschedulable").asBoolean() ? CORDONED : IN_SERVICE;
        }
    }

    /** Why the pod may go without any request, so that an unavailable API server or agent cannot delay it. */
    static Optional<String> exemption(String user, PodObject pod, Collection<PodObject> members) {
        if (pod.annotation(OVERRIDE).equals("true")) {
            return Optional.of("override");
        }
        if (pod.isTerminating() || pod.hasEnded()) {
            return Optional.of("not-running");
        }
        // The guard cannot read other kinds of owner, so it could never tell that all of them are gone.
        boolean ownerEndsCluster =
                pod.statefulSet() == null || ofOtherOwners(pod, members).isEmpty();
        boolean ends = user.equals(NAMESPACE_CONTROLLER) || (user.equals(GARBAGE_COLLECTOR) && ownerEndsCluster);
        return ends ? Optional.of("workload-ending") : Optional.empty();
    }

    static Future<Workload> read(
            KubernetesObjects api, String namespace, PodObject pod, Collection<PodObject> members) {
        // The namespace comes first, because the role that allows reading its StatefulSets is deleted with it.
        return api.find("/api/v1/namespaces/" + namespace).compose(found -> {
            if (isBeingDeleted(found)) {
                return Future.succeededFuture(
                        new Workload(Intent.END, NodeState.IN_SERVICE, MissingNode.getInstance()));
            }
            Future<JsonNode> set = statefulSetOf(api, namespace, pod);
            String name = pod.json().at("/spec/nodeName").asText();
            // Without the permission to read nodes, the guard only acts later.
            Future<NodeState> node = name.matches(NAME)
                    ? api.find("/api/v1/nodes/" + name).map(NodeState::of).otherwise(NodeState.IN_SERVICE)
                    : Future.succeededFuture(NodeState.IN_SERVICE);
            return Future.all(set, node)
                    .compose(both -> among(intent(pod, set.result()), ofOtherOwners(pod, members), api, namespace))
                    .map(intent -> new Workload(intent, node.result(), set.result()));
        });
    }

    /** Whether the whole cluster is being taken down. An operator does that by deleting orphaned pods, and cannot use the override.
     * They stay protected from people, drains and Kubernetes itself. */
    boolean isTeardown(Removal removal) {
        boolean deliberate = !removal.isEviction() && removal.isByOperator() && node != NodeState.CORDONED;
        return intent == Intent.END || (intent == Intent.ORPHAN && deliberate);
    }

    /** Whether the removal can bring the corrected revision that ends an outage. An eviction only moves the pod. */
    boolean isRollout(Removal removal, PodObject pod) {
        return !removal.isEviction() && (removal.isByWorkloadController() || hasNewRevisionFor(pod));
    }

    /** Whether Kubernetes still shows a reason for the removal. Those of other callers are unknown. */
    boolean stillWants(Removal removal, PodObject pod) {
        if (removal.isEviction()) {
            return node == NodeState.CORDONED;
        }
        return removal.isByStatefulSet()
                ? hasNewRevisionFor(pod) || intent != Intent.REPLACE
                : !removal.isByKubernetes();
    }

    /** Those of its StatefulSet; 0 if it has none. */
    int replicas() {
        return statefulSet.isMissingNode()
                ? 0
                : statefulSet.at("/spec/replicas").asInt(1);
    }

    /** Some operators create one StatefulSet for each member. Returns one pod of each other owner. */
    private static Collection<PodObject> ofOtherOwners(PodObject pod, Collection<PodObject> members) {
        Map<String, PodObject> byOwner = new HashMap<>();
        members.stream().filter(each -> !each.hasEnded()).forEach(each -> byOwner.put(ownerKey(each), each));
        byOwner.remove(ownerKey(pod));
        return byOwner.values();
    }

    private static String ownerKey(PodObject pod) {
        return pod.owner().path("uid").asText() + "/" + creator(pod);
    }

    /** A cluster ends only if the owners of the other members end too. */
    private static Future<Intent> among(
            Intent own, Collection<PodObject> others, KubernetesObjects api, String namespace) {
        Future<Intent> all = Future.succeededFuture(own);
        for (PodObject pod : others) {
            all = all.compose(soFar -> !soFar.coversCluster()
                    ? Future.succeededFuture(soFar)
                    : statefulSetOf(api, namespace, pod).map(set -> switch (intent(pod, set)) {
                        case REPLACE, SCALE_DOWN -> Intent.SCALE_DOWN;
                        case ORPHAN -> Intent.ORPHAN;
                        case END -> soFar;
                    }));
        }
        return all;
    }

    private static Future<JsonNode> statefulSetOf(KubernetesObjects api, String namespace, PodObject pod) {
        String name = creator(pod);
        return name == null ? Future.succeededFuture(MissingNode.getInstance()) : api.statefulSet(namespace, name);
    }

    /** The name of the StatefulSet that owns the pod, or that has orphaned it; null if there is none. */
    static @Nullable String creator(PodObject pod) {
        boolean orphaned = pod.owner().isMissingNode()
                && pod.json().at("/metadata/labels").has("statefulset.kubernetes.io/pod-name");
        return orphaned ? withoutOrdinal(pod.name()) : pod.statefulSet();
    }

    /** The StatefulSet that would create a pod of this name; null if it has no ordinal. */
    static @Nullable String withoutOrdinal(String pod) {
        return pod.matches(NAME + "-\\d+") ? pod.substring(0, pod.lastIndexOf('-')) : null;
    }

    /** What this StatefulSet intends, as if it held all members. */
    static Intent intent(PodObject pod, JsonNode statefulSet) {
        if (creator(pod) == null) {
            return Intent.REPLACE;
        }
        boolean orphaned = pod.statefulSet() == null;
        if (statefulSet.isMissingNode() || isBeingDeleted(statefulSet)) {
            boolean orphans = JsonStreams.values(statefulSet.at("/metadata/finalizers"))
                    .anyMatch(each -> each.asText().equals("orphan"));
            return orphaned || orphans ? Intent.ORPHAN : Intent.END;
        }
        // A new StatefulSet of the same name adopts orphans.
        boolean superseded =
                !orphaned && !statefulSet.at("/metadata/uid").equals(pod.owner().path("uid"));
        if (superseded || statefulSet.at("/spec/replicas").asInt(1) == 0) {
            return Intent.END;
        }
        return recreates(statefulSet, pod.name()) ? Intent.REPLACE : Intent.SCALE_DOWN;
    }

    /** Whether the StatefulSet would create a pod of this name again. */
    static boolean recreates(JsonNode statefulSet, String pod) {
        return !statefulSet.isMissingNode()
                && !isBeingDeleted(statefulSet)
                && PodObject.isAmongReplicas(pod, statefulSet);
    }

    /** Whether the pod belongs to this StatefulSet, and would be replaced from another template. */
    boolean hasNewRevisionFor(PodObject pod) {
        JsonNode wanted = statefulSet.at("/status/updateRevision");
        return wanted.isTextual()
                && statefulSet.at("/metadata/uid").equals(pod.owner().path("uid"))
                && !wanted.equals(pod.json().at("/metadata/labels/controller-revision-hash"));
    }

    static boolean isBeingDeleted(JsonNode object) {
        return object.path("metadata").hasNonNull("deletionTimestamp");
    }
}
