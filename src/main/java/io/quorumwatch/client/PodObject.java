package io.quorumwatch.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.netty.util.NetUtil;
import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.config.discovery.Pod.State;
import io.quorumwatch.internal.JsonStreams;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a pod as the API server returns it. Pure.
 *
 * @param port the number or name of the scraped port; the container that declares it is the member's, or else the first
 */
public record PodObject(JsonNode json, String port) {

    private static final Set<String> BEING_CREATED = Set.of("", "ContainerCreating", "PodInitializing");
    private static final List<String> HOOK_ANNOTATIONS = List.of("helm.sh/hook", "argocd.argoproj.io/hook");

    public String name() {
        return json.at("/metadata/name").asText();
    }

    public String uid() {
        return json.at("/metadata/uid").asText();
    }

    public String annotation(String key) {
        return json.at("/metadata/annotations").path(key).asText();
    }

    /** The reference to its controller; a missing node if it has none. */
    public JsonNode owner() {
        return first(JsonStreams.values(json.at("/metadata/ownerReferences"))
                .filter(each -> each.path("controller").asBoolean()));
    }

    /** The name of its StatefulSet; null if it has none. Other projects have a kind of this name too. */
    public @Nullable String statefulSet() {
        JsonNode owner = owner();
        String name = owner.path("name").asText();
        return owner.path("kind").asText().equals("StatefulSet")
                        && owner.path("apiVersion").asText().equals("apps/v1")
                        && name.matches("[a-z0-9][a-z0-9.-]*")
                ? name
                : null;
    }

    public boolean isTerminating() {
        return json.path("metadata").hasNonNull("deletionTimestamp");
    }

    /** The finalizers that keep it from being removed. */
    public List<String> finalizers() {
        return JsonStreams.values(json.at("/metadata/finalizers"))
                .map(JsonNode::asText)
                .toList();
    }

    /** Whether the StatefulSet's {@code replicas} include the pod of this name. */
    public static boolean isAmongReplicas(String name, JsonNode statefulSet) {
        String digits = name.substring(name.lastIndexOf('-') + 1);
        long index = digits.matches("\\d{1,10}")
                ? Long.parseLong(digits)
                        - statefulSet.at("/spec/ordinals/start").asLong()
                : 0;
        return index >= 0 && index < statefulSet.at("/spec/replicas").asInt(1);
    }

    /** Agents, jobs such as backups, and a chart's hooks and tests often share the members' labels. */
    public boolean mayBeMember() {
        return !json.at("/metadata/labels")
                        .path("app.kubernetes.io/name")
                        .asText()
                        .equals("quorumwatch")
                && !owner().path("kind").asText().equals("Job")
                && !isHook();
    }

    /** A whole StatefulSet can be installed as a hook, and some charts copy its annotations to the pods. */
    private boolean isHook() {
        return owner().isMissingNode()
                && HOOK_ANNOTATIONS.stream().anyMatch(key -> !annotation(key).isEmpty());
    }

    /** The name that a StatefulSet's Service gives the pod, without the cluster's domain; null if it has none. */
    public @Nullable String dnsName() {
        JsonNode spec = json.path("spec");
        return spec.has("hostname") && spec.has("subdomain")
                ? String.join(
                        ".",
                        spec.path("hostname").asText(),
                        spec.path("subdomain").asText(),
                        json.at("/metadata/namespace").asText(),
                        "svc")
                : null;
    }

    /** The number of the scraped port; empty if no container has a port of that name. */
    public String portNumber() {
        return port.matches("\\d+")
                ? port
                : first(JsonStreams.values(json.at("/spec/containers")).flatMap(this::scrapedPorts))
                        .path("containerPort")
                        .asText();
    }

    /** Whether the kubelet has restarted one of its containers. */
    public boolean hasRestarted() {
        return JsonStreams.values(json.at("/status/containerStatuses"))
                .anyMatch(each -> each.path("restartCount").asInt() > 0);
    }

    public boolean hasEnded() {
        return json.at("/status/phase").asText().matches("Failed|Succeeded");
    }

