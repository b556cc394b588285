package io.quorumwatch.internal.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.ChildProcess;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryLockTest {

    private static final String NAME = "test.lock";

    @TempDir
    private Path directory;

    @Test
    void whoeverIsRefusedInTheSameProcessLeavesTheLockToTheFirst() throws Exception {
        DirectoryLock first = DirectoryLock.take(directory, NAME);
        assertThatThrownBy(() -> DirectoryLock.take(directory, NAME))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("another agent");
        assertThat(anotherProcessCanTakeIt()).isFalse();

        first.close();
        assertThat(anotherProcessCanTakeIt()).isTrue();
    }

    @Test
    void itIsFreeAgainOnceItsOwnerHasClosedIt() throws Exception {
        DirectoryLock first = DirectoryLock.take(directory, NAME);
        first.close();
        DirectoryLock second = DirectoryLock.take(directory, NAME);
        first.close();
        assertThatThrownBy(() -> DirectoryLock.take(directory, NAME))
                .as("closing twice does not take it from the next")
                .isInstanceOf(IOException.class);
        second.close();
    }

    private boolean anotherProcessCanTakeIt() throws URISyntaxException {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classes = home(DirectoryLock.class) + File.pathSeparator + home(Taker.class);
        List<String> command = List.of(java, "-cp", classes, Taker.class.getName(), directory.toString());
        try (ChildProcess taker = ChildProcess.start("taker", directory, Map.of(), command)) {
            return taker.awaitEnd(Waiting.LIMIT) == 0;
        }
    }

    private static String home(Class<?> type) throws URISyntaxException {
        return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI())
                .toString();
    }

    /** Ends well when it gets the lock. */
    static final class Taker {

        private Taker() {}

        public static void main(String[] arguments) throws IOException {
            DirectoryLock.take(Path.of(arguments[0]), NAME).close();
        }
    }
}
