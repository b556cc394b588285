package io.quorumwatch.notify;

import io.quorumwatch.bus.Severity;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The one rule for what is news: a {@link Statement} that differs from the receiver's latest message, once it has differed for long
 * enough. Changes that belong together then share a message, and a change that reverts in time needs none. Pure.
 *
 * @param current the keys of what the alert states now
 * @param latest those of its latest message
 * @param earlier those of its recent messages, oldest first
 */
record News(Set<String> current, Set<String> latest, List<String> earlier) {

    static final News NONE = new News(Set.of(), Set.of(), List.of());

    /** Bad news waits this long for what comes with it. A page does not, and neither do the first outage and cause of one. */
    static final Duration GATHERING = Duration.ofSeconds(10);

    /** Good news waits this long, because the resolution usually follows and includes it. So does a mere doubt. */
    static final Duration CONFIRMATION = Duration.ofSeconds(30);

    /** What comes and goes is news only once it has stayed, or stayed away, for this long. */
    static final Duration STABILITY = Duration.ofMinutes(2);

    private static final int MAX_REMEMBERED = 64;

    News with(Set<String> next) {
        return new News(next, latest, earlier);
    }

    /** Returns the state after a message with the current statements. */
    News sent() {
        List<String> all =
                Stream.concat(earlier.stream(), current.stream()).distinct().toList();
        return new News(current, current, all.subList(Math.max(0, all.size() - MAX_REMEMBERED), all.size()));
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
    boolean hasStatements() {
        return latest.contains(Statement.SEVERITY.key(Severity.INFO.word()));
    }

    /** Returns how long each difference from the latest message must last to be news. */
    Map<String, Duration> waits() {
        Map<String, Duration> waits = new HashMap<>();
        Stream.concat(current.stream(), latest.stream())
                .filter(key -> current.contains(key) != latest.contains(key))
                .forEach(key -> {
                    Statement kind = Statement.kindOf(key);
                    if (kind != null) {
                        waits.compute(
                                key,
                                (same, none) -> current.contains(key) ? afterBeginning(kind, key) : afterEnd(kind));
                    }
                });
        return waits;
    }

    private @Nullable Duration afterBeginning(Statement kind, String key) {
        boolean pages = current.contains(Statement.SEVERITY.key(Severity.PAGE.word()));
        boolean returns = earlier.contains(key);
        return switch (kind) {
            case SEVERITY, PAGE -> Duration.ZERO;
            case OUTAGE -> pages && !lastSaid(Statement.NOT_PROVEN) ? Duration.ZERO : GATHERING;
            case NOT_PROVEN -> CONFIRMATION;
            case CAUSE -> {
                if (returns) {
                    yield STABILITY;
                }
                yield pages && !lastSaid(Statement.CAUSE) ? Duration.ZERO : GATHERING;
            }
            case MEMBER -> returns ? STABILITY : GATHERING;
            case UNEXPLAINED -> returns ? STABILITY : CONFIRMATION;
            case DISRUPTIVE_STEP -> null;
        };
    }

    private boolean lastSaid(Statement kind) {
        return latest.stream().anyMatch(key -> Statement.kindOf(key) == kind);
    }

    private static Duration afterEnd(Statement kind) {
        return switch (kind) {
            case DISRUPTIVE_STEP -> Duration.ZERO;
            case SEVERITY, PAGE, OUTAGE, NOT_PROVEN -> CONFIRMATION;
            case CAUSE, MEMBER, UNEXPLAINED -> STABILITY;
        };
    }
}
