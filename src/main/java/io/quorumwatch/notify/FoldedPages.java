package io.quorumwatch.notify;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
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
 * Applies the {@link FoldRule} to one receiver's messages for on-call: to a pager's pages, and to all that chat and mail would get. A
 * message is folded only while the receiver has {@linkplain AcceptedCauses accepted} that of its cause, so none waits for another, apart
 * from the {@linkplain HostFold#awaitsConfirmation confirmation} of a page on fencing. The decision is derived again every second and after each
 * delivery, and is not shared.
 */
final class FoldedPages {

    /**
     * What becomes of an alert.
     *
     * @param alert its next state; null if it stays as it is
     * @param held whether the receiver must get nothing of it for now
     */
    record Routing(@Nullable Alert alert, boolean held) {}

    private enum Action {
        SEND,
        FOLD,
        /** The agent has yet to get the fleet's incidents and receipts, or a confirmation. It sends nothing meanwhile. */
        UNDECIDED
    }

    /**
     * The result of the rule.
     *
     * @param detail the store or the host that it is folded into, or else why it has left its fold; may be empty
     */
    private record Decision(Action action, String detail) {

        static final Decision SEND = new Decision(Action.SEND, "");

        static Decision foldInto(String cause) {
            return new Decision(Action.FOLD, cause);
        }
    }

    /** A cluster's open incident. */
    private static final class Candidate {
        AlertRules rules;
        WatchPlan plan;
        Runnable reconcile;
        Decision decision = Decision.SEND;

        /** The store or the host that a message was last folded into; null once that fault is over, although a warning may remain. */
        @Nullable
        String cause;

        /** Whether the decision to fold has changed or withheld a message. */
        boolean folded;

        final HostFold hostFold;

        Candidate(AlertRules rules, WatchPlan plan, Runnable reconcile, HostFold hostFold) {
            this.rules = rules;
            this.plan = plan;
            this.reconcile = reconcile;
            this.hostFold = hostFold;
        }
    }

    private final AlertTable table;
    private final DeliveryContext shared;
    private final DeliveryProtocol protocol;
    private final AcceptedCauses accepted;
    private final boolean pager;
    private final Map<String, Candidate> byAlias = new HashMap<>();

    FoldedPages(Outbox outbox, DeliveryProtocol protocol) {
        this.protocol = protocol;
        table = outbox.table();
        shared = outbox.shared();
        accepted = new AcceptedCauses(outbox, protocol);
        pager = outbox.receiver().role().isPager();
    }

    /** Decides for the latest state of an incident. {@code reconcile} applies that state again when the decision changes. */
    void update(AlertRules rules, Runnable reconcile) {
        String alias = rules.context().alias();
        Candidate candidate = byAlias.remove(alias);
        WatchPlan plan = rules.context().conditions().plan();
        if (plan == null || !protocol.foldsPages() || rules.incident().resolved()) {
            return;
        }
        if (candidate == null) {
            candidate = new Candidate(rules, plan, reconcile, new HostFold(shared, accepted));
        }
        candidate.rules = rules;
        candidate.plan = plan;
        candidate.reconcile = reconcile;
        candidate.decision = decide(candidate);
        candidate.folded &= candidate.decision.action != Action.SEND;
        if (candidate.decision.equals(Decision.SEND)) {
            candidate.cause = null;
        }
        byAlias.put(alias, candidate);
    }

    /** Routes the next state of an alert, whose delivery is null if it is new. A page that the receiver has is never folded. */
    Routing apply(@Nullable Delivery delivery, Alert next) {
        Candidate candidate = byAlias.get(next.alias());
        String labelled = delivery == null || delivery.alert.resolved()
                ? null
                : delivery.alert.reasons().causedBy();
        if (!pager && protocol.foldsPages() && delivery != null && next.resolved()) {
            return new Routing(withEndOfHost(next, delivery.alert), false);
        }
        boolean hasPage = delivery != null && accepted.hasPage(delivery);
        if (candidate == null
                || candidate.decision.action == Action.SEND
                || next.resolved()
                || next.audience() != Audience.ON_CALL
                || (pager && !next.pages())
                || hasPage) {
            Alert alert = labelled != null && !next.resolved()
                    ? next.withReasons(next.reasons().withCausedBy(null))
                    : next;
            // A pager shows the latest title for as long as the page is open. In chat, only the first message needs the
            // reason.
            return new Routing(pager || !hasPage ? withReasonToWake(alert, candidate) : alert, false);
        }
        String cause = candidate.decision.action == Action.FOLD ? candidate.decision.detail : labelled;
        if (cause != null) {
            candidate.cause = cause;
            candidate.folded = true;
        }
        if (!pager) {
            return cause == null
                    ? new Routing(next, false)
                    : new Routing(next.withNews(next.news().adding(Statement.FOLDED.key(cause))), true);
        }
        Alert marked = cause == null ? null : protocol.folded(next, cause);
        // A page that was due before its cause was accepted is in the table already.
        return new Routing(marked, marked == null && delivery != null && delivery.alert.pages());
    }

    /** The resolution of an alert that has reported a lost host may be the only one for the other clusters. */
    private static Alert withEndOfHost(Alert resolved, Alert open) {
        HostNote host = HostNote.reportedBy(open);
        return host == null ? resolved : resolved.withNews(resolved.news().adding(host.key()));
    }

    private static Alert withReasonToWake(Alert alert, @Nullable Candidate candidate) {
        String reason = candidate != null && candidate.decision.action == Action.SEND ? candidate.decision.detail : "";
        return reason.isEmpty() || !alert.pages() || alert.audience() != Audience.ON_CALL
                ? alert
                : alert.withNews(alert.news().adding(Statement.LEFT_FOLD.key(reason)));
    }

    /** Folds the messages whose cause has been accepted, and sends those whose fold has ended. */
    void review() {
        if (!protocol.foldsPages()) {
            return;
        }
        accepted.review();
        for (Candidate each : List.copyOf(byAlias.values())) {
            if (!decide(each).equals(each.decision)) {
                each.rules.context().conditions().barrier().run("alert routing", each.reconcile);
            }
        }
    }

    /** Whether it needs the further changes of this alias's incident, although the receiver may have no alert. */
    boolean follows(String alias) {
        Candidate candidate = byAlias.get(alias);
        return candidate != null && (candidate.decision.action != Action.SEND || Stores.of(candidate.plan) != null);
    }

    /** Stops following an incident that this agent does not notify of. */
    void forget(String alias) {
        byAlias.remove(alias);
    }

    /** Returns the store or the host whose message stands for this alias at the receiver, or null. */
    @Nullable
    String causeOf(String alias) {
        Candidate candidate = byAlias.get(alias);
        return candidate != null && isFolded(candidate) ? candidate.cause : null;
    }

    /** Returns the store whose page stands for this alias at a pager, or null. */
    @Nullable
    String storeOf(String alias) {
        Candidate candidate = byAlias.get(alias);
        String store = pager && candidate != null ? Stores.of(candidate.plan) : null;
        return store != null && store.equals(causeOf(alias)) ? store : null;
    }

    /** Whether the receiver has or will get a page of this alias that wakes a person. */
    boolean wakes(String alias) {
        return pager
                && table.of(alias).stream()
                        .anyMatch(each ->
                                each.alert.pages() && each.alert.reasons().causedBy() == null && !each.isFolded());
    }

    /** The folded messages that the receiver does not get at all. */
    Stream<HeldMessage> withheld() {
        return byAlias.values().stream()
                .filter(each -> isFolded(each) && labelOf(each) == null)
                .map(each -> {
                    Incident incident = each.rules.incident();
                    StoreOutage outage = shared.causes().storeOutages().get(each.cause);
                    Instant due = outage == null || ruleOf(each).isRecovering()
                            ? null
                            : outage.hasServedAt(Stores.RETURN_WITHIN);
                    return new HeldMessage(
                            incident.watched(),
                            incident.id(),
                            Occasion.FIRST.title(incident.severity()),
                            DeliveryReason.FOLDED,
                            due == null ? null : due.truncatedTo(ChronoUnit.SECONDS),
                            Effect.HIDES_FAULT);
                });
    }

    private static boolean isFolded(Candidate candidate) {
        return candidate.folded && candidate.decision.action == Action.FOLD;
    }

    /** An error in the rule must not cost the page. */
    private Decision decide(Candidate candidate) {
        return candidate
                .rules
                .context()
                .conditions()
                .barrier()
                .call("page folding", () -> evaluate(candidate), () -> Decision.SEND);
    }

    private Decision evaluate(Candidate candidate) {
        String cause = candidate.folded ? candidate.cause : storedCause(candidate);
        String store = Stores.of(candidate.plan);
        boolean onLostHost = candidate.hostFold.observeHost(candidate.plan.watched());
        if (store == null && !onLostHost && cause == null && candidate.cause == null) {
            return Decision.SEND;
        }
        FoldRule rule = ruleOf(candidate);
        boolean underStore = cause != null && cause.equals(store);
        boolean underHost = cause != null && !underStore;
        boolean byStore = store != null && rule.followsFromStore();
        boolean byHost = (onLostHost || underHost) && rule.followsFromAbsence();
        if (rule.conditions().isEmpty()) {
            // Until another condition fires, an alert keeps the content that was folded.
            return cause != null && !rule.fires() ? Decision.foldInto(cause) : Decision.SEND;
        }
        if (cause != null && rule.isRecovering() && (underStore ? byStore : byHost)) {
            return Decision.foldInto(cause);
        }
        if ((byStore || byHost) && !shared.gate().isCurrent()) {
            return new Decision(Action.UNDECIDED, "");
        }
        if (store != null && byStore && storeStandsFor(rule, store, underStore)) {
            return Decision.foldInto(store);
        }
        String host = byHost
                ? candidate.hostFold.hostStandingFor(
                        rule, onCallAlert(candidate), underHost ? cause : null, candidate.folded)
                : null;
        if (host != null) {
            return Decision.foldInto(host);
        }
        if (byHost
                && cause == null
                && rule.needsFence()
                && !wakes(candidate.rules.context().alias())
                && candidate.hostFold.awaitsConfirmation(rule)) {
            return new Decision(Action.UNDECIDED, "");
        }
        String left = cause == null ? candidate.cause : cause;
        return left == null || rule.isRecovering()
                ? Decision.SEND
                : new Decision(
                        Action.SEND,
                        rule.reasonToLeave(
                                left,
                                shared.causes().storeOutages().get(left),
                                shared.clock().wall()));
    }

    private boolean storeStandsFor(FoldRule rule, String store, boolean folded) {
        StoreOutage outage = shared.causes().storeOutages().get(store);
        WatchPlan plan = shared.causes().planOf(store);
        return outage != null
                && plan != null
                && rule.foldsInto(outage, plan, shared.clock().wall())
                && (folded || accepted.hasPageOf(store, outage));
    }

    /** A pager folds only pages. People also get warnings, apart from those that they have had since before the cause. */
    private FoldRule ruleOf(Candidate candidate) {
        Incident incident = candidate.rules.incident();
        ConditionLookup lookup = candidate.rules.context().conditions();
        List<IncidentCondition> conditions = incident.conditions().stream()
                .filter(each -> each.firing() && lookup.audience(each) == Audience.ON_CALL)
                .filter(each -> each.severity().pages() || (!pager && !isStanding(each, candidate)))
                .toList();
        return new FoldRule(
                incident, candidate.plan, conditions, shared.causes().recoveryOf(incident.watched()));
    }

    private boolean isStanding(IncidentCondition warning, Candidate candidate) {
        Delivery own = onCallAlert(candidate);
        return own != null
                && own.opened
                && !warning.since().isAfter(own.alert.firedAt())
                && shared.causes().precedesCauses(warning, candidate.plan);
    }

    private @Nullable Delivery onCallAlert(Candidate candidate) {
        return table.get(candidate.rules.context().alias(), Channel.ON_CALL.key());
    }

    /** Returns the cause that the table has, which survives a restart; null if it has none. */
    private @Nullable String storedCause(Candidate candidate) {
        Delivery own = onCallAlert(candidate);
        return pager || own == null ? labelOf(candidate) : own.alert.news().subjectOf(Statement.FOLDED);
    }

    /** Returns the cause with which Alertmanager has a page of this cluster, or null. */
    private @Nullable String labelOf(Candidate candidate) {
        return table.of(candidate.rules.context().alias()).stream()
                .filter(each -> each.alert.pages())
                .flatMap(each -> Stream.ofNullable(each.alert.reasons().causedBy()))
                .findFirst()
                .orElse(null);
    }
}
