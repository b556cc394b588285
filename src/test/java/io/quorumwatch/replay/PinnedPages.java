package io.quorumwatch.replay;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** When a recording pages at its own interval, read from its {@link PinnedResults} to save a second replay. Times are in seconds. */
record PinnedPages(List<Entry> verdicts, boolean notifies) {

    private static final Path GOLDEN = Path.of("src/test/resources/golden");
    private static final Pattern ENTRY = Pattern.compile(" *(\\d+) \\S+ ([^:]+): (.*)");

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
                    Files.exists(GOLDEN.resolve("messages").resolve(name)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The recording is at least this long. */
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
                .filter(each -> each.topic().equals("incident") && each.value().matches("page|critical"))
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

    boolean outageOutlastsPageBy(long seconds) {
        long end = health().stream()
                .filter(each -> each.second() >= firstPage() && !isNotReady(each))
                .mapToLong(Entry::second)
                .findFirst()
                .orElse(length());
        return end > firstPage() + seconds + 1;
    }

    /** Whether a member was down, and chat got nothing. */
    boolean isQuietAbsence() {
        return !notifies && verdicts.stream().anyMatch(each -> each.topic().startsWith("member-down"));
    }

    private List<Entry> health() {
        return verdicts.stream().filter(each -> each.topic().equals("health")).toList();
    }

    private static boolean isNotReady(Entry health) {
        return health.value().startsWith("not_ready");
    }
}
