package io.quorumwatch.catalogue.runbook;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One alternative of a next step. A destructive step cannot be declared without a precondition and a backup.
 *
 * @param requires preconditions that must all be observed
 * @param unless preconditions of which none may be observed
 * @param template the text; for a destructive step it starts with the backup
 * @param check the start of the text that only says what to check, which is all that a guess gets; empty if it has none
 * @param brief the first safe action, which a message shows instead of the text; empty if none is declared
 * @param actions what the part that a message shows asks for
 * @param then what the rest of the text asks for
 */
public record Remedy(
        List<String> requires,
        List<String> unless,
        String template,
        boolean destructive,
        Restarts restarts,
        String check,
        String brief,
        List<ActionSpec> actions,
        List<ActionSpec> then) {

    /** Precondition: a majority of the voters, not counting this member, is healthy and holds the data. */
    public static final String HEALTHY_MAJORITY = "healthy-majority";

    /** Prefix of a precondition that holds while a signal of the step's member is above 0. */
    public static final String SIGNAL = "signal.";

    public Remedy {
        requires = List.copyOf(requires);
        unless = List.copyOf(unless);
    }

    /** This alternative without the part that changes or rules out anything. */
    public Remedy onlyCheck() {
        return new Remedy(
                requires,
                unless,
                check,
                false,
                Restarts.NONE,
                check,
                brief,
                actions,
                then.stream().filter(ActionSpec::inspects).toList());
    }

    /** The part that a message shows: the brief, the check before a restart, or else all of it. A text is never cut. */
    public Remedy firstStep() {
        if (brief.isEmpty() && (check.isEmpty() || restarts == Restarts.NONE)) {
            return this;
        }
        String text = brief.isEmpty() ? check : brief;
        return new Remedy(
                requires,
                unless,
                text,
                false,
                Restarts.declaredBy(actions, Restarts.NONE.forStep(text)),
                "",
                "",
                actions,
                List.of());
    }

    /** All that the text asks for, in order. */
    public List<ActionSpec> allActions() {
        return Stream.concat(actions.stream(), then.stream()).toList();
    }

    /** Whether it declares its actions, and none of them changes anything. */
    public boolean onlyInspects() {
        return !actions.isEmpty() && allActions().stream().allMatch(ActionSpec::inspects);
    }

    public boolean isConditional() {
        return !requires.isEmpty() || !unless.isEmpty();
    }

    /** Only the text can tell for a user's remedy that declares nothing. */
    public boolean mayRestart() {
        return restarts == Restarts.UNDECLARED
                ? Pattern.compile("(?i)\\b(restart|stop|kill|reboot)")
                        .matcher(template)
                        .find()
                : restarts != Restarts.NONE;
    }
}
