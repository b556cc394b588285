package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CheckedReplaysTest {

    private static final Path RECORDING = Path.of("recording");

    @Test
    void playsOnlyItsRecordingsAndEachOnce() throws Throwable {
        Replayed result = new Replayed(Instant.EPOCH, List.of(), List.of(), List.of(), List.of());
        List<Path> played = new ArrayList<>();
        CheckedReplays replays = new CheckedReplays(List.of(RECORDING), recording -> {
            played.add(recording);
            return result;
        });

        assertThat(replays.result(RECORDING)).containsSame(result);
        assertThat(replays.result(Path.of("other"))).isEmpty();
        replays.verify(RECORDING);

        assertThat(played).containsExactly(RECORDING);
    }

    @Test
    void aCheckThatFailsInAnotherTestFailsOnlyItsOwn() {
        AssertionError failure = new AssertionError("broken promise");
        CheckedReplays replays = new CheckedReplays(List.of(RECORDING), recording -> {
            throw failure;
        });

        assertThat(replays.result(RECORDING)).isEmpty();
        assertThatThrownBy(() -> replays.verify(RECORDING)).isSameAs(failure);
    }
}
