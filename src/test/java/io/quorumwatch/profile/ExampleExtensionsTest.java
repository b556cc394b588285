package io.quorumwatch.profile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.example.LoneLeaderDiagnosis;
import io.quorumwatch.health.Reading;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the manual's examples of rules and of a diagnosis in Java. */
class ExampleExtensionsTest {

    private static final Path PAGE = Path.of("src/docs/extending/java.md");

    private static RuleLab lab() throws IOException, InvalidConfigException {
        return new RuleLab(Files.readString(PAGE).split("```yaml\\n|\\n```\\n\\nAdd", -1)[1], "");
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
