package io.quorumwatch.notify.message;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Keeps text that may come from a member from becoming markup, a mention or a link. */
final class Escaping {

    private static final String SPECIAL = "<>@[]*`~|#&\\_./:-+=";
    private static final String LOOKALIKES = "‹›＠［］∗ˋ∼¦＃＆＼ˍ․∕꞉‐＋＝";

    private static final Pattern ACTIVE = Pattern.compile(String.join(
            "|",
            "[<>@\\[\\]*`~|#&\\\\]",
            // Emphasis, but not a snake_case name.
            "(?<![\\p{L}\\p{N}])_|_(?![\\p{L}\\p{N}])",
            // Domain names and IPv4 addresses, which some services link without a scheme.
            "(?<=\\S)\\.(?=\\p{L}|\\d+\\.\\d+\\.\\d)",
            ":(?=//)|(?<=(?i:mailto|tel)):",
            // Telegram's commands.
            "(?<![\\w/])/(?=\\w++(?!/))",
            // Lists, rules and underlined headings.
            "(?m:(?<=^ {0,8})[-+=])"));

    private static final Pattern BACKTICKS = Pattern.compile("``+");

    /** A name, address or path. None of its characters can end a code span. */
    private static final Pattern NAME = Pattern.compile("(?<![\\p{L}\\p{N}_./:-])[\\p{L}\\p{N}_./:-]*[\\p{L}\\p{N}]");

    private Escaping() {}

    /** For any field of any service. The services share no escape character, so this substitutes lookalikes, which would break a command. */
    static String inert(String text) {
        return ACTIVE.matcher(text)
                .replaceAll(found -> String.valueOf(LOOKALIKES.charAt(SPECIAL.indexOf(found.group()))));
    }

    /** Like {@link #inert}, but a name that would change goes between the marks of a code span, so that it can be pasted. */
    static String withCodeSpans(String text, String open, String close) {
        StringBuilder result = new StringBuilder();
        Matcher name = NAME.matcher(text);
        int end = 0;
        while (name.find()) {
            if (ACTIVE.matcher(name.group()).find()) {
                result.append(inert(text.substring(end, name.start())));
                result.append(open).append(name.group()).append(close);
                end = name.end();
            }
        }
        return result.append(inert(text.substring(end))).toString();
    }

    /** For an HTML element, or an attribute in double quotes. */
    static String html(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }

    /** For the inside of a Markdown code block with backticks, which the text then cannot close. */
    static String code(String text) {
        return BACKTICKS.matcher(text).replaceAll(run -> "'".repeat(run.group().length()));
    }
}
