package io.quorumwatch;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.process.Programs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class HostMapperTest {

    @TempDir
    private Path directory;

    @Test
    void theHostsMapperChangesNoResponseNotificationOrFile() throws Exception {
        List<String> plain = transcript("plain");

        assertThat(String.join("\n", plain))
                .contains(
                        "response /health ",
                        "kv/service",
                        "/slack",
                        "/webhook",
                        "/pagerduty",
                        "/api/v#/alerts",
                        "kv is down")
                .contains("file journal-", "file deliveries", "file status.json", "file activity.json")
                .containsPattern("file \\S+ .*Wartung in Zürich");
        assertThat(transcript("configured")).hasSameElementsAs(plain);
    }

    /** Runs the story, and returns the distinct fields of each response, notification and file, as they were written. */
    private List<String> transcript(String mapper) throws Exception {
        Path own = Files.createDirectory(directory.resolve(mapper));
        Path log = own.resolve("log");
        Process story = new ProcessBuilder(
                        Programs.java().toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Dquorumwatch.skip-warm-up=true",
                        "-cp",
                        System.getProperty("java.class.path"),
                        HostMapperStory.class.getName(),
                        own.toString(),
                        mapper)
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        int code = story.waitFor();
        assertThat(code).as(Files.readString(log)).isZero();
        return Files.readAllLines(own.resolve("transcript")).stream()
                .flatMap(HostMapperTest::fields)
                .distinct()
                .sorted()
                .toList();
    }

    /** The order of some sets differs between two JVMs, and so do hashes, ids, times and ports. */
    private static Stream<String> fields(String line) {
        String[] sourceAndContent = line.replaceAll(
                        "(\"(hash|previous|crc32|id|receiver|source|destination)\":)\"[^\"]*\"", "$1")
                .replaceAll("(?<=[#@:])\\p{XDigit}+\\b", "#")
                .replaceAll("\\d[\\d.]*", "#")
                .split("\t", 2);
        return Stream.of(sourceAndContent[1].split("[,\\[\\]{}]", -1)).map(field -> sourceAndContent[0] + " " + field);
    }
}
