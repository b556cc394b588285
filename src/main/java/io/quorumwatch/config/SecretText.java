package io.quorumwatch.config;

import io.quorumwatch.config.text.FileText;
import java.io.IOException;
import java.util.regex.Pattern;

/**
 * What stands in a file with a secret.
 *
 * @hidden
 */
public final class SecretText {

    private static final String SPACE = "[\\p{javaWhitespace}\\p{Z}\\u200B\\uFEFF]";
    private static final Pattern PADDING = Pattern.compile("\\A" + SPACE + "+|(?<!" + SPACE + ")" + SPACE + "++\\z");

    private SecretText() {}

    /** The secret, without the space around it that editors leave. */
    public static String of(byte[] content) throws IOException {
        return strip(FileText.decode(content));
    }

    /** Also removes a byte order mark, and the no-break and zero-width spaces that a copy from a web page can bring. */
    static String strip(String text) {
        return PADDING.matcher(text).replaceAll("");
    }

    /** Whether it is one line of text: a second one would break the header that it is sent in. */
    public static boolean isOneLine(String secret) {
        return secret.chars().noneMatch(Character::isISOControl);
    }
}
