package io.quorumwatch.source.scrape;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.time.OnContext;
import io.quorumwatch.testing.FakeAnswer;
import io.quorumwatch.testing.FakeMember;
import io.vertx.core.Vertx;
import io.vertx.core.http.impl.HttpClientConnection;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.Objects;
import jdk.net.ExtendedSocketOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The way to the socket is no promise of Vert.x's, and Netty passes over options that it does not know: so the system is asked. */
@ExtendWith(VertxExtension.class)
class TcpKeepAliveVertxTest {

    @Test
    void anIdleConnectionToAMemberIsProbedEveryFifteenSeconds(Vertx vertx) throws Exception {
        MemberConfig member =
                FakeMember.start(vertx, FakeAnswer.page(ScrapeFixture.PAGE)).named("m1");
        Endpoint target = Endpoint.of(Objects.requireNonNull(member.metrics()), member.access());
        Connector connector = ScrapeFixture.connector(vertx, Duration.ofMinutes(1));

        Connector.Opened opened =
                await(OnContext.run(vertx.getOrCreateContext(), () -> connector.open(target, () -> {})));

        var itself = (HttpClientConnection) opened.connection().exceptionHandler(ignored -> {});
        ChannelConfig socket = itself.channelHandlerContext().channel().config();
        assertThat(socket.getOption(ChannelOption.SO_KEEPALIVE)).isTrue();
        assertThat(socket.getOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE)))
                .isEqualTo(15);
        assertThat(socket.getOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL)))
                .isEqualTo(15);
        await(connector.close());
    }
}
