package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.cli.replay.RecordingQueue.Tally;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordingQueueTest {

    private static final Instant START = Instant.parse("2026-04-18T21:33:00.123Z");
    private static final ClusterConfig KV = TestClusters.of("kv", "etcd", Map.of(), "a", "b");
    private static final long PLENTY = 1 << 20;

    @TempDir
    private Path directory;

    private final Path recording() {
        return directory.resolve("new").resolve("kv");
    }

    @Test
    void looksAreReadBackAsTheyWere() throws IOException {
        byte[] odd = {'u', 'p', ' ', '1', '\n', (byte) 0xff, 0, '"', '\\', '\n', (byte) 0xc3};
        Look page = look(0, 0, null, odd, false);
        Look again = look(0, 1_000, null, new byte[0], true);
        Look failed = look(1, 1, ScrapeFailure.TIMEOUT, null, false);
        try (RecordingQueue queue = queue(PLENTY)) {
            queue.add(page);
            queue.add(again);
            queue.add(failed);
        }
        List<RecordedLook> read = new ArrayList<>();
        try (RecordedPages pages = new RecordedPages(recording())) {
            for (RecordedLook look = pages.next(); look != null; look = pages.next()) {
                read.add(look);
            }
            assertThat(pages.isCutOff()).isFalse();
        }
        assertThat(read).hasSize(3);
        assertThat(PageText.bytes(read.get(0).body())).isEqualTo(odd);
        assertThat(read.get(0).askedAt()).isEqualTo(page.askedAt());
        assertThat(read.get(0).answeredAt()).isEqualTo(page.answeredAt());
        assertThat(read).extracting(RecordedLook::member).containsExactly("a", "b", "a");
        assertThat(read).extracting(RecordedLook::failure).containsExactly(null, ScrapeFailure.TIMEOUT, null);
        assertThat(read).extracting(RecordedLook::extra).containsExactly(false, false, true);
    }

    @Test
    void linesKeepTheirOwnTimesIfTheReadTimesAreMissing() throws IOException {
        String dated = "2026-04-18T21:33:01Z  INFO zipnet: hello";
        try (RecordingQueue queue = queue(PLENTY)) {
            queue.follow("kv", "b");
            queue.add("kv", "a", "what\nis this?", START);
            queue.add("kv", "a", dated, START.plusSeconds(5));
        }
        Files.delete(recording().resolve("a.log.times"));
        try (RecordedLogs logs = new RecordedLogs(recording(), List.of("a", "b"))) {
            assertThat(logs.members()).containsExactly("a", "b");
            assertThat(logs.next()).isEqualTo(new RecordedLine(START, "a", START + " stdout F what is this?"));
            assertThat(logs.next()).isEqualTo(new RecordedLine(Instant.parse("2026-04-18T21:33:01Z"), "a", dated));
            assertThat(logs.next()).isNull();
        }
    }

    @Test
    void whatDoesNotFitIntoMemoryIsLeftOutAndCounted() throws IOException {
        RecordingQueue queue = queue(1_000);
        try (queue) {
            queue.add(look(0, 0, null, new byte[600], false));
            queue.add("kv", "a", "x".repeat(600), START);
            queue.add(look(1, 0, ScrapeFailure.REFUSED, null, false));
        }
        Tally tally = queue.tally();
        assertThat(tally.looks()).isEqualTo(1);
        assertThat(tally.failedLooks()).isEqualTo(1);
        assertThat(tally.lines()).isZero();
        assertThat(tally.lostLooks()).isEqualTo(1);
        assertThat(tally.lostLines()).isEqualTo(1);
    }

    @Test
    void aPageThatWasTooLargeToBeKeptIsCountedToo() throws IOException {
        RecordingQueue queue = queue(PLENTY);
        try (queue) {
            queue.add(look(0, 0, null, null, false));
        }
        assertThat(queue.tally().lostLooks()).isEqualTo(1);
    }

    @Test
    void nothingIsWrittenOverAndNothingBegunWhereOneOfSeveralIsThere() throws IOException {
        ClusterConfig other = TestClusters.of("other", "etcd", Map.of(), "c");
        Path taken = Files.createDirectories(directory.resolve("other"));
        for (String name : List.of("pages.jsonl.gz", "quorumwatch.yaml", "c.log")) {
            Path file = Files.writeString(taken.resolve(name), "mine");
            Map<ClusterConfig, Path> directories = new LinkedHashMap<>();
            directories.put(KV, recording());
            directories.put(other, taken);
            assertThatThrownBy(() -> new RecordingQueue(directories, List.of(), PLENTY, new SystemClock()).close())
                    .isInstanceOf(FileAlreadyExistsException.class)
                    .hasMessageContaining(file.toString());
            assertThat(file).hasContent("mine");
            assertThat(recording()).doesNotExist();
            Files.delete(file);
        }
    }

    private RecordingQueue queue(long mostBytes) throws IOException {
        return new RecordingQueue(Map.of(KV, recording()), List.of(), mostBytes, new SystemClock());
    }

    private static Look look(
            int member, long asked, @Nullable ScrapeFailure failure, byte @Nullable [] body, boolean extra) {
        return new Look(
                "kv",
                KV.members().get(member),
                START.plusMillis(asked),
                START.plusMillis(asked + 7),
                failure,
                null,
                Page.EMPTY,
                extra,
                body == null ? null : ByteBuffer.wrap(body),
                null,
                Map.of());
    }
}
