package io.quorumwatch.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.fleet.transport.Membership;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JoinStateTest {

    /** The transport starts alone at once if its peers are down, and keeps joining while one holds its connection. */
    @ParameterizedTest
    @CsvSource({"2, 30", "40, 60", "600, 60"})
    void waitsLongerOnlyWhileAPeerHoldsItsConnection(int transportJoinsFor, int waits) {
        JoinState state = new JoinState();
        int seconds = 0;
        while (state.joining()) {
            seconds++;
            Membership alone = new Membership(new TreeSet<>(Set.of("a")), seconds < transportJoinsFor, 3, null);
            state.update(Duration.ofSeconds(1).toNanos(), alone, List.of(), false);
        }

        assertThat(seconds).isEqualTo(waits);
    }
}
