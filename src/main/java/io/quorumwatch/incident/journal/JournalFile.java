package io.quorumwatch.incident.journal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.quorumwatch.internal.disk.FormatVersion;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One file of a journal. Blocks.
 *
 * @param path where it is
 * @param number its place in the row, from 1
 */
record JournalFile(Path path, int number) {

    private static final JsonMapper JSON = new JsonMapper();
    private static final String HEAD = "journal-";
    private static final String TAIL = ".jsonl";
    private static final Pattern NAME = Pattern.compile("journal-\\d{8}\\.jsonl");

    /** A record is some hundred bytes, that of a cluster of a thousand members some hundred thousand. */
    private static final int LONGEST_LINE = 16 * 1024 * 1024;

    /**
     * What was found in a file.
     *
     * @param hash that of its last good line; where there is none, what was to be before the first
     * @param records how many good lines it has
     * @param bytes how many bytes they take, line ends included
     * @param damage what is wrong with the line behind them; null when nothing is
     * @param isCutOff whether the file ends within a line, as it does when an agent ends while it writes
     */
    record Content(
            String hash, int records, long bytes, @Nullable String damage, boolean isCutOff) {}

    static JournalFile in(Path directory, int number) {
        String digits = String.valueOf(100_000_000 + number).substring(1);
        return new JournalFile(directory.resolve(HEAD + digits + TAIL), number);
    }

    /** The journal's files in their order. */
    static List<JournalFile> all(Path directory) throws IOException {
        List<JournalFile> files = new ArrayList<>();
        try (Stream<Path> entries = Files.list(directory)) {
            entries.filter(path ->
                            NAME.matcher(String.valueOf(path.getFileName())).matches())
                    .forEach(path -> files.add(new JournalFile(path, numberOf(path))));
        }
        files.sort(Comparator.comparing(JournalFile::number));
        return files;
    }

    private static int numberOf(Path path) {
        String name = String.valueOf(path.getFileName());
        return Integer.parseInt(name.substring(HEAD.length(), name.length() - TAIL.length()));
    }

    /**
     * Reads it until its end or the first damage.
     *
     * @param hashBefore the hash of the last line of the file before it; null takes the file's own word for it
     * @param records told of each good record
     */
    Content read(@Nullable String hashBefore, Consumer<String> records) throws IOException {
        String hash = hashBefore == null ? JournalLine.BEGINNING : hashBefore;
        int count = 0;
        long bytes = 0;
        try (BufferedReader reader = Files.newBufferedReader(path, StandardCharsets.ISO_8859_1)) {
            StringBuilder text = new StringBuilder();
            while (readLine(reader, text)) {
                boolean isWhole = text.length() > 0 && text.charAt(text.length() - 1) == '\n';
                if (!isWhole) {
                    return new Content(hash, count, bytes, text.length() > LONGEST_LINE ? "is too long" : null, true);
                }
                String decoded = utf8(text.substring(0, text.length() - 1));
                requireKnownFormat(decoded);
                JournalLine line = JournalLine.parse(decoded);
                if (line == null) {
                    return new Content(hash, count, bytes, "is malformed", false);
                }
                String before = count == 0 && hashBefore == null ? JournalRecord.previousOf(line.record()) : hash;
                if (!line.follows(before)) {
                    return new Content(hash, count, bytes, "was modified, or an earlier record was removed", false);
                }
                records.accept(line.record());
                hash = line.hash();
                count++;
                bytes += text.length();
            }
        }
        return new Content(hash, count, bytes, null, false);
    }

    /** Bytes were read as characters, one for one, so that their number is known. */
    private static String utf8(String bytes) {
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }

    /** Reads one line with its end, but no more than the longest; false at the end of the file. */
    private static boolean readLine(BufferedReader reader, StringBuilder line) throws IOException {
        line.setLength(0);
        int next = reader.read();
        while (next >= 0 && next != '\n' && line.length() <= LONGEST_LINE) {
            line.append((char) next);
            next = reader.read();
        }
        if (next == '\n') {
            line.append('\n');
        }
        return line.length() > 0;
    }

    /** Rejects a line of a newer format. Runs before the hash check, because a newer format may hash differently. */
    private void requireKnownFormat(String line) throws IOException {
        try {
            if (line.contains(FormatVersion.FIELD)) {
                FormatVersion.require(JSON.readTree(line).path("record"), JournalRecord.VERSION, path);
            }
        } catch (JsonProcessingException corrupt) {
            // The hash check reports it.
        }
    }
}
