package io.quorumwatch.lint;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.ChildProcess;
import io.quorumwatch.testing.process.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JavaLintIT {

    private static final String EXCLUDED = "src/main/java/io/quorumwatch/Old.java";

    @TempDir
    private Path project;

    @Test
    void rejectsWarningsAndDiscardedFuturesOnlyInANewFile() throws IOException {
        write("src/test/Sample.java", """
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
        write(EXCLUDED, "package io.quorumwatch; class Old { void run(io.vertx.core.Vertx vertx) { vertx.close(); } }");

        assertThat(failures())
                .contains(":4: warning: [DiscardedFuture]", ":5: warning: [DiscardedFuture]", "[ReferenceEquality]")
                .doesNotContain(":6: warning", ":7: warning", "Old.java");
    }

    @Test
    void rejectsErrorsInAnExcludedFileAndChecksNullnessOnlyInMainSources() throws IOException {
        String source = """
                package io.quorumwatch;
                class %s {
                    String name() { return null; }
                    void run() { name(); }
                    long fromAClassFile() { return io.quorumwatch.config.DurationText.parse("").toMillis(); }
                }
                """;
        write(EXCLUDED, source.formatted("Old"));
        write("src/test/Sample.java", source.formatted("Sample"));

        assertThat(failures())
                .contains(
                        "Old.java:3: error: [NullAway]",
                        "Old.java:4: error: [CheckReturnValue]",
                        "Old.java:5: error: [NullAway]",
                        "Sample.java:4: error: [CheckReturnValue]")
                .doesNotContain("Sample.java:3");
    }

    @Test
    void checksOnlyTheNamedFiles() throws IOException {
        write("src/main/Other.java", "not Java");
        write("src/test/Named.java", "not Java");

        assertThat(failures("src/test/Named.java")).contains("Named.java:1").doesNotContain("Other.java");
    }

    private String failures(String... selected) throws IOException {
        write("src/lint/exclusions.txt", EXCLUDED);
        List<String> command = new ArrayList<>(List.of(
                Programs.java().toString(),
                "@src/lint/java.options",
                "-cp",
                System.getProperty("java.class.path"),
                JavaLint.class.getName(),
                project.toString(),
                project.toString()));
        command.addAll(List.of(selected));

        try (ChildProcess lint = ChildProcess.start("lint", Path.of("."), Map.of(), command)) {
            assertThat(lint.awaitEnd(Waiting.LIMIT.multipliedBy(3))).isEqualTo(1);
            return String.join("\n", lint.output());
        }
    }

    private void write(String name, String text) throws IOException {
        Path file = project.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }
}
