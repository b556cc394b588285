package io.quorumwatch.notify;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.notify.AttemptHistory.FailurePeriod;
import io.quorumwatch.notify.DeliveryFailure.Scope;
import io.quorumwatch.notify.Integration.Occasion;
import io.quorumwatch.notify.LateAlerts.Hold;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses which difference between an {@link AlertTable} and its receiver is sent next, and records the outcome. */
final class Outbox {

    /** Alertmanager gets every alert again at this interval, as from Prometheus. */
    static final Duration REPEAT = Duration.ofMinutes(1);

    /** Alertmanager keeps alerts in memory only, so a resolution is repeated for this long. */
    static final Duration REPEAT_RESOLVED_FOR = Duration.ofMinutes(5);

    /** A resolution that the receiver keeps rejecting is dropped after this long. */
    static final Duration RETRY_RESOLVED_FOR = Duration.ofDays(1);

    /**
     * What a standby agent adds to its delay for an update. If replication has merged two changes, an update can be due here while the first
     * agent still {@linkplain NewsRule#GATHERING gathers} it. That takes as long as the delay, so both would send at once.
     */
    private static final Duration UPDATE_ALLOWANCE = Duration.ofSeconds(5);

    /** Another agent's resolution that crossed a first trigger has arrived by then. */
    private static final Duration REPEAT_TRIGGER_AFTER = Duration.ofMinutes(1);

    /** Proxies whose clocks differ must not cause an endless series of requests. */
    private static final Duration MIN_CLOCK_CORRECTION_INTERVAL = Duration.ofSeconds(10);

    private static final int MAX_BATCH = 64;

    /** A message that may have caused this many failures in a row lets the others go first, and takes turns with its like. */
    private static final int ATTEMPTS_PER_TURN = 3;

    private static final Comparator<Delivery> MOST_URGENT_FIRST = Comparator.comparingLong(
                    (Delivery each) -> each.failures < ATTEMPTS_PER_TURN ? -1 : each.failedNanos)
            .thenComparing(each -> each.alert.resolved())
            .thenComparing(each -> each.alert.severity(), Comparator.reverseOrder())
            .thenComparing(each -> each.opened != each.alert.resolved())
            .thenComparingLong(each -> each.revisedNanos);

    /** One step on a delivery's way to its receiver. */
    private interface Stage {
        /** Whether the delivery goes on now. One that does not either waits, or has been completed or dropped. */
        boolean passes(Delivery delivery);
    }

    /** The pipeline, after {@link AlertRules} has routed and reduced the incident, and before {@link NotificationSender} sends and retries. */
    private final List<Stage> stages = List.of(
            this::hasSomethingToSend,
            this::isConfirmedAfterRestart,
            this::awaitsNoOutagePage,
            this::awaitsNoSuccession,
            this::isNotBackingOff,
            this::isNotDeliveredByAnotherAgent,
            this::isThisAgentsTurn,
            this::isStillTrue,
            this::resolvesSomething);

    private final Receiver receiver;
    private final Integration integration;
    private final Receipts receipts;
    private final AlertTable table;
    private final AttemptHistory attempts;
    private final LateAlerts late;
    private final ReceiverClock receiverClock;
    private final CrossedRequests crossed = new CrossedRequests();
    private final MissedAlerts missed = new MissedAlerts();
    private final DeliveryContext shared;

    /** Once the receiver has failed {@link #ATTEMPTS_PER_TURN} times in a row, its backoff is long and a turn has one attempt. */
    private int failuresInARow;

    /** The message for which the latest request sends an earlier resolution first. */
    private @Nullable Delivery waiting;

    /** The same message, once that resolution has had its last attempt. */
    private @Nullable Delivery overtaking;

    private long nextClockCorrectionNanos;

