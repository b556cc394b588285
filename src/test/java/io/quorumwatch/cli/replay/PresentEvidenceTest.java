package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.cli.demo.simulation.Fault;
import io.quorumwatch.incident.diagnosis.EarlierCauses;
import io.quorumwatch.testing.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An earlier fault that has been repaired never outranks the present one, and does not read as active beside it. */
@Tag("simulation")
class PresentEvidenceTest {

    private static final Map<Fault, String> CAUSES = new EnumMap<>(Map.of(
            Fault.KILL, "member-stopped",
            Fault.PAUSE, "member-frozen",
            Fault.PARTITION, "network-partition",
            Fault.STALL_ROUNDS, "partial-missing",
            Fault.NO_PARTICIPANTS, "clients-absent"));

    private static final List<Fault> EARLIER = List.of(Fault.SLOW, Fault.KILL, Fault.RESTART, Fault.PAUSE);

    static IntStream seeds() {
        return Seeds.first(4);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void thePresentFaultIsFirstAfterAnyHistory(long seed) {
        Random random = new Random(7919 * seed);
        SimulatedWatch watch = running(seed);
        List<String> history = new ArrayList<>();
        Fault earlier = EARLIER.get((int) (seed % EARLIER.size()));
        String victim = "server-" + (1 + random.nextInt(3));
        for (int repeats = earlier == Fault.SLOW ? 3 : 1 + random.nextInt(2); repeats > 0; repeats--) {
            int seconds = 4 + random.nextInt(8);
            history.add(earlier + " of " + victim + " for " + seconds + " s");
            interrupt(watch, earlier, victim, seconds, 6 + random.nextInt(10));
        }
        watch.watchFor(Duration.ofSeconds(10 + random.nextInt(30)));
        Fault present = List.copyOf(CAUSES.keySet()).get(random.nextInt(CAUSES.size()));
        String member = "server-" + (1 + random.nextInt(3));
        watch.inject(present, present.needs() == Fault.Needs.NOTHING ? new String[0] : new String[] {member});
        watch.watchFor(Duration.ofSeconds(40));

        List<RankedCause> causes = newest(watch).causes();
        String description = "%s of %s after %s: %s".formatted(present, member, history, causes);
        assertThat(causes.get(0).cause()).as(description).isEqualTo(CAUSES.get(present));
        assertThat(causes.get(0).recovered()).as(description).isFalse();
        assertThat(watch.incidents())
                .flatExtracting(Incident::causes)
                .as(description)
                .noneMatch(cause -> cause.cause().equals("link-flapping"));
    }

    @Test
    void briefSlownessIsNotBlamedForAbsentClients() {
        SimulatedWatch watch = running(1);
        for (int i = 0; i < 3; i++) {
            interrupt(watch, Fault.SLOW, "server-2", 5, 6);
        }
        watch.watchFor(Duration.ofSeconds(10));
        watch.inject(Fault.NO_PARTICIPANTS);
        watch.watchFor(Duration.ofSeconds(12).plus(EarlierCauses.CONFIRMATION));

        assertThat(newest(watch).firstCause().cause()).isEqualTo("clients-absent");
        assertThat(newest(watch).causes().stream().skip(1)).allMatch(RankedCause::recovered);
    }

    @Test
    void aCleanRestartIsNoActiveCauseAMinuteLater() {
        SimulatedWatch watch = running(1);
        interrupt(watch, Fault.RESTART, "server-2", 8, 60);
        watch.inject(Fault.CUT, "server-1", "server-3");
        watch.watchFor(Duration.ofSeconds(40));

        assertThat(newest(watch).causes())
                .filteredOn(cause -> !cause.recovered())
                .extracting(RankedCause::cause)
                .containsExactly("link-cut");
    }

    private static SimulatedWatch running(long seed) {
        SimulatedWatch watch = new SimulatedWatch(3, seed, true);
        watch.watchFor(Duration.ofSeconds(40));
        return watch;
    }

    private static void interrupt(SimulatedWatch watch, Fault fault, String member, int seconds, int pause) {
        watch.inject(fault, member);
        watch.watchFor(Duration.ofSeconds(seconds));
        watch.committee().heal();
        watch.watchFor(Duration.ofSeconds(pause));
    }

    private static Incident newest(SimulatedWatch watch) {
        return watch.incidents().get(watch.incidents().size() - 1);
    }
}
