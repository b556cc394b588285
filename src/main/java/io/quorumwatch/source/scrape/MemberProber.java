package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.source.check.Runner;
import io.quorumwatch.time.AgentClock;
import io.vertx.core.Future;
import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Keeps the latest probe of one member, and probes while its scrapes succeed. Used from one event loop only. */
final class MemberProber {

    private static final int SERVICE_UNAVAILABLE = 503;

    /** To ignore more would hide a hung server from an agent that stays overloaded. */
    private static final int MAX_IGNORED_TIMEOUTS = 3;

    private final Duration interval;
    private final PeerCertificates peers;
    private final AgentClock clock;
    private final Runnable onChange;
    private final Probe probe;
    private final Runner runner;
    private final BooleanSupplier overloaded;
    private @Nullable ProbeResult latest;
    private boolean suspended;
    private int ignoredTimeouts;

    /** {@code onChange} runs when probes start or stop failing, and for the first result after an outage. */
    MemberProber(Probe probe, Duration interval, Runner.Settings settings, PeerCertificates peers, Runnable onChange) {
        this.probe = probe;
        this.interval = interval;
        this.peers = peers;
        this.clock = settings.clock();
        this.onChange = onChange;
        overloaded = settings.overloaded();
        runner = new Runner(settings, this::run);
        runner.startIn(interval);
    }

    @Nullable
    ProbeResult latest() {
        return latest == null ? null : new ProbeResult(latest.connection(), latest.responses(), peers.results());
    }

    boolean addsInformation() {
        return probe.addsInformation();
    }

    /** Completes when a probe that starts after this call has ended. Concurrent callers share it. */
    Future<Void> probeSoon() {
        return runner.runSoon();
    }

    /** Like {@link #probeSoon}, and also checks the peer certificates. */
    Future<Void> refresh() {
        // Restart advice must see every failure.
        ignoredTimeouts = MAX_IGNORED_TIMEOUTS;
        peers.expedite(clock.wall());
        return probeSoon();
    }

    /** Suspends periodic probes while scrapes fail: each of those already opens a new connection. */
    void onScrape(@Nullable ScrapeFailure failure, boolean restarted) {
        boolean recovered = failure == null && (suspended || restarted);
        suspended = failure != null;
        if (suspended || recovered) {
            peers.expedite(clock.wall());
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
        runner.stop();
    }

    private Future<Duration> run(Runner.Run run) {
        if (suspended && !run.isRequested()) {
            return Future.succeededFuture(interval);
        }
        boolean startedOverloaded = overloaded.getAsBoolean();
        return probe.run(run).map(result -> {
            // A caller that waits for this probe must not be left with an earlier success.
            boolean mayIgnore = (latest == null || !run.isRequested()) && ignoredTimeouts < MAX_IGNORED_TIMEOUTS;
            if (!mayBeOwnTimeout(result)) {
                ignoredTimeouts = 0;
            } else if (mayIgnore && (startedOverloaded || overloaded.getAsBoolean())) {
                ignoredTimeouts++;
                return Runner.RETRY_DELAY;
            }
            store(result);
            return failed(latest) ? Collections.min(List.of(Runner.RETRY_DELAY, interval)) : interval;
        });
    }

    private void store(ProbeResult result) {
        if (suspended && result.connection().failure() != null) {
            return;
        }
        boolean changed = failed(result) != failed(latest) || (latest == null && addsInformation());
        latest = result;
        ProbePlan.MemberList list = probe.plan().memberList();
        List<URI> peerUrls = list == null ? null : list.tlsPeerUrls(result);
        if (peerUrls != null) {
            peers.listed(peerUrls, clock.wall());
        }
        if (failed(result)) {
            peers.expedite(clock.wall());
        }
        if (changed) {
            onChange.run();
        }
    }

    /** A first connection and every handshake take the agent's own CPU time. A handshake's timeout is also never extended. */
    private boolean mayBeOwnTimeout(ProbeResult result) {
        RequestFailure failure = result.connection().cause();
        return failure != null
                && failure.kind() == RequestFailure.Kind.TIMEOUT
                && (latest == null || failure.reason() == ScrapeFailure.TLS);
    }

    private static boolean failed(@Nullable ProbeResult result) {
        return result != null
                && (result.connection().failure() != null
                        || result.responses().values().stream()
                                .anyMatch(response -> response.failure() == ScrapeFailure.TIMEOUT
                                        || response.status() == SERVICE_UNAVAILABLE));
    }
}
