package io.quorumwatch.desk.evidence;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Something that was found, with values and times a person can check.
 *
 * @param truth whether it is so
 * @param words what was found, true or not; or what would have to be known. Of most facts it is never asked: they speak for causes
 *     that are none, every second of every incident.
 */
public record Fact(Truth truth, Supplier<String> words) {

    public static Fact observed(Supplier<String> text) {
        return new Fact(Truth.TRUE, text);
    }

    public static Fact unknown(Supplier<String> text) {
        return new Fact(Truth.UNKNOWN, text);
    }

    public static Fact of(boolean truth, Supplier<String> whenTrue, Supplier<String> whenFalse) {
        return new Fact(Truth.of(truth), truth ? whenTrue : whenFalse);
    }

    public static Fact of(
            Truth truth, Supplier<String> whenTrue, Supplier<String> whenFalse, Supplier<String> whenUnknown) {
        return new Fact(truth, truth == Truth.TRUE ? whenTrue : truth == Truth.FALSE ? whenFalse : whenUnknown);
    }

    public String text() {
        return words.get();
    }

    public boolean isTrue() {
        return truth == Truth.TRUE;
    }

    /** A time as people read it, to the second. */
    public static String time(@Nullable Instant at) {
        return at == null
                ? "an unknown time"
                : at.truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /**
     * Facts as a person would write them.
     *
     * @hidden
     */
    public static String inWords(Map<String, Object> facts) {
        return facts.entrySet().stream()
                .map(fact -> fact.getKey().replace('_', ' ') + " " + fact.getValue())
                .collect(Collectors.joining(", "));
    }

    /** Several names as people read them. */
    public static String list(Collection<String> names) {
        return String.join(", ", names);
    }
}
