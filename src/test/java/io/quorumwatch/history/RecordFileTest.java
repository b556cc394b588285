package io.quorumwatch.history;

import static io.quorumwatch.history.SampledCluster.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.quorumwatch.catalogue.DroppedVoter;
import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.recovery.LastKnownMembers;
import io.quorumwatch.recovery.LastKnownMembers.Entry;
import io.quorumwatch.recovery.LastKnownMembers.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordFileTest {

    private final ClusterRecords restored = new ClusterRecords();

    @TempDir
    Path directory;

    @Test
    void theLastKnownMembersOutlastARestartAndARename() throws IOException {
        Instant at = Instant.parse("2026-05-01T12:00:00Z");
        LastKnownMembers members = new LastKnownMembers(
                at,
                2,
                null,
                at,
                true,
                List.of(
                        new Entry(
                                "m0",
                                Role.VOTER,
                                "a0",
                                "node-0",
                                "id",
                                "m0:8300",
                                "http://m0",
                                "c1",
                                7L,
                                at,
                                "http://old"),
                        new Entry("m1", Role.NONE, null, null, null, null, null, null, null, null, null)),
                List.of("m3"));
        ClusterRecords before = new ClusterRecords();
        before.remember("kv", members);
        new RecordFile(StateDirectories.of(directory), before).saveChanges();

        ClusterRecords after = new ClusterRecords();
        new RecordFile(StateDirectories.of(directory), after).restore();
        after.configure(Map.of("store", Set.of("m0")), Map.of("kv", "store"));

        assertThat(after.members("store")).isEqualTo(members);
    }

    @Test
    void droppedVotersOutlastARestartAndARenameButNotAMoveToOtherServers() throws IOException {
        List<DroppedVoter> dropped =
                List.of(new DroppedVoter("m1", "a1", "http://m1:2380"), new DroppedVoter("m2", "", ""));
        ClusterRecords before = new ClusterRecords();
        before.configure(Map.of("kv", Set.of("m0")), Map.of());
        before.rememberDropped("kv", dropped);
        new RecordFile(StateDirectories.of(directory), before).saveChanges();

        new RecordFile(StateDirectories.of(directory), restored).restore();
        restored.configure(Map.of("store", Set.of("m0")), Map.of("kv", "store"));

        assertThat(restored.droppedVoters("store", Set.of("m0"))).isEqualTo(dropped);
        assertThat(restored.droppedVoters("store", Set.of("other"))).isEmpty();
    }

    @Test
    void aCrashKeepsEveryChange() throws IOException {
        SampledCluster acme = new SampledCluster(START);
        RecordFile file = new RecordFile(StateDirectories.of(directory), acme.records);
        acme.serves(10);
        acme.fails(26);
        acme.serves(1);
        file.saveChanges();
        acme.serves(10);
        file.saveChanges();

        restore();

        RecordView.Uptime uptime = restored.view("acme", acme.now).uptime(START, acme.now);
        assertThat(uptime.down()).hasSeconds(26);
        assertThat(uptime.unseen()).as("growth alone is not saved at once").hasSeconds(10);
    }

    @Test
    void aLargeFileIsSavedLessOften() throws IOException {
        SampledCluster acme = new SampledCluster(START);
        RecordFile file = new RecordFile(StateDirectories.of(directory), acme.records);
        acme.records.add("large", new Observation("x".repeat(500_000), 1, List.of(), List.of()));
        file.saveChanges();
        acme.fails(26);

        file.saveChanges();
        assertThat(directory.resolve("history/status.json")).content().doesNotContain("DOWN");
        file.saveChanges();
        assertThat(directory.resolve("history/status.json")).content().contains("DOWN");
    }

    @Test
    void opensAFileWithoutAvailability() throws IOException {
        store("{\"format_version\":1,\"newest_interval\":%s,\"clusters\":{\"acme\":%s}}"
                .formatted(START.getEpochSecond() / 900, Collections.nCopies(288, 1)));

        restore();
        restore();

        RecordView record = restored.view("acme", START.plusSeconds(60));
        StatusStrip day = StatusStrip.ofDay(record);
        assertThat(day.ready()).hasSeconds(96).isEqualTo(day.affected()).isEqualTo(day.notReady());
        assertThat(record.periods()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{\"clusters\":",
                "[]",
                "{\"newest_interval\":1,\"clusters\":{\"acme\":[1]}}",
                "{\"format_version\":2}",
                "{\"format_version\":2,\"records\":{\"acme\":null}}",
                "{\"format_version\":2,\"records\":{\"acme\":{\"addresses\":[],\"observations\":[{}]}}}"
            })
    void movesADamagedFileAside(String content) throws IOException {
        Path file = store(content);

        restore();

        assertThat(StateDirectories.of(directory).damagedFiles())
                .singleElement()
                .satisfies(copy -> assertThat(copy).isNotEqualTo(file).hasContent(content));
    }

    @Test
    void leavesTheFileOfANewerReleaseUnchanged() throws IOException {
        Path file = store("{\"format_version\":3}");

        assertThatThrownBy(this::restore).isInstanceOf(IOException.class);
        assertThat(file).hasContent("{\"format_version\":3}");
    }

    private void restore() throws IOException {
        new RecordFile(StateDirectories.of(directory), restored).restore();
    }

    @CanIgnoreReturnValue
    private Path store(String content) throws IOException {
        return Files.writeString(
                Files.createDirectory(directory.resolve("history")).resolve("status.json"), content);
    }
}
