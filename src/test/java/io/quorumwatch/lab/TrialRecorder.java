package io.quorumwatch.lab;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorumwatch.cli.replay.Recorder;
import io.quorumwatch.cli.replay.RecordingFiles;
import io.quorumwatch.cli.replay.RecordingQueue;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.scrape.ScrapeSettings;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** Records one cluster as {@code quorumwatch record} does, and then removes the metrics that no rule is likely to need. */
final class TrialRecorder implements AutoCloseable {

    private static final Profiles PROFILES = Profiles.load();
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long QUEUE_BYTES = 64 << 20;

    private final Vertx vertx;
    private final Path pages;
    private final Predicate<String> isRecorded;
    private final RecordingQueue queue;
    private final String deployment;

    TrialRecorder(Vertx vertx, ClusterConfig cluster, Path directory, Predicate<String> isRecorded) throws IOException {
        this.vertx = vertx;
        this.isRecorded = isRecorded;
        pages = directory.resolve(RecordingFiles.PAGES);
        SystemClock clock = new SystemClock();
        queue = new RecordingQueue(Map.of(cluster, directory), List.of(), QUEUE_BYTES, clock);
        deployment = vertx.deployVerticle(
                        new Recorder(List.of(cluster), PROFILES, queue, ScrapeSettings.forVersion("lab"), clock))
                .await();
    }

    @Override
    public void close() throws IOException {
        vertx.undeploy(deployment).await();
        queue.close();
        if (queue.failure() != null || queue.tally().lostLooks() > 0) {
            throw new IOException("the recording is incomplete", queue.failure());
        }
        Path trimmed = pages.resolveSibling("trimmed.gz");
        try (GZIPInputStream in = new GZIPInputStream(Files.newInputStream(pages), 1 << 16);
                MappingIterator<ObjectNode> scrapes =
                        JSON.readerFor(ObjectNode.class).readValues(in);
                Writer out = new OutputStreamWriter(new GZIPOutputStream(Files.newOutputStream(trimmed)), UTF_8)) {
            while (scrapes.hasNextValue()) {
                ObjectNode scrape = scrapes.nextValue();
                if (scrape.has("body")) {
                    scrape.put(
                            "body",
                            scrape.get("body")
                                    .asText()
                                    .lines()
                                    .filter(isRecorded)
                                    .collect(Collectors.joining("\n", "", "\n")));
                }
                out.write(JSON.writeValueAsString(scrape) + "\n");
            }
        }
        Files.move(trimmed, pages, StandardCopyOption.REPLACE_EXISTING);
    }
}
