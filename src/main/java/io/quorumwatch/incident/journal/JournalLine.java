package io.quorumwatch.incident.journal;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * One line of the journal: {@code {"hash":"…","record":{…}}}. The hash is that of the line before it and of the record as it stands there,
 * so that a record which is changed, added or taken out breaks the chain at its place. Pure.
 *
 * @param hash SHA-256, 64 hexadecimal digits
 * @param record a JSON object
 */
record JournalLine(String hash, String record) {

    /** What stands in the place of a hash before the first line. */
    static final String BEGINNING = "0".repeat(64);

    private static final String HEAD = "{\"hash\":\"";
    private static final String MIDDLE = "\",\"record\":";
    private static final int RECORD = HEAD.length() + BEGINNING.length() + MIDDLE.length();

    /** The line that writes the record down behind the line of this hash. */
    static JournalLine after(String hashBefore, String record) {
        return new JournalLine(hash(hashBefore, record), record);
    }

    /** The line that stands there; null when it is none, whatever its hash says. */
    static @Nullable JournalLine parse(String text) {
        boolean isLine = text.length() > RECORD + 1
                && text.startsWith(HEAD)
                && text.startsWith(MIDDLE, RECORD - MIDDLE.length())
                && text.endsWith("}");
        return isLine
                ? new JournalLine(
                        text.substring(HEAD.length(), RECORD - MIDDLE.length()),
                        text.substring(RECORD, text.length() - 1))
                : null;
    }

    /** Whether it is what was written down behind the line of this hash. */
    boolean follows(String hashBefore) {
        return hash.equals(hash(hashBefore, record));
    }

    /** As it stands in the file, without a line end. */
    String text() {
        return HEAD + hash + MIDDLE + record + '}';
    }

    private static String hash(String before, String record) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(before.getBytes(StandardCharsets.US_ASCII));
            return HexFormat.of().formatHex(digest.digest(record.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException everyJavaHasIt) {
            throw new IllegalStateException(everyJavaHasIt);
        }
    }
}
