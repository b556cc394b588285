package io.quorumwatch.notify;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.catalogue.Stores;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.notify.HeldMessage.Effect;
import io.quorumwatch.notify.Integration.Occasion;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies the {@link FoldRule} to one pager's pages. A page is folded only if that pager has passed the store's page on when the
 * dependent's falls due, so no page waits for another. The decision is derived again every second, and is neither stored nor shared.
 */
final class FoldedPages {

    private enum Decision {
        PAGE,
        FOLD,
        /** The agent has yet to get the fleet's incidents and receipts. It sends nothing meanwhile. */
        UNDECIDED
    }

    /** The open incident of a cluster that names a store. */
    private static final class Dependent {

        final AlertRules rules;
        final FoldRule rule;
        final String store;
        final Runnable reconcile;
        Decision decision = Decision.PAGE;

        /** Whether the decision has changed or withheld a page. */
        boolean applied;

        Dependent(AlertRules rules, FoldRule rule, String store, Runnable reconcile) {
            this.rules = rules;
            this.store = store;
            this.reconcile = reconcile;
            this.rule = rule;
        }

        boolean isFolded() {
            return applied && decision == Decision.FOLD;
        }
    }

    private final AlertTable table;
    private final Receipts receipts;
    private final DeliveryContext shared;
    private final DeliveryProtocol protocol;
    private final Map<String, Dependent> byAlias = new HashMap<>();

    /** By store, the start of the latest outage whose page the receiver has accepted. */
    private final Map<String, Instant> pagedOutages = new HashMap<>();

    FoldedPages(Outbox outbox, DeliveryProtocol protocol) {
        this.protocol = protocol;
        table = outbox.table();
        receipts = outbox.receipts();
        shared = outbox.shared();
    }

    /** Decides for the latest state of an incident. {@code reconcile} applies that state again when the decision changes. */
    void update(AlertRules rules, Runnable reconcile) {
        String alias = rules.context().alias();
        Dependent before = byAlias.remove(alias);
        WatchPlan plan = rules.context().conditions().plan();
        String store = plan == null ? null : Stores.of(plan);
        if (plan != null
                && store != null
                && protocol.foldsPages()
                && !rules.incident().resolved()) {
            FoldRule rule =
                    new FoldRule(rules.incident(), plan, shared.recoveries().get(plan.watched()));
            Dependent next = new Dependent(rules, rule, store, reconcile);
            next.decision = decide(next, before != null && before.isFolded());
            byAlias.put(alias, next);
        }
    }

    /**
     * Returns the alert as the receiver should get it, or null if it should get none.
     *
     * @param open the alert that is open so far. A page that is open or due is never folded
     */
    @Nullable
    Alert apply(@Nullable Alert open, Alert next) {
        Dependent dependent = byAlias.get(next.alias());
        boolean wasFolded = open != null && open.reasons().causedBy() != null;
        if (dependent == null
                || dependent.decision == Decision.PAGE
                || !next.pages()
                || next.audience() != Audience.ON_CALL
                || (open != null && open.pages() && !wasFolded)) {
            return wasFolded && !next.resolved()
                    ? next.withReasons(next.reasons().withCausedBy(null))
                    : next;
        }
        dependent.applied = true;
        return dependent.decision == Decision.FOLD || wasFolded ? protocol.folded(next, dependent.store) : null;
    }

    /** Sends the pages whose fold has ended. Call it once a second. */
    void review() {
        pagedOutages.keySet().retainAll(shared.storeOutages().keySet());
        if (protocol.foldsPages() && !shared.storeOutages().isEmpty()) {
            notePagedOutages();
        }
        for (Dependent each : List.copyOf(byAlias.values())) {
            if (each.applied && decide(each, each.isFolded()) != each.decision) {
                each.rules.context().conditions().barrier().run("alert routing", each.reconcile);
            }
        }
    }

