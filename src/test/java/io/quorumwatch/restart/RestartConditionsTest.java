package io.quorumwatch.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartConditionsTest {

    private static final Path CONFIG =
            Path.of("src/test/resources/recordings/zipnet/publisher-universe-modelled/quorumwatch.yaml");

    @ParameterizedTest
    @CsvSource({
        "client-1, wrong-universe, client-1, 0",
        "client-1, wrong-universe, server-1, 1",
        "server-1, wrong-universe, server-1, 1",
        "server-1, wrong-universe, client-1, 1",
        "client-1, duplicate-client wrong-universe, client-1, 1"
    })
    void wrongUniverseIsWaivedOnlyAsThePublishersOwnSoleEscalation(
            String subject, String kinds, String restarted, int blocking) {
        ClusterConfig cluster = TestClusters.load(CONFIG).get(0);
        Verdict escalation = new Verdict(
                cluster.name(),
                Concern.ESCALATION,
                "escalation",
                subject,
                VerdictState.FIRING,
                VerdictState.OK,
                Severity.PAGE,
                Instant.EPOCH,
                Instant.EPOCH,
                "escalation",
                Map.of("kinds", List.of(kinds.split(" ", -1))));
        RestartConditions conditions = new RestartConditions(
                Profiles.load().profile(cluster).plan(cluster), List.of(escalation), Instant.EPOCH);

        assertThat(conditions.active(restarted, verdict -> false)).hasSize(blocking);
    }
}
