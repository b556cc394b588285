package io.quorumwatch.source.scrape.probe;

import io.quorumwatch.config.access.UrlHost;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a profile probes its members. Every probe opens a new connection to the host and port of the member's metrics URL, or to
 * the gRPC port of that host.
 *
 * @param requests read-only requests, sent in order; without any, the probe is one request for the member's URL
 * @param login how to get a token for the requests; null if the member accepts the credentials of the scrape
 * @param memberList how to find the other members; null if the system does not list them
 * @param grpc null unless the requests are sent over gRPC
 */
public record ProbePlan(
        List<Request> requests,
        @Nullable Login login,
        @Nullable MemberList memberList,
        @Nullable Grpc grpc) {

    /** Only checks that a new connection works, and reads the certificate. */
    public static final ProbePlan CONNECTION_ONLY = new ProbePlan(List.of(), null, null, null);

    public ProbePlan {
        requests = List.copyOf(requests);
    }

    /** A gRPC API on another port of each member's host. */
    public record Grpc(int port, Transcoder transcoder) {}

    /**
     * The usual ports of a system whose client port may serve only gRPC.
     *
     * @param metrics where the metrics may be then, in order of preference
     * @param advice how to make the metrics reachable
     */
    public record GrpcLayout(int grpcPort, List<Listener> metrics, String advice) {}

    /** The scheme and port of a server, on any host. */
    public record Listener(String scheme, int port) {

        public static Listener of(URI url) {
            return new Listener(url.getScheme(), UrlHost.port(url));
        }

        /** This listener on the host of the URL, without a path. */
        public URI on(URI url) {
            return URI.create(scheme + "://" + UrlHost.host(url) + (port < 0 ? "" : ":" + port));
        }
    }

    /**
     * Where the listed members can be scraped, by member id. A gRPC port has no metrics, so only its host is used, with the scheme and port of
     * the URL that was scraped.
     */
    public Map<String, List<String>> memberUrls(ProbeResult result, URI scraped) {
        Map<String, List<String>> urls = new HashMap<>(memberList == null ? Map.of() : memberList.urls(result));
        if (grpc != null) {
            urls.replaceAll((id, advertised) -> advertised.stream()
                    .flatMap(url -> UrlHost.origin(url).stream())
                    .map(url -> Listener.of(scraped).on(url).toString())
                    .toList());
        }
        return urls;
    }

    /** The request that lists a cluster's members. A running agent sends no request to the URLs in it. */
    public interface MemberList {

        Request request();

        /** The client URLs that each member advertises, by member id. They are not validated. */
        Map<String, List<String>> urls(ProbeResult result);

        /** Null unless the list can also be read over gRPC, with the parameter {@code grpc-port}. */
        default @Nullable GrpcLayout grpcLayout() {
            return null;
        }

        /** The peer URLs that use TLS, each with a host and a port; null if the result has no member list. */
        default @Nullable List<URI> tlsPeerUrls(ProbeResult result) {
            return null;
        }

        /** The requests of the probe that go through consensus, and so have the same response from every member. */
        default List<Request> consensusRequests() {
            return List.of();
        }

        /** A text that is equal for healthy members with the same member list; null if the result shows a fault or has no list. */
        default @Nullable String steadyState(ProbeResult result) {
            return null;
        }
    }

    /**
     * One HTTP request.
     *
     * @param name identifies the response in results and recordings
     * @param path replaces the last segment of the metrics path, so that the prefix of a reverse proxy is kept
     * @param json the body of a {@code POST} request; null for {@code GET}
     */
    public record Request(
            String name, String path, @Nullable String json) {}

    /** Exchanges the member's basic credentials for a token. Neither is part of a {@link ProbeResult}. */
    public interface Login {

        /** Whether the response says that the token is missing or has expired. */
        boolean isRequiredBy(ProbeResult.Response response);

        Request request(String user, String password);

        /** The value for the {@code Authorization} header; null if the login failed. */
        @Nullable
        String token(ProbeResult.Response response);
    }
}
