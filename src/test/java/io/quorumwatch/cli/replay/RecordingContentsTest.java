package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A recording carries what a replay on another machine needs. */
class RecordingContentsTest {

    @TempDir
    private Path directory;

    @Test
    void carriesItsVersionUserProfilesAndSettings() throws IOException {
        ClusterConfig cluster = cluster();
        writer(cluster).close();
        Files.delete(directory.resolve("mine.yaml"));
        Files.delete(directory.resolve("parent.yaml"));

        ClusterConfig recorded =
                TestClusters.load(directory.resolve("out/quorumwatch.yaml")).get(0);

        assertThat(directory.resolve("out/recording.json")).hasContent("{\"format_version\": 1}");
        assertThat(Profiles.load().profile(recorded).catalogue().rule("few-peers"))
                .isNotNull();
        assertThat(recorded.thresholds()).isEqualTo(cluster.thresholds());
        assertThat(recorded.options()).isEqualTo(cluster.options());
        assertThat(directory.resolve("out/quorumwatch.yaml")).content().doesNotContain("0123456789abcdef");
    }

    @Test
    void replaysALogLineWhenItWasReadEvenIfTheMembersClockIsAhead() throws IOException {
        Instant readAt = Instant.parse("2026-01-01T00:00:00Z");
        String line = "2026-01-01T00:00:40Z  INFO node: started";
        try (RecordingWriter writer = writer(cluster())) {
            writer.add("a", line, readAt);
        }

        try (RecordedLogs logs = new RecordedLogs(directory.resolve("out"), List.of("a"))) {
            assertThat(logs.next()).isEqualTo(new RecordedLine(readAt, "a", line));
        }
    }

    private RecordingWriter writer(ClusterConfig cluster) throws IOException {
        return new RecordingWriter(directory.resolve("out"), cluster, List.of(), new LongAdder(), scrape -> {});
    }

    private ClusterConfig cluster() throws IOException {
        Files.writeString(directory.resolve("parent.yaml"), """
    extends: etcd
    rules:
      few-peers: {concern: member, value: bonds, below: 2, summary: Few peers}
    """);
        Files.writeString(directory.resolve("mine.yaml"), "extends: parent\n");
        return TestClusters.load(Files.writeString(directory.resolve("config.yaml"), """
    agent: {not-ready-on-page: true}
    profile-files: [parent.yaml, mine.yaml]
    clusters:
      - name: acme
        profile: mine
        probe-every: off
        thresholds: {few-peers: {below: 1, warning: 1m}}
        members: [{name: a, metrics: "http://127.0.0.1:1/v2/0123456789abcdef0123456789abcdef"}]
    """))
                .get(0);
    }
}
