package io.quorumwatch.incident.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.runbook.Cause;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.ProfileFiles;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.profile.Profiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Causes and remedies that a user profile declares. */
class UserRunbookTest {

    private static final String RULE = """
        extends: etcd
        rules:
          memory-high:
            concern: member
            value: resident-bytes
            above: 1000
            summary: "{member} uses too much memory"
        """;

    @TempDir
    Path directory;

    private Catalogue load(String yaml) throws IOException, InvalidConfigException {
        Path file = Files.writeString(directory.resolve("mine.yaml"), yaml);
        return Profiles.load()
                .with(List.of(ProfileFiles.read(file)))
                .profile("mine")
                .catalogue();
    }

    @Test
    void aUsersUnprovenCauseIsStatedAsAGuessWithItsCheck() throws Exception {
        String cause =
                "causes: {leak: {summary: A cache leaks., when: [memory-high], likelihood: likely, remedy: {check: Open the heap graph.}}}";
        Case cluster = Case.of(load(RULE + cause), 3).firesFor("m2", "memory-high");
        IncidentSummary summary = new IncidentSummary(cluster.ledger.evaluate(cluster.now()), cluster.plan());

        assertThat(summary.text()).contains("A guess: a cache leaks");
        assertThat(summary.nextSteps()).isEqualTo("Open the heap graph.");
    }

    @Test
    void anOverriddenTextStaysTheStepWhereTheBuiltInOneWouldGuess() throws Exception {
        Case builtIn = Case.of(load(RULE), 3).fires("leader-churn");
        Case overridden = Case.of(
                        load(
                                RULE
                                        + "remedies: {leader-churn.first: {step: Open the disk dashboard., action: {inspect: disk}}}"),
                        3)
                .fires("leader-churn");

        assertThat(builtIn.ledger.evaluate(builtIn.now()).situations().get(0).next())
                .startsWith("Read the end of the log of m1");
        assertThat(overridden
                        .ledger
                        .evaluate(overridden.now())
                        .situations()
                        .get(0)
                        .next())
                .isEqualTo("Open the disk dashboard.");
    }

    @Test
    void aDestructiveOrLongRemedyWithoutABriefStaysBehindTheLink() throws Exception {
        for (String remedy : List.of(
                "[{if: [memory-high], backup: Copy it., destructive: Wipe it.}, Look.]", "Wipe it. ".repeat(50))) {
            Case cluster = Case.of(load(RULE + "remedies:\n  memory-high: " + remedy + "\n"), 3)
                    .firesFor("m2", "memory-high");

            RankedCause cause = cluster.ledger.evaluate(cluster.now()).firstCause();

            assertThat(cause.next()).contains("Wipe it.");
            assertThat(cause.firstStep().text()).contains("full procedure").doesNotContain("Wipe");
        }
    }

    @Test
    void ruleExplainsAConditionAndSuppliesItsRemedy() throws Exception {
        Case.of(
                        load(
                                RULE
                                        + "    explains: [bond-flapping]\n    remedy: \"Keep {member} below {threshold}. {restart}.\"\n"),
                        3)
                .firesFor("m2", "memory-high")
                .fires("bond-flapping", "m1", Severity.PAGE, Map.of())
                .ranking()
                .begins("memory-high", Likelihood.VERY_LIKELY, "m2")
                .advises("memory-high", "Keep m2 below 1000. Restart m2 on 127.0.0.1.")
                .doesNotName(Cause.UNKNOWN);
    }

    @Test
    void ruleWithoutARemedyIsStillItsOwnCause() throws Exception {
        Case.of(load(RULE), 3)
                .firesFor("m2", "memory-high")
                .ranking()
                .begins("memory-high", Likelihood.LIKELY, "m2")
                .advises("memory-high", "see memory-high in the runbook");
    }

    @Test
    void maintenanceWindowCoversAUserRule() throws Exception {
        Case cluster = Case.of(load(RULE), 3).isWorkedOn(60, false, "m2").firesFor("m2", "memory-high");
        assertThat(Objects.requireNonNull(cluster.ledger.evaluate(cluster.now()))
                        .conditions())
                .noneMatch(IncidentCondition::unplanned);
    }

