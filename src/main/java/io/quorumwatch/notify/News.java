package io.quorumwatch.notify;

import io.quorumwatch.bus.Severity;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an alert states, and what its messages have stated. {@link NewsRule} decides which difference is worth a message.
 *
 * @param current the keys of what the alert states now
 * @param latest those of its latest message
 * @param earlier those of its recent messages, oldest first
 */
public record News(Set<String> current, Set<String> latest, List<String> earlier) {

    static final News NONE = new News(Set.of(), Set.of(), List.of());

    private static final int MAX_REMEMBERED = 64;

    News adding(String key) {
        return with(Stream.concat(current.stream(), Stream.of(key)).collect(Collectors.toSet()));
    }

    News with(Set<String> next) {
        return new News(next, latest, earlier);
    }

    /** Returns the state after a message with the current statements. */
    News sent() {
        Set<String> stated = current.stream()
                .filter(key -> Statement.kindOf(key) != Statement.CHANGED && Statement.kindOf(key) != Statement.ROUTINE)
                .collect(Collectors.toSet());
        List<String> all = Stream.concat(earlier.stream(), stated.stream().sorted())
                .distinct()
                .toList();
        return new News(stated, stated, all.subList(Math.max(0, all.size() - MAX_REMEMBERED), all.size()));
    }

    /** Within a maintenance window, only the severity and the withdrawal of a step can be news. */
    News silenced() {
        Predicate<String> followed = key ->
                Statement.kindOf(key) == Statement.SEVERITY || Statement.kindOf(key) == Statement.DISRUPTIVE_STEP;
        return with(
                Stream.concat(current.stream().filter(followed), latest.stream().filter(followed.negate()))
                        .collect(Collectors.toSet()));
    }

    /** Makes a return of these statements count as new. */
    News forgetting(List<String> keys) {
        return new News(
                current,
                latest,
                earlier.stream().filter(each -> !keys.contains(each)).toList());
    }

    /** Whether it was recorded by this release, and not assumed or restored from an earlier one. */
    public boolean hasStatements() {
        return latest.contains(Statement.SEVERITY.key(Severity.INFO.word()));
    }

    /** Returns the statements that have begun or ended since the latest message. */
    public List<String> differences() {
        return Stream.concat(current.stream(), latest.stream())
                .filter(key -> current.contains(key) != latest.contains(key))
                .toList();
    }

    /** Whether a disruptive step no longer applies. */
    public boolean withdrawsStep() {
        return latest.stream()
                .anyMatch(key -> Statement.kindOf(key) == Statement.DISRUPTIVE_STEP && !current.contains(key));
    }

    /** Whether the latest message made a statement of this kind that still holds. */
    boolean stillSays(Statement kind) {
        return latest.stream().anyMatch(key -> Statement.kindOf(key) == kind && current.contains(key));
    }

    /** Whether it makes a statement of this kind that the latest message did not. */
    public boolean adds(Statement kind) {
        return current.stream().anyMatch(key -> Statement.kindOf(key) == kind && !latest.contains(key));
    }

    public boolean says(Statement kind) {
        return current.stream().anyMatch(key -> Statement.kindOf(key) == kind);
    }

    /** Returns the subject of a statement of this kind that it makes, or null. */
    @Nullable
    String subjectOf(Statement kind) {
        return current.stream()
                .filter(key -> Statement.kindOf(key) == kind)
                .map(Statement::subjectOf)
                .findFirst()
                .orElse(null);
    }

    boolean lastSaid(Statement kind) {
        return latest.stream().anyMatch(key -> Statement.kindOf(key) == kind);
    }
}
