package io.quorumwatch.guard;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.client.KubernetesObjects;
import io.quorumwatch.client.PodObject;
import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.guard.ClusterModel.Behaviour;
import io.quorumwatch.testing.Pods;
import io.quorumwatch.testing.Records;
import io.vertx.core.Future;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The pods of a {@link SimulatedEtcd}, with their StatefulSets' controller and their kubelet. */
final class SimulatedKubernetes implements KubernetesObjects {

    /** What new pods do. */
    enum Revision {
        SOUND,
        NEVER_JOINS,
        CRASHES,
        UNSCHEDULABLE
    }

    private static final JsonNode ANY_OBJECT = Pods.yaml("metadata: {}");
    private static final String POD_NAME = "statefulset.kubernetes.io/pod-name";
    private static final String CRASHING =
            "[{name: etcd, restartCount: 2, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}}]";

    /** By the StatefulSet's name, which is also its uid. */
    final Map<String, Integer> replicas = new HashMap<>();

    Revision revision = Revision.SOUND;
    int secondsToStop = 2;
    int secondsToStart = 15;

    /** Whether new pods are rejected, as by a quota. */
    boolean rejectsPods;

    /** Whether the node of the pods is cordoned. */
    boolean cordoned;

    /** The pods that a budget holds which the guard can read. */
    final Set<Integer> budget = new TreeSet<>();

    /** The names of the volume claims that are being deleted. */
    final Set<String> deletedClaims = new TreeSet<>();

    Throwable claimsFailure;

    private final SimulatedEtcd etcd;
    private final Map<Integer, ObjectNode> pods = new TreeMap<>();
    private final Map<Integer, Instant> due = new HashMap<>();
    private int generation;
    private boolean orphaned;

    SimulatedKubernetes(SimulatedEtcd etcd, int size) {
        this.etcd = etcd;
        replicas.put("etcd", size);
        for (int i = 0; i < size; i++) {
            pods.put(i, create(i));
        }
    }

    @Override
    public Future<JsonNode> find(String path) {
        String name = path.substring(path.lastIndexOf('/') + 1);
        if (path.contains("/nodes/")) {
            return Future.succeededFuture(
                    Pods.yaml("spec: {unschedulable: " + cordoned + "}").set("metadata", ANY_OBJECT));
        }
        if (path.contains("/persistentvolumeclaims/")) {
            String deletion = deletedClaims.contains(name) ? "'2026-01-01T00:00:00Z'" : "null";
            return claimsFailure != null
                    ? Future.failedFuture(claimsFailure)
                    : Future.succeededFuture(
                            Pods.yaml("metadata: {name: %s, deletionTimestamp: %s}".formatted(name, deletion)));
        }
        if (name.equals("poddisruptionbudgets")) {
            return Future.succeededFuture(Pods.yaml("""
                    metadata: {}
                    items:
                      - metadata: {name: primary}
                        spec: {selector: {matchExpressions: [{key: %s, operator: In, values: %s}]}}
                        status: {disruptionsAllowed: 0}
                    """.formatted(
                    POD_NAME, budget.stream().map(index -> "etcd-" + index).toList())));
        }
        if (!path.contains("/statefulsets/")) {
            return Future.succeededFuture(ANY_OBJECT);
        }
        return Future.succeededFuture(
                replicas.containsKey(name)
                        ? Pods.yaml("{metadata: {uid: %s}, spec: {replicas: %d}, status: {updateRevision: %s}}"
                                .formatted(name, replicas.get(name), revision))
                        : MissingNode.getInstance());
    }

    @Override
    public Future<JsonNode> pods() {
        ObjectNode list = JsonNodeFactory.instance.objectNode();
        list.putObject("metadata").put("resourceVersion", "1");
        list.putArray("items").addAll(pods.values());
        return Future.succeededFuture(list);
    }

    ObjectNode pod(int index) {
        return pods.get(index);
    }

    /** As discovery reports it. */
    Pod status(String name) {
        Pod status = pods.values().stream()
                .map(json -> new PodObject(json, "2379"))
                .filter(pod -> pod.name().equals(name))
                .map(PodObject::status)
                .findFirst()
                .orElse(Records.pod("storage", null, null, Pod.State.DELETED, "", null));
        boolean stopped = !orphaned && replicas.values().stream().allMatch(count -> count == 0);
        return status.with(stopped ? new Pod.Shutdown("etcd", replicas.isEmpty()) : null);
    }

    void patch(int index, String pointer, String yaml) {
        pods.put(index, Pods.with(pods.get(index), pointer, yaml));
    }

    void moveToOwnStatefulSet(int index, String name) {
        patch(index, "/metadata/ownerReferences", owner(name));
        replicas.put(name, index + 1);
    }

    /** Deletes the StatefulSet, and leaves its pods without an owner. */
    void orphan() {
        orphaned = true;
        replicas.clear();
        List.copyOf(pods.keySet()).forEach(index -> patch(index, "/metadata/ownerReferences", "[]"));
    }

    void delete(int index, Instant now) {
        if (!Workload.isBeingDeleted(pod(index))) {
            patch(index, "/metadata/deletionTimestamp", "'" + now.plusSeconds(30) + "'");
            due.put(index, now.plusSeconds(secondsToStop));
        }
    }

    void advanceTo(Instant now) {
        Map.copyOf(due).forEach((index, at) -> {
            if (!now.isBefore(at)) {
                due.remove(index);
                if (Workload.isBeingDeleted(pod(index))) {
                    replace(index, now);
                } else {
                    start(index, now);
                }
            }
        });
    }

    private void replace(int index, Instant now) {
        etcd.server(index).stop();
        if (pod(index).at("/metadata/finalizers").isArray()) {
            patch(
                    index,
                    "/status",
                    "{phase: Succeeded, containerStatuses: [{name: etcd, state: {terminated: {exitCode: 0}}}]}");
            return;
        }
        String set = new PodObject(pods.remove(index), "2379").statefulSet();
        if (!rejectsPods && index < replicas.getOrDefault(set, 0)) {
            pods.put(index, Pods.with(create(index), "/status", "{phase: Pending}"));
            due.put(index, now.plusSeconds(secondsToStart));
        }
    }

    private void start(int index, Instant now) {
        switch (revision) {
            case CRASHES -> patch(index, "/status/containerStatuses", CRASHING);
            case UNSCHEDULABLE -> patch(index, "/status/conditions", "[{reason: Unschedulable}]");
            case SOUND, NEVER_JOINS -> {
                patch(index, "/status", create(index).path("status").toString());
                etcd.server(index).start(revision == Revision.SOUND ? Behaviour.SOUND : Behaviour.BROKEN, now);
            }
        }
    }

    private ObjectNode create(int index) {
        ObjectNode pod =
                Pods.with(Pods.running("etcd-" + index, "10.0.0." + index), "/metadata/ownerReferences", owner("etcd"));
        pod.withObject("/metadata")
                .put("uid", "uid-" + generation++)
                .putObject("labels")
                .put(POD_NAME, "etcd-" + index)
                .put("controller-revision-hash", revision.name());
        pod.withObject("/spec").put("nodeName", "node");
        pod.withArray("/spec/volumes").add(Pods.yaml("persistentVolumeClaim: {claimName: data-" + index + "}"));
        return Pods.with(pod, "/status/conditions", "[{type: Ready, status: 'True'}]");
    }

    private static String owner(String name) {
        return "[{apiVersion: apps/v1, kind: StatefulSet, name: %1$s, uid: %1$s, controller: true}]".formatted(name);
    }
}
