package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.source.check.Checker;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.time.Alarm;
import io.quorumwatch.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One member of a scraped cluster: its client, what its closes mean, and how many extra looks it may still get. A look that was cut
 * off counts as a close too: the process may have died in the middle of it.
 */
final class WatchedMember implements ScrapeClient.Listener {

    /** Up to this poll interval, a changed probe result waits for the next tick. */
    private static final Duration SHORT_POLL = Duration.ofSeconds(2);

    private static final Duration RETRY_DELAY = Duration.ofMillis(100);

    private final MemberConfig member;
    private final Duration timeout;
    private final ScrapeClient client;
    private final ConnectionHabit habit = new ConnectionHabit();
    private final ExtraLooks extraLooks = new ExtraLooks();
    private final DroppedLinesLogger droppedLines = new DroppedLinesLogger();
    private final AgentClock clock;
    private final ReadingOutlet outlet;
    private final Shared shared;
    private final MemberProber prober;
    private final List<Checker> checkers;
    private final Alarm retry;
    private boolean started;

    /** Taken before the scrape, so that a reading's metrics are never older than its probe. */
    private @Nullable ProbeResult probeAtStart;

    private @Nullable MemberReading latest;

    /** Completed by the next scrape that starts. */
    private @Nullable Promise<Void> requested;

    /** Completed by the scrape that is running. */
    private @Nullable Promise<Void> running;

    /**
     * What the members of one cluster share.
     *
     * @param onClose called when a member closed a connection unexpectedly
     * @param onScrape called when a scrape has started between ticks, so that its deadline is enforced
     */
    record Shared(
            ScrapeClient.Factory clients,
            Connector connector,
            ClusterChecks checks,
            PeerCertificates peers,
            Timers timers,
            Duration pollEvery,
            Consumer<WatchedMember> onClose,
            Runnable onScrape) {}

    WatchedMember(
            MemberConfig member,
            Endpoint target,
            @Nullable Inquiry inquiry,
            Duration timeout,
            Shared shared,
            AgentClock clock,
            ReadingOutlet outlet) {
        this.member = member;
        this.timeout = timeout;
        this.clock = clock;
        this.outlet = outlet;
        this.shared = shared;
        this.client = shared.clients().client(member, target, inquiry, this);
        this.prober = shared.checks().prober(shared.connector(), target, shared.peers(), this::onProbeChanged);
        this.checkers = shared.checks().of(member, news -> {
            if (news) {
                onProbeChanged();
            }
        });
        this.retry = new Alarm(shared.timers(), clock, this::startRequested);
    }

    /** A pod's state may differ, so that an outage of the API server disturbs no connection or check. */
    boolean scrapes(MemberConfig other) {
        return member.isSameMember(other)
                && (member.pod() == null || Endpoint.of(member).equals(Endpoint.of(other)));
    }

    ScrapeClient client() {
        return client;
    }

    /** The look that is due; left out while the last one is still running. */
    void look() {
        if (started || !prober.addsInformation()) {
            start(false);
        } else {
            // The first reading includes a probe: otherwise a cluster with an armed alarm would start out as ready.
            prober.probeSoon().onSuccess(probed -> {
                if (latest == null) {
                    start(false);
                    shared.onScrape().run();
                }
            });
        }
        started = true;
    }

    /** Probes and then scrapes. A member that times out is skipped, because extra scrapes would crowd out those that count as failures. */
    Future<Void> refresh() {
        client.refresh();
        return timesOut() ? Future.succeededFuture() : prober.refresh().compose(probed -> scrapeSoon());
    }

    void stop() {
        client.stop();
        prober.stop();
        checkers.forEach(Checker::stop);
        retry.cancel();
        complete(running);
        complete(requested);
    }

    private boolean timesOut() {
        return latest != null && latest.failure() == ScrapeFailure.TIMEOUT;
    }

    private void onProbeChanged() {
        if (latest != null && shared.pollEvery().compareTo(SHORT_POLL) > 0) {
            var unused = scrapeSoon();
        }
    }

    private Future<Void> scrapeSoon() {
        if (timesOut()) {
            return Future.succeededFuture();
        }
        if (requested == null) {
            requested = Promise.promise();
            retry.setIn(Duration.ZERO);
        }
        return requested.future();
    }

    private void startRequested() {
        lookAgain();
        shared.onScrape().run();
        if (requested != null) {
            retry.setIn(RETRY_DELAY);
        }
    }

    private void start(boolean extra) {
        if (client.timeLeft() == null) {
            running = requested;
            requested = null;
            retry.cancel();
            probeAtStart = prober.latest();
            client.scrape(timeout, extra);
        }
    }

    private static void complete(@Nullable Promise<Void> promise) {
        if (promise != null) {
            promise.tryComplete();
        }
    }

    /** A look out of turn, at most one each second. */
    void lookAgain() {
        if (client.timeLeft() == null && extraLooks.take(clock.nanos())) {
            start(true);
        }
    }

    @Override
    public void scraped(Look scrape, long bytes, Duration took) {
        Look look = scrape.withProbe(probeAtStart)
                .withChecks(checkers.stream()
                        .map(Checker::latest)
                        .filter(Objects::nonNull)
                        .toList());
        droppedLines.onScrape(look, clock.nanos());
        MemberReading reading = outlet.pass(look, bytes, took);
        latest = reading;
        checkers.forEach(checker -> checker.onReading(reading));
        prober.onScrape(look.failure(), reading.restarted());
        complete(running);
        habit.looked(look.failure(), reading.restarted());
        if (look.failure() == ScrapeFailure.CLOSED && !look.extra()) {
            closedUnexpectedly();
        }
    }

    @Override
    public void closedUnexpectedly() {
        if (habit.noteClose()) {
            shared.onClose().accept(this);
        }
    }
}
