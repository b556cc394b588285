package io.quorumwatch.cli.agent;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** {@code SIGINT} and {@code SIGTERM} for a command that has something to finish: the process waits until this is closed, for a while. */
public final class StopSignal implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final CountDownLatch heard = new CountDownLatch(1);
    private final CountDownLatch finished = new CountDownLatch(1);
    private final Thread hook = new Thread(this::holdUp, "shutdown");

    private StopSignal() {}

    /** From now on a signal does not end the process at once. */
    public static StopSignal await() {
        StopSignal awaited = new StopSignal();
        Runtime.getRuntime().addShutdownHook(awaited.hook);
        return awaited;
    }

    private void holdUp() {
        heard.countDown();
        try {
            if (!finished.await(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)) {
                System.err.println("quorumwatch: the stop timed out after " + PATIENCE.toSeconds()
                        + " s, so the output may be incomplete");
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /** Waits for a signal, at most so long; whether one has come. */
    public boolean comesWithin(Duration time) throws InterruptedException {
        return heard.await(time.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Everything is finished, and the process may end. */
    @Override
    public void close() {
        finished.countDown();
        try {
            boolean removed = Runtime.getRuntime().removeShutdownHook(hook);
            assert removed;
        } catch (IllegalStateException ending) {
            // The signal has come.
        }
    }
}
