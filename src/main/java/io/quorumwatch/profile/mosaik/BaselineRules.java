package io.quorumwatch.profile.mosaik;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.watcher.rule.ConcernRule;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/** Compares CPU, memory and traffic with the baseline that zipnet documents for each role. */
public final class BaselineRules implements ConcernRule {

    private final ResourcePart resources;
    private final TrafficPart traffic;

    public BaselineRules(WatchPlan plan) {
        resources = new ResourcePart(plan);
        traffic = new TrafficPart(plan);
    }

    @Override
    public Concern concern() {
        return Concern.MEMBER;
    }

    @Override
    public void onPlanChange(WatchPlan plan, Set<String> members) {
        resources.change(members);
        traffic.change(plan, members);
    }

    @Override
    public Duration timeToDetect(Verdict fired) {
        if (Condition.RESOURCES_OUTSIDE_BASELINE.isOf(fired)) {
            return ResourcePart.WINDOW;
        }
        return Condition.TRAFFIC_OUTSIDE_BASELINE.isOf(fired) ? traffic.window() : Duration.ZERO;
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        resources.read(reading);
        traffic.read(reading);
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        for (MemberView member : view.members()) {
            if (member.hasPage()) {
                resources.assess(now, member, findings);
                traffic.assess(now, view, member, findings);
            }
        }
    }
}
