package io.quorumwatch.notify;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One request to a receiver.
 *
 * @param alerts the revisions that it contains; more than one only for Alertmanager
 * @param retiredDestination the fingerprint of the earlier destination that it must go to; null for the current one
 */
public record Notification(
        String body, Map<Delivery, Alert> alerts, @Nullable String retiredDestination) {}
