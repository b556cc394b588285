package io.quorumwatch.watcher.bond;

import static io.quorumwatch.catalogue.Condition.BOND_FLAPPING;

import io.quorumwatch.bus.Figures;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.UnknownReason;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Limit;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.watcher.rule.Evidence;
import io.quorumwatch.watcher.rule.MemberRule;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** True for a member that lost bonds more than {@link Limit#BOND_LOSSES} times in ten minutes, other than by a stop or restart of either end. */
final class BondFlapping implements MemberRule {

    private final BondLosses losses = new BondLosses();

    @Override
    public void evaluate(Instant now, ClusterView view, MemberView member, Findings findings) {
        WatchPlan plan = view.plan();
        double lost = losses.count(member, now);
        Supplier<Map<String, Object>> evidence = () -> new Evidence()
                .number("losses_in_10_minutes", lost)
                .number("limit", plan.limit(Limit.BOND_LOSSES))
                .times(losses.times(member, now))
                .with(Figures.STANDS_UNTIL, losses.countedUntil(member, now))
                .get();
        if (member.joined(now)) {
            findings.reportSeen(lost > plan.limit(Limit.BOND_LOSSES), BOND_FLAPPING, member.name(), now, evidence);
        } else {
            UnknownReason reason = member.seen(now) ? UnknownReason.BOOTING : member.whyUnseen();
            findings.reportUnknown(BOND_FLAPPING, member.name(), reason, evidence);
        }
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        losses.read(view, member, reading);
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        losses.keepOnly(members);
    }

    @Override
    public void restore(Verdict before, Instant now) {
        if (BOND_FLAPPING.isOf(before) && before.subject() != null) {
            losses.resume(before.subject(), before.timesUntil(now));
        }
    }

    @Override
    public Instant nextDeadline(Instant now) {
        return losses.nextLeaving(now);
    }
}
