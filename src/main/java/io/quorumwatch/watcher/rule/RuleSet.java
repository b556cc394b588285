package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Several rules of one concern for one cluster, which act as one. It calls the hooks of histories and rules in the order in which they were added.
 *
 * <p>Every rule is evaluated after each scrape while the cluster changes or one of the conditions is true, at each deadline, and at least once
 * a minute. The method that adds a rule says how often it also runs while the cluster is {@linkplain ClusterState#isSteady steady}.
 */
public final class RuleSet implements ConcernRule {

    private final Concern concern;
    private final List<History> histories = new ArrayList<>();
    private final List<Rule> rules = new ArrayList<>();
    private final List<Rule> perScrape = new ArrayList<>();
    private final List<Rule> continuous = new ArrayList<>();

    /** Starts a set without rules, with the histories that its rules will share. */
    public RuleSet(Concern concern, History... shared) {
        this.concern = concern;
        Collections.addAll(histories, shared);
    }

    /** Adds rules that depend only on roles, links and reachability, which do not change in a steady cluster. */
    public RuleSet onChange(Rule... added) {
        Collections.addAll(histories, added);
        Collections.addAll(rules, added);
        return this;
    }

    /** Adds rules that read counters or gauges, and so run after each scrape of a member that they cover. */
    public RuleSet onEachScrape(Rule... added) {
        Collections.addAll(perScrape, added);
        return onChange(added);
    }

    /** Adds rules whose evidence changes with time alone, and so run after each scrape and for each heartbeat. */
    public RuleSet continuously(Rule... added) {
        Collections.addAll(continuous, added);
        return onChange(added);
    }

    @Override
    public Concern concern() {
        return concern;
    }

    /** The watchers share this class, so only the concern tells them apart. */
    @Override
    public String name() {
        return ConcernRule.super.name() + " (" + concern.word() + ")";
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        for (Rule rule : rules) {
            rule.evaluate(now, view, findings);
        }
    }

    @Override
    public void evaluateScrape(Instant now, ClusterView view, MemberView scraped, Findings findings) {
        for (Rule rule : perScrape) {
            if (rule.covers(scraped)) {
                rule.evaluateScrape(now, view, scraped, findings);
            }
        }
        for (Rule rule : continuous) {
            rule.evaluate(now, view, findings);
        }
    }

    @Override
    public void refreshFigures(Instant now, ClusterView view, Findings findings) {
        rules.forEach(rule -> rule.refreshFigures(now, view, findings));
        continuous.forEach(rule -> rule.evaluate(now, view, findings));
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        for (History history : histories) {
            if (history.covers(member)) {
                history.onScrape(view, member, reading);
            }
        }
    }

    @Override
    public boolean readsLogEvents() {
        return histories.stream().anyMatch(History::readsLogEvents);
    }

    @Override
    public void onLogEvent(ClusterView view, LogEvent event) {
        for (History history : histories) {
            if (history.readsLogEvents()) {
                history.onLogEvent(view, event);
            }
        }
    }

    @Override
    public void onPlanChange(WatchPlan plan, Set<String> members) {
        histories.forEach(history -> history.onPlanChange(plan, members));
    }

    @Override
    public void restore(Verdict before, Instant now) {
        histories.forEach(history -> history.restore(before, now));
    }

    @Override
    public Duration timeToDetect(Verdict fired) {
        return rules.stream()
                .map(rule -> rule.timeToDetect(fired))
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    @Override
    public long figureChanges() {
        long changes = 0;
        for (History history : histories) {
            changes += history.figureChanges();
        }
        return changes;
    }

    @Override
    public Instant nextDeadline(Instant now) {
        Instant next = Instant.MAX;
        for (History history : histories) {
            next = Instants.earlier(next, history.nextDeadline(now));
        }
        return next;
    }
}
