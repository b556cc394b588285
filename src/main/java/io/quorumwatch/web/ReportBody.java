package io.quorumwatch.web;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.PrivateJson;
import io.vertx.core.buffer.Buffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes the body of {@code /health}: the {@link JsonForm} of a report. Of thousands of components most are the very same as in the
 * report before but for their age, so what they say is written once and only their age anew. Not for use by several threads at once.
 */
final class ReportBody {

    private static final String COMPONENTS = "components";
    private static final String NO_AGE = "{\"age_ms\":0";

    private static final String OPENING = "\"components\":{";

    /** What stands before and behind a component's age. */
    private record Written(ComponentHealth component, byte[] before, byte[] behind) {
        boolean differsOnlyInAge(ComponentHealth other) {
            return component.status() == other.status()
                    && Objects.equals(component.reason(), other.reason())
                    && component.since().equals(other.since())
                    && component.critical() == other.critical()
                    && component.details().equals(other.details());
        }
    }

    private Map<String, Written> written = Map.of();

    /** Of the last body. The next one is about as long, and growing from nothing would cost as much again. */
    private int length;

    Buffer of(HealthReport report) {
        SortedMap<String, Object> head = JsonForm.headOf(report);
        byte[] before = encoded(head.headMap(COMPONENTS));
        Map<String, Written> present = new HashMap<>(2 * report.components().size());
        Buffer body = Buffer.buffer(length + length / 16).appendBytes(before, 0, before.length - 1);
        body.appendString(before.length > 2 ? "," + OPENING : OPENING);
        boolean first = true;
        for (ComponentHealth component : report.components().values()) {
            Written parts = written.get(component.name());
            parts = parts != null && parts.differsOnlyInAge(component) ? parts : write(component);
            present.put(component.name(), parts);
            if (!first) {
                body.appendByte((byte) ',');
            }
            first = false;
            body.appendBytes(parts.before)
                    .appendString(Long.toString(component.ageMillis(report.generatedAt())))
                    .appendBytes(parts.behind);
        }
        written = present;
        byte[] behind = encoded(head.tailMap(COMPONENTS + '\0'));
        body.appendString(behind.length > 2 ? "}," : "}").appendBytes(behind, 1, behind.length - 1);
        length = body.length();
        return body;
    }

    private static Written write(ComponentHealth component) {
        Map<String, Object> named = new TreeMap<>();
        named.put(component.name(), JsonForm.ofComponent(component, component.judgedAt()));
        String text = PrivateJson.encode(named);
        int age = text.indexOf(NO_AGE) + NO_AGE.length() - 1;
        return new Written(
                component,
                text.substring(1, age).getBytes(StandardCharsets.UTF_8),
                text.substring(age + 1, text.length() - 1).getBytes(StandardCharsets.UTF_8));
    }

    private static byte[] encoded(Map<String, Object> json) {
        return PrivateJson.toBuffer(json).getBytes();
    }
}
