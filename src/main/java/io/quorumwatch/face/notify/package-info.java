/**
 * Sends incidents to Alertmanager, webhooks, Slack and PagerDuty.
 *
 * <p>The {@link io.quorumwatch.face.notify.Notifier} consumes incidents from the bus. Each receiver has an
 * {@link io.quorumwatch.face.notify.Outbox} with the latest undelivered state and a {@link io.quorumwatch.face.notify.NotificationSender}
 * that drains it. In a fleet, a {@link io.quorumwatch.face.notify.DeliveryGate} decides which agent sends.
 */
@NullMarked
package io.quorumwatch.face.notify;

import org.jspecify.annotations.NullMarked;
