package io.quorumwatch.notify;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.notify.DeliveryFailure.Scope;
import io.quorumwatch.notify.LateAlerts.Hold;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What every {@link DeliveryProtocol} shares for one receiver: its alerts and receipts, their holds and order, and their failures. */
public final class Outbox {

    /** A resolution that the receiver keeps rejecting is dropped after this long. */
    static final Duration RETRY_RESOLVED_FOR = Duration.ofDays(1);

    /** A message that may have caused this many failures in a row lets the others go first, and takes turns with its like. */
    static final int ATTEMPTS_PER_TURN = 3;

    private static final Comparator<Delivery> MOST_URGENT_FIRST = Comparator.comparingLong(
                    (Delivery each) -> each.hasLostItsTurn() ? each.retries.failedNanos() : -1)
            .thenComparing(each -> each.alert.resolved())
            .thenComparing(each -> each.alert.severity(), Comparator.reverseOrder())
            .thenComparing(each -> each.opened != each.alert.resolved())
            .thenComparingLong(each -> each.revisedNanos);

    private final Receiver receiver;
    private final Receipts receipts;
    private final AlertTable table;
    private final AttemptHistory attempts;
    private final LateAlerts late;
    private final DeliveryContext shared;
    private final MessageRecorder recorder;
    private final Silences silences;
    private final LastRejection lastRejection = new LastRejection();

    /** Once the receiver has failed {@link #ATTEMPTS_PER_TURN} times in a row, its backoff is long and a turn has one attempt. */
    private int failuresInARow;

    Outbox(Receiver receiver, AttemptHistory attempts, DeliveryContext shared) {
        this.attempts = attempts;
        this.shared = shared;
        this.receiver = receiver;
        receipts = new Receipts(receiver, shared.gate());
        table = new AlertTable(receiver, shared.store(), shared::nanos);
        late = new LateAlerts(receiver, attempts, shared);
        recorder = new MessageRecorder(receiver, shared);
        silences = new Silences(recorder, shared);
    }

    public MessageRecorder recorder() {
        return recorder;
    }

    LastRejection lastRejection() {
        return lastRejection;
    }

    Silences silences() {
        return silences;
    }

    public AlertTable table() {
        return table;
    }

    public Receiver receiver() {
        return receiver;
    }

    public Receipts receipts() {
        return receipts;
    }

    public AttemptHistory attempts() {
        return attempts;
    }

    public LateAlerts holds() {
        return late;
    }

    public DeliveryContext shared() {
        return shared;
    }

    /** Brings the holds up to date, for an outbox in which these deliveries have something to send. */
    public void updateHolds(Predicate<Delivery> hasMessage) {
        for (Delivery each : table.all()) {
            late.update(each);
            if (hasMessage.test(each) && isConfirmedAfterRestart(each)) {
                each.holds.outagePage.track(each.alert, shared.nanos());
            }
        }
    }

    /** Returns those deliveries that wait for no timer, the most urgent first. Their {@link DeliveryHolds#late} hold still applies. */
    public List<Delivery> due(Predicate<Delivery> hasMessage) {
        long nanos = shared.nanos();
        return table.all().stream()
                .filter(hasMessage)
                .filter(each -> isConfirmedAfterRestart(each)
                        && !each.isFolded()
                        && !each.holds.outagePage.isActive(nanos)
                        && nanos >= each.retries.dueNanos())
                .sorted(MOST_URGENT_FIRST)
                .toList();
    }

    private boolean isConfirmedAfterRestart(Delivery delivery) {
        return delivery.alert.resolved() || !delivery.holds.reevaluation.isActive(shared.nanos());
    }

