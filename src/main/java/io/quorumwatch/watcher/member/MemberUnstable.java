package io.quorumwatch.watcher.member;

import static io.quorumwatch.catalogue.Condition.MEMBER_UNSTABLE;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.Timing;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.FollowerLag;
import io.quorumwatch.state.SelfReport;
import io.quorumwatch.state.member.Serving.Reason;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** True for a member whose failures recur or change form throughout the pending period, so that no other condition sees one for long enough. */
final class MemberUnstable implements ScrapedMemberRule {

    private static final Duration RECOVERY = Duration.ofMinutes(1);

    /** By then the condition for a single, unchanging reason has fired. */
    private static final Duration HANDOVER = Duration.ofMinutes(2);

    private final Map<String, Episode> episodes = new HashMap<>();

    @Override
    public void evaluate(Instant now, ClusterView view, MemberView member, Findings findings) {
        Episode episode = episode(member.name());
        Instant since = episode.since;
        Reason reason = episode.reason;
        Timing timing = view.plan().timing(MEMBER_UNSTABLE);
        Map<String, Object> evidence = reason == null ? Map.of() : Map.of("reason", reason.word());
        if (since == null || timing == null) {
            findings.reportFalse(MEMBER_UNSTABLE, member.name(), Map::of);
        } else if (!episode.scrapedAt.isBefore(since.plus(timing.first()))
                && (episode.failures >= 3 || (reason != null && !member.claim().isOutsideGroup()))) {
            findings.reportTrue(MEMBER_UNSTABLE, member.name(), since, () -> evidence);
        } else {
            findings.reportUnsettled(MEMBER_UNSTABLE, member.name(), since, () -> evidence);
        }
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        episode(member.name()).accept(reading.answeredAt(), view, member);
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        episodes.keySet().retainAll(members);
    }

    @Override
    public void restore(Verdict before, Instant now) {
        if (MEMBER_UNSTABLE.isOf(before) && before.subject() != null) {
            Episode episode = episode(before.subject());
            episode.since = before.since();
            episode.reasonSince = now;
        }
    }

    private Episode episode(String member) {
        return episodes.computeIfAbsent(member, name -> new Episode());
    }

    /** One member's failures since it last served for {@link #RECOVERY}. */
    private static final class Episode {

        private Instant scrapedAt = Instant.MIN;
        private @Nullable Instant since;
        private int failures;
        private @Nullable Reason reason;
        private Instant reasonSince = Instant.MIN;

        void accept(Instant now, ClusterView view, MemberView member) {
            Reason current = view.state().serving(member.name(), now).reason();
            current = FollowerLag.onlyTrails(view.state(), member.name(), now) ? null : current;
            // Readiness waits for a second scrape, which a long interval may never bring.
            current = current == null && member.signals().isTrue(Signal.UNREADY) ? Reason.UNHEALTHY : current;
            // A shutdown, the stop and the next start are one absence.
            current = SelfReport.transition(member.observed()) != null ? Reason.DOWN : current;
            boolean fails = current != null && (current.isOwnFault() || current == Reason.STARTING);
            current = fails && !view.state().membership().removed().contains(member.name()) ? current : null;
            failures += reason == null && current != null ? 1 : 0;
            reasonSince = current == reason ? reasonSince : now;
            reason = current;
            scrapedAt = now;
            // Only crash-loop can tell a rolling restart from a crash.
            boolean restarted = since != null
                    && member.startedAt() != null
                    && member.startedAt().isAfter(since);
            boolean over = reason == null
                    ? !now.isBefore(reasonSince.plus(RECOVERY))
                            || (restarted && isOn(view.plan(), Condition.CRASH_LOOP))
                    : !now.isBefore(reasonSince.plus(HANDOVER)) && hasOwnCondition(view.plan(), member);
            since = over ? null : since == null && reason != null ? now : since;
            failures = over ? 0 : failures;
        }

        private boolean hasOwnCondition(WatchPlan plan, MemberView member) {
            return reason == Reason.DOWN
                    || member.claim().isOutsideGroup()
                    || (member.inCommittee() && isOn(plan, Condition.MEMBER_NOT_SERVING))
                    || (member.observed().outageChecks().isEmpty() && isOn(plan, Condition.MEMBER_UNREADY));
        }

        private static boolean isOn(WatchPlan plan, Condition condition) {
            return plan.timing(condition) != null;
        }
    }
}
