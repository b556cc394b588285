package io.quorumwatch.notify.message;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.AlertText;
import io.quorumwatch.notify.Channel;
import io.quorumwatch.notify.ClusterContext;
import io.quorumwatch.notify.ReceiverRole;
import io.quorumwatch.notify.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Posts the incident as it is on the event bus, with its summary, labels, links and deduplication key. */
public final class WebhookIntegration implements MessageIntegration {

    @Override
    public String render(Alert alert, Occasion occasion, ClusterContext context, Instant now) {
        Incident incident = alert.resolved()
                ? alert.content()
                : alert.content().in(occasion == Occasion.FIRST ? IncidentState.OPENED : IncidentState.CHANGED);
        Map<String, Object> json = new TreeMap<>(JsonForm.of(incident));
        json.put("summary", AlertText.summary(incident, context));
        json.put("dedup_key", AlertText.dedupKey(alert));
        json.put("labels", alert.allLabels());
        json.putAll(context.links(
                incident,
                incident.conditions().stream()
                        .filter(IncidentCondition::unplanned)
                        .findFirst()
                        .orElse(null)));
        return PrivateJson.encode(json);
    }

    @Override
    public List<Channel> channels() {
        return List.of(Channel.INCIDENT);
    }

    @Override
    public ReceiverRole role() {
        return ReceiverRole.PROGRAM;
    }

    @Override
    public Request request(String message, String secret) {
        return new Request(
                message, secret.isEmpty() ? Map.of() : Map.of(Signature.HEADER, Signature.of(message, secret)));
    }

    @Override
    public Duration minInterval() {
        return Duration.ZERO;
    }
}
