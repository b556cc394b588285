package io.quorumwatch.guard;

import io.quorumwatch.guard.Decision.Kind;
import java.time.Duration;

/**
 * Retries a deferred deletion on behalf of a caller that would give up, such as an operator or {@code kubectl delete}. The review is repeated
 * within the webhook's timeout, and then the caller's client library is asked to send the request again. Pure.
 */
final class Retries {

    static final Duration INTERVAL = Duration.ofSeconds(1);

    /** client-go obeys it ten times, so a request lasts about three minutes. */
    static final Duration RETRY_AFTER = Duration.ofSeconds(10);

    private static final Duration MAX_WAIT = Duration.ofSeconds(10);

    private Retries() {}

    /** For how long a review is repeated. The rest of the webhook's timeout is left for the last repetition. */
    static Duration waitWithin(Duration timeout) {
        Duration share = timeout.multipliedBy(3).dividedBy(5);
        return share.compareTo(MAX_WAIT) < 0 ? share : MAX_WAIT;
    }

    /**
     * A caller that evicts must expect a budget's refusal, and retries by itself. So does the scheduler, which before Kubernetes 1.33 places
     * no pod while a preemption waits.
     */
    static boolean waits(Removal removal, Decision decision) {
        return decision.kind() == Kind.DEFERRED
                && !removal.isEviction()
                && !removal.dryRun()
                && !removal.isByScheduler();
    }

    /** A built-in controller that sleeps in its client cannot create the very pod that the refusal waits for. */
    static boolean asksClient(Removal removal, Decision decision) {
        return waits(removal, decision) && !removal.isByKubernetes();
    }
}
