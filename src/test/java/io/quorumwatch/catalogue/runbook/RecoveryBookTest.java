package io.quorumwatch.catalogue.runbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.lab.recovery.DrillLedger;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.CustomProfiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class RecoveryBookTest {

    static Set<String> profiles() {
        return Profiles.load().names();
    }

    @ParameterizedTest
    @MethodSource("profiles")
    void everyPlanAndCommandHasPassedADrill(String profile) throws IOException {
        assertThat(Files.readAllLines(Path.of(DrillLedger.FILE)).stream()
                        .filter(line -> line.startsWith(profile + " ")))
                .as("run scripts/benchmark faults %s --recovery --to DIRECTORY, or remove the plan's steps", profile)
                .containsExactlyInAnyOrderElementsOf(DrillLedger.required(profile));
        assertThat(RecoveryBook.of(Profiles.load().profile(profile).catalogue())
                        .plans()
                        .values())
                .allMatch(plan -> !plan.links().isEmpty())
                .allMatch(
                        plan -> plan.steps().isEmpty() || !plan.preconditions().isEmpty());
    }

    @Test
    void theManualsExampleReplacesAStepOfTheInheritedPlans() throws IOException, InvalidConfigException {
        String example = Files.readString(Path.of("src/docs/extending/recovery-plans.md"))
                .split("```(yaml)?", -1)[1];

        RecoveryBook book =
                RecoveryBook.of(CustomProfiles.with(example).profile("custom").catalogue());

        assertThat(book.plans().values())
                .isNotEmpty()
                .allSatisfy(plan -> assertThat(plan.steps())
                        .anyMatch(step -> String.valueOf(step.command()).contains("suspend-processes")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {plans: {lost-everything: {summary: x}}}            | unknown key "lost-everything"
            {plans: {replace: {summary: x, steps: [fense]}}}    | unknown step "fense"
            {steps: {hold: {text: 'Stop {member}.'}}}           | unknown placeholder "member"
            {steps: {hold: {steps: [hold]}}}                    | do not contain themselves
            {steps: {hold: {text: x, otherwise: y}}}            | no command
            {plans: {replace: {summary: x, untested: {zz: y}}}} | a signal that this profile defines
            {plans: {replace: {summary: x, preconditions: {voters: hold}}}}      | unknown proof "hold"
            {plans: {replace: {summary: x, preconditions: {data: member-list}}}} | unknown proof "member-list"
            {steps: {hold: {text: x, do: stop}}}                | no member
            {steps: {hold: {text: x, on: lost, if: no-signal}}} | a signal that this profile defines
            """)
    void aMistakeInAUsersPlanIsReported(String section, String error) {
        assertThatThrownBy(() -> CustomProfiles.with("extends: etcd\nrecovery: " + section))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining(error);
    }
}
