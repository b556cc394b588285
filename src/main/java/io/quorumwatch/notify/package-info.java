/**
 * Keeps the receivers up to date with the open incidents. This package has what all receivers share. Each subpackage but {@code agent}
 * has one {@link io.quorumwatch.notify.DeliveryProtocol} with its formats. Only the {@code ReceiverFactory} names them. None of these types is
 * supported API.
 *
 * <p>Nothing is queued. For each receiver, an {@link io.quorumwatch.notify.AlertTable} holds the alerts that should be open and the
 * revision of each that was delivered. The {@code Reconciler} derives the alerts from the incidents, {@code NewsRule} decides which change
 * is worth a message, the protocol picks the next request, and a {@code NotificationSender} posts it. The tables are persisted before each
 * message, so a crash can repeat one but not lose one. In a fleet, {@link io.quorumwatch.notify.Receipts} show what other agents have
 * delivered.
 *
 * <p>The {@link io.quorumwatch.notify.Notifier} verticle only connects the {@link io.quorumwatch.notify.Dispatcher} to the bus, the
 * network and the disk, so everything else can run in virtual time.
 *
 * <p>A receiver can accept a page and still wake nobody. Three rules prevent that, and each prefers a duplicate to a lost page:
 *
 * <ul>
 *   <li>Every page has an identity of its own, which {@code AlertIdentities} chooses.
 *   <li>An open page is repeated: see {@code Repeats} and {@code AlertmanagerProtocol}.
 *   <li>No hold is without a limit. {@code DeliveryHolds} lists them.
 * </ul>
 *
 * <p>The message about a store or a lost host can stand for those of other clusters: see {@code FoldRule}.
 */
@NullMarked
package io.quorumwatch.notify;

import org.jspecify.annotations.NullMarked;
