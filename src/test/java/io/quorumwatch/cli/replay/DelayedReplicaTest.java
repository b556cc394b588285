package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Verdict;
import io.quorumwatch.restart.RestartAdvice;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The replica m0 of a real recording stops streaming. Its tag and the default /config are added. */
@Tag("simulation")
class DelayedReplicaTest {

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void itBlocksNoRestartIfItMayNeverLead(boolean nofailover, @TempDir Path directory) throws IOException {
        Replayed run = new EditedRecording("patroni/replica-not-streaming")
                .edit(scrape -> {
                    JsonObject status = scrape.getJsonObject("responses", JsonObject.of())
                            .getJsonObject("status", JsonObject.of())
                            .getJsonObject("json");
                    if (status != null) {
                        scrape.getJsonObject("responses")
                                .put("config", JsonObject.of("status", 200, "json", JsonObject.of("ttl", 30)));
                    }
                    if (status != null && scrape.getString("member").equals("m0")) {
                        status.put("tags", JsonObject.of("nofailover", nofailover));
                    }
                })
                .replay(directory);
        Verdict fired = run.firstFiring("replica-not-streaming");
        assertThat(fired.subject()).isEqualTo("m0");

        for (String other : List.of("m1", "m2")) {
            RestartAdvice advice = run.adviceAt(run.secondOf(fired.at()) + 2, other);
            assertThat(advice.safe()).as(advice.message()).isEqualTo(nofailover);
        }
    }
}
