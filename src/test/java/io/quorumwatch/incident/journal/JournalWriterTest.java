package io.quorumwatch.incident.journal;

import static io.quorumwatch.incident.journal.Memories.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.internal.disk.StateDirectory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalWriterTest {

    private static final int FILE_BYTES = 64 * 1024;

    /** Enough to fill a file. */
    private static final ClusterMemory LARGE =
            new ClusterMemory("lab", Set.of("x".repeat(FILE_BYTES)), START, null, List.of(Memories.down("lab")));

    @TempDir
    private Path directory;

    private JournalWriter start(Instant now) throws IOException {
        return new JournalWriter(StateDirectories.of(directory), "watcher-1", true, FILE_BYTES, now);
    }

    /** An agent that finds a member down and then ends. */
    private void aMemberGoesDown() throws IOException {
        try (JournalWriter writer = start(START)) {
            writer.write(List.of(Memories.incident("acme")), List.of(Memories.memory("acme")), START);
        }
    }

    private Remembered afterARestart(Instant now) throws IOException {
        try (JournalWriter writer = start(now)) {
            return writer.remembered();
        }
    }

    private Path file(int number) {
        return JournalFile.in(directory, number).path();
    }

    @Test
    void whatStoodAndItsIncidentAreThereAfterARestart() throws Exception {
        aMemberGoesDown();
        Remembered remembered = afterARestart(START.plusSeconds(60));
        assertThat(remembered.clusters()).singleElement().satisfies(memory -> {
            assertThat(memory.open()).isEqualTo(Memories.incident("acme"));
            assertThat(memory.standing()).containsExactly(Memories.down("acme"));
            assertThat(memory.addresses()).containsExactly("10.0.0.2:2379");
        });
        assertThat(JournalVerifier.verify(directory).damage()).isNull();
    }

    @Test
    void whatIsOverIsRememberedAsOver() throws Exception {
        aMemberGoesDown();
        Instant later = START.plusSeconds(60);
        try (JournalWriter writer = start(later)) {
            Incident resolved = Memories.incident("acme").closed(later);
            writer.write(List.of(resolved), List.of(Memories.memory("acme").emptied()), later);
        }
        Remembered remembered = afterARestart(later);
        assertThat(remembered.clusters()).isEmpty();
        assertThat(remembered.resolved())
                .singleElement()
                .satisfies(incident -> assertThat(incident.resolvedAt()).isEqualTo(later));
    }

    @Test
    void whoHasNotBeenToldAnEndIsRememberedAsLongAsTheIncidentIs() throws Exception {
        aMemberGoesDown();
        String id = Memories.incident("acme").id();
        Instant later = START.plusSeconds(60);
        // Only released versions write this record.
        String untold = JournalRecord.of(
                new Untold(Map.of("hook", Set.of(id, "forgotten"), "other", Set.of("forgotten"))), later);
        String hash = JournalFile.in(directory, 1).read(null, record -> {}).hash();
        assertThat(Files.writeString(file(1), JournalLine.after(hash, untold).text() + "\n", StandardOpenOption.APPEND))
                .exists();
        try (JournalWriter writer = start(later)) {
            writer.write(List.of(Memories.incident("acme").closed(later)), List.of(), later);
        }
        Untold hookOnly = new Untold(Map.of("hook", Set.of(id)));
        assertThat(afterARestart(later).untold()).isEqualTo(hookOnly);
        Instant muchLater = later.plus(Duration.ofDays(3));
        assertThat(afterARestart(muchLater).untold()).isEqualTo(hookOnly);
        assertThat(file(2)).as("also by the next file").exists();
        assertThat(afterARestart(muchLater).untold()).isEqualTo(hookOnly);
    }

    @Test
    void aJournalThatDoesNotSayWhoWasToldLeavesNothingToTell() throws Exception {
        aMemberGoesDown();
        assertThat(afterARestart(START.plus(Duration.ofHours(2)))).satisfies(remembered -> {
            assertThat(remembered.open()).hasSize(1);
            assertThat(remembered.untold()).isEqualTo(Untold.NOTHING);
        });
    }

    @Test
    void anAgentThatWasThereToTheEndSaysSoAlsoWhereNothingHappened() throws Exception {
        aMemberGoesDown();
        Instant last = START.plusSeconds(600);
        try (JournalWriter writer = start(START.plusSeconds(1))) {
            writer.write(List.of(), List.of(), last);
        }
        assertThat(afterARestart(last.plusSeconds(60)).until()).isEqualTo(last);
    }

    @Test
    void anIncidentStaysOpenHoweverLongTheAgentWasDown() throws Exception {
        aMemberGoesDown();
        Remembered remembered = afterARestart(START.plus(Duration.ofDays(3)));
        assertThat(remembered.resolved()).isEmpty();
        assertThat(remembered.clusters()).singleElement().satisfies(memory -> {
            assertThat(memory.open()).isEqualTo(Memories.incident("acme"));
            assertThat(memory.standing()).containsExactly(Memories.down("acme"));
        });
    }

    @Test
    void aRenamedIncidentLeavesItsOldName() throws Exception {
        aMemberGoesDown();
        try (JournalWriter writer = start(START)) {
            ClusterMemory old = Memories.memory("acme");
            writer.write(
                    List.of(Memories.incident("acme").renamed("kv")), List.of(old.emptied(), old.renamed("kv")), START);
        }
        assertThat(afterARestart(START).clusters()).singleElement().satisfies(memory -> {
            assertThat(memory.watched()).isEqualTo("kv");
            assertThat(memory.open()).isEqualTo(Memories.incident("acme").renamed("kv"));
        });
    }

    @Test
    void aLineThatWasNotFinishedIsCutOffAndTheNextStandsInItsPlace() throws Exception {
        aMemberGoesDown();
        Files.writeString(file(1), "{\"hash\":\"12", StandardOpenOption.APPEND);
        assertThat(JournalVerifier.verify(directory).isCutOff()).isTrue();

        assertThat(afterARestart(START).clusters()).hasSize(1);
        assertThat(JournalVerifier.verify(directory)).satisfies(result -> {
            assertThat(result.isCutOff()).isFalse();
            assertThat(result.damage()).isNull();
        });
    }

    @Test
    void aChangedRecordIsFoundAndANewFileBeginsBehindIt() throws Exception {
        aMemberGoesDown();
        String whole = Files.readString(file(1));
        String changed = whole.replace("\"failed_scrapes\":3", "\"failed_scrapes\":4");
        assertThat(changed).isNotEqualTo(whole);
        Files.writeString(file(1), changed);

        assertThat(afterARestart(START).clusters())
                .as("what was written before it")
                .singleElement()
                .satisfies(memory -> assertThat(memory.standing()).isEmpty());
        JournalVerifier.Damage damage = JournalVerifier.verify(directory).damage();
        assertThat(damage).isNotNull();
        assertThat(damage.file()).isEqualTo(file(1));
        assertThat(damage.line()).isEqualTo(4);
        assertThat(Files.readString(file(1))).as("it stays as it is").isEqualTo(changed);
        assertThat(file(2)).exists();
    }

    @Test
    void aRecordThatWasTakenOutIsFound() throws Exception {
        aMemberGoesDown();
        List<String> lines = Files.readAllLines(file(1));
        Files.write(file(1), List.of(lines.get(0), lines.get(2), lines.get(3)));
        JournalVerifier.Damage damage = JournalVerifier.verify(directory).damage();
        assertThat(damage).isNotNull();
        assertThat(damage.line()).isEqualTo(2);
    }

    @Test
    void bytesThatAreNoJournalCostNothingButThemselves() throws Exception {
        Files.write(file(1), new byte[100_000]);
        assertThat(afterARestart(START)).isEqualTo(new Remembered(Instant.MIN, List.of(), List.of(), Untold.NOTHING));
        assertThat(JournalVerifier.verify(directory).damage()).isNotNull();
        assertThat(file(2)).exists();
    }

    @Test
    void aFullFileGetsASuccessorThatIsEnoughForAStartAndTheOldestGo() throws Exception {
        try (JournalWriter writer = start(START)) {
            writer.write(List.of(Memories.incident("acme")), List.of(Memories.memory("acme")), START);
            for (int times = 0; times < JournalWriter.MOST_FILES + 3; times++) {
                writer.write(List.of(), List.of(LARGE), START);
                writer.write(
                        List.of(), List.of(new ClusterMemory("lab", LARGE.addresses(), START, null, List.of())), START);
            }
        }
        assertThat(JournalFile.all(directory)).hasSize(JournalWriter.MOST_FILES);
        assertThat(JournalVerifier.verify(directory).damage())
                .as("one hangs together with the other")
                .isNull();
        assertThat(afterARestart(START).clusters())
                .extracting(ClusterMemory::watched)
                .containsExactly("acme");
    }

    @Test
    void twoAgentsDoNotWriteOneJournal() throws Exception {
        try (JournalWriter first = start(START)) {
            assertThat(first.remembered().clusters()).isEmpty();
            assertThatThrownBy(() ->
                            new JournalWriter(new StateDirectory(directory), "watcher-2", true, FILE_BYTES, START))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("another agent");
        }
        assertThat(afterARestart(START).clusters()).isEmpty();
    }

    @Test
    void whoeverDeletesAllOfItGetsItBack() throws Exception {
        try (JournalWriter writer = start(START)) {
            writer.write(List.of(Memories.incident("acme")), List.of(Memories.memory("acme")), START);
            for (JournalFile file : JournalFile.all(directory)) {
                Files.delete(file.path());
            }
            writer.write(List.of(), List.of(), START.plusSeconds(5));
        }
        assertThat(afterARestart(START.plusSeconds(6)).clusters()).hasSize(1);
    }

    @Test
    void aRecordOfAnotherVersionIsLeftOut() throws Exception {
        aMemberGoesDown();
        List<String> lines = Files.readAllLines(file(1));
        JournalLine last = JournalLine.parse(lines.get(lines.size() - 1));
        assertThat(last).isNotNull();
        JournalLine unknown =
                JournalLine.after(last.hash(), "{\"kind\":\"weather\",\"at\":\"2026-12-19T03:00:09.000Z\"}");
        JournalLine odd = JournalLine.after(unknown.hash(), "{\"kind\":\"incident\",\"at\":7}");
        Files.write(
                file(1),
                (unknown.text() + "\n" + odd.text() + "\n").getBytes(StandardCharsets.UTF_8),
                StandardOpenOption.APPEND);
        assertThat(afterARestart(START).clusters()).hasSize(1);
    }

    @Test
    void aFileThatCannotBeDeletedDoesNoHarmToTheOthers() throws Exception {
        Path stays = file(1).resolve("not empty");
        try (JournalWriter writer = start(START)) {
            writer.write(List.of(), List.of(LARGE), START);
            writer.write(List.of(), List.of(LARGE.emptied()), START);
            Files.delete(file(1));
            assertThat(Files.createDirectories(stays)).isDirectory();
            for (int times = 0; times < JournalWriter.MOST_FILES + 3; times++) {
                writer.write(List.of(), List.of(LARGE), START);
                writer.write(List.of(), List.of(LARGE.emptied()), START);
            }
            writer.write(List.of(Memories.incident("acme")), List.of(Memories.memory("acme")), START);
        }
        assertThat(JournalFile.all(directory)).hasSize(JournalWriter.MOST_FILES + 1);
        Files.delete(stays);
        Files.delete(file(1));
        assertThat(JournalVerifier.verify(directory).damage()).isNull();
        assertThat(afterARestart(START).clusters())
                .extracting(ClusterMemory::watched)
                .containsExactly("acme");
    }

    @Test
    void whatStandsIsNotCopiedByEachWriteHoweverMuchItIs() throws Exception {
        try (JournalWriter writer = start(START)) {
            writer.write(List.of(), List.of(LARGE), START);
            for (int times = 0; times < 5; times++) {
                writer.write(List.of(Memories.incident("acme")), List.of(), START);
            }
            assertThat(JournalFile.all(directory)).hasSize(2);
            writer.write(List.of(), List.of(LARGE), START);
            writer.write(List.of(), List.of(LARGE), START);
        }
        assertThat(JournalFile.all(directory)).as("it still ends").hasSize(3);
    }
}
