package io.quorumwatch.cli.check;

import io.quorumwatch.bus.RequestFailure;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.cli.check.ProfileDetector.Detection;
import io.quorumwatch.client.Endpoint;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.config.Parameters;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.profile.ProfileMatch;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.scrape.probe.ProbePlan;
import io.quorumwatch.source.scrape.probe.ProbePlan.GrpcLayout;
import io.quorumwatch.source.scrape.probe.ProbePlan.Listener;
import io.quorumwatch.source.scrape.reader.Look;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Handles a system that serves gRPC and metrics on different ports. Given one of its usual ports, it finds the other on the same host. A
 * password or token goes only to a port that the user has named.
 */
final class GrpcPorts {

    private static final int UNSUPPORTED_MEDIA_TYPE = 415;

    /** A member's URL that responds only to the gRPC API of this profile. */
    record GrpcOnly(MemberConfig member, String profile, GrpcLayout layout) {

        int port() {
            return Endpoint.of(member).port();
        }

        String describe() {
            return "this port serves only gRPC; " + layout.advice();
        }
    }

    private final OneShotScraper scraper;

    GrpcPorts(OneShotScraper scraper) {
        this.scraper = scraper;
    }

    /** Null if the profile cannot use gRPC. */
    static @Nullable GrpcLayout layout(String profile) {
        if (!Profiles.load().profile(profile).terms().parameters().containsKey(Parameters.GRPC_PORT)) {
            return null;
        }
        ProbePlan.MemberList list = Profiles.load()
                .readerFor(ProfileDetector.cluster(profile, List.of()))
                .probes()
                .memberList();
        return list == null ? null : list.grpcLayout();
    }

    /** Tries gRPC on the same port if the scrape failed as on a gRPC server, which sends an HTTP/2 frame, closes, or rejects the content type. */
    Optional<GrpcOnly> recognize(Look scrape) {
        RequestFailure failure = scrape.cause();
        if (failure == null
                || !(failure.reason() == ScrapeFailure.BAD_BODY
                        || failure.reason() == ScrapeFailure.CLOSED
                        || failure.status() == UNSUPPORTED_MEDIA_TYPE)) {
            return Optional.empty();
        }
        MemberConfig member = scrape.member();
        return ProfileMatch.detectors().stream()
                .flatMap(profile ->
                        Stream.ofNullable(layout(profile)).map(layout -> new GrpcOnly(member, profile, layout)))
                .filter(candidate -> hasApi(candidate.profile(), member, candidate.port()))
                .findFirst();
    }

    /** The metrics that belong to a gRPC port. */
    Optional<Detection> findMetrics(GrpcOnly grpc) {
        MemberConfig given = grpc.member();
        // Beside HTTP metrics, only TLS settings make the gRPC port use TLS.
        boolean keepsScheme = Endpoint.of(given).tls() == given.access().speaksTls();
        if (grpc.port() != grpc.layout().grpcPort() || given.access().hasCredentials() || !keepsScheme) {
            return Optional.empty();
        }
        for (Listener listener : grpc.layout().metrics()) {
            MemberConfig candidate = at(listener.on(Objects.requireNonNull(given.metrics())), given.access());
            Detection detection = ProfileDetector.runOnly(scraper, candidate, grpc.profile());
            if (detection != null
                    && detection.match().profile().equals(grpc.profile())
                    && isSameServer(grpc.profile(), at(detection.url(), given.access()), grpc.port())) {
                return Optional.of(detection);
            }
        }
        return Optional.empty();
    }

    /** The gRPC port that belongs to a metrics URL; 0 if none is found. */
    int findGrpcPort(Detection metrics, Access access) {
        String profile = metrics.match().profile();
        GrpcLayout layout = layout(profile);
        if (layout == null || access.hasCredentials()) {
            return 0;
        }
        MemberConfig member = at(metrics.url(), access);
        if (!layout.metrics().contains(Listener.of(metrics.url()))) {
            return advertisedGrpcPort(profile, member);
        }
        return hasApi(profile, member, layout.grpcPort()) && isSameServer(profile, member, layout.grpcPort())
                ? layout.grpcPort()
                : 0;
    }

    /** The port that the member advertises on the same host, if it serves only gRPC; otherwise 0. */
    private int advertisedGrpcPort(String profile, MemberConfig member) {
        URI given = Objects.requireNonNull(member.metrics());
        Observation observed = observe(profile, member, 0);
        return ListedMember.of(List.of(observed)).stream()
                .filter(entry -> entry.is(observed) && !entry.isAt(member))
                .flatMap(entry -> entry.urls().stream())
                .filter(url -> Objects.equals(UrlHost.host(url), UrlHost.host(given)))
                .map(url -> at(UrlHost.withPath(url, given.getRawPath()), member.access()))
                .flatMap(advertised -> scrape(ProfileDetector.cluster(profile, List.of(advertised))).stream())
                .flatMap(scrape -> recognize(scrape).stream())
                .mapToInt(GrpcOnly::port)
                .filter(port -> isSameServer(profile, member, port))
                .findFirst()
                .orElse(0);
    }

    private List<Look> scrape(ClusterConfig cluster) {
        List<Look> scrapes = new ArrayList<>();
        scraper.scrape(List.of(cluster), scrape -> scrapes.add(scrape.result()));
        return scrapes;
    }

    private Observation observe(String profile, MemberConfig member, int grpcPort) {
        ClusterConfig cluster = ProfileDetector.cluster(profile, List.of(member), grpcPort);
        return scraper.observe(cluster, scrape(cluster)).get(0);
    }

    /** Several members or clusters may share a host. A learner lists no members, so that nothing contradicts it. */
    private boolean isSameServer(String profile, MemberConfig member, int grpcPort) {
        Observation observed = observe(profile, member, grpcPort);
        List<ListedMember> list = ListedMember.of(List.of(observed));
        boolean separateHosts =
                list.stream().filter(entry -> !entry.is(observed)).noneMatch(entry -> entry.isAt(member));
        return list.isEmpty() || (separateHosts && list.stream().anyMatch(entry -> entry.is(observed)));
    }

    /** Any result or error of the API counts, except that the method is unknown. */
    private boolean hasApi(String profile, MemberConfig member, int grpcPort) {
        return scraper
                .listMembers(ProfileDetector.cluster(profile, List.of(member), grpcPort))
                .responses()
                .values()
                .stream()
                .anyMatch(response -> !response.body().isEmpty() && response.status() != 404);
    }

    private static MemberConfig at(URI url, Access access) {
        return new MemberConfig("member", "member", url, access, null);
    }
}
