package io.quorumwatch.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.BusCodec;
import io.quorumwatch.bus.Concern;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.testing.OnLoop;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.junit5.VertxExtension;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class VerdictBatchesVertxTest {

    private final BlockingQueue<List<Verdict>> batches = new LinkedBlockingQueue<>();
    private final List<Verdict> pair = List.of(verdict("a"), verdict("b"));
    private EventBus bus;

    @BeforeEach
    void subscribe(Vertx vertx) throws Exception {
        bus = vertx.eventBus();
        BusCodec.registerAll(bus);
        Waiting.await(VerdictBatches.subscribe(bus, "kv", batches::add).completion());
    }

    @Test
    void bothChannelsReceiveEveryVerdictOnceAndInOrder() throws Exception {
        BlockingQueue<Message<Verdict>> singles = new LinkedBlockingQueue<>();
        Waiting.await(bus.<Verdict>localConsumer(Addresses.verdict("kv"), singles::add)
                .completion());

        VerdictBatches.publish(bus, pair);
        bus.publish(Addresses.verdict("kv"), verdict("c"));

        assertThat(next(batches)).isEqualTo(pair);
        assertThat(next(batches)).containsExactly(verdict("c"));
        for (String subject : List.of("a", "b", "c")) {
            Message<Verdict> message = next(singles);
            assertThat(message.body()).isEqualTo(verdict(subject));
            assertThat(message.headers()).isEmpty();
        }
    }

    @Test
    void stopsPublishingSinglesWhenThereIsNoPublicSubscriber(Vertx vertx) throws Exception {
        List<String> addresses = new CopyOnWriteArrayList<>();
        bus.addOutboundInterceptor(delivery -> {
            addresses.add(delivery.message().address());
            delivery.next();
        });

        Waiting.await(OnLoop.ask(vertx, () -> {
            VerdictBatches.publish(bus, pair);
            return Future.succeededFuture();
        }));

        assertThat(next(batches)).isEqualTo(pair);
        assertThat(addresses).containsOnlyOnce(Addresses.verdict("kv"));
    }

    private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        return Objects.requireNonNull(queue.poll(Waiting.SECONDS, TimeUnit.SECONDS), "no message");
    }

    private static Verdict verdict(String subject) {
        return new Verdict(
                "kv",
                Concern.MEMBER,
                "member-down",
                subject,
                VerdictState.OK,
                VerdictState.OK,
                Severity.WARNING,
                Instant.EPOCH,
                Instant.EPOCH,
                "ok",
                Map.of());
    }
}
