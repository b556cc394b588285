package io.quorumwatch.source.scrape;

import io.netty.buffer.Unpooled;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.client.ErrorBody;
import io.quorumwatch.client.Failure;
import io.quorumwatch.config.Urls;
import io.quorumwatch.source.check.HttpSession;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.exposition.PageResult;
import io.quorumwatch.time.AgentClock;
import io.vertx.core.AsyncResult;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.MultiMap;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Looks at one member over its one kept-alive connection, one look at a time. Every look ends exactly once, by its deadline at the
 * latest; after a failure the connection is closed, because what is still in it belongs to nobody. Used from one event loop only.
 */
final class MemberClient {

    /** What the client tells its cluster. */
    interface Listener {

        /** A look has ended; the client is free for the next one. */
        void ended(LookProgress look, @Nullable RequestFailure error, Page page);

        /** The member closed an idle connection without having said so. */
        void closedUnexpectedly();
    }

    private final Endpoint target;
    private final @Nullable Inquiry inquiry;
    private final Connector connector;
    private final IntakePool intakes;
    private final AgentClock clock;
    private final Listener listener;

    private Connector.@Nullable Opened open;
    private boolean connecting;

    /** What the last attempt to connect came to; {@link RequestFailure#CONNECT_TIMEOUT} unless it is known that there is no way. */
    private RequestFailure noConnection = RequestFailure.CONNECT_TIMEOUT;

    private boolean stopped;
    private boolean everAnswered;
    private MultiMap sent = MultiMap.caseInsensitiveMultiMap();
    private @Nullable LookProgress look;

    MemberClient(
            Endpoint target,
            @Nullable Inquiry inquiry,
            Connector connector,
            IntakePool intakes,
            AgentClock clock,
            Listener listener) {
        this.target = target;
        this.inquiry = inquiry;
        this.connector = connector;
        this.intakes = intakes;
        this.clock = clock;
        this.listener = listener;
    }

    /** Begins a look, unless one is still running. */
    void look(Duration timeout, boolean extra) {
        if (look != null || stopped) {
            return;
        }
        LookProgress begun = new LookProgress(clock.wall(), clock.nanos(), timeout, extra, inquiry);
        look = begun;
        if (inquiry != null && begun.question() == null) {
            end(begun, RequestFailure.of(ScrapeFailure.INTERNAL), Page.EMPTY);
        } else {
            ask(begun);
        }
    }

    private void ask(LookProgress asking) {
        Connector.Opened kept = open;
        if (kept == null) {
            connect();
        } else {
            asking.onKeptConnection();
            ask(kept, asking);
        }
    }

    /** The time that the running look has left, zero or less when its deadline has passed; null when none is running. */
    @Nullable
    Duration timeLeft() {
        return look == null ? null : look.timeLeft(clock.nanos());
    }

    /** Gives the running look up, unless the event loop was too late to be sure that no answer has come. */
    void expire() {
        if (look != null && !look.extendDeadline(clock.nanos())) {
            // With TLS there may be a connection on which nobody shakes hands.
            boolean silent = !connecting || target.tls();
            end(look, silent ? RequestFailure.of(ScrapeFailure.TIMEOUT) : noConnection, Page.EMPTY);
        }
    }

    /** Closes the connection; nothing is told any more. */
    void stop() {
        stopped = true;
        if (look != null) {
            look.release(intakes, false);
            look = null;
        }
        closeConnection();
    }

    private void connect() {
        if (connecting) {
            // An earlier look ran out of time while connecting. Its attempt serves this one, so that attempts never
            // pile up.
            return;
        }
        connecting = true;
        connector
                .open(target)
                .recover(thrown -> connector
                        .explain(Failure.classify(thrown), target, clock.wall())
                        .compose(Failure::future))
                .onComplete(this::connected);
    }

    private void connected(AsyncResult<Connector.Opened> result) {
        connecting = false;
        LookProgress waiting = look;
        if (result.failed()) {
            RequestFailure found = Failure.classify(result.cause());
            // The system needs three seconds to find out that there is no way, and is asked anew each time.
            RequestFailure error = found.reason() == ScrapeFailure.TIMEOUT ? noConnection : found;
            noConnection = error.reason() == ScrapeFailure.UNREACHABLE ? error : RequestFailure.CONNECT_TIMEOUT;
            if (waiting != null) {
                failed(waiting, error);
            }
            return;
        }
        noConnection = RequestFailure.CONNECT_TIMEOUT;
        Connector.Opened opened = result.result();
        open = opened;
        opened.connection().closeHandler(ignored -> closed(opened));
        if (stopped) {
            closeConnection();
        } else if (waiting != null) {
            ask(opened, waiting);
        }
    }

    private void closed(Connector.Opened gone) {
        if (open == gone) {
            open = null;
            if (look == null) {
                listener.closedUnexpectedly();
            }
        }
    }

    private void ask(Connector.Opened opened, LookProgress asking) {
        int request = asking.nextRequest();
        opened.connection()
                .request(opened.request(asking.question()))
                .compose(made -> send(made, asking.question()))
                .onComplete(result -> {
                    if (result.succeeded()) {
                        // Heard even where nobody wants the body any more: what nobody hears, Vert.x logs as an error.
                        result.result()
                                .exceptionHandler(thrown -> giveUp(asking, request, Failure.whileReading(thrown)));
                    }
                    if (!isWaiting(asking, request)) {
                        return;
                    }
                    if (result.succeeded()) {
                        answered(opened, asking, request, result.result());
                    } else {
                        failed(asking, unanswered(Failure.whileReading(result.cause())));
                    }
                });
    }

    private boolean isWaiting(LookProgress asking, int request) {
        return look == asking && asking.isAbout(request);
    }

