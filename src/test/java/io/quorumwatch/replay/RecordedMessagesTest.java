package io.quorumwatch.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.config.Maintenance;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What people are told of recorded faults and routine work on real servers. */
@Tag("simulation")
class RecordedMessagesTest {

    private final List<String> messages = new ArrayList<>();

    @Test
    void aPackageRestartAndARebootOfEachHostSendNothing() {
        assertThat(play("recordings/etcd/patching").incidents()).isNotEmpty();
        assertThat(messages).isEmpty();
    }

    @Test
    void aWindowDoesNotExplainAnOutageThatBeganBeforeIt() {
        Incident page = Replayed.of("recordings/etcd/kill-majority").incidents().stream()
                .filter(each -> each.severity().pages())
                .findFirst()
                .orElseThrow();
        Instant from = page.at().plusSeconds(5);

        Replayed silenced = play(
                "recordings/etcd/kill-majority",
                new Maintenance(Set.of(page.watched()), Set.of(), from, from.plusSeconds(600), true, null));

        Incident during = silenced.incidentAt(silenced.secondOf(from) + 20);
        assertThat(during.conditions()).anyMatch(each -> each.heldBackBy() != null);
        assertThat(during.causes()).extracting(RankedCause::cause).containsExactly("member-stopped");
    }

    private Replayed play(String recording, Maintenance... windows) {
        Path directory = Path.of("src/test/resources", recording);
        Replay replay = new Replay(
                TestClusters.load(directory.resolve(RecordingFiles.CONFIG)), Profiles.load(), Replay.Sight.ALL);
        replay.declare(List.of(windows));
        replay.showMessages(message -> messages.add(message.text()));
        return Replayed.of(directory, replay);
    }
}
