package io.quorumwatch.config;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The keys that a profile allows under a cluster's {@code thresholds}.
 *
 * @param comparisons {@code above} or {@code below}, for each condition that is a threshold rule
 * @hidden
 */
public record ProfileKeys(Set<String> conditions, Map<String, NumberRange> limits, Map<String, String> comparisons) {

    /** No keys. */
    public static final ProfileKeys NONE = new ProfileKeys(Set.of(), Map.of(), Map.of());

    ProfileKeys plus(Set<String> moreConditions, Map<String, NumberRange> moreLimits) {
        Set<String> allConditions = new HashSet<>(conditions);
        allConditions.addAll(moreConditions);
        Map<String, NumberRange> allLimits = new HashMap<>(limits);
        allLimits.putAll(moreLimits);
        return new ProfileKeys(allConditions, allLimits, comparisons);
    }

    /** Reads the override of a rule's threshold; null if there is none. */
    @Nullable
    Double readThreshold(String condition, Section override) {
        String comparison = comparisons.get(condition);
        Setting setting = comparison == null ? null : override.find(comparison);
        if (setting == null) {
            return null;
        }
        Double threshold = parseThreshold(setting.characters());
        if (threshold == null) {
            setting.refuse("a number or a duration");
        }
        return threshold;
    }

    /** Parses a finite decimal number, or a duration as seconds; null if the text is neither. */
    public static @Nullable Double parseThreshold(String text) {
        Duration duration = DurationText.parse(text);
        if (duration != null) {
            return duration.toMillis() / 1000.0;
        }
        boolean decimal = text.matches("[-+]?(\\d{1,30}(\\.\\d{0,30})?|\\.\\d{1,30})([eE][-+]?\\d{1,2})?");
        return decimal ? Double.valueOf(text) : null;
    }
}
