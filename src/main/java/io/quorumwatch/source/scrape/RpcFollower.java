package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Urls;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.source.rpc.AnswerParser;
import io.quorumwatch.source.rpc.CheckpointExchange;
import io.quorumwatch.source.rpc.Checkpointer;
import io.quorumwatch.source.rpc.Lane;
import io.quorumwatch.source.rpc.RpcSession;
import io.quorumwatch.source.scrape.reader.Inquiry;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.source.scrape.reader.PageFormat;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the JSON-RPC requests of one cluster that do not fit into a scrape. Each member has one connection per {@link Lane}, and each request
 * has its own timeout. Runs on the event loop of the cluster's scraper.
 */
final class RpcFollower {

    private static final Logger logger = LoggerFactory.getLogger(RpcFollower.class);
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(10);

    /** As long as op-geth allows itself for a response. */
    private static final Duration MIN_BACKFILL_TIMEOUT = Duration.ofSeconds(30);

    /** A block of 500 million gas holds 1.3 million logs, or 550 MB of JSON. The parser bounds the memory. */
    private static final int MAX_RESPONSE_BYTES = 1 << 30;

    private final RpcSession session;
    private final RpcCoordinator coordinator;
    private final @Nullable Checkpointer checkpointer;
    private final Duration scrapeTimeout;
    private final Connector connector;
    private final Set<String> fields;
    private final ScrapeSettings settings;
    private final Timers timers;
    private final AgentClock clock;
    private final Alarm dispatch;
    private final List<LaneClient> lanes = new ArrayList<>();
    private boolean dispatchPending;
    private final String name;

    private RpcFollower(
            Vertx vertx,
            RpcSession session,
            ClusterConfig cluster,
            LookReader reader,
            @Nullable StateDirectory state,
            ScrapeSettings settings,
            AgentClock clock) {
        this.session = session;
        name = cluster.name();
        this.clock = clock;
        coordinator = new RpcCoordinator(session, settings.keptBytes() > 0, clock);
        Path file = session.checkpointFile();
        checkpointer = file == null || state == null ? null : new Checkpointer(vertx, session, state, file, clock);
        scrapeTimeout = cluster.scrapeTimeout();
        connector = new Connector(vertx, timeout(Lane.HEAD), settings, cluster);
        fields = reader.wantedFamilies();
        this.settings = new ScrapeSettings(MAX_RESPONSE_BYTES, settings.limits(), settings.userAgent(), 0);
        timers = Timers.of(vertx);
        dispatch = new Alarm(timers, clock, this::dispatch);
    }

    private Duration timeout(Lane lane) {
        return Collections.max(List.of(lane == Lane.HEAD ? MIN_TIMEOUT : MIN_BACKFILL_TIMEOUT, scrapeTimeout));
    }

    /** Returns null if the cluster's profile needs only scrapes. */
    static @Nullable RpcFollower of(
            Vertx vertx,
            ClusterConfig cluster,
            LookReader reader,
            @Nullable StateDirectory state,
            ScrapeSettings settings,
            AgentClock clock) {
        RpcSession session = reader.rpcSession();
        return session == null ? null : new RpcFollower(vertx, session, cluster, reader, state, settings, clock);
    }

    /** Restores the checkpoint of another agent, or else the local one. Scraping must wait for it. */
    Future<Void> start(Context context, CheckpointExchange exchange) {
        session.begin(clock.wall());
        return exchange.restore(name, context, session)
                .compose(this::startCheckpointer)
                .andThen(started -> {
                    if (started.succeeded()) {
                        exchange.register(name, context, session);
                    }
                });
    }

    private Future<Void> startCheckpointer(boolean restored) {
        if (checkpointer == null) {
            return Future.succeededFuture();
        }
        if (restored) {
            checkpointer.startRestored();
            return Future.succeededFuture();
        }
        return checkpointer.start();
    }

    Future<?> stop(CheckpointExchange exchange) {
        exchange.unregister(name);
        retain(List.of());
        dispatch.cancel();
        return checkpointer == null ? connector.close() : Future.join(connector.close(), checkpointer.stop());
    }

    /** Opens a member's lanes, and returns the inquiry that its scrapes must use. */
    Inquiry add(MemberConfig member, Endpoint target, Inquiry scrape) {
        for (Lane lane : Lane.values()) {
            lanes.add(new LaneClient(member, target, lane));
        }
        return coordinator.limit(member.name(), scrape);
    }

    /** Closes the lanes of all other members. */
    void retain(List<MemberConfig> members) {
        List<LaneClient> leaving =
                lanes.stream().filter(lane -> !members.contains(lane.member)).toList();
        leaving.forEach(LaneClient::stop);
        lanes.removeAll(leaving);
    }

    /** See {@link RpcCoordinator#scraped}. */
    Look scraped(Look look) {
        dispatchSoon();
        return coordinator.scraped(look);
    }

    /** A response from one node can create work for any other. Deferring coalesces bursts, and lets the reader see a scrape first. */
    private void dispatchSoon() {
        if (!dispatchPending) {
            dispatchPending = true;
            dispatch.setIn(Duration.ZERO);
        }
    }

    private void dispatch() {
        dispatchPending = false;
        lanes.forEach(LaneClient::send);
    }

    private final class LaneClient {

        private final MemberConfig member;
        private final Lane lane;
        private final MemberConnection connection;
        private final Alarm pause = new Alarm(timers, clock, RpcFollower.this::dispatchSoon);
        private UnaryOperator<Map<String, String>> filter = result -> result;
        private final IntakePool intakes = new IntakePool(
                PageFormat.ANSWERS, () -> new AnswerParser(fields, result -> filter.apply(result)), settings);
        private @Nullable String body;
        private boolean stopped;

        LaneClient(MemberConfig member, Endpoint target, Lane lane) {
            this.member = member;
            this.lane = lane;
            connection = new MemberConnection(
                    target,
                    coordinator.limit(member.name(), unused -> body),
                    connector,
                    intakes,
                    timers,
                    clock,
                    () -> false);
        }

        void send() {
            String next = coordinator.next(member.name(), lane);
            if (next != null) {
                body = next;
                filter = session.resultFilter();
                var unused = connection.fetch(timeout(lane), false).onSuccess(this::deliver);
            }
        }

        private void deliver(Fetched fetched) {
            if (stopped) {
                return;
            }
            RequestFailure error = fetched.failure();
            try {
                if (error == null) {
                    coordinator.completed(member, lane, fetched.page());
                } else {
                    coordinator.failed(
                            member.name(),
                            lane,
                            Urls.scrub(error.reason().text(error.detail()), Objects.requireNonNull(member.metrics())));
                }
            } catch (RuntimeException fault) {
                logger.error("rpc_response_failed", fault);
            }
            Duration delay = coordinator.delay(member.name(), lane);
            if (!delay.isZero()) {
                pause.setIn(delay);
            }
            dispatchSoon();
        }

        void stop() {
            stopped = true;
            pause.cancel();
            connection.close();
            intakes.close();
            coordinator.remove(member.name());
        }
    }
}
