package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.time.VirtualTime;
import io.vertx.core.Future;
import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import org.junit.jupiter.api.Test;

/** Runs on a model of a process whose only free descriptors have become the spare ones. */
class SpareDescriptorsTest {

    private final VirtualTime time = new VirtualTime();
    private int free = SpareDescriptors.COUNT;
    private final SpareDescriptors spares = new SpareDescriptors(this::open, time, time);

    @Test
    void areSetAsideBeforeTheFirstRequest() {
        assertThat(free).isZero();
    }

    @Test
    void takesBackEachDescriptorThatItLends() throws IOException {
        for (int request = 0; request < 3 * SpareDescriptors.COUNT; request++) {
            Closeable connection = spares.lendTo(this::connect).result();
            time.advance(SpareDescriptors.REFILL_DELAY);
            spares.refillSoon();
            connection.close();
            time.advance(SpareDescriptors.REFILL_DELAY);

            assertThat(free).isZero();
        }
    }

    @Test
    void failsWithTheOriginalErrorIfOthersTakeEveryReleasedDescriptor() {
        Future<Closeable> connection = spares.lendTo(() -> {
            free = 0;
            return connect();
        });

        assertThat(connection.cause()).hasMessage("Too many open files");
    }

    @Test
    void releasesNothingForAnotherFailure() {
        assertThat(spares.lendTo(() -> Future.failedFuture(new ConnectException()))
                        .cause())
                .isInstanceOf(ConnectException.class);
        assertThat(free).isZero();
    }

    @Test
    void keepsNothingOnceClosed() throws IOException {
        spares.close();
        spares.lendTo(this::connect).result().close();

        assertThat(free).isEqualTo(SpareDescriptors.COUNT);
        assertThat(time.timers()).isZero();
    }

    private Future<Closeable> connect() {
        try {
            return Future.succeededFuture(open());
        } catch (IOException e) {
            return Future.failedFuture(e);
        }
    }

    private Closeable open() throws IOException {
        if (free == 0) {
            throw new IOException("Too many open files");
        }
        free--;
        return () -> free++;
    }
}
