package io.quorumwatch.judge;

import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.ErrorBarrier;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Runs one set of rules behind an {@link ErrorBarrier}. Rules that have missed a member's latest reading, the latest event or a change of
 * the plan are not assessed: they would report on outdated evidence.
 */
final class GuardedRules implements Rules {

    private final Rules rules;
    private final Concern concern;
    private final String name;
    private final ErrorBarrier barrier;
    private final Runnable onIncomplete;
    private final Set<String> missedMembers = new HashSet<>(0);
    private boolean missedEvent;
    private @Nullable Runnable missedChange;

    private GuardedRules(Rules rules, Concern concern, ErrorBarrier barrier, Runnable onIncomplete) {
        this.rules = rules;
        this.concern = concern;
        this.barrier = barrier;
        this.onIncomplete = onIncomplete;
        String type = rules instanceof FailedRules failed
                ? failed.name()
                : rules.getClass().getName();
        // The built-in watchers share one class, so only the concern tells them apart.
        name = type.startsWith("io.quorumwatch.watcher.") ? type + " (" + concern.word() + ")" : type;
    }

    /** Guards each class of the rules separately. {@code onIncomplete} is called during an assessment that may lack findings. */
    static Rules of(Rules rules, ErrorBarrier barrier, Runnable onIncomplete) {
        Concern concern = rules.concern();
        return rules instanceof ProfileRules parts
                ? parts.map(part -> new GuardedRules(part, concern, barrier, onIncomplete))
                : new GuardedRules(rules, concern, barrier, onIncomplete);
    }

    @Override
    public Concern concern() {
        return concern;
    }

    @Override
    public void read(ClusterView view, MemberReading reading) {
        if (barrier.attempt(name, () -> rules.read(view, reading))) {
            missedMembers.remove(reading.member());
            missedEvent = false;
        } else {
            missedMembers.add(reading.member());
        }
    }

    @Override
    public boolean hearsEvents() {
        return barrier.call(name, rules::hearsEvents, () -> true);
    }

    @Override
    public void hear(ClusterView view, LogEvent event) {
        missedEvent = !barrier.attempt(name, () -> rules.hear(view, event));
    }

    @Override
    public void resume(Verdict before, Instant now) {
        barrier.run(name, () -> rules.resume(before, now));
    }

    @Override
    public Duration timeToShow(Verdict fired) {
        return barrier.call(name, () -> Objects.requireNonNull(rules.timeToShow(fired)), () -> Duration.ZERO);
    }

    @Override
    public void change(WatchPlan plan, Set<String> members) {
        missedMembers.retainAll(members);
        Runnable change = () -> rules.change(plan, members);
        missedChange = barrier.attempt(name, change) ? null : change;
    }

    @Override
    public void assess(Instant now, ClusterView view, Findings findings) {
        assessIfCurrent(() -> rules.assess(now, view, findings));
    }

    @Override
    public void assessScrape(Instant now, ClusterView view, MemberView scraped, Findings findings) {
        assessIfCurrent(() -> rules.assessScrape(now, view, scraped, findings));
    }

    @Override
    public void assessHeartbeat(Instant now, ClusterView view, Findings findings) {
        assessIfCurrent(() -> rules.assessHeartbeat(now, view, findings));
    }

    private void assessIfCurrent(Runnable assessment) {
        if (missedChange != null && barrier.attempt(name, missedChange)) {
            missedChange = null;
        }
        if (missedChange != null || missedEvent || !missedMembers.isEmpty() || !barrier.attempt(name, assessment)) {
            onIncomplete.run();
        }
    }

    @Override
    public long figuresMoved() {
        return barrier.call(name, rules::figuresMoved, () -> 0L);
    }

    @Override
    public Instant nextDeadline(Instant now) {
        return barrier.call(name, () -> Objects.requireNonNull(rules.nextDeadline(now)), () -> Instant.MAX);
    }
}
