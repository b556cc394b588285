package io.quorumwatch.cli.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Compares results with their golden files. {@code UPDATE_GOLDEN=1} accepts a change of wording, and {@code UPDATE_GOLDEN=results} any
 * change. The latter prints each new approval, later page and new miss.
 *
 * @param mode the value of that variable, or null
 */
public record GoldenFiles(String mode, Consumer<String> report) {

    /** Maven redirects {@code System.err} to a file that nobody would read. */
    private static final PrintStream CONSOLE = new PrintStream(new FileOutputStream(FileDescriptor.err), true, UTF_8);

    private static final Pattern ENTRY = Pattern.compile("(?m)^ {0,5}(\\d+) ([^:\\n]+): (.*)$");

    /** What a file pins. */
    public enum Kind {
        VERDICTS,
        CAUSES,
        ADVICE,
        MESSAGES,
        MISSES
    }

    private record Entry(long second, String topic, String value) {}

    public GoldenFiles {
        if (mode != null && !mode.equals("1") && !mode.equals("results")) {
            throw new IllegalArgumentException("UPDATE_GOLDEN must be 1 or results, but is " + mode);
        }
    }

    public static GoldenFiles fromEnvironment() {
        return new GoldenFiles(System.getenv("UPDATE_GOLDEN"), CONSOLE::println);
    }

    /** An empty result has no file. */
    public void verify(Kind kind, Path file, String actual) throws IOException {
        String pinned = Files.exists(file) ? Files.readString(file) : "";
        if (actual.equals(pinned)) {
            return;
        }
        List<String> risks = risks(kind, pinned, actual);
        boolean onlyWording = risks.isEmpty() && isWording(kind, pinned, actual);
        if (!"results".equals(mode) && !(onlyWording && mode != null)) {
            assertThat(actual)
                    .as("%s %s; UPDATE_GOLDEN=%s accepts this", file, risks, onlyWording ? "1" : "results")
                    .isEqualTo(pinned);
        }

        risks.forEach(risk -> report.accept(file + ": " + risk));
        Files.createDirectories(file.getParent());
        Files.deleteIfExists(file);
        if (!actual.isEmpty()) {
            Files.writeString(file, actual);
        }
    }

    private static boolean isWording(Kind kind, String pinned, String actual) {
        return kind == Kind.MESSAGES
                || (kind == Kind.CAUSES && withoutSteps(pinned).equals(withoutSteps(actual)));
    }

    private static List<Entry> withoutSteps(String text) {
        return entries(text).stream()
                .filter(entry -> !entry.topic().endsWith(" step"))
                .toList();
    }

    private static List<String> risks(Kind kind, String pinned, String actual) {
        return switch (kind) {
            case ADVICE -> onlyIn(actual, pinned, entry -> entry.value().startsWith("safe "), "new approval");
            case VERDICTS -> onlyIn(pinned, actual, GoldenFiles::isPagingIncident, "later or missing page");
            case MESSAGES ->
                firstPage(actual) > firstPage(pinned)
                        ? List.of("later or missing page: it was sent at second " + firstPage(pinned))
                        : List.of();
            case MISSES ->
                actual.lines()
                        .filter(miss -> pinned.lines().noneMatch(miss::equals))
                        .map(miss -> "new miss: " + miss)
                        .toList();
            case CAUSES -> List.of();
        };
    }

    private static boolean isPagingIncident(Entry entry) {
        return entry.topic().endsWith(" incident") && entry.value().matches("page|critical");
    }

    private static long firstPage(String messages) {
        return entries(messages).stream()
                .filter(entry -> entry.value().matches("\\w+ \\((page|critical)\\).*"))
                .mapToLong(Entry::second)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Names the start of each period in which a topic matches in the first text, and not in the second. */
    private static List<String> onlyIn(String first, String second, Predicate<Entry> matches, String label) {
        List<Entry> own = entries(first);
        List<Entry> other = entries(second);
        Set<Long> seconds = new TreeSet<>();
        own.forEach(entry -> seconds.add(entry.second()));
        other.forEach(entry -> seconds.add(entry.second()));

        List<String> periods = new ArrayList<>();
        Set<String> previous = new HashSet<>();
        for (long at : seconds) {
            Set<String> topics = matchingAt(own, at, matches);
            topics.removeAll(matchingAt(other, at, matches));
            for (String topic : topics) {
                if (!previous.contains(topic)) {
                    periods.add(label + ": " + topic + " at second " + at);
                }
            }
            previous = topics;
        }
        return periods;
    }

    /** A value that lasted for less than a second counts for that second. */
    private static Set<String> matchingAt(List<Entry> entries, long second, Predicate<Entry> matches) {
        Map<String, Boolean> matching = new TreeMap<>();
        Map<String, Long> changedAt = new TreeMap<>();
        for (Entry entry : entries) {
            if (entry.second() <= second) {
                Long before = changedAt.put(entry.topic(), entry.second());
                boolean kept = before != null && before == second && matching.get(entry.topic());
                matching.put(entry.topic(), kept || matches.test(entry));
            }
        }
        matching.values().removeIf(value -> !value);
        return new TreeSet<>(matching.keySet());
    }

    private static List<Entry> entries(String text) {
        Matcher lines = ENTRY.matcher(text);
        return lines.results()
                .map(line -> new Entry(Long.parseLong(line.group(1)), line.group(2), line.group(3)))
                .toList();
    }
}
