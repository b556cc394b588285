package io.quorumwatch.config;

import io.quorumwatch.config.ClusterOptions.Backup;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads a cluster's {@code backup}. */
final class BackupReader {

    private static final Duration SHORTEST_AGE = Duration.ofSeconds(2);
    private static final String PATTERN =
            "a file pattern such as /backup/*.db, or /backup/*/kv.db with one * for each level of folders";

    private BackupReader() {}

    /** Returns null if the setting is absent or invalid. */
    static @Nullable Backup read(@Nullable Setting setting, FilePaths files) {
        if (setting == null) {
            return null;
        }
        if (!setting.isMapping()) {
            setting.refuse("a mapping such as {max-age: 26h, files: /backup/*.db}");
            return null;
        }
        Section keys = setting.section();
        Setting age = keys.require("max-age", "a duration such as 26h");
        Duration maxAge = age == null ? null : age.duration(SHORTEST_AGE);
        Setting pattern = keys.find("files");
        Path path = pattern == null ? null : pattern(pattern, files);
        Setting size = keys.find("min-size");
        Long minBytes = size == null ? null : SizeSetting.bytes(size);
        if (size != null && pattern == null) {
            size.refuseKey("applies only to backup files", "files beside it", null);
        }
        Setting level = keys.find("severity");
        String severity = level == null ? null : level.oneOf(List.of("warning", "page", "critical"));
        keys.close();
        return maxAge == null
                ? null
                : new Backup(maxAge, path, minBytes, Objects.requireNonNullElse(severity, Backup.DEFAULT_SEVERITY));
    }

    private static @Nullable Path pattern(Setting setting, FilePaths files) {
        Path path = files.any(setting);
        if (path == null) {
            return null;
        }
        String written = setting.characters();
        if (path.getFileName() == null || written.endsWith("/") || Files.isDirectory(path)) {
            setting.refuse("a directory", PATTERN, written.replaceFirst("/*$", "/*.db"));
            return null;
        }
        String directory = written.substring(0, written.lastIndexOf('/') + 1);
        if (directory.contains("**")
                || !Stream.of(directory.split("/", -1)).allMatch(BackupReader::isGlob)
                || !isGlob(path.getFileName().toString())) {
            setting.refuse(PATTERN);
            return null;
        }
        return path.toAbsolutePath();
    }

    private static boolean isGlob(String name) {
        try {
            var unused = FileSystems.getDefault().getPathMatcher("glob:" + name);
            return true;
        } catch (PatternSyntaxException invalid) {
            return false;
        }
    }
}
