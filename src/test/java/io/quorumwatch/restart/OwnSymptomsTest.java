package io.quorumwatch.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.runbook.CauseSpec;
import io.quorumwatch.catalogue.runbook.Remedy;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.health.Committee;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.testing.TestClusters;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** In every profile, a refusal never waits for a condition that only the recommended restart can clear. The three members are modelled. */
class OwnSymptomsTest {

    private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");
    private static final Profiles PROFILES = Profiles.load();
    private static final String TARGET = "server-2";

    static Set<String> profiles() {
        return new TreeSet<>(PROFILES.names());
    }

    @ParameterizedTest
    @MethodSource("profiles")
    void aRecommendedRestartIsApprovedWhileTheSymptomsOfItsCauseFire(String profile) {
        ClusterState state = ClusterState.initial(PROFILES.profile(profile)
                .plan(TestClusters.of("acme", profile, Map.of(), "server-1", TARGET, "server-3")));
        for (int secondsAgo = 20; secondsAgo >= 0; secondsAgo--) {
            for (int member = 1; member <= 3; member++) {
                state = state.with(Committee.look(3, member, NOW.minusSeconds(secondsAgo))
                        .with(Signal.COMMIT_INDEX, 100 - secondsAgo)
                        .reading());
            }
        }
        Runbook runbook = Runbook.of(state.plan().catalogue());
        List<CauseSpec> repaired = runbook.causes().stream()
                .filter(cause -> runbook.remedies().getOrDefault(cause.key(), List.of()).stream()
                        .anyMatch(Remedy::mayRestart))
                .toList();
        assertThat(repaired).isNotEmpty();

        for (CauseSpec cause : repaired) {
            List<Verdict> symptoms = cause.explains().stream()
                    .filter(condition -> !runbook.isDataAtRisk(condition))
                    .map(state.plan()::condition)
                    .filter(Objects::nonNull)
                    .map(OwnSymptomsTest::firing)
                    .toList();

            RestartAdvice advice = advice(state, cause, symptoms);

            assertThat(advice.reason())
                    .as("%s: %s", cause.key(), advice.message())
                    .isNotEqualTo(Reason.CONDITION_TRUE);
            assertThat(advice.safe())
                    .as("%s: %s", cause.key(), advice.message())
                    .isEqualTo(advice(state, cause, List.of()).safe());
        }
    }

    private static RestartAdvice advice(ClusterState state, CauseSpec cause, List<Verdict> symptoms) {
        Situation situation = new Situation(
                "profile-fault",
                cause.key(),
                List.of(TARGET),
                List.copyOf(cause.explains()),
                null,
                null,
                "",
                null,
                List.of(TARGET),
                true,
                false,
                false);
        return new RestartCheck(RestartCase.of(state, symptoms, List.of(situation), TARGET, NOW), DcsHealth.UNKNOWN)
                .advise(Instant.MIN);
    }

    private static Verdict firing(ConditionSpec condition) {
        return new Verdict(
                "acme",
                condition.concern(),
                condition.key(),
                TARGET,
                VerdictState.FIRING,
                VerdictState.OK,
                Severity.WARNING,
                NOW,
                NOW,
                condition.key(),
                Map.of());
    }
}
