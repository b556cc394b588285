package io.quorumwatch.watcher.rule;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.judge.MemberView;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs one set of rules behind an {@link ErrorBarrier}. Rules that have missed a member's latest reading, the latest event or a change of
 * the plan are not evaluated: they would report on outdated evidence.
 */
final class GuardedRules implements ConcernRule {

    private final ConcernRule rules;
    private final Concern concern;
    private final String name;
    private final boolean replaceable;
    private final ErrorBarrier barrier;
    private final Runnable onIncomplete;
    private final Set<String> missedMembers = new HashSet<>(0);
    private boolean missedEvent;
    private @Nullable Runnable missedChange;

    private GuardedRules(ConcernRule rules, ProfileRules all, ErrorBarrier barrier, Runnable onIncomplete) {
        this.rules = rules;
        this.barrier = barrier;
        this.onIncomplete = onIncomplete;
        concern = all.concern();
        name = rules.name();
        replaceable = all.hasYamlRules() && !(rules instanceof ThresholdRules);
    }

    /** Guards each part separately. {@code onIncomplete} is called during an evaluation that may lack findings. */
    static RuleSet of(ProfileRules all, ErrorBarrier barrier, Runnable onIncomplete) {
        return new RuleSet(all.concern())
                .onEachScrape(all.parts().stream()
                        .map(part -> new GuardedRules(part, all, barrier, onIncomplete))
                        .toArray(Rule[]::new));
    }

    @Override
    public Concern concern() {
        return concern;
    }

    @Override
    public void onScrape(ClusterView view, MemberView member, MemberReading reading) {
        if (barrier.attempt(name, () -> rules.onScrape(view, member, reading))) {
            missedMembers.remove(reading.member());
            missedEvent = false;
        } else {
            missedMembers.add(reading.member());
        }
    }

    @Override
    public boolean readsLogEvents() {
        return barrier.call(name, rules::readsLogEvents, () -> true);
    }

    @Override
    public void onLogEvent(ClusterView view, LogEvent event) {
        missedEvent = !barrier.attempt(name, () -> rules.onLogEvent(view, event));
    }

    @Override
    public void restore(Verdict before, Instant now) {
        barrier.run(name, () -> rules.restore(before, now));
    }

    @Override
    public Duration timeToDetect(Verdict fired) {
        return barrier.call(name, () -> Objects.requireNonNull(rules.timeToDetect(fired)), () -> Duration.ZERO);
    }

    @Override
    public void onPlanChange(WatchPlan plan, Set<String> members) {
        missedMembers.retainAll(members);
        Runnable change = () -> rules.onPlanChange(plan, members);
        missedChange = barrier.attempt(name, change) ? null : change;
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        evaluateIfCurrent(() -> rules.evaluate(now, view, output(view, findings)));
    }

    @Override
    public void evaluateScrape(Instant now, ClusterView view, MemberView scraped, Findings findings) {
        evaluateIfCurrent(() -> rules.evaluateScrape(now, view, scraped, output(view, findings)));
    }

    @Override
    public void refreshFigures(Instant now, ClusterView view, Findings findings) {
        evaluateIfCurrent(() -> rules.refreshFigures(now, view, output(view, findings)));
    }

    private Findings output(ClusterView view, Findings findings) {
        return replaceable ? new UnlessReplaced(view.plan().catalogue(), findings) : findings;
    }

    private void evaluateIfCurrent(Runnable evaluation) {
        if (missedChange != null && barrier.attempt(name, missedChange)) {
            missedChange = null;
        }
        if (missedChange != null || missedEvent || !missedMembers.isEmpty() || !barrier.attempt(name, evaluation)) {
            onIncomplete.run();
        }
    }

    @Override
    public long figureChanges() {
        return barrier.call(name, rules::figureChanges, () -> 0L);
    }

    @Override
    public Instant nextDeadline(Instant now) {
        return barrier.call(name, () -> Objects.requireNonNull(rules.nextDeadline(now)), () -> Instant.MAX);
    }
}
