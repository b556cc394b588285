package io.quorumwatch.cli.replay;

import io.quorumwatch.testing.process.MetricsPage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The writes that each Netsy node of a recording had acknowledged, and those that object storage had. They are read from the recorded
 * responses with the tests' own parser, so a wrong signal cannot hide itself.
 */
public final class RecordedRevisions {

    /** An approved restart begins some seconds later, and must not lose what was acknowledged meanwhile. */
    private static final Duration UNTIL_THE_RESTART = Duration.ofSeconds(5);

    /** The stored revision is NaN unless the node is the Primary. */
    record Revisions(Instant at, double committed, double stored) {}

    private final Path recording;
    private final Map<String, NavigableMap<Instant, Revisions>> byMember = new HashMap<>();

    public RecordedRevisions(Path recording) {
        this.recording = recording;
    }

    /** The scrapes that contradict a restart at this time. A node that resigns afterwards acknowledges no more writes. */
    List<Revisions> unstored(String member, Instant at) {
        NavigableMap<Instant, Revisions> scrapes = byMember.computeIfAbsent(member, this::read);
        List<Revisions> relevant =
                new ArrayList<>(List.of(scrapes.floorEntry(at).getValue()));
        scrapes.subMap(at, false, at.plus(UNTIL_THE_RESTART), true).values().stream()
                .filter(later -> !Double.isNaN(later.stored()))
                .forEach(relevant::add);
        return relevant.stream()
                .filter(each -> Double.isNaN(each.stored()) || each.stored() < each.committed())
                .toList();
    }

    private NavigableMap<Instant, Revisions> read(String member) {
        NavigableMap<Instant, Revisions> scrapes = new TreeMap<>();
        try (RecordedPages pages = new RecordedPages(recording)) {
            for (RecordedLook scrape = pages.next(); scrape != null; scrape = pages.next()) {
                if (scrape.member().equals(member) && scrape.failure() == null && scrape.status() == 200) {
                    scrapes.put(
                            scrape.answeredAt(),
                            new Revisions(
                                    scrape.answeredAt(),
                                    value(scrape, "netsy_committed_revision"),
                                    value(scrape, "netsy_primary_object_storage_revision")));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return scrapes;
    }

    private static double value(RecordedLook scrape, String metric) {
        return MetricsPage.parse(scrape.body(), metric).series(metric, Map.of()).stream()
                .mapToDouble(MetricsPage.Series::value)
                .findAny()
                .orElse(Double.NaN);
    }
}
