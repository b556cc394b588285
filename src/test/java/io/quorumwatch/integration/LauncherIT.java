package io.quorumwatch.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.Quorumwatch;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The JVM options that the launcher chooses, as seen by a stand-in for {@code java}. */
@Timeout(60)
@Tag("packages")
class LauncherIT {

    private static final String JAVA = """
            #!/bin/sh
            for option; do
              case $option in
                -XX:+PrintFlagsFinal) echo " size_t MaxHeapSize = $((${LIMIT_MB:-1024} << 20)) UsePSAdaptiveSurvivorSizePolicy" ;;
                -Xshare:dump) while [ -e "$HOME/hold" ]; do sleep 1; done ;;
                -XX:DumpLoadedClassList=*) echo "${LOADED:-FaultWarmUp}" >"${option#*=}" ;;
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
        Files.copy(Path.of("scripts/java.options"), home.resolve("lib/java.options"));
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
    void aClassPathFollowsTheJar() throws Exception {
        assertThat(launch("check", Map.of("QUORUMWATCH_CLASSPATH", "mine:lib/*")))
                .endsWith("/lib/quorumwatch.jar:mine:lib/* " + Quorumwatch.class.getName() + " check")
                .doesNotContain("-jar");
    }

    @Test
    void theDefaultFileCountsUnlessAnotherIsGiven() throws Exception {
        Files.copy(home.resolve("small.yaml"), home.resolve("quorumwatch.yaml"));

        assertThat(launch("run", Map.of())).contains("-XX:+UseSerialGC");
        assertThat(launch("run large.yaml", Map.of())).doesNotContain("-XX:+UseSerialGC");
    }

    @ParameterizedTest
    @CsvSource({
        "12000, 0, 14000, -Xms3375m -XX:MaxNewSize=1687m -XX:NewSize=1687m",
        "6000, 0, 14000, -Xms1687m -XX:MaxNewSize=843m -XX:NewSize=843m",
        "0, 2000, 14000, -Xms1687m -XX:MaxNewSize=843m -XX:NewSize=843m",
        "1000, 0, 14000, -Xms281m -XX:MaxNewSize=640m -XX:NewSize=140m",
        "6000, 0, 1200, -Xms600m -XX:NewSize=300m",
        "6000, 0, 300, -Xms150m",
        "100, 0, 14000, -XX:MaxNewSize=640m"
    })
    void theHeapFollowsTheMembersWithinItsLimit(int listed, int discovering, int limitMegabytes, String expected)
            throws Exception {
        String line = "%-79s\n";
        Files.writeString(
                home.resolve("fleet.yaml"),
                line.formatted("- member").repeat(listed)
                        + line.formatted("- discover:").repeat(discovering));

        List<String> options = List.of(launch("run fleet.yaml", Map.of("LIMIT_MB", "" + limitMegabytes))
                .split(" ", -1));

        assertThat(options)
                .filteredOn(option -> option.matches("-Xms.*|.*NewSize=.*"))
                .containsExactly(expected.split(" ", -1));
        List<String> jvm = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@scripts/java.options",
                "-Xmx" + limitMegabytes + "m"));
        options.stream().filter(option -> option.startsWith("-X")).forEach(jvm::add);
        jvm.add("-version");
        assertThat(output(new ProcessBuilder(jvm))).doesNotContainIgnoringCase("warning");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-Xmx2g", "-XX:MaxRAMPercentage=40", "-XX:SurvivorRatio=8", "-XX:+UseG1GC"})
    void theUsersOwnHeapOptionsReplaceTheLaunchers(String option) throws Exception {
        assertThat(launch("run large.yaml", Map.of("LIMIT_MB", "14000", "QUORUMWATCH_JAVA_OPTIONS", option)))
                .contains(option)
                .doesNotContain("NewSize")
                .doesNotContainPattern("-Xms(?!32m)");
    }

    /** The real JVM prints its settings, and ends at {@code -version}. Java 17 still needs a valid jar. */
    @ParameterizedTest
    @CsvSource({
        "-XX:+UseG1GC, UseG1GC += true",
        "-XX:+UseSerialGC, UseSerialGC += true",
        "-XX:+UseParallelGC, UseParallelGC += true",
        "-XX:-UseGCOverheadLimit, Use(Serial|Parallel)GC += true",
        "-XX:MaxRAMPercentage=40, MaxRAMPercentage += 40",
        "-Xmx128m, MaxHeapSize += 134217728",
        "-Xms64m, InitialHeapSize += 67108864",
        "-Xmn64m, MaxNewSize += 67108864"
    })
    void theJvmUsesTheUsersCollectorAndHeap(String option, String setting) throws Exception {
        new JarOutputStream(Files.newOutputStream(home.resolve("lib/quorumwatch.jar")), new Manifest()).close();
        for (String variable : List.of("QUORUMWATCH_JAVA_OPTIONS", "JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS")) {
            Map<String, String> variables =
                    new HashMap<>(Map.of("JAVA_HOME", System.getProperty("java.home"), variable, option));
            variables.merge("QUORUMWATCH_JAVA_OPTIONS", " -XX:+PrintFlagsFinal -version", String::concat);
            for (String file : List.of("small.yaml", "large.yaml")) {
                assertThat(launch("run " + file, variables))
                        .as("%s with %s", variable, file)
                        .containsPattern(setting)
                        .containsPattern("ExitOnOutOfMemoryError += true");
            }
        }
    }

    @Test
    void onlyASmallAgentCompilesEarly() throws Exception {
        String option = "-XX:CompileThresholdScaling";

        assertThat(launch("run", Map.of("QUORUMWATCH_SIZE", "small"))).contains(option);
        assertThat(launch("run", Map.of("QUORUMWATCH_SIZE", "large"))).doesNotContain(option);
        assertThat(launch("check", Map.of("QUORUMWATCH_SIZE", "small"))).doesNotContain(option);
    }

    @Test
    void aCheckDoesWithoutTheOptimizingCompilerButNotWithASmallHeap() throws Exception {
        assertThat(launch("check", Map.of())).contains("TieredStopAtLevel=1").doesNotContain("-Xmn8m");
    }

    @Test
    void aShortCommandUsesAnArchiveFromTheBackgroundUntilTheJarChanges() throws Exception {
        assertThat(launch("status", Map.of())).contains("DumpLoadedClassList");
        awaitArchiveAttempt();
        assertThat(launch("status", Map.of())).contains("SharedArchiveFile");

        Files.writeString(home.resolve("lib/quorumwatch.jar"), "upgraded");
        assertThat(launch("status", Map.of())).doesNotContain("SharedArchiveFile");
        awaitArchiveAttempt();
    }

    @Test
    void anAgentThatFailedToStartLeavesTheArchiveToTheNext() throws Exception {
        assertThat(launch("run", Map.of("LOADED", "ConfigLoader"))).contains("DumpLoadedClassList");
        awaitArchiveAttempt();
        assertThat(launch("run", Map.of())).contains("DumpLoadedClassList");
        awaitArchiveAttempt();
        assertThat(launch("run", Map.of())).contains("SharedArchiveFile");
    }

    @Test
    void noArchiveIsBuiltUnderATightMemoryLimit() throws Exception {
        assertThat(launch("run", Map.of("LIMIT_MB", "300"))).contains("DumpLoadedClassList");
        awaitArchiveAttempt();
        assertThat(launch("run", Map.of())).doesNotContain("SharedArchiveFile");
    }

    @Test
    void anArchiveBesideTheJarNeedsNoCache() throws Exception {
        Files.writeString(home.resolve("lib/classes.jsa"), "archive");

        assertThat(launch("run", Map.of("HOME", "/nonexistent"))).contains("lib/classes.jsa");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-XX:AOTCacheOutput=a.aot", "-XX:ArchiveClassesAtExit=a.jsa", "-Xshare:off"})
    void theUsersOwnArchiveOptionsStandAlone(String option) throws Exception {
        for (String variable : List.of("QUORUMWATCH_JAVA_OPTIONS", "JDK_JAVA_OPTIONS")) {
            assertThat(launch("run", Map.of(variable, option)))
                    .contains("-Xlog:cds*=off")
                    .doesNotContain("-Xshare:auto", "DumpLoadedClassList", "SharedArchiveFile");
        }
    }

    @Test
    void noCommandWaitsForTheArchiveOrBuildsItAgain() throws Exception {
        Path hold = Files.createFile(home.resolve("hold"));

        assertThat(launch("explain", Map.of())).contains("DumpLoadedClassList");
        assertThat(launch("explain", Map.of())).doesNotContain("SharedArchiveFile", "DumpLoadedClassList");

        Files.delete(hold);
        awaitArchiveAttempt();
        assertThat(launch("explain", Map.of())).contains("SharedArchiveFile");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 9, 200})
    void theBackgroundBuildDoesNotKeepTheCallersLock(int descriptor) throws Exception {
        Path hold = Files.createFile(home.resolve("hold"));
        String script = "exec %d>lock && flock %<d && sh bin/quorumwatch safe-to-restart".formatted(descriptor);

        try {
            assertThat(run(List.of("bash", "-c", script), Map.of())).endsWith("safe-to-restart");
            // The build cannot end while it is held, so a lock that it had kept would time out.
            String wait = String.valueOf(Waiting.LIMIT.toSeconds());
            assertThat(run(List.of("flock", "-w", wait, "lock", "echo", "free"), Map.of()))
                    .isEqualTo("free");
        } finally {
            Files.delete(hold);
        }
        awaitArchiveAttempt();
    }

    @Test
    void anAttemptWithoutAResultIsRepeatedAfterAnHour() throws Exception {
        assertThat(launch("status", Map.of("FAIL", "yes"))).contains("DumpLoadedClassList");
        awaitArchiveAttempt();
        File marker = home.resolve(".cache/quorumwatch").toFile().listFiles()[0];

        assertThat(marker.setLastModified(
                        marker.lastModified() - Duration.ofMinutes(50).toMillis()))
                .isTrue();
        assertThat(launch("status", Map.of())).doesNotContain("DumpLoadedClassList");
        assertThat(marker.setLastModified(
                        marker.lastModified() - Duration.ofMinutes(15).toMillis()))
                .isTrue();
        assertThat(launch("status", Map.of())).contains("DumpLoadedClassList");
        awaitArchiveAttempt();
        assertThat(launch("status", Map.of())).contains("SharedArchiveFile");
    }

    /** With {@code DynamicUser}, systemd makes the unit's cache directory a link. */
    @Test
    void deletesTheArchiveOfAnEarlierBuildThroughALink() throws Exception {
        Path cache = Files.createDirectories(home.resolve(".cache/quorumwatch"));
        Path link = Files.createSymbolicLink(home.resolve("link"), cache);
        File old = Files.writeString(cache.resolve("run-1.jsa"), "archive").toFile();
        assertThat(old.setLastModified(old.lastModified() - Duration.ofDays(30).toMillis()))
                .isTrue();

        assertThat(launch("run", Map.of("QUORUMWATCH_CACHE", link.toString()))).contains("DumpLoadedClassList");
        awaitArchiveAttempt();

        assertThat(old).doesNotExist();
    }

    /** An attempt ends by deleting its list of classes. */
    private void awaitArchiveAttempt() {
        Eventually.passes(
                "the attempt has ended",
                Waiting.LIMIT,
                () -> assertThat(home.resolve(".cache/quorumwatch").toFile().list())
                        .noneMatch(name -> name.endsWith(".classes")));
    }

    @Test
    void aCommandRunsWithoutAnArchiveIfNoneCanBeMade() throws Exception {
        assertThat(launch("status", Map.of("QUORUMWATCH_CACHE", "none"))).doesNotContain("DumpLoadedClassList");
        assertThat(launch("status", Map.of("QUORUMWATCH_CACHE", "small.yaml/cache")))
                .doesNotContain("DumpLoadedClassList", "mkdir");

        assertThat(launch("status", Map.of("FAIL", "yes"))).contains("DumpLoadedClassList");
        awaitArchiveAttempt();
        assertThat(launch("status", Map.of())).doesNotContain("SharedArchiveFile", "DumpLoadedClassList");
    }

    @ParameterizedTest
    @CsvSource({"LANG, '', C.UTF-8", "LC_ALL, POSIX, C.UTF-8", "LANG, xx_XX.UTF-8, C.UTF-8", "LANG, C.UTF-8, kept"})
    void anAsciiOrMissingLocaleIsReplaced(String variable, String value, String expected) throws Exception {
        Files.writeString(home.resolve("bin/java"), "#!/bin/sh\necho \"${LC_ALL:-kept}\"\n");

        assertThat(launch("check", Map.of(variable, value))).isEqualTo(expected);
    }

    private String launch(String arguments, Map<String, String> variables) throws Exception {
        List<String> command = new ArrayList<>(List.of("sh", "bin/quorumwatch"));
        command.addAll(List.of(arguments.split(" ", -1)));
        return run(command, variables);
    }

    private String run(List<String> command, Map<String, String> variables) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(command).directory(home.toFile());
        builder.environment().keySet().retainAll(List.of("PATH"));
        builder.environment().putAll(Map.of("JAVA_HOME", home.toString(), "HOME", home.toString()));
        builder.environment().putAll(variables);
        return output(builder);
    }

    private static String output(ProcessBuilder builder) throws Exception {
        Process process = builder.redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.strip();
    }
}
