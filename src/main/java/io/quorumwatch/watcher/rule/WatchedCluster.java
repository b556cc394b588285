package io.quorumwatch.watcher.rule;

import io.vertx.core.Future;
import io.vertx.core.eventbus.MessageConsumer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** One cluster of a {@link ConcernWatcher}: its evaluator, its subscriptions and its place in the {@link DeadlineQueue}. */
final class WatchedCluster {

    private final ConcernEvaluator evaluator;
    private final List<MessageConsumer<?>> subscriptions = new ArrayList<>(2);
    private Instant queuedFor = Instant.MAX;
    private Instant next = Instant.MAX;

    WatchedCluster(ConcernEvaluator evaluator) {
        this.evaluator = evaluator;
    }

    String name() {
        return judge().plan().watched();
    }

    ConcernEvaluator evaluator() {
        return evaluator;
    }

    ConcernJudge judge() {
        return evaluator.judge();
    }

    void keep(MessageConsumer<?> subscription) {
        subscriptions.add(subscription);
    }

    /** When it must be evaluated again if nothing arrives before. */
    Instant next() {
        return next;
    }

    /** Recomputes {@link #next()}. */
    Instant lookAhead(Instant now) {
        next = judge().nextChange(now);
        return next;
    }

    /** Its position in the deadline queue, which is never later than {@link #next()}. */
    Instant queuedFor() {
        return queuedFor;
    }

    void queueFor(Instant deadline) {
        queuedFor = deadline;
    }

    Future<Void> unregister() {
        return Future.join(
                        subscriptions.stream().map(MessageConsumer::unregister).toList())
                .mapEmpty();
    }
}
