package io.quorumwatch.internal.time;

import io.vertx.core.Future;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deadlines after which the agent goes on without the result, so that only the log shows them. */
public final class Deadlines {

    private static final Logger logger = LoggerFactory.getLogger(Deadlines.class);

    private Deadlines() {}

    /** Fails, and logs {@code deadline_expired}, if the work is not complete within the limit. */
    public static <T> Future<T> within(Duration limit, String task, Future<T> work) {
        return work.timeout(limit.toMillis(), TimeUnit.MILLISECONDS).onFailure(failure -> {
            if (failure instanceof TimeoutException) {
                logExpiry(limit, task);
            }
        });
    }

    public static void logExpiry(Duration limit, String task) {
        logger.atWarn()
                .addKeyValue("task", task)
                .addKeyValue("seconds", limit.toSeconds())
                .log("deadline_expired");
    }
}
