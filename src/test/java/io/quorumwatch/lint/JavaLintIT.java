package io.quorumwatch.lint;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JavaLintIT {

    @Test
    void rejectsWarningsAndDiscardedFuturesInANewFile(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("Sample.java"), """
                package sample;
                class Sample {
                    boolean run(io.vertx.core.Vertx vertx, String left, String right) {
                        vertx.close();
                        vertx.close().onSuccess(done -> {});
                        vertx.close().onFailure(error -> {}).onSuccess(done -> {});
                        var unused = vertx.close();
                        return left == right;
                    }
                }
                """);
        List<String> command = List.of(
                Programs.java().toString(),
                "@src/lint/java.options",
                "-cp",
                System.getProperty("java.class.path"),
                JavaLint.class.getName(),
                directory.toString(),
                directory.toString());

        try (ChildProcess lint = ChildProcess.start("lint", Path.of("."), Map.of(), command)) {
            assertThat(lint.awaitEnd(Waiting.LIMIT.multipliedBy(3))).isEqualTo(1);
            assertThat(String.join("\n", lint.output()))
                    .contains(":4: warning: [DiscardedFuture]", ":5: warning: [DiscardedFuture]", "[ReferenceEquality]")
                    .doesNotContain(":6: warning", ":7: warning");
        }
    }
}
