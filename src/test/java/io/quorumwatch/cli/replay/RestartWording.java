package io.quorumwatch.cli.replay;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a next step as an operator would. The product uses declarations instead, so each is a check on the other. */
public final class RestartWording {

    private static final Pattern VERB =
            Pattern.compile("(?i)(?<![-\\w])(restart|reboot|stop|SIGTERM|kill|delete pod)(?![-\\w])");

    /** Prohibitions, nouns, a log message, and things that are stopped without stopping a member. */
    private static final Pattern HARMLESS = Pattern.compile(
            "(?i)\\b((do not|before you|refuses to|a|no|its|the|scheduled) (restart|stop)|stop (no node|no other|at any|if the|the clients)|restart no node|limit or stop)\\b");

    private RestartWording() {}

    /** The clauses that tell the reader to restart or stop something. */
    static List<String> instructions(String step) {
        return Stream.of(step.split("[.;:] "))
                .filter(clause ->
                        VERB.matcher(HARMLESS.matcher(clause).replaceAll("")).find())
                .toList();
    }

    public static boolean stops(String step, String member) {
        return instructions(step).stream()
                .anyMatch(clause -> List.of(clause.split("[\\s,.`]+")).contains(member));
    }
}
