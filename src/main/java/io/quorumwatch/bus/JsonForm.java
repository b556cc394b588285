package io.quorumwatch.bus;

import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The documented JSON form of every record on the bus, as maps, lists, strings, numbers and booleans: what the bridge, clustered mode,
 * {@code --format json} and {@code /health} show.
 *
 * <p>Keys are sorted. Times are RFC 3339 in UTC with milliseconds; what is finer is cut off. An absent value is null, unless the
 * record's form says that its field is left out. Numbers that JSON cannot write are the strings of the exposition format:
 * {@code NaN}, {@code +Inf}, {@code -Inf}. Reading back gives an equal record, up to those milliseconds, and up to whole numbers of
 * evidence and details, which come back as {@code Long}.
 *
 * <table>
 * <caption>Fields</caption>
 * <tr><td>{@link MemberReading}</td><td>kind ("reading"), watched, member, role, asked_at, answered_at, failure (its word, or null),
 *     extra, restarted, signals (an object by {@link Signal#word()}), links (an object, true where up), identity, group, network,
 *     named_signals (those that the profile defines; left out when empty),
 *     error, complaint, status (the components of {@link MemberStatus} in snake case; left out when nothing is known),
 *     cause (the components of {@link RequestFailure}; left out unless the scrape failed)</td></tr>
 * <tr><td>{@link Verdict}</td><td>kind ("verdict"), at, watched, concern, condition, subject, state, previous, severity, since, reason,
 *     evidence</td></tr>
 * <tr><td>{@link HealthReport}</td><td>the body of {@code /health}: schema_version, status, generated_at, causes, details, components by
 *     name: status, reason (left out when ready), since, age_ms (at generated_at), critical, details (left out when empty)</td></tr>
 * <tr><td>{@link LogEvent}</td><td>kind ("event"), at, read_at, watched, member, role, event (its {@link LogEvent#name()}), fields (an
 *     object), line</td></tr>
 * <tr><td>{@link Incident}</td><td>kind ("incident"), at, watched, id, state, opened_at, resolved_at, resolution, impact (service, members, voters; or null),
 *     durations (down_ms, degraded_ms, unseen_ms, outages; or null), facts (kind, members, peers, since, detail), summary and
 *     outage (the components of {@link Outage} in snake case; each left out if there is none), severity, conditions (keys, the loudest
 *     first, each once), findings (condition, subject, severity, since, firing, flapping, recovering, held_back_by: its {@link HeldBackBy#word()}, or null),
 *     causes (cause, likelihood, subjects, for, against, unknown, next, explains, recovered, headline, disruptive, alternative, restarts, proven)</td></tr>
 * <tr><td>{@link AgentDoubt}</td><td>kind ("doubt"), at, until, pages_after, reason, lost_ms</td></tr>
 * </table>
 *
 * @hidden
 */
public final class JsonForm {

    /** The version of the {@code /health} body. */
    public static final int SCHEMA_VERSION = 1;

    private static final DateTimeFormatter MILLISECONDS =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter();

    private static final Map<Class<?>, String> KINDS = Map.of(
            MemberReading.class,
            "reading",
            Verdict.class,
            "verdict",
            LogEvent.class,
            "event",
            Incident.class,
            "incident",
            AgentDoubt.class,
            "doubt");

    private JsonForm() {}

    /** The JSON form of a message. Its nested values are of the types named above only. */
    public static SortedMap<String, Object> of(BusMessage message) {
        if (message instanceof HealthReport report) {
            return ofReport(report);
        }
        SortedMap<String, Object> json = sorted(JsonMapping.MAPPER.convertValue(message, Map.class));
        put(json, "kind", KINDS.get(message.getClass()));
        if (message instanceof Incident incident) {
            json.put(
                    "conditions",
                    incident.conditions().stream()
                            .map(IncidentCondition::condition)
                            .distinct()
                            .toList());
        } else if (message instanceof Verdict verdict) {
            // Callers get the evidence with its own number types, which a conversion would widen.
            json.put("evidence", sorted(verdict.evidence()));
        } else if (message instanceof MemberReading reading) {
            if (!reading.signals().named().isEmpty()) {
                json.put("named_signals", sorted(reading.signals().named()));
            }
            if (reading.status().equals(MemberStatus.NONE)) {
                json.remove("status");
            }
        }
        return json;
    }

    /**
     * Reads a message back.
     *
     * @throws IllegalArgumentException when a field is missing or not as documented; the message names it
     */
    public static <T extends BusMessage> T read(Class<T> type, Map<String, ?> json) {
        return type.cast(JsonReader.read(type, json));
    }

    /** A time as all forms write it; null for {@link Instant#MIN}, which stands for "never". */
    public static @Nullable String time(Instant instant) {
        return instant.equals(Instant.MIN) ? null : MILLISECONDS.format(instant);
    }

    /** One component of a report, as {@code /health} shows it. */
    public static SortedMap<String, Object> ofComponent(ComponentHealth component, Instant generatedAt) {
        SortedMap<String, Object> json = new TreeMap<>();
        json.put("status", component.status().word());
        if (component.reason() != null) {
            json.put("reason", component.reason());
        }
        put(json, "since", time(component.since()));
        json.put("age_ms", component.ageMillis(generatedAt));
        json.put("critical", component.critical());
        if (!component.details().isEmpty()) {
            json.put("details", plain(component.details()));
        }
        return json;
    }

    private static SortedMap<String, Object> ofReport(HealthReport report) {
        SortedMap<String, Object> components = new TreeMap<>();
        report.components()
                .forEach((name, component) -> components.put(name, ofComponent(component, report.generatedAt())));
        SortedMap<String, Object> json = headOf(report);
        json.put("components", components);
        return json;
    }

    /** The JSON form of a report without its components, which may be thousands. */
    public static SortedMap<String, Object> headOf(HealthReport report) {
        SortedMap<String, Object> json = new TreeMap<>();
        json.put("schema_version", SCHEMA_VERSION);
        json.put("status", report.status().word());
        put(json, "generated_at", time(report.generatedAt()));
        json.put("causes", report.causes());
        put(json, "details", plain(report.details()));
        return json;
    }

    private static SortedMap<String, Object> sorted(Map<?, ?> map) {
        SortedMap<String, Object> sorted = new TreeMap<>();
        map.forEach((key, item) -> put(sorted, String.valueOf(key), plain(item)));
        return sorted;
    }

    /** Null stands for "absent" in JSON, which the map's own type does not say. */
    @SuppressWarnings("NullAway")
    static void put(Map<String, Object> json, String key, @Nullable Object value) {
        json.put(key, value);
    }

    /** Evidence may hold what is handy for a judge; JSON holds only its own types. */
    static @Nullable Object plain(@Nullable Object value) {
        if (value == null) {
            return null;
        }
        if (value instanceof Map<?, ?> map) {
            return sorted(map);
        }
        if (value instanceof Collection<?> items) {
            List<@Nullable Object> list = new ArrayList<>(items.size());
            items.forEach(item -> list.add(plain(item)));
            return list;
        }
        if (value instanceof Double || value instanceof Float) {
            return number(((Number) value).doubleValue());
        }
        if (value instanceof Word word) {
            return word.word();
        }
        if (value instanceof Instant instant) {
            return time(instant);
        }
        if (value instanceof Duration duration) {
            return number(duration.toNanos() / 1e9);
        }
        boolean asItIs = value instanceof String || value instanceof Number || value instanceof Boolean;
        return asItIs ? value : value.toString();
    }

    private static Object number(double value) {
        if (Double.isNaN(value)) {
            return "NaN";
        }
        if (Double.isInfinite(value)) {
            return value > 0 ? "+Inf" : "-Inf";
        }
        return value;
    }
}
