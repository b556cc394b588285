package io.quorumwatch.cli.check;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.cli.agent.AgentRun;
import io.quorumwatch.cli.agent.CommandVertx;
import io.quorumwatch.cli.console.CommandFailure;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Parameters;
import io.quorumwatch.internal.Version;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.definition.Profile;
import io.quorumwatch.source.scrape.ClusterChecks;
import io.quorumwatch.source.scrape.ScrapeSettings;
import io.quorumwatch.source.scrape.SingleLooks;
import io.quorumwatch.source.scrape.json.JsonRequest;
import io.quorumwatch.source.scrape.probe.ProbePlan;
import io.quorumwatch.source.scrape.probe.ProbeResult;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.source.scrape.reader.PageFormat;
import io.quorumwatch.source.scrape.reader.RequestPlan;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Scrapes members once with the agent's own client. Blocks the calling thread. */
final class OneShotScraper implements AutoCloseable {

    /** Added to the scrape timeouts, for a busy host. */
    private static final Duration SLACK = Duration.ofSeconds(10);

    /** Starting is mostly class loading, which a busy host slows down without limit. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(1);

    private static final int NOT_FOUND = 404;
    private static final String LOOPBACK = "127.0.0.1";

    record Scrape(Look result, Duration took) {}

    private record RequestsOnly(RequestPlan requests) implements LookReader {
        @Override
        public Set<String> wantedFamilies() {
            return Set.of();
        }

        @Override
        public PageFormat format() {
            return PageFormat.NONE;
        }

        @Override
        public MemberReading read(Look scrape) {
            throw new UnsupportedOperationException("the caller reads the responses");
        }
    }

    private final Vertx vertx = CommandVertx.create();
    private final SystemClock clock = new SystemClock();
    private boolean warm;

    Vertx vertx() {
        return vertx;
    }

    /** Passes each scrape to the consumer, on the calling thread. A member that times out is scraped once more. */
    void scrape(List<ClusterConfig> clusters, Consumer<Scrape> consumer) {
        if (!warm) {
            warm = true;
            warmUp();
        }
        List<Look> timedOut = new ArrayList<>();
        scrapeOnce(clusters, Profiles.load()::readerFor, scrape -> {
            if (timedOut(scrape.result())) {
                timedOut.add(scrape.result());
            } else {
                consumer.accept(scrape);
            }
        });
        if (!timedOut.isEmpty()) {
            scrapeOnce(
                    clusters.stream()
                            .map(cluster -> cluster.withMembers(timedOut.stream()
                                    .filter(scrape -> scrape.watched().equals(cluster.name()))
                                    .map(Look::member)
                                    .toList()))
                            .toList(),
                    Profiles.load()::readerFor,
                    consumer);
        }
    }

    private static boolean timedOut(Look scrape) {
        return scrape.failure() == ScrapeFailure.TIMEOUT
                || scrape.responses().values().stream()
                        .anyMatch(response -> response.failure() == ScrapeFailure.TIMEOUT);
    }

    /** Sends only the given requests. */
    Look request(MemberConfig member, RequestPlan plan) {
        List<Look> results = new ArrayList<>();
        scrapeOnce(
                List.of(new ClusterConfig(
                        "requests",
                        "none",
                        SLACK,
                        SLACK,
                        false,
                        new Parameters(Map.of()),
                        Map.of(),
                        List.of(member),
                        null)),
                cluster -> new RequestsOnly(plan),
                scrape -> results.add(scrape.result()));
        return results.get(0);
    }

    /** Loads the HTTP client's classes against a server in this process, so that no member's timeout pays for that. */
    private void warmUp() {
        HttpServer server = AgentRun.await(
                vertx.createHttpServer()
                        .requestHandler(request -> {
                            var unused = request.response().end("{}");
                        })
                        .listen(0, LOOPBACK)
                        .otherwiseEmpty(),
                START_TIMEOUT,
                OneShotScraper::cannotStart);
        if (server != null) {
            URI url = URI.create("http://" + LOOPBACK + ":" + server.actualPort() + "/");
            Look unusedScrape = request(
                    new MemberConfig("self", "member", url, MemberConfig.Access.PLAIN, null),
                    new RequestPlan(List.of(new JsonRequest("self", "/", 0, null, Set.of(200), null, false)), "/"));
            var unused = server.close();
        }
    }

