package io.quorumwatch.incident.journal;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.health.SetClock;
import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.VirtualVertx;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JournalVertxTest {

    @TempDir
    private Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final SetClock clock = new SetClock(Memories.START);
    private final BlockingQueue<String> told = new LinkedBlockingQueue<>();

    @AfterEach
    void closeVertx() throws Exception {
        await(vertx.close());
    }

    private Journal journal(Path where) {
        return journal(where, clock);
    }

    private Journal journal(Path where, AgentClock clock) {
        return new Journal(
                StateDirectories.of(where),
                "watcher-1",
                new Journal.Listener() {
                    @Override
                    public void written() {
                        told.add("written");
                    }

                    @Override
                    public void failed(String why) {
                        told.add(why);
                    }
                },
                clock);
    }

    private String next() throws InterruptedException {
        return Objects.requireNonNull(told.poll(Waiting.SECONDS, TimeUnit.SECONDS), "nothing was written");
    }

    @Test
    void whatItWasGivenIsThereForTheNextAgent() throws Exception {
        String first = await(vertx.deployVerticle(journal(directory)));
        vertx.eventBus().publish(Addresses.INCIDENT, Memories.incident("acme"));
        assertThat(next()).isEqualTo("written");
        Journal second = journal(directory);
        await(vertx.undeploy(first));
        await(vertx.deployVerticle(second));
        assertThat(second.remembered().clusters())
                .singleElement()
                .satisfies(memory -> assertThat(memory.open()).isEqualTo(Memories.incident("acme")));
    }

    @Test
    void whatComesLastBeforeTheEndIsWrittenToo() throws Exception {
        Journal first = journal(directory);
        String deployed = await(vertx.deployVerticle(first));
        first.keep(Memories.memory("acme"));
        await(vertx.undeploy(deployed));
        Journal second = journal(directory);
        await(vertx.deployVerticle(second));
        assertThat(second.remembered().clusters())
                .singleElement()
                .satisfies(memory -> assertThat(memory.standing()).containsExactly(Memories.down("acme")));
    }

    @Test
    void whatCannotBeWrittenIsSaidAndWrittenWhenItCanBe() throws Exception {
        Path blocked = directory.resolve("blocked");
        Files.writeString(blocked, "a file where a directory should be");
        Journal journal = journal(blocked);
        await(vertx.deployVerticle(journal));
        assertThat(next()).contains("blocked");
        assertThat(journal.remembered()).isEqualTo(Remembered.NOTHING);

        journal.keep(Memories.memory("acme"));
        Files.delete(blocked);
        String now = next();
        while (!now.equals("written")) {
            now = next();
        }
        assertThat(JournalFile.all(blocked)).hasSize(1);
    }

    /** A disk that is full when everything goes wrong: neither an attempt for each incident, nor more of them than there is room for. */
    @Test
    void ofTheIncidentsThatCannotBeWrittenTheLatestWait() throws Exception {
        try (VirtualVertx time = new VirtualVertx()) {
            Path blocked = directory.resolve("blocked");
            Files.writeString(blocked, "a file where a directory should be");
            time.await(time.vertx().deployVerticle(journal(blocked, time)));
            for (int i = 0; i < Journal.MOST_WAITING + 500; i++) {
                time.vertx().eventBus().publish(Addresses.INCIDENT, Memories.incident("acme" + i));
            }
            // While nothing more comes there is an attempt a second.
            time.run(Duration.ofSeconds(3));
            Files.delete(blocked);
            time.eventually("the journal is written", () -> assertThat(told).contains("written"));

            assertThat(told).hasSizeBetween(2, 499);
            assertThat(Files.readAllLines(JournalFile.in(blocked, 1).path()))
                    .filteredOn(line -> line.contains("\"kind\":\"incident\""))
                    .hasSizeLessThanOrEqualTo(Journal.MOST_WAITING)
                    .anyMatch(line -> line.contains("acme1499"));
        }
    }

    @Test
    void whoeverKeepsNoneWritesNothing() throws Exception {
        Journal journal = new Journal(
                null,
                "watcher-1",
                new Journal.Listener() {
                    @Override
                    public void written() {
                        told.add("written");
                    }

                    @Override
                    public void failed(String why) {
                        told.add(why);
                    }
                },
                clock);
        String deployed = await(vertx.deployVerticle(journal));
        journal.keep(Memories.memory("acme"));
        await(vertx.undeploy(deployed));
        assertThat(told).isEmpty();
        assertThat(list(directory)).isZero();
    }

    private static long list(Path where) throws IOException {
        try (var files = Files.list(where)) {
            return files.count();
        }
    }
}
