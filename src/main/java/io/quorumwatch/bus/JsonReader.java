package io.quorumwatch.bus;

import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.exc.InvalidFormatException;
import com.fasterxml.jackson.databind.exc.InvalidNullException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Converts a {@link JsonForm} back to its record. Unknown fields are ignored, so that a newer agent can talk to an older one. */
final class JsonReader {

    private JsonReader() {}

    record Report(
            HealthStatus status,
            Instant generatedAt,
            List<String> causes,
            Map<String, Object> details,
            Map<String, Component> components) {}

    record Component(
            HealthStatus status,
            @Nullable String reason,
            Instant since,
            long ageMs,
            boolean critical,
            Map<String, Object> details) {}

    record SignalFields(Map<String, Object> signals, Map<String, Object> namedSignals) {}

    static BusMessage read(Class<? extends BusMessage> type, Map<String, ?> json) {
        if (type == HealthReport.class) {
            return report(bind(Report.class, json));
        }
        Map<String, Object> fields = new HashMap<>(json);
        if (type == MemberReading.class) {
            SignalFields found = bind(SignalFields.class, json);
            Map<String, Object> signals = new HashMap<>(found.signals());
            signals.keySet().removeIf(name -> Signal.named(name) == null);
            signals.putAll(found.namedSignals());
            fields.put("signals", signals);
            fields.putIfAbsent("status", MemberStatus.NONE);
        } else if (type == LogEvent.class) {
            fields.put("kind", EventKind.named(String.valueOf(json.get("event"))));
        }
        return bind(type, fields);
    }

    private static HealthReport report(Report json) {
        SortedMap<String, ComponentHealth> components = new TreeMap<>();
        json.components()
                .forEach((name, each) -> components.put(
                        name,
                        new ComponentHealth(
                                name,
                                each.status(),
                                each.reason(),
                                each.since(),
                                json.generatedAt().minusMillis(each.ageMs()),
                                each.critical(),
                                each.details())));
        return new HealthReport(json.status(), json.generatedAt(), json.causes(), json.details(), components);
    }

    private static <T> T bind(Class<T> type, Map<String, ?> json) {
        try {
            return JsonMapping.MAPPER.convertValue(json, type);
        } catch (IllegalArgumentException e) {
            throw e.getCause() instanceof JsonMappingException cause
                    ? new IllegalArgumentException(describe(cause), e)
                    : e;
        }
    }

    private static String describe(JsonMappingException e) {
        if (e instanceof InvalidNullException missing) {
            return "field " + missing.getPropertyName() + " is missing";
        }
        String field = e.getPath().stream()
                .map(JsonMappingException.Reference::getFieldName)
                .filter(Objects::nonNull)
                .collect(Collectors.joining("."));
        return "field " + field + ": "
                + (e instanceof InvalidFormatException invalid
                        ? "invalid value " + invalid.getValue()
                        : e.getOriginalMessage());
    }
}
