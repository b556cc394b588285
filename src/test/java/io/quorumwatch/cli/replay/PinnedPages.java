package io.quorumwatch.cli.replay;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorumwatch.testing.RecordingIndex;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/** When a recording pages at its own interval, read from its {@link PinnedResults} to save a second replay. Times are in seconds. */
record PinnedPages(List<Entry> verdicts, boolean notifies, long recordedSeconds) {

    private static final Path GOLDEN = Path.of("src/test/resources/golden");
    private static final Pattern ENTRY = Pattern.compile(" *(\\d+) \\S+ ([^:]+): (.*)");

    private static final Pattern SCRAPED_AT = Pattern.compile("\"at\": ?(\\d+)");

    record Entry(long second, String topic, String value) {}

    static PinnedPages of(String recording) {
        String name = "recordings_" + recording.replace('/', '_') + ".txt";
        try {
            Path verdicts = GOLDEN.resolve("replay").resolve(name);
            List<String> lines = Files.exists(verdicts) ? Files.readAllLines(verdicts) : List.of();
            return new PinnedPages(
                    lines.stream()
                            .map(ENTRY::matcher)
                            .filter(Matcher::matches)
                            .map(each -> new Entry(Long.parseLong(each.group(1)), each.group(2), each.group(3)))
                            .toList(),
                    Files.exists(GOLDEN.resolve("messages").resolve(name)),
                    recordedSeconds(recording));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static long recordedSeconds(String recording) throws IOException {
        Path scrapes = RecordingIndex.DIRECTORY.resolve(recording).resolve("pages.jsonl.gz");
        if (!Files.exists(scrapes)) {
            return 0;
        }
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(new GZIPInputStream(Files.newInputStream(scrapes)), UTF_8))) {
            LongSummaryStatistics times = lines.lines()
                    .map(SCRAPED_AT::matcher)
                    .filter(Matcher::find)
                    .mapToLong(each -> Long.parseLong(each.group(1)))
                    .summaryStatistics();
            return times.getCount() == 0 ? 0 : (times.getMax() - times.getMin()) / 1000;
        }
    }

    /** The time of the last change. */
    long length() {
        return verdicts.isEmpty() ? 0 : verdicts.get(verdicts.size() - 1).second();
    }

    boolean pages() {
        return page().isPresent();
    }

    long firstPage() {
        return page().orElseThrow().second();
    }

    private Optional<Entry> page() {
        return verdicts.stream()
                .filter(each -> each.topic().equals("incident") && isPage(each))
                .findFirst();
    }

    /** Whether health is 503 at the first page. */
    boolean pagesForOutage() {
        return pages()
                && health().stream()
                        .filter(each -> each.second() <= firstPage())
                        .reduce((earlier, later) -> later)
                        .filter(PinnedPages::isNotReady)
                        .isPresent();
    }

    /** Whether the outage, or else the incident's page, goes on for this long after the first page. */
    boolean pagesFor(long seconds) {
        if (!pages()) {
            return false;
        }
        Stream<Entry> ends = pagesForOutage()
                ? health().stream().filter(each -> !isNotReady(each))
                : verdicts.stream().filter(each -> each.topic().equals("incident") && !isPage(each));
        long end = ends.mapToLong(Entry::second)
                .filter(second -> second >= firstPage())
                .findFirst()
                .orElse(recordedSeconds);
        return end > firstPage() + seconds + 1;
    }

    /** Whether a member was down, and chat got nothing. */
    boolean isQuietAbsence() {
        return !notifies && verdicts.stream().anyMatch(each -> each.topic().startsWith("member-down"));
    }

    private List<Entry> health() {
        return verdicts.stream().filter(each -> each.topic().equals("health")).toList();
    }

    private static boolean isPage(Entry incident) {
        return incident.value().matches("page|critical");
    }

    private static boolean isNotReady(Entry health) {
        return health.value().startsWith("not_ready");
    }
}
