package io.quorumwatch.source.logs;

import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;

/** Decodes one log push with the usual limits, and passes its lines to a sink in order, one batch at a time. Used on one context. */
public final class PushRelay {

    private final Function<List<String>, Future<?>> sink;
    private final PushQueue queue = new PushQueue(filled -> drain());
    private boolean busy;
    private boolean failed;
    private long delivered;

    public PushRelay(Function<List<String>, Future<?>> sink) {
        this.sink = sink;
    }

    /** The endpoint that receives the request body. */
    public PushDoor input(String member) {
        return new PushDoor(member, null, queue);
    }

    /** Whether the sink is working on a batch. */
    public boolean busy() {
        return busy;
    }

    /** Whether the sink rejected a batch. No later batch is delivered. */
    public boolean failed() {
        return failed;
    }

    /** The number of lines that the sink has confirmed. */
    public long delivered() {
        return delivered;
    }

    /** Discards the lines that have not been passed on. */
    public void close() {
        queue.close();
    }

    private void drain() {
        PushQueue.Pushed next = busy || failed ? null : queue.poll();
        if (next == null) {
            return;
        }
        busy = true;
        sink.apply(next.batch().lines()).onComplete(result -> {
            busy = false;
            failed = result.failed();
            delivered += failed ? 0 : next.batch().lines().size();
            next.read().accept(!failed);
            drain();
        });
    }
}
