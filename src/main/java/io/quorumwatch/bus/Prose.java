package io.quorumwatch.bus;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Small pieces of English for messages.
 *
 * @hidden
 */
public final class Prose {

    private static final int MAX_NAMED = 5;

    /** Any other first word may be a name, and keeps its capital. */
    private static final Pattern OPENING = Pattern.compile(
            "^(An?|The|Each|There|All|No|One|Two|Many|Several|Some|Clients|Members|Nodes|Writes|Peer|Message) ");

    /** Further words that begin a summary. In lower case they may be a member's name, so a sentence does not capitalize them. */
    private static final Pattern COMMON_WORD = Pattern.compile(
            OPENING.pattern()
                    + "|^(Client|Committed|Compaction|Connected|Expensive|Far|Heartbeats|Messages|Nothing|Object|Quorum|Reads|Rounds|Snapshot|Strict) ");

    /** How a general statement refers to the member that it is about. */
    private static final Pattern SOME_MEMBER =
            Pattern.compile("(?<!\\S)(?:a|the|a running) (?:member|node|server)(?='s |$| (?!that ))");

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
        return COMMON_WORD
                .matcher(sentence)
                .replaceFirst(opening -> opening.group().toLowerCase(Locale.ROOT));
    }

    /** Turns a clause into a sentence, unless it is empty. A first word that may be a name keeps its case. */
    public static String sentence(String clause) {
        if (clause.isEmpty()) {
            return "";
        }
        String capitalized = clause.substring(0, 1).toUpperCase(Locale.ROOT) + clause.substring(1);
        return (OPENING.matcher(capitalized).find() ? capitalized : clause) + ".";
    }

    /** Names the members or links that a general statement is about: "a node is sealed" becomes "n1 is sealed". */
    public static String about(String statement, List<String> subjects) {
        if (subjects.stream().allMatch(subject -> mentions(statement, subject))) {
            return statement;
        }
        Matcher member = SOME_MEMBER.matcher(statement);
        if (!member.find() || subjects.stream().anyMatch(subject -> subject.contains("->"))) {
            return statement + " (" + list(subjects) + ")";
        }
        String before = statement.substring(0, member.start());
        String after = statement.substring(member.end());
        if (subjects.size() > 1 && after.startsWith("'s")) {
            return statement + " (" + list(subjects) + ")";
        }
        // The verb is in the singular.
        boolean each = subjects.size() > 1 && before.isEmpty();
        return before + (each ? "each of " : "") + list(subjects) + after;
    }

    /** Whether the text has this name, and not only a longer one that contains it. */
    public static boolean mentions(String text, String name) {
        return Pattern.compile("(?<![\\w-])" + Pattern.quote(name) + "(?!-?\\w)")
                .matcher(text)
                .find();
    }
}
