package io.quorumwatch.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SchemaCommentTest {

    private static final String PREFIX = "# yaml-language-server: $schema=";

    @TempDir
    private Path directory;

    @Test
    void pointsToTheInstalledSchemaEvenIfItsPathHasSpaces() throws IOException {
        Path schema = Files.createFile(
                Files.createDirectories(directory.resolve("my tools/conf")).resolve("quorumwatch.schema.json"));

        String comment = SchemaComment.of(directory.resolve("my tools/lib/quorumwatch.jar"));

        assertThat(Path.of(URI.create(comment.replace(PREFIX, "").strip()))).isEqualTo(schema);
    }

    @Test
    void findsTheSchemaOfACheckout() throws IOException {
        assertThat(SchemaComment.ofThisInstallation())
                .isEqualTo(PREFIX
                        + Path.of("conf/quorumwatch.schema.json").toRealPath().toUri() + "\n");
    }

    @Test
    void otherwiseGivesTheCommandThatCreatesTheSchema() {
        List<String> lines = SchemaComment.of(directory.resolve("lib/quorumwatch.jar"))
                .lines()
                .toList();
        String[] command = lines.get(1).replaceFirst(".*: quorumwatch ", "").split(" ", -1);
        command[command.length - 1] =
                directory.resolve(command[command.length - 1]).toString();

        assertThat(CliHarness.ofProgram().run(command).code()).isZero();

        assertThat(directory.resolve(lines.get(0).replace(PREFIX, "")))
                .content()
                .contains("Quorumwatch configuration");
    }
}
