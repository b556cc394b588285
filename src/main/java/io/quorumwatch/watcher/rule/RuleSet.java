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
import io.quorumwatch.time.Instants;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * The rules of one watcher for one cluster. It calls the hooks of histories and rules in the order in which they were added.
 *
 * <p>Every rule is evaluated after each scrape while the cluster changes or one of the conditions is true, at each deadline, and at least once
 * a minute. The method that adds a rule says how often it also runs while the cluster is {@linkplain ClusterState#isSteady steady}.
 */
public final class RuleSet implements Rules {

    private final Concern concern;
    private final List<History> histories = new ArrayList<>();
    private final List<Rule> rules = new ArrayList<>();
    private final List<Rule> perScrape = new ArrayList<>();
    private final List<Rule> continuous = new ArrayList<>();
    private boolean logEvents;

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

    /** Also passes on the events of the members' logs. */
    public RuleSet withLogEvents() {
        logEvents = true;
        return this;
    }

    @Override
    public Concern concern() {
        return concern;
    }

    @Override
    public void assess(Instant now, ClusterView view, Findings findings) {
        for (Rule rule : rules) {
            rule.evaluate(now, view, findings);
        }
    }

    @Override
    public void assessScrape(Instant now, ClusterView view, MemberView scraped, Findings findings) {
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
    public void assessHeartbeat(Instant now, ClusterView view, Findings findings) {
        rules.forEach(rule -> rule.refreshFigures(now, view, findings));
        continuous.forEach(rule -> rule.evaluate(now, view, findings));
    }

    @Override
    public void read(ClusterView view, MemberReading reading) {
        MemberView member = view.member(reading.member());
        if (member == null) {
            return;
        }
        for (History history : histories) {
            if (history.covers(member)) {
                history.onScrape(view, member, reading);
            }
        }
    }

    @Override
    public boolean hearsEvents() {
        return logEvents;
    }

    @Override
    public void hear(ClusterView view, LogEvent event) {
        histories.forEach(history -> history.onLogEvent(event));
    }

    @Override
    public void change(WatchPlan plan, Set<String> members) {
        histories.forEach(history -> history.onPlanChange(plan, members));
    }

    @Override
    public void resume(Verdict before, Instant now) {
        histories.forEach(history -> history.restore(before, now));
    }

    @Override
    public Duration timeToShow(Verdict fired) {
        return rules.stream()
                .map(rule -> rule.timeToDetect(fired))
                .max(Duration::compareTo)
                .orElse(Duration.ZERO);
    }

    @Override
    public long figuresMoved() {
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
