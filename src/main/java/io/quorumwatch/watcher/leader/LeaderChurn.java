package io.quorumwatch.watcher.leader;

import static io.quorumwatch.catalogue.Condition.LEADER_CHURN;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.state.picture.Picture;
import io.quorumwatch.watcher.rule.Evidence;
import io.quorumwatch.watcher.rule.Rule;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** True when the last 15 minutes had more unplanned leader changes than {@link Limit#LEADER_CHANGES}. */
final class LeaderChurn implements Rule {

    private final StartUpHistory startUp;
    private final LeaderChanges changes = new LeaderChanges();

    LeaderChurn(StartUpHistory startUp) {
        this.startUp = startUp;
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        Picture picture = startUp.picture(now, view);
        WatchPlan plan = view.plan();
        UnknownReason blind = picture.quorum().blindSpot();
        double count = changes.count(now);
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .number(Figures.LEADER_CHANGES, count)
                .number("limit", plan.limit(Limit.LEADER_CHANGES))
                .times(changes.times(now))
                .with(Figures.STANDS_UNTIL, changes.clearsAt(plan.limit(Limit.LEADER_CHANGES), now))
                .get();
        if (count > plan.limit(Limit.LEADER_CHANGES)) {
            findings.reportTrue(LEADER_CHURN, null, now, evidence);
        } else if (blind != null) {
            findings.reportUnknown(LEADER_CHURN, null, blind, evidence);
        } else if (picture.withKnownRole() == 0) {
            findings.reportUnknown(LEADER_CHURN, null, UnknownReason.NO_SIGNAL, evidence);
        } else {
            findings.reportFalse(LEADER_CHURN, null, evidence);
        }
    }

    @Override
    public boolean covers(MemberView member) {
        return true;
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        changes.read(view, reading);
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        changes.keepOnly(members);
    }

    @Override
    public void restore(Verdict before, Instant now) {
        if (LEADER_CHURN.isOf(before)) {
            changes.resume(before.timesUntil(now));
        }
    }

    @Override
    public Instant nextDeadline(Instant now) {
        return changes.nextLeaving(now);
    }
}
