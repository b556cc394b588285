package io.quorumwatch.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Keeps generated parts of the manual current. A block is the text between the lines {@code <!-- generated: NAME -->} and
 * {@code <!-- end -->}. With {@code UPDATE_DOCS=1} in the environment, each assertion first rewrites its block.
 */
public final class ManualBlocks {

    private static final String END = "<!-- end -->";

    private ManualBlocks() {}

    /** Asserts that a block holds this code, in a fence of the given language. */
    public static void assertCurrentCode(String page, String name, String language, String code) throws IOException {
        assertCurrent(page, name, "```" + language + "\n" + code.stripTrailing() + "\n```\n");
    }

    /** Asserts that a block of a page, such as {@code reference/health.md}, holds this Markdown, which ends with a line break. */
    public static synchronized void assertCurrent(String page, String name, CharSequence markdown) throws IOException {
        Path file = Path.of("src/docs", page);
        String text = Files.readString(file);
        String marker = "<!-- generated: " + name + " -->\n";
        assertThat(text).containsSubsequence(marker, END);
        int start = text.indexOf(marker) + marker.length();
        String expected = text.substring(0, start) + markdown + text.substring(text.indexOf(END, start));
        if (System.getenv("UPDATE_DOCS") != null) {
            Files.writeString(file, expected);
        }
        assertThat(file)
                .as("to regenerate \"%s\", run this test with UPDATE_DOCS=1 in the environment", name)
                .usingCharset("UTF-8")
                .hasContent(expected);
    }
}
