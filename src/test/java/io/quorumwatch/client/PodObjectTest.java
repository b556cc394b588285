package io.quorumwatch.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.testing.Pods;
import io.quorumwatch.testing.Records;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodObjectTest {

    private static final ObjectNode RUNNING = Pods.running("etcd-0", "10.0.0.5");

    private static Pod status(String pointer, String value) {
        return new PodObject(Pods.with(RUNNING, pointer, value), "client").status();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {state: {running: {}}}                                                            | RUNNING  | ''
            {state: {waiting: {reason: ContainerCreating}}}                                   | STARTING | ''
            {state: {waiting: {reason: ImagePullBackOff, message: no such tag}}}              | PENDING  | 'ImagePullBackOff: no such tag'
            {state: {terminated: {exitCode: 1}}}                                              | EXITED   | exit code 1
            {state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 2}}} | EXITED | exit code 2, CrashLoopBackOff
            """)
    void theStateIsThatOfTheContainerWithThePort(String container, Pod.State state, String detail) {
        assertThat(status(
                        "/status/containerStatuses",
                        "[{name: sidecar, state: {running: {}}}, {name: etcd, " + container.substring(1) + "]"))
                .isEqualTo(Records.pod("storage", "uid-etcd-0", "10.0.0.5", state, detail, null));
    }

    @Test
    void anOomKillIsKnownUntilTheNextExit() {
        String oom = "{terminated: {reason: OOMKilled, exitCode: 137, finishedAt: '2026-01-02T03:04:05Z'}}";
        String statuses = "[{name: etcd, state: %s, lastState: " + oom + "}]";

        assertThat(status("/status/containerStatuses", statuses.formatted("{running: {}}"))
                        .oomKilledAt())
                .isEqualTo(Instant.parse("2026-01-02T03:04:05Z"));
        assertThat(status("/status/containerStatuses", statuses.formatted("{terminated: {exitCode: 1}}"))
                        .oomKilledAt())
                .isNull();
    }

    @Test
    void anUnschedulablePodIsAbsentAndItsMessageStaysOneLine() {
        Pod pod = status(
                "/status",
                "{phase: Pending, conditions: [{reason: Unschedulable, message: \"0/3 nodes\\n\\e[2Jare available\"}]}");

        assertThat(pod.isAbsent()).isTrue();
        assertThat(pod.state()).isEqualTo(Pod.State.PENDING);
        assertThat(pod.detail()).isEqualTo("Unschedulable: 0/3 nodes [2Jare available");
    }

    @Test
    void theAddressOfAnEvictedPodIsNotUsed() {
        assertThat(status("/status", "{phase: Failed, reason: Evicted, message: low on memory, podIP: 10.0.0.5}"))
                .isEqualTo(Records.pod("storage", "uid-etcd-0", null, Pod.State.EVICTED, "low on memory", null));
    }

    @Test
    void anAddressThatIsNotAnIpAddressIsNotUsed() {
        assertThat(status("/status/podIP", "other.example").address()).isNull();
    }

    @Test
    void agentsAndJobsAreNoMembers() {
        assertThat(new PodObject(RUNNING, "client").mayBeMember()).isTrue();
        assertThat(new PodObject(
                                Pods.with(RUNNING, "/metadata/labels", "{app.kubernetes.io/name: quorumwatch}"),
                                "client")
                        .mayBeMember())
                .isFalse();
        assertThat(new PodObject(
                                Pods.with(RUNNING, "/metadata/ownerReferences", "[{kind: Job, controller: true}]"),
                                "client")
                        .mayBeMember())
                .isFalse();
    }
}
