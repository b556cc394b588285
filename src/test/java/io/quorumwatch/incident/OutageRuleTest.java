package io.quorumwatch.incident;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.state.Service;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OutageRuleTest {

    private static final Instant NOW = Instant.parse("2026-05-01T12:00:00Z");
    private static final Service UNCONFIRMED = new Service(Service.Reason.UNCONFIRMED, NOW);
    private static final List<Verdict> QUORUM_LOST = firing(Condition.QUORUM_LOST, Severity.PAGE, Map.of());

    @ParameterizedTest
    @EnumSource(names = {"UNCONFIRMED", "NO_LEADER"})
    void aPageForALostQuorumBeginsTheOutageBeforeHealthReportsIt(Service.Reason reason) {
        assertThat(OutageRule.anticipate(Readiness.READY, new Service(reason, NOW), QUORUM_LOST))
                .isEqualTo(Readiness.notReady("service", "no-leader"));
    }

    @Test
    void aClusterThatServesOrCannotBeSeenHasNoAnticipatedOutage() {
        assertThat(List.of(new Service(null, NOW), new Service(Service.Reason.CANNOT_SEE, NOW)))
                .allMatch(service -> OutageRule.anticipate(Readiness.READY, service, QUORUM_LOST)
                        .ready());
    }

    @Test
    void aWarningARecoveryOrAnotherPageAnticipatesNothing() {
        assertThat(List.of(
                        firing(Condition.QUORUM_LOST, Severity.WARNING, Map.of()),
                        firing(Condition.QUORUM_LOST, Severity.PAGE, Map.of(Figures.RECOVERING, true)),
                        firing(Condition.CRASH_LOOP, Severity.PAGE, Map.of())))
                .allMatch(verdicts -> OutageRule.anticipate(Readiness.READY, UNCONFIRMED, verdicts)
                        .ready());
    }

    @Test
    void theReasonThatHealthReportsIsKept() {
        Readiness reported = Readiness.notReady("bond", "quorum-lost");

        assertThat(OutageRule.anticipate(reported, UNCONFIRMED, QUORUM_LOST)).isEqualTo(reported);
    }

    private static List<Verdict> firing(Condition condition, Severity severity, Map<String, Object> evidence) {
        return List.of(new Verdict(
                "kv",
                condition.concern(),
                condition.key(),
                null,
                VerdictState.FIRING,
                VerdictState.PENDING,
                severity,
                NOW,
                NOW,
                condition.key(),
                evidence));
    }
}
