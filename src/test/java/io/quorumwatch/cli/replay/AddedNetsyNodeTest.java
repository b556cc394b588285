package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.VerdictState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node that started before its log was followed. The lines are those of a real node that was added under writes. */
class AddedNetsyNodeTest {

    private static final Topic GAP = new Topic("replica-data-gap", "node-3");
    private static final Duration A_WHILE = Duration.ofSeconds(20);

    private final NetsyWatch watch = new NetsyWatch(3);
    private List<String> withGap;
    private List<String> complete;

    @BeforeEach
    void run() throws IOException {
        withGap = Files.readString(Path.of("src/test/resources/logs/netsy-added-under-writes.log"))
                .replace("2027-01-01T08:15:35", "2026-11-21T05:46:01")
                .lines()
                .toList();
        complete = withGap.stream()
                .map(line -> line.replace("committed_revision=102", "committed_revision=1"))
                .toList();
        watch.watchFor(A_WHILE);
    }

    @Test
    void itsGapIsFoundInTheOldLinesAndNothingElse() {
        watch.follow("node-3", withGap);
        watch.watchFor(A_WHILE);

        assertThat(watch.fired()).containsExactly("replica-data-gap");
        assertThat(watch.last(GAP).number("first_missing_revision")).isEqualTo(2);
        assertThat(watch.last(GAP).number("last_missing_revision")).isEqualTo(102);
    }

    @Test
    void aStartThatLoadedEverythingShowsThatThereIsNone() {
        watch.follow("node-3", complete);
        watch.watchFor(A_WHILE);

        assertThat(watch.state(GAP)).isEqualTo(VerdictState.OK);
    }

    @Test
    void withoutItsStartTheGapIsABlindSpot() {
        watch.follow("node-3", List.of());
        watch.watchFor(A_WHILE);

        assertThat(watch.snapshot().verdicts())
                .filteredOn(verdict -> verdict.topic().equals(GAP))
                .singleElement()
                .matches(verdict -> verdict.reason().equals("no-signal"));
    }

    @Test
    void oldLinesDoNotEndAGapThatAnEarlierAgentFound() {
        watch.follow("node-3", withGap);
        watch.watchFor(A_WHILE);

        watch.agentRestarts();
        watch.follow("node-3", complete);
        watch.watchFor(Duration.ofMinutes(1));

        assertThat(watch.firing()).containsExactly("replica-data-gap");
    }
}