    Outbox(Receiver receiver, AttemptHistory attempts, DeliveryContext shared) {
        this.attempts = attempts;
        this.shared = shared;
        this.receiver = receiver;
        integration = receiver.integration();
        receipts = new Receipts(receiver, shared.gate());
        table = new AlertTable(receiver, receipts, shared.store(), shared::nanos);
        late = new LateAlerts(receiver, attempts, shared);
        receiverClock = new ReceiverClock(shared.clock());
    }

    AlertTable table() {
        return table;
    }

    MissedAlerts missed() {
        return missed;
    }

    /** Returns the next request, or null if none is due. */
    @Nullable
    Notification next() {
        Instant now = shared.clock().wall();
        table.resumeDeferredChanges();
        List<Delivery> all = table.all();
        for (Delivery each : crossed.take(all, shared.nanos())) {
            each.mustSendHere = true;
            if (!each.isPending()) {
                table.resend(each);
            }
        }
        for (Delivery each : all) {
            table.reviseIfDue(each);
            repeatTriggerIfDue(each);
            if (receiver.config().repeatEvery() != null && !shared.isAcknowledged(each.alert)) {
                table.remindIfDue(each, now);
            }
            late.update(each);
        }
        Stream<Delivery> byUrgency =
                all.stream().filter(this::hasSomethingToSend).sorted(MOST_URGENT_FIRST);
        if (integration.expiresAlerts()) {
            List<Delivery> due = byUrgency.filter(this::passesAllStages).toList();
            return due.isEmpty() ? null : render(batch(due), now);
        }
        waiting = null;
        if (overtaking != null && passesAllStages(overtaking)) {
            return render(List.of(overtaking), now);
        }
        Delivery first = byUrgency.filter(this::passesAllStages).findFirst().orElse(null);
        return first == null ? null : render(List.of(afterEarlierResolution(first)), now);
    }

    private void repeatTriggerIfDue(Delivery delivery) {
        Long due = delivery.repeatAtNanos;
        if (due != null
                && shared.nanos() >= due
                && !delivery.alert.resolved()
                && !LateAlerts.isRecovering(delivery.alert)) {
            delivery.repeatAtNanos = null;
            table.resend(delivery);
        }
    }

    private boolean passesAllStages(Delivery delivery) {
        return stages.stream().allMatch(stage -> stage.passes(delivery));
    }

    /** An alert that expires is always repeated. Its end is not sent ahead of time, because a later one would take precedence. */
    private boolean hasSomethingToSend(Delivery delivery) {
        if (!integration.expiresAlerts()) {
            return isCurrent(delivery) && delivery.isPending();
        }
        Alert alert = delivery.alert;
        boolean endsLater =
                alert.resolved() && alert.content().at().isAfter(shared.clock().wall());
        return isCurrent(delivery) && !delivery.isUnannounced() && !endsLater;
    }

    private boolean isConfirmedAfterRestart(Delivery delivery) {
        return delivery.alert.resolved() || shared.nanos() >= delivery.heldUntilNanos;
    }

    private boolean awaitsNoOutagePage(Delivery delivery) {
        return !delivery.awaitsOutagePage(shared.nanos());
    }

    private boolean awaitsNoSuccession(Delivery delivery) {
        return !integration.expiresAlerts()
                || !succession(delivery).waits(delivery, shared.clock().wall(), shared.nanos());
    }

    private AlertSuccession succession(Delivery delivery) {
        return new AlertSuccession(table.of(delivery.alert.alias()));
    }

    private boolean isNotBackingOff(Delivery delivery) {
        return shared.nanos() >= delivery.dueNanos;
    }

    private boolean isNotDeliveredByAnotherAgent(Delivery delivery) {
        return isSentByEveryAgent(delivery) || !settleByReceipts(delivery);
    }

    private boolean isThisAgentsTurn(Delivery delivery) {
        if (isSentByEveryAgent(delivery)) {
            return true;
        }
        long since = Objects.requireNonNullElse(delivery.standbySinceNanos, shared.nanos());
        delivery.standbySinceNanos = since;
        String cluster = delivery.alert.cluster();
        return shared.nanos() - since >= standbyDelay(delivery).toNanos()
                && !shared.gate().awaitsReceipts(cluster);
    }

