package io.quorumwatch.source.scrape;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.quorumwatch.client.Requests;
import io.quorumwatch.internal.VertxInternals;
import io.vertx.core.http.HttpConnection;

/** Manages the TLS session of a connection. */
final class TlsSessions {

    private TlsSessions() {}

    /** Call for every new connection to a member. */
    static void manage(HttpConnection connection) {
        Requests.preventResumption(connection.sslSession());
        closeWithSession(connection);
    }

    /**
     * A response without a length ends with the connection. A server such as Patroni sends close_notify and then waits for the client's,
     * which Netty does not send by itself.
     */
    private static void closeWithSession(HttpConnection connection) {
        ChannelHandlerContext vertx = VertxInternals.channel(connection);
        if (vertx != null && connection.isSsl()) {
            vertx.pipeline().addBefore(vertx.name(), null, new ChannelInboundHandlerAdapter() {
                @Override
                public void userEventTriggered(ChannelHandlerContext context, Object event) {
                    context.fireUserEventTriggered(event);
                    if (event instanceof SslCloseCompletionEvent closed && closed.isSuccess()) {
                        var unused = context.close();
                    }
                }
            });
        }
    }
}
