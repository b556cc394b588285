package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.time.VirtualTime;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StartQueueTest {

    private static final int BATCH = StartQueue.BATCH_SIZE;

    private final VirtualTime time = new VirtualTime();
    private final List<Integer> started = new ArrayList<>();
    private Duration backlog = Duration.ZERO;
    private final StartQueue queue = new StartQueue(time, time, () -> backlog);

    private Future<Void> start(int count) {
        return queue.run(IntStream.range(0, count)
                .<Supplier<Future<Void>>>mapToObj(number -> () -> {
                    started.add(number);
                    return number == 3 ? Future.failedFuture("the fourth fails") : Future.succeededFuture();
                })
                .toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void aFewClustersStartImmediately(int count) {
        assertThat(start(count).succeeded()).isTrue();
        assertThat(started).hasSize(count);
        assertThat(queue.isPacing()).isFalse();
        assertThat(time.timers()).isZero();
    }

    @Test
    void manyStartInOrderDespiteAFailure() {
        Future<Void> done = start(2 * BATCH + 1);
        time.advance(StartQueue.INTERVAL);
        assertThat(started).hasSize(2 * BATCH);
        assertThat(queue.isPacing()).isTrue();

        time.advance(StartQueue.INTERVAL);
        assertThat(started).hasSize(2 * BATCH + 1).isSorted();
        assertThat(queue.isPacing()).isFalse();
        assertThat(done.failed()).isTrue();
    }

    @Test
    void aBacklogDelaysTheNextBatch() {
        backlog = StartQueue.MAX_BACKLOG.plusMillis(1);
        Future<Void> done = start(2 * BATCH);
        time.advance(StartQueue.MAX_WAIT.dividedBy(2));
        assertThat(started).hasSize(BATCH);

        backlog = Duration.ZERO;
        time.advance(StartQueue.INTERVAL);
        assertThat(done.isComplete()).isTrue();
    }

    @Test
    void anOverloadedAgentStartsAllWithinAMinute() {
        backlog = Duration.ofSeconds(1);
        Future<Void> done = start(10_000);
        time.advance(Duration.ofMinutes(1));
        assertThat(done.isComplete()).isTrue();
    }

    @Test
    void nothingStartsAfterACancellation() {
        Future<Void> done = start(2 * BATCH);
        queue.cancel();
        time.advance(Duration.ofMinutes(1));
        assertThat(started).hasSize(BATCH);
        assertThat(done.failed()).isTrue();
    }
}
