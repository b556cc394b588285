package io.quorumwatch.incident.journal;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.internal.disk.FormatVersion;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What is written down: the JSON forms of the bus, and three of the journal's own. Pure.
 *
 * <table>
 * <caption>Records by their {@code kind}</caption>
 * <tr><td>incident</td><td>what has happened to an incident, as on the bus</td></tr>
 * <tr><td>standing</td><td>at, watched, addresses, verdicts: all that stands in a cluster from then on, each as on the bus</td></tr>
 * <tr><td>untold</td><td>at, receivers: who was told of incidents and, from then on, has not been told that they are over; their ids by
 *     receiver</td></tr>
 * <tr><td>journal</td><td>at, event (<em>begun</em>, <em>continued</em>, <em>started</em>, <em>stopped</em>), agent, previous: what has
 *     happened to the journal and its agent; the first of each file says with which hash the file before it ended</td></tr>
 * </table>
 */
final class JournalRecord {

    static final String INCIDENT = "incident";
    static final String STANDING = "standing";
    static final String UNTOLD = "untold";
    static final String JOURNAL = "journal";

    /** Every record of kind {@code journal} carries the version, including the first record of each file. */
    static final int VERSION = 1;

    private JournalRecord() {}

    static String of(Incident incident) {
        return PrivateJson.encode(JsonForm.of(incident));
    }

    static String of(ClusterMemory memory) {
        return record(
                STANDING,
                memory.at(),
                Map.of(
                        "watched",
                        memory.watched(),
                        "addresses",
                        memory.addresses().stream().sorted().toList(),
                        "verdicts",
                        memory.standing().stream().map(JsonForm::of).toList()));
    }

    static String of(Untold untold, Instant at) {
        SortedMap<String, Object> receivers = new TreeMap<>();
        untold.receivers()
                .forEach((receiver, ids) ->
                        receivers.put(receiver, ids.stream().sorted().toList()));
        return record(UNTOLD, at, Map.of("receivers", receivers));
    }

    static String of(String event, String agent, Instant at, String previous) {
        return record(
                JOURNAL,
                at,
                Map.of("event", event, FormatVersion.FIELD, VERSION, "agent", agent, "previous", previous));
    }

    private static String record(String kind, Instant at, Map<String, Object> fields) {
        SortedMap<String, Object> json = new TreeMap<>(fields);
        json.put("kind", kind);
        json.put("at", String.valueOf(JsonForm.time(at)));
        return PrivateJson.encode(json);
    }

    /**
     * What of one cluster stands, without its incident.
     *
     * @throws IllegalArgumentException when something is missing or not as it should be
     */
    static ClusterMemory memory(Map<String, Object> json) {
        List<Verdict> standing = new ArrayList<>();
        for (Object verdict : list(json, "verdicts")) {
            standing.add(JsonForm.read(Verdict.class, object(verdict)));
        }
        return new ClusterMemory(text(json, "watched"), texts(json, "addresses"), at(json), null, standing);
    }

    /**
     * Who has not been told which ends.
     *
     * @throws IllegalArgumentException when something is missing or not as it should be
     */
    static Untold untold(Map<String, Object> json) {
        Map<String, Object> receivers = object(json.get("receivers"));
        Map<String, Set<String>> untold = new TreeMap<>();
        receivers.keySet().forEach(receiver -> untold.put(receiver, texts(receivers, receiver)));
        return new Untold(untold);
    }

    /** When it was written down. */
    static Instant at(Map<String, Object> json) {
        try {
            return Instant.parse(text(json, "at"));
        } catch (DateTimeException notATime) {
            throw new IllegalArgumentException("\"at\" is not a timestamp", notATime);
        }
    }

    /** With which hash the file before this one ended, by the first record of this one. */
    static String previousOf(String first) {
        try {
            return text(PrivateJson.sortedMap(first), "previous");
        } catch (IllegalArgumentException isNoFirstRecord) {
            return JournalLine.BEGINNING;
        }
    }

    static String text(Map<String, Object> json, String name) {
        if (json.get(name) instanceof String text) {
            return text;
        }
        throw new IllegalArgumentException("\"" + name + "\" is not a string");
    }

    private static Set<String> texts(Map<String, Object> json, String name) {
        Set<String> texts = new HashSet<>();
        list(json, name).forEach(text -> texts.add(String.valueOf(text)));
        return texts;
    }

    private static List<?> list(Map<String, Object> json, String name) {
        if (json.get(name) instanceof List<?> items) {
            return items;
        }
        throw new IllegalArgumentException("\"" + name + "\" is not a list");
    }

    private static Map<String, Object> object(@Nullable Object item) {
        if (item instanceof Map<?, ?> fields) {
            Map<String, Object> object = new TreeMap<>();
            fields.forEach((name, value) -> object.put(String.valueOf(name), value));
            return object;
        }
        throw new IllegalArgumentException("no object: " + item);
    }
}
