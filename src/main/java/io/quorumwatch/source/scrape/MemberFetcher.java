package io.quorumwatch.source.scrape;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.RequestFailure.Kind;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.source.check.Runner;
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

    private static final int TOO_MANY_REQUESTS = 429;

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
                Endpoint to = plan.target(target, json.path(), json.port(), hasMetrics);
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

    /** A failed request gives a failed scrape, not a failed future. Only the first scrape waits for background requests. */
    Future<Result> fetch(boolean extra) {
        Instant startedAt = shared.clock().wall();
        long startedNanos = shared.clock().nanos();
        List<Future<Reply>> awaited = new ArrayList<>(requests.size());
        for (Request request : requests) {
            if (request.every == null || !started) {
                awaited.add(request.send(shared.cluster().scrapeTimeout(), extra));
            } else {
                request.repeatIfDue(request.every, extra);
            }
        }
        started = true;
        return Future.all(awaited).map(all -> {
            List<Reply> replies = all.list();
            long bytes = 0;
            for (Reply reply : replies) {
                bytes += reply.fetched().bytes();
            }
            return new Result(
                    withDate(join(replies, startedAt, extra), startedNanos),
                    bytes,
                    Duration.ofNanos(shared.clock().nanos() - startedNanos));
        });
    }

    boolean needsHandshake() {
        return !requests.isEmpty() && requests.get(0).connection.needsHandshake();
    }

    /** Makes the next scrape repeat the background requests. */
    void refresh() {
        requests.forEach(request -> request.refreshRequested = true);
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
                requests.forEach(each -> each.latest = null);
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
        requests.forEach(request -> request.replaceDroppedResponse(extra));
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

        private final MemberConnection connection;
        private final boolean otherPort;
        private @Nullable JsonResponse latest;
        private Future<Void> background = Future.succeededFuture();
        private boolean refreshRequested;
        private boolean unanswered;
        private long sentNanos;

        Request(@Nullable JsonRequest json, Endpoint target, @Nullable Inquiry inquiry, boolean otherPort) {
            this.json = json;
            this.otherPort = otherPort;
            every = json == null ? null : json.every();
            Connector connector =
                    json == null ? shared.connector() : shared.connector().acceptingJson();
            IntakePool intakes =
                    json == null ? shared.metrics() : shared.filtered().getOrDefault(json.keep(), shared.json());
            connection = new MemberConnection(
                    target, inquiry, connector, intakes, shared.timers(), shared.clock(), shared.overloaded());
            connection.dateHandler(memberClock::onResponse);
            if (json != null) {
                connection.reviewWith(json::review);
            }
        }

        Future<Reply> send(Duration timeout, boolean extra) {
            refreshRequested = false;
            sentNanos = shared.clock().nanos();
            return connection.fetch(timeout, extra).map(fetched -> {
                if (json != null) {
                    store(fetched);
                }
                return new Reply(this, fetched);
            });
        }

        void repeatIfDue(Duration interval, boolean extra) {
            Duration delay = unanswered ? Collections.min(List.of(interval, RETRY_DELAY)) : interval;
            // Scrapes do not start at exact intervals.
            boolean elapsed = shared.clock().nanos() - sentNanos >= delay.toNanos() * 9 / 10;
            if (elapsed || refreshRequested) {
                repeat(interval, extra);
            }
        }

        /** For a scrape that succeeded. While scrapes fail, background requests keep their schedule. */
        void replaceDroppedResponse(boolean extra) {
            if (every != null && latest == null) {
                repeat(every, extra);
            }
        }

        private void repeat(Duration interval, boolean extra) {
            if (background.isComplete()) {
                Duration timeout =
                        Collections.max(List.of(interval, shared.cluster().scrapeTimeout()));
                background = send(timeout, extra).mapEmpty();
            }
        }

        private void store(Fetched fetched) {
            int status = fetched.status();
            RequestFailure failure = fetched.failure();
            unanswered = status == 0;
            latest = failure == null
                    ? JsonResponse.of(status, Objects.requireNonNullElse(fetched.body(), EMPTY))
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
