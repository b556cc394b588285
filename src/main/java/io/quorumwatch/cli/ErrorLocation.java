package io.quorumwatch.cli;

import io.quorumwatch.config.ConfigProblem;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.generate.ConfigSchema;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says where a configuration is wrong, without quoting it. Even an unknown key can be a secret. */
final class ErrorLocation {

    private ErrorLocation() {}

    /** For example, {@code quorumwatch.yaml:12, clusters[0].profile}. */
    static String of(Path file, Exception error) {
        if (!(error instanceof InvalidConfigException invalid)) {
            return file.toString();
        }
        ConfigProblem first = invalid.problems().get(0);
        Set<String> known = ConfigSchema.keys();
        String key = Stream.of(first.key().split("\\."))
                .takeWhile(part ->
                        known.contains(part.replaceFirst("\\[\\d{1,5}]$", "").replace('_', '-')))
                .collect(Collectors.joining("."));
        return first.file() + (first.line() > 0 ? ":" + first.line() : "") + (key.isEmpty() ? "" : ", " + key);
    }
}
