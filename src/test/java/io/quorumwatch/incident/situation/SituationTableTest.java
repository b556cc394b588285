package io.quorumwatch.incident.situation;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Action;
import io.quorumwatch.catalogue.runbook.ActionSpec;
import io.quorumwatch.catalogue.runbook.Remedy;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SituationTableTest {

    private static final Pattern PINNED_ROWS = Pattern.compile(" rows: (.*)");

    /** What protects data or clients, or concerns only the agent. */
    private static final Set<String> PROTECTS = Set.of(
            "stop",
            "escalate",
            "run backup",
            "run choose-side",
            "run divert-clients",
            "run pause-writes",
            "run failsafe",
            "run pause-bridge",
            "repair clients",
            "repair connections",
            "repair agent");

    /** What the drills carry out. {@code EtcdRemediesIT} pastes the command that disarms an alarm. */
    private static final Set<String> DRILLED = Set.of(
            "start",
            "restart",
            "run unseal",
            "run disarm",
            "repair certificates",
            "repair dcs",
            "repair disk",
            "repair storage");

    @Test
    void rowsHaveDistinctNames() {
        assertThat(SituationTable.rows()).extracting(Row::name).doesNotHaveDuplicates();
    }

    @Test
    void everyRowMatchesInARecording() throws IOException {
        Set<String> matched = new HashSet<>();
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/golden/causes"))) {
            for (Path file : files.toList()) {
                PINNED_ROWS
                        .matcher(Files.readString(file))
                        .results()
                        .forEach(line -> matched.addAll(List.of(
                                line.group(1).replaceAll(" \\[[^]]*]", "").split(", "))));
            }
        }

        assertThat(SituationTable.rows()).extracting(Row::name).isSubsetOf(matched);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "etcd",
                "vault",
                "consul",
                "nomad",
                "zookeeper",
                "patroni",
                "netsy",
                "zipnet",
                "zksync",
                "interop"
            })
    void aStepInAMessageInspectsProtectsOrHasBeenDrilled(String profile) {
        ClusterConfig cluster = TestClusters.of("acme", profile, Map.of(), "m1");
        Runbook runbook =
                Runbook.of(Profiles.load().profile(cluster).plan(cluster).catalogue());

        runbook.remedies()
                .forEach((key, alternatives) -> assertThat(alternatives.stream()
                                // A message shows a note only if that has a brief.
                                .filter(remedy -> !key.endsWith(Runbook.NOTE)
                                        || !remedy.brief().isEmpty())
                                .map(Remedy::firstStep)
                                .filter(shown -> !shown.destructive())
                                .flatMap(shown -> shown.actions().stream())
                                .map(ActionSpec::action)
                                .filter(action ->
                                        action.kind() != Action.Kind.INSPECT && action.kind() != Action.Kind.WAIT)
                                .flatMap(SituationTableTest::describe))
                        .as(key)
                        .allMatch(action -> PROTECTS.contains(action) || DRILLED.contains(action)));
    }

    private static Stream<String> describe(Action action) {
        return switch (action.kind()) {
            case RUN -> Stream.of("run " + action.command());
            case REPAIR -> action.aspects().stream().map(aspect -> "repair " + aspect.word());
            default -> Stream.of(action.kind().word());
        };
    }
}
