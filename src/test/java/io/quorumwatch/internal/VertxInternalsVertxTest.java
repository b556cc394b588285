package io.quorumwatch.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.testing.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class VertxInternalsVertxTest {

    private final Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(2));

    @AfterEach
    void close() throws Exception {
        Waiting.await(vertx.close());
    }

    @Test
    void eventLoopsAreDrainedOnlyAfterSubscribersHaveHandledEarlierMessages() throws Exception {
        Semaphore permits = new Semaphore(0);
        AtomicInteger handled = new AtomicInteger();
        Waiting.await(vertx.deployVerticle(context -> vertx.eventBus()
                .localConsumer("slow", message -> {
                    permits.acquireUninterruptibly();
                    handled.incrementAndGet();
                })
                .completion()));
        vertx.eventBus().publish("slow", 1).publish("slow", 2);

        Future<Integer> handledWhenDrained =
                VertxInternals.eventLoopsDrained(vertx).map(done -> handled.get());
        permits.release(2);

        assertThat(Waiting.await(handledWhenDrained)).isEqualTo(2);
    }
}