    private Duration standbyDelay(Delivery delivery) {
        Duration delay = shared.gate().standbyDelay(delivery.alert.cluster());
        boolean update = delivery.opened && !delivery.alert.resolved();
        return update && !delay.isZero() ? delay.plus(UPDATE_ALLOWANCE) : delay;
    }

    private boolean isSentByEveryAgent(Delivery delivery) {
        return integration.expiresAlerts() || delivery.retired || delivery.mustSendHere;
    }

    private boolean isStillTrue(Delivery delivery) {
        delivery.untried &= delivery.hold == Hold.NONE;
        return delivery.hold == Hold.NONE;
    }

    /** Drops the resolution of an alert that the receiver never got. */
    private boolean resolvesSomething(Delivery delivery) {
        if (!delivery.alert.resolved() || !isUnknownToReceiver(delivery) || receipts.announced(delivery.alert)) {
            return true;
        }
        FailurePeriod failures = attempts.failuresSince(delivery.revisedNanos);
        if (failures != null && integration.isReadByPeople()) {
            missed.add(delivery.alert, failures);
        }
        table.drop(delivery, "the alert was never sent");
        return false;
    }

    /**
     * An agent that has died may have opened the alert without leaving a receipt, so a program gets the resolution while an agent is missing.
     * A person gets the resolution of an alert that failed to arrive only if it {@linkplain Delivery#reportsEnd matters}.
     */
    private boolean isUnknownToReceiver(Delivery delivery) {
        if (integration.isReadByPeople()) {
            return delivery.untried || (!delivery.opened && !delivery.mayBeOpen && !delivery.reportsEnd);
        }
        return delivery.untried
                && !integration.expiresAlerts()
                && !integration.keepsAlertsByKey()
                && shared.gate().missingAgents() == null;
    }

    /** After a rejection or repeated failures, alerts are sent singly to find the one that causes them. A cluster's ends share a turn. */
    private List<Delivery> batch(List<Delivery> due) {
        Delivery first = due.get(0);
        return first.rejection != null || first.failures >= ATTEMPTS_PER_TURN
                ? due.stream()
                        .filter(each -> each.equals(first) || areEndsOfOneCluster(first, each))
                        .toList()
                : due.stream()
                        .filter(each -> each.rejection == null && each.failures < ATTEMPTS_PER_TURN)
                        .limit(MAX_BATCH)
                        .flatMap(each -> Stream.concat(succession(each).accepted(shared.nanos()), Stream.of(each)))
                        .distinct()
                        // A restarted Alertmanager notifies as soon as it has the first alert of a group.
                        .sorted(Comparator.comparing(each -> each.alert.resolved()))
                        .toList();
    }

    private static boolean areEndsOfOneCluster(Delivery one, Delivery other) {
        return one.alert.alias().equals(other.alert.alias())
                && Stream.of(one, other).allMatch(each -> each.alert.resolved() && each.rejection == null);
    }

    /** Completes the delivery if another agent has made it. */
    private boolean settleByReceipts(Delivery delivery) {
        if (!receipts.covers(delivery.alert)) {
            return false;
        }
        if (receipts.skipped(delivery.alert)) {
            table.drop(delivery, "another agent has sent a later incident");
        } else {
            delivery.clearNews();
            complete(delivery, delivery.alert, false);
        }
        return true;
    }

    /** Successive incidents or outages share a deduplication key, so a resolution cannot follow the next one, and is tried before it. */
    private Delivery afterEarlierResolution(Delivery delivery) {
        for (Delivery earlier : resolutionsBefore(delivery)) {
            if (resolvesSomething(earlier) && isNotDeliveredByAnotherAgent(earlier)) {
                waiting = delivery;
                return earlier;
            }
        }
        return delivery;
    }

