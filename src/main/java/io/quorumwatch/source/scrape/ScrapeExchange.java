package io.quorumwatch.source.scrape;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.client.BoundedBody;
import io.quorumwatch.client.ErrorBody;
import io.quorumwatch.client.Failure;
import io.quorumwatch.config.Urls;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.exposition.PageResult;
import io.quorumwatch.source.scrape.reader.PageFormat;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpHeaders;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One request and its response, which is parsed as it arrives. The first outcome completes {@link #result}, and whatever the connection
 * delivers after that is ignored. Used from one event loop only.
 */
final class ScrapeExchange {

    private final IntakePool intakes;
    private final @Nullable String requestBody;
    private final Promise<Fetched> result = Promise.promise();
    private @Nullable HttpClientResponse response;

    /** Borrowed while the body arrives. */
    private @Nullable PageIntake intake;

    /** An error status is the outcome, whatever happens to its body. */
    private @Nullable RequestFailure rejection;

    /** A request with a body is a {@code POST}. */
    ScrapeExchange(IntakePool intakes, @Nullable String requestBody) {
        this.intakes = intakes;
        this.requestBody = requestBody;
    }

    /** Never fails. */
    Future<Fetched> result() {
        return result.future();
    }

    /** Null until the response begins. */
    @Nullable
    HttpClientResponse response() {
        return response;
    }

    void send(Connector.Opened opened) {
        var unused = opened.connection()
                .request(opened.request(requestBody))
                .compose(request -> {
                    // Errors also fail the response. Without a handler, Vert.x would log them.
                    request.exceptionHandler(ignored -> {});
                    return requestBody == null ? request.send() : request.send(requestBody);
                })
                .onComplete(head -> onResponse(head, opened.bodies()), this::onError);
    }

    void fail(RequestFailure failure) {
        complete(Page.EMPTY, null, Objects.requireNonNullElse(rejection, failure));
    }

    private void onError(Throwable thrown) {
        fail(Failure.whileReading(thrown));
    }

    private void onResponse(HttpClientResponse head, BodyTap tap) {
        head.exceptionHandler(this::onError);
        if (result().isComplete()) {
            return;
        }
        response = head;
        if (intakes.refusal(status()) == null) {
            parseBody(head, tap);
            return;
        }
        RequestFailure failure = RequestFailure.ofStatus(status());
        String location = head.getHeader(HttpHeaders.LOCATION);
        if (failure.reason() == ScrapeFailure.REDIRECT && location != null) {
            fail(failure.withDetail(failure.detail() + " to " + Urls.redact(location)));
        } else if (failure.reason() == ScrapeFailure.BAD_STATUS && requestBody == null) {
            readErrorBody(head, failure);
        } else {
            // The body of a 401 or 403 may repeat a credential in a form that we would miss.
            fail(failure);
        }
    }

    private void readErrorBody(HttpClientResponse head, RequestFailure failure) {
        rejection = failure;
        BoundedBody.read(head, ErrorBody.MAX_BYTES)
                .onSuccess(body -> complete(
                        Page.EMPTY,
                        body.truncated() ? null : ByteBuffer.wrap(body.bytes().getBytes()),
                        failure))
                .onFailure(this::onError);
    }

    private void parseBody(HttpClientResponse head, BodyTap tap) {
        intake = intakes.borrow();
        ScrapeFailure unsupported = intake.begin(head.getHeader(HttpHeaders.CONTENT_ENCODING));
        if (unsupported != null) {
            fail(RequestFailure.of(unsupported));
            return;
        }
        // The tap lends Netty's buffers. Where it cannot, Vert.x passes copies to the handler.
        Context context = Vertx.currentContext();
        tap.open(chunk -> parse(chunk, context));
        head.handler(chunk -> parse(Unpooled.wrappedBuffer(chunk.getBytes()), context));
        head.endHandler(end -> finishParsing());
    }

    private void parse(ByteBuf chunk, Context context) {
        if (intake != null && intake.take(chunk) != null) {
            // The tap calls this outside of any context.
            context.runOnContext(ignored -> finishParsing());
        }
    }

    private void finishParsing() {
        if (intake == null) {
            return;
        }
        PageResult parsed = intake.finish();
        if (parsed.failure() == null) {
            complete(parsed.page(), intake.takeCopy(), null);
        } else if (PageFormat.isAnothers(status(), parsed.failure())) {
            fail(RequestFailure.ofStatus(status()));
        } else {
            fail(intake.error(parsed.failure()));
        }
    }

    private void complete(Page page, @Nullable ByteBuffer body, @Nullable RequestFailure failure) {
        long bytes = 0;
        if (intake != null) {
            bytes = intake.arrived();
            if (failure != null) {
                // An idle intake must not hold on to half a body.
                var unused = intake.takeCopy();
            }
            intakes.giveBack(intake);
            intake = null;
        }
        result.tryComplete(new Fetched(status(), page, body, bytes, failure));
    }

    private int status() {
        return response == null ? 0 : response.statusCode();
    }
}
