package io.quorumwatch.source.scrape;

import io.quorumwatch.client.Dialer;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.time.AgentClock;
import io.quorumwatch.internal.time.Timers;
import io.quorumwatch.source.check.CheckSpec;
import io.quorumwatch.source.check.Checker;
import io.quorumwatch.source.check.HttpSession;
import io.quorumwatch.source.check.Runner;
import io.quorumwatch.source.scrape.probe.ProbePlan;
import io.quorumwatch.source.scrape.probe.ProbeResult;
import io.quorumwatch.source.scrape.reader.LookReader;
import io.quorumwatch.source.scrape.reader.PageFormat;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Creates the probes and client checks of one cluster. Probes use the HTTP client of the scrapes. Checks have their own, with a longer timeout. */
public final class ClusterChecks {

    /** For each response of {@link #listMembers}. The first TLS handshake of a command is slow. */
    public static final Duration LIST_TIMEOUT = Duration.ofSeconds(10);

    /** A connection test needs no consensus round, and must end before restart advice stops waiting for it. */
    private static final Duration CONNECTION_TEST_TIMEOUT = Duration.ofSeconds(3);

    private final Vertx vertx;
    private final ClusterConfig cluster;
    private final LookReader reader;
    private final ScrapeSettings settings;
    private final Runner.Settings runs;
    private final Dialer dialer;
    private final ProbeTurns turns = new ProbeTurns();
    private @Nullable Connector connector;

    public ClusterChecks(
            Vertx vertx,
            ClusterConfig cluster,
            LookReader reader,
            ScrapeSettings settings,
            AgentClock clock,
            BooleanSupplier overloaded) {
        this(
                vertx,
                cluster,
                reader,
                settings,
                new Runner.Settings(Timers.of(vertx), clock, Checker.TIMEOUT, overloaded));
    }

    ClusterChecks(
            Vertx vertx, ClusterConfig cluster, LookReader reader, ScrapeSettings settings, Runner.Settings runs) {
        this.cluster = cluster;
        this.reader = reader;
        this.vertx = vertx;
        this.settings = settings;
        this.runs = runs;
        dialer = new Dialer(vertx, Checker.CONNECT_TIMEOUT);
    }

    /** Without {@code probe-every} or requests of the profile, the probe only tests a new connection. */
    MemberProber prober(Connector scrapes, Endpoint target, PeerCertificates peers, Runnable onChange) {
        Duration every =
                reader.probes().requests().isEmpty() ? null : cluster.options().probeEvery();
        // A JSON API may log HEAD as an error. Its response is small, unlike that of a metrics endpoint.
        HttpMethod test = reader.format() == PageFormat.NONE ? HttpMethod.GET : HttpMethod.HEAD;
        return new MemberProber(
                new Probe(scrapes, target, every == null ? ProbePlan.CONNECTION_ONLY : reader.probes(), test),
                every == null ? cluster.options().reconnectEvery() : every,
                runs.forEndpoint(target)
                        .withTimeout(atLeast(every == null ? CONNECTION_TEST_TIMEOUT : Checker.TIMEOUT)),
                peers,
                turns,
                onChange);
    }

    /** Requests only the member list, once: other probe requests can block without a quorum. */
    public Future<ProbeResult> listMembers(MemberConfig member, ProbePlan.MemberList list) {
        ProbePlan plan = new ProbePlan(
                List.of(list.request()),
                reader.probes().login(),
                null,
                reader.probes().grpc());
        Probe probe = new Probe(connector(), Endpoint.of(member), plan, HttpMethod.HEAD);
        return Runner.once(vertx, runs.withTimeout(LIST_TIMEOUT), probe::run);
    }

    /** Sends all requests of the profile's probe, once. */
    public Future<ProbeResult> probeOnce(MemberConfig member) {
        return Runner.once(
                vertx, runs, new Probe(connector(), Endpoint.of(member), reader.probes(), HttpMethod.HEAD)::run);
    }

    /** The checks that the profile declares and the configuration allows. Each starts with its first reading. */
    public List<Checker> of(MemberConfig member, Consumer<Boolean> onResult) {
        Endpoint target = Endpoint.of(member);
        return reader.requests().checks().stream()
                .filter(spec -> Checker.interval(spec, cluster) != null
                        && !target.host().isEmpty())
                .map(spec -> checker(spec, member, onResult))
                .toList();
    }

    /** An HTTP check of the API that the probes use over gRPC goes there too. */
    private Checker checker(CheckSpec spec, MemberConfig member, Consumer<Boolean> onResult) {
        String path = Checker.expand(spec.http().path(), member.name(), cluster.parameters());
        Endpoint to =
                RequestTargets.of(reader.requests(), Endpoint.of(member), path, 0, reader.format() != PageFormat.NONE);
        Function<Endpoint, Future<HttpSession.Connection>> connect = connector()::openForSession;
        ProbePlan.Grpc grpc = reader.probes().grpc();
        if (grpc != null && spec.ports().isEmpty() && grpc.transcoder().supports(path)) {
            to = RequestTargets.of(grpc, to);
            connect = endpoint -> connector().openForGrpc(endpoint, grpc);
        }
        return new Checker(
                new Checker.Shared(
                        vertx,
                        runs,
                        cluster,
                        connector().access,
                        dialer,
                        connector().ownCertificates,
                        connect,
                        connector()::isResolving),
                spec,
                member.name(),
                to,
                onResult);
    }

    Future<Void> close() {
        return connector == null ? Future.succeededFuture() : connector.close();
    }

    private Connector connector() {
        if (connector == null) {
            // Connecting must not time out before a postponed deadline.
            connector = new Connector(vertx, Checker.TIMEOUT.plusSeconds(Runner.MAX_POSTPONEMENTS), settings, cluster);
        }
        return connector;
    }

    private Duration atLeast(Duration timeout) {
        return Collections.max(List.of(timeout, cluster.scrapeTimeout()));
    }
}