    private List<Delivery> resolutionsBefore(Delivery delivery) {
        return integration.expiresAlerts() || delivery.retired
                ? List.of()
                : table.of(delivery.alert.alias()).stream()
                        .filter(each -> !each.retired && each.alert.channel().equals(delivery.alert.channel()))
                        .filter(each -> each.alert.resolved()
                                && (!delivery.alert.resolved()
                                        || each.alert
                                                .content()
                                                .at()
                                                .isBefore(
                                                        delivery.alert.content().at())))
                        .sorted(Comparator.comparing(
                                each -> each.alert.content().at()))
                        .toList();
    }

    /** Returns null if no message can be formatted. One that cannot is put aside like a rejected one, so that the others go on. */
    private @Nullable Notification render(List<Delivery> deliveries, Instant now) {
        Map<Delivery, Alert> alerts = new LinkedHashMap<>();
        List<String> bodies = new ArrayList<>();
        Duration clockOffset = receiverClock.offset();
        for (Delivery each : deliveries) {
            if (!integration.expiresAlerts()) {
                each.clearNews();
            }
            Alert alert = each.alert;
            boolean opened = each.opened || receipts.open(alert.content(), alert.channel()) != null;
            each.untried = false;

            Occasion occasion = !opened ? Occasion.FIRST : each.reminds ? Occasion.REMINDER : Occasion.UPDATE;
            each.occasion = occasion;
            boolean continues = occasion == Occasion.UPDATE && integration.isReadByPeople();
            ClusterContext context = shared.context(alert)
                    .updating(continues ? each.sentContent : null)
                    .ended(each.endedAt());
            each.sentContent = null;
            Runnable format = () -> bodies.add(integration.render(alert, occasion, context, now, clockOffset));
            if (context.conditions().barrier().attempt("message formatting", format)) {
                alerts.put(each, alert);
            } else {
                var unused = failed(
                        new Notification("", Map.of(each, alert), null),
                        Scope.REJECTED,
                        "the agent cannot format the message");
            }
        }
        if (bodies.isEmpty()) {
            return null;
        }
        Delivery first = deliveries.get(0);
        return new Notification(integration.join(bodies), alerts, first.retired ? first.destination : null);
    }

    /** Records that the receiver has accepted the request, whose response had this date. */
    void delivered(Notification notification, @Nullable Instant date, Duration roundTrip) {
        recordRequest(notification);
        failuresInARow = 0;
        overtaking = null;
        // The receiver works, so messages that had lost their turn get one more attempt in their proper place.
        table.all().stream()
                .filter(each -> each.rejection == null)
                .forEach(each -> each.failures = Math.min(each.failures, ATTEMPTS_PER_TURN - 1));
        boolean misdated = correctsClock(date, roundTrip);
        notification.alerts().forEach((delivery, sent) -> {
            // A resolution with the wrong time may not have ended its alert.
            if (isCurrent(delivery) && !(misdated && sent.resolved())) {
                complete(delivery, sent, true);
            }
        });
        if (misdated) {
            repeatAll();
        }
    }

    /** Takes the date of a response to a request without alerts. */
    void readClock(@Nullable Instant date, Duration roundTrip) {
        if (correctsClock(date, roundTrip)) {
            repeatAll();
        }
    }

    /** Returns whether the alerts that were sent so far have times by the wrong clock. */
    private boolean correctsClock(@Nullable Instant date, Duration roundTrip) {
        if (!integration.expiresAlerts()
                || !receiverClock.observe(date, roundTrip)
                || shared.nanos() < nextClockCorrectionNanos) {
            return false;
        }
        nextClockCorrectionNanos = shared.nanos() + MIN_CLOCK_CORRECTION_INTERVAL.toNanos();
        return true;
    }

    private void repeatAll() {
        table.all().stream().filter(each -> each.rejection == null).forEach(each -> each.dueNanos = 0);
    }

