package io.quorumwatch.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.cli.CliHarness;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.profile.UserProfile;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.example.LoneLeaderDiagnosis;
import io.quorumwatch.health.Reading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the manual's examples of rules and of a diagnosis in Java. */
class ExampleExtensionsTest {

    private static final Path PAGE = Path.of("src/docs/extending/java.md");
    private static final Path LEDGER_PAGE = Path.of("src/docs/extending/new-system.md");

    private static String firstYaml(Path page) throws IOException {
        return Files.readString(page).split("```yaml\\n", -1)[1].split("```", -1)[0];
    }

    private static RuleLab lab() throws IOException, InvalidConfigException {
        return new RuleLab(
                List.of(
                        new UserProfile.File(Path.of("ledger.yaml"), firstYaml(LEDGER_PAGE)),
                        new UserProfile.File(Path.of("mine.yaml"), firstYaml(PAGE))),
                "");
    }

    @Test
    void checkPrintsNoWarning(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("ledger.yaml"), firstYaml(LEDGER_PAGE));
        Files.writeString(directory.resolve("guarded.yaml"), firstYaml(PAGE));
        Path config = Files.writeString(directory.resolve("quorumwatch.yaml"), """
                profile-files: [ledger.yaml, guarded.yaml]
                clusters: [{name: books, profile: guarded, members: [127.0.0.1:1, 127.0.0.1:2, 127.0.0.1:3]}]
                """);

        CliHarness.Ended checked = CliHarness.ofProgram().run("check", config.toString());

        assertThat(checked.out()).as(checked.err()).contains("is valid").doesNotContain("warning: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"LoneLeaderRules", "LoneLeaderDiagnosis"})
    void theManualShowsTheWholeClass(String name) throws IOException {
        assertThat(PAGE)
                .content()
                .contains(Files.readString(Path.of("src/test/java/io/quorumwatch/example", name + ".java")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"java-rules", "diagnoses"})
    void aClassThatIsNotFoundIsCalledSo(String key) {
        assertThatThrownBy(() -> new RuleLab(key + ": [com.example.Missing]", ""))
                .hasMessageContainingAll("class com.example.Missing was not found", "QUORUMWATCH_CLASSPATH");
    }

    @ParameterizedTest
    @CsvSource({"0, warning", "1, ok"})
    void theRulesWarnOfALeaderWithoutPeers(int peers, String status) throws IOException, InvalidConfigException {
        RuleLab lab = lab();

        lab.scrape(3, second -> "ledger_is_leader 1;ledger_peers_connected " + peers);

        assertThat(lab.status("lone-leader")).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true"})
    void theDiagnosisIsRefutedByAPeer(int peers, boolean refuted) throws IOException, InvalidConfigException {
        Instant now = Instant.parse("2026-01-01T00:00:00Z");
        CaseFile file = new CaseFile(lab().plan());
        var unused = file.read(Reading.of("a")
                .at(now)
                .with(Signal.LEADS, 1)
                .with(Signal.BONDS, peers)
                .reading());

        assertThat(new LoneLeaderDiagnosis().consider(file, now))
                .singleElement()
                .satisfies(hypothesis -> assertThat(hypothesis.isNotSo()).isEqualTo(refuted));
    }
}
