package io.quorumwatch.source.scrape;

import io.quorumwatch.client.Endpoint;
import io.quorumwatch.config.ClientOptions;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Urls;
import io.vertx.core.MultiMap;
import java.net.URI;
import java.util.stream.Stream;

/**
 * Where a member's page is, worked out once from its address.
 *
 * @param host name or address to connect to
 * @param path path and query
 * @param authority what the {@code Host} header says
 * @param verifiedName the name that the member's certificate must carry
 */
record Target(
        String host,
        int port,
        boolean tls,
        String path,
        String authority,
        String verifiedName,
        MemberConfig.Access access) {

    private static final int MIN_SECRET_LENGTH = 8;

    /**
     * @throws IllegalArgumentException when the address is not an {@code http} or {@code https} one with a host
     */
    static Target of(URI metrics, MemberConfig.Access access) {
        Endpoint parts = Endpoint.of(metrics, access);
        return new Target(
                parts.host(), parts.port(), parts.tls(), parts.path(), parts.authority(), parts.verifiedName(), access);
    }

    /** A configured header may hold a token. */
    boolean hasCredentials() {
        return access.bearerTokenFile() != null
                || access.basicUser() != null
                || access.client().authorization() != null
                || !access.client().headers().isEmpty();
    }

    Endpoint endpoint() {
        return new Endpoint(host, port, tls, path, authority, access);
    }

    /** The path with its last segment replaced. The query is kept, because a proxy may route or authorize by it. */
    String sibling(String segment) {
        int query = path.contains("?") ? path.indexOf('?') : path.length();
        return endpoint()
                .requestTarget(path.substring(0, path.lastIndexOf('/', Math.max(0, query - 2)) + 1)
                        + segment
                        + path.substring(query));
    }

    /** Removes the secret parts of this address from a server's text. */
    String scrub(String text) {
        return Urls.scrub(text, URI.create("http://" + authority + path));
    }

    /** Also removes the request's credentials and the values of its configured headers. */
    String scrub(String text, MultiMap sent) {
        return Stream.concat(
                        Stream.of("Authorization", "Proxy-Authorization"),
                        access.client().headers().stream().map(ClientOptions.Header::name))
                .flatMap(name -> sent.getAll(name).stream())
                .map(value -> value.replaceFirst("(?i)^(basic|bearer) ", ""))
                // Replacing a shorter value would garble the message.
                .filter(value -> value.length() >= MIN_SECRET_LENGTH)
                .reduce(scrub(text), (scrubbed, secret) -> scrubbed.replace(secret, Urls.REDACTED));
    }
}