    private boolean mayWantTls() {
        return !everAnswered && !target.tls();
    }

    /** Who has never answered, and closes each connection that it takes, may wait for a handshake. */
    private RequestFailure unanswered(RequestFailure error) {
        return error.reason() == ScrapeFailure.CLOSED && mayWantTls()
                ? error.withDetail("closed without a response").suggestingTls()
                : error;
    }

    /** What happens to a request after its answer has begun reaches the look through the answer; unheard, Vert.x logs it as an error. */
    static Future<HttpClientResponse> send(HttpClientRequest request, @Nullable String question) {
        HttpClientRequest heard = request.exceptionHandler(ignored -> {});
        return question == null ? heard.send() : heard.send(question);
    }

    private void answered(Connector.Opened opened, LookProgress asking, int request, HttpClientResponse response) {
        sent = response.request().headers();
        ScrapeFailure refusal = intakes.refusal(response.statusCode());
        if (refusal != null) {
            asking.refused(response.statusCode());
            if (inquiry != null) {
                inquiry.refused(response.statusCode(), response.getHeader("Retry-After"));
            }
            RequestFailure error = RequestFailure.ofStatus(response.statusCode());
            String location = response.getHeader(HttpHeaders.LOCATION);
            if (refusal == ScrapeFailure.REDIRECT && location != null) {
                error = error.withDetail(error.detail() + " to " + Urls.redact(location));
            } else if (error.status() == 400 && mayWantTls()) {
                error = error.suggestingTls();
            }
            if (refusal == ScrapeFailure.BAD_STATUS && inquiry == null) {
                readErrorBody(asking, request, response, error);
            } else {
                failed(asking, error);
            }
            return;
        }
        everAnswered = true;
        asking.answered(response.statusCode(), HttpSession.announcesClose(response));
        PageIntake intake = asking.borrow(intakes);
        ScrapeFailure unreadable = intake.begin(response.getHeader(HttpHeaders.CONTENT_ENCODING));
        if (unreadable != null) {
            failed(asking, RequestFailure.of(unreadable));
            return;
        }
        response.endHandler(ignored -> {
            if (isWaiting(asking, request)) {
                complete(asking, intake);
            }
        });
        response.handler(chunk -> {
            ScrapeFailure failure =
                    isWaiting(asking, request) ? intake.take(Unpooled.wrappedBuffer(chunk.getBytes())) : null;
            if (failure != null) {
                failed(asking, RequestFailure.of(failure));
            }
        });
        tap(opened.bodies(), asking, request, intake);
    }

    private void readErrorBody(LookProgress asking, int request, HttpClientResponse response, RequestFailure error) {
        asking.refusal = error;
        Buffer body = Buffer.buffer();
        response.handler(chunk -> {
            if (body.length() + chunk.length() > ErrorBody.MAX_BYTES) {
                giveUp(asking, request, error);
            } else {
                body.appendBuffer(chunk);
            }
        });
        response.endHandler(ignored -> {
            if (isWaiting(asking, request)) {
                asking.errorBody = ByteBuffer.wrap(body.getBytes());
                failed(asking, error);
            }
        });
    }

    /** The server's explanation in the latest response, which had an error status. */
    @Nullable
    String explanation(LookProgress ended) {
        ByteBuffer body = ended.errorBody == null ? ended.body() : ended.errorBody;
        return body == null ? null : ErrorBody.explanation(body, text -> target.scrub(text, sent));
    }

    /** Has the page read where it lies, if that is possible; else it comes through the response's handler. */
    private void tap(BodyTap bodies, LookProgress asking, int request, PageIntake intake) {
        Context context = Vertx.currentContext();
        bodies.open(piece -> {
            ScrapeFailure failure = isWaiting(asking, request) ? intake.take(piece) : null;
            if (failure != null) {
                context.runOnContext(ignored -> giveUp(asking, request, RequestFailure.of(failure)));
            }
        });
    }

    private void giveUp(LookProgress asking, int request, RequestFailure error) {
        if (isWaiting(asking, request)) {
            failed(asking, error);
        }
    }

    private void complete(LookProgress asking, PageIntake intake) {
        PageResult result = intake.finish();
        ScrapeFailure failure = result.failure();
        RequestFailure error = failure == null ? null : intake.error(failure);
        if (error != null) {
            end(asking, error, result.page());
            return;
        }
        if (asking.announcedClose()) {
            // The member closes now, as it said: not to be taken for news.
            open = null;
        }
        end(asking, null, result.page());
    }

    /**
     * A kept-alive connection may be closed by the member, or its credentials may run out, just as a look goes out on it. That is no
     * failure of the member; the look tries once more on a new connection.
     */
    private void failed(LookProgress failing, RequestFailure error) {
        if (failing.refusal == null && failing.takeRetry(error.reason())) {
            // What is still to come of this request is nobody's.
            int unused = failing.nextRequest();
            closeConnection();
            connect();
        } else {
            end(failing, error, Page.EMPTY);
        }
    }

    private void end(LookProgress ending, @Nullable RequestFailure error, Page page) {
        look = null;
        ending.release(intakes, error == null);
        if (error == null) {
            listener.ended(ending, null, page);
            return;
        }
        closeConnection();
        boolean isAnothers = ending.isAnswered() && PageFormat.isAnothers(ending.status(), error.reason());
        RequestFailure told = isAnothers
                ? RequestFailure.ofStatus(ending.status())
                : Objects.requireNonNullElse(ending.refusal, error);
        listener.ended(ending, told, page);
    }

    private void closeConnection() {
        Connector.Opened closing = open;
        open = null;
        if (closing != null) {
            closing.connection().close();
        }
    }
}
