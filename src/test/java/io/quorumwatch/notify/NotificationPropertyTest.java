package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorumwatch.bus.Topic;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.notify.RandomHistory.Sabotage;
import io.quorumwatch.notify.SimulatedCluster.Outage;
import io.quorumwatch.testing.Seeds;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The promises of the manual's alerting page, over seeded histories. {@code -Dquorumwatch.seeds=N} runs more of them. */
@Tag("simulation")
class NotificationPropertyTest {

    private static final int SEEDS = Seeds.count(16);

    private static Map<String, Integer> run(Sabotage sabotage) throws InvalidConfigException {
        Map<String, Integer> checked = new TreeMap<>();
        for (int seed = 0; seed < SEEDS; seed++) {
            RandomHistory history = new RandomHistory(seed, sabotage);
            try {
                history.run();
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
            history.checked.forEach((check, count) -> checked.merge(check, count, Integer::sum));
        }
        return checked;
    }

    @Test
    void thePromisesHoldForOneAgentAndForAFleet() throws InvalidConfigException {
        assertThat(run(Sabotage.NONE))
                .hasSize(7)
                .allSatisfy((check, count) -> assertThat(count).as(check).isGreaterThan(20));
    }

    /** What follows the silenced restarts, and the seconds until its first condition fires. */
    private enum Sequel {
        NOTHING(0),
        OVERDUE(0),
        NO_LEADER(0),
        QUORUM_LOST(15),
        ANOTHER_DOWN(0),
        ANOTHER_LAGS(0);

        final int pendingSeconds;

        Sequel(int pendingSeconds) {
            this.pendingSeconds = pendingSeconds;
        }
    }

    @ParameterizedTest
    @EnumSource
    void aSilencedRestartHidesNothingButItself(Sequel sequel) {
        for (int seed = 0; seed < SEEDS / 4; seed++) {
            Random random = new Random(seed * 7919L);
            Simulation world = new Simulation(seed % 2 == 0 ? 1 : 3, "kv");
            SimulatedCluster kv = new SimulatedCluster(Simulation.plan("kv", Map.of()));
            IntConsumer run = seconds -> IntStream.range(0, seconds).forEach(second -> {
                world.advance(1);
                Stream.ofNullable(kv.evaluate(world.time.wall())).forEach(world::publish);
            });
            int away = 0;
            for (int restarts = 1 + random.nextInt(5); restarts > 0; restarts--) {
                kv.memberFaults.replaceAll((topic, firing) -> false);
                kv.warning = false;
                run.accept(1 + random.nextInt(20));
                String member = "m" + restarts % 3;
                Instant now = world.time.wall();
                kv.reserved =
                        new Maintenance(Set.of("kv"), Set.of(member), now, now.plusSeconds(120), false, null, true);
                kv.memberFaults.put(new Topic("member-down", member), true);
                kv.warning = true;
                away = 5 + random.nextInt(60);
                run.accept(away);
            }
            assertThat(world.receivers)
                    .as("seed %d", seed)
                    .allSatisfy(each -> assertThat(each.messages).isEmpty());

            switch (sequel) {
                case NOTHING -> {
                    kv.memberFaults.replaceAll((topic, firing) -> false);
                    kv.warning = false;
                    run.accept(300);
                }
                case OVERDUE -> run.accept(120 - away);
                case NO_LEADER -> kv.outage = Outage.LEADER_ABSENT;
                case QUORUM_LOST -> kv.outage = Outage.QUORUM_LOST;
                case ANOTHER_DOWN -> kv.memberFaults.put(new Topic("member-down", "m0"), true);
                case ANOTHER_LAGS -> kv.memberFaults.put(new Topic("member-lagging", "m0"), true);
            }
            run.accept(sequel.pendingSeconds
                    + 3
                    + (sequel == Sequel.QUORUM_LOST ? 0 : (int) NewsRule.GATHERING.toSeconds()));

            assertThat(List.of(world.alertmanager, world.slack, world.webhook))
                    .as("seed %d", seed)
                    .allSatisfy(each -> assertThat(each.messages.isEmpty()).isEqualTo(sequel == Sequel.NOTHING));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "NO_OUTAGE_PAGE, promise 1",
        "WINDOW_RESOLVES, promise 2",
        "DISK_WIPED, promise 3",
        "NO_DAMPING, promise 4"
    })
    void aBrokenPromiseIsNoticed(Sabotage sabotage, String promise) {
        assertThat(IntStream.range(0, SEEDS).anyMatch(seed -> {
                    Throwable failure = catchThrowable(() -> new RandomHistory(seed, sabotage).run());
                    return failure instanceof AssertionError
                            && failure.getMessage().contains(promise);
                }))
                .isTrue();
    }
}