    private void recordRequest(Notification notification) {
        if (integration.keepsAlertsByKey() && notification.retiredDestination() == null) {
            notification.alerts().values().forEach(sent -> crossed.ended(sent, shared.nanos()));
        }
    }

    /** Whether this agent or its fleet has sent, or is about to send, the state of the cluster's outage alert. */
    boolean knowsOutageOf(String cluster) {
        return table.get(cluster, Channel.OUTAGE.key()) != null || receipts.exist(cluster, Channel.OUTAGE);
    }

    /** Records a request of the {@link KeyCleanUp}, which may have crossed the page of an outage that has just begun. */
    void cleanedUp(Alert resolution, boolean accepted) {
        crossed.ended(resolution, shared.nanos());
        Delivery outage = table.get(resolution.alias(), Channel.OUTAGE.key());
        if (outage != null && !outage.alert.resolved()) {
            table.resend(outage);
        } else if (accepted) {
            receipts.add(resolution, true);
        }
    }

    private void complete(Delivery delivery, Alert sent, boolean sentHere) {
        boolean first = delivery.delivered != sent.revision();
        if (sent.resolved() || (sentHere && !delivery.opened)) {
            delivery.repeatAtNanos = sent.resolved() || !mayBeResolvedByPeer(delivery)
                    ? null
                    : shared.nanos() + REPEAT_TRIGGER_AFTER.toNanos();
        }
        UndeliveredPages.onAccepted(delivery, sent, shared.nanos());
        delivery.delivered = sent.revision();
        delivery.mustSendHere &= delivery.isPending();
        delivery.acceptedSeverity = sent.resolved() ? null : sent.severity();
        delivery.opened = !sent.resolved();
        delivery.untried = false;
        delivery.mayBeOpen = false;
        delivery.sentContent = sentHere ? sent.content() : null;
        delivery.sentNanos = sentHere ? shared.nanos() : null;
        delivery.standbySinceNanos = null;
        delivery.clearFailures();
        List<Delivery> cluster = table.of(sent.alias());
        if (first && !delivery.retired && !(sent.resolved() && isReplaced(delivery, cluster))) {
            receipts.add(sent, sentHere);
            // An alert that gives way to another one is no resolution of the incident.
            if (sentHere && (!sent.resolved() || sent.content().resolution() != null || !integration.expiresAlerts())) {
                shared.notified(receiver, sent, delivery.occasion);
            }
        }
        receipts.confirm(cluster);
        for (Delivery earlier : resolutionsBefore(delivery)) {
            // The alert that an escalation replaces has another key, so its resolution can still follow.
            boolean sameKey = Objects.equals(earlier.alert.outageStart(), delivery.alert.outageStart());
            if (sameKey && (sentHere || !settleByReceipts(earlier))) {
                table.drop(earlier, "a later incident could not wait for it");
            }
        }
        boolean repeats = integration.expiresAlerts() && !delivery.isPending();
        if (repeats) {
            delivery.dueNanos = shared.nanos() + REPEAT.toNanos();
        }
        if (sent.resolved() && !delivery.isPending() && (!repeats || isOlder(sent, REPEAT_RESOLVED_FOR))) {
            table.remove(delivery);
        } else if (first) {
            table.save(delivery);
        }
    }

    /**
     * Whether another agent may resolve the key just after this first trigger, and then not trigger it itself. A 0.8.0 agent does that by
     * design. Any agent does it if it dies while it sends the resolution that has preceded this trigger.
     */
    private boolean mayBeResolvedByPeer(Delivery delivery) {
        return integration.keepsAlertsByKey()
                && !delivery.alert.cluster().equals(ClusterConfig.AGENT)
                && (shared.gate().hasAgentsThatResetKeys()
                        || (delivery.mustSendHere && !shared.gate().isAlone()));
    }

