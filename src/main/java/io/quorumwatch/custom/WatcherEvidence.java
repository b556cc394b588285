package io.quorumwatch.custom;

import io.quorumwatch.bus.Figures;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Internal: the validated evidence of one call of a watcher. Thread-safe.
 *
 * @hidden
 */
public final class WatcherEvidence {

    private static final Pattern EVIDENCE_NAME = Pattern.compile("[a-z][a-z0-9_]{0,63}");
    private static final int MAX_EVIDENCE = 16;
    private static final int MAX_TEXT_LENGTH = 300;

    /** The agent draws conclusions from evidence with these names. */
    private static final Set<String> RESERVED = Set.of(
            Figures.RECOVERING,
            Figures.CLUSTER_SERVING,
            Figures.TIMES,
            Figures.STANDS_UNTIL,
            Figures.ROUNDS_FINALIZED,
            "severity");

    private final Map<String, Object> evidence = new HashMap<>();

    /** See {@link WatcherContext#addEvidence}. */
    public synchronized void add(String key, Object value) {
        if (!EVIDENCE_NAME.matcher(key).matches() || RESERVED.contains(key)) {
            throw new IllegalArgumentException("the evidence name '" + key
                    + "' is reserved, or has other characters than lower-case letters, digits and underscores");
        }
        if (evidence.size() == MAX_EVIDENCE && !evidence.containsKey(key)) {
            throw new IllegalArgumentException("a result can have at most " + MAX_EVIDENCE + " facts");
        }
        evidence.put(key, plain(value));
    }

    public synchronized Map<String, Object> toMap() {
        return Map.copyOf(evidence);
    }

    /** Evidence is sent as JSON and persisted, so it must be small and immutable. */
    private static Object plain(Object value) {
        if (value instanceof Boolean || value instanceof Integer || value instanceof Long) {
            return value;
        }
        if (value instanceof Number number && Double.isFinite(number.doubleValue())) {
            return number.doubleValue();
        }
        String text = String.valueOf(value);
        // Without the mark, a command could act on a path that is only the start of the real one.
        boolean cut = text.codePointCount(0, text.length()) > MAX_TEXT_LENGTH;
        return (cut ? text.substring(0, text.offsetByCodePoints(0, MAX_TEXT_LENGTH - 1)) + "…" : text)
                .codePoints()
                .map(character -> Character.isISOControl(character) ? ' ' : character)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }
}
