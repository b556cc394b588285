package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.source.check.Checker;
import io.quorumwatch.time.AgentClock;
import io.quorumwatch.time.Alarm;
import io.quorumwatch.time.Timers;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Schedules the probes of one member, one at a time, while its scrapes succeed. Used from one event loop only. */
final class MemberProber {

    /** For a connection test. Each API request may need a consensus round, and gets the timeout of a client instead. */
    private static final Duration MIN_TIMEOUT = Duration.ofSeconds(3);

    /** A failure is checked again this soon, so that a single one does not outlast a condition's pending period. */
    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    private static final Duration MIN_SPACING = Duration.ofSeconds(1);
    /** With this backlog on the agent's event loops, a probe's round trips may time out through no fault of the member. */
    private static final Duration OVERLOADED = Duration.ofMillis(250);

    /** Overload delays a result by at most this many probes. */
    private static final int MAX_SKIPPED = 5;

    private static final int SERVICE_UNAVAILABLE = 503;

    /** What the probers of one cluster share. */
    record Settings(
            Connector connector,
            ProbePlan plan,
            HttpMethod connectionTest,
            Duration interval,
            Duration timeout,
            Timers timers,
            PeerCertificates peers) {

        static Settings of(
                ClusterConfig cluster,
                LookReader reader,
                Connector connector,
                Vertx vertx,
                Supplier<List<MemberConfig>> members) {
            ProbePlan plan = reader.probes();
            // A JSON API may log HEAD as an error. Its response is small, unlike that of a metrics
            // endpoint.
            HttpMethod test = reader.format() == PageFormat.NONE ? HttpMethod.GET : HttpMethod.HEAD;
            Timers timers = Timers.of(vertx);
            Duration timeout = Collections.max(List.of(MIN_TIMEOUT, cluster.scrapeTimeout()));
            Duration interval = cluster.options().probeEvery();
            PeerCertificates peers = new PeerCertificates(
                    url -> PeerHandshake.run(vertx, url, PeerCertificates.TIMEOUT),
                    members,
                    Objects.requireNonNullElse(interval, PeerCertificates.QUIET_INTERVAL));
            return interval == null || plan.requests().isEmpty()
                    ? new Settings(
                            connector,
                            ProbePlan.CONNECTION_ONLY,
                            test,
                            cluster.options().reconnectEvery(),
                            timeout,
                            timers,
                            peers)
                    : new Settings(
                            connector,
                            plan,
                            test,
                            interval,
                            Collections.max(List.of(timeout, Checker.TIMEOUT)),
                            timers,
                            peers);
        }
    }

    private final Settings settings;
    private final Target target;
    private final AgentClock clock;
    private final Runnable onChange;
    private final Supplier<Duration> backlog;
    private final Probe.Session session = new Probe.Session();

    /** The deadline of the running probe, or else the start of the next. */
    private final Alarm timer;

    private @Nullable Probe running;
    private @Nullable Promise<Void> requested;
    private @Nullable ProbeResult latest;
    private long startedNanos;
    private long requestNanos;
    private boolean suspended;
    private boolean stopped;
    private int skipped;
    private boolean refreshRequested;

    /** {@code onChange} runs when probes start or stop failing, and for the first result after an outage. */
    MemberProber(Settings settings, Target target, AgentClock clock, Runnable onChange, Supplier<Duration> backlog) {
        this.backlog = backlog;
        this.settings = settings;
        this.target = target;
        this.clock = clock;
        this.onChange = onChange;
        this.timer = new Alarm(settings.timers(), clock, this::onTimer);
        this.startedNanos = clock.nanos() - MIN_SPACING.toNanos();
        timer.setIn(settings.interval());
    }

    @Nullable
    ProbeResult latest() {
        return latest == null
                ? null
                : new ProbeResult(
                        latest.connection(),
                        latest.responses(),
                        settings.peers().results());
    }

    /** Whether a probe shows more than the first scrape on a new connection does. */
    boolean addsInformation() {
        return target.tls() || !settings.plan().requests().isEmpty();
    }

    /** Completes when a probe that starts after this call has ended. Concurrent callers share it. */
    Future<Void> probeSoon() {
        Promise<Void> promise = requested == null ? Promise.promise() : requested;
        requested = promise;
        scheduleNext();
        return promise.future();
    }

