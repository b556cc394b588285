package io.quorumwatch.maintenance;

import io.quorumwatch.config.Maintenance;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A maintenance window with its identity. A window is never edited, only ended. */
public record Window(String id, Maintenance scope, @Nullable String author) {

    private static final String CONFIGURED = "config-";

    static Window create(Maintenance scope, @Nullable String author) {
        String random = UUID.randomUUID().toString();
        return new Window(random.substring(random.lastIndexOf('-') + 1), scope, author);
    }

    static Window configured(int position, Maintenance scope) {
        return new Window(CONFIGURED + position, scope, null);
    }

    static Window fromJson(JsonObject json) {
        return new Window(
                Objects.requireNonNull(json.getString("id")),
                new Maintenance(
                        names(json.getJsonArray("clusters")),
                        names(json.getJsonArray("members")),
                        json.getInstant("from"),
                        Objects.requireNonNull(json.getInstant("until")),
                        json.getBoolean("outage"),
                        json.getString("reason")),
                json.getString("author"));
    }

    private static Set<String> names(JsonArray names) {
        return names.stream().map(String.class::cast).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    boolean isConfigured() {
        return id.startsWith(CONFIGURED);
    }

    /** The stored form. */
    JsonObject toJson() {
        return new JsonObject()
                .put("id", id)
                .put("clusters", List.copyOf(scope.clusters()))
                .put("members", List.copyOf(scope.members()))
                .put("from", scope.from() == null ? null : scope.from().toString())
                .put("until", scope.until().toString())
                .put("outage", scope.outage())
                .put("reason", scope.reason())
                .put("author", author);
    }

    /** The API form of a window that has not expired. */
    public JsonObject describe(Instant now) {
        return toJson().put("source", isConfigured() ? "config" : "api")
                .put("state", scope.hasBegun(now) ? "active" : "scheduled");
    }
}
