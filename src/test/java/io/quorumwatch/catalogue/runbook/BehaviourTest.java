package io.quorumwatch.catalogue.runbook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.CustomProfiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BehaviourTest {

    private static final Path MAIN = Path.of("src/main/java/io/quorumwatch");

    private static final Pattern LITERAL = Pattern.compile("\"([a-z][a-z-]+)(?:\\.[a-z-]+)?\"");

    /** Names that also mean something without a profile, by the class that has them. */
    private static final Map<String, Set<String>> NOT_OF_A_PROFILE = Map.of(
            // It reads stored incidents.
            "Situation", Set.of("own-cluster", "primary-without-lock"),
            // Names of rows, which the API shows.
            "SituationTable",
                    Set.of("split-brain", "cluster-reset", "dcs-unreachable", "no-successor", "member-starting"),
            // Constants of Service.Reason.
            "StatusCommand", Set.of("member-starting", "member-stopping"),
            // A signal that this check reports.
            "PostgresArchiver", Set.of("archive-failing"));

    private static Runbook runbook(String profile) throws InvalidConfigException {
        return Runbook.of(CustomProfiles.with(profile).profile("custom").catalogue());
    }

    private static Set<String> keys(Catalogue catalogue) {
        return Stream.concat(
                        catalogue.conditions().stream().map(ConditionSpec::key),
                        Runbook.of(catalogue).causes().stream().map(CauseSpec::key))
                .collect(Collectors.toSet());
    }

    private static Set<String> keysOfProfiles() {
        Profiles profiles = Profiles.load();
        Set<String> keys = new HashSet<>();
        profiles.names().forEach(name -> keys.addAll(keys(profiles.profile(name).catalogue())));
        keys.removeAll(keys(Catalogue.DEFAULT));
        return keys;
    }

    @Test
    void theCoreNamesNoRuleOrCauseOfAProfile() throws IOException {
        Set<String> keys = keysOfProfiles();
        Map<String, Set<String>> named = new HashMap<>();
        try (Stream<Path> files = Files.walk(MAIN)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (!file.startsWith(MAIN.resolve("profile")) && !file.startsWith(MAIN.resolve("cli/demo"))) {
                    String type = String.valueOf(file.getFileName()).replace(".java", "");
                    LITERAL.matcher(Files.readString(file))
                            .results()
                            .map(literal -> literal.group(1))
                            .filter(keys::contains)
                            .forEach(key -> named.computeIfAbsent(type, unused -> new HashSet<>())
                                    .add(key));
                }
            }
        }

        assertThat(named).as("declare a Behaviour instead").isEqualTo(NOT_OF_A_PROFILE);
    }

    @Test
    void everyInheritedNameIsInAProfileAndInTheManual() throws IOException {
        Set<String> keys = keysOfProfiles();
        String manual = Files.readString(Path.of("src/docs/extending/runbooks.md"));

        assertThat(Behaviour.values()).allSatisfy(behaviour -> {
            List<String> inherited = Runbook.of(Catalogue.DEFAULT).keys(behaviour);
            assertThat(inherited).isNotEmpty().isSubsetOf(keys);
            assertThat(manual).contains("| `" + behaviour.word() + "` | `" + String.join("`, `", inherited) + "` |");
        });
    }

    @Test
    void aRedefinedRuleAndABorrowedNameKeepTheirBehaviour() throws InvalidConfigException {
        Runbook runbook = runbook("""
                extends: patroni
                rules:
                  dcs-unreachable: {value: leads, above: 1}
                  token-expiring: {value: leads, above: 1}
                """);

        assertThat(runbook.has("dcs-unreachable", Behaviour.DCS_LOST)).isTrue();
        assertThat(runbook.has("token-expiring", Behaviour.CHORE)).isTrue();
    }

    @Test
    void aUsersCauseIsReportedInsteadOfTheInheritedOne() throws InvalidConfigException {
        assertThat(runbook("extends: base").causeWith(Behaviour.NO_SPACE)).isNull();
        assertThat(runbook("extends: patroni").causeWith(Behaviour.NO_SPACE)).isEqualTo("disk-full");
        assertThat(runbook("""
                        extends: patroni
                        causes: {quota: {summary: The quota is used up., remedy: Raise it.}}
                        behaviours: {no-space: quota}
                        """).causeWith(Behaviour.NO_SPACE)).isEqualTo("quota");
    }

    @Test
    void aUsersCauseDoesNotGetTheBehaviourOfVaultsStorage() throws InvalidConfigException {
        Runbook runbook = runbook("""
                extends: patroni
                causes: {storage-down: {summary: The SAN is down., remedy: Repair it.}}
                """);

        assertThat(runbook.causeWith(Behaviour.DCS_OUTAGE)).isEqualTo("dcs-down");
        assertThat(runbook.has("storage-down", Behaviour.OBSERVATION)).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {chores: [member-down]}       | behaviours.chores: unknown key
            {chore: [nothing]}            | behaviours.chore[0]: unknown cause or condition
            {follows-start: [disk-slow]}  | behaviours.follows-start[0]: unknown condition
            {no-space: [quorum-margin]}   | behaviours.no-space[0]: unknown cause
            {unchecked-data: member-down} | behaviours.unchecked-data: unknown signal
            """)
    void aMistakeIsReported(String section, String error) {
        assertThatThrownBy(() -> runbook("extends: base\nbehaviours: " + section))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContaining("custom.yaml:2: " + error);
    }
}
