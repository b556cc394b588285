package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.bus.ChainProgress;
import io.quorumwatch.bus.MessageReport;
import io.quorumwatch.bus.MessageStatus;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.LookReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Recordings and checkpoints, including those of earlier releases. */
@Tag("slow")
class InteropStoredDataTest {

    private static final Path FIXTURES = Path.of("src/test/resources/interop");

    @Test
    void replayingARecordingGivesTheLiveReadings() {
        InteropWatch watch = new InteropWatch("", true);
        watch.nodeA.latency = Duration.ofMillis(700);
        watch.nodeB.batchLimit = 3;
        watch.nodeB.fails = call -> call.reads(1500);
        watch.nodeB.error = "denied for provider-key";
        watch.b.execute(watch.sentByA());
        watch.b.execute(watch.a.send("x".repeat(100_000)));
        watch.a.repeatLastLog(5);
        watch.forge();
        watch.watchFor(30);
        watch.b.reorganise(15);
        watch.nodeA.callsPerMinute = 0;
        watch.watchFor(90);
        assertThat(watch.judge.fired()).contains("message-invalid", "rpc-rate-limited");

        LookReader replay = Profiles.load().readerFor(VirtualWatch.config(watch.yaml));
        assertThat(watch.recording.stream().map(look -> {
                    String body = PageText.of(Objects.requireNonNull(look.body()));
                    assertThat(body).doesNotContain("provider-key").doesNotContain("78".repeat(1000));
                    return replay.read(new Look(
                            look.watched(),
                            look.member(),
                            look.askedAt(),
                            look.answeredAt(),
                            null,
                            watch.parse(body).page(),
                            false));
                }))
                .containsExactlyElementsOf(watch.readings);
    }

    /** Two anvil nodes: a forged message is replaced, then the source block of a valid one is, and finally that message's block becomes safe. */
    @Test
    void aRecordingOfTheFirstReleaseStillReplays() throws IOException {
        Path directory = FIXTURES.resolve("recording-v1");
        List<Set<String>> changes = new ArrayList<>(List.of(Set.of()));
        try (RecordedPages pages = new RecordedPages(directory)) {
            RecordedLook look = Objects.requireNonNull(pages.next());
            VirtualWatch watch = new VirtualWatch(
                    Files.readString(directory.resolve("quorumwatch.yaml")),
                    look.askedAt(),
                    profile -> FamilyFilter.NONE);
            for (; look != null; look = pages.next()) {
                watch.look(look);
                if (!watch.firing().equals(changes.get(changes.size() - 1))) {
                    changes.add(watch.firing());
                }
            }
        }
        assertThat(changes)
                .containsExactly(
                        Set.of(),
                        Set.of("message-invalid"),
                        Set.of(),
                        Set.of("message-invalid"),
                        Set.of("message-invalid", "cross-safety-violated"));
    }

    @Test
    void aVersionOneCheckpointOpensWhole() throws IOException {
        byte[] stored = Files.readAllBytes(FIXTURES.resolve("checkpoint-v1.json"));
        InteropWatch watch = new InteropWatch();
        watch.agentRestarts(stored);
        assertThat(watch.messages().map(MessageReport::status))
                .containsExactlyInAnyOrder(MessageStatus.VALID, MessageStatus.INVALID, MessageStatus.REPLACED);
        assertThat(watch.progress("b").unchecked())
                .containsExactly(new ChainProgress.UncheckedRange(900, 999, ChainProgress.Reason.PRUNED));
        ObjectMapper json = new ObjectMapper();
        assertThat(json.readTree(watch.checkpoint())).isEqualTo(json.readTree(stored));
    }
}
