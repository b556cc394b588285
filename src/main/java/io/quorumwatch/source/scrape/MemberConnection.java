package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.RequestFailure.Kind;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.client.ErrorBody;
import io.quorumwatch.client.Failure;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Deadline;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.source.check.HttpSession;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.reader.Inquiry;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A keep-alive connection to one endpoint of a member, for one request at a time. It opens on demand, and closes after a failure: the
 * rest of that response may still arrive, and only a new connection reads the credentials again. Used from one event loop only.
 */
final class MemberConnection {

    private static final Duration MAX_LAG = Duration.ofMillis(50);

    /** Shorter than that of checks, as the next scrape is due soon. */
    private static final Duration EXTENSION = Duration.ofMillis(100);

    private static final RequestFailure CANCELLED = RequestFailure.of(ScrapeFailure.INTERNAL);
    private static final int BAD_REQUEST = 400;
    private static final int UNAUTHORIZED = 401;

    private final Endpoint target;
    private final @Nullable Inquiry inquiry;
    private final Connector connector;
    private final IntakePool intakes;
    private final AgentClock clock;
    private final Deadline deadline;

    private Runnable idleCloseHandler = () -> {};
    private Consumer<@Nullable String> dateHandler = date -> {};
    private UnaryOperator<Fetched> review = UnaryOperator.identity();
    private Connector.@Nullable Opened open;
    private @Nullable ScrapeExchange current;
    private MultiMap sentHeaders = HttpHeaders.headers();
    private boolean connecting;
    private boolean closed;
    private boolean everAccepted;
    private Duration timeout = Duration.ZERO;

    /** Whether the last attempt to connect found no host. */
    private boolean unreached;

    /** The kernel needs three seconds to find that there is no route, so that result also stands for the timeouts that follow. */
    private RequestFailure connectTimeout = RequestFailure.CONNECT_TIMEOUT;

    /** {@code inquiry} supplies the body of each request, and is null for a {@code GET}. */
    MemberConnection(
            Endpoint target,
            @Nullable Inquiry inquiry,
            Connector connector,
            IntakePool intakes,
            Timers timers,
            AgentClock clock,
            BooleanSupplier overloaded) {
        this.target = target;
        this.inquiry = inquiry;
        this.connector = connector;
        this.intakes = intakes;
        this.clock = clock;
        deadline = new Deadline(timers, clock, grace(overloaded), this::onTimeout);
    }

    /** The handler runs when the member closes the idle connection without having announced it. */
    void idleCloseHandler(Runnable handler) {
        idleCloseHandler = handler;
    }

    /** The function makes a failure of each response that the request does not accept. */
    void reviewWith(UnaryOperator<Fetched> function) {
        review = function;
    }

    /** The handler gets the {@code Date} header of each response. */
    void dateHandler(Consumer<@Nullable String> handler) {
        dateHandler = handler;
    }

    /**
     * Sends the request. It is retried once if a reused connection turns out to be closed, or to have outdated credentials, and if the
     * server asks for a password that was withheld. The future never fails.
     *
     * @param suspect also retry on a new connection: a dying process may still accept one, and reset it at once
     */
    Future<Fetched> fetch(Duration timeout, boolean suspect) {
        String body = inquiry == null ? null : inquiry.next(null);
        if (closed || (inquiry != null && body == null)) {
            return Future.succeededFuture(new Fetched(0, Page.EMPTY, null, 0, CANCELLED));
        }
        boolean mayRetry = suspect || open != null;
        this.timeout = timeout;
        deadline.setIn(timeout);
        return attempt(body)
                .compose(first -> demandsPassword(first)
                                || (mayRetry
                                        && (first.closedWithoutResponse()
                                                || first.failedWith(ScrapeFailure.UNAUTHORIZED)))
                        ? attempt(body)
                        : Future.succeededFuture(first))
                .andThen(ended -> deadline.cancel())
                .compose(this::refineFailure);
    }

    private boolean demandsPassword(Fetched fetched) {
        return fetched.status() == UNAUTHORIZED
                && !sentHeaders.contains(HttpHeaders.AUTHORIZATION)
                && connector.onUnauthorized(target);
    }

    /** Whether the next request must first complete a TLS handshake. */
    boolean needsHandshake() {
        return target.tls() && open == null && !connecting;
    }

    /** The server's own text for an error status, without our credentials. */
    @Nullable
    String explanation(Fetched fetched) {
        return fetched.status() < BAD_REQUEST || fetched.body() == null
                ? null
                : ErrorBody.explanation(fetched.body(), text -> target.scrub(text, sentHeaders));
    }

