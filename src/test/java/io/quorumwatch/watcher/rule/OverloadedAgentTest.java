package io.quorumwatch.watcher.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Timing;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An agent that is short of CPU has current scrapes of a majority only now and then. */
class OverloadedAgentTest {

    private static final Timing TIMING =
            new Timing(Duration.ofSeconds(10), Duration.ofSeconds(45), Severity.PAGE, Duration.ofSeconds(5));

    @ParameterizedTest
    @CsvSource({"2, true", "3, true", "4, true", "16, false"})
    void onlyBriefGapsCountAsTimeWithoutALeader(int secondsBetweenScrapes, boolean pages) {
        ConditionTimeline absent = new ConditionTimeline(Condition.LEADER_ABSENT, TIMING, Instant.EPOCH);
        for (int second = 0; second <= 48; second++) {
            Instant now = Instant.ofEpochSecond(second);
            boolean unused = second % secondsBetweenScrapes == 0
                    ? absent.seenTrue(now, now, Severity.CRITICAL, AgentDoubt.NONE)
                    : absent.unseen(now, UnknownReason.MAJORITY_UNSEEN, false);
        }

        assertThat(absent.severity().pages()).isEqualTo(pages);
    }
}
