package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("simulation")
class ReplacedBlockTest {

    @Test
    void theResolutionNamesTheChainAndTheReplacedBlock() {
        Incident last = Replayed.of("recordings/interop/forgery-replaced").incidentAt(Replayed.END);
        assertThat(last.resolved()).isTrue();
        assertThat(last.firstCause().headline()).matches("chain 902 executed .*, and block \\d+ was replaced\\. If .*");
    }

    @Test
    void aBlockThatStaysIsNeverCalledReplaced() {
        assertThat(Replayed.of("recordings/interop/forgery-safe").incidents())
                .flatMap(Incident::causes)
                .isNotEmpty()
                .noneMatch(cause -> String.valueOf(cause.headline()).contains("was replaced"));
    }
}