    @Test
    void remedyOverridesTheInheritedOneAndTakesANote() throws Exception {
        Case.of(
                        load(
                                "extends: etcd\nremedies:\n  disk-slow: Move the WAL of {member}.\n  fsync-slow.note: Tell the storage team.\n"),
                        3)
                .firesFor("m2", "fsync-slow")
                .ranking()
                .advises("disk-slow", "Move the WAL of m2. Tell the storage team.");
    }

    @Test
    void remedyOverridesACauseThatJavaFinds() throws Exception {
        Case.of(load("extends: etcd\nremedies:\n  member-stopped: Check the pod {member}.\n"), 3)
                .refuses("m2")
                .bonds(1, "m1", "m3")
                .passes(5)
                .firesFor("m2", "member-down")
                .ranking()
                .advises(Cause.MEMBER_STOPPED, "Check the pod m2.");
    }

    @Test
    void evidenceStaysTextInsideACommand() throws Exception {
        Case.of(load(RULE + "    remedy: Run `grep {detail.line} ${log}`.\n"), 3)
                .fires("memory-high", "m2", Severity.PAGE, Map.of("line", "$(id) {host}"))
                .ranking()
                .advises("memory-high", "`grep '$(id) {host}' ${log}`");
    }

    @Test
    void examplesInTheManualLoad() throws Exception {
        List<String> examples = Pattern.compile("(?s)```yaml\n(.*?)```")
                .matcher(Files.readString(Path.of("src/docs/extending/runbooks.md")))
                .results()
                .map(match -> match.group(1))
                .toList();
        assertThat(examples).hasSize(8);
        Case.of(load(examples.get(0)), 3)
                .firesFor("m2", "fsync-slow")
                .ranking()
                .begins("volume-throttled", Likelihood.VERY_LIKELY, "m2");
        Case.of(load(examples.get(1)), 3)
                .firesFor("m2", "peer-round-trip-slow")
                .ranking()
                .advises("network-slow", "network dashboard")
                .saysNothingOf("another rack");
        Case fragmented = Case.of(load(examples.get(2)), 3).firesFor("m2", "database-fragmented");
        assertThat(fragmented
                        .ledger
                        .evaluate(fragmented.now())
                        .firstCause()
                        .firstStep()
                        .text())
                .isEqualTo("Ask the storage team for a defragmentation of m2.");
        Case.of(load(examples.get(3)), 3)
                .firesFor("m2", "revision-diverged")
                .ranking()
                .advises(
                        "revision-diverged",
                        "from m1. Continue only if the backup succeeded, and stop at any unexpected error. Replace the volume of m2.");
        CaseFile throttled = Case.of(load(examples.get(4)), 3).file();
        assertThat(Headlines.of(throttled.plan().catalogue())
                        .render(throttled, "disk-slow", List.of("m2"), Map.of(), Candidate.Phase.ENDED))
                .isEqualTo("the volume of m2 was throttled");
        assertThat(load(examples.get(5))).isNotNull();
        assertThat(Runbook.of(load(examples.get(6))).isSharedWith("database-growing", "learner"))
                .isTrue();
        assertThat(load(examples.get(7))).isNotNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "remedies: {disk-slwo: x} | disk-slow",
                "remedies: {disk-slow: '{hots}'} | unknown placeholder",
                "remedies: {disk-slow: [{if: partition, step: x}]} | no default step",
                "remedies: {disk-slow: [{if: sunny, step: x}, y]} | healthy-majority",
                "remedies: {disk-slow: [{backup: b, destructive: x}, y]} | without an observed precondition",
                "remedies: {disk-slow: [{if: healthy-majority, destructive: x}, y]} | without a backup",
                "remedies: {disk-slow: {brief: '{start}', check: x}} | a brief of a check",
                "remedies: {disk-slow: {brief: '{restart}', step: x}} | may not be safe as a first action",
                "causes: {mine: {summary: s, when: partition}} | the next step for this cause",
                "causes: {mine: {summary: s, explains: nothing, remedy: r}} | unknown condition or symptom group",
                "causes: {mine: {summary: s, before: mine, remedy: r}} | unknown cause",
                "diagnoses: [java.lang.String] | Diagnosis class"
            })
    void reportsErrorsWithFileAndLine(String section, String message) {
        assertThatThrownBy(() -> load("extends: etcd\n" + section + "\n"))
                .hasMessageContaining("mine.yaml:2")
                .hasMessageContaining(message);
    }
}
