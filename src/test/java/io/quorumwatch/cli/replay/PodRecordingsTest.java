package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Real pods, recorded by the Kubernetes lab: reads exhaust the memory limit of etcd-1 twice, and its second restart is delayed. */
@Tag("simulation")
class PodRecordingsTest {

    private static final Path RECORDING = Path.of("src/test/resources/recordings/etcd/kubernetes-oom-killed");

    @Test
    void anOomKillIsTheOnlyCauseWhileThePodIsDownAndAfterItsReturn() {
        Replayed run = Replayed.of(RECORDING);

        assertThat(run.fired()).contains("member-down", "crash-loop");
        assertThat(run.incidents()).isNotEmpty().flatMap(Incident::causes).allSatisfy(cause -> {
            assertThat(cause.cause() + cause.subjects()).isEqualTo("pod-oom-killed[etcd-1]");
            assertThat(cause.supporting())
                    .singleElement()
                    .asString()
                    .startsWith("etcd-1: its container was OOM-killed at ");
            assertThat(cause.next()).contains("`kubectl describe pod -n storage etcd-1`");
        });
    }

    /** The same scrapes, with another state in place of the exit. */
    @ParameterizedTest
    @CsvSource({
        "PENDING, pod-pending, its pod cannot start, kubectl describe pod -n storage etcd-1",
        "EVICTED, pod-evicted, its pod was evicted, kubectl events -n storage --for pod/etcd-1",
        "DELETED, member-stopped, its pod was deleted, check the events of its StatefulSet",
        "EXITED, member-stopped, its container has exited, kubectl logs --previous -n storage etcd-1",
        "UNKNOWN, member-stopped, its port has refused connections, kubectl describe pod -n storage etcd-1"
    })
    void thePodsStateIsEvidence(String state, String key, String fact, String command, @TempDir Path copy)
            throws IOException {
        for (String file : List.of("pages.jsonl.gz", "quorumwatch.yaml", "recording.json")) {
            Files.copy(RECORDING.resolve(file), copy.resolve(file));
        }
        Files.writeString(
                copy.resolve(MemberChange.FILE),
                Files.readString(RECORDING.resolve(MemberChange.FILE))
                        .replace("EXITED", state)
                        .replaceAll("\"oom_killed_at\":\"[^\"]+\"", "\"oom_killed_at\":null"));

        RankedCause first = Replayed.of(copy).incidents().get(0).causes().get(0);

        assertThat(first.cause() + first.subjects()).isEqualTo(key + "[etcd-1]");
        assertThat(first.supporting().get(0)).startsWith("etcd-1: " + fact);
        assertThat(first.next()).contains(command);
    }

    @ParameterizedTest
    @CsvSource({"false, kubectl describe node second", "true, node second was deleted"})
    void aLostNodeIsTheOnlyCause(boolean deleted, String step, @TempDir Path copy) throws IOException {
        for (String file : List.of("pages.jsonl.gz", "quorumwatch.yaml", "recording.json")) {
            Files.copy(RECORDING.resolve(file), copy.resolve(file));
        }
        String lost = "\"lost_node\":{\"name\":\"second\",\"deleted\":" + deleted + "},\"state\":\"UNKNOWN\"";
        Files.writeString(
                copy.resolve(MemberChange.FILE),
                Files.readString(RECORDING.resolve(MemberChange.FILE)).replace("\"state\":\"EXITED\"", lost));

        assertThat(Replayed.of(copy).incidents().get(0).causes())
                .singleElement()
                .satisfies(cause -> {
                    assertThat(cause.cause() + cause.subjects()).isEqualTo("pod-node-lost[etcd-1]");
                    assertThat(cause.proven()).isTrue();
                    assertThat(cause.next()).contains(step).doesNotContain("ping");
                });
    }
}
