package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import io.quorumwatch.judge.Rules;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/** Runs a user's implementation of the API's {@link Rules} like a built-in rule. */
record UserRules(Rules rules) implements ConcernRule {

    @Override
    public Concern concern() {
        return rules.concern();
    }

    @Override
    public String name() {
        return rules.getClass().getName();
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        rules.read(view, reading);
    }

    @Override
    public boolean readsLogEvents() {
        return rules.hearsEvents();
    }

    @Override
    public void onLogEvent(ClusterView view, LogEvent event) {
        rules.hear(view, event);
    }

    @Override
    public void restore(Verdict before, Instant now) {
        rules.resume(before, now);
    }

    @Override
    public Duration timeToDetect(Verdict fired) {
        return rules.timeToShow(fired);
    }

    @Override
    public void onPlanChange(WatchPlan changed, Set<String> members) {
        rules.change(changed, members);
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        rules.assess(now, view, findings);
    }

    @Override
    public void evaluateScrape(Instant now, ClusterView view, MemberView scraped, Findings findings) {
        rules.assessScrape(now, view, scraped, findings);
    }

    @Override
    public void refreshFigures(Instant now, ClusterView view, Findings findings) {
        rules.assessHeartbeat(now, view, findings);
    }

    @Override
    public long figureChanges() {
        return rules.figuresMoved();
    }

    @Override
    public Instant nextDeadline(Instant now) {
        return rules.nextDeadline(now);
    }
}
