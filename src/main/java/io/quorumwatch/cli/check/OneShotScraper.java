package io.quorumwatch.cli.check;

import io.quorumwatch.cli.agent.AgentRun;
import io.quorumwatch.cli.agent.CommandVertx;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.Version;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.source.scrape.Look;
import io.quorumwatch.source.scrape.LookReader;
import io.quorumwatch.source.scrape.MemberListProbe;
import io.quorumwatch.source.scrape.ProbePlan;
import io.quorumwatch.source.scrape.ProbeResult;
import io.quorumwatch.source.scrape.ScrapeSettings;
import io.quorumwatch.source.scrape.SingleLooks;
import io.quorumwatch.time.SystemClock;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Scrapes members once with the agent's own client. Blocks the calling thread. */
final class OneShotScraper implements AutoCloseable {

    /** Added to the scrape timeouts, for a busy host. */
    private static final Duration SLACK = Duration.ofSeconds(10);

    /** Starting is mostly class loading, which a busy host slows down without limit. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

    record Scrape(Look result, Duration took) {}

    private final Vertx vertx = CommandVertx.create();
    private final SystemClock clock = new SystemClock();

    Vertx vertx() {
        return vertx;
    }

    /** Passes each scrape to the consumer, on the calling thread, as soon as it ends. */
    void scrape(List<ClusterConfig> clusters, Consumer<Scrape> consumer) {
        BlockingQueue<Scrape> ended = new LinkedBlockingQueue<>();
        SingleLooks scrapes = new SingleLooks(
                clusters,
                Profiles.load()::readerFor,
                (result, bytes, took) -> ended.add(new Scrape(result, took)),
                ScrapeSettings.forVersion(Version.TEXT),
                clock);
        String unused = AgentRun.await(
                vertx.deployVerticle(scrapes),
                START_TIMEOUT,
                failure -> CommandFailure.failed("cannot start scraping: "
                        + (failure instanceof TimeoutException ? "timed out; this host may be overloaded" : failure)));
        long deadline =
                clock.nanos() + SingleLooks.longest(clusters).plus(SLACK).toNanos();
        long expected = clusters.stream()
                .flatMap(cluster -> cluster.members().stream())
                .filter(member -> member.metrics() != null)
                .count();
        for (long i = 0; i < expected; i++) {
            consumer.accept(next(ended, deadline));
        }
    }

    /** Interprets successful scrapes of one cluster, after requesting each member's member list if the profile has one. */
    List<Observation> observe(ClusterConfig cluster, List<Look> scrapes) {
        LookReader reader = Profiles.load().readerFor(cluster);
        ProbePlan plan = reader.probes();
        ProbePlan.MemberList list = cluster.options().probeEvery() == null ? null : plan.memberList();
        if (list == null) {
            // A reader repeats the last member list that it saw, so each member gets its own.
            Profile profile = Profiles.load().profile(cluster);
            return scrapes.stream()
                    .map(scrape -> Observation.of(
                            profile,
                            scrape,
                            (profile.json().peers().isEmpty()
                                            ? reader
                                            : Profiles.load().readerFor(cluster))
                                    .read(scrape)))
                    .toList();
        }
        List<Future<ProbeResult>> probes =
                scrapes.stream().map(scrape -> probe(scrape.member(), plan)).toList();
        List<Observation> observations = new ArrayList<>();
        for (int i = 0; i < scrapes.size(); i++) {
            ProbeResult result = AgentRun.await(
                    probes.get(i),
                    MemberListProbe.TIMEOUT.plus(SLACK),
                    failure -> CommandFailure.failed("cannot request the member list: " + failure));
            Look scrape = scrapes.get(i).withProbe(result);
            observations.add(new Observation(scrape.member(), reader.read(scrape), list.urls(result)));
        }
        return observations;
    }

    private Future<ProbeResult> probe(MemberConfig member, ProbePlan plan) {
        return Future.future(result -> vertx.runOnContext(
                ignored -> MemberListProbe.run(vertx, member, plan, ScrapeSettings.forVersion(Version.TEXT), clock)
                        .onComplete(result)));
    }

    private Scrape next(BlockingQueue<Scrape> ended, long deadlineNanos) {
        try {
            Scrape next = ended.poll(deadlineNanos - clock.nanos(), TimeUnit.NANOSECONDS);
            if (next == null) {
                throw CommandFailure.failed("scrapes did not finish in time; this host may be overloaded");
            }
            return next;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw CommandFailure.failed("interrupted");
        }
    }

    @Override
    public void close() {
        Void unused = AgentRun.await(
                vertx.close(), SLACK, failure -> CommandFailure.failed("cannot stop scraping: " + failure));
    }
}