    /** Also ends a running request. */
    void close() {
        closed = true;
        fail(CANCELLED);
        connector.tlsPorts.forget(target);
        disconnect();
    }

    private Future<Fetched> attempt(@Nullable String body) {
        ScrapeExchange exchange = new ScrapeExchange(intakes, body);
        current = exchange;
        if (open != null) {
            exchange.send(open);
        } else if (!connecting) {
            // Connecting may outlast this request. It then serves the next, so that attempts never pile up.
            connecting = true;
            var unused =
                    connector.open(target, this::restartDeadline).onComplete(this::onConnected, this::onConnectFailed);
        }
        return exchange.result().map(review).andThen(ended -> onEnded(ended.result(), exchange.response()));
    }

    private void restartDeadline() {
        if (current != null) {
            deadline.setIn(timeout);
        }
    }

    private void onConnected(Connector.Opened opened) {
        connecting = false;
        unreached = false;
        connectTimeout = RequestFailure.CONNECT_TIMEOUT;
        open = opened;
        sentHeaders = opened.request().getHeaders();
        opened.connection().closeHandler(ignored -> onClosed(opened));
        if (closed) {
            disconnect();
        } else if (current != null) {
            current.send(opened);
        }
    }

    private void onConnectFailed(Throwable thrown) {
        connecting = false;
        RequestFailure classified = Failure.classify(thrown);
        RequestFailure failure = classified.kind() == Kind.CONNECT_TIMEOUT ? connectTimeout : classified;
        connectTimeout = failure.kind() == Kind.UNREACHABLE ? failure : RequestFailure.CONNECT_TIMEOUT;
        unreached = failure.kind() == Kind.CONNECT_TIMEOUT || failure.kind() == Kind.UNREACHABLE;
        // A frozen server times out in the handshake. Whether that or an extended deadline comes first is chance.
        fail(failure.kind() == Kind.TIMEOUT ? RequestFailure.TIMEOUT : failure);
    }

    private void onClosed(Connector.Opened gone) {
        if (gone.equals(open)) {
            open = null;
            if (current == null) {
                idleCloseHandler.run();
            }
        }
    }

    private void onTimeout() {
        // With TLS, the server may have accepted the connection and hang in the handshake.
        // Only the end of an attempt tells, so the previous attempt stands for this one.
        boolean unconnected = connecting && (unreached || !target.tls()) && !connector.tlsPorts.awaitsResponse(target);
        fail(unconnected ? connectTimeout : RequestFailure.TIMEOUT);
    }

    private void onEnded(Fetched fetched, @Nullable HttpClientResponse response) {
        current = null;
        if (response != null) {
            dateHandler.accept(response.getHeader(HttpHeaders.DATE));
        }
        if (response != null && intakes.refusal(fetched.status()) == null) {
            everAccepted = true;
        } else if (response != null && inquiry != null) {
            inquiry.refused(fetched.status(), response.getHeader("Retry-After"));
        }
        if (fetched.status() == BAD_REQUEST || fetched.closedWithoutResponse()) {
            connector.tlsPorts.forget(target);
        }
        if (fetched.failure() != null || demandsPassword(fetched)) {
            disconnect();
        } else if (response != null && HttpSession.announcesClose(response)) {
            open = null;
        }
    }

    /** Adds what one exchange cannot know: that the scheme may be wrong, or that the fault is the agent's. */
    private Future<Fetched> refineFailure(Fetched fetched) {
        RequestFailure failure = fetched.failure();
        if (failure == null || closed) {
            return Future.succeededFuture(fetched);
        }
        // On a TLS port, servers close a plain connection. Those written in Go first respond with 400.
        boolean mayRequireTls = !everAccepted && !target.tls();
        if (mayRequireTls && fetched.closedWithoutResponse()) {
            failure = failure.withDetail("closed without a response").suggestingTls();
        } else if (mayRequireTls && failure.status() == BAD_REQUEST) {
            failure = failure.suggestingTls();
        }
        return connector.explain(failure, target, clock.wall()).map(fetched::withFailure);
    }

    private void fail(RequestFailure failure) {
        if (current != null) {
            current.fail(failure);
        }
    }

    private void disconnect() {
        Connector.Opened closing = open;
        open = null;
        if (closing != null) {
            var unused = closing.connection().close();
        }
    }

    static Deadline.Grace grace(BooleanSupplier overloaded) {
        return new Deadline.Grace(MAX_LAG, EXTENSION, overloaded);
    }
}
