package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** etcd's {@code --force-new-cluster}, where the agent reads only metrics and so has no member list. */
class ForcedClusterTest {

    private static final double END = 70;

    @TempDir
    private Path directory;

    @Test
    void theFormerVotersStayStoppedWhenTheSurvivorStops() throws IOException {
        EditedRecording recording = new EditedRecording("etcd/force-new-cluster").freeze(42, END);
        Replayed run = recording
                .edit(scrape -> {
                    if (recording.secondOf(scrape) > 45) {
                        scrape.getMap().keySet().retainAll(List.of("at", "took", "member"));
                        scrape.put("error", "refused");
                    }
                })
                .replay(directory);

        assertThat(run.adviceAt(END, "m0").safe()).isTrue();
        assertThat(run.adviceAt(END, "m1").safe()).isFalse();
        assertThat(run.adviceAt(END, "m2").safe()).isFalse();
        assertThat(run.incidentAt(END).situations().get(0).next()).contains("Do not start m1 on its old data");
    }
}
