package io.quorumwatch.profile.netsy;

import io.quorumwatch.bus.Concern;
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
import io.quorumwatch.profile.netsy.ReplicaHistory.Gap;
import io.quorumwatch.watcher.rule.ConcernRule;
import io.quorumwatch.watcher.rule.Evidence;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Evaluates {@code replica-data-gap}. A gap keeps firing, also across agent restarts, until the node has loaded its data again. */
public final class ReplicaGapRules implements ConcernRule {

    private static final Duration CLOCK_SKEW = Duration.ofMinutes(1);
    private static final String FIRST = "first_missing_revision";
    private static final String LAST = "last_missing_revision";

    private final ConditionSpec condition;
    private final Map<String, ReplicaHistory> histories = new HashMap<>();
    private @Nullable LogEvent takeover;

    public ReplicaGapRules(WatchPlan plan) {
        condition = plan.catalogue().require("replica-data-gap");
    }

    @Override
    public Concern concern() {
        return condition.concern();
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        history(reading.member()).add(reading);
    }

    @Override
    public boolean readsLogEvents() {
        return true;
    }

    @Override
    public void onLogEvent(ClusterView view, LogEvent event) {
        if (event.name().equals("primary-activated")) {
            takeover = event;
        }
        history(event.member()).add(event, takeover);
    }

    @Override
    public void restore(Verdict before, Instant now) {
        String member = before.subject();
        if (condition.isOf(before) && member != null && before.evidence().containsKey(FIRST)) {
            history(member)
                    .restore(new Gap(
                            (long) before.number(FIRST),
                            (long) before.number(LAST),
                            before.since(),
                            before.text("line")));
        }
    }

    @Override
    public void onPlanChange(WatchPlan plan, Set<String> members) {
        histories.keySet().retainAll(members);
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        for (MemberView member : view.members()) {
            ReplicaHistory history = history(member.name());
            Gap gap = history.gap();
            if (gap != null && !reloadedSince(gap, member, now)) {
                findings.reportTrue(
                        condition,
                        member.name(),
                        Instants.later(history.readBackAt(), gap.since()),
                        () -> new Evidence()
                                .with(FIRST, gap.first())
                                .with(LAST, gap.last())
                                .with("line", gap.line())
                                .get());
            } else if (history.logFollowed() && (history.sawStart() || gap != null)) {
                findings.reportFalse(condition, member.name(), Map::of);
            } else {
                findings.reportUnknown(condition, member.name(), UnknownReason.NO_SIGNAL, Map::of);
            }
        }
    }

    /** Covers a restart whose log lines the agent did not receive. */
    private static boolean reloadedSince(Gap gap, MemberView member, Instant now) {
        return member.joined(now)
                && member.signals().get(Signal.START_TIME)
                        > gap.since().plus(CLOCK_SKEW).getEpochSecond();
    }

    private ReplicaHistory history(String member) {
        return histories.computeIfAbsent(member, name -> new ReplicaHistory());
    }
}
