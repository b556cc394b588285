package io.quorumwatch.internal;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.net.NetSocketInternal;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.ext.mail.MailClient;
import io.vertx.ext.mail.MailConfig;
import io.vertx.ext.mail.MailMessage;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Sends one mail on its own connection, with a deadline and a limit on what the server sends. Vert.x's mail client has neither, and does
 * not close a connection that is in use, so this intercepts the socket that it opens. Confined to the caller's context.
 */
public final class BoundedMailClient {

    /** Includes the server's certificates. */
    private static final int MAX_RECEIVED_BYTES = 256 * 1024;

    /** How far the dialogue has come. */
    public enum Stage {
        CONNECTING,
        CONNECTED,
        /** The latest command is EHLO or HELO. */
        HELLO,
        /** The server has accepted the connection and any login. */
        SENDING,
        /** The server has the whole mail, and may deliver it whether or not it confirms that. */
        SENT
    }

    /** Opens the connection to the server. */
    @FunctionalInterface
    public interface Connector {
        Future<NetSocket> connect(NetClient client, int port, String host);
    }

    private final Vertx vertx;
    private final Context context;
    private final Duration timeout;
    private final Duration confirmationTimeout;
    private final Runnable onAdmitted;
    private final Promise<Void> result;
    private final Promise<Void> sent;
    private @Nullable Channel channel;
    private Stage stage = Stage.CONNECTING;

    /** The first timeout ends at {@link Stage#SENT}, where the second begins. {@code onAdmitted} runs at {@link Stage#SENDING}. */
    public BoundedMailClient(Vertx vertx, Duration timeout, Duration confirmationTimeout, Runnable onAdmitted) {
        this.vertx = vertx;
        context = vertx.getOrCreateContext();
        this.timeout = timeout;
        this.confirmationTimeout = confirmationTimeout;
        this.onAdmitted = onAdmitted;
        result = VertxInternals.contextPromise(vertx);
        sent = VertxInternals.contextPromise(vertx);
    }

    /** Call it once. When the future completes, the connection is being closed, so a late mail cannot overtake a newer one. */
    public Future<Void> send(MailConfig config, MailMessage message, Connector connector) {
        MailClient client = MailClient.create(
                intercept(VertxInternal.class, vertx, created -> observe(created, connector)), config);
        var unused = client.sendMail(message).onComplete(accepted -> result.tryComplete(), result::tryFail);
        var unusedEnd = result.future().onComplete(ended -> sent.tryComplete());

        return sent.future()
                .timeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .compose(now -> result.future().timeout(confirmationTimeout.toMillis(), TimeUnit.MILLISECONDS))
                .andThen(ended -> {
                    result.tryFail("the deadline has passed");
                    if (channel != null) {
                        var unusedSocket = channel.close();
                    }
                    var unusedClient = client.close();
                });
    }

    public Stage stage() {
        return stage;
    }

    /** The client writes each command separately, and doubles a dot that starts a line of the content. */
    private void advance(ByteBuf written) {
        String start = written.toString(
                written.readerIndex(), Math.min(4, written.readableBytes()), StandardCharsets.US_ASCII);
        if (stage == Stage.SENDING && start.equals(".\r\n")) {
            stage = Stage.SENT;
            sent.tryComplete();
        } else if (stage.compareTo(Stage.SENDING) < 0) {
            stage = switch (start) {
                case "EHLO", "HELO" -> Stage.HELLO;
                case "MAIL" -> Stage.SENDING;
                case "QUIT", "" -> stage;
                default -> Stage.CONNECTED;
            };
            if (stage == Stage.SENDING) {
                context.runOnContext(now -> onAdmitted.run());
            }
        }
    }

    private @Nullable Object observe(@Nullable Object created, Connector connector) {
        if (!(created instanceof NetClient client)) {
            return created;
        }
        return proxy(
                NetClient.class,
                (proxy, method, args) -> method.getName().equals("connect")
                                && args[0] instanceof Integer port
                                && args[1] instanceof String host
                        ? connector.connect(client, port, host).map(this::limit)
                        : invoke(method, client, args));
    }

    private @Nullable Object limit(@Nullable Object connected) {
        if (!(connected instanceof NetSocketInternal socket)) {
            return connected;
        }
        channel = socket.channelHandlerContext().channel();
        if (result.future().isComplete()) {
            var unused = channel.close();
            throw new IllegalStateException("connected after the deadline");
        }
        stage = Stage.CONNECTED;
        channel.pipeline().addBefore(socket.channelHandlerContext().name(), null, new ChannelOutboundHandlerAdapter() {
            @Override
            public void write(ChannelHandlerContext pipeline, Object message, ChannelPromise promise) {
                if (message instanceof ByteBuf bytes) {
                    advance(bytes);
                }
                var unused = pipeline.write(message, promise);
            }
        });
        channel.pipeline().addFirst(new ChannelInboundHandlerAdapter() {
            private long received;

            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
                if (message instanceof ByteBuf bytes) {
                    received += bytes.readableBytes();
                    if (received > MAX_RECEIVED_BYTES) {
                        bytes.release();
                        result.tryFail(new IOException("the server's responses exceed 256 KiB"));
                        return;
                    }
                }
                context.fireChannelRead(message);
            }
        });
        return socket;
    }

    /** Returns a proxy that passes the result of every call through {@code after}. */
    private static <T> T intercept(Class<T> type, Object target, UnaryOperator<@Nullable Object> after) {
        return proxy(type, (proxy, method, args) -> after.apply(invoke(method, target, args)));
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private static @Nullable Object invoke(Method method, Object target, Object[] args) throws Throwable {
        try {
            return method.invoke(target, args);
        } catch (InvocationTargetException thrown) {
            throw thrown.getCause();
        }
    }
}
