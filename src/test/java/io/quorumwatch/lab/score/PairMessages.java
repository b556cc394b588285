package io.quorumwatch.lab.score;

import static io.quorumwatch.lab.score.ClientView.SAMPLING_MILLIS;
import static io.quorumwatch.lab.score.Statements.TOLERANCE_MILLIS;

import io.quorumwatch.lab.score.Observed.Chat;
import io.quorumwatch.lab.score.Score.Check;
import io.quorumwatch.lab.score.Score.Miss;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Compares the chat messages of a pair, as a person reads them, with the real processes through both faults and both repairs. */
final class PairMessages {

    /** A step that only gathers evidence. One that acts, or that follows a refusal, may rightly be about another member. */
    private static final Pattern INSPECTS = Pattern.compile("Next: (Read|Check|Find out|Search) .*");

    private static final Pattern OUTAGE = Pattern.compile("(Firing|Updated) \\(\\w+\\): \\S+ is down\\b.*");
    private static final Pattern CLAUSE_END = Pattern.compile("[.:;]( |$)|, but |\\n");

    private static final Pattern PRESENT_FAULT = Pattern.compile(
            "\\b(keeps? \\w+ing|refuses? connections|(does|do) not (respond|follow|serve)"
                    + "|(is|are) (still )?(cut off|stopped|frozen|failing|flapping|lagging|not \\w+ing)|cannot (reach|write)|shares? no leader)\\b");

    private final Truth truth;
    private final Ground ground;
    private final List<Miss> misses = new ArrayList<>();

    PairMessages(Truth truth) {
        this.truth = truth;
        ground = new Ground(truth);
    }

    List<Miss> misses(Observed observed) {
        for (Chat message : observed.chat()) {
            if (message.at() <= truth.endedAt() && !message.text().startsWith("Resolved")) {
                checkStep(message);
                checkAbsentVoters(message);
                checkTense(message);
            }
        }
        if (observed.openAt(truth.endedAt()).isPresent()) {
            misses.add(
                    new Miss(Check.NO_RESOLUTION, "the incident was still open at " + truth.relative(truth.endedAt())));
        }
        return misses;
    }

    private void checkStep(Chat message) {
        List<String> inTitle = membersIn(title(message));
        message.text()
                .lines()
                .filter(INSPECTS.asMatchPredicate())
                .map(this::membersIn)
                .forEach(inStep -> {
                    if (!inTitle.isEmpty() && !inStep.isEmpty() && Collections.disjoint(inTitle, inStep)) {
                        miss(Check.WRONG_STEP, message, "the title names " + inTitle + ", and the step " + inStep);
                    }
                });
    }

    private void checkAbsentVoters(Chat message) {
        if (!OUTAGE.matcher(title(message)).matches()) {
            return;
        }
        String statements = message.text()
                .lines()
                .takeWhile(line -> !line.startsWith("Next: "))
                .collect(Collectors.joining("\n"));
        List<String> named = membersIn(statements);
        members().stream()
                .filter(member -> !named.contains(member))
                .filter(member ->
                        ground.isAbsent(member, message.at() - TOLERANCE_MILLIS, message.at() + SAMPLING_MILLIS))
                .forEach(member -> miss(Check.UNNAMED_VOTER, message, member + " is absent"));
    }

    /** A clause that names no member is about a past fault once all are repaired. */
    private void checkTense(Chat message) {
        CLAUSE_END
                .splitAsStream(message.text())
                .filter(PRESENT_FAULT.asPredicate())
                .forEach(clause -> {
                    List<String> named = membersIn(clause);
                    boolean over = (named.isEmpty() ? members() : named)
                            .stream()
                                    .allMatch(member -> ground.isRepaired(
                                            member, message.at() - TOLERANCE_MILLIS, message.at() + SAMPLING_MILLIS));
                    if (over) {
                        miss(Check.PAST_AS_PRESENT, message, '"' + clause.strip() + '"');
                    }
                });
    }

    private static String title(Chat message) {
        return message.text().lines().findFirst().orElse("");
    }

    private List<String> members() {
        return truth.writes().keySet().stream().sorted().toList();
    }

    private List<String> membersIn(String text) {
        return members().stream()
                .filter(member -> Pattern.compile("\\b" + Pattern.quote(member) + "\\b")
                        .matcher(text)
                        .find())
                .toList();
    }

    private void miss(Check check, Chat message, String detail) {
        misses.add(new Miss(check, "in the message at " + truth.relative(message.at()) + ", " + detail));
    }
}
