package io.quorumwatch.internal;

import java.util.stream.Stream;

/** Which characters are text, and which the process's locale can represent. */
public final class Unicode {

    /**
     * A character class of the invisible format characters, such as bidirectional overrides. It leaves out the two zero-width joiners,
     * which belong to the spelling of Persian and Indic scripts and of emoji.
     */
    public static final String HIDDEN = "[\\p{Cf}&&[^\\u200C\\u200D]]";

    /** The JVM puts this in place of the bytes of an argument or variable that it cannot decode. */
    private static final char REPLACEMENT = '\uFFFD';

    private Unicode() {}

    /** Whether the JVM has lost a part of this argument or environment variable. */
    public static boolean isDamaged(String text) {
        return text.indexOf(REPLACEMENT) >= 0;
    }

    /** For example {@code the locale C (ANSI_X3.4-1968)}. The encoding is that of arguments and file names. */
    public static String describeLocale() {
        String locale = Stream.of("LC_ALL", "LC_CTYPE", "LANG")
                .map(System::getenv)
                .filter(value -> value != null && !value.isEmpty())
                .findFirst()
                .orElse("C");
        return "the locale " + locale + " (" + System.getProperty("sun.jnu.encoding") + ")";
    }

    /** What to expect instead of a path that the file system has rejected. */
    public static String expectedPath(String rejected, String expected) {
        return rejected.chars().allMatch(each -> each < 0x80)
                ? expected
                : "a path that " + describeLocale() + " can represent; set LC_ALL=C.UTF-8";
    }
}
