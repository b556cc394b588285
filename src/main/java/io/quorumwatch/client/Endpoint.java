package io.quorumwatch.client;

import io.quorumwatch.config.ClientOptions.Proxy;
import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.config.UrlHost;
import io.quorumwatch.config.Urls;
import java.net.URI;

/**
 * The parts of a URL, with the client settings for it.
 *
 * @param host name or address, without brackets
 * @param path path and query
 * @param authority the value of the {@code Host} header
 */
public record Endpoint(String host, int port, boolean tls, String path, String authority, Access access) {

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

    /** Returns the name that the server's certificate must have. */
    public String verifiedName() {
        return access.serverName() == null ? host : access.serverName();
    }

    /** Returns the request target for a path on this server. A forwarding proxy needs the absolute URL. */
    public String requestTarget(String pathAndQuery) {
        return isForwarded() ? "http://" + authority + pathAndQuery : pathAndQuery;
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
