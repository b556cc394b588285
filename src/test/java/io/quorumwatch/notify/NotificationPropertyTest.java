package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.notify.RandomHistory.Sabotage;
import io.quorumwatch.testing.Seeds;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The promises of the manual's alerting page, over seeded histories. {@code -Dquorumwatch.seeds=N} runs more of them. */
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
