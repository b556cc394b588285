package io.quorumwatch.source.discovery;

import io.quorumwatch.config.ClusterConfig;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the rosters of removed clusters. A roster may not change for months, so its file's time is renewed while it is configured. Blocks. */
final class RosterExpiry {

    /** The first check waits for a host to add its clusters. */
    static final Duration INTERVAL = Duration.ofHours(1);

    /** As long as the history of a removed cluster is kept. */
    private static final Duration RETENTION = Duration.ofDays(30);

    private static final String EXTENSION = ".json";

    private RosterExpiry() {}

    /** Returns the keys of the rosters in the folder that have expired. */
    static List<String> find(Path folder, List<ClusterConfig> configured, Instant now) throws IOException {
        Set<String> inUse = configured.stream()
                .filter(cluster -> cluster.discover() != null)
                .flatMap(cluster -> Stream.of(RosterStore.key(cluster), RosterStore.stableKey(cluster)))
                .collect(Collectors.toSet());
        List<String> expired = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*" + EXTENSION)) {
            for (Path file : files) {
                String key = String.valueOf(file.getFileName()).replace(EXTENSION, "");
                if (inUse.contains(key)) {
                    Files.setLastModifiedTime(file, FileTime.from(now));
                } else if (Files.getLastModifiedTime(file).toInstant().isBefore(now.minus(RETENTION))) {
                    expired.add(key);
                }
            }
        }
        return expired;
    }
}
