package io.quorumwatch.notify.alertmanager;

import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.AlertText;
import io.quorumwatch.notify.Transport;
import io.quorumwatch.notify.Transport.Destination;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The alerts of all agents that fire at one Alertmanager, including silenced and inhibited ones.
 *
 * <p>If the lookup fails or exceeds 2 MiB, resolutions are repeated.
 */
record ActiveAlerts(Map<Map<String, ?>, Entry> byLabels) {

    /** One alert, with Alertmanager's {@code status.state} and the receivers of its routes. */
    record Entry(Instant expiry, String state, List<String> receivers) {}

    /** Enough for several hundred alerts. */
    private static final int MAX_BYTES = 2 << 20;

    private static final Logger logger = LoggerFactory.getLogger(ActiveAlerts.class);

    private static final String FILTER =
            "filter=" + URLEncoder.encode("alertname=\"" + AlertText.ALERT_NAME + "\"", StandardCharsets.UTF_8);

    /** Fails unless Alertmanager responds with the whole list. */
    static Future<ActiveAlerts> read(Transport transport, Destination destination) {
        return transport
                .get(destination, FILTER, MAX_BYTES)
                .onFailure(failure -> logger.atInfo()
                        .addKeyValue("receiver", destination.receiver().server())
                        .addKeyValue("error", failure.getMessage())
                        .log("alertmanager_lookup_failed"))
                .map(ActiveAlerts::parse);
    }

    private static ActiveAlerts parse(String body) {
        Map<Map<String, ?>, Entry> entries = new HashMap<>();
        JsonArray alerts = PrivateJson.array(body);
        for (int i = 0; i < alerts.size(); i++) {
            JsonObject alert = alerts.getJsonObject(i);
            entries.put(
                    alert.getJsonObject("labels").getMap(),
                    new Entry(
                            OffsetDateTime.parse(alert.getString("endsAt")).toInstant(),
                            alert.getJsonObject("status", new JsonObject()).getString("state", ""),
                            names(alert.getJsonArray("receivers", new JsonArray()))));
        }
        return new ActiveAlerts(entries);
    }

    private static List<String> names(JsonArray receivers) {
        return IntStream.range(0, receivers.size())
                .mapToObj(index -> receivers.getJsonObject(index).getString("name"))
                .distinct()
                .toList();
    }

    /** Returns when the alert with these labels expires, or null if none fires. */
    @Nullable
    Instant expiryOf(Alert alert) {
        return find(alert).map(Entry::expiry).orElse(null);
    }

    /** Whether the alert fires, and is neither silenced nor inhibited. */
    boolean isAudible(Alert alert) {
        return hasState(alert, "active");
    }

    /** Whether the alert fires, and is silenced or inhibited. */
    boolean isMuted(Alert alert) {
        return hasState(alert, "suppressed");
    }

    /** Returns the receivers to which Alertmanager routes the alert; none if it does not fire. */
    List<String> receiversOf(Alert alert) {
        return find(alert).map(Entry::receivers).orElse(List.of());
    }

    private boolean hasState(Alert alert, String state) {
        return find(alert).filter(entry -> entry.state().equals(state)).isPresent();
    }

    private Optional<Entry> find(Alert alert) {
        return Optional.ofNullable(byLabels.get(labelsOf(alert)));
    }

    /** Alertmanager drops a label without a value. */
    private static Map<String, String> labelsOf(Alert alert) {
        Map<String, String> labels = new HashMap<>(AlertText.labels(alert));
        labels.values().removeIf(String::isEmpty);
        return labels;
    }
}
