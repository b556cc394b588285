package io.quorumwatch.client;

import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.config.Urls;
import io.quorumwatch.config.access.ClientOptions;
import io.quorumwatch.config.access.ClientOptions.Proxy;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.config.discovery.Pod;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.net.SocketAddress;
import java.net.URI;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parts of a URL, with the client settings for it.
 *
 * @param host name or address, without brackets
 * @param path path and query
 * @param authority the value of the {@code Host} header
 */
public record Endpoint(String host, int port, boolean tls, String path, String authority, Access access) {
    private static final int MIN_SECRET_LENGTH = 8;
    private static final Pattern PORT_OR_BRACKET = Pattern.compile(":\\d+$|[\\[\\]]");

    /**
     * Splits a URL.
     *
     * @throws IllegalArgumentException unless it is an HTTP or HTTPS URL with a host
     */
    public static Endpoint of(URI url, Access access) {
        boolean tls = "https".equalsIgnoreCase(url.getScheme());
        String host = UrlHost.host(url);
        if (host == null || !(tls || "http".equalsIgnoreCase(url.getScheme()))) {
            throw new IllegalArgumentException("not an http or https address with a host: " + Urls.redact(url));
        }
        int standardPort = tls ? 443 : 80;
        int port = UrlHost.port(url) == -1 ? standardPort : UrlHost.port(url);
        String path = url.getRawPath().isEmpty() ? "/" : url.getRawPath();
        return new Endpoint(
                host.startsWith("[") ? host.substring(1, host.length() - 1) : host,
                port,
                tls,
                url.getRawQuery() == null ? path : path + "?" + url.getRawQuery(),
                port == standardPort ? host : host + ":" + port,
                access);
    }

    /** A pod is contacted by its address, so that neither cluster DNS nor its caches can hide it. Without a pod, the host is empty. */
    public static Endpoint of(MemberConfig member) {
        Endpoint url = of(Objects.requireNonNull(member.metrics()), member.access());
        Pod pod = member.pod();
        String address = pod == null ? null : pod.isAbsent() ? "" : pod.address();
        return address == null ? url : new Endpoint(address, url.port, url.tls, url.path, url.authority, url.access);
    }

    /** Addresses a request to this endpoint. It has no credentials, trust or proxy yet. */
    RequestOptions address(RequestOptions request) {
        // Vert.x takes the name for TLS from the host. It needs brackets around an IPv6 address, except that a proxy
        // handler adds its own.
        String server = access.client().proxy() == null ? UrlHost.bracketed(host) : host;
        return request.setServer(SocketAddress.inetSocketAddress(port, server))
                .setHost(UrlHost.bracketed(verifiedName()))
                .setPort(port)
                .setSsl(tls)
                .setURI(requestTarget(path))
                .putHeader(HttpHeaders.HOST, authority);
    }

    /** Returns the name that the server's certificate must have. */
    public String verifiedName() {
        return access.serverName() == null ? name() : access.serverName();
    }

    /** Returns the host of the URL. It differs from {@link #host} for a pod, which is contacted by its address. */
    public String name() {
        return PORT_OR_BRACKET.matcher(authority).replaceAll("");
    }

    /** Returns the request target for a path on this server. A forwarding proxy needs the absolute URL. */
    public String requestTarget(String pathAndQuery) {
        return isForwarded() ? "http://" + authority + pathAndQuery : pathAndQuery;
    }

    /** The request target with the last segment replaced. The query is kept, because a proxy may route or authorize by it. */
    public String sibling(String segment) {
        int query = path.contains("?") ? path.indexOf('?') : path.length();
        return requestTarget(path.substring(0, path.lastIndexOf('/', Math.max(0, query - 2)) + 1)
                + segment
                + path.substring(query));
    }

    public Endpoint withPath(String pathAndQuery) {
        return new Endpoint(host, port, tls, pathAndQuery, authority, access);
    }

    /** The same host and path. */
    public Endpoint with(int otherPort, Access otherAccess) {
        return new Endpoint(
                host,
                otherPort,
                tls,
                path,
                otherPort == port ? authority : authority.replaceFirst("(:\\d+)?$", ":" + otherPort),
                otherAccess);
    }

    /** Removes the secret parts of this address from a server's text. */
    public String scrub(String text) {
        return Urls.scrub(text, URI.create("http://" + authority + path));
    }

    /** Also removes the request's credentials and the values of its configured headers. */
    public String scrub(String text, MultiMap sent) {
        return Stream.concat(
                        Stream.of("Authorization", "Proxy-Authorization"),
                        access.client().headers().stream().map(ClientOptions.Header::name))
                .flatMap(name -> sent.getAll(name).stream())
                .map(value -> value.replaceFirst("(?i)^(basic|bearer) ", ""))
                // Replacing a shorter value would garble the message.
                .filter(value -> value.length() >= MIN_SECRET_LENGTH)
                .reduce(scrub(text), (scrubbed, secret) -> scrubbed.replace(secret, Urls.REDACTED));
    }

    /** Plain HTTP is forwarded instead of tunnelled, because many proxies allow CONNECT only to port 443. */
    boolean isForwarded() {
        Proxy proxy = access.client().proxy();
        return proxy != null && !proxy.socks() && !tls;
    }

    @Override
    public String toString() {
        return authority;
    }
}
