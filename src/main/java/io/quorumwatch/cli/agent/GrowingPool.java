package io.quorumwatch.cli.agent;

import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A worker pool that starts a thread only when all of its threads are busy. The fixed pool of Vert.x starts one for each of its first
 * tasks, even when the others are idle, and a smaller fixed pool would let a few writes to a hung disk starve all other work.
 */
final class GrowingPool extends ThreadPoolExecutor {

    private int unfinished;

    GrowingPool(ThreadFactory threads, int maxThreads) {
        super(1, maxThreads, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
    }

    @Override
    public synchronized void execute(Runnable task) {
        unfinished++;
        if (unfinished > getCorePoolSize() && unfinished <= getMaximumPoolSize()) {
            setCorePoolSize(unfinished);
        }
        super.execute(task);
    }

    @Override
    protected synchronized void afterExecute(Runnable task, @Nullable Throwable failure) {
        unfinished--;
    }
}
