package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.LimitText;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Deadline;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.json.JsonRequest;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.source.scrape.reader.Look;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.eventbus.ReplyFailure;
import io.vertx.core.json.Json;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Requests one member's JSON over the event bus, within the deadline and the size limit of an HTTP request. No failure here shows that the
 * member has stopped or hangs, because its consumer can be missing or slow while it runs.
 */
final class EventBusFetcher {

    private static final int OK = 200;
    private static final RequestFailure NO_CONSUMER =
            RequestFailure.of(RequestFailure.Kind.UNREACHABLE, "no consumer at its event bus address");
    private static final RequestFailure NO_REPLY = RequestFailure.TIMEOUT
            .withKind(RequestFailure.Kind.UNREACHABLE)
            .withDetail("no reply on the event bus in time");

    private final EventBus bus;
    private final MemberFetcher.Shared shared;
    private final MemberConfig member;
    private final String address;

    EventBusFetcher(EventBus bus, MemberFetcher.Shared shared, MemberConfig member, String address) {
        this.bus = bus;
        this.shared = shared;
        this.member = member;
        this.address = address;
    }

    /** A failed request gives a failed scrape, not a failed future. */
    Future<MemberFetcher.Result> fetch(boolean extra) {
        AgentClock clock = shared.clock();
        Instant startedAt = clock.wall();
        long startedNanos = clock.nanos();
        return request().map(reply -> {
            RequestFailure failure = reply.failure();
            String cluster = shared.cluster().name();
            Look scrape = failure != null
                    ? Look.failed(cluster, member, startedAt, clock.wall(), failure, extra)
                    : new Look(cluster, member, startedAt, clock.wall(), null, Page.EMPTY, extra)
                            .withResponses(parse(reply));
            return new MemberFetcher.Result(scrape, reply.bytes(), Duration.ofNanos(clock.nanos() - startedNanos));
        });
    }

    private Map<String, JsonResponse> parse(Fetched reply) {
        String request = shared.reader().requests().requests().get(0).name();
        return Map.of(request, JsonResponse.of(OK, Objects.requireNonNull(reply.body())));
    }

    private Future<Fetched> request() {
        Promise<Fetched> result = Promise.promise();
        Duration timeout = shared.cluster().scrapeTimeout();
        Deadline.Grace grace = MemberConnection.grace(shared.overloaded());
        Deadline deadline =
                new Deadline(shared.timers(), shared.clock(), grace, () -> result.tryComplete(failed(NO_REPLY)));
        deadline.setIn(timeout);
        send(result, timeout.plus(grace.extension().multipliedBy(Deadline.MAX_EXTENSIONS + 1)));
        return result.future().andThen(ended -> deadline.cancel());
    }

    /**
     * Only the deadline ends a request, because the bus's own timeout cannot allow for a pause of the JVM. If that timeout comes first, it
     * has discarded the reply handler, so the request is sent again.
     */
    private void send(Promise<Fetched> result, Duration busTimeout) {
        var unused = bus.request(address, new JsonObject(), new DeliveryOptions().setSendTimeout(busTimeout.toMillis()))
                .map(reply -> accept(reply.body()))
                .onComplete(result::tryComplete, error -> {
                    if (!(error instanceof ReplyException reply && reply.failureType() == ReplyFailure.TIMEOUT)) {
                        result.tryComplete(failed(classify(error)));
                    } else if (!result.future().isComplete()) {
                        send(result, busTimeout);
                    }
                });
    }

    private static Fetched accept(@Nullable Object body) {
        Buffer json;
        if (body instanceof JsonObject || body instanceof JsonArray) {
            json = Json.encodeToBuffer(body);
        } else if (body instanceof String text) {
            json = Buffer.buffer(text);
        } else if (body instanceof Buffer buffer) {
            json = buffer;
        } else {
            return failed(RequestFailure.of(
                    RequestFailure.Kind.BAD_RESPONSE, "the reply is no JsonObject, String or Buffer"));
        }
        if (json.length() > JsonRequest.MAX_BODY_BYTES) {
            return failed(RequestFailure.of(ScrapeFailure.TOO_LARGE)
                    .withDetail("the reply is larger than " + LimitText.bytes(JsonRequest.MAX_BODY_BYTES)));
        }
        return new Fetched(OK, Page.EMPTY, ByteBuffer.wrap(json.getBytes()), json.length(), null);
    }

    /** A consumer's own message may contain anything, so only its code is quoted. */
    private static RequestFailure classify(Throwable error) {
        if (!(error instanceof ReplyException reply)) {
            return RequestFailure.of(RequestFailure.Kind.BAD_RESPONSE, "the reply cannot be encoded as JSON");
        }
        return switch (reply.failureType()) {
            case NO_HANDLERS -> NO_CONSUMER;
            case TIMEOUT -> NO_REPLY;
            case RECIPIENT_FAILURE ->
                RequestFailure.of(
                        RequestFailure.Kind.BAD_RESPONSE,
                        "its adapter failed the request with code " + reply.failureCode());
            case ERROR -> NO_REPLY.withDetail("the event bus could not deliver the request");
        };
    }

    private static Fetched failed(RequestFailure failure) {
        return new Fetched(0, Page.EMPTY, null, 0, failure);
    }
}
