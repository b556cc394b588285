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
        Replayed run = replayUntilAllHaveStopped(1000);

        assertThat(run.adviceAt(END, "m0").safe()).isTrue();
        assertThat(run.adviceAt(END, "m1").safe()).isFalse();
        assertThat(run.adviceAt(END, "m2").safe()).isFalse();
        assertThat(run.incidentAt(END).situations().get(0).next()).contains("Do not start m1 on its old data");
    }

    @Test
    void aMemberThatStartedEmptyHoldsNobodyBack() throws IOException {
        Replayed run = replayUntilAllHaveStopped(1);

        assertThat(run.adviceAt(END, "m1").safe()).isTrue();
        assertThat(run.adviceAt(END, "m2").safe()).isTrue();
    }

    /** All members have the revision 1000, until m0 restarts alone with the given one. It stops at second 45. */
    private Replayed replayUntilAllHaveStopped(int revisionAfterRestart) throws IOException {
        EditedRecording recording = new EditedRecording("etcd/force-new-cluster").freeze(42, END);
        return recording
                .edit(scrape -> {
                    double second = recording.secondOf(scrape);
                    if (second > 45) {
                        scrape.getMap().keySet().retainAll(List.of("at", "took", "member"));
                        scrape.put("error", "refused");
                    } else if (scrape.containsKey("body")) {
                        String revision = "$1 " + (second > 25 ? revisionAfterRestart : 1000);
                        scrape.put(
                                "body",
                                scrape.getString("body")
                                        .replaceAll("(?m)^(etcd_debugging_mvcc_current_revision) .*", revision));
                    }
                })
                .replay(directory);
    }
}
