package io.quorumwatch.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class AcceptLimitTest {

    @Test
    void stopsAcceptingAtTheLimitUntilAConnectionCloses() {
        EmbeddedChannel listener = new EmbeddedChannel(new AcceptLimit(() -> 2));
        EmbeddedChannel first = new EmbeddedChannel();

        listener.writeInbound(first);
        assertThat(listener.config().isAutoRead()).isTrue();
        listener.writeInbound(new EmbeddedChannel());
        assertThat(listener.config().isAutoRead()).isFalse();
        assertThat(listener.inboundMessages()).hasSize(2);

        first.close().syncUninterruptibly();
        listener.runPendingTasks();
        assertThat(listener.config().isAutoRead()).isTrue();
    }
}
