package io.quorumwatch.source.json;

import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.quorumwatch.internal.LimitText;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The limits on the structure of a member's JSON response. */
public final class JsonLimits {

    public static final int MAX_DEPTH = 100;

    /** Jackson has one exception for all of its limits, and only the message tells them apart. */
    private static final Pattern MESSAGE = Pattern.compile("(\\w+) .*exceeds the maximum allowed \\((\\d+)");

    private JsonLimits() {}

    /** Returns a predicate for "the response", such as {@code exceeds the limit of 100 levels of nesting}. */
    public static String exceeded(StreamConstraintsException failure) {
        Matcher message = MESSAGE.matcher(failure.getOriginalMessage());
        if (!message.lookingAt()) {
            return "exceeds a limit of the JSON parser";
        }
        String unit = switch (message.group(1)) {
            case "Document" -> "levels of nesting";
            case "Name" -> "characters in a field name";
            default -> "characters in a value";
        };
        return "exceeds the limit of " + LimitText.count(Long.parseLong(message.group(2))) + " " + unit;
    }
}
