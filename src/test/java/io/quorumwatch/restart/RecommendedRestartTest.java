package io.quorumwatch.restart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.profile.UserProfile;
import io.quorumwatch.health.Committee;
import io.quorumwatch.health.Reading;
import io.quorumwatch.incident.TestAdvice;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.restart.RestartAdvice.Reason;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.testing.Records;
import io.quorumwatch.testing.TestClusters;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which firing conditions block which restart, on three healthy members of a custom profile. */
class RecommendedRestartTest {

    private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");

    private ClusterState state;

    @BeforeEach
    void startWithoutADeclaration() throws InvalidConfigException {
        declare("");
    }

    @ParameterizedTest
    @CsvSource({
        "'', false, false",
        "worsened-by-restart: any, false, false",
        "worsened-by-restart: peer, true, false",
        "worsened-by-restart: none, true, true"
    })
    void aConditionBlocksTheRestartsThatItDeclares(String declaration, boolean own, boolean peer)
            throws InvalidConfigException {
        declare(declaration);

        assertThat(advice("server-2", List.of(), firing("leak")).safe()).isEqualTo(own);
        assertThat(advice("server-3", List.of(), firing("leak")).safe()).isEqualTo(peer);
    }

    @Test
    void aRuleThatReplacesAnInheritedOneKeepsItsDeclaration() {
        assertThat(advice("server-3", List.of(), firing("database-fragmented")).safe())
                .isTrue();
    }

    @Test
    void anInvalidDeclarationListsTheValidOnes() {
        assertThatThrownBy(() -> declare("worsened-by-restart: false"))
                .hasMessageContainingAll("worsened-by-restart", "any", "peer", "none");
    }

    @Test
    void otherServicesInTheCatalogBlockNothing() {
        assertThat(advice("server-3", List.of(), firing("catalog-shift")).reason())
                .isEqualTo(Reason.TOLERATED);
    }

    @Test
    void aStepGetsOnlyItsOwnRestartApproved() {
        List<RankedCause> causes = List.of(cause(Likelihood.LIKELY, "server-2"));

        assertThat(advice("server-2", causes, firing("leak")).message())
                .isEqualTo(
                        "The next step for leak restarts server-2, and a majority stays without it. Follow that step: `quorumwatch explain acme`.");
        assertThat(advice("server-3", causes, firing("leak")).reason()).isEqualTo(Reason.CONDITION_TRUE);
    }

    @Test
    void aGuessRecommendsNothing() {
        assertThat(advice("server-2", List.of(cause(Likelihood.POSSIBLE, "server-2")), firing("leak"))
                        .safe())
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"leader-churn", "corruption-alarm"})
    void anotherFaultOrDataAtRiskStillBlocks(String other) {
        RestartAdvice advice =
                advice("server-2", List.of(cause(Likelihood.LIKELY, "server-2")), firing("leak"), firing(other));

        assertThat(advice.blocking()).containsExactly(other);
    }

    @Test
    void aRecommendedRestartNeedsAMajority() {
        state = state.with(Reading.of("server-3").at(NOW).failed(ScrapeFailure.REFUSED));

        assertThat(advice("server-2", List.of(cause(Likelihood.VERY_LIKELY, "server-2")), firing("leak"))
                        .safe())
                .isFalse();
    }

    @Test
    void aRefusalSaysWhenItEnds() {
        assertThat(advice("server-2", List.of(), firing("leak")).message())
                .endsWith("This ends when the conditions clear; see `quorumwatch explain acme`.");
        assertThat(advice("server-2", List.of(), firing("leak", Map.of(Figures.RECOVERING, true)))
                        .message())
                .endsWith("Those conditions are no longer observed, so this ends within 20 s.");
        assertThat(advice("server-2", List.of(), firing("leak", Map.of(Figures.STANDS_UNTIL, "2026-05-01T12:15:00Z")))
                        .message())
                .endsWith("Unless it recurs, leak clears by 2026-05-01T12:15:20Z.");
    }

    static RankedCause cause(Likelihood likelihood, String restarts) {
        return Records.rankedCause(
                "leak",
                likelihood,
                List.of(restarts),
                List.of(),
                List.of(),
                List.of(),
                "Restart it.",
                List.of("corruption-alarm", "leak"),
                false,
                null,
                true,
                false,
                List.of(restarts));
    }

    private void declare(String declaration) throws InvalidConfigException {
        UserProfile.File file = new UserProfile.File(Path.of("mine.yaml"), """
                extends: etcd
                rules:
                  database-fragmented: {value: proposals-pending, above: 9}
                  leak:
                    value: proposals-pending
                    above: 9
                    for: {warning: 0s, clear-after: 20s}
                    %s
                """.formatted(declaration));
        state = ClusterState.initial(Profiles.load()
                .with(List.of(file))
                .profile("mine")
                .plan(TestClusters.of("acme", "etcd", Map.of(), "server-1", "server-2", "server-3")));
        for (int member = 1; member <= 3; member++) {
            state = state.with(Committee.look(3, member, NOW).reading());
        }
    }

    private RestartAdvice advice(String member, List<RankedCause> causes, Verdict... verdicts) {
        return new RestartCheck(
                        RestartCase.of(state, List.of(verdicts), TestAdvice.situationsOf(causes), member, NOW),
                        DcsHealth.UNKNOWN)
                .advise(Instant.MIN);
    }

    private static Verdict firing(String condition) {
        return firing(condition, Map.of());
    }

    private static Verdict firing(String condition, Map<String, Object> evidence) {
        return new Verdict(
                "acme",
                Concern.MEMBER,
                condition,
                "server-2",
                VerdictState.FIRING,
                VerdictState.OK,
                Severity.WARNING,
                NOW,
                NOW,
                condition,
                evidence);
    }
}
