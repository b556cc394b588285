package io.quorumwatch.internal;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.resolver.dns.DnsNameResolverBuilder;
import io.netty.util.concurrent.EventExecutor;
import io.vertx.core.Closeable;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.ThreadingModel;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.dns.AddressResolverOptions;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.http.ServerWebSocket;
import io.vertx.core.http.impl.HttpClientConnection;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxBootstrap;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.WorkerExecutorInternal;
import io.vertx.core.internal.http.HttpServerRequestInternal;
import io.vertx.core.internal.http.HttpServerRequestWrapper;
import io.vertx.core.internal.http.WebSocketInternal;
import io.vertx.core.internal.resolver.NameResolver;
import io.vertx.core.net.impl.ConnectionBase;
import io.vertx.core.shareddata.LocalMap;
import io.vertx.core.shareddata.Shareable;
import io.vertx.core.spi.VertxMetricsFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** Access to the Netty objects that the public Vert.x API hides. */
public final class VertxInternals {

    private VertxInternals() {}

    /** Keeps a child deployment running while its parent is undeployed or Vert.x closes. The parent's stop must undeploy it. */
    public static void detachChild(Context parent, String deploymentId) {
        ContextInternal context = (ContextInternal) parent;
        var child = context.owner().deploymentManager().deployment(deploymentId);
        if (child != null) {
            context.deployment().removeChild(child);
        }
    }

    /** Calls the listener when the context's verticle is undeployed or fails to start. Returns an action that removes the listener. */
    public static Runnable onUndeploy(Context verticle, Runnable listener) {
        var hooks = ((ContextInternal) verticle).closeFuture();
        Closeable hook = closed -> {
            listener.run();
            closed.succeed();
        };
        if (!hooks.add(hook)) {
            listener.run();
        }
        return () -> {
            var unused = hooks.remove(hook);
        };
    }

    /** Returns whether the context's verticle was undeployed or failed to start. */
    public static boolean isUndeployed(Context verticle) {
        return ((ContextInternal) verticle).closeFuture().isClosed();
    }

    /** Creates a Vert.x instance whose worker pools come from a function of their thread factory and maximum size. */
    public static Vertx create(
            VertxOptions options,
            VertxMetricsFactory metrics,
            BiFunction<ThreadFactory, Integer, ExecutorService> pools) {
        return VertxBootstrap.create()
                .options(options)
                .metricsFactory(metrics)
                .executorServiceFactory((threads, size, maxSize) -> pools.apply(threads, maxSize))
                .init()
                .vertx();
    }

    /** Returns the event loop of a context. */
    public static EventLoop eventLoop(Context context) {
        return ((ContextInternal) context).nettyEventLoop();
    }

    /** Returns a new context on the same event loop, whose timers do not end with a verticle. */
    public static Context withoutDeployment(Context context) {
        return ((VertxInternal) context.owner())
                .contextBuilder()
                .withEventLoop(eventLoop(context))
                .build();
    }

    /** Returns a new event loop context of the same verticle, whose blocking tasks run on these workers. */
    static Context withWorkers(Context verticle, WorkerExecutor workers) {
        return ((ContextInternal) verticle)
                .toBuilder()
                        .withThreadingModel(ThreadingModel.EVENT_LOOP)
                        .withWorkerPool(((WorkerExecutorInternal) workers).pool())
                        .build();
    }

    /** Whether both belong to the same instance of a verticle. The context of a request or a message is a duplicate of its verticle's. */
    public static boolean isSameInstance(Context one, Context other) {
        return ((ContextInternal) one).unwrap().equals(((ContextInternal) other).unwrap());
    }

    /** Runs the handler on the context: immediately if this is its thread, which {@link Context#runOnContext} never does. */
    public static <T> void emit(Context context, T event, Handler<T> handler) {
        ((ContextInternal) context).emit(event, handler);
    }

    /** Returns the number of event loop threads. */
    public static int eventLoopCount(Vertx vertx) {
        return (int) StreamSupport.stream(
                        ((VertxInternal) vertx).nettyEventLoopGroup().spliterator(), false)
                .count();
    }

    /**
     * Completes on the current context once every event loop has run the tasks that are queued now. The event bus has no backpressure, so
     * a periodic publisher waits for this before it publishes more.
     */
    public static Future<Void> eventLoopsDrained(Vertx vertx) {
        List<Future<Void>> markers = new ArrayList<>();
        for (EventExecutor loop : ((VertxInternal) vertx).nettyEventLoopGroup()) {
            Promise<Void> reached = contextPromise(vertx);
            loop.execute(reached::complete);
            markers.add(reached.future());
        }
        return Future.all(markers).mapEmpty();
    }

