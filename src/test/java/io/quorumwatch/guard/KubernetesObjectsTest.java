package io.quorumwatch.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.client.PodObject;
import io.quorumwatch.guard.Workload.NodeState;
import io.quorumwatch.testing.Pods;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubernetesObjectsTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final ObjectNode POD = Pods.running("etcd-2", "10.0.0.5");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /metadata/annotations       | {quorumwatch.io/allow-deletion: "true"}      | override
            /metadata/annotations       | {quorumwatch.io/allow-deletion: "false"}     |
            /metadata/deletionTimestamp | '"2026-01-01T00:00:00Z"'                     | not-running
            /status/phase               | Failed                                       | not-running
            /status                     | {phase: Pending}                             |
            /status/containerStatuses   | '[{name: etcd, state: {waiting: {reason: CrashLoopBackOff}}}, {name: sidecar, state: {running: {}}}]' |
            /status/containerStatuses   | '[{name: etcd, state: {running: {}}}, {name: sidecar, state: {waiting: {}}}]' |
            /status/conditions          | '[{type: Ready, status: "False"}]'           |
            """)
    void exemptsOnlyAPodThatIsOverriddenOrHasEnded(String pointer, String value, String reason) {
        assertThat(Workload.exemption("alice", new PodObject(Pods.with(POD, pointer, value), "2379"), List.of())
                        .orElse(null))
                .isEqualTo(reason);
    }

    @Test
    void tooManyPodsEndTheWatchWithARemedy() {
        PodView view = new PodView("2379", deleted -> {});
        ArrayNode pods = POD.arrayNode();
        IntStream.range(0, 1_000).forEach(index -> pods.add(Pods.running("etcd-" + index, "10.0.0.5")));
        view.replace(pods);

        assertThat(view.update(Pods.running("etcd-1000", "10.0.0.5"), true)).isFalse();
        assertThat(view.error()).isEmpty();
        assertThatThrownBy(() -> view.update(Pods.running("etcd-1000", "10.0.0.5"), false))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("selector matches more than 1000 pods; select only");
    }

    @Test
    void theGarbageCollectorMayDeleteButTheStatefulSetControllerNeedsAdvice() {
        PodObject pod = new PodObject(POD, "2379");

        assertThat(Workload.exemption("system:serviceaccount:kube-system:generic-garbage-collector", pod, List.of(pod)))
                .contains("workload-ending");
        assertThat(Workload.exemption("system:serviceaccount:kube-system:statefulset-controller", pod, List.of(pod)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {metadata: {uid: set}, spec: {replicas: 3}}                         | REPLACE    | REPLACE
            {metadata: {uid: set}, spec: {replicas: 2}}                         | SCALE_DOWN | SCALE_DOWN
            {metadata: {uid: set}, spec: {replicas: 2, ordinals: {start: 1}}}   | REPLACE    | REPLACE
            {metadata: {uid: set}, spec: {replicas: 3, ordinals: {start: 3}}}   | SCALE_DOWN | SCALE_DOWN
            {metadata: {uid: set}, spec: {replicas: 0}}                         | END        | END
            {metadata: {uid: set, deletionTimestamp: now}, spec: {replicas: 3}} | END        | ORPHAN
            {metadata: {uid: set, deletionTimestamp: now, finalizers: [orphan]}} | ORPHAN    | ORPHAN
            {metadata: {uid: successor}, spec: {replicas: 3}}                   | END        | REPLACE
                                                                                | END        | ORPHAN
            """)
    void readsWhatTheStatefulSetIntends(String yaml, Workload.Intent owned, Workload.Intent orphaned) {
        JsonNode set = yaml == null ? MissingNode.getInstance() : Pods.yaml(yaml);
        ObjectNode bare = Pods.with(POD, "/metadata/ownerReferences", "[]");
        ObjectNode orphan = Pods.with(bare, "/metadata/labels", "{statefulset.kubernetes.io/pod-name: etcd-2}");

        assertThat(Workload.intent(new PodObject(POD, "2379"), set)).isEqualTo(owned);
        assertThat(Workload.intent(new PodObject(orphan, "2379"), set)).isEqualTo(orphaned);
        assertThat(Workload.intent(new PodObject(bare, "2379"), set)).isEqualTo(Workload.Intent.REPLACE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {}                                                                | true
            null                                                              | false
            {matchLabels: {app: pg, role: primary}}                           | true
            {matchLabels: {app: pg, role: replica}}                           | false
            {matchExpressions: [{key: role, operator: In, values: [primary]}]} | true
            {matchExpressions: [{key: role, operator: NotIn, values: [primary]}]} | false
            {matchExpressions: [{key: zone, operator: NotIn, values: [a]}]}   | true
            {matchExpressions: [{key: zone, operator: Exists}]}               | false
            {matchExpressions: [{key: zone, operator: DoesNotExist}]}         | true
            """)
    void matchesTheSelectorOfABudget(String selector, boolean selects) {
        PodObject pod = new PodObject(Pods.with(POD, "/metadata/labels", "{app: pg, role: primary}"), "2379");

        assertThat(Budgets.selects(Pods.yaml("selector: " + selector).path("selector"), pod))
                .isEqualTo(selects);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /status                     | {phase: Pending}                             | NOT_RUNNING
            /status/phase               | Failed                                       | ENDED
            /metadata/deletionTimestamp | '"2026-01-01T00:00:30Z"'                     | TERMINATING
            /metadata/deletionTimestamp | '"2025-12-31T23:59:59Z"'                     | OVERDUE
            /status/containerStatuses   | '[{name: etcd, state: {waiting: {reason: CrashLoopBackOff}}}]' | NOT_RUNNING
            /status/containerStatuses   | '[{name: backup, state: {waiting: {}}}, {name: etcd, state: {running: {}}}]' | RUNNING
            """)
    void readsThePhaseOfAPod(String pointer, String value, PodState.Phase phase) {
        assertThat(PodState.of(new PodObject(Pods.with(POD, pointer, value), "2379"), false, NOW)
                        .phase())
                .isEqualTo(phase);
    }

    @Test
    void readsReadinessAndCountsAnApprovedPodAsTerminating() {
        String condition = "[{type: Ready, status: \"%s\", lastTransitionTime: \"2025-12-31T23:58:00Z\"}]";
        PodObject ready = new PodObject(Pods.with(POD, "/status/conditions", condition.formatted("True")), "2379");
        PodObject unready = new PodObject(Pods.with(POD, "/status/conditions", condition.formatted("False")), "2379");

        assertThat(PodState.of(ready, true, NOW)).isEqualTo(new PodState(PodState.Phase.TERMINATING, -1));
        assertThat(PodState.of(unready, false, NOW)).isEqualTo(new PodState(PodState.Phase.RUNNING, 120));
    }

    @Test
    void aNodeIsLostOnlyIfItIsDeletedOrOutOfService() {
        assertThat(NodeState.of(MissingNode.getInstance())).isEqualTo(NodeState.LOST);
        assertThat(NodeState.of(Pods.yaml("spec: {taints: [{key: node.kubernetes.io/out-of-service}]}")))
                .isEqualTo(NodeState.LOST);
        assertThat(NodeState.of(Pods.yaml("spec: {taints: [{key: node.kubernetes.io/unreachable}]}")))
                .isEqualTo(NodeState.IN_SERVICE);
        assertThat(NodeState.of(Pods.yaml("spec: {unschedulable: true}"))).isEqualTo(NodeState.CORDONED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            operation: DELETE, oldObject: {metadata: {name: a}}                                       | a  | false
            operation: DELETE, name: a, oldObject: {metadata: {name: a}}, dryRun: true                | a  | true
            operation: CREATE, subResource: eviction, name: a, object: {deleteOptions: {}}            | a  | false
            operation: CREATE, subResource: eviction, name: a, object: {deleteOptions: {dryRun: [All]}} | a | true
            operation: CREATE, name: a                                                                | '' | false
            """)
    void readsDeletionsAndEvictions(String request, String name, boolean dryRun) {
        assertThat(Removal.of(Pods.yaml("{resource: {resource: pods}, " + request + "}")))
                .extracting(Removal::name, Removal::dryRun)
                .containsExactly(name, dryRun);
    }

    @ParameterizedTest
    @CsvSource({
        "karpenter.sh/disrupted, CORDONED",
        "ToBeDeletedByClusterAutoscaler, CORDONED",
        "DeletionCandidateOfClusterAutoscaler, IN_SERVICE"
    })
    void anAutoscalersDrainCountsAsACordon(String taint, NodeState expected) {
        assertThat(NodeState.of(Pods.yaml("spec: {taints: [{key: " + taint + "}]}")))
                .isEqualTo(expected);
    }
}
