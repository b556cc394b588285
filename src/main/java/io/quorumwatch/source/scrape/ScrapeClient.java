package io.quorumwatch.source.scrape;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.time.AgentClock;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Scrapes one member: its metrics and the profile's JSON requests, concurrently and each on its own connection. A scrape ends exactly once,
 * when all of its requests have ended. Used from one event loop only.
 */
final class ScrapeClient {

    interface Listener {

        /** A scrape has ended, and the client is free for the next one. */
        void scraped(Look scrape, long bytes, Duration took);

        /** The member closed an idle connection without announcing it. */
        void closedUnexpectedly();
    }

    /** Creates the clients of one cluster. */
    static final class Factory {

        private final String cluster;
        private final boolean hasMetrics;
        private final RequestPlan plan;
        private final AgentClock clock;
        private final Connector connector;
        private final IntakePool intakes;
        private final IntakePool jsonIntakes;

        Factory(
                String cluster,
                LookReader reader,
                Connector connector,
                IntakePool intakes,
                ScrapeSettings settings,
                AgentClock clock) {
            this.cluster = cluster;
            this.clock = clock;
            hasMetrics = reader.format() != PageFormat.NONE;
            plan = reader.requests();
            int limit = JsonRequest.MAX_BODY_BYTES;
            jsonIntakes = new IntakePool(
                    PageFormat.NONE,
                    Set.of(),
                    new ScrapeSettings(limit, settings.limits(), false, settings.userAgent(), limit));
            this.connector = connector;
            this.intakes = intakes;
        }

        ScrapeClient client(MemberConfig member, Endpoint target, @Nullable Inquiry inquiry, Listener listener) {
            return new ScrapeClient(this, member, target, inquiry, listener);
        }

        void close() {
            jsonIntakes.close();
        }
    }

    private static final int FIRST_ERROR_STATUS = 400;
    private static final ByteBuffer NO_METRICS = ByteBuffer.allocate(0).asReadOnlyBuffer();

    private final Factory shared;
    private final MemberConfig member;
    private final Listener listener;

    /** The first one decides whether the member is reachable. */
    private final List<Exchange> exchanges = new ArrayList<>(1);

    private int awaited;
    private long startedNanos;
    private long bytes;

    private ScrapeClient(
            Factory shared, MemberConfig member, Endpoint target, @Nullable Inquiry inquiry, Listener listener) {
        this.shared = shared;
        this.member = member;
        this.listener = listener;
        if (shared.hasMetrics) {
            exchanges.add(new Exchange(null, target, inquiry, false));
        }
        for (JsonRequest request : shared.plan.requests()) {
            if (request.needsCredentials() && !target.access().hasCredentials()) {
                continue;
            }
            Endpoint to = shared.plan.target(target, request.path(), request.port(), shared.hasMetrics);
            Inquiry post = request.body() == null ? null : response -> response == null ? request.body() : null;
            exchanges.add(new Exchange(request, to, post, to.port() != target.port()));
        }
    }

    /** Starts a scrape, unless one is running. The first one also waits for the background requests, so that its reading is complete. */
    void scrape(Duration timeout, boolean extra) {
        if (awaited > 0) {
            return;
        }
        startedNanos = shared.clock.nanos();
        bytes = 0;
        // A request can end before the next one starts, so all are counted first.
        for (Exchange exchange : exchanges) {
            exchange.isAwaited = exchange.every() == null || !exchange.everSent;
            awaited += exchange.isAwaited ? 1 : 0;
        }
        for (Exchange exchange : exchanges) {
            exchange.send(timeout, extra);
        }
    }

    /** The time until the running scrape's next deadline, zero or less if that has passed; null if no scrape is running. */
    @Nullable
    Duration timeLeft() {
        Duration least = null;
        for (Exchange exchange : exchanges) {
            Duration left = exchange.isAwaited ? exchange.client.timeLeft() : null;
            least = left != null && (least == null || left.compareTo(least) < 0) ? left : least;
        }
        return least;
    }

    /** Makes the next scrape repeat the background requests. */
    void refresh() {
        exchanges.forEach(exchange -> exchange.isDue = true);
    }

    /** Ends the requests whose deadline has passed. */
    void expire() {
        exchanges.forEach(Exchange::expire);
    }

    /** Closes the connections. The listener is not called again. */
    void stop() {
        exchanges.forEach(exchange -> exchange.client.stop());
    }

    private void finish() {
        Look result = exchanges.size() == 1 && shared.hasMetrics ? exchanges.get(0).result : combine();
        for (Exchange exchange : exchanges) {
            exchange.result = null;
        }
        listener.scraped(Objects.requireNonNull(result), bytes, Duration.ofNanos(shared.clock.nanos() - startedNanos));
    }