    /** Whether it needs the further changes of this alias's incident, although the receiver may have no alert. */
    boolean follows(String alias) {
        return byAlias.containsKey(alias);
    }

    /** Returns the store whose page stands for this alias at the receiver, or null. */
    @Nullable
    String storeOf(String alias) {
        Dependent dependent = byAlias.get(alias);
        return dependent != null && dependent.isFolded() ? dependent.store : null;
    }

    /** Whether the receiver has or will get a page of this alias that wakes a person. */
    boolean wakes(String alias) {
        return protocol.foldsPages()
                && table.of(alias).stream()
                        .anyMatch(each ->
                                each.alert.pages() && each.alert.reasons().causedBy() == null);
    }

    /** The folded pages that the receiver does not get at all. */
    Stream<HeldMessage> withheld() {
        return byAlias.values().stream()
                .filter(each -> each.isFolded() && !hasFoldedAlert(each))
                .map(each -> {
                    Incident incident = each.rules.incident();
                    StoreOutage outage = shared.storeOutages().get(each.store);
                    Instant due = outage == null || each.rule.isRecovering()
                            ? null
                            : outage.hasServedAt(FoldRule.RETURN_WITHIN);
                    return new HeldMessage(
                            incident.watched(),
                            incident.id(),
                            Occasion.FIRST.title(incident.severity()),
                            DeliveryReason.FOLDED,
                            due == null ? null : due.truncatedTo(ChronoUnit.SECONDS),
                            Effect.HIDES_FAULT);
                });
    }

    /** An error in the rule must not cost the page. */
    private Decision decide(Dependent dependent, boolean wasFolded) {
        return dependent
                .rules
                .context()
                .conditions()
                .barrier()
                .call(
                        "page folding",
                        () -> evaluate(dependent, wasFolded || hasFoldedAlert(dependent)),
                        () -> Decision.PAGE);
    }

    private Decision evaluate(Dependent dependent, boolean wasFolded) {
        FoldRule rule = dependent.rule;
        if (!rule.isExplained()) {
            return Decision.PAGE;
        }
        if (wasFolded && rule.isRecovering()) {
            return Decision.FOLD;
        }
        if (!shared.gate().isCurrent()) {
            return Decision.UNDECIDED;
        }
        StoreOutage outage = shared.storeOutages().get(dependent.store);
        WatchPlan store =
                shared.context(dependent.store, dependent.store).conditions().plan();
        boolean folds = outage != null
                && store != null
                && rule.foldsInto(outage, store, shared.clock().wall())
                && (wasFolded || hasPageOf(dependent.store, outage));
        return folds ? Decision.FOLD : Decision.PAGE;
    }

    private boolean hasFoldedAlert(Dependent dependent) {
        return table.of(dependent.rules.context().alias()).stream()
                .anyMatch(each -> each.alert.pages() && each.alert.reasons().causedBy() != null);
    }

    private boolean hasPageOf(String store, StoreOutage outage) {
        notePagedOutage(table.get(store, Channel.OUTAGE.key()));
        boolean accepted = outage.startedAt().equals(pagedOutages.get(store))
                || receipts.hasPageSince(store, Channel.OUTAGE, outage.startedAt());
        return accepted && protocol.hasPassedOn(store, outage.startedAt());
    }

    private void notePagedOutages() {
        shared.storeOutages().keySet().forEach(store -> notePagedOutage(table.get(store, Channel.OUTAGE.key())));
    }

    /** Alertmanager's alert has an expiry while it has accepted its labels, even if a change of its text is pending. */
    private void notePagedOutage(@Nullable Delivery delivery) {
        if (delivery == null || !delivery.alert.pages() || !delivery.opened || delivery.delivered == 0) {
            return;
        }
        Outage outage = delivery.alert.content().outage();
        if (outage != null && (!delivery.isPending() || delivery.expiresAt != null)) {
            pagedOutages.put(delivery.alert.cluster(), outage.startedAt());
        }
    }
}
