package io.quorumwatch.cli.roll;

import io.quorumwatch.cli.console.CommandFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A program and its arguments, with placeholders. Names are filled in after the words are split, and no shell sees them here. */
public record CommandTemplate(List<String> words) {

    static final String HOST = "{host}";
    static final String MEMBER = "{member}";

    private static final Pattern PART = Pattern.compile("'([^']*)'|\"([^\"]*)\"|([^\\s'\"]+)|\\s+");
    private static final Pattern SHELL_SYNTAX = Pattern.compile("[|&;<>`$\\\\]");

    /** A name must also be harmless to the shell that ssh starts on the other side, and must not look like an option. */
    private static final Pattern PLAIN_NAME = Pattern.compile("[\\w:@.][\\w:@.-]*");

    private static final Pattern UNQUOTED = Pattern.compile("[\\w:@%+=,./-]+");

    /** Splits the value of an option at spaces, except within quotes. */
    public static CommandTemplate parse(String option, String text) {
        List<String> words = new ArrayList<>();
        StringBuilder word = null;
        String padded = text + " ";
        Matcher part = PART.matcher(padded);
        for (int at = 0; at < padded.length(); at = part.end()) {
            if (!part.region(at, padded.length()).lookingAt()) {
                throw CommandFailure.usage(option + ": a quote is not closed");
            }
            String bare = part.group(3);
            if (bare != null && SHELL_SYNTAX.matcher(bare).find()) {
                throw CommandFailure.usage(
                        option + ": no shell runs this command; put pipes, variables and the like into a script");
            }
            if (!part.group().isBlank()) {
                word = word == null ? new StringBuilder() : word;
                word.append(bare == null ? padded.substring(at + 1, part.end() - 1) : bare);
            } else if (word != null) {
                words.add(word.toString());
                word = null;
            }
        }
        if (words.isEmpty()) {
            throw CommandFailure.usage(option + ": the command is empty");
        }
        return new CommandTemplate(words);
    }

    boolean uses(String placeholder) {
        return words.stream().anyMatch(word -> word.contains(placeholder));
    }

    List<String> fill(@Nullable String host, String member) {
        requireUsable(host, member);
        return words.stream()
                .map(word -> word.replace(HOST, String.valueOf(host)).replace(MEMBER, member))
                .toList();
    }

    /** Refuses a name that the program would get and could misread. */
    void requireUsable(@Nullable String host, String member) {
        if (uses(HOST) && (host == null || isLoopback(host))) {
            throw CommandFailure.usage(HOST + " of " + member + " is " + (host == null ? "unknown" : host)
                    + ", which names no remote host; set the member's key host, or use " + MEMBER);
        }
        requirePlain(HOST, String.valueOf(host));
        requirePlain(MEMBER, member);
    }

    private void requirePlain(String placeholder, String name) {
        if (uses(placeholder) && !PLAIN_NAME.matcher(name).matches()) {
            throw CommandFailure.usage(
                    placeholder + " would be \"" + name + "\", which a command could read as an option or as code");
        }
    }

    private static boolean isLoopback(String host) {
        return host.matches("(?i)(.*\\.)?(ip6-)?localhost(\\..*)?|127\\.[\\d.]+|0\\.0\\.0\\.0|[0:]*:0*1?");
    }

    /** The words as a user would type them into a shell. */
    static String quote(List<String> words) {
        return words.stream()
                .map(word -> UNQUOTED.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'")
                .collect(Collectors.joining(" "));
    }
}