    private static CommandFailure cannotStart(Throwable failure) {
        return CommandFailure.failed("cannot start scraping: "
                + (failure instanceof TimeoutException ? "timed out; this host may be overloaded" : failure));
    }

    private void scrapeOnce(
            List<ClusterConfig> clusters, Function<ClusterConfig, LookReader> readers, Consumer<Scrape> consumer) {
        BlockingQueue<Scrape> ended = new LinkedBlockingQueue<>();
        SingleLooks scrapes = new SingleLooks(
                clusters,
                readers,
                (result, bytes, took) -> ended.add(new Scrape(result, took)),
                ScrapeSettings.forVersion(Version.TEXT),
                clock);
        String unused = AgentRun.await(vertx.deployVerticle(scrapes), START_TIMEOUT, OneShotScraper::cannotStart);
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
        ProbePlan.MemberList list =
                cluster.options().probeEvery() == null ? null : reader.probes().memberList();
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
        ClusterChecks checks = checks(cluster, reader);
        List<Future<ProbeResult>> probes = scrapes.stream()
                .map(scrape -> probe(checks, scrape.member(), list))
                .toList();
        List<Observation> observations = new ArrayList<>();
        for (int i = 0; i < scrapes.size(); i++) {
            ProbeResult result = awaitList(probes.get(i));
            Look scrape = scrapes.get(i).withProbe(result);
            URI url = Objects.requireNonNull(scrape.member().metrics());
            observations.add(new Observation(
                    scrape.member(), reader.read(scrape), reader.probes().memberUrls(result, url)));
        }
        return observations;
    }

    /** Requests the member list from the first member of a cluster whose probes have one. */
    ProbeResult listMembers(ClusterConfig cluster) {
        LookReader reader = Profiles.load().readerFor(cluster);
        ProbePlan.MemberList list = Objects.requireNonNull(reader.probes().memberList());
        return awaitList(checks(cluster, reader).listMembers(cluster.members().get(0), list));
    }

    private static ProbeResult awaitList(Future<ProbeResult> probe) {
        return AgentRun.await(
                probe,
                // The request, a login and the request again.
                ClusterChecks.LIST_TIMEOUT.multipliedBy(3).plus(SLACK),
                failure -> CommandFailure.failed("cannot request the member list: " + failure));
    }

    /** Where the member list is not found, the agent relies on the other requests of the probe, so those are tested too. */
    private static Future<ProbeResult> probe(ClusterChecks checks, MemberConfig member, ProbePlan.MemberList list) {
        return checks.listMembers(member, list)
                .compose(result ->
                        result.responses().values().stream().anyMatch(response -> response.status() == NOT_FOUND)
                                ? checks.probeOnce(member)
                                : Future.succeededFuture(result));
    }

    /** Runs each client check that the configuration allows once. Returns the results by member, without the checks that did not apply. */
    Map<String, List<ClientCheck>> check(ClusterConfig cluster, List<Observation> observed) {
        ClusterChecks checks = checks(cluster, Profiles.load().readerFor(cluster));
        Map<String, List<Future<@Nullable ClientCheck>>> running = new TreeMap<>();
        for (Observation each : observed) {
            running.put(
                    each.member().name(),
                    checks.of(each.member(), news -> {}).stream()
                            .map(checker -> checker.once(each.reading()))
                            .toList());
        }
        Map<String, List<ClientCheck>> results = new TreeMap<>();
        running.forEach((member, futures) -> results.put(
                member,
                futures.stream()
                        .map(future -> AgentRun.await(future, START_TIMEOUT, OneShotScraper::cannotStart))
                        .filter(Objects::nonNull)
                        .toList()));
        return results;
    }

    private ClusterChecks checks(ClusterConfig cluster, LookReader reader) {
        return new ClusterChecks(vertx, cluster, reader, ScrapeSettings.forVersion(Version.TEXT), clock, () -> false);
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
