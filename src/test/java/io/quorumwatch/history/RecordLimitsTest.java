package io.quorumwatch.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.recovery.LastKnownMembers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordLimitsTest {

    private static final Instant START = Instant.parse("2026-05-01T12:00:00Z");

    @Test
    void aHistoryBeyondTheLimitLosesOnlyItsOldestPeriods(@TempDir Path directory) throws IOException {
        SampledCluster acme = new SampledCluster(START);
        for (int i = 1; i <= 40; i++) {
            acme.serves(20);
            acme.fails(10 + i);
        }
        acme.serves(5);
        acme.records.remember("acme", members(START));

        new RecordFile(StateDirectories.of(directory), acme.records, 2000).save();

        assertThat(directory.resolve("history/status.json").toFile().length()).isBetween(1000L, 2000L);
        ClusterRecords restored = new ClusterRecords();
        new RecordFile(StateDirectories.of(directory), restored).restore();
        assertThat(restored.members("acme")).isEqualTo(members(START));
        assertThat(restored.view("acme", acme.now).outages())
                .extracting(outage -> outage.uptime().down().toSeconds())
                .endsWith(48L, 49L, 50L)
                .doesNotContain(11L);
    }

    @Test
    void aLateRestoreKeepsTheNewerMembersAndAsksForRenamesAgain() {
        ClusterRecords records = new ClusterRecords();
        records.configure(Map.of("kv", Set.of("m0")), Map.of());
        records.remember("kv", members(START.plusSeconds(60)));

        records.restore(Map.of("kv", new ClusterRecord(Set.of("m0"), List.of(), members(START), null, List.of())));

        assertThat(records.members("kv")).isEqualTo(members(START.plusSeconds(60)));
        assertThat(records.awaitsConfiguration()).isTrue();
    }

    private static LastKnownMembers members(Instant at) {
        return new LastKnownMembers(at, 3, "m0", at, false, List.of(), List.of());
    }
}
