package io.quorumwatch.notify;

import io.quorumwatch.internal.disk.DiskTrouble;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.notify.DeliveryStore.Content;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Writes changes to the {@link DeliveryFile} on a worker thread, one batch at a time. Confined to the notifier's context. */
final class DeliveryLog implements DeliveryStore {

    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(2);
    private static final Duration RETRY = Duration.ofSeconds(1);

    private final DeliveryFile file;
    private final Vertx vertx;
    private final Consumer<@Nullable String> listener;
    private final Alarm next;
    private final Alarm timeout;

    /** The changes since the last batch; an empty value is a removal. */
    private Map<List<String>, Optional<StoredAlert>> changes = new LinkedHashMap<>();

    private List<Promise<Void>> waiting = new ArrayList<>();
    private List<Promise<Void>> writing = List.of();
    private Future<Void> batch = Future.succeededFuture();
    private @Nullable String error;

    private boolean stalled;
    private boolean closed;
    private Consumer<List<StoredAlert>> onReadLate = alerts -> {};

    /** Creates the log. The listener gets the error when writes begin to fail, and null when they work again. */
    DeliveryLog(DeliveryFile file, Vertx vertx, Timers timers, AgentClock clock, Consumer<@Nullable String> listener) {
        this.file = file;
        this.vertx = vertx;
        this.listener = listener;
        next = new Alarm(timers, clock, this::write);
        timeout = new Alarm(timers, clock, this::stall);
    }

    /** Returns what an earlier run has left; empty if there is no file or it cannot be read yet. Its alerts then go to {@code late}. */
    Future<Optional<Content>> open(Consumer<List<StoredAlert>> late) {
        onReadLate = late;
        return vertx.executeBlocking(file::open, false).otherwise(failure -> {
            report(DiskTrouble.of(failure));
            next.setIn(RETRY);
            return Optional.empty();
        });
    }

    @Override
    public void put(StoredAlert alert) {
        change(alert.key(), Optional.of(alert));
    }

    @Override
    public void remove(List<String> key) {
        change(key, Optional.empty());
    }

    private void change(List<String> key, Optional<StoredAlert> alert) {
        if (changes.isEmpty() && error == null && !closed) {
            next.setIn(Duration.ZERO);
        }
        changes.put(key, alert);
    }

    @Override
    public Future<Void> sync() {
        if (error != null || stalled || (changes.isEmpty() && batch.isComplete())) {
            return Future.succeededFuture();
        }
        Promise<Void> synced = Promise.promise();
        (changes.isEmpty() ? writing : waiting).add(synced);
        return synced.future();
    }

    /** Writes the remaining changes. */
    Future<Void> close() {
        closed = true;
        next.cancel();
        return batch.transform(written -> startBatch());
    }

    private void write() {
        if (batch.isComplete()) {
            batch = startBatch();
        }
    }

    private Future<Void> startBatch() {
        Map<List<String>, Optional<StoredAlert>> taken = changes;
        changes = new LinkedHashMap<>();

        writing = waiting;
        waiting = new ArrayList<>();
        timeout.setIn(SYNC_TIMEOUT);
        return vertx.executeBlocking(
                        () -> {
                            file.write(taken);
                            return file.takeReadLate();
                        },
                        false)
                .transform(written -> {
                    timeout.cancel();
                    stalled = false;
                    report(written.failed() ? DiskTrouble.of(written.cause()) : null);
                    release(written.failed());
                    if (!closed && written.succeeded() && !written.result().isEmpty()) {
                        onReadLate.accept(written.result());
                    }
                    if (!closed && (written.failed() || !changes.isEmpty())) {
                        next.setIn(written.failed() ? RETRY : Duration.ZERO);
                    }
                    return Future.succeededFuture();
                });
    }

    /** The disk hangs, so notifications go out without their record until the write returns. */
    private void stall() {
        stalled = true;
        release(true);
    }

    private void release(boolean all) {
        List<Promise<Void>> released = new ArrayList<>(writing);
        writing = new ArrayList<>();
        if (all) {
            released.addAll(waiting);
            waiting.clear();
        }
        released.forEach(Promise::complete);
    }

    private void report(@Nullable String current) {
        if (!Objects.equals(error, current)) {
            error = current;
            listener.accept(current);
        }
    }
}
