package io.quorumwatch.source.logs;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.vertx.core.Vertx;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log that already exists when the agent begins to follow it. */
class LastStartVertxTest {

    private static final String START = "time=2026-01-01T00:00:00Z level=INFO msg=local_db_initialized\n";
    private static final String STREAM =
            "time=2026-01-01T00:00:01Z level=INFO msg=\"received initial\" committed_revision=%d\n";
    private static final int LINE_BYTES = 100;

    private final Vertx vertx = Vertx.vertx();
    private final List<LogEvent> events = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    @AfterEach
    void close() throws Exception {
        Waiting.await(vertx.close());
    }

    /** The second size puts the start across the border of the first chunk. */
    @ParameterizedTest
    @ValueSource(ints = {0, FileTail.PIECE_BYTES - LINE_BYTES, 3 * FileTail.PIECE_BYTES})
    void netsyIsReadFromItsLastStartUnderOtherNames(int bytesSince) throws Exception {
        Path log = follow("netsy", START + STREAM.formatted(1) + START + STREAM.formatted(2) + filler(bytesSince));
        Files.writeString(log, STREAM.formatted(3), StandardOpenOption.APPEND);

        Eventually.passes(
                "the new line is read",
                Waiting.LIMIT,
                () -> assertThat(events)
                        .extracting(event -> event.name() + " " + event.field("revision"))
                        .containsExactly(
                                "earlier-node-up null",
                                "earlier-stream-started 2",
                                "log-followed null",
                                "stream-started 3"));
    }

    @Test
    void aStartBeyondTheLimitIsNotRead() throws Exception {
        follow("netsy", START + filler(LastStart.MAX_SEARCHED_BYTES + LINE_BYTES));

        assertThat(events).extracting(LogEvent::kind).containsExactly(EventKind.LOG_FOLLOWED);
    }

    @Test
    void anotherSystemIsNotReadBack() {
        assertThat(Profiles.load().logReaderFor(cluster("zipnet", directory)).startMarker())
                .isNull();
    }

    private static String filler(int bytes) {
        return ("x".repeat(LINE_BYTES - 1) + "\n").repeat(bytes / LINE_BYTES);
    }

    private static ClusterConfig cluster(String profile, Path log) {
        return TestClusters.of(
                "shop", profile, Map.of(), Duration.ofSeconds(1), List.of(Following.file("node-1", log)));
    }

    @CanIgnoreReturnValue
    private Path follow(String profile, String content) throws Exception {
        Path log = Files.writeString(directory.resolve("node-1.log"), content);
        LogFollowers followers =
                new LogFollowers(Profiles.load()::logReaderFor, events::add, LogSettings.in(null), new SystemClock());
        Waiting.await(vertx.deployVerticle(followers));
        Waiting.await(followers.apply(List.of(cluster(profile, log))));
        Eventually.passes(
                "it is followed",
                Waiting.LIMIT,
                () -> assertThat(events).anyMatch(event -> event.kind() == EventKind.LOG_FOLLOWED));
        return log;
    }
}
