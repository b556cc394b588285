package io.quorumwatch.face.notify;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.ReceiverConfig.Kind;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A configured receiver and the delivery rules of its protocol.
 *
 * @param key identifies it in the journal and across a fleet; contains no secret
 */
record Receiver(String key, ReceiverConfig config) {

    private static final Set<Integer> SLACK_REJECTIONS = Set.of(400, 403, 404, 410);

    Kind kind() {
        return config.kind();
    }

    Outbox newOutbox(Function<String, ClusterContext> contexts, DeliveryGate gate) {
        return switch (kind()) {
            case ALERTMANAGER -> new AlertmanagerOutbox(contexts);
            case WEBHOOK -> new IncidentOutbox(this, MessageFormat::webhook, contexts, gate);
            case SLACK -> new IncidentOutbox(this, new SlackFormat(), contexts, gate);
            case PAGERDUTY -> new IncidentOutbox(this, new PagerDutyFormat(), contexts, gate);
        };
    }

    private Severity minSeverity() {
        return Severity.valueOf(config.minSeverity().toUpperCase(Locale.ROOT));
    }

    /** Whether a condition outside maintenance reaches the minimum severity. */
    boolean wants(Incident incident) {
        return Alert.notifiable(incident).stream()
                .anyMatch(each -> Alert.severity(each).compareTo(minSeverity()) >= 0);
    }

    /** Whether a change deserves another notification. Programs get every change; people get new symptoms, severities and causes. */
    boolean wantsUpdate(@Nullable Incident notified, Incident change) {
        return kind() == Kind.WEBHOOK
                || (wants(change) && (notified == null || !facts(notified).containsAll(facts(change))));
    }

    /** Slack allows one message per second and PagerDuty 120 events per minute. */
    Duration minInterval() {
        return switch (kind()) {
            case SLACK -> Duration.ofSeconds(1);
            case PAGERDUTY -> Duration.ofMillis(500);
            case ALERTMANAGER, WEBHOOK -> Duration.ZERO;
        };
    }

    /** The wait after status 429 without {@code Retry-After}. */
    Duration throttleDelay() {
        return kind() == Kind.PAGERDUTY ? Duration.ofSeconds(30) : Duration.ZERO;
    }

    /** Whether the service documents that the same request must not be retried. */
    boolean isRejection(int status) {
        return kind() == Kind.SLACK ? SLACK_REJECTIONS.contains(status) : kind() == Kind.PAGERDUTY && status == 400;
    }

    private static Set<Object> facts(Incident incident) {
        Set<Object> facts = new HashSet<>();
        for (IncidentCondition condition : Alert.notifiable(incident)) {
            RankedCause cause = incident.causeOf(condition);
            facts.add(List.of(condition.topic(), Alert.severity(condition)));
            facts.add(List.of(cause.cause(), cause.subjects()));
        }
        return facts;
    }
}