    private boolean isReplaced(Delivery ended, List<Delivery> cluster) {
        return integration.expiresAlerts()
                && cluster.stream()
                        .anyMatch(each ->
                                !each.alert.resolved() && each.alert.channel().equals(ended.alert.channel()));
    }

    /** Records a failure. Returns whether a message that has waited for this one goes next, without a backoff. */
    boolean failed(Notification notification, Scope scope, String reason) {
        if (scope == Scope.UNCERTAIN) {
            recordRequest(notification);
        }
        if (scope == Scope.REJECTED) {
            rejected(notification, reason);
        } else {
            table.all().stream().filter(Delivery::isPending).forEach(each -> each.untried = false);
            failuresInARow = Math.min(failuresInARow + 1, ATTEMPTS_PER_TURN);
        }
        overtaking = null;
        for (Delivery each : scope == Scope.RECEIVER
                ? Set.<Delivery>of()
                : notification.alerts().keySet()) {
            if (scope == Scope.UNCERTAIN) {
                each.mayBeOpen = true;
                each.failures = Math.max(each.failures + 1, failuresInARow);
            }
            each.failedNanos = shared.nanos();
            overtaking = each.failures >= ATTEMPTS_PER_TURN ? waiting : null;
        }
        return overtaking != null;
    }

    /** Puts the message aside for a while, unless it has changed meanwhile. */
    private void rejected(Notification notification, String reason) {
        notification.alerts().forEach((delivery, sent) -> {
            if (!isCurrent(delivery) || delivery.alert.revision() != sent.revision()) {
                return;
            }
            if (sent.resolved() && !delivery.isPending()) {
                // Only a repetition for Alertmanager was rejected.
                table.remove(delivery);
            } else if (sent.resolved() && (!delivery.opened || isOlder(sent, RETRY_RESOLVED_FOR))) {
                table.drop(delivery, reason);
            } else {
                delivery.rejection = reason;
                delivery.dueNanos = shared.nanos()
                        + integration.rejectionDelay(delivery.failures++).toNanos();
            }
        });
    }

    /** Returns why a cluster's notification is held aside, or null. Those about the agent do not count: they would sustain each other. */
    @Nullable
    String rejection() {
        return table.all().stream()
                .filter(each -> each.rejection != null && !ClusterConfig.AGENT.equals(each.alert.cluster()))
                .map(each -> each.rejection)
                .findFirst()
                .orElse(null);
    }

    /** Whether the receiver is missing a message that is not held. */
    boolean isBehind() {
        return table.all().stream().anyMatch(each -> each.isPending() && each.hold == Hold.NONE);
    }

    /** Whether the receiver is missing the page of a cluster whose fault may still exist. */
    boolean missesPage() {
        return table.all().stream()
                .filter(each -> each.isPending() && each.hold != Hold.RECOVERING)
                .anyMatch(each -> !each.alert.resolved()
                        && each.alert.severity().pages()
                        && !ClusterConfig.AGENT.equals(each.alert.cluster()));
    }

    /** Whether a held message depends on whether the receiver can be reached. */
    boolean awaitsProbe() {
        return table.all().stream()
                .filter(Delivery::isPending)
                .anyMatch(each ->
                        each.hold == Hold.UNCONFIRMED || (each.hold == Hold.RECOVERING && attempts.isFailing()));
    }

    /** Whether the receiver works again, and no cluster's alert that was due meanwhile is still undecided. */
    boolean hasCaughtUp() {
        return !attempts.isFailing()
                && table.all().stream()
                        .noneMatch(each -> each.isPending()
                                && each.rejection == null
                                && !ClusterConfig.AGENT.equals(each.alert.cluster())
                                && attempts.failuresSince(each.revisedNanos) != null);
    }

    private boolean isCurrent(Delivery delivery) {
        return delivery.equals(table.get(delivery.alert.alias(), delivery.channel));
    }

    private boolean isOlder(Alert resolved, Duration age) {
        return !resolved.content().at().plus(age).isAfter(shared.clock().wall());
    }
}
