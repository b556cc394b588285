package io.quorumwatch.metrics;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets one worker thread write a response, and blocks it while the client is behind. Only {@link #finish} ends the response. Closing does
 * not, because writers also close their stream after a failure.
 */
final class ResponseStream extends OutputStream {

    private static final int CHUNK_BYTES = 64 * 1024;

    /** With fewer, the worker would mostly wait for a busy event loop. */
    private static final int MAX_UNSENT_CHUNKS = 16;

    private final HttpServerResponse response;
    private final Context context;
    private final long deadlineNanos;
    private final long stallNanos;
    private final Semaphore window = new Semaphore(MAX_UNSENT_CHUNKS);
    private Buffer chunk = Buffer.buffer();
    private volatile @Nullable Throwable failure;

    /** The deadline starts now. */
    ResponseStream(HttpServerResponse response, Context context, MetricsHandler.Limits limits) {
        this.response = response;
        this.context = context;
        deadlineNanos = System.nanoTime() + limits.deadline().toNanos();
        stallNanos = limits.stall().toNanos();
    }

    /** Call before the first write. */
    void announceLength(long bytes) throws IOException {
        submit(() -> Future.succeededFuture(response.putHeader(HttpHeaders.CONTENT_LENGTH, Long.toString(bytes))));
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] data, int offset, int length) throws IOException {
        if (chunk.length() + length > CHUNK_BYTES) {
            Buffer full = chunk;
            submit(() -> send(full));
            chunk = Buffer.buffer(CHUNK_BYTES);
        }
        chunk.appendBytes(data, offset, length);
    }

    /** Ends the response, and waits until the socket has taken all of it. */
    void finish() throws IOException {
        Buffer last = chunk;
        submit(() -> response.end(last));
        for (int i = 0; i < MAX_UNSENT_CHUNKS; i++) {
            awaitWindow();
        }
    }

    private Future<Void> send(Buffer full) {
        if (!response.headWritten() && !response.headers().contains(HttpHeaders.CONTENT_LENGTH)) {
            response.setChunked(true);
        }
        return response.write(full);
    }

    /** Runs a step on the response's context, unless an earlier one has failed. */
    private void submit(Supplier<Future<?>> step) throws IOException {
        awaitWindow();
        context.runOnContext(now -> Future.succeededFuture()
                .compose(ready -> failure == null ? step.get().mapEmpty() : Future.succeededFuture())
                .onComplete(sent -> {
                    if (sent.failed()) {
                        failure = sent.cause();
                    }
                    window.release();
                }));
    }

    private void awaitWindow() throws IOException {
        long timeout = Math.min(stallNanos, deadlineNanos - System.nanoTime());
        try {
            if (failure == null && (timeout <= 0 || !window.tryAcquire(timeout, TimeUnit.NANOSECONDS))) {
                failure = new TimeoutException("the response timed out");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            failure = e;
        }
        if (failure != null) {
            throw new IOException(failure);
        }
    }
}