    /** Returns the position of Vert.x in the pipeline of a client connection, or null if the connection has no pipeline. */
    public static @Nullable ChannelHandlerContext channel(HttpConnection connection) {
        return connection instanceof HttpClientConnection client ? client.channelHandlerContext() : null;
    }

    /** Returns the channel that has accepted a server's connection, or null if the connection has none. */
    public static @Nullable Channel listener(HttpConnection connection) {
        return connection instanceof ConnectionBase accepted
                ? accepted.channelHandlerContext().channel().parent()
                : null;
    }

    /** Returns the position of Vert.x in the pipeline of a WebSocket. */
    public static ChannelHandlerContext channel(ServerWebSocket socket) {
        return ((WebSocketInternal) socket).channelHandlerContext();
    }

    /** Cuts a response off and discards its unsent data. With HTTP/1, Vert.x would first wait for the client to read that. */
    public static void abort(HttpServerRequest request) {
        boolean http1 = request.version() == HttpVersion.HTTP_1_0 || request.version() == HttpVersion.HTTP_1_1;
        if (http1 && request.connection() instanceof ConnectionBase connection) {
            var unused = connection.channelHandlerContext().close();
        } else {
            var unused = request.response().reset(Http2Error.INTERNAL_ERROR.code());
        }
    }

    /** Passes every lookup through the decorator. Only for a new instance that the executable owns. */
    public static void decorateLookups(Vertx vertx, UnaryOperator<HostLookup> decorator) {
        DecoratedResolvers.install(((VertxInternal) vertx).nameResolver(), decorator);
    }

    /** Resolves a host as a Vert.x client does. */
    public static Future<InetAddress> resolve(Vertx vertx, String host) {
        return ((VertxInternal) vertx).nameResolver().resolve(host);
    }

    /** The hosts file that the resolver was given; null for that of the system. */
    public static @Nullable String hostsPath(Vertx vertx) {
        return ((VertxInternal) vertx).nameResolver().options().getHostsPath();
    }

    /** Resolves every address of a host; Vert.x clients only try the first. */
    public static Future<List<InetSocketAddress>> resolveAll(Vertx vertx, String host) {
        Promise<List<InetSocketAddress>> addresses = Promise.promise();
        ((VertxInternal) vertx).nameResolver().resolveAll(host, addresses::handle);
        return addresses.future();
    }

    /** Like {@link #resolveAll}, but bypasses the cache. The resolver is shared, and ends with the event loops. */
    public static Future<List<InetSocketAddress>> resolveUncached(Vertx vertx, String host) {
        record Uncached(NameResolver resolver) implements Shareable {}
        NameResolver cached = ((VertxInternal) vertx).nameResolver();
        var options = new AddressResolverOptions(cached.options());
        options.setCacheMinTimeToLive(0).setCacheMaxTimeToLive(0).setCacheNegativeTimeToLive(0);
        LocalMap<String, Uncached> shared = vertx.sharedData().getLocalMap("quorumwatch.resolvers");
        return shared.computeIfAbsent(
                        "uncached",
                        key -> new Uncached(DecoratedResolvers.decorateLike(cached, new NameResolver(vertx, options))))
                .resolver()
                .resolveAll(host);
    }

    /** Returns a DNS resolver builder that uses the current event loop and the transport of this Vert.x instance. */
    public static DnsNameResolverBuilder dnsResolver(Vertx vertx) {
        VertxInternal internal = (VertxInternal) vertx;
        var transport = internal.transport();
        return new DnsNameResolverBuilder(internal.getOrCreateContext().nettyEventLoop())
                .datagramChannelFactory(transport.datagramChannelFactory())
                .socketChannelFactory(
                        () -> (SocketChannel) transport.channelFactory(false).newChannel());
    }

    /** Returns a promise whose listeners run on the current context, for completion by a Netty callback. */
    public static <T> Promise<T> contextPromise(Vertx vertx) {
        return ((VertxInternal) vertx).getOrCreateContext().promise();
    }

    /** Wraps a request so that the listener receives the WebSocket if a later handler upgrades it. */
    public static HttpServerRequest onUpgrade(HttpServerRequest request, Handler<ServerWebSocket> listener) {
        return new HttpServerRequestWrapper((HttpServerRequestInternal) request) {
            @Override
            public Future<ServerWebSocket> toWebSocket() {
                return super.toWebSocket().onSuccess(listener);
            }
        };
    }
}
