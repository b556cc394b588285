package io.quorumwatch.guard;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorumwatch.client.PodObject;
import java.util.List;

/**
 * A request to delete or evict a pod.
 *
 * @param oldPod the pod that is deleted; a missing node for an eviction, which carries only the name
 */
record Removal(String namespace, String name, String user, boolean dryRun, JsonNode oldPod) {

    private static final String CONTROLLERS = "system:serviceaccount:kube-system:";

    /** Whether the request alone shows that it may pass, whatever cluster the pod belongs to. */
    boolean needsNoReview() {
        return name.isEmpty()
                || Workload.exemption(user, new PodObject(oldPod, ""), List.of())
                        .isPresent();
    }

    boolean isEviction() {
        return !oldPod.isObject();
    }

    /** Whether the caller is one of the built-in controllers. */
    boolean isByKubernetes() {
        return user.equals("system:kube-controller-manager")
                || (user.startsWith(CONTROLLERS) && user.matches(".*(-controller|-collector)"));
    }

    /** Whether the caller is a service account, other than those of the built-in controllers. */
    boolean isByOperator() {
        return user.startsWith("system:serviceaccount:") && !isByKubernetes();
    }

    boolean isByScheduler() {
        return user.equals("system:kube-scheduler");
    }

    boolean isByStatefulSet() {
        return user.equals(CONTROLLERS + "statefulset-controller");
    }

    /** Whether the caller is a controller that replaces pods with those of a new revision. Others remove them from their nodes. */
    boolean isByWorkloadController() {
        return isByOperator() || user.matches(CONTROLLERS + "(statefulset|replicaset|daemon-set)-controller");
    }

    /** The same request as a dry run, for the pod as it is now. */
    Removal asDryRun(PodObject pod) {
        return new Removal(namespace, name, user, true, isEviction() ? oldPod : pod.json());
    }

    /** Reads the {@code request} of an AdmissionReview. The name is empty if it is about anything else. */
    static Removal of(JsonNode request) {
        String operation = String.join(
                " ",
                request.path("operation").asText(),
                request.at("/resource/resource").asText(),
                request.path("subResource").asText(""));
        // Deleting a collection names each pod only in its object.
        String name = switch (operation.strip()) {
            case "DELETE pods" -> request.at("/oldObject/metadata/name").asText();
            case "CREATE pods eviction" -> request.path("name").asText();
            default -> "";
        };
        return new Removal(
                request.path("namespace").asText(),
                name,
                request.at("/userInfo/username").asText(),
                // kubectl drain --dry-run=server says so only in the eviction's options.
                request.path("dryRun").asBoolean()
                        || !request.at("/object/deleteOptions/dryRun").isEmpty(),
                request.path("oldObject"));
    }
}
