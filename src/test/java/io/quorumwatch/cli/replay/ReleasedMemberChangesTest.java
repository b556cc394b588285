package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.testing.Records;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReleasedMemberChangesTest {

    /** The file has one member, first without a pod and then once in each state of a pod. */
    @Test
    void readsTheFileOfTheRelease() throws IOException {
        Instant start = Instant.parse("2026-12-26T21:30:00Z");

        List<MemberChange> changes = MemberChange.read(Path.of("src/test/resources/released/826ebd22"));

        assertThat(changes.get(0).at()).isEqualTo(start);
        List<MemberConfig> members =
                changes.stream().flatMap(change -> change.members().stream()).toList();
        assertThat(members)
                .extracting(member -> member.name() + " " + member.role() + " " + member.displayUrl())
                .containsOnly("etcd-0 member http://etcd-0.etcd.storage.svc:2379/metrics");
        assertThat(members)
                .extracting(member ->
                        member.pod() == null ? "none" : member.pod().state().name())
                .containsExactly("none", "RUNNING", "STARTING", "PENDING", "EXITED", "EVICTED", "DELETED", "UNKNOWN");
        assertThat(members)
                .extracting(MemberConfig::pod)
                .contains(Records.pod("storage", "uid", "10.0.0.1", Pod.State.EXITED, "exit code 137", start));
    }
}
