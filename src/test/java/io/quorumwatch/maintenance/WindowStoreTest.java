package io.quorumwatch.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.internal.time.ClockSteps;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WindowStoreTest {

    private static final Instant NOW = Instant.parse("2027-01-15T12:00:00Z");

    @TempDir
    private Path directory;

    private final ClockSteps steps = new ClockSteps();
    private Path file;
    private WindowStore store;

    @BeforeEach
    void addTwoWindows() {
        file = directory.resolve("maintenance.jsonl");
        store = restart();
        store.add(window("first"), NOW);
        store.add(window("second"), NOW);
    }

    @Test
    void anOutdatedCopyDoesNotRestoreAnEndedWindowAfterARestart() {
        WindowSet outdated = store.set();
        store.end("first", NOW);
        WindowStore restarted = restart();

        assertThat(restarted.merge(outdated, NOW)).isTrue();
        assertThat(restarted.set().windows().values()).containsExactly(window("second"));
        var unused = steps.observe(NOW, 0);
        unused = steps.observe(NOW.plus(Duration.ofDays(1)), Duration.ofDays(1).toNanos());
        assertThat(restarted.merge(outdated, NOW.plus(Duration.ofDays(1)))).isTrue();
        assertThat(restart().set()).isEqualTo(WindowSet.EMPTY);
    }

    @Test
    void aRepeatedIdKeepsItsWindowAndIsRefusedOnceThatHasEnded() {
        store.add(window("first", NOW.plusSeconds(90)), NOW.plusSeconds(30));
        assertThat(store.set().windows()).containsEntry("first", window("first"));

        store.end("first", NOW);
        assertThatThrownBy(() -> store.add(window("first"), NOW)).hasMessageContaining("has ended");
        assertThatThrownBy(() -> store.add(window("second", NOW.plusSeconds(120)), NOW.plusSeconds(60)))
                .hasMessageContaining("has ended");
    }

    @Test
    void aRepeatedIdNeedsNoWrite() throws IOException {
        WindowSet before = store.set();
        Files.writeString(file, "{\"format_version\":2}");

        store.add(window("first"), NOW);

        assertThat(store.set()).isEqualTo(before);
    }

    @Test
    void keepsADamagedFileAndReportsItUntilItIsDeleted() throws IOException {
        String damaged = Files.readString(file).replaceFirst("\"kv\"", "");
        Files.writeString(file, damaged);

        assertThat(restart().set().windows()).containsOnlyKeys("second");
        Path backup = new WindowFile(StateDirectories.of(directory), "maintenance")
                .backups()
                .get(0);
        assertThat(Files.readString(backup)).isEqualTo(damaged);
        assertThat(restart().problems()).singleElement().asString().contains(backup.toString());
        Files.delete(backup);
        assertThat(restart().problems()).isEmpty();
    }

    @Test
    void detectsEveryTruncation() throws IOException {
        Buffer content = WindowCodec.encode(store.set());
        for (int length = 0; length < content.length() - 1; length++) {
            assertThat(WindowCodec.decode(content.getBuffer(0, length)).damaged())
                    .isTrue();
        }
    }

    @Test
    void leavesTheFileOfANewerReleaseUnchanged() throws IOException {
        Files.writeString(file, "{\"format_version\":2}");

        assertThat(restart().problems()).singleElement().asString().contains("newer release");
        assertThatThrownBy(() -> restart().add(window("third"), NOW)).hasMessageContaining("not added");
        assertThat(file).hasContent("{\"format_version\":2}");
    }

    @Test
    void aFailingDiskPreventsAddingButNotEnding() throws IOException {
        Path obstacle = Files.createDirectory(directory.resolve("maintenance.jsonl.new"));

        assertThatThrownBy(() -> store.add(window("third"), NOW)).hasMessageContaining("not added");
        assertThatThrownBy(() -> store.end("first", NOW)).hasMessageContaining("a restart could restore it");
        assertThat(store.set().windows()).containsOnlyKeys("second");
        Files.delete(obstacle);
        assertThat(store.merge(WindowSet.EMPTY, NOW)).isTrue();
        assertThat(restart().set().windows()).containsOnlyKeys("second");
    }

    @Test
    void addingNeedsADirectoryAndRoom() {
        assertThatThrownBy(() -> new WindowStore(null, "maintenance", steps).add(window("third"), NOW))
                .hasMessageContaining("cannot persist");
        Map<String, Window> many = IntStream.range(2, WindowStore.MAX_WINDOWS)
                .mapToObj(String::valueOf)
                .collect(Collectors.toMap(id -> id, WindowStoreTest::window));
        assertThat(store.merge(new WindowSet(many, Map.of()), NOW)).isTrue();
        assertThatThrownBy(() -> store.add(window("third"), NOW)).hasMessageContaining("too many");
    }

    @Test
    void dropsOnlyTheOldestEntriesToMakeRoom() {
        Map<String, Window> many = IntStream.range(2, WindowStore.MAX_WINDOWS)
                .mapToObj(i -> window(String.valueOf(i), NOW.plusSeconds(60L * i)))
                .collect(Collectors.toMap(Window::id, window -> window));
        assertThat(store.merge(new WindowSet(many, Map.of()), NOW)).isTrue();
        Instant ahead = NOW.plus(Duration.ofDays(1));

        assertThat(store.merge(WindowSet.EMPTY, ahead)).isTrue();
        store.add(window("third", ahead.plusSeconds(60)), ahead);

        assertThat(restart().set().windows())
                .containsKeys("third")
                .containsAllEntriesOf(many)
                .doesNotContainKeys("first", "second");
    }

    @Test
    void tombstonesMakeRoomToo() {
        Map<String, Instant> ended = IntStream.range(2, WindowStore.MAX_ENTRIES)
                .boxed()
                .collect(Collectors.toMap(String::valueOf, i -> NOW.minus(Duration.ofDays(1))));
        assertThat(store.merge(new WindowSet(Map.of(), ended), NOW)).isTrue();

        store.add(window("third"), NOW);

        assertThat(store.set().windows()).containsOnlyKeys("first", "second", "third");
    }

    private WindowStore restart() {
        WindowStore restarted = new WindowStore(StateDirectories.of(directory), "maintenance", steps);
        var unused = restarted.merge(WindowSet.EMPTY, NOW);
        return restarted;
    }

    private static Window window(String id) {
        return window(id, NOW.plusSeconds(60));
    }

    private static Window window(String id, Instant until) {
        return new Window(
                id, new Maintenance(Set.of("kv"), Set.of("m1"), NOW, until, false, "größere \"Platte\" 🔧"), null);
    }
}
