package io.quorumwatch.subscriber;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.PrivateJson;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The current state of one cluster.
 *
 * @param watched the cluster's name
 * @param service whether clients can use it. It can be {@code UNKNOWN} during an election, while the status stays healthy
 * @param status the status of {@code /health/CLUSTER}; {@code NOT_READY} while no agent responds
 * @param reason a key that says why the service is not {@code SERVING}, such as {@code no-leader} or {@link #NO_AGENT}; otherwise null
 * @param incident its open incident, or null. While no agent responds, it is the last one known. It always has a summary, which states
 *     only the service while the incident has not yet followed a change of it
 */
public record ClusterReport(
        String watched,
        Impact.Service service,
        HealthStatus status,
        @Nullable String reason,
        @Nullable Incident incident) {

    /** The reason while no agent responds. */
    public static final String NO_AGENT = "no-agent";

    /** The reason while the agent has no cluster of this name. */
    public static final String NOT_WATCHED = "not-watched";

    static ClusterReport unknown(String watched, String reason, @Nullable Incident incident) {
        return new ClusterReport(watched, Impact.Service.UNKNOWN, HealthStatus.NOT_READY, reason, incident)
                .consistent();
    }

    /**
     * Health changes a moment before the incident is evaluated again, and a summary begins with the service as it was then.
     */
    ClusterReport consistent() {
        Impact impact = incident == null ? null : incident.impact();
        if (incident == null || (incident.summary() != null && (impact == null || impact.service() == service))) {
            return this;
        }
        String summary = watched
                + switch (service) {
                    case SERVING -> " is serving.";
                    case NOT_SERVING -> " is down.";
                    case DATA_AT_RISK -> " may serve wrong data.";
                    case UNKNOWN -> " may not be serving.";
                };
        return new ClusterReport(watched, service, status, reason, incident.withSummary(summary));
    }

    static ClusterReport fromJson(JsonObject json) {
        Incident incident = json.getValue("incident") == null
                ? null
                : ReplyFields.object(json, "incident", fields -> JsonForm.read(Incident.class, plain(fields)));
        return new ClusterReport(
                        json.getString("watched"),
                        ReplyFields.constant(json, "service", Impact.Service.class),
                        ReplyFields.constant(json, "status", HealthStatus.class),
                        json.getString("reason"),
                        incident)
                .consistent();
    }

    /** Ignores changes of an incident's evidence and durations, which come with every scrape. */
    boolean repeats(@Nullable ClusterReport other) {
        return other != null && essentials().equals(other.essentials());
    }

    private List<?> essentials() {
        return incident == null
                ? Arrays.asList(service, status, reason)
                : Arrays.asList(service, status, reason, incident.id(), incident.severity(), withoutTotal(incident));
    }

    /** After several outages, a summary states their total, which grows for as long as the latest one lasts. */
    private static @Nullable String withoutTotal(Incident incident) {
        Durations durations = incident.durations();
        String summary = incident.summary();
        return durations == null || summary == null
                ? summary
                : summary.replaceFirst("\\b" + Pattern.quote(Durations.format(durations.downMs())), "");
    }

    /** Returns a new JSON object with the names and values of the event bus, such as {@code not_serving} and {@code opened_at}. */
    public JsonObject toJson() {
        JsonObject json = JsonObject.of("watched", watched, "service", service.word(), "status", status.word());
        if (reason != null) {
            json.put("reason", reason);
        }
        return incident == null ? json : json.put("incident", new JsonObject(JsonForm.of(incident)));
    }

    /** The bus copies a body into nested {@code JsonObject}s, and {@link JsonForm} reads maps and lists. */
    private static Map<String, Object> plain(JsonObject json) {
        return PrivateJson.object(PrivateJson.toBuffer(json)).getMap();
    }
}
