package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Alarm;
import io.quorumwatch.internal.time.OwnTimeouts;
import io.quorumwatch.source.check.Checker;
import io.quorumwatch.source.check.HandshakeTurns;
import io.quorumwatch.source.check.Runner;
import io.quorumwatch.source.scrape.probe.ProbeResult;
import io.quorumwatch.source.scrape.reader.Inquiry;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.ScrapeObserver;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scrapes one member over HTTP. {@link #scrape} is the whole job, and the rest decides when it runs: at each tick, after an unexpected close, and on
 * request. Scrapes never overlap. Used from one event loop only.
 */
final class ScrapeLoop implements MemberLoop {

    private static final Logger logger = LoggerFactory.getLogger(ScrapeLoop.class);

    /** Up to this scrape interval, a changed probe or check waits for the next tick. */
    private static final Duration SHORT_INTERVAL = Duration.ofSeconds(2);

    private static final Duration RETRY_DELAY = Duration.ofMillis(100);

    /**
     * What the loops of one cluster share.
     *
     * @param filter applied to each scrape before the reader and the observer see it
     * @param lostByPeers whether a member that responds reports that its link to the given one is down
     */
    record Shared(
            MemberFetcher.Shared fetching,
            ClusterChecks checks,
            PeerCertificates peers,
            UnaryOperator<Look> filter,
            ScrapeObserver observer,
            Consumer<MemberReading> publisher,
            Runner.Settings requests,
            Predicate<String> lostByPeers) {

        OwnTimeouts ownTimeouts() {
            return new OwnTimeouts(requests.clock(), requests.lag());
        }

        /** Whether the scrape counts as not made, so that it is not published. */
        boolean isOwnTimeout(Look scrape, OwnTimeouts timeouts) {
            return timeouts.excuses(
                    scrape.failure() == ScrapeFailure.TIMEOUT,
                    () -> lostByPeers.test(scrape.member().name()));
        }

        /** Reads the scrape, and passes it to the observer and the watchers. */
        MemberReading publish(Look scrape, MemberFetcher.Result fetched) {
            MemberReading reading = read(scrape);
            observer.looked(scrape, fetched.bytes(), fetched.took());
            observer.read(scrape, reading);
            publisher.accept(reading);
            return reading;
        }

        /** A bug in the reader fails only this scrape. Publishing nothing would look like a silent member. */
        private MemberReading read(Look scrape) {
            try {
                return fetching.reader().read(scrape);
            } catch (RuntimeException bug) {
                logger.error("look_reading_faulty", bug);
                return MemberReading.failed(
                        scrape.watched(),
                        scrape.member().name(),
                        scrape.member().role(),
                        scrape.askedAt(),
                        scrape.answeredAt(),
                        Objects.requireNonNullElse(scrape.failure(), ScrapeFailure.INTERNAL),
                        scrape.error(),
                        scrape.extra());
            }
        }
    }

    private final Shared shared;
    private final MemberConfig member;
    private final Runnable onUnexpectedClose;
    private final AgentClock clock;
    private final MemberFetcher fetcher;
    private final MemberProber prober;
    private final List<Checker> checkers;
    private final Alarm requestedStart;
    private final ConnectionHabit habit = new ConnectionHabit();
    private final ExtraLooks extraScrapes = new ExtraLooks();
    private final DroppedLinesLogger droppedLines = new DroppedLinesLogger();

    private final OwnTimeouts ownTimeouts;

    /** The turn of the scrape that waits for a handshake, or makes one. */
    private HandshakeTurns.@Nullable Turn turn;

    private @Nullable MemberReading latest;
    private boolean ticked;
    private boolean scraping;
    private boolean stopped;

    /** Completed by the next scrape that starts. */
    private @Nullable Promise<Void> requested;

    /** {@code onUnexpectedClose} runs when the member closes its connection as a dying process would. */
    ScrapeLoop(Shared shared, MemberConfig member, @Nullable Inquiry inquiry, Runnable onUnexpectedClose) {
        this.shared = shared;
        this.member = member;
        this.onUnexpectedClose = onUnexpectedClose;
        clock = shared.fetching().clock();
        ownTimeouts = shared.ownTimeouts();
        fetcher = new MemberFetcher(shared.fetching(), member, inquiry);
        fetcher.idleCloseHandler(this::onClose);
        prober = shared.checks()
                .prober(shared.fetching().connector(), Endpoint.of(member), shared.peers(), this::onResultChanged);
        checkers = shared.checks().of(member, changed -> {
            if (changed) {
                onResultChanged();
            }
        });
        requestedStart = new Alarm(shared.fetching().timers(), clock, this::startRequested);
    }

    /** A scheduled scrape that needs a handshake first waits for its turn. Its deadline starts after that. */
    private Future<Void> scrapeInTurn(boolean extra) {
        if (extra || !fetcher.needsHandshake()) {
            return scrape(extra);
        }
        scraping = true;
        HandshakeTurns.Turn own = shared.requests().handshakes().take(HandshakeTurns.Purpose.SCRAPE);
        turn = own;
        return own.granted().compose(granted -> scrape(false)).andThen(ended -> own.end());
    }

    /** Lets a scrape that waits for its turn go ahead. */
    private void endTurn() {
        if (turn != null) {
            turn.end();
            turn = null;
        }
    }

    /** Fetches, adds the probe and the checks, reads, and publishes. */
    private Future<Void> scrape(boolean extra) {
        // Taken first, so that a reading's metrics are never older than its probe.
        ProbeResult probe = fetcher.memberClock().review(prober.latest());
        scraping = true;
        ownTimeouts.onStart();
        return fetcher.fetch(extra).andThen(ended -> onFetched()).map(fetched -> {
            if (!stopped && !shared.isOwnTimeout(fetched.scrape(), ownTimeouts)) {
                Look scrape =
                        shared.filter().apply(fetched.scrape().withProbe(probe).withChecks(latestChecks()));
                followUp(fetched.scrape(), shared.publish(scrape, fetched));
            }
            return null;
        });
    }

    private void onFetched() {
        scraping = false;
        ownTimeouts.onEnd();
    }

    private List<ClientCheck> latestChecks() {
        return checkers.stream()
                .map(Checker::latest)
                .filter(Objects::nonNull)
                .map(fetcher.memberClock()::review)
                .toList();
    }

    /** A failure, recovery or restart brings probes, checks or another scrape forward. */
    private void followUp(Look scrape, MemberReading reading) {
        latest = reading;
        droppedLines.onScrape(scrape, clock.nanos());
        checkers.forEach(checker -> checker.onReading(reading));
        prober.onScrape(scrape.failure(), reading.restarted());
        int peerPort = shared.fetching().reader().peerPort(scrape);
        if (peerPort > 0) {
            shared.peers().mayUseTls(Objects.requireNonNull(member.metrics()), peerPort, clock.wall());
        }
        habit.looked(scrape.failure(), reading.restarted());
        if (scrape.failure() == ScrapeFailure.CLOSED && !scrape.extra()) {
            onClose();
        }
    }

    /** Starts the scheduled scrape, unless one is still running. */
    @Override
    public void tick() {
        if (ticked || !prober.addsInformation()) {
            start(false);
        } else {
            // The first reading includes a probe: otherwise a cluster with an armed alarm would start out as ready.
            var unused = prober.probeFirst().onSuccess(probed -> {
                if (latest == null) {
                    start(false);
                }
            });
        }
        ticked = true;
    }

    /** Starts a scrape outside the schedule, at most once a second. */
    @Override
    public void scrapeExtra() {
        if (!scraping && extraScrapes.take(clock.nanos())) {
            start(true);
        }
    }

    /** Probes and then scrapes. A member that times out is skipped, because extra scrapes would crowd out those that count as failures. */
    @Override
    public Future<Void> refresh(boolean urgent) {
        fetcher.refresh(urgent);
        if (urgent) {
            endTurn();
        }
        return timesOut() ? Future.succeededFuture() : prober.refresh(urgent).compose(probed -> request());
    }

    /** A pod's state may differ, so that an outage of the API server disturbs no connection or check. */
    @Override
    public boolean scrapes(MemberConfig other) {
        return member.isSameMember(other)
                && (member.pod() == null || Endpoint.of(member).equals(Endpoint.of(other)));
    }

    /** Closes the connections. Nothing is published after this. */
    @Override
    public void stop() {
        stopped = true;
        fetcher.close();
        endTurn();
        prober.stop();
        checkers.forEach(Checker::stop);
        requestedStart.cancel();
        if (requested != null) {
            requested.tryComplete();
        }
    }

    private void start(boolean extra) {
        if (scraping || stopped) {
            return;
        }
        Promise<Void> waiting = requested;
        requested = null;
        requestedStart.cancel();
        var unused = scrapeInTurn(extra).onComplete(ended -> {
            if (ended.failed()) {
                logger.error("poll_attempt_failed", ended.cause());
            }
            if (waiting != null) {
                waiting.complete();
            }
        });
    }

    /** Completes when a scrape that starts after this call has ended. */
    private Future<Void> request() {
        if (stopped || timesOut()) {
            return Future.succeededFuture();
        }
        if (requested == null) {
            requested = Promise.promise();
            requestedStart.setIn(Duration.ZERO);
        }
        return requested.future();
    }

    private void startRequested() {
        scrapeExtra();
        if (requested != null) {
            requestedStart.setIn(RETRY_DELAY);
        }
    }

    private void onResultChanged() {
        if (latest != null && shared.fetching().cluster().pollEvery().compareTo(SHORT_INTERVAL) > 0) {
            var unused = request();
        }
    }

    private void onClose() {
        if (habit.noteClose()) {
            scrapeExtra();
            onUnexpectedClose.run();
        }
    }

    @Override
    public @Nullable MemberReading latest() {
        return latest;
    }

    private boolean timesOut() {
        return latest != null && latest.failure() == ScrapeFailure.TIMEOUT;
    }
}
