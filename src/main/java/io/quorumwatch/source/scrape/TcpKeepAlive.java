package io.quorumwatch.source.scrape;

import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioChannelOption;
import io.quorumwatch.internal.VertxInternals;
import io.vertx.core.http.HttpConnection;
import jdk.net.ExtendedSocketOptions;

/**
 * Keeps a connection known to the firewalls on its way while looks are far apart. They forget an idle one without telling either end, and
 * the next look at a healthy member would run into its deadline.
 *
 * <p>Vert.x can switch the probes on, but not say when they begin, and Linux waits for two hours. That remains so where the
 * system or a native transport does not know these options, or a runtime image was made without the module {@code jdk.net}.
 */
final class TcpKeepAlive {

    /** Before the first probe and between two; the default of Go's connections. */
    private static final int IDLE_SECONDS = 15;

    private static final boolean CAN_BE_TIMED =
            ModuleLayer.boot().findModule("jdk.net").isPresent();

    private TcpKeepAlive() {}

    static void enable(HttpConnection connection) {
        ChannelHandlerContext netty = VertxInternals.channel(connection);
        if (netty != null && netty.channel().isOpen()) {
            ChannelConfig socket = netty.channel().config();
            socket.setOption(ChannelOption.SO_KEEPALIVE, true);
            if (CAN_BE_TIMED) {
                socket.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), IDLE_SECONDS);
                socket.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), IDLE_SECONDS);
            }
        }
    }
}
