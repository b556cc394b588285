package io.quorumwatch.raft;

import io.netty.util.concurrent.DefaultThreadFactory;
import io.quorumwatch.bus.PrivateJson;
import io.quorumwatch.internal.HostExceptions;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.MessageConsumer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.lang.annotation.ElementType;
import java.lang.annotation.Target;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves a member's {@link RaftReply}, as a route for an agent in another process and on the event bus for an embedded one.
 *
 * <pre>{@code
 * RaftReplyHandler handler = RaftReplyHandler.createBlocking(() -> new RaftReply().setRole(node.role()));
 * router.get("/raft").handler(handler);
 * agent.addRaftGroup("orders", "n1", handler);
 * }</pre>
 *
 * <p>The supplier is called for each request. If it throws or its future fails, the request fails with the code 500, and the member's state
 * is unknown. The exception is logged and not sent, because it may contain secrets. One that is thrown also goes to the exception handler
 * of Vert.x. To say that the member itself has failed, use {@link RaftReply#setError}.
 */
public final class RaftReplyHandler implements Handler<RoutingContext> {

    private static final Logger logger = LoggerFactory.getLogger(RaftReplyHandler.class);
    private static final int FAILURE_CODE = 500;
    private static final int MAX_QUEUED_REQUESTS = 64;

    private final Supplier<Future<RaftReply>> supplier;
    private final AtomicBoolean failing = new AtomicBoolean();

    private RaftReplyHandler(Supplier<Future<RaftReply>> supplier) {
        this.supplier = Objects.requireNonNull(supplier, "supplier");
    }

    /** Creates a handler for a reply that is available at once. The supplier runs on an event loop, and must not block. */
    public static RaftReplyHandler create(Supplier<RaftReply> supplier) {
        Objects.requireNonNull(supplier, "supplier");
        return new RaftReplyHandler(() -> Future.succeededFuture(supplier.get()));
    }

    /**
     * Creates a handler for a supplier that may block, as getters that take a lock do. It runs on one thread of its own, so the application's
     * blocking jobs cannot delay it. That thread ends after a minute without requests. If the supplier hangs, requests get no response.
     */
    public static RaftReplyHandler createBlocking(Supplier<RaftReply> supplier) {
        Objects.requireNonNull(supplier, "supplier");
        // Unlike a WorkerExecutor, it has a bounded queue and need not be closed.
        Executor worker = new ThreadPoolExecutor(
                0,
                1,
                1,
                TimeUnit.MINUTES,
                new ArrayBlockingQueue<>(MAX_QUEUED_REQUESTS),
                new DefaultThreadFactory("quorumwatch-raft-reply", true),
                new ThreadPoolExecutor.DiscardOldestPolicy());
        return new RaftReplyHandler(() -> {
            Context caller = Vertx.currentContext();
            return Future.fromCompletionStage(
                    CompletableFuture.supplyAsync(() -> HostExceptions.call(caller, supplier), worker), caller);
        });
    }

    /** Creates a handler for a reply that takes an asynchronous call. The supplier runs on an event loop, and must not block. */
    public static RaftReplyHandler createAsync(Supplier<Future<RaftReply>> supplier) {
        return new RaftReplyHandler(supplier);
    }

    /**
     * Answers the requests of an agent that has the member {@code eventbus:ADDRESS}.
     *
     * @return the consumer. It ends with the calling verticle, or when you unregister it
     */
    @CanIgnoreReturnValue
    public MessageConsumer<Object> register(EventBus bus, String address) {
        return bus.consumer(address, this::respond);
    }

    /** Like {@link #register}, but other nodes of a clustered event bus cannot reach the consumer. */
    @CanIgnoreReturnValue
    public MessageConsumer<Object> registerLocal(EventBus bus, String address) {
        return bus.localConsumer(address, this::respond);
    }

    private void respond(Message<Object> request) {
        reply().onSuccess(request::reply).onFailure(error -> request.fail(FAILURE_CODE, "the reply's supplier failed"));
    }

    @Override
    public void handle(RoutingContext request) {
        reply().onSuccess(json -> {
                    var unused = request.response()
                            .putHeader(HttpHeaders.CONTENT_TYPE, "application/json")
                            .end(PrivateJson.toBuffer(json));
                })
                .onFailure(error -> {
                    var unused = request.response().setStatusCode(FAILURE_CODE).end();
                });
    }

    /** Only the first of consecutive failures is logged, because requests repeat every second. */
    private Future<JsonObject> reply() {
        return Future.succeededFuture()
                .compose(started -> HostExceptions.call(Vertx.currentContext(), supplier))
                .map(RaftReply::toJson)
                .andThen(result -> {
                    if (!failing.getAndSet(result.failed()) && result.failed()) {
                        logger.warn("raft_reply_failed", result.cause());
                    }
                });
    }

    /** Error Prone knows it by its name. */
    @Target(ElementType.METHOD)
    private @interface CanIgnoreReturnValue {}
}
