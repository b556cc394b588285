package io.quorumwatch.internal.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateFileTest {

    @TempDir
    private Path path;

    private final List<Integer> merged = new ArrayList<>();

    /** Holds a number; a negative one stands for a newer format. */
    private StateFile<Integer> file(StateDirectory directory) {
        return directory.file(
                "n",
                content -> {
                    int number = Integer.parseInt(new String(content, StandardCharsets.UTF_8));
                    if (number < 0) {
                        throw new IOException("newer format");
                    }
                    return number;
                },
                merged::add);
    }

    private static StateFile.Content number(int number) {
        return () -> String.valueOf(number).getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void ignoresAWriteThatACrashInterrupted() throws IOException {
        Files.writeString(path.resolve("n"), "1");
        Files.writeString(path.resolve("n.new"), "unfinished");
        try (StateDirectory directory = new StateDirectory(path)) {
            StateFile<Integer> file = file(directory);
            assertThat(file.read()).contains(1);
            file.write(number(2));
            assertThat(file.read()).contains(2);
        }
    }

    @Test
    void aSecondAgentSavesItsLatestContentOnceTheFirstHasStopped() throws IOException {
        try (StateDirectory second = new StateDirectory(path)) {
            StateFile<Integer> file = file(second);
            try (StateDirectory first = new StateDirectory(path)) {
                file(first).save(number(1));
                file.saveEventually(number(2));
                file.saveEventually(number(3));
                second.retry();
                assertThat(second.saveError()).contains("another agent");
                assertThat(file.read()).contains(1);
            }
            second.retry();
            assertThat(second.saveError()).isNull();
            assertThat(file.read()).contains(3);
        }
    }

    @Test
    void aNewerFormatThatAppearsBeforeTheLockIsNotOverwritten() throws IOException {
        try (StateDirectory directory = new StateDirectory(path)) {
            StateFile<Integer> file = file(directory);
            assertThat(file.read()).isEmpty();
            Files.writeString(file.path(), "-1");

            assertThatIOException().isThrownBy(() -> file.write(number(1)));
            assertThat(file.path()).hasContent("-1");
        }
    }

    @Test
    void aDamagedFileIsNotReplacedUntilItsCopyExists() throws IOException {
        Path damaged = Files.writeString(path.resolve("n"), "x");
        Path obstacle = Files.createDirectory(path.resolve("n.new"));
        try (StateDirectory directory = new StateDirectory(path)) {
            StateFile<Integer> file = file(directory);
            assertThat(file.read()).isEmpty();
            file.saveEventually(number(1));
            assertThat(directory.damagedFiles()).containsExactly(damaged);

            Files.delete(obstacle);
            directory.retry();

            assertThat(file.read()).contains(1);
            assertThat(directory.damagedFiles())
                    .singleElement()
                    .satisfies(copy -> assertThat(copy).hasContent("x"));
        }
    }

    @Test
    void aLateWriteDoesNotLockAClosedDirectoryAgain() throws IOException {
        StateDirectory directory = new StateDirectory(path);
        directory.close();

        assertThatIOException().isThrownBy(() -> file(directory).write(number(1)));
        assertThat(path).isEmptyDirectory();
    }

    @Test
    void whatAnotherAgentWroteSinceTheReadIsMergedOnceBeforeTheFirstWrite() throws IOException {
        Files.writeString(path.resolve("n"), "1");
        try (StateDirectory directory = new StateDirectory(path)) {
            StateFile<Integer> file = file(directory);
            assertThat(file.read()).contains(1);
            Files.writeString(file.path(), "7");

            file.write(() -> number(merged.get(0) + 1).encode());
            assertThat(file.path()).hasContent("8");
            file.write(number(9));

            assertThat(merged).containsExactly(7);
        }
    }
}
