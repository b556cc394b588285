package io.quorumwatch.cli.replay;

import static io.quorumwatch.cli.replay.Replayed.END;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A recorded etcd loses its majority and recovers, while two of its voters share a host. */
@Tag("simulation")
class SharedHostTest {

    @Test
    void anOutageResolvesAlthoughTheWarningStays(@TempDir Path directory) throws IOException {
        Replayed run = new EditedRecording("etcd/kill-majority")
                .configure(text -> text.replaceAll("\\{name: m[01],", "$0 host: a,")
                        .replace("thresholds: {}", "thresholds: {voters-share-host: 2s}"))
                .replay(directory);

        assertThat(run.firingAt(END)).contains("voters-share-host");
        assertThat(run.incidentAt(END).summary()).contains("has recovered", "It was down for 58 s");
    }
}