    public Pod status() {
        JsonNode status = json.path("status");
        String name = JsonStreams.values(json.at("/spec/containers"))
                .filter(each -> scrapedPorts(each).findAny().isPresent())
                .findFirst()
                .orElse(json.at("/spec/containers/0"))
                .path("name")
                .asText();
        JsonNode container = first(JsonStreams.values(status.path("containerStatuses"))
                .filter(each -> each.path("name").asText().equals(name)));
        JsonNode now = container.path("state");
        JsonNode exit = now.has("terminated") ? now.path("terminated") : container.at("/lastState/terminated");
        // The reason of a waiting container hides that of an init container or the scheduler.
        JsonNode obstacle = first(Stream.of(
                        JsonStreams.values(status.path("conditions"))
                                .filter(each -> each.path("reason").asText().equals("Unschedulable")),
                        JsonStreams.values(status.path("initContainerStatuses")).map(each -> each.at("/state/waiting")),
                        Stream.of(now.path("waiting")))
                .flatMap(each -> each)
                .filter(each -> !BEING_CREATED.contains(each.path("reason").asText())));

        State state;
        String detail = "";
        if (status.path("reason").asText().equals("Evicted")) {
            state = State.EVICTED;
            detail = status.path("message").asText();
        } else if (now.has("running")) {
            state = State.RUNNING;
        } else if (now.has("terminated") || now.at("/waiting/reason").asText().equals("CrashLoopBackOff")) {
            state = State.EXITED;
            detail = "exit code " + exit.path("exitCode").asText("unknown")
                    + (now.has("waiting") ? ", CrashLoopBackOff" : "");
        } else if (obstacle.isMissingNode()) {
            state = State.STARTING;
        } else {
            state = State.PENDING;
            detail = obstacle.path("reason").asText()
                    + (obstacle.has("message") ? ": " + obstacle.path("message").asText() : "");
        }
        // The address of a pod that has ended may already be another pod's.
        String address = status.path("podIP").asText();
        boolean hasAddress =
                !hasEnded() && (NetUtil.isValidIpV4Address(address) || NetUtil.isValidIpV6Address(address));
        return new Pod(
                json.at("/metadata/namespace").asText(),
                uid(),
                hasAddress ? address : null,
                state,
                ErrorBody.shorten(detail.replaceAll("[\\p{C}\\s]+", " ").strip()),
                exit.path("reason").asText().equals("OOMKilled") ? time(exit.path("finishedAt")) : null,
                isTerminating(),
                null,
                lostNode(),
                node());
    }

    private @Nullable String node() {
        String node = json.at("/spec/nodeName").asText();
        return node.matches("[a-z0-9][a-z0-9.-]{0,252}") ? node : null;
    }

    /**
     * Reading nodes would need a ClusterRole, but their loss shows in their pods. The node controller withdraws a pod's readiness and leaves
     * that of its containers, which a kubelet does only for a readiness gate. The garbage collector marks the pods of a deleted node.
     */
    private Pod.@Nullable LostNode lostNode() {
        String node = node();
        if (node == null) {
            return null;
        }
        if (condition("DisruptionTarget").path("reason").asText().equals("DeletionByPodGC")) {
            return new Pod.LostNode(node, true);
        }
        boolean gatesPass = JsonStreams.values(json.at("/spec/readinessGates"))
                .allMatch(gate -> isTrue(gate.path("conditionType").asText()));
        boolean withdrawn =
                condition("Ready").path("status").asText().equals("False") && isTrue("ContainersReady") && gatesPass;
        return withdrawn && !hasEnded() ? new Pod.LostNode(node, false) : null;
    }

    private boolean isTrue(String condition) {
        return condition(condition).path("status").asText().equals("True");
    }

    private JsonNode condition(String type) {
        return first(JsonStreams.values(json.at("/status/conditions"))
                .filter(each -> each.path("type").asText().equals(type)));
    }

    private Stream<JsonNode> scrapedPorts(JsonNode container) {
        return JsonStreams.values(container.path("ports"))
                .filter(each -> port.equals(each.path("name").asText())
                        || port.equals(each.path("containerPort").asText()));
    }

    private static JsonNode first(Stream<JsonNode> nodes) {
        return nodes.findFirst().orElse(MissingNode.getInstance());
    }

    /** Null for a missing or invalid timestamp. */
    public static @Nullable Instant time(JsonNode text) {
        try {
            return Instant.parse(text.asText());
        } catch (DateTimeParseException missing) {
            return null;
        }
    }
}
