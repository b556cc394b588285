package io.quorumwatch.cli.replay;

import static io.quorumwatch.cli.replay.Replayed.END;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.restart.RestartAdvice.Reason;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Recordings of Netsy with its real lease library, restarted by an operator. At first node-1 is the Elector and node-2 the Primary. */
@Tag("simulation")
class NetsyOperationsTest {

    private static final Map<String, Replayed> REPLAYS = new ConcurrentHashMap<>();

    private static Replayed replay(String name) {
        return REPLAYS.computeIfAbsent("recordings/netsy/" + name, Replayed::of);
    }

    /** Times are those of the recorded logs. */
    private static double second(String name, String time) {
        return replay(name).secondOf(Instant.parse("2026-12-25T" + time + "Z"));
    }

    private static RankedCause firstCause(String name, String time) {
        return replay(name).incidentAt(second(name, time)).firstCause();
    }

    private static RestartAdvice advice(String name, String time, String node) {
        return replay(name).adviceAt(second(name, time), node);
    }

    @ParameterizedTest
    @CsvSource({"elector-killed, 22:29:35", "elector-killed-steps, 22:42:15"})
    void aDeadNodeMayBeStartedDuringAnOutage(String name, String time) {
        assertThat(replay(name).healthAt(second(name, time))).isEqualTo(HealthStatus.NOT_READY);
        assertThat(firstCause(name, time).next()).contains("node-1", "start it");
        assertThat(advice(name, time, "node-1").reason()).isEqualTo(Reason.ALREADY_DOWN);
    }

    @Test
    void anOutageWhileANodeIsLoadingIsNotReady() {
        String name = "elector-killed";

        assertThat(replay(name).healthBetween(second(name, "22:30:46"), second(name, "22:30:59")))
                .containsExactly(HealthStatus.NOT_READY);
    }

    @ParameterizedTest
    @CsvSource({
        "elector-killed-steps, 22:42:35, 22:42:47, node-2",
        "elector-killed-steps, 22:42:49, 22:43:30, node-2",
        "rolling-restart-idle, 22:43:29, 22:43:42, node-1",
        "rolling-restart-idle, 22:43:43, 22:43:56, node-3"
    })
    void noStepRestartsARepairedNode(String name, String from, String to, String node) {
        for (double at = second(name, from); at <= second(name, to); at++) {
            assertThat(replay(name).incidentAt(at).causes()).allSatisfy(cause -> {
                assertThat(cause.next()).doesNotContain("restart " + node, "Continue with");
                assertThat(cause.restarts()).doesNotContain(node);
                if (cause.next().contains("applies to " + node)) {
                    assertThat(cause.firstStep().actions())
                            .extracting(Action::kind)
                            .containsOnly(Action.Kind.INSPECT);
                }
                assertThat(cause.recovered() || !cause.subjects().contains(node))
                        .as("%s", cause)
                        .isTrue();
            });
        }
    }

    @Test
    void theElectorIsRestartedLast() {
        assertThat(firstCause("rolling-restart-idle", "22:42:58").next())
                .containsSubsequence("restart node-3", "the Elector node-1");
        assertThat(firstCause("rolling-restart-idle", "22:43:20").next())
                .containsSubsequence("restart node-3", "the Elector node-1");
        assertThat(replay("elector-killed-steps")
                        .incidentAt(second("elector-killed-steps", "22:43:01"))
                        .causes())
                .filteredOn(cause -> cause.cause().equals("node-self-degraded") && !cause.recovered())
                .singleElement()
                .extracting(RankedCause::next)
                .asString()
                .containsSubsequence("Only the Elector is degraded", "write outage", "restart node-3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gap-repair", "rolling-restart-idle"})
    void orderlyRestartsAreNoCrashLoopAndTheIncidentResolves(String name) {
        assertThat(replay(name).fired()).doesNotContain("crash-loop");
        assertThat(replay(name).incidentAt(END).resolved()).isTrue();
        assertThat(replay(name).adviceAt(END, "node-3").safe()).isTrue();
    }

    @Test
    void aGapIsReportedExactlyUntilItIsRepaired() {
        assertThat(firstCause("gap-repair", "22:41:50").next()).contains("between 252 and 260");
        // Writes pause at 22:41:50, and the Primary flushes its buffer at 22:41:58.
        assertThat(advice("gap-repair", "22:41:55", "node-3").message()).contains("chunk_buffer_records is 0");
        assertThat(advice("gap-repair", "22:41:58.900", "node-3").reason()).isEqualTo(Reason.REPAIRS_MEMBER);
        assertThat(replay("gap-repair").firingAt(second("gap-repair", "22:42:10")))
                .isEmpty();
    }

    /** The order of the loop in the manual: a Replica, the Primary, the degraded Replica, and the Elector without approval. */
    @ParameterizedTest
    @CsvSource({
        "22:42:21, node-3, TOLERATED",
        "22:42:25, node-2, TOLERATED",
        "22:42:36, node-3, REPAIRS_MEMBER",
        "22:42:46, node-1, PROFILE_CONSTRAINT"
    })
    void aRollingRestartIsApprovedUpToTheElector(String time, String node, Reason reason) {
        assertThat(advice("rolling-restart-idle", time, node).reason()).isEqualTo(reason);
    }

    @Test
    void restartingThePrimaryWarnsThatReplicasCanDegrade() {
        RestartAdvice primary = advice("rolling-restart-idle", "22:42:20", "node-2");

        assertThat(primary.safe()).isTrue();
        assertThat(primary.message()).contains("Replicas can degrade");
        assertThat(advice("rolling-restart-idle", "22:42:20", "node-3").message())
                .contains("Pause writes")
                .doesNotContain("degrade");
    }

    /** A flush hangs from 22:34:06 to 22:34:48. */
    @ParameterizedTest
    @ValueSource(strings = {"node-2", "node-3"})
    void anOverdueFlushRefusesRestarts(String node) {
        assertThat(advice("storage-frozen", "22:34:00", node).safe()).isTrue();
        assertThat(advice("storage-frozen", "22:34:20", node).message()).contains("flush", "overdue");
        assertThat(advice("storage-frozen", "22:34:39", node).safe()).isFalse();
        assertThat(advice("storage-frozen", "22:34:52", node).safe()).isTrue();
        assertThat(replay("storage-frozen").healthBetween(3, END)).containsExactly(HealthStatus.READY);
    }

    @ParameterizedTest
    @ValueSource(strings = {"22:30:34", "22:30:45", "22:30:55", "22:31:04"})
    void aFailedStartIsQuotedWithItsRemedy(String time) {
        RankedCause cause = firstCause("primary-killed", time);

        assertThat(cause.cause()).isEqualTo("bootstrap-failed");
        assertThat(cause.subjects()).containsExactly("node-3");
        assertThat(cause.supporting())
                .anyMatch(fact -> fact.contains("bootstrap failed") && fact.contains("integrity"));
        assertThat(cause.next()).containsSubsequence("Pause writes", "netsy_primary_chunk_buffer_records is 0");
    }
}
