package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.restart.RestartAdvice;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code clock-skewed}, from the Date headers of a mock zipnet instance. */
@Tag("simulation")
class ClockSkewTest {

    private final MockInstance instance = new MockInstance();

    @ParameterizedTest
    @ValueSource(ints = {4, -4, 86_400})
    void aWrongClockWarnsOfItsMemberAndChangesNoRestartAdvice(int seconds) {
        instance.run(120);
        RestartAdvice.Reason before = adviceForAPeer();
        instance.clocks.put("server-2", seconds);
        instance.run(40);
        assertThat(instance.firedAbout("clock-skewed")).containsExactly("server-2");
        assertThat(adviceForAPeer()).isEqualTo(before);

        instance.clocks.clear();
        instance.run(20);
        assertThat(instance.firing()).isEmpty();
    }

    @Test
    void neitherTheAgentsOwnClockNorRoundingBlamesAMember() {
        List.of("server-1", "server-2", "server-3", "aggregator", "client-1")
                .forEach(node -> instance.clocks.put(node, 600));
        instance.clocks.put("server-1", 602);
        instance.run(120);

        assertThat(instance.fired()).isEmpty();
    }

    private RestartAdvice.Reason adviceForAPeer() {
        return RestartAdvice.of(instance.snapshot(), "server-3", instance.time())
                .reason();
    }
}
