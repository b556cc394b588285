package io.quorumwatch.profile.raft;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.SignalNames;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.watcher.rule.ConcernRule;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates {@code log-writes-late}: three measurements in a row have shown that the leader's log writes outlast a client's timeout. A time in
 * which no write finished is no measurement, because a write can take longer than the period that a server summarizes.
 */
public final class SlowLogRules implements ConcernRule {

    /** The mean of a period, or with {@link #WRITES} the sum since the start. */
    private static final String MILLISECONDS = "log-write-milliseconds";

    private static final String WRITES = "log-writes";
    private static final double LIMIT_MILLISECONDS = 5000;
    private static final int MEASUREMENTS = 3;

    /** Clients may have given up, so the result must not wait for a fast write. */
    private static final Duration EXPIRY = Duration.ofSeconds(45);

    private record Series(int length, Instant lastAt) {}

    private final ConditionSpec condition;
    private final Map<String, Series> slow = new HashMap<>();

    public SlowLogRules(WatchPlan plan) {
        condition = plan.catalogue().require("log-writes-late");
    }

    @Override
    public Concern concern() {
        return condition.concern();
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        slow.keySet().retainAll(members);
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        if (!reading.seen()) {
            return;
        }
        MemberReading previous = member.observed().previousSuccess();
        boolean keptLeading = previous != null
                && !reading.restarted()
                && previous.signals().isTrue(Signal.LEADS)
                && reading.signals().isTrue(Signal.LEADS);
        double mean = previous != null && keptLeading ? newMean(previous.signals(), reading.signals()) : Double.NaN;
        Instant at = reading.answeredAt();
        if (mean > LIMIT_MILLISECONDS) {
            slow.put(member.name(), new Series(length(slow.get(member.name()), at) + 1, at));
        } else if (mean > 0 || !keptLeading) {
            slow.remove(member.name());
        }
    }

    /** Not above 0 unless the later scrape shows writes that the earlier one did not. */
    private static double newMean(Signals before, Signals after) {
        if (after.has(WRITES)) {
            double writes = after.get(WRITES) - before.get(WRITES);
            return writes > 0 ? (after.get(MILLISECONDS) - before.get(MILLISECONDS)) / writes : Double.NaN;
        }
        return after.get(SignalNames.WRITE_ATTEMPTS_PERIOD) > before.get(SignalNames.WRITE_ATTEMPTS_PERIOD)
                ? after.get(MILLISECONDS)
                : Double.NaN;
    }

    private static int length(@Nullable Series series, Instant now) {
        return series == null || now.isAfter(series.lastAt().plus(EXPIRY)) ? 0 : series.length();
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        for (ObservedMember member : view.state().members()) {
            boolean late = member.reachable(now) && length(slow.get(member.name()), now) >= MEASUREMENTS;
            findings.reportSeen(late, condition, member.name(), now, Map::of);
        }
    }
}
