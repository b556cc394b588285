package io.quorumwatch.web;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Stops accepting while a port's connections hold too many file descriptors; further clients wait in the kernel's backlog. A {@link
 * ConnectionLimit} sees a connection only after its TLS handshake, and in a burst much later than it was accepted. Runs on the acceptor's thread.
 */
final class AcceptLimit extends ChannelInboundHandlerAdapter {

    private final LongSupplier limit;
    private long open;
    private boolean paused;

    AcceptLimit(LongSupplier limit) {
        this.limit = limit;
    }

    @Override
    public void channelRead(ChannelHandlerContext listener, Object accepted) {
        open++;
        Channel connection = (Channel) accepted;
        var unused = connection.closeFuture().addListener(closed -> onClosed(connection, listener));
        update(listener);
        listener.fireChannelRead(accepted);
    }

    /** The JDK frees the descriptor only at the event loop's next select, and a scheduled task runs after that. */
    private void onClosed(Channel connection, ChannelHandlerContext listener) {
        if (listener.channel().isOpen()) {
            var unused = connection.eventLoop().schedule(() -> onFreed(listener), 0, TimeUnit.MILLISECONDS);
        }
    }

    private void onFreed(ChannelHandlerContext listener) {
        if (listener.channel().isOpen()) {
            listener.executor().execute(() -> {
                open--;
                update(listener);
            });
        }
    }

    private void update(ChannelHandlerContext listener) {
        boolean full = open >= limit.getAsLong();
        if (paused != full) {
            paused = full;
            listener.channel().config().setAutoRead(!paused);
        }
    }
}
