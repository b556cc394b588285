package io.quorumwatch.config.text;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses timestamps with a UTC offset: RFC 3339, and the forms that YAML, {@code date} and Git print.
 *
 * @hidden
 */
public final class TimeText {

    /** What is allowed, for messages. */
    public static final String ALLOWED =
            "a timestamp with a UTC offset, such as 2027-01-15T22:00:00Z or 2027-01-15T23:00:00+01:00";

    private static final Pattern FORM = Pattern.compile(
            "(\\d{4}-\\d\\d-\\d\\d)(?:T| +)([\\d:.]+) *(?:Z|UTC|GMT|([+-][\\d:]+))", Pattern.CASE_INSENSITIVE);

    private TimeText() {}

    /** Returns null if the text is invalid or has no offset. */
    public static @Nullable Instant parse(String text) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches()) {
            return null;
        }
        try {
            ZoneOffset offset = parts.group(3) == null ? ZoneOffset.UTC : ZoneOffset.of(parts.group(3));
            return LocalDateTime.parse(parts.group(1) + "T" + parts.group(2)).toInstant(offset);
        } catch (DateTimeException invalid) {
            return null;
        }
    }
}
