package io.quorumwatch.cli.replay;

import io.quorumwatch.internal.time.Instants;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.EOFException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;

/**
 * Reads {@code pages.jsonl.gz} look by look, in the order in which the answers came, holding only the looks of a few seconds.
 *
 * <p>The file is in the order of asking; a slow answer comes behind faster ones that were asked later. Whoever writes looks as they end, or
 * by several threads, gets some of them a little late into the file: within {@link #PATIENCE} they find their place. One that comes behind
 * the answer of the same member to a later look is left out: it shows the member as it was before, which would look like a counter that
 * fell. A living scraper never asks a member again before it has answered.
 *
 * <p>A file that was not finished, because whoever wrote it was killed or had no room left, is read as far as it goes.
 */
public final class RecordedPages implements Closeable {

    /** A look may stand in the file behind others that were asked so much later; less where pages are large, see {@link #MOST_HELD}. */
    static final Duration PATIENCE = Duration.ofSeconds(10);

    /** With so many characters in hand nobody is waited for who is late in the file: a recording may be larger than the memory. */
    private static final long MOST_HELD = 8L << 20;

    /** What a look without a page costs about. */
    private static final int EMPTY_LOOK = 200;

    private final Path file;
    private final WhatIsThere bytes;
    private final BufferedReader reader;
    private final LookParser parser;
    private final PriorityQueue<RecordedLook> overlapping =
            new PriorityQueue<>(Comparator.comparing(RecordedLook::answeredAt).thenComparing(RecordedLook::line));
    private final Map<String, Taken> newest = new HashMap<>();
    private Instant asked = Instant.MIN;
    private long held;
    private long line;
    private long misplaced;
    private boolean ended;

    /** The look at a member that was asked last among those that have been handed out. */
    private record Taken(Instant askedAt, long line) {}

    /**
     * Opens the recording's pages.
     *
     * @throws BadRecordingException when they are not compressed
     */
    public RecordedPages(Path directory) throws IOException {
        RecordingFormat.check(directory);
        file = directory.resolve(RecordingFiles.PAGES);
        bytes = new WhatIsThere(open(file));
        reader = new BufferedReader(new InputStreamReader(bytes, StandardCharsets.UTF_8));
        parser = new LookParser(file);
    }

    /**
     * The next look in the order of answers, or null at the end.
     *
     * @throws BadRecordingException when a line is not as it should be; the message names file, line and remedy
     */
    public @Nullable RecordedLook next() throws IOException {
        RecordedLook look = nextAnswer();
        while (look != null && isOvertaken(look)) {
            look = nextAnswer();
        }
        return look;
    }

    /** How many looks were left out because the file has them behind a later look at the same member, which is not its order. */
    public long misplaced() {
        return misplaced;
    }

    /** Whether the file was not finished; known when there is no next look. */
    public boolean isCutOff() {
        return bytes.cutOff;
    }

    private boolean isOvertaken(RecordedLook look) {
        Taken last = newest.get(look.member());
        if (last == null || !look.askedAt().isBefore(last.askedAt())) {
            newest.put(look.member(), new Taken(look.askedAt(), look.line()));
            return false;
        }
        misplaced += look.line() > last.line() ? 1 : 0;
        return true;
    }

    private static InputStream open(Path file) throws IOException {
        InputStream bytes = Files.newInputStream(file);
        try {
            return new GZIPInputStream(bytes, 1 << 16);
        } catch (EOFException | ZipException damaged) {
            bytes.close();
            throw new BadRecordingException(
                    file + ":1: the file is not compressed with gzip" + (Files.size(file) == 0 ? ", it is empty" : ""));
        } catch (IOException failure) {
            bytes.close();
            throw failure;
        }
    }

    private @Nullable String readLine() throws IOException {
        try {
            return reader.readLine();
        } catch (ZipException damaged) {
            throw parser.bad(line + 1, "is damaged: " + damaged.getMessage());
        }
    }

    /** The next look of the file, or null at the end. */
    private @Nullable RecordedLook nextLook() throws IOException {
        String text;
        do {
            text = readLine();
            line++;
            // Whoever edits a recording by hand, or joins two, easily leaves a line with nothing in it.
        } while (text != null && text.isBlank());
        if (text == null) {
            return null;
        }
        try {
            return parser.parse(text, line);
        } catch (BadRecordingException bad) {
            boolean unfinished = bytes.cutOff && readLine() == null;
            if (unfinished) {
                return null;
            }
            throw bad;
        }
    }

    private @Nullable RecordedLook nextAnswer() throws IOException {
        while (!ended && mayComeBefore(overlapping.peek())) {
            RecordedLook look = nextLook();
            if (look == null) {
                ended = true;
            } else {
                asked = Instants.later(asked, look.askedAt());
                overlapping.add(look);
                held += size(look);
            }
        }
        RecordedLook next = overlapping.poll();
        held -= next == null ? 0 : size(next);
        return next;
    }

    /** Whether the file may still have an answer that came before this one. */
    private boolean mayComeBefore(@Nullable RecordedLook first) {
        if (first == null || !first.answeredAt().isBefore(asked)) {
            return true;
        }
        return held < MOST_HELD && !first.answeredAt().plus(PATIENCE).isBefore(asked);
    }

    private static long size(RecordedLook look) {
        return EMPTY_LOOK + look.body().length();
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }

    /** Ends where an unfinished file ends, as if it were finished, and remembers that. */
    private static final class WhatIsThere extends FilterInputStream {

        private boolean cutOff;

        private WhatIsThere(InputStream bytes) {
            super(bytes);
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
        }

        @Override
        public int read(byte[] into, int from, int length) throws IOException {
            try {
                return cutOff ? -1 : super.read(into, from, length);
            } catch (EOFException unfinished) {
                cutOff = true;
                return -1;
            }
        }
    }
}