    /** Like {@link #probeSoon}, but the result counts even if the agent is overloaded. */
    Future<Void> refresh() {
        refreshRequested = true;
        settings.peers().expedite(clock.wall());
        return probeSoon();
    }

    /** Suspends periodic probes while scrapes fail: each of those already opens a new connection. */
    void onScrape(@Nullable ScrapeFailure failure, boolean restarted) {
        boolean recovered = failure == null && (suspended || restarted);
        suspended = failure != null;
        if (suspended || recovered) {
            settings.peers().expedite(clock.wall());
        }
        if (restarted || failure == ScrapeFailure.REFUSED) {
            latest = null;
        } else if (suspended && latest != null && latest.connection().failure() != null) {
            latest = null;
        }
        if (recovered && addsInformation()) {
            var unused = probeSoon();
        }
    }

    void stop() {
        stopped = true;
        timer.cancel();
        if (running != null) {
            running.abort();
        }
        if (requested != null) {
            requested.tryComplete();
        }
    }

    private void onTimer() {
        if (running != null) {
            running.abort();
        } else if (requested == null && (suspended || skipsForOverload())) {
            scheduleNext();
        } else {
            start();
        }
    }

    private void start() {
        Promise<Void> waiting = requested;
        requested = null;
        boolean isRefresh = refreshRequested;
        refreshRequested = false;
        boolean startedOverloaded = isOverloaded();
        startedNanos = clock.nanos();
        startDeadline();
        running = new Probe(settings.connector(), target, settings.plan(), session, clock.wall());
        running.onResponse(this::startDeadline);
        var unused = running.run(settings.connectionTest()).onSuccess(result -> {
            running = null;
            // Restart advice fails closed, so it must see the timeout.
            if (isRefresh || !timedOut(result) || !(startedOverloaded || isOverloaded() || deadlineFiredLate())) {
                store(result);
            } else if (latest != null
                    && !failed(latest)
                    && latest.connection()
                            .at()
                            .plus(settings.interval().multipliedBy(2))
                            .isBefore(clock.wall())) {
                // The timeout proves nothing, but an old success must not vouch for the member either.
                latest = null;
            }
            scheduleNext();
            if (waiting != null) {
                waiting.complete();
            }
        });
    }

    private void startDeadline() {
        requestNanos = clock.nanos();
        timer.setIn(settings.timeout());
    }

    private boolean isOverloaded() {
        return backlog.get().compareTo(OVERLOADED) > 0;
    }

    /** After a garbage collection pause, deadlines fire before any backlog has been measured. */
    private boolean deadlineFiredLate() {
        return clock.nanos() - requestNanos
                > settings.timeout().plus(OVERLOADED).toNanos();
    }

    private boolean skipsForOverload() {
        skipped = skipped < MAX_SKIPPED && !failed(latest) && isOverloaded() ? skipped + 1 : 0;
        return skipped > 0;
    }

    private static boolean timedOut(ProbeResult result) {
        return result.connection().failure() == ScrapeFailure.TIMEOUT
                || result.responses().values().stream()
                        .anyMatch(response -> response.failure() == ScrapeFailure.TIMEOUT);
    }

    private void store(ProbeResult result) {
        if (suspended && result.connection().failure() != null) {
            return;
        }
        boolean changed = failed(result) != failed(latest) || (latest == null && addsInformation());
        latest = result;
        ProbePlan.MemberList list = settings.plan().memberList();
        List<URI> peerUrls = list == null || stopped ? null : list.tlsPeerUrls(result);
        if (peerUrls != null) {
            settings.peers().listed(peerUrls, clock.wall());
        }
        if (failed(result) && !stopped) {
            settings.peers().expedite(clock.wall());
        }
        if (changed) {
            onChange.run();
        }
    }

    private void scheduleNext() {
        if (stopped || running != null) {
            return;
        }
        if (requested != null) {
            timer.setIn(MIN_SPACING.minusNanos(clock.nanos() - startedNanos));
        } else {
            timer.setIn(
                    failed(latest) ? Collections.min(List.of(RETRY_DELAY, settings.interval())) : settings.interval());
        }
    }

    private static boolean failed(@Nullable ProbeResult result) {
        return result != null
                && (result.connection().failure() != null
                        || result.responses().values().stream()
                                .anyMatch(response -> response.failure() == ScrapeFailure.TIMEOUT
                                        || response.status() == SERVICE_UNAVAILABLE));
    }
}
