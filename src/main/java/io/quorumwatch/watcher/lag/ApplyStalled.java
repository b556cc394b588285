package io.quorumwatch.watcher.lag;

import static io.quorumwatch.catalogue.Condition.APPLY_STALLED;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.SelfReport;
import io.quorumwatch.watcher.rule.Evidence;
import io.quorumwatch.watcher.rule.MemberRule;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** True for a member whose applied index has not advanced for two seconds, although committed entries are waiting. */
final class ApplyStalled implements MemberRule {

    /** Shorter pauses are normal under load. */
    static final Duration MIN_STALL = Duration.ofSeconds(2);

    /** Defragmentation blocks the apply loop by design; beyond this it counts as stuck. */
    private static final Duration MAX_DEFRAGMENTATION = Duration.ofMinutes(5);

    private final Map<String, Backlog> backlogs = new HashMap<>();

    @Override
    public void evaluate(Instant now, ClusterView view, MemberView member, Findings findings) {
        if (view.plan().timing(APPLY_STALLED) == null) {
            return;
        }
        boolean defragmenting = member.signals().isTrue(Signal.DEFRAGMENTING);
        Instant since = stalledSince(member.page(), defragmenting ? MAX_DEFRAGMENTATION : MIN_STALL);
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .number("applied_index", member.signals().get(Signal.APPLIED_INDEX))
                .number("commit_index", member.signals().get(Signal.COMMIT_INDEX))
                .with("defragmenting", defragmenting)
                .get();
        if (!member.seen(now)) {
            findings.reportUnknown(APPLY_STALLED, member.name(), member.whyUnseen(), Map::of);
        } else if (!member.signals().has(Signal.APPLIED_INDEX)
                || !member.signals().has(Signal.COMMIT_INDEX)) {
            findings.reportUnknown(APPLY_STALLED, member.name(), UnknownReason.NO_SIGNAL, Map::of);
        } else if (since == null) {
            findings.reportFalse(APPLY_STALLED, member.name(), Map::of);
        } else {
            findings.reportTrue(APPLY_STALLED, member.name(), since, evidence);
        }
    }

    /** Only scrapes prove a stall; time that passes without one does not. */
    private @Nullable Instant stalledSince(@Nullable MemberReading reading, Duration atLeast) {
        if (reading == null) {
            return null;
        }
        Backlog backlog = backlogs.get(reading.member());
        return backlog == null || reading.answeredAt().isBefore(backlog.since().plus(atLeast)) ? null : backlog.since();
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        if (!reading.seen()) {
            return;
        }
        double applied = reading.signals().get(Signal.APPLIED_INDEX);
        boolean defragmenting = reading.signals().isTrue(Signal.DEFRAGMENTING);
        Backlog known = backlogs.get(member.name());
        if (reading.restarted()
                || SelfReport.transition(member.observed()) != null
                || !(applied < reading.signals().get(Signal.COMMIT_INDEX))) {
            backlogs.remove(member.name());
        } else if (known == null || known.applied() != applied || known.defragmenting() != defragmenting) {
            backlogs.put(member.name(), new Backlog(applied, defragmenting, reading.answeredAt()));
        }
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        backlogs.keySet().retainAll(members);
    }

    @Override
    public Duration timeToDetect(Verdict fired) {
        return APPLY_STALLED.isOf(fired) ? MIN_STALL : Duration.ZERO;
    }

    /** Committed entries have been waiting since a scrape that showed this applied index. */
    private record Backlog(double applied, boolean defragmenting, Instant since) {}
}
