package io.quorumwatch.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quorumwatch.Agents;
import io.quorumwatch.config.InvalidConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ErrorLocationTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            profile: s3cr3t                         | :2, clusters[0].profile
            profile: etcd, s3cr3t: x                | :2, clusters[0]
            profile: etcd, headers: {s3cr3t: [[x]]} | :2, clusters[0].headers
            profile: "s3cr3t                        | :2
            """)
    void namesTheLineAndOnlyAKnownKey(String keys, String location, @TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("a.yaml"), "clusters:\n- {name: kv, members: ['m:1'], " + keys + "}");

        InvalidConfigException error =
                catchThrowableOfType(InvalidConfigException.class, () -> Agents.loadConfig(file));

        assertThat(ErrorLocation.of(file, error)).isEqualTo(file + location);
    }

    @Test
    void namesOnlyTheFileForAnyOtherError() {
        assertThat(ErrorLocation.of(Path.of("a.yaml"), new IllegalStateException("s3cr3t")))
                .isEqualTo("a.yaml");
    }
}
