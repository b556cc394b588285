package io.quorumwatch.watcher.agent;

import static io.quorumwatch.catalogue.Condition.CONFIG_RELOAD_FAILED;
import static io.quorumwatch.catalogue.Condition.JOURNAL_UNWRITABLE;
import static io.quorumwatch.catalogue.Condition.NOTIFIER_FAILING;
import static io.quorumwatch.catalogue.Condition.WATCHER_PAUSED;

import io.quorumwatch.bus.AgentDoubt;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.internal.time.PauseDetector;
import io.quorumwatch.judge.ClusterView;
import io.quorumwatch.judge.Findings;
import io.quorumwatch.watcher.rule.ConcernRule;
import io.quorumwatch.watcher.rule.Evidence;
import java.time.Instant;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** What the agent must say about itself: that it was paused, and what it could not do for itself. */
public final class SelfRules implements ConcernRule {

    private static final Set<Condition> ATTEMPTS = EnumSet.of(
            CONFIG_RELOAD_FAILED,
            JOURNAL_UNWRITABLE,
            NOTIFIER_FAILING,
            Condition.MEMBER_LIMIT_EXCEEDED,
            Condition.GUARD_BYPASSED);

    private AgentDoubt doubt = AgentDoubt.NONE;
    private final Map<Condition, Failure> failures = new EnumMap<>(Condition.class);

    /** Something that the agent tried to do for itself, and could not. */
    private record Failure(Instant at, String why) {}

    @Override
    public Concern concern() {
        return Concern.WATCHER;
    }

    public void doubt(AgentDoubt newDoubt) {
        doubt = newDoubt;
    }

    /** What the condition is about has failed; that counts until it works. */
    public void failed(Condition condition, Instant at, String why) {
        Failure before = failures.get(condition);
        failures.put(condition, new Failure(before == null ? at : before.at(), why));
    }

    public void worked(Condition condition) {
        failures.remove(condition);
    }

    @Override
    public void evaluate(Instant now, ClusterView view, Findings findings) {
        Supplier<Map<String, Object>> pause = () -> new Evidence()
                .with("kind", doubt.reason())
                .number("lost_ms", doubt.lostMillis())
                .get();
        if (now.isBefore(PauseDetector.calmAt(doubt))) {
            findings.reportTrue(WATCHER_PAUSED, null, doubt.at(), pause);
        } else {
            findings.reportFalse(WATCHER_PAUSED, null, pause);
        }
        for (Condition condition : ATTEMPTS) {
            Failure failure = failures.get(condition);
            Supplier<Map<String, Object>> evidence = () -> new Evidence()
                    .with("error", failure == null ? null : failure.why())
                    .get();
            if (failure == null) {
                findings.reportFalse(condition, null, evidence);
            } else {
                findings.reportTrue(condition, null, failure.at(), evidence);
            }
        }
    }

    @Override
    public Instant nextDeadline(Instant now) {
        Instant calmAt = PauseDetector.calmAt(doubt);
        return calmAt.isAfter(now) ? calmAt : Instant.MAX;
    }
}
