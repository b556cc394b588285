package io.quorumwatch.subscriber;

import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Timers;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.JsonObject;
import io.vertx.core.tracing.TracingPolicy;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One search for an agent that watches a cluster. The agent in the same JVM is asked first. A clustered bus then gives each further attempt
 * to the next agent, which may watch other clusters or be dead. An attempt at a dead agent only times out, so the next one does not wait
 * for it. Used on one context only.
 */
final class ClusterRequest {

    /** The time for all attempts together. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Duration NEXT_ATTEMPT_AFTER = Duration.ofSeconds(1);

    /** Other subscribers take turns from the same rotation, so this is well above the usual number of agents. */
    private static final int MAX_CLUSTERED_ATTEMPTS = 16;

    private final Function<DeliveryOptions, Future<JsonObject>> sender;
    private final AgentClock clock;
    private final Alarm nextAttempt;
    private final Promise<JsonObject> result = Promise.promise();
    private final long deadlineNanos;
    private int attemptsLeft;
    private int pending;
    private @Nullable JsonObject notWatched;

    private ClusterRequest(
            Function<DeliveryOptions, Future<JsonObject>> sender, boolean clustered, Timers timers, AgentClock clock) {
        this.sender = sender;
        this.clock = clock;
        nextAttempt = new Alarm(timers, clock, () -> attempt(false));
        deadlineNanos = clock.nanos() + TIMEOUT.toNanos();
        attemptsLeft = clustered ? MAX_CLUSTERED_ATTEMPTS : 1;
    }

    /** Returns the first reply of an agent that watches the cluster, or else that of any agent. It fails if none replies. */
    static Future<JsonObject> send(
            Function<DeliveryOptions, Future<JsonObject>> sender, boolean clustered, Timers timers, AgentClock clock) {
        ClusterRequest request = new ClusterRequest(sender, clustered, timers, clock);
        request.attempt(true);
        return request.result.future().andThen(ended -> request.nextAttempt.cancel());
    }

    private void attempt(boolean local) {
        long millisLeft = Duration.ofNanos(deadlineNanos - clock.nanos()).toMillis();
        if (attemptsLeft > 0 && millisLeft > 0) {
            attemptsLeft--;
            pending++;
            nextAttempt.setIn(NEXT_ATTEMPT_AFTER);
            // A subscription outlives the request that may have opened it, and would extend that request's trace for
            // ever.
            DeliveryOptions options = new DeliveryOptions()
                    .setLocalOnly(local)
                    .setSendTimeout(millisLeft)
                    .setTracingPolicy(TracingPolicy.IGNORE);
            var unused = sender.apply(options).onComplete(reply -> onReply(reply, local));
        } else if (pending == 0 && notWatched != null) {
            result.tryComplete(notWatched);
        } else if (pending == 0) {
            result.tryFail("no agent replied");
        }
    }

    private void onReply(AsyncResult<JsonObject> reply, boolean local) {
        pending--;
        if (reply.succeeded()
                && !ClusterReport.NOT_WATCHED.equals(reply.result().getValue("reason"))) {
            result.tryComplete(reply.result());
        }
        if (result.future().isComplete()) {
            return;
        }
        if (reply.succeeded()) {
            notWatched = reply.result();
        } else if (!local
                && reply.cause() instanceof ReplyException error
                && error.failureType() == ReplyFailure.NO_HANDLERS) {
            attemptsLeft = 0;
        }
        attempt(false);
    }
}
