package io.quorumwatch.notify.pagerduty;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.AlertText;
import io.quorumwatch.notify.Channel;
import io.quorumwatch.notify.ClusterContext;
import io.quorumwatch.notify.DeliveryFailure.Scope;
import io.quorumwatch.notify.DeliveryProtocol;
import io.quorumwatch.notify.Integration;
import io.quorumwatch.notify.Outbox;
import io.quorumwatch.notify.PlainText;
import io.quorumwatch.notify.ReceiverRole;
import io.quorumwatch.notify.Transport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Posts Events API v2 events. */
public final class PagerDutyIntegration implements Integration {

    private static final int MAX_SUMMARY = 1024;

    /** Keeps an event well below the limit of 512 KB. */
    private static final int MAX_DETAIL = 16 * 1024;

    @Override
    public String render(Alert alert, Occasion occasion, ClusterContext context, Instant now) {
        Incident incident = alert.content();
        if (incident.resolved()) {
            return PrivateJson.encode(Map.of("event_action", "resolve", "dedup_key", AlertText.dedupKey(alert)));
        }
        Map<String, String> text = AlertText.annotations(alert, context);
        Map<String, Object> details = new TreeMap<>(Map.of("labels", alert.allLabels()));
        List<Object> links = new ArrayList<>();
        text.forEach((name, value) -> {
            switch (name) {
                case ClusterContext.INCIDENT_URL -> links.add(Map.of("href", value, "text", "Open incident"));
                case ClusterContext.RUNBOOK_URL -> links.add(Map.of("href", value, "text", "Runbook"));
                default -> details.put(name, PlainText.fit(value, MAX_DETAIL));
            }
        });
        Severity severity = alert.severity();
        Map<String, Object> payload = Map.of(
                "summary", PlainText.fit(text.getOrDefault("title", incident.watched()), MAX_SUMMARY),
                "source", incident.watched(),
                "severity", severity == Severity.PAGE ? "error" : severity.word(),
                "timestamp", String.valueOf(JsonForm.time(incident.openedAt())),
                "custom_details", details);
        return PrivateJson.encode(Map.of(
                "event_action", "trigger", "dedup_key", AlertText.dedupKey(alert), "payload", payload, "links", links));
    }

    @Override
    public DeliveryProtocol delivery(Outbox outbox, Transport transport) {
        return new PagerDutyProtocol(outbox, transport);
    }

    @Override
    public List<Channel> channels() {
        return Channel.OUTAGE_AND_AUDIENCES;
    }

    @Override
    public ReceiverRole role() {
        return ReceiverRole.PAGER;
    }

    /** PagerDuty only queues an event. */
    @Override
    public boolean confirmsDelivery() {
        return false;
    }

    @Override
    public boolean routesBySecret() {
        return true;
    }

    @Override
    public Request request(String message, String secret) {
        return new Request(PrivateJson.encode(PrivateJson.object(message).put("routing_key", secret)), Map.of());
    }

    /** PagerDuty allows 120 events per minute. */
    @Override
    public Duration minInterval() {
        return Duration.ofMillis(500);
    }

    @Override
    public Duration throttleDelay() {
        return Duration.ofSeconds(30);
    }

    @Override
    public Scope scope(int status) {
        return status == 400 ? Scope.REJECTED : Scope.UNCERTAIN;
    }

    @Override
    public String explain(int status, String startOfBody) {
        return status == 400 ? "check the routing key" : Integration.super.explain(status, startOfBody);
    }

    /** PagerDuty rejects an event for reasons that a person must fix. */
    @Override
    public Duration rejectionDelay(int earlierRejections) {
        return Duration.ofMinutes(10);
    }
}
