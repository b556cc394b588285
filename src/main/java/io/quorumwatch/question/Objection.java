package io.quorumwatch.question;

import io.quorumwatch.question.Answer.State;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Evidence against a yes.
 *
 * @param topic objections with the same state and topic share a line
 * @param subject the member or link that it is about, if any
 * @param line words the line for the subjects that share it
 */
record Objection(State state, String topic, @Nullable String subject, Function<List<String>, String> line) {

    static Stream<Objection> of(State state, String text) {
        return Stream.of(new Objection(state, text, null, subjects -> text));
    }

    /** One line for each state and topic, in the order of their first objections. */
    static List<String> lines(List<Objection> objections) {
        Map<String, List<Objection>> groups = new LinkedHashMap<>();
        objections.forEach(each -> groups.computeIfAbsent(each.state + " " + each.topic, key -> new ArrayList<>())
                .add(each));
        return groups.values().stream()
                .map(group -> group.get(0)
                        .line
                        .apply(group.stream()
                                .flatMap(each -> Stream.ofNullable(each.subject))
                                .distinct()
                                .toList()))
                .distinct()
                .toList();
    }

    /** For example, "a, b and c", however many there are. */
    static String names(List<String> subjects) {
        int last = subjects.size() - 1;
        return last < 1
                ? String.join("", subjects)
                : String.join(", ", subjects.subList(0, last)) + " and " + subjects.get(last);
    }
}
