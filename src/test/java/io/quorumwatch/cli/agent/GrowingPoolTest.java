package io.quorumwatch.cli.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.Waiting;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class GrowingPoolTest {

    private static final int MAX_THREADS = 5;

    private final GrowingPool pool = new GrowingPool(Executors.defaultThreadFactory(), MAX_THREADS);
    private final Semaphore disk = new Semaphore(0);

    @AfterEach
    void close() {
        disk.release(MAX_THREADS);
        pool.shutdown();
    }

    private void hang(int tasks) {
        for (int i = 0; i < tasks; i++) {
            pool.execute(disk::acquireUninterruptibly);
        }
    }

    @Test
    @Timeout(Waiting.SECONDS)
    void reusesIdleThreads() {
        for (int i = 1; i <= 100; i++) {
            pool.execute(() -> {});
            while (pool.getCompletedTaskCount() < i && !Thread.currentThread().isInterrupted()) {
                Thread.onSpinWait();
            }
        }
        assertThat(pool.getLargestPoolSize()).isOne();
    }

    @Test
    void hungTasksDoNotDelayOthers() throws Exception {
        hang(MAX_THREADS - 1);
        assertThat(pool.submit(() -> "done").get(Waiting.SECONDS, TimeUnit.SECONDS))
                .isEqualTo("done");
    }

    @Test
    void queuesTasksBeyondItsMaximum() throws Exception {
        hang(MAX_THREADS);
        Future<String> queued = pool.submit(() -> "done");
        assertThat(pool.getPoolSize()).isEqualTo(MAX_THREADS);
        assertThat(queued).isNotDone();

        disk.release();
        assertThat(queued.get(Waiting.SECONDS, TimeUnit.SECONDS)).isEqualTo("done");
    }
}