    private Look combine() {
        Look first = Objects.requireNonNull(exchanges.get(0).result);
        Map<String, JsonResponse> responses = new HashMap<>();
        for (Exchange exchange : exchanges) {
            if (exchange.request != null && exchange.response != null) {
                responses.put(exchange.request.name(), exchange.response);
            }
        }
        for (Exchange exchange : exchanges) {
            Look result = exchange.every() == null ? exchange.result : null;
            if (result != null && result.failure() == ScrapeFailure.UNAUTHORIZED) {
                // Requests that need no credentials may show why the member rejects them.
                return exchange.failure(result).withResponses(responses);
            } else if (result != null && result.failure() != null) {
                // The next process must not be read through the responses of this one.
                exchanges.forEach(each -> each.response = null);
                return exchange.failure(result);
            }
        }
        return new Look(
                shared.cluster,
                member,
                first.askedAt(),
                shared.clock.wall(),
                null,
                null,
                first.page(),
                first.extra(),
                shared.hasMetrics ? first.body() : NO_METRICS,
                null,
                responses);
    }

    /** One request of the scrape, and its connection. */
    private final class Exchange implements MemberClient.Listener {

        /** Null for the metrics. */
        private final @Nullable JsonRequest request;

        private final MemberClient client;
        private final boolean otherPort;
        private boolean isAwaited;
        private boolean everSent;
        private boolean isDue;
        private long sentNanos;
        private @Nullable Look result;
        private @Nullable JsonResponse response;

        Exchange(@Nullable JsonRequest request, Endpoint target, @Nullable Inquiry inquiry, boolean otherPort) {

            this.request = request;
            this.otherPort = otherPort;
            client = request == null
                    ? new MemberClient(target, inquiry, shared.connector, shared.intakes, shared.clock, this)
                    : new MemberClient(
                            target, inquiry, shared.connector.acceptingJson(), shared.jsonIntakes, shared.clock, this);
        }

        @Nullable
        Duration every() {
            return request == null ? null : request.every();
        }

        /** A background request is started, and its deadline enforced, by the scrapes. */
        void send(Duration timeout, boolean extra) {
            Duration every = isAwaited ? null : every();
            if (every != null) {
                expire();
                // Scrapes do not start at exact intervals.
                boolean due = isDue || response == null || startedNanos - sentNanos >= every.toNanos() * 9 / 10;
                if (!due || client.timeLeft() != null) {
                    return;
                }
            }
            everSent = true;
            isDue = false;
            sentNanos = startedNanos;
            client.look(every == null || every.compareTo(timeout) < 0 ? timeout : every, extra);
        }

        void expire() {
            Duration left = client.timeLeft();
            if (left != null && left.compareTo(Duration.ZERO) <= 0) {
                client.expire();
            }
        }

        @Override
        public void ended(LookProgress progress, @Nullable RequestFailure error, Page page) {
            RequestFailure problem = error;
            if (problem == null && request != null && !request.statuses().contains(progress.status())) {
                problem = RequestFailure.ofStatus(progress.status());
            }
            Look ended = progress.look(shared.cluster, member, shared.clock.wall(), problem, page);
            // The body of a 401 or 403 is not read: it is the most likely to repeat a credential in a form that we
            // would miss.
            if (ended.failure() == ScrapeFailure.BAD_STATUS && progress.status() >= FIRST_ERROR_STATUS) {
                ended = ended.withExplanation(client.explanation(progress));
            }
            if (request != null) {
                response = problem == null
                        ? JsonResponse.of(progress.status(), Objects.requireNonNullElse(ended.body(), NO_METRICS))
                        : new JsonResponse(
                                progress.status(), MissingNode.getInstance(), problem.reason(), ended.explanation());
            }
            if (isAwaited) {
                isAwaited = false;
                result = ended;
                bytes += progress.arrivedBytes();
                if (--awaited == 0) {
                    finish();
                }
            }
        }

        /** A second port that refuses connections does not prove that the process is gone. */
        Look failure(Look failed) {
            if (request == null || this == exchanges.get(0)) {
                return failed;
            }
            ScrapeFailure failure = Objects.requireNonNull(failed.failure());
            return new Look(
                            shared.cluster,
                            member,
                            failed.askedAt(),
                            shared.clock.wall(),
                            otherPort && failure.provesProcessGone() ? ScrapeFailure.UNREACHABLE : failure,
                            "request " + request.name() + ": "
                                    + Objects.requireNonNullElse(failed.error(), failure.word()),
                            Page.EMPTY,
                            failed.extra(),
                            null)
                    .withExplanation(failed.explanation());
        }

        @Override
        public void closedUnexpectedly() {
            if (this == exchanges.get(0)) {
                listener.closedUnexpectedly();
            }
        }
    }
}
