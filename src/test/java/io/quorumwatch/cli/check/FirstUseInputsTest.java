package io.quorumwatch.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.cli.CliHarness.Ended;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files that a new user writes are accepted by plain {@code check}, or rejected with their cause and nothing else. */
class FirstUseInputsTest {

    private static final Path INPUTS = Path.of("src/test/resources/setup-mistakes");

    @TempDir
    private Path directory;

    @Test
    void aMalformedDiscoveryFileFails() {
        Ended check = check(INPUTS.resolve("broken-sd.yaml"));

        assertThat(check.code()).isOne();
        assertThat(check.out())
                .contains("broken-targets.json: broken_file, line 1")
                .doesNotContain("is valid");
    }

    @ParameterizedTest
    @ValueSource(strings = {"targets.json", "targets.JSON", "targets.YML"})
    void aNullLabelLosesNoTargetInAnyExtension(String name) throws IOException {
        Files.copy(INPUTS.resolve("null-label.json"), directory.resolve(name));

        Ended check = check(discovering(name));

        assertThat(check.code()).as(check.err()).isZero();
        assertThat(check.out()).contains("kv: 3 members discovered").doesNotContain("problem");
    }

    @Test
    void aDiscoveryFileThatDoesNotExistYetOnlyWarns() throws IOException {
        Ended check = check(discovering("later.json"));

        assertThat(check.code()).isZero();
        assertThat(check.out()).contains("is valid", "later.json does not exist");
    }

    @Test
    void aMisspeltProfileIsTheOnlyError() {
        assertThat(check(INPUTS.resolve("profile-case.yaml")).errLines())
                .singleElement()
                .asString()
                .contains("did you mean \"etcd\"");
    }

    @Test
    void aMissingCaFileIsTheOnlyError() throws IOException {
        Path file = Files.copy(INPUTS.resolve("setup-mistakes.yaml"), directory.resolve("quorumwatch.yaml"));
        assertThat(check(file).errLines()).singleElement().asString().contains("tls.ca-file: file not found");

        Files.copy(Path.of("src/test/resources/tls/authority.pem"), directory.resolve("ca.crt"));
        assertThat(check(file).code()).isZero();
    }

    private Path discovering(String name) throws IOException {
        return Files.writeString(
                directory.resolve("quorumwatch.yaml"),
                "clusters: [{name: kv, profile: etcd, discover: {file-sd: [" + name + "]}}]");
    }

    private static Ended check(Path file) {
        return CliHarness.ofProgram().run("check", file.toString());
    }
}
