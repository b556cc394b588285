package io.quorumwatch.profile;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.example.LoneLeaderDiagnosis;
import io.quorumwatch.health.Reading;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the manual's examples of rules and of a diagnosis in Java. */
class ExampleExtensionsTest {

    private static final String PROFILE = """
            signals: {leads: {metrics: is_leader}, bonds: {metrics: peers}}
            java-rules: [io.quorumwatch.example.LoneLeaderRules]
            diagnoses: [io.quorumwatch.example.LoneLeaderDiagnosis]
            rules:
              lone-leader: {concern: leader, needs: [leads, bonds], for: {warning: 0s}}
            causes:
              started-alone: {summary: A member runs as a cluster of its own., explains: [lone-leader], remedy: "Check the peers of {member}."}
            """;

    @ParameterizedTest
    @CsvSource({"0, warning", "1, ok"})
    void theRulesWarnOfALeaderWithoutPeers(int peers, String status) throws InvalidConfigException {
        RuleLab lab = new RuleLab(PROFILE, "");

        lab.scrape(3, second -> "is_leader 1;peers " + peers);

        assertThat(lab.status("lone-leader")).isEqualTo(status);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, true"})
    void theDiagnosisIsRefutedByAPeer(int peers, boolean refuted) throws InvalidConfigException {
        Instant now = Instant.parse("2026-01-01T00:00:00Z");
        CaseFile file = new CaseFile(new RuleLab(PROFILE, "").plan());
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
