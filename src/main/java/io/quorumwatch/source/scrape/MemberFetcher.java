package io.quorumwatch.source.scrape;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.RequestFailure.Kind;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.source.check.Runner;
import io.quorumwatch.source.scrape.json.JsonListFilter;
import io.quorumwatch.source.scrape.json.JsonRequest;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.source.scrape.reader.Inquiry;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.source.scrape.reader.PageFormat;
import io.quorumwatch.source.scrape.reader.RequestPlan;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Fetches one member's metrics and the profile's JSON responses, concurrently and each on its own connection, and joins them into one
 * scrape. Used from one event loop only, for one scrape at a time.
 */
final class MemberFetcher {

    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0).asReadOnlyBuffer();

    /** For a background request that got no response. Client checks may be waiting for a port that only it can supply. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    /** How long after it was sent an urgent refresh waits for a request with a {@link ChangeLimit}. */
    private static final Duration REFRESH_WAIT = Duration.ofSeconds(1);

    private static final int TOO_MANY_REQUESTS = 429;
    private static final int SERVER_ERROR = 500;

    /** A scrape, and what it cost. */
    record Result(Look scrape, long bytes, Duration took) {}

    /** What the fetchers of one cluster share. */
    record Shared(
            ClusterConfig cluster,
            LookReader reader,
            Connector connector,
            IntakePool metrics,
            IntakePool json,
            Map<JsonRequest.Keep, IntakePool> filtered,
            Timers timers,
            AgentClock clock,
            BooleanSupplier overloaded) {

        /** The caller keeps the ownership of {@code metrics}, which may serve several clusters. */
        static Shared create(
                Vertx vertx,
                ClusterConfig cluster,
                LookReader reader,
                IntakePool metrics,
                ScrapeSettings settings,
                Runner.Settings requests) {
            int limit = JsonRequest.MAX_BODY_BYTES;
            IntakePool json = new IntakePool(
                    PageFormat.NONE,
                    Set.of(),
                    new ScrapeSettings(limit, settings.limits(), settings.userAgent(), limit));
            ScrapeSettings large =
                    new ScrapeSettings(JsonRequest.MAX_FILTERED_BYTES, settings.limits(), settings.userAgent(), 0);
            Map<JsonRequest.Keep, IntakePool> filtered = new HashMap<>();
            for (JsonRequest request : reader.requests().requests()) {
                JsonRequest.Keep keep = request.keep();
                if (keep != null) {
                    filtered.put(keep, new IntakePool(PageFormat.NONE, () -> new JsonListFilter(keep), large));
                }
            }
            Connector connector = new Connector(vertx, cluster.scrapeTimeout(), settings, cluster);
            return new Shared(
                    cluster,
                    reader,
                    connector,
                    metrics,
                    json,
                    filtered,
                    requests.timers(),
                    requests.clock(),
                    requests.overloaded());
        }

        Future<Void> close() {
            json.close();
            filtered.values().forEach(IntakePool::close);
            return connector.close();
        }
    }

    private final Shared shared;
    private final MemberConfig member;
    private final boolean hasMetrics;
    private final MemberClock memberClock;

    /** The first one decides whether the member is reachable. */
    private final List<Request> requests = new ArrayList<>(1);

    private boolean started;
    private boolean urgentRefresh;

    MemberFetcher(Shared shared, MemberConfig member, @Nullable Inquiry inquiry) {
        this.shared = shared;
        memberClock = new MemberClock(shared.clock());
        this.member = member;
        hasMetrics = shared.reader().format() != PageFormat.NONE;
        Endpoint target = Endpoint.of(member);
        if (hasMetrics) {
            requests.add(new Request(null, target, inquiry, false));
        }
        RequestPlan plan = shared.reader().requests();
        for (JsonRequest json : plan.requests()) {
            if (!json.needsCredentials() || target.access().hasCredentials()) {
                Endpoint to = RequestTargets.of(plan, target, json.path(), json.port(), hasMetrics);
                requests.add(new Request(
                        json, to, json.body() == null ? null : unused -> json.body(), to.port() != target.port()));
            }
        }
    }

    MemberClock memberClock() {
        return memberClock;
    }

    /** See {@link MemberConnection#idleCloseHandler}. */
    void idleCloseHandler(Runnable handler) {
        requests.stream().findFirst().ifPresent(first -> first.connection.idleCloseHandler(handler));
    }

    /** A failed request gives a failed scrape, not a failed future. Only the first scrape and an urgent refresh wait for background requests. */
    Future<Result> fetch(boolean extra) {
        Instant startedAt = shared.clock().wall();
        long startedNanos = shared.clock().nanos();
        List<Future<Reply>> awaited = new ArrayList<>(requests.size());
        for (Request request : requests) {
            if (request.every == null || (!started && !request.followsRise())) {
                awaited.add(request.send(shared.cluster().scrapeTimeout(), extra));
            } else if (request.limit == null && request.isDue(request.every)) {
                request.repeat(request.every, extra);
            }
        }
        started = true;
        boolean urgent = urgentRefresh;
        urgentRefresh = false;
        return Future.all(awaited).compose(all -> {
            List<Reply> replies = all.list();
            long bytes = 0;
            for (Reply reply : replies) {
                bytes += reply.fetched().bytes();
            }
            Look scrape = withDate(join(replies, startedAt, extra), startedNanos);
            Result result =
                    new Result(scrape, bytes, Duration.ofNanos(shared.clock().nanos() - startedNanos));
            if (scrape.failure() != null) {
                return Future.succeededFuture(result);
            }
            requests.forEach(request -> request.followScrape(scrape, urgent));
            return urgent ? withLimitedResponses(result) : Future.succeededFuture(result);
        });
    }

    /** A limited request follows the scrape that shows the change. Restart advice must not rest on the response from before it. */
    private Future<Result> withLimitedResponses(Result result) {
        return Future.all(requests.stream().map(Request::awaitIfLimited).toList())
                .map(ended -> new Result(result.scrape().withResponses(responses()), result.bytes(), result.took()));
    }

    boolean needsHandshake() {
        return !requests.isEmpty() && requests.get(0).connection.needsHandshake();
    }

    /**
     * Makes the next scrape repeat the background requests, as far as their limits permit.
     *
     * @param urgent whether a caller waits. Only then may an old change be used, because other refreshes reach all agents at once
     */
    void refresh(boolean urgent) {
        urgentRefresh |= urgent;
        requests.forEach(request -> request.outdated = !request.followsRise());
    }

    void close() {
        requests.forEach(request -> request.connection.close());
    }

    private Look withDate(Look scrape, long startedNanos) {
        return shared.reader().readsDate() && scrape.failure() == null
                ? scrape.withDate(memberClock.dateSince(startedNanos))
                : scrape;
    }

    private Look join(List<Reply> replies, Instant startedAt, boolean extra) {
        String cluster = shared.cluster().name();
        Instant now = shared.clock().wall();
        for (Reply reply : replies) {
            Request request = reply.request();
            RequestFailure failure = reply.fetched().failure();
            if (failure == null || request.every != null) {
                continue;
            }
            // The next process must not be read through the responses of this one. A denial or a rate limit is no sign
            // of a restart.
            boolean denied = failure.reason() == ScrapeFailure.UNAUTHORIZED;
            if (!denied && failure.status() != TOO_MANY_REQUESTS) {
                requests.forEach(Request::dropResponse);
            }
            // Requests that need no credentials may show the reason for a denial.
            return Look.failed(
                            cluster,
                            member,
                            startedAt,
                            now,
                            request.asScrapeFailure(memberClock.review(failure)),
                            extra)
                    .withExplanation(request.connection.explanation(reply.fetched()))
                    .withResponses(denied ? responses() : Map.of());
        }
        Fetched first = replies.get(0).fetched();
        ByteBuffer body = hasMetrics ? first.body() : EMPTY;
        return new Look(cluster, member, startedAt, now, null, null, first.page(), extra, body, null, responses());
    }

    private Map<String, JsonResponse> responses() {
        Map<String, JsonResponse> responses = new HashMap<>();
        for (Request request : requests) {
            if (request.json != null && request.latest != null) {
                responses.put(request.json.name(), request.latest);
            }
        }
        return responses;
    }

    private record Reply(Request request, Fetched fetched) {}

    /** One request of the scrape, with its connection and its latest JSON response. */
    private final class Request {

        /** Null for the metrics. */
        private final @Nullable JsonRequest json;

        /** The interval of a background request, whose failure does not fail the scrape. */
        private final @Nullable Duration every;

        private final @Nullable ChangeLimit limit;
        private final MemberConnection connection;
        private final boolean otherPort;
        private @Nullable JsonResponse latest;
        private Future<Void> background = Future.succeededFuture();
        private boolean unanswered;

        /** Whether it is due before its interval has passed. */
        private boolean outdated;

        /** Whether the member may have received the last attempt and blocked on it. */
        private boolean blocked;

        private long sentNanos;

        Request(@Nullable JsonRequest json, Endpoint target, @Nullable Inquiry inquiry, boolean otherPort) {
            this.json = json;
            this.otherPort = otherPort;
            every = json == null ? null : json.every();
            JsonRequest.OncePerChange rule = json == null ? null : json.oncePerChange();
            limit = rule == null ? null : new ChangeLimit(rule);
            Connector connector =
                    json == null ? shared.connector() : shared.connector().acceptingJson();
            IntakePool intakes =
                    json == null ? shared.metrics() : shared.filtered().getOrDefault(json.keep(), shared.json());
            connection = new MemberConnection(
                    target, inquiry, connector, intakes, shared.timers(), shared.clock(), shared.overloaded());
            connection.dateHandler(memberClock::onResponse);
            if (json != null) {
                connection.reviewWith(fetched -> fetched.reviewedFor(json));
            }
        }

        Future<Reply> send(Duration timeout, boolean extra) {
            outdated = false;
            sentNanos = shared.clock().nanos();
            Instant sentAt = limit == null ? null : shared.clock().wall();
            if (limit != null) {
                limit.onAttempt();
            }
            // An extra scrape retries after a close, which is also how a member gives up on a blocked request.
            return connection.fetch(timeout, extra && limit == null).map(fetched -> {
                if (json != null) {
                    store(fetched, sentAt);
                }
                return new Reply(this, fetched);
            });
        }

        boolean followsRise() {
            return limit != null && limit.followsRise();
        }

        boolean isDue(Duration interval) {
            Duration delay = unanswered ? Collections.min(List.of(interval, RETRY_DELAY)) : interval;
            // Scrapes do not start at exact intervals.
            return outdated || shared.clock().nanos() - sentNanos >= delay.toNanos() * 9 / 10;
        }

        /** A limited request that blocked keeps its failure, so that only a change repeats it. */
        void dropResponse() {
            outdated |= limit != null;
            if (limit == null || !blocked) {
                latest = null;
            }
        }

        /** For a scrape that succeeded. While scrapes fail, limited requests pause and the others keep their schedule. */
        void followScrape(Look scrape, boolean urgent) {
            if (every == null) {
                return;
            }
            boolean permitted = false;
            if (limit != null) {
                long now = shared.clock().nanos();
                limit.observe(scrape.responses(), now);
                permitted =
                        (urgent && !followsRise()) ? limit.hasChanged() : limit.hasChangedRecently(now) && isDue(every);
            }
            if (permitted || (latest == null && !followsRise())) {
                repeat(every, scrape.extra());
            }
        }

        Future<?> awaitIfLimited() {
            Duration remaining = REFRESH_WAIT.minusNanos(shared.clock().nanos() - sentNanos);
            return limit == null || background.isComplete() || remaining.isNegative()
                    ? Future.succeededFuture()
                    : Future.any(background, Alarm.after(shared.timers(), shared.clock(), remaining));
        }

        void repeat(Duration interval, boolean extra) {
            if (background.isComplete()) {
                Duration timeout =
                        Collections.max(List.of(interval, shared.cluster().scrapeTimeout()));
                background = send(timeout, extra).mapEmpty();
            }
        }

        private void store(Fetched fetched, @Nullable Instant sentAt) {
            int status = fetched.status();
            RequestFailure failure = fetched.failure();
            unanswered = status == 0;
            // A proxy turns a timeout or a close into a server error.
            blocked = failure != null
                    && (failure.kind() == Kind.TIMEOUT || failure.kind() == Kind.CLOSED || status >= SERVER_ERROR);
            latest = failure == null
                    ? JsonResponse.of(status, Objects.requireNonNullElse(fetched.body(), EMPTY))
                            .withSentAt(sentAt)
                    : new JsonResponse(
                            status, MissingNode.getInstance(), failure.reason(), connection.explanation(fetched));
        }

        /** If the first request succeeded, another's failure proves neither that the process is gone nor that the host is. */
        RequestFailure asScrapeFailure(RequestFailure failure) {
            if (json == null || this == requests.get(0)) {
                return failure;
            }
            String detail = "request " + json.name() + ": "
                    + Objects.requireNonNullElse(
                            failure.detail(), failure.reason().word());
            return switch (failure.kind()) {
                case REFUSED -> RequestFailure.of(otherPort ? Kind.UNREACHABLE : Kind.REFUSED, detail);
                case CONNECT_TIMEOUT -> RequestFailure.of(Kind.TIMEOUT, detail);
                default -> failure.withDetail(detail);
            };
        }
    }
}
