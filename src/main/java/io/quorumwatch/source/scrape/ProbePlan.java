package io.quorumwatch.source.scrape;

import java.net.URI;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How a profile probes its members. Every probe opens a new connection to the host and port of the member's metrics URL.
 *
 * @param requests read-only requests, sent in order; without any, the probe is one request for the member's URL
 * @param login how to get a token for the requests; null if the member accepts the credentials of the scrape
 * @param memberList how to find the other members; null if the system does not list them
 */
public record ProbePlan(
        List<Request> requests,
        @Nullable Login login,
        @Nullable MemberList memberList) {

    /** Only checks that a new connection works, and reads the certificate. */
    public static final ProbePlan CONNECTION_ONLY = new ProbePlan(List.of(), null);

    public ProbePlan {
        requests = List.copyOf(requests);
    }

    /** A plan for a system that does not list its members. */
    public ProbePlan(List<Request> requests, @Nullable Login login) {
        this(requests, login, null);
    }

    /** The request that lists a cluster's members. A running agent sends no request to the URLs in it. */
    public interface MemberList {

        Request request();

        /** The client URLs that each member advertises, by member id. They are not validated. */
        Map<String, List<String>> urls(ProbeResult result);

        /** The peer URLs that use TLS, each with a host and a port; null if the result has no member list. */
        default @Nullable List<URI> tlsPeerUrls(ProbeResult result) {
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
