package io.quorumwatch.config;

import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.reader.ReaderException;

/**
 * Text to a tree of nodes that know their lines. Nodes are composed, never constructed: no tag of the file can make an object. The
 * limits keep a hostile file (aliases of aliases, ten thousand brackets) from costing more than its own size.
 */
final class YamlText {

    static final String HAS_NO_BREAK_SPACE = " has a no-break space (U+00A0), which YAML does not read as a space";

    /** Ten times the largest fleet that one process is meant to watch. */
    static final int LARGEST = 4 * 1024 * 1024;

    private YamlText() {}

    /** The root node; null when the text holds no document, or when it is broken, which is then one problem. */
    static @Nullable Node compose(String text, Problems problems) {
        LoaderOptions limits = new LoaderOptions();
        limits.setCodePointLimit(LARGEST);
        // The parser limits what aliases expand to, which their number does not tell.
        limits.setMaxAliasesForCollections(Integer.MAX_VALUE);
        try {
            return BoundedParser.compose(text, limits);
        } catch (BoundedParser.Excess tooMuch) {
            tooMuch.addTo(problems);
        } catch (MarkedYAMLException broken) {
            addBroken(broken, text, problems);
        } catch (ReaderException unreadable) {
            int line = 1
                    + (int) text.codePoints()
                            .limit(unreadable.getPosition())
                            .filter(c -> c == '\n')
                            .count();
            problems.add(
                    line,
                    "",
                    String.format(Locale.ROOT, "invalid character \\u%04X", unreadable.getCodePoint()),
                    "printable text",
                    null);
        } catch (RuntimeException hostile) {
            // SnakeYAML has limits and corner cases that end in other exceptions; a file must never end the agent with
            // a stack trace.
            // Only its own exceptions are known not to quote the file.
            String problem = hostile instanceof YAMLException ? String.valueOf(hostile.getMessage()) : "invalid YAML";
            problems.add(0, "", OneLine.of(problem), "one plain YAML document", null);
        }
        return null;
    }

    private static void addBroken(MarkedYAMLException broken, String text, Problems problems) {
        String problem = String.valueOf(broken.getProblem());
        int line = lineOf(broken.getProblemMark());
        int begun = lineOf(broken.getContextMark());
        if (problem.contains("TAB")) {
            // SnakeYAML also refuses one that YAML allows, between a key and its value.
            boolean indents = isFirst(broken.getProblemMark(), text);
            problems.add(
                    line,
                    "",
                    indents ? "tab character" : "tab character within the line",
                    indents ? "spaces for indentation" : "spaces",
                    null);
        } else if (problem.contains("another document")) {
            problems.add(line, "", "multiple YAML documents", "one document per file", null);
        } else if (problem.contains("tag is not allowed")) {
            problems.add(line, "", "unsupported type tag", "YAML without tags", null);
        } else {
            String context =
                    broken.getContext() == null ? "" : "; the error occurred " + OneLine.of(broken.getContext());
            String place = begun == 0 ? "" : " that starts on line " + begun;
            String hint = isAtVariable(broken.getProblemMark(), text)
                    ? " (inside {} or [], quote a value that contains ${NAME})"
                    : problem.contains("undefined alias") ? " (quote a value that starts with *)" : "";
            problems.add(
                    line,
                    "",
                    "YAML syntax error: " + OneLine.of(Disclosure.syntaxError(problem)),
                    "well-formed YAML" + hint + context + place + noBreakSpace(text),
                    null);
        }
    }

    /** It looks like a space, often comes from a web page, and can cause an error on a later line. */
    private static String noBreakSpace(String text) {
        int index = text.indexOf('\u00a0');
        return index < 0 ? "" : "; line " + text.substring(0, index + 1).lines().count() + HAS_NO_BREAK_SPACE;
    }

    private static boolean isAtVariable(@Nullable Mark mark, String text) {
        return mark != null && text.startsWith("${", text.offsetByCodePoints(0, mark.getIndex()) - 1);
    }

    /** Whether nothing but space stands before it in its line. */
    private static boolean isFirst(@Nullable Mark mark, String text) {
        return mark == null
                || text.codePoints()
                        .skip(mark.getIndex() - mark.getColumn())
                        .limit(mark.getColumn())
                        .allMatch(Character::isWhitespace);
    }

    private static int lineOf(@Nullable Mark mark) {
        return mark == null ? 0 : mark.getLine() + 1;
    }
}
