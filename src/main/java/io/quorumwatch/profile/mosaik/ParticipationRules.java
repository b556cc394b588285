package io.quorumwatch.profile.mosaik;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.watcher.rule.ConcernRule;
import io.quorumwatch.watcher.rule.Evidence;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** Compares the participants of the latest rounds with those of the last hour, and with the registered clients. */
public final class ParticipationRules implements ConcernRule {

    private static final String BASELINE = "baseline_participants";

    /** Fewer clients than this may simply be idle. */
    private static final int MIN_MISSING = 3;

    /** After more rounds than this without a line, the latest lines no longer describe the present. */
    private static final int MAX_UNLOGGED = 2;

    private final ConditionSpec condition;
    private final ConditionSpec missing;
    private final ParticipationHistory history;
    private final Set<String> followed = new HashSet<>();

    /** In how many scrapes each member has counted a new round since the latest line. */
    private final Map<String, Integer> unloggedRounds = new HashMap<>();

    /** The baseline of an alert from before an agent restart. It applies for as long as the lost history would have kept it. */
    private double restoredBaseline;

    private Instant restoredUntil = Instant.MIN;

    public ParticipationRules(WatchPlan plan) {
        condition = plan.catalogue().require("participants-low");
        missing = plan.catalogue().require("participants-missing");
        history = new ParticipationHistory(plan.terms().roundPeriod());
    }

    @Override
    public Concern concern() {
        return condition.concern();
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        if (reading.seen() && member.observed().increase(Signal.ROUNDS_FINALIZED) > 0) {
            unloggedRounds.merge(member.name(), 1, Integer::sum);
        }
    }

    @Override
    public boolean readsLogEvents() {
        return true;
    }

    @Override
    public void onLogEvent(ClusterView view, LogEvent event) {
        if (event.kind() == EventKind.LOG_LOST) {
            followed.remove(event.member());
        } else if (view.plan().inCommittee(event.member())) {
            followed.add(event.member());
            if (event.kind() == EventKind.ROUND_FINALIZED) {
                unloggedRounds.clear();
                // A server whose clock is ahead must not mask the rounds of the others.
                history.add(Instants.earlier(event.at(), event.readAt()), event.number("participants"));
            }
        }
    }

    @Override
    public void restore(Verdict before, Instant now) {
        if (condition.isOf(before) && before.firing() && before.evidence().containsKey(BASELINE)) {
            restoredBaseline = before.number(BASELINE);
            restoredUntil = before.since().plus(ParticipationHistory.WINDOW.dividedBy(2));
        }
    }

    @Override
    public void onPlanChange(WatchPlan plan, Set<String> members) {
        followed.retainAll(members);
        unloggedRounds.keySet().retainAll(members);
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        double recent = history.recent();
        boolean outdated = unloggedRounds.values().stream().anyMatch(rounds -> rounds > MAX_UNLOGGED);
        if (followed.isEmpty() || outdated || Double.isNaN(recent)) {
            UnknownReason reason = followed.isEmpty() || outdated ? UnknownReason.NO_SIGNAL : UnknownReason.NEEDS_TIME;
            findings.reportUnknown(condition, null, reason, Map::of);
            findings.reportUnknown(missing, null, reason, Map::of);
            return;
        }
        compareWithRegistry(recent, now, view, findings);
        double baseline = Math.max(history.baseline(), now.isBefore(restoredUntil) ? restoredBaseline : 0);
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .number("recent_participants", recent)
                .number(BASELINE, baseline)
                .get();
        if (baseline >= view.plan().limit("participants-low-min-baseline")
                && recent < baseline * view.plan().limit("participants-low-share")) {
            findings.reportTrue(condition, null, now, evidence);
        } else {
            findings.reportFalse(condition, null, evidence);
        }
    }

    private void compareWithRegistry(double recent, Instant now, ClusterView view, Findings findings) {
        double registered = view.members().stream()
                .filter(member -> member.seen(now))
                .mapToDouble(member -> member.signals().get(Signal.CLIENTS_REGISTERED))
                .filter(Double::isFinite)
                .max()
                .orElse(Double.NaN);
        if (Double.isNaN(registered)) {
            findings.reportUnknown(missing, null, UnknownReason.NO_SIGNAL, Map::of);
            return;
        }
        boolean few = registered - recent >= MIN_MISSING
                && recent < registered * view.plan().limit("participants-missing-share");
        findings.reportSeen(
                few,
                missing,
                null,
                now,
                () -> new Evidence()
                        .number("recent_participants", recent)
                        .number("registered_clients", registered)
                        .get());
    }
}