    /** Returns null if the message cannot be formatted. It is then put aside like a rejected one, so that the others go on. */
    public @Nullable String render(
            Delivery delivery, Integration.Occasion occasion, Reason reason, Function<ClusterContext, String> format) {
        delivery.messages.onRendering(occasion, reason);
        Alert alert = delivery.alert;
        ClusterContext context = shared.context(alert).ended(delivery.holds.latePage.endedAt());
        Optional<String> body = context.conditions()
                .barrier()
                .call("message formatting", () -> Optional.of(format.apply(context)), Optional::empty);
        if (body.isEmpty()) {
            String error = "the agent cannot format the message";
            recorder.failed(delivery, error, true);
            failed(new Notification("", Map.of(delivery, alert), null), Scope.REJECTED, error);
        }
        return body.orElse(null);
    }

    /** Records that the receiver works. Messages that had lost their turn get one more attempt in their proper place. */
    public void succeeded() {
        failuresInARow = 0;
        table.all().forEach(each -> each.retries.regainTurn());
    }

    public void failed(Notification notification, Scope scope, String reason) {
        if (scope == Scope.REJECTED) {
            rejected(notification, reason);
        } else {
            table.all().stream().filter(Delivery::isPending).forEach(each -> each.untried = false);
            failuresInARow = Math.min(failuresInARow + 1, ATTEMPTS_PER_TURN);
        }
        for (Delivery each : scope == Scope.RECEIVER
                ? Set.<Delivery>of()
                : notification.alerts().keySet()) {
            if (scope == Scope.UNCERTAIN) {
                each.mayBeOpen = true;
                each.retries.countFailure(failuresInARow);
            }
            each.retries.failedAt(shared.nanos());
        }
    }

    /** Puts the message aside for a while, unless it has changed meanwhile. */
    private void rejected(Notification notification, String reason) {
        notification.alerts().forEach((delivery, sent) -> {
            if (!table.contains(delivery) || delivery.alert.revision() != sent.revision()) {
                return;
            }
            if (sent.resolved() && !delivery.isPending()) {
                // Only a repetition was rejected.
                table.remove(delivery);
            } else if (sent.resolved() && (!delivery.opened || isOlder(sent, RETRY_RESOLVED_FOR))) {
                table.drop(delivery, reason);
            } else {
                delivery.retries.reject(reason, shared.nanos(), receiver.integration()::rejectionDelay);
            }
        });
    }

    /** Returns why a cluster's notification is held aside, or null. Those about the agent do not count: they would sustain each other. */
    @Nullable
    String rejection() {
        return table.all().stream()
                .filter(each -> each.isRejected() && !ClusterConfig.AGENT.equals(each.alert.cluster()))
                .map(each -> each.retries.rejection())
                .findFirst()
                .orElse(null);
    }

    /** Whether the receiver is missing a message that is not held. The end of the agent's own alert may be waiting for a held one. */
    boolean isBehind() {
        return table.all().stream()
                .filter(each -> !(each.alert.resolved() && ClusterConfig.AGENT.equals(each.alert.cluster())))
                .anyMatch(each -> each.isPending() && !each.isFolded() && each.holds.late.hold() == Hold.NONE);
    }

    /** Whether the receiver is missing the page of a cluster whose fault may still exist. */
    boolean missesPage() {
        return table.all().stream()
                .filter(each -> each.isPending() && !each.isFolded() && each.holds.late.hold() != Hold.RECOVERING)
                .anyMatch(each -> !each.alert.resolved()
                        && each.alert.severity().pages()
                        && !ClusterConfig.AGENT.equals(each.alert.cluster()));
    }

    /** Whether a held message depends on whether the receiver can be reached. */
    boolean awaitsProbe() {
        return table.all().stream()
                .filter(Delivery::isPending)
                .anyMatch(each -> each.holds.late.hold() == Hold.UNCONFIRMED
                        || (each.holds.late.hold() == Hold.RECOVERING && attempts.isFailing()));
    }

    public boolean isOlder(Alert resolved, Duration age) {
        return !resolved.content().at().plus(age).isAfter(shared.clock().wall());
    }
}
