package io.quorumwatch.notify;

import io.quorumwatch.bus.HeldBackBy;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.incident.activity.WaitingMessage;
import io.quorumwatch.notify.HeldMessage.Effect;
import io.quorumwatch.notify.Integration.Occasion;
import io.quorumwatch.notify.OpenIncidents.Change;
import io.quorumwatch.state.verdict.WaitResult;
import io.quorumwatch.state.verdict.WaitResults;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Collects what waits now: the conditions that do not count yet, those that a window covers, and the messages that a row or a hold delays.
 * It shows them to the API, and hands them to each receiver's {@link Silences}. Confined to the notifier's context.
 */
final class WaitingMessages {

    /** A condition that does not count yet, or counts for less. */
    private record Delayed(Verdict verdict, WaitResult.Delay delay) {

        DeliveryReason reason() {
            return switch (delay.reason()) {
                case ABSENCE -> DeliveryReason.ABSENCE_PERIOD;
                case OUTAGE -> DeliveryReason.OUTAGE_PERIOD;
                case AGENT_DELAY -> DeliveryReason.AGENT_OVERLOADED;
                case CHORE -> DeliveryReason.RESOLUTION_FIRST;
            };
        }

        /** The other waits concern a healthy cluster, or only order the agent's own messages. */
        boolean hidesFault() {
            return delay.reason() == WaitResult.Reason.ABSENCE || delay.reason() == WaitResult.Reason.OUTAGE;
        }

        /** A verdict that does not fire yet has no severity of its own. */
        Severity severity() {
            return verdict.firing() ? verdict.severity() : Severity.WARNING;
        }
    }

    private final DeliveryContext shared;
    private final OpenIncidents open;
    private final Map<String, List<Delayed>> delayed = new HashMap<>();

    WaitingMessages(DeliveryContext shared, OpenIncidents open) {
        this.shared = shared;
        this.open = open;
    }

    void update(WaitResults waits) {
        List<Delayed> conditions = waits.results().stream()
                .flatMap(each -> Stream.ofNullable(each.delay()).map(delay -> new Delayed(each.verdict(), delay)))
                .toList();
        delayed.compute(waits.cluster(), (cluster, before) -> conditions.isEmpty() ? null : conditions);
    }

    /** Call once a second. */
    void tick(Receivers receivers) {
        Map<String, List<WaitingMessage>> shown = new HashMap<>();
        delayed.forEach((cluster, conditions) -> conditions.forEach(each -> add(shown, cluster, describe(each))));

        receivers.forEach((receiver, sender) -> {
            List<HeldMessage> held = heldAt(sender);
            String name = shared.nameOf(receiver);
            held.forEach(each -> add(
                    shown,
                    each.cluster(),
                    new WaitingMessage(name, each.status(), null, each.reason().key(), each.until())));

            Stream<HeldMessage> uncounted = delayed.keySet().stream()
                    .filter(shared::notifies)
                    .flatMap(cluster -> beforeCounting(receiver, cluster).stream());
            sender.outbox()
                    .silences()
                    .update(Stream.concat(held.stream(), uncounted).toList(), shared::notifies);
        });
        shared.activity().showWaiting(shown);
        showFolds(receivers);
    }

    /** A cluster counts as folded if its page is folded at some pager, and wakes a person through none. */
    private void showFolds(Receivers receivers) {
        List<FoldedPages> folds = new ArrayList<>();
        receivers.forEach((receiver, sender) -> folds.add(sender.reconciler().folds()));
        Map<String, String> stores = new HashMap<>();
        Set<String> paging = new HashSet<>();
        for (Change change : open.all()) {
            String cluster = change.incident().watched();
            if (folds.stream().noneMatch(each -> each.wakes(change.alias()))) {
                folds.stream()
                        .flatMap(each -> Stream.ofNullable(each.storeOf(change.alias())))
                        .findFirst()
                        .ifPresent(store -> stores.put(cluster, store));
            } else if (shared.notifies(cluster)) {
                paging.add(cluster);
            }
        }
        shared.activity().showFolded(stores, paging);
    }

    private static void add(Map<String, List<WaitingMessage>> shown, String cluster, WaitingMessage message) {
        shown.computeIfAbsent(cluster, first -> new ArrayList<>()).add(message);
    }

    private static WaitingMessage describe(Delayed condition) {
        return new WaitingMessage(
                null,
                Occasion.FIRST.title(condition.severity()),
                condition.verdict().topic(),
                condition.reason().key(),
                condition.delay().until().truncatedTo(ChronoUnit.SECONDS));
    }

    private List<HeldMessage> heldAt(NotificationSender sender) {
        HoldReasons holds = new HoldReasons(sender.outbox(), sender.protocol());
        return Stream.of(
                        open.all().stream().flatMap(change -> inWindow(sender.outbox(), change).stream()),
                        sender.table().all().stream().flatMap(delivery -> holds.of(delivery).stream()),
                        sender.reconciler().folds().withheld())
                .flatMap(messages -> messages)
                .filter(each -> !each.cluster().equals(ClusterConfig.AGENT) && shared.notifies(each.cluster()))
                .toList();
    }

    /** A window ends no alert, so it holds nothing that the receiver has already. */
    private Optional<HeldMessage> inWindow(Outbox outbox, Change change) {
        Incident incident = change.incident();
        return incident.conditions().stream()
                .filter(each -> each.firing() && each.heldBackBy() == HeldBackBy.PLANNED_WORK)
                .filter(each -> takes(outbox.receiver(), incident.watched(), each.condition(), each.severity()))
                .filter(each -> outbox.table().of(change.alias()).stream()
                        .noneMatch(delivery -> delivery.opened && AlertRules.reports(delivery.alert, each)))
                .map(IncidentCondition::severity)
                .max(Comparator.naturalOrder())
                .map(severity -> new HeldMessage(
                        incident.watched(),
                        incident.id(),
                        Occasion.FIRST.title(severity),
                        DeliveryReason.MAINTENANCE,
                        null,
                        Effect.HIDES_FAULT));
    }

    private Optional<HeldMessage> beforeCounting(Receiver receiver, String cluster) {
        Change change = open.of(cluster);
        return delayed.getOrDefault(cluster, List.of()).stream()
                .filter(each -> each.hidesFault()
                        && takes(receiver, cluster, each.verdict().condition(), each.severity()))
                .max(Comparator.comparing(Delayed::severity))
                .map(each -> new HeldMessage(
                        cluster,
                        change == null ? null : change.incident().id(),
                        Occasion.FIRST.title(each.severity()),
                        each.reason(),
                        each.delay().until().truncatedTo(ChronoUnit.SECONDS),
                        Effect.HIDES_FAULT));
    }

    private boolean takes(Receiver receiver, String cluster, String condition, Severity severity) {
        if (severity.compareTo(receiver.minSeverity()) < 0) {
            return false;
        }
        ClusterContext context = shared.context(cluster, cluster);
        return receiver.routes(
                cluster, context.allLabels(), context.conditions().audience(condition));
    }
}
