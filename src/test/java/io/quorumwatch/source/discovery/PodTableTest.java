package io.quorumwatch.source.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.discovery.KubernetesConfig;
import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.testing.Pods;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.Seeds;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class PodTableTest {

    private static final ObjectNode POD = Pods.running("etcd-0", "10.0.0.5");

    private static PodTable table(String port, String host, Collection<? extends JsonNode> pods) {
        PodTable table = new PodTable(
                new KubernetesConfig("storage", "app=etcd", port, host, null, null, null, null),
                new TargetReader(
                        new MemberTerms(Set.of("voter", "learner"), "voter", "/metrics"), MemberConfig.Access.PLAIN));
        table.replace(JsonNodeFactory.instance.arrayNode().addAll(pods));
        return table;
    }

    @ParameterizedTest
    @CsvSource({
        "client, , 10.0.0.5, http://etcd-0.peers.storage.svc.cluster.local:2379/metrics",
        "2381, {pod}.internal, 10.0.0.5, http://etcd-0.internal:2381/metrics",
        "2379, {svc}.example.org, 10.0.0.5, http://etcd-0.peers.storage.svc.example.org:2379/metrics",
        "2379, {ip}, 10.0.0.5, http://10.0.0.5:2379/metrics",
        "2379, {ip}, fd00::5, http://[fd00::5]:2379/metrics"
    })
    void aMemberIsNamedAfterItsPod(String port, String host, String address, String url) {
        assertThat(table(port, host, List.of(Pods.running("etcd-0", address)))
                        .found()
                        .members())
                .map(member -> member.name() + " " + member.metrics())
                .containsExactly("etcd-0 " + url);
    }

    @Test
    void anEvictionIsReportedUntilTheSuccessorHasStarted() {
        PodTable table = table("2379", null, List.of(POD));

        assertThat(table.update(Pods.with(POD, "/status", "{phase: Failed, reason: Evicted}"), true))
                .isTrue();
        assertThat(table.pod("etcd-0").state()).isEqualTo(Pod.State.EVICTED);
        ObjectNode successor = POD.deepCopy();
        successor.putObject("status").put("phase", "Pending");
        assertThat(table.update(successor, false)).isTrue();
        assertThat(table.pod("etcd-0").state()).isEqualTo(Pod.State.EVICTED);
        assertThat(table.update(POD, false)).isTrue();
        assertThat(table.pod("etcd-0").state()).isEqualTo(Pod.State.RUNNING);
    }

    @Test
    void aLostNodeIsReportedUntilTheSuccessorRuns() {
        ObjectNode unready = onNode("[{type: Ready, status: 'False'}, {type: ContainersReady, status: 'True'}]");
        PodTable table = table(
                "2379",
                null,
                List.of(onNode("[{type: Ready, status: 'True'}, {type: ContainersReady, status: 'True'}]")));
        assertThat(table.pod("etcd-0").lostNode()).isNull();

        assertThat(table.update(unready, false)).isTrue();
        assertThat(table.pod("etcd-0").lostNode()).isEqualTo(new Pod.LostNode("second", false));

        ObjectNode collected = onNode("[{type: DisruptionTarget, status: 'True', reason: DeletionByPodGC}]");
        collected.withObject("/status").put("phase", "Failed");
        assertThat(table.update(collected, true)).isTrue();
        ObjectNode successor = POD.deepCopy();
        successor.putObject("status").put("phase", "Pending");
        assertThat(table.update(successor, false)).isTrue();
        assertThat(table.pod("etcd-0").lostNode()).isEqualTo(new Pod.LostNode("second", true));

        assertThat(table.update(POD, false)).isTrue();
        assertThat(table.pod("etcd-0").lostNode()).isNull();
    }

    @Test
    void aFailingProbeOrReadinessGateIsNoLostNode() {
        ObjectNode probe = onNode("[{type: Ready, status: 'False'}, {type: ContainersReady, status: 'False'}]");
        ObjectNode gate = onNode("[{type: Ready, status: 'False'}, {type: ContainersReady, status: 'True'}]");
        gate.withArray("/spec/readinessGates").addObject().put("conditionType", "example.com/target-health");

        assertThat(List.of(probe, gate))
                .allMatch(pod -> table("2379", null, List.of(pod)).pod("etcd-0").lostNode() == null);
    }

    private static ObjectNode onNode(String conditions) {
        ObjectNode pod = Pods.with(POD, "/status", "{conditions: " + conditions + "}");
        pod.withObject("/spec").put("nodeName", "second");
        return pod;
    }

    @Test
    void aPodWithoutADnsNameIsFoundByItsAddress() {
        ObjectNode pod = POD.deepCopy();
        pod.withObject("/spec").remove("subdomain");

        assertThat(table("2379", null, List.of(pod)).found().members().get(0).metrics())
                .hasHost("10.0.0.5");
    }

    @Test
    void theRoleComesFromAnAnnotationAndNeverFromALabel() {
        ObjectNode pod = Pods.with(
                Pods.with(POD, "/metadata/labels", "{role: master}"),
                "/metadata/annotations",
                "{quorumwatch.io/role: learner}");

        assertThat(table("2379", null, List.of(pod)).found().members())
                .map(MemberConfig::role)
                .containsExactly("learner");
    }

    @Test
    void reportsAMissingPortAndAnEmptySelection() {
        assertThat(table("metrics", null, List.of(POD))
                        .found()
                        .problems()
                        .get(0)
                        .text())
                .contains("pod etcd-0", "no container has a port named metrics");
        assertThat(table("2379", null, List.of()).found().problems().get(0).text())
                .contains("app=etcd", "no pod matches");
    }

    @Test
    void withoutTheApiServerPodsStayAndNoneIsCalledDeleted() {
        PodTable table = table("2379", null, List.of(POD));
        assertThat(table.pod("etcd-1").isAbsent()).isTrue();

        table.fail("timeout");

        assertThat(table.found().members()).hasSize(1);
        assertThat(table.pod("etcd-0"))
                .isEqualTo(Records.pod("storage", "uid-etcd-0", "10.0.0.5", Pod.State.UNKNOWN, "", null));
        assertThat(table.pod("etcd-1").isAbsent()).isFalse();
    }

    static IntStream seeds() {
        return Seeds.first(5);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void anyHistoryOfEventsGivesWhatAListWouldAndReportsEveryChange(int seed) {
        Random random = new Random(seed);
        List<String> names = List.of("etcd-0", "etcd-1", "etcd-2");
        Map<String, JsonNode> truth = new HashMap<>();
        PodTable table = table("client", null, List.of());
        for (int step = 0; step < 100; step++) {
            String name = names.get(random.nextInt(names.size()));
            ObjectNode pod = Pods.running(name, "10.0.0." + random.nextInt(3));
            pod = random.nextInt(3) == 0 ? Pods.with(pod, "/status", "{phase: Pending}") : pod;
            boolean deleted = random.nextInt(4) == 0;
            Pod before = table.pod(name);
            truth.put(name, pod);
            truth.keySet().removeIf(each -> deleted && each.equals(name));

            boolean changed = table.update(pod, deleted);

            PodTable listed = table("client", null, truth.values());
            assertThat(table.found()).isEqualTo(listed.found());
            assertThat(names.stream().map(table::pod))
                    .containsExactlyElementsOf(names.stream().map(listed::pod).toList());
            assertThat(changed).isEqualTo(!table.pod(name).equals(before));
        }
    }

    @Test
    void aPendingPodWithoutADnsNameIsAMemberThatIsNotContacted() {
        ObjectNode pod = Pods.with(POD, "/status", "{phase: Pending, conditions: [{reason: Unschedulable}]}");
        pod.withObject("/spec").remove("subdomain");
        PodTable table = table("2379", null, List.of(pod));

        assertThat(table.found().members()).map(MemberConfig::name).containsExactly("etcd-0");
        assertThat(table.pod("etcd-0").state()).isEqualTo(Pod.State.PENDING);
        assertThat(table.pod("etcd-0").isAbsent()).isTrue();
    }

    @Test
    void membersStayWhileTheirStatefulSetIsScaledToZero() {
        PodTable table = table("2379", null, List.of(POD));
        StatefulSets sets = table.statefulSets();
        assertThat(sets.toRead()).isEmpty();

        assertThat(table.update(POD, true)).isTrue();
        assertThat(sets.toRead()).containsExactly("etcd");
        assertThat(sets.accept("etcd", Pods.yaml("spec: {replicas: 0}"))).isTrue();
        assertThat(table.found().members()).hasSize(1);
        assertThat(table.pod("etcd-0").shutdown()).isEqualTo(new Pod.Shutdown("etcd", false));

        assertThat(table.update(Pods.with(POD, "/metadata/uid", "next"), false)).isTrue();
        assertThat(table.pod("etcd-0").shutdown()).isNull();
        assertThat(sets.toRead()).isEmpty();
    }

    @Test
    void aPodThatCannotBeCreatedStaysAMemberUntilItIsScaledAway() {
        ObjectNode last = Pods.running("etcd-1", "10.0.0.6");
        ObjectNode terminating = Pods.with(last, "/metadata/deletionTimestamp", "'2026-01-01T00:00:00Z'");
        PodTable table = table("2379", null, List.of(POD, terminating));
        StatefulSets sets = table.statefulSets();
        assertThat(table.update(terminating, true)).isTrue();

        assertThat(sets.accept("etcd", Pods.yaml("spec: {replicas: 2}"))).isTrue();
        assertThat(table.found().members()).map(MemberConfig::name).containsExactly("etcd-0", "etcd-1");
        assertThat(table.pod("etcd-1").state()).isEqualTo(Pod.State.DELETED);

        assertThat(sets.accept("etcd", Pods.yaml("spec: {replicas: 1}"))).isTrue();
        assertThat(table.found().members()).map(MemberConfig::name).containsExactly("etcd-0");
        assertThat(sets.toRead()).isEmpty();
    }

    @Test
    void aPodThatOnlyLeavesTheSelectorIsNotAwaited() {
        ObjectNode other = Pods.running("etcd-1", "10.0.0.6");
        PodTable table = table("2379", null, List.of(POD, other));
        assertThat(table.update(other, true)).isTrue();

        assertThat(table.statefulSets().accept("etcd", Pods.yaml("spec: {replicas: 2}")))
                .isTrue();
        assertThat(table.found().members()).map(MemberConfig::name).containsExactly("etcd-0");
    }

    @ParameterizedTest
    @CsvSource({"helm.sh/hook", "argocd.argoproj.io/hook"})
    void aHookIsNoMemberUnlessAStatefulSetOwnsIt(String annotation) {
        String annotations = "{" + annotation + ": pre-install}";
        ObjectNode owned = Pods.with(POD, "/metadata/annotations", annotations);
        ObjectNode hook = Pods.with(Pods.running("etcd-test", "10.0.0.6"), "/metadata/annotations", annotations);
        hook.withObject("/metadata").remove("ownerReferences");

        assertThat(table("2379", null, List.of(owned, hook)).found().members())
                .map(MemberConfig::name)
                .containsExactly("etcd-0");
    }

    @Test
    void deletingOneOfSeveralStatefulSetsIsNoShutdown() {
        ObjectNode other = Pods.running("other-0", "10.0.0.6");
        other.withObject("/metadata/ownerReferences/0").put("name", "other");
        PodTable table = table("2379", null, List.of(POD, other));

        assertThat(table.update(POD, true)).isTrue();
        assertThat(table.statefulSets().accept("etcd", MissingNode.getInstance()))
                .isTrue();

        assertThat(table.found().members()).map(MemberConfig::name).containsExactly("other-0");
        assertThat(table.pod("etcd-0").shutdown()).isNull();
        assertThat(table.statefulSets().toRead()).isEmpty();
    }
}
