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
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The alerts of all agents that fire at one Alertmanager, including silenced and inhibited ones.
 *
 * <p>If the lookup fails or exceeds 2 MiB, resolutions are repeated.
 */
record ActiveAlerts(Map<Map<String, ?>, Instant> expiryByLabels) {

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
        Map<Map<String, ?>, Instant> expiries = new HashMap<>();
        JsonArray alerts = PrivateJson.array(body);
        for (int i = 0; i < alerts.size(); i++) {
            JsonObject alert = alerts.getJsonObject(i);
            expiries.put(
                    alert.getJsonObject("labels").getMap(),
                    OffsetDateTime.parse(alert.getString("endsAt")).toInstant());
        }
        return new ActiveAlerts(expiries);
    }

    /** Returns when the alert with these labels expires, or null if none fires. Alertmanager drops a label without a value. */
    @Nullable
    Instant expiryOf(Alert alert) {
        Map<String, String> labels = new HashMap<>(AlertText.labels(alert));
        labels.values().removeIf(String::isEmpty);
        return expiryByLabels.get(labels);
    }
}
