package io.quorumwatch.config.template;

import java.util.ArrayList;
import java.util.List;

/**
 * One Mustache tag. The compiler recurses into sections, so their depth must be known before it runs.
 *
 * @param content what stands between the delimiters, such as {@code #plain.next}
 */
record TemplateTag(String content, int start, int end) {

    /** Finds the tags in one pass, and leaves syntax errors to the compiler. */
    static List<TemplateTag> scan(String source) {
        List<TemplateTag> tags = new ArrayList<>();
        String open = "{{";
        String close = "}}";
        int start = source.indexOf(open);
        while (start >= 0) {
            int stop = source.indexOf(close, start + open.length());
            if (stop < 0) {
                break;
            }
            String content = source.substring(start + open.length(), stop).strip();
            int restart = content.startsWith("!") || content.startsWith("=") ? -1 : content.lastIndexOf(open);
            // As in the compiler, an opening delimiter that is not closed is text.
            content = restart < 0
                    ? content
                    : content.substring(restart + open.length()).strip();
            int end = stop + close.length();
            String[] delimiters = content.replace('=', ' ').strip().split(" ", -1);
            if (content.startsWith("=") && delimiters.length == 2) {
                open = delimiters[0];
                close = delimiters[1];
            } else if (!content.startsWith("!")) {
                tags.add(new TemplateTag(content, start, end));
            }
            start = source.indexOf(open, end);
        }
        return tags;
    }

    boolean opensSection() {
        return !content.isEmpty() && "#^$<".indexOf(content.charAt(0)) >= 0;
    }

    boolean closesSection() {
        return content.startsWith("/");
    }

    /** The compiler also iterates over a map's {@code entrySet}. */
    boolean opensList() {
        return content.startsWith("#")
                && List.of(BodyTemplate.NEXT_LINES, BodyTemplate.STEP_LINES, "entrySet")
                        .contains(lastName());
    }

    /** The last part of a dotted name. */
    String lastName() {
        return content.substring(content.lastIndexOf('.') + 1)
                .replaceFirst("^[#^/&{]", "")
                .strip();
    }
}
