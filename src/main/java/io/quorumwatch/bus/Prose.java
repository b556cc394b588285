package io.quorumwatch.bus;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Small pieces of English for messages. */
public final class Prose {

    private static final int MAX_NAMED = 5;

    /** Any other first word may be a name, and keeps its capital. */
    private static final Pattern OPENING =
            Pattern.compile("^(An?|The|There|All|No|One|Two|Many|Several|Some|Clients|Members|Nodes|Writes) ");

    private Prose() {}

    /** For example, "a, b and c". A long list ends with the number of the others. */
    public static String list(List<String> names) {
        if (names.size() > MAX_NAMED) {
            return String.join(", ", names.subList(0, MAX_NAMED)) + " and " + (names.size() - MAX_NAMED) + " more";
        }
        int last = names.size() - 1;
        return last < 1
                ? String.join("", names)
                : String.join(", ", names.subList(0, last)) + " and " + names.get(last);
    }

    /** Turns the first sentence of a text into part of another sentence. */
    public static String clause(String text) {
        String sentence = text.split("\\.(\\s|$)", 2)[0];
        return OPENING.matcher(sentence).replaceFirst(opening -> opening.group().toLowerCase(Locale.ROOT));
    }

    /** Turns a clause into a sentence, unless it is empty. A first word that may be a name keeps its case. */
    public static String sentence(String clause) {
        if (clause.isEmpty()) {
            return "";
        }
        String capitalized = clause.substring(0, 1).toUpperCase(Locale.ROOT) + clause.substring(1);
        return (OPENING.matcher(capitalized).find() ? capitalized : clause) + ".";
    }

    /** Adds the members or links that a general statement is about, unless it names them. */
    public static String about(String statement, List<String> subjects) {
        return subjects.stream().allMatch(statement::contains) ? statement : statement + " (" + list(subjects) + ")";
    }
}
