package io.quorumwatch.source.scrape;

import io.quorumwatch.bus.MemberStatus.Connection;
import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.source.check.Runner;
import io.quorumwatch.source.scrape.probe.ProbePlan;
import io.quorumwatch.source.scrape.probe.ProbeResult;
import io.quorumwatch.source.scrape.probe.ProbeResult.PeerIssuer;
import io.vertx.core.Future;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Keeps the latest probe of one member, and probes while its scrapes succeed. Used from one event loop only. */
final class MemberProber {

    private static final int SERVICE_UNAVAILABLE = 503;

    private final Duration interval;
    private final PeerCertificates peers;
    private final ProbeTurns turns;
    private final AgentClock clock;
    private final Runnable onChange;
    private final Probe probe;
    private final Runner runner;
    private @Nullable ProbeResult latest;
    private @Nullable String steadyState;

    /** Another member's whole probe, whose cluster-wide responses stand for the next periodic probe of this one. */
    private @Nullable ProbeResult followed;

    private boolean first;
    private boolean running;
    private Instant startedAt = Instant.MIN;
    private boolean suspended;

    /** {@code onChange} runs when probes start or stop failing, and for the first result after an outage. */
    MemberProber(
            Probe probe,
            Duration interval,
            Runner.Settings settings,
            PeerCertificates peers,
            ProbeTurns turns,
            Runnable onChange) {
        this.probe = probe;
        this.interval = interval;
        this.peers = peers;
        this.turns = turns;
        this.clock = settings.clock();
        this.onChange = onChange;
        runner = new Runner(settings, this::run);
        runner.startIn(interval);
        turns.add(this);
    }

    @Nullable
    ProbeResult latest() {
        if (latest == null) {
            return null;
        }
        Instant expiry = probe.authority().expiry();
        boolean expired = expiry != null && expiry.isBefore(clock.wall());
        PeerIssuer issuer = expired ? peers.issuer(probe.authority()) : PeerIssuer.UNPROVEN;
        return new ProbeResult(latest.connection(), latest.responses(), peers.results(), expiry, issuer);
    }

    boolean addsInformation() {
        return probe.addsInformation();
    }

    /** Completes when a probe that starts after this call has ended. Concurrent callers share it. */
    Future<Void> probeSoon() {
        return runner.runSoon();
    }

    /** Like {@link #probeSoon}, without the consensus requests: the member's first result waits for this probe. */
    Future<Void> probeFirst() {
        first = !runner.isRequested();
        return probeSoon();
    }

    /** Like {@link #probeSoon}, and also checks the peer certificates. */
    Future<Void> refresh(boolean urgent) {
        first = false;
        peers.expedite(clock.wall());
        return urgent ? runner.runUrgently() : runner.runSoon();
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

    /** See {@link ProbePlan.MemberList#steadyState}. It is also null while scrapes fail, and from a failed probe until a whole one passes. */
    @Nullable
    String steadyState() {
        return suspended || latest == null ? null : steadyState;
    }

    /** Whether a probe is running, or is about to follow another member's. */
    boolean isProbing() {
        return running || followed != null;
    }

    /** Probes now, without the cluster-wide requests, unless this member had its probe of that round. */
    void follow(ProbeResult whole) {
        if (!running
                && !startedAt
                        .plus(interval.dividedBy(2))
                        .isAfter(whole.connection().at())) {
            followed = whole;
            runner.startIn(Duration.ZERO);
        }
    }

    void stop() {
        turns.remove(this);
        runner.stop();
    }

    private Future<Duration> run(Runner.Run run) {
        ProbeResult shared = run.isRequested() || steadyState() == null ? null : followed;
        followed = null;
        if (suspended && !run.isRequested()) {
            return Future.succeededFuture(interval);
        }
        List<ProbePlan.Request> omitted = omittedRequests(shared != null);
        first = false;
        running = true;
        startedAt = run.startedAt();
        return probe.run(run, omitted).andThen(ended -> running = false).map(result -> {
            if (run.isOwnTimeout(timedOut(result))) {
                return Runner.RETRY_DELAY;
            }
            if (shared == null) {
                storeWhole(result);
            } else {
                steadyState = failed(result) ? null : steadyState;
                store(withMemberList(result, shared));
            }
            return failed(latest)
                    ? Collections.min(List.of(Runner.RETRY_DELAY, interval))
                    : interval.plus(turns.schedule(this));
        });
    }

    private List<ProbePlan.Request> omittedRequests(boolean follows) {
        ProbePlan.MemberList list = probe.plan().memberList();
        if (list == null || !(first || follows)) {
            return List.of();
        }
        List<ProbePlan.Request> omitted = new ArrayList<>(list.consensusRequests());
        if (follows) {
            omitted.add(list.request());
        }
        return omitted;
    }

    /** The result takes the time of the list, because restart advice decides by that time whether it is fresh. */
    private ProbeResult withMemberList(ProbeResult own, ProbeResult whole) {
        ProbePlan.MemberList list = probe.plan().memberList();
        Connection opened = own.connection();
        if (list == null || opened.failure() != null) {
            return own;
        }
        Map<String, ProbeResult.Response> responses = new HashMap<>(own.responses());
        responses.computeIfAbsent(list.request().name(), whole.responses()::get);
        return new ProbeResult(
                new Connection(
                        whole.connection().at(),
                        null,
                        null,
                        opened.certificateExpiry(),
                        opened.clientCertificateExpiry(),
                        null),
                responses);
    }

    private void storeWhole(ProbeResult result) {
        ProbePlan.MemberList list = probe.plan().memberList();
        List<URI> peerUrls = list == null ? null : list.tlsPeerUrls(result);
        if (peerUrls != null) {
            peers.listed(peerUrls, clock.wall());
        }
        steadyState = list == null || failed(result) ? null : list.steadyState(result);
        store(result);
        turns.onWholeProbe(this, result);
    }

    private void store(ProbeResult result) {
        if (suspended && result.connection().failure() != null) {
            return;
        }
        boolean changed = failed(result) != failed(latest) || (latest == null && addsInformation());
        latest = result;
        if (failed(result)) {
            peers.expedite(clock.wall());
        }
        if (changed) {
            onChange.run();
        }
    }

    private static boolean timedOut(ProbeResult result) {
        RequestFailure failure = result.connection().cause();
        return (failure != null && failure.kind() == RequestFailure.Kind.TIMEOUT)
                || result.responses().values().stream()
                        .anyMatch(response -> response.failure() == ScrapeFailure.TIMEOUT);
    }

    private static boolean failed(@Nullable ProbeResult result) {
        return result != null
                && (result.connection().failure() != null
                        || result.responses().values().stream()
                                .anyMatch(response -> response.failure() == ScrapeFailure.TIMEOUT
                                        || response.status() == SERVICE_UNAVAILABLE));
    }
}
