package io.quorumwatch.source.logs;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.internal.time.VirtualTime;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FileReadersVertxTest {

    private final Vertx vertx = Vertx.vertx();
    private final VirtualTime time = new VirtualTime();
    private final FileReaders readers = new FileReaders(vertx, time, time);
    private final CountDownLatch hanging = new CountDownLatch(FileReaders.AT_ONCE);
    private final CountDownLatch mended = new CountDownLatch(1);
    private final List<Future<Boolean>> hung = new ArrayList<>();

    /** As many as read at once ask a file system that does not answer. */
    @BeforeEach
    void hang() throws Exception {
        readers.start();
        for (int file = 0; file < FileReaders.AT_ONCE; file++) {
            hung.add(readers.run(() -> {
                hanging.countDown();
                return mended.await(Waiting.SECONDS, TimeUnit.SECONDS);
            }));
        }
        assertThat(hanging.await(Waiting.SECONDS, TimeUnit.SECONDS)).isTrue();
    }

    @AfterEach
    void close() throws Exception {
        readers.close();
        await(vertx.close());
    }

    @Test
    void filesThatHangDoNotKeepOthersFromBeingRead() throws Exception {
        Future<String> other = readers.run(() -> "a line");
        time.advance(FileReaders.HANGS.plusSeconds(1));
        assertThat(await(other)).isEqualTo("a line");

        mended.countDown();
        assertThat(await(Future.join(hung)).succeeded()).isTrue();
        time.advance(FileReaders.HANGS);
        assertThat(await(readers.run(() -> "the next"))).isEqualTo("the next");
    }

    @Test
    void theEndDoesNotWaitForFilesThatHang() throws Exception {
        readers.close();
        assertThat(await(Future.join(hung).otherwiseEmpty()))
                .as("they are interrupted")
                .isNull();
        assertThat(readers.run(() -> "too late").failed()).isTrue();
    }
}
