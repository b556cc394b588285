package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The JVM options that the launcher chooses, as seen by a stand-in for {@code java}. */
@Timeout(60)
class LauncherIT {

    private static final String JAVA = """
            #!/bin/sh
            for option; do
              case $option in
                -XX:DumpLoadedClassList=*) echo class >"${option#*=}" ;;
                -XX:SharedArchiveFile=*) [ "$1" != -Xshare:dump ] || { [ -z "$FAIL" ] && echo archive >"${option#*=}"; exit; } ;;
              esac
            done
            echo "$@"
            """;

    @TempDir
    private Path home;

    @BeforeEach
    void install() throws IOException {
        Path bin = Files.createDirectories(home.resolve("bin"));
        Files.copy(Path.of("src/dist/bin/quorumwatch"), bin.resolve("quorumwatch"));
        assertThat(Files.writeString(bin.resolve("java"), JAVA).toFile().setExecutable(true))
                .isTrue();
        Files.createFile(Files.createDirectories(home.resolve("lib")).resolve("quorumwatch.jar"));
        Files.writeString(home.resolve("small.yaml"), "# comment\n".repeat(1000) + "- 127.0.0.1:1\n".repeat(3));
        Files.writeString(home.resolve("large.yaml"), "- 127.0.0.1:1\n".repeat(1000));
    }

    @ParameterizedTest
    @CsvSource({
        "run small.yaml, '', '', true",
        "run --listen :0 --config=small.yaml, '', '', true",
        "run -c large.yaml, '', '', false",
        "run missing.yaml, '', '', false",
        "replay small.yaml, '', '', false",
        "run large.yaml, small, '', true",
        "run small.yaml, large, '', false",
        "run small.yaml, '', -XX:-UseParallelGC -XX:+UseG1GC, false"
    })
    void onlyASmallConfigurationGetsTheSmallOptions(String arguments, String size, String options, boolean small)
            throws Exception {
        String command = launch(arguments, Map.of("QUORUMWATCH_SIZE", size, "QUORUMWATCH_JAVA_OPTIONS", options));

        assertThat(command).endsWith(arguments);
        assertThat(command.contains("-XX:+UseSerialGC")).isEqualTo(small);
    }

    @Test
    void onlyASmallAgentCompilesEarly() throws Exception {
        String option = "-XX:CompileThresholdScaling";

        assertThat(launch("run", Map.of("QUORUMWATCH_SIZE", "small"))).contains(option);
        assertThat(launch("run", Map.of("QUORUMWATCH_SIZE", "large"))).doesNotContain(option);
        assertThat(launch("check", Map.of("QUORUMWATCH_SIZE", "small"))).doesNotContain(option);
    }

    @Test
    void aShortCommandUsesAnArchiveFromItsSecondRunUntilTheJarChanges() throws Exception {
        assertThat(launch("status", Map.of())).contains("DumpLoadedClassList");
        assertThat(launch("status", Map.of())).contains("SharedArchiveFile");
        assertThat(launch("status", Map.of())).contains("SharedArchiveFile");

        Files.writeString(home.resolve("lib/quorumwatch.jar"), "upgraded");
        assertThat(launch("status", Map.of())).doesNotContain("SharedArchiveFile");
    }

    @Test
    void aCommandRunsWithoutAnArchiveIfNoneCanBeMade() throws Exception {
        assertThat(launch("status", Map.of("QUORUMWATCH_CACHE", "none"))).doesNotContain("DumpLoadedClassList");
        assertThat(launch("status", Map.of("QUORUMWATCH_CACHE", "small.yaml/cache")))
                .doesNotContain("DumpLoadedClassList", "mkdir");

        assertThat(launch("status", Map.of())).contains("DumpLoadedClassList");
        assertThat(launch("status", Map.of("FAIL", "yes"))).doesNotContain("SharedArchiveFile");
        assertThat(launch("status", Map.of())).doesNotContain("SharedArchiveFile", "DumpLoadedClassList");
    }

    private String launch(String arguments, Map<String, String> variables) throws Exception {
        List<String> command = new ArrayList<>(List.of("sh", "bin/quorumwatch"));
        command.addAll(List.of(arguments.split(" ", -1)));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(home.toFile()).redirectErrorStream(true);
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().putAll(Map.of("JAVA_HOME", home.toString(), "HOME", home.toString()));
        builder.environment().putAll(variables);
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.strip();
    }
}
