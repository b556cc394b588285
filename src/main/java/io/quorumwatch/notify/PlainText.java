package io.quorumwatch.notify;

import io.quorumwatch.internal.Unicode;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Prepares text that may come from a member for a field with a size limit. */
public final class PlainText {

    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cs}&&[^\\n]]|" + Unicode.HIDDEN);
    private static final String TRUNCATED = "… (truncated)";

    private PlainText() {}

    /** Replaces control characters and truncates. Counting UTF-8 bytes satisfies any definition of a character limit. */
    public static String fit(String text, int maxBytes) {
        String visible = INVISIBLE.matcher(text).replaceAll(" ");
        byte[] bytes = visible.getBytes(StandardCharsets.UTF_8);
        if (bytes.length <= maxBytes) {
            return visible;
        }
        int end = maxBytes - TRUNCATED.getBytes(StandardCharsets.UTF_8).length;
        while (isContinuation(bytes[end])) {
            end--;
        }
        return new String(bytes, 0, end, StandardCharsets.UTF_8) + TRUNCATED;
    }

    private static boolean isContinuation(byte utf8) {
        return (utf8 & 0xC0) == 0x80;
    }
}
