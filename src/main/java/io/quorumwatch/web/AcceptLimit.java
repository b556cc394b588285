package io.quorumwatch.web;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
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
        var unused = ((Channel) accepted).closeFuture().addListener(closed -> onClosed(listener));
        update(listener);
        listener.fireChannelRead(accepted);
    }

    private void onClosed(ChannelHandlerContext listener) {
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
