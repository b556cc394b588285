package io.quorumwatch.web;

import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.fleet.FleetView;
import io.quorumwatch.incident.activity.IncidentEvent;
import io.quorumwatch.incident.activity.MessageStatus;
import io.quorumwatch.incident.activity.WaitingMessage;
import io.quorumwatch.maintenance.Window;
import io.quorumwatch.notify.DeliveryReason;
import io.quorumwatch.notify.Reason;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Why messages were sent, held or failed, and what waits now. */
final class DeliveryJson {

    private DeliveryJson() {}

    /** The fields of an event, without its time and kind. */
    static JsonObject fields(IncidentEvent event) {
        JsonObject json = JsonObject.of("subject", event.subject(), "detail", event.detail())
                .mergeIn(reason(event.reason()));
        MessageStatus message = event.message();
        return message == null
                ? json
                : json.put("status", message.status())
                        .put("pages", message.pages())
                        .put("recorded_once", message.recordedOnce());
    }

    /** The fields {@code notifier} in a fleet, and {@code waiting} unless another agent notifies. */
    static JsonObject waiting(WebSources sources, String cluster, Instant now) {
        JsonObject json = new JsonObject();
        FleetSources fleet = sources.fleet();
        if (fleet != null) {
            FleetView view = fleet.view().get();
            FleetView.Cluster known = view.clusters().get(cluster);
            if (known == null) {
                return json;
            }
            json.put("notifier", known.notifier());
            if (!known.notifier().equals(view.self())) {
                return json;
            }
        }

        return json.put(
                "waiting",
                sources.incidents().activity().waiting(cluster).stream()
                        .map(each ->
                                json(each, until(each, sources, cluster, now)).getMap())
                        .toList());
    }

    /** The notifier does not know the windows. Of several, any may be the one that covers the fault. */
    private static @Nullable Instant until(WaitingMessage message, WebSources sources, String cluster, Instant now) {
        if (!message.reason().equals(DeliveryReason.MAINTENANCE.key())) {
            return message.until();
        }
        List<Maintenance> active = sources.maintenance()
                .schedule()
                .open(cluster, now)
                .map(Window::scope)
                .filter(window -> window.from() == null || !window.from().isAfter(now))
                .toList();
        return active.size() == 1 ? active.get(0).until() : null;
    }

    private static JsonObject json(WaitingMessage message, @Nullable Instant until) {
        Topic condition = message.condition();
        return new JsonObject()
                .put("receiver", message.receiver())
                .put("condition", condition == null ? null : condition.condition())
                .put("subject", condition == null ? null : condition.subject())
                .put("status", message.status())
                .put("until", until == null ? null : JsonForm.time(until))
                .mergeIn(reason(message.reason()));
    }

    private static JsonObject reason(@Nullable String key) {
        JsonObject json = new JsonObject();
        if (key != null) {
            json.put("reason", key);
            Reason.ofKey(key).ifPresent(known -> json.put("explanation", known.sentence()));
        }
        return json;
    }
}
