package io.quorumwatch.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.health.Committee;
import io.quorumwatch.health.Reading;
import io.quorumwatch.incident.TestAdvice;
import io.quorumwatch.state.ClusterState;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeded histories of a model cluster whose operator restarts whatever is approved. There are no conditions, so the state alone must protect it. */
@Tag("simulation")
class RestartHistoriesTest {

    private static final Instant START = Instant.parse("2026-05-01T12:00:00Z");

    private enum Fault {
        NONE,
        UNREACHABLE,
        CUT_OFF,
        STALLED,
        STOPPED
    }

    /** With {@code misdiagnosed}, a step always recommends the restart of every member. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noApprovedRestartLosesTheMajority(boolean misdiagnosed) {
        Set<RestartAdvice.Reason> seen = EnumSet.noneOf(RestartAdvice.Reason.class);
        for (int seed = 0; seed < 60; seed++) {
            Random random = new Random(seed);
            Model model = new Model(random.nextInt(3) == 0 ? 5 : 3);
            model.misdiagnosed = misdiagnosed;
            for (int episode = 0; episode < 3; episode++) {
                // Nothing can foresee a new fault, so it begins while no restart is under way.
                model.run(1 + random.nextInt(60), random, seen, seed);
                while (model.restarting >= 0) {
                    model.tick();
                }
                int victim = random.nextInt(model.size);
                Fault fault = Fault.values()[1 + random.nextInt(3)];
                int restarts = model.restarts[victim];
                int flaps = 1 + random.nextInt(5);
                for (int flap = 0; flap < flaps && model.restarts[victim] == restarts; flap++) {
                    model.faults[victim] = fault;
                    model.tick();
                    model.run(flaps == 1 ? 8 + random.nextInt(80) : 8 + random.nextInt(15), random, seen, seed);
                    if (model.restarting != victim) {
                        model.faults[victim] = Fault.NONE;
                    }
                    model.run(2 + random.nextInt(24), random, seen, seed);
                }
            }
        }
        assertThat(seen)
                .contains(
                        RestartAdvice.Reason.TOLERATED,
                        RestartAdvice.Reason.UNSTABLE,
                        RestartAdvice.Reason.ALREADY_FAILING);
        assertThat(seen.contains(RestartAdvice.Reason.RECOMMENDED)).isEqualTo(misdiagnosed);
    }

    /** Any members of five fail together, and the operator restarts every one that is approved, without waiting for its return. */
    @Test
    void lostMembersAreApprovedOnlyWhileAMajorityWorks() {
        int repaired = 0;
        for (int seed = 0; seed < 100; seed++) {
            Random random = new Random(seed);
            Model model = new Model(5);
            model.tick();
            for (int faults = 2 + random.nextInt(2); faults > 0; faults--) {
                model.faults[1 + random.nextInt(4)] = Fault.values()[1 + random.nextInt(4)];
            }
            for (int second = 0; second < 50; second++) {
                model.tick();
                int member = random.nextInt(5);
                if (second > 2
                        && model.faults[member] != Fault.STOPPED
                        && model.advice(member).safe()) {
                    repaired += model.faults[member] != Fault.NONE
                                    && model.working().size() == 3
                            ? 1
                            : 0;
                    model.faults[member] = Fault.STOPPED;
                    assertThat(model.working()).as("seed %d", seed).hasSizeGreaterThan(2);
                }
            }
        }
        assertThat(repaired).as("restarts beside another fault").isPositive();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 10, 90})
    void aRollingRestartContinuesWithinThreeScrapesOfEachStart(int downSeconds) {
        Model model = new Model(3);
        model.tick();
        for (int member = 0; member < 3; member++) {
            int waited = 0;
            while (!model.advice(member).safe()) {
                assertThat(++waited).as("%s", model.advice(member)).isLessThan(3);
                model.tick();
            }
            model.restart(member, downSeconds);
            while (model.restarting >= 0) {
                model.tick();
            }
        }
        assertThat(model.restarts).containsExactly(1, 1, 1);
    }

    /** One write and one scrape of every member each second. A restart repairs its member. */
    private static final class Model {

        final int size;
        final Fault[] faults;
        final int[] restarts;
        int restarting = -1;
        boolean misdiagnosed;

        private final long[] applied;
        private ClusterState state;
        private Instant now = START;
        private long committed = 1;
        private int leader;
        private int downFor;

        Model(int size) {
            this.size = size;
            faults = IntStream.range(0, size).mapToObj(member -> Fault.NONE).toArray(Fault[]::new);
            restarts = new int[size];
            applied = new long[size];
            state = ClusterState.initial(Committee.of(size));
        }

        void run(int seconds, Random random, Set<RestartAdvice.Reason> seen, int seed) {
            for (int second = 0; second < seconds; second++) {
                tick();
                assertThat(working())
                        .as("seed %d at %s, restarting %d", seed, now, restarting)
                        .hasSizeGreaterThan(size / 2);
                int member = random.nextInt(size);
                if (restarting < 0) {
                    RestartAdvice advice = advice(member);
                    seen.add(advice.reason());
                    if (advice.safe()) {
                        restart(member, 2 + random.nextInt(30));
                    }
                }
            }
        }

        RestartAdvice advice(int member) {
            List<RankedCause> causes = misdiagnosed
                    ? List.of(RecommendedRestartTest.cause(Likelihood.VERY_LIKELY, name(member)))
                    : List.of();
            return new RestartCheck(
                            RestartCase.of(state, List.of(), TestAdvice.situationsOf(causes), name(member), now),
                            DcsHealth.UNKNOWN)
                    .advise(Instant.MIN);
        }

        void restart(int member, int seconds) {
            restarting = member;
            downFor = seconds;
            faults[member] = Fault.STOPPED;
            restarts[member]++;
        }

        void tick() {
            now = now.plusSeconds(1);
            int started = -1;
            if (restarting >= 0 && downFor-- == 0) {
                started = restarting;
                faults[started] = Fault.NONE;
                restarting = -1;
            }
            List<Integer> working = working();
            leader = working.contains(leader) ? leader : working.get(0);
            committed++;
            for (int member = 0; member < size; member++) {
                applied[member] = working.contains(member) && member != started ? committed : applied[member];
                state = state.with(scrape(member, member == started));
            }
        }

        private List<Integer> working() {
            return IntStream.range(0, size)
                    .filter(member -> faults[member] == Fault.NONE)
                    .boxed()
                    .toList();
        }

        private MemberReading scrape(int member, boolean started) {
            Reading reading = Reading.of(name(member)).at(now);
            if (faults[member] == Fault.STOPPED || faults[member] == Fault.UNREACHABLE) {
                return reading.failed(faults[member] == Fault.STOPPED ? ScrapeFailure.REFUSED : ScrapeFailure.TIMEOUT);
            }
            reading = reading.with(Signal.LEADS, member == leader ? 1 : 0)
                    .with(Signal.HEARS_LEADER, isConnected(member) ? 1 : 0)
                    .with(Signal.COMMIT_INDEX, (double) (isConnected(member) ? committed : applied[member]))
                    .with(Signal.APPLIED_INDEX, (double) applied[member]);
            for (int peer = 0; peer < size; peer++) {
                reading =
                        peer == member ? reading : reading.linked(name(peer), isConnected(member) && isConnected(peer));
            }
            return (started ? reading.restarted() : reading).reading();
        }

        private boolean isConnected(int member) {
            return faults[member] == Fault.NONE || faults[member] == Fault.STALLED;
        }

        private static String name(int member) {
            return "server-" + (member + 1);
        }
    }
}
