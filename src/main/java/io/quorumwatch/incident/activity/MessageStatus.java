package io.quorumwatch.incident.activity;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.quorumwatch.bus.Severity;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The message that a timeline entry is about.
 *
 * @param status such as "Firing (page)" or "Resolved"
 * @param severity null for a resolution, and for a message that is held
 * @param recordedOnce whether this delivery stands for all of its severity, so that a later retry leaves no entry
 */
public record MessageStatus(
        String status,

        @JsonSetter(nulls = Nulls.SET) @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
        Severity severity,

        boolean recordedOnce) {

    private static final Pattern RECORDED_ONCE = Pattern.compile("\\((alertmanager|webhook)\\b");

    /** For an entry from 0.13.0 or earlier, which has only its texts. */
    public static MessageStatus fromText(String receiver, String detail) {
        String status = detail.split("[,:]", 2)[0];
        Severity severity = Stream.of(Severity.values())
                .filter(each -> status.endsWith(" (" + each.word() + ")"))
                .findAny()
                .orElse(null);
        return new MessageStatus(
                status, severity, RECORDED_ONCE.matcher(receiver).find());
    }

    public boolean pages() {
        return severity != null && severity.compareTo(Severity.PAGE) >= 0;
    }
}
