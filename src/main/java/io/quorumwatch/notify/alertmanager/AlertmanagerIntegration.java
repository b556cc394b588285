package io.quorumwatch.notify.alertmanager;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.notify.Alert;
import io.quorumwatch.notify.AlertText;
import io.quorumwatch.notify.Channel;
import io.quorumwatch.notify.ClusterContext;
import io.quorumwatch.notify.DeliveryProtocol;
import io.quorumwatch.notify.Integration;
import io.quorumwatch.notify.Integration.Occasion;
import io.quorumwatch.notify.Outbox;
import io.quorumwatch.notify.ReceiverRole;
import io.quorumwatch.notify.Transport;
import io.quorumwatch.notify.Transport.Destination;
import io.vertx.core.Future;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** Posts alerts to Alertmanager's API, as Prometheus does. */
public final class AlertmanagerIntegration implements Integration {

    /** An alert that is not repeated ends after this, so an agent that is gone leaves none behind. */
    public static final Duration EXPIRY = AlertmanagerProtocol.REPEAT.multipliedBy(4);

    /** Alertmanager ignores an end that is in its future, and {@link ReceiverClock} cannot measure a difference of up to this much. */
    private static final Duration END_MARGIN = Duration.ofSeconds(3);

    @Override
    public String render(Alert alert, Occasion occasion, ClusterContext context, Instant now) {
        return render(alert, context, now, Duration.ZERO, false);
    }

    /**
     * The offset may be a proxy's and not Alertmanager's, so the times must be right by either clock: a firing alert ends by the later one,
     * and a resolved alert by the earlier one. After a step back of the clock, an end at its recorded time would be in the future, and so
     * reopen the alert.
     *
     * @param serviceInDoubt see {@link AlertSuccession#doubtsService}
     */
    String render(Alert alert, ClusterContext context, Instant now, Duration clockOffset, boolean serviceInDoubt) {
        Incident content = alert.content();
        Duration toEarlier = clockOffset.isNegative() ? clockOffset : Duration.ZERO;
        Instant endsAt = alert.resolved()
                ? Instants.earlier(content.at(), now).plus(toEarlier).minus(END_MARGIN)
                : expiry(now, clockOffset);
        Map<String, String> annotations = AlertText.annotations(alert, context);
        if (!serviceInDoubt && AlertSuccession.reportsRecovery(alert) && content.resolution() != Resolution.REMOVED) {
            addRecovery(annotations, content);
        }
        if (!alert.resolved()) {
            // A resolved alert that still has this has only expired.
            annotations.put("unresolved", "true");
        }
        Map<String, Object> json = new TreeMap<>();
        json.put("labels", AlertText.labels(alert));
        json.put("annotations", annotations);
        json.put(
                "startsAt",
                String.valueOf(JsonForm.time(Instants.earlier(content.openedAt().plus(toEarlier), endsAt))));
        json.put("endsAt", String.valueOf(JsonForm.time(endsAt)));
        String link = annotations.get(ClusterContext.INCIDENT_URL);
        if (link != null) {
            json.put("generatorURL", link);
        }
        return PrivateJson.encode(json);
    }

    /** Returns the end of a firing alert that is sent at this time. */
    static Instant expiry(Instant sentAt, Duration clockOffset) {
        return sentAt.plus(clockOffset.isNegative() ? Duration.ZERO : clockOffset)
                .plus(EXPIRY);
    }

    /**
     * While the incident stays open, the end of the outage alert is the only notice of the recovery. It is in the past tense, because
     * Alertmanager may deliver it minutes later.
     */
    private static void addRecovery(Map<String, String> annotations, Incident content) {
        String recovery = content.watched() + " returned to service" + downtime(content);
        annotations.put("recovery", recovery);
        if (content.resolution() == null) {
            annotations.put("title", recovery);
            annotations.put("summary", recovery + ".");
            annotations.remove("facts");
            annotations.remove("status");
        }
    }

    private static String downtime(Incident content) {
        Durations durations = content.durations();
        if (durations == null || durations.downMs() == 0) {
            return "";
        }
        String time = durations.formatDowntime(IncidentFact.foundDown(content.facts()));
        return durations.outages() > 1
                ? " (" + durations.outages() + " outages, " + time + " in total)"
                : " after " + time;
    }

    @Override
    public List<Channel> channels() {
        return Channel.OUTAGE_AND_AUDIENCES;
    }

    @Override
    public ReceiverRole role() {
        return ReceiverRole.ROUTER;
    }

    /**
     * The alert is left to expire, because one that resolves within group_wait is never routed. It is posted once more with corrected times
     * if the response shows that the clocks differ.
     */
    @Override
    public Future<TestReply> sendTest(
            Transport transport, Destination destination, Alert firing, ClusterContext context, AgentClock clock) {
        Function<Duration, Future<Transport.Response>> post = offset ->
                transport.post(destination, join(List.of(render(firing, context, clock.wall(), offset, false))));
        long began = clock.nanos();
        Future<Duration> sent = post.apply(Duration.ZERO).compose(response -> {
            ReceiverClock theirs = new ReceiverClock(clock);
            return theirs.observe(response.date(), Duration.ofNanos(clock.nanos() - began))
                    ? post.apply(theirs.offset()).map(theirs.offset())
                    : Future.succeededFuture(Duration.ZERO);
        });
        // A proxy may allow only POST, which is all that delivery needs.
        return sent.compose(offset -> ActiveAlerts.read(transport, destination)
                .map(active -> new TestReply(offset, active.receiversOf(firing), active.isMuted(firing)))
                .otherwise(new TestReply(offset, List.of(), false)));
    }

    @Override
    public DeliveryProtocol delivery(Outbox outbox, Transport transport) {
        return new AlertmanagerProtocol(this, outbox, transport);
    }

    /** Appends the API path to the base URL, before any query. */
    @Override
    public String postUrl(String configured) {
        return configured.replaceFirst("/?(\\?|$)", "/api/v2/alerts$1");
    }

    /** Joins rendered alerts into one request. */
    static String join(List<String> messages) {
        return "[" + String.join(",", messages) + "]";
    }

    @Override
    public Duration minInterval() {
        return Duration.ZERO;
    }
}
