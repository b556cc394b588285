package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.EtcdCluster;
import io.quorumwatch.testing.process.Eventually;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Runs the runbook's command sequences on real etcd when a step fails. {@link EtcdRemediesIT} takes them from incidents. */
class EtcdSequencesIT {

    private static final Runbook RUNBOOK =
            Runbook.of(Profiles.load().profile("etcd").catalogue());
    private static final Pattern COMMAND = Pattern.compile("`([^`]*)`");
    private static final String STOPPED = "the sequence stopped";

    @Test
    void defragmentingOnDisksThatAreTooSmallLeavesAMajorityServingReads() {
        try (EtcdCluster etcd = EtcdCluster.start(3, 16, member -> List.of("--quota-backend-bytes=5000000"))) {
            etcd.shell(0, "etcdctl put key kept");
            assertThat(etcd.shell(
                            0, "for n in $(seq 40); do head -c 300000 /dev/zero | etcdctl put k$n || break; done"))
                    .anyMatch(line -> line.contains("database space exceeded"));
            etcd.shell(0, command("database-full", "snapshot save"));
            etcd.shell(0, command("database-full", "compact"));
            // How much of the database is live data, which the copy needs room for, depends on how etcd batched the
            // writes.
            IntStream.range(0, 3).forEach(index -> etcd.limitFreeSpace(index, 256));

            assertThat(failing(etcd, command("database-full", "10m defrag")))
                    .filteredOn(line -> line.startsWith("Failed to defragment"))
                    .singleElement()
                    .asString()
                    .contains("no space left on device");

            String read = "etcdctl --command-timeout=1s get key || true";
            Eventually.passes(
                    "a majority serves reads",
                    Waiting.LIMIT,
                    () -> assertThat(IntStream.range(0, 3)
                                    .filter(index -> etcd.shell(index, read).contains("kept")))
                            .hasSizeGreaterThanOrEqualTo(2));
        }
    }

    @Test
    void aFailedFirstStepChangesNothing() {
        try (EtcdCluster etcd = EtcdCluster.start(3, member -> List.of("--strict-reconfig-check=false"))) {
            List<String> members = etcd.shell(0, "etcdctl member list");
            for (String key : List.of("data-corrupted", "revision-diverged")) {
                String replace = command(key, "member remove")
                        .replace("{detail.identity}", "1")
                        .replace("PEER_URL", "http://127.0.0.1:1");
                assertThat(failing(etcd, replace)).anyMatch(line -> line.contains("member not found"));
            }
            assertThat(etcd.shell(0, "etcdctl member list")).isEqualTo(members);

            String defragment = command("database-fragmented", "10m defrag");
            assertThat(etcd.shell(0, defragment))
                    .filteredOn(line -> line.startsWith("Finished defragmenting"))
                    .hasSize(3);
            etcd.stop(2);
            String unused = etcd.awaitLeader(Waiting.LIMIT);
            assertThat(failing(etcd, "export ETCDCTL_COMMAND_TIMEOUT=1s; " + defragment))
                    .anyMatch(line -> line.contains("deadline exceeded"))
                    .noneMatch(line -> line.contains("defragment"));
        }
    }

    private static List<String> failing(EtcdCluster etcd, String command) {
        List<String> output = etcd.shell(0, command + " || echo " + STOPPED);
        assertThat(output).contains(STOPPED);
        return output;
    }

    /** The remedy's first command that contains the text. */
    private static String command(String key, String text) {
        return RUNBOOK.remedies().get(key).stream()
                .flatMap(remedy -> COMMAND.matcher(remedy.template()).results())
                .map(match -> match.group(1))
                .filter(command -> command.contains(text))
                .findFirst()
                .orElseThrow();
    }
}
