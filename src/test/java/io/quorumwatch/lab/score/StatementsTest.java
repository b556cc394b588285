package io.quorumwatch.lab.score;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentFact.Kind;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.lab.score.Score.Check;
import io.quorumwatch.lab.score.Score.Miss;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The leader m0 is killed at second 0, and m1 leads from second 20. The messages are of second 40. */
class StatementsTest {

    private static final Instant AT = Instant.ofEpochSecond(40);
    private static final Durations TRUE_DURATIONS = new Durations(20_000, 40_000);

    private static final Truth TRUTH = new Truth(
            "kv",
            List.of(new Truth.Injected("kill-leader", List.of("m0"))),
            0,
            30_000,
            60_000,
            60_000,
            60_000,
            List.of(),
            Map.of(
                    "m0", writes(second -> second < 0),
                    "m1", writes(second -> second < 0 || second >= 20),
                    "m2", writes(second -> second < 0 || second >= 20)),
            null,
            false,
            LongStream.range(-10, 60)
                    .mapToObj(second -> new Truth.Sample(
                            second * 1000,
                            second < 0 ? "m0" : second < 20 ? null : "m1",
                            second < 0 ? Map.of("m0", 1L, "m1", 2L, "m2", 3L) : Map.of("m1", 2L, "m2", 3L)))
                    .toList());

    @ParameterizedTest
    @CsvSource({
        "REFUSING, m0, , true",
        "REFUSING, m2, , false",
        "RUNNING, m0, , false",
        "LOST_BY_PEERS, m0, , true",
        "LINK_DOWN, m1, m2, false",
        "LEADING, m1, , true",
        "LEADING, m2, , false",
        "NO_LEADER, m0, , false",
        "RESTARTED, m2, , false",
        "LEADER_CHANGED, m0, m1, true",
        "LEADER_CHANGED, m0, m2, false"
    })
    void comparesAFactWithTheTruth(Kind kind, String member, String peer, boolean holds) {
        IncidentFact fact = new IncidentFact(kind, List.of(member), peer == null ? List.of() : List.of(peer), AT, null);

        assertThat(misses(Impact.Service.SERVING, TRUE_DURATIONS, cause("unknown"), fact))
                .isEqualTo(holds ? List.of() : List.of(Check.FALSE_STATEMENT));
    }

    @Test
    void comparesImpactAndDowntimeWithTheWrites() {
        RankedCause unknown = cause("unknown");
        assertThat(misses(Impact.Service.NOT_SERVING, TRUE_DURATIONS, unknown)).containsExactly(Check.FALSE_STATEMENT);
        assertThat(misses(Impact.Service.SERVING, new Durations(4000, 40_000), unknown))
                .containsExactly(Check.FALSE_STATEMENT);
        assertThat(misses(Impact.Service.SERVING, new Durations(35_000, 40_000), unknown))
                .containsExactly(Check.FALSE_STATEMENT);
        assertThat(misses(Impact.Service.SERVING, new Durations(4000, 40_000, 16_000, 1), unknown))
                .isEmpty();
    }

    @Test
    void aWrongCauseIsAMissOnlyIfItIsCalledProven() {
        assertThat(misses(Impact.Service.SERVING, TRUE_DURATIONS, cause("disk-slow")))
                .isEmpty();
        assertThat(misses(
                        Impact.Service.SERVING,
                        TRUE_DURATIONS,
                        cause("disk-slow").asProven()))
                .containsExactly(Check.WRONG_PROOF);
    }

    private static List<Check> misses(
            Impact.Service service, Durations durations, RankedCause cause, IncidentFact... facts) {
        Incident message = new Incident(
                "kv",
                "kv-1",
                IncidentState.CHANGED,
                AT,
                Instant.ofEpochSecond(3),
                null,
                Severity.WARNING,
                List.of(),
                List.of(cause),
                null,
                new Impact(service, Map.of()),
                durations,
                List.of(facts),
                null,
                null,
                List.of());
        return Statements.check(TRUTH, List.of(message), each -> each.cause().equals("member-stopped"))
                .misses()
                .stream()
                .map(Miss::check)
                .toList();
    }

    private static RankedCause cause(String key) {
        return new RankedCause(key, Likelihood.LIKELY, List.of("m0"), List.of(), List.of(), List.of(), "");
    }

    private static List<Truth.Write> writes(LongPredicate succeeds) {
        return LongStream.range(-10, 60)
                .mapToObj(second -> new Truth.Write(second * 1000, succeeds.test(second)))
                .toList();
    }
}
