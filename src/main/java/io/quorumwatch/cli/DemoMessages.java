package io.quorumwatch.cli;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.notify.SlackPreview;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Supplier;

/** Collects the messages that a Slack receiver would get from the demo's agent. */
final class DemoMessages extends VerticleBase {

    /** Later messages are dropped while the console's output is blocked. */
    private static final int MAX_WAITING = 100;

    private final BlockingQueue<String> waiting = new ArrayBlockingQueue<>(MAX_WAITING);
    private final WatchPlan plan;
    private final AgentClock clock;

    DemoMessages(WatchPlan plan, AgentClock clock) {
        this.plan = plan;
        this.clock = clock;
    }

    @Override
    public Future<?> start() {
        SlackPreview slack = new SlackPreview(Timers.of(vertx), clock, message -> waiting.offer(message.text()));
        slack.watch(List.of(plan));
        return vertx.eventBus()
                .<Incident>localConsumer(Addresses.INCIDENT, message -> slack.update(message.body()))
                .completion();
    }

    /** Ignores the incidents during a reset, and forgets the earlier ones. Otherwise it would announce that monitoring has ended. */
    Future<Void> without(Supplier<Future<Void>> reset) {
        return vertx.undeploy(deploymentID())
                .compose(stopped -> reset.get())
                .eventually(() -> vertx.deployVerticle(this));
    }

    /** Returns the messages since the previous call. Any thread may call it. */
    List<String> drain() {
        List<String> messages = new ArrayList<>();
        waiting.drainTo(messages);
        return messages;
    }
}
