package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.incident.TestAdvice;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.incident.summary.Message;
import io.quorumwatch.incident.summary.MessageComposer;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.testing.ManualBlocks;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Planned changes of a zipnet committee. UPDATE_DOCS=1 rewrites the examples of the manual. */
@Tag("simulation")
class ZipnetChangesTest {

    private static final String NEW_IDENTITY = "recordings/zipnet/lower-minimum-then-new-identity";
    private static final List<String> SERVERS = List.of("server-1", "server-2", "server-3");

    /** A fourth server joins at second 12, and server-3 is retired at 87. The configuration is never updated. */
    @Test
    void addingAndRetiringServersIsOneWarning() throws IOException {
        Replayed run = Replayed.of("recordings/zipnet/server-added");

        assertThat(run.firingAt(60)).containsExactly("server-unwatched");
        assertThat(run.adviceAt(60, "server-2").message()).doesNotContain("server-unwatched");
        assertThat(run.incidents()).map(Incident::severity).containsOnly(Severity.WARNING);
        assertThat(run.incidents())
                .map(Incident::id)
                .containsOnly(run.incidentAt(60).id());
        assertInManual("server-added", "recordings/zipnet/server-added", 60);
    }

    /** server-2 returns with a new key at second 105, and its old bundle stays. */
    @Test
    void aSurplusInTheRegistryIsSilentAndAllowsRestarts() {
        Replayed run = Replayed.of(NEW_IDENTITY);

        assertThat(run.incidents()).noneMatch(incident -> run.secondOf(incident.at()) > 100);
        assertThat(run.adviceAt(Replayed.END, "server-1").safe()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "lower-minimum-then-new-identity, 33, 37, server-1 server-2",
        "lower-minimum-then-new-identity, 45, 63, server-1",
        "lower-minimum-modelled, 132, 179, server-1 server-2",
        "lower-minimum-modelled, 186, 239, server-1"
    })
    void aHalfFinishedChangeNamesOnlyTheServersThatRemain(String recording, int from, int to, String remaining) {
        Replayed run = Replayed.of("recordings/zipnet/" + recording);
        for (int second = from; second <= to; second++) {
            RankedCause first = run.incidentAt(second).firstCause();
            assertThat(first.cause()).as("second %d", second).isEqualTo("settings-changing");
            String step = TestAdvice.withoutRefusal(first.next());
            int finish = step.indexOf("If you are changing");
            assertThat(serversIn(step.substring(finish))).as(step).containsExactly(remaining.split(" "));
            assertThat(serversIn(step.substring(0, finish)))
                    .as(step)
                    .containsExactlyElementsOf(SERVERS.stream()
                            .filter(server -> !remaining.contains(server))
                            .toList());
            for (String server : remaining.split(" ", -1)) {
                RestartAdvice advice = run.adviceAt(second, server);
                assertThat(advice.reason().word())
                        .as("second %d: %s", second, advice.message())
                        .isIn("recommended", "already-failing");
            }
            // A server that stays alone may restart, which is also the way back.
            RestartAdvice changed = run.adviceAt(second, "server-3");
            if (changed.safe()) {
                assertThat(second).isGreaterThan(from);
                assertThat(changed.reason().word()).isEqualTo("already-failing");
            }
        }
    }

    @Test
    void theManualShowsAStalledRound() throws IOException {
        assertInManual("stall", "recordings/zipnet/lower-minimum-modelled", 60);
    }

    private static void assertInManual(String block, String recording, int second) throws IOException {
        ClusterConfig cluster = TestClusters.load(Path.of("src/test/resources", recording, RecordingFiles.CONFIG))
                .get(0);
        IncidentSummary summary = new IncidentSummary(
                Replayed.of(recording).incidentAt(second),
                Profiles.load().profile(cluster).plan(cluster));
        Message message = new MessageComposer(summary).compose("");
        ManualBlocks.assertCurrent(
                "systems/zipnet.md",
                block,
                "> **%s**\n>\n> %s\n\n"
                        .formatted(message.title(), (message.factText() + " Next: " + message.step()).strip()));
    }

    private static List<String> serversIn(String text) {
        return SERVERS.stream().filter(text::contains).toList();
    }
}
