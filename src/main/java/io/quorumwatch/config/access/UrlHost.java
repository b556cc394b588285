package io.quorumwatch.config.access;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The host and port of a URL. Unlike {@link URI}, accepts host names with underscores, which containers often have.
 *
 * @hidden
 */
public final class UrlHost {

    private static final Pattern AUTHORITY =
            Pattern.compile("(?:[^@]*@)?(?<host>(?=[^:]*_)\\w[\\w.-]{0,252})(?::(?<port>\\d{1,5}))?");

    private static final Pattern HOST_AND_PORT =
            Pattern.compile("(?:\\[[0-9A-Fa-f:.]+]|[\\w.-]+):(?<port>\\d{1,5})(?:[/?]\\S*)?");

    private static final Pattern CREDENTIALS = Pattern.compile("^([^/?#]*//)?[^/?#]*@.*");

    private UrlHost() {}

    /** Whether the text has a user or a password before its host, with or without a scheme. */
    public static boolean hasCredentials(String text) {
        return CREDENTIALS.matcher(text).matches();
    }

    /** Returns the host, with brackets if it is an IPv6 address; null if the URL has no valid host. */
    public static @Nullable String host(URI url) {
        return url.getHost() != null ? url.getHost() : part(url, "host");
    }

    /** Whether the text is a host name or an IP address, without brackets or a port. */
    public static boolean isHostName(String text) {
        return text.matches("\\w[\\w.-]{0,252}")
                || (text.matches("[0-9A-Fa-f:.]+") && NetUtil.isValidIpV6Address(text));
    }

    /** Returns a name or address as a URL has it. */
    public static String bracketed(String host) {
        return host.contains(":") && !host.startsWith("[") ? "[" + host + "]" : host;
    }

    /** Returns the port, or -1 if the URL has none. */
    public static int port(URI url) {
        String port = url.getHost() != null ? null : part(url, "port");
        return port == null ? url.getPort() : Integer.parseInt(port);
    }

    /** Returns the default name of the member at this URL: {@code host:port}, without brackets. */
    public static String memberName(URI url) {
        String host = String.valueOf(host(url)).replaceAll("[\\[\\]]", "");
        return port(url) < 0 ? host : host + ':' + port(url);
    }

    /** Turns {@code host:port[/path]} into a URL, with HTTPS if TLS is configured or the port is 443. Other text is unchanged. */
    public static String withScheme(String text, boolean tls) {
        Matcher address = HOST_AND_PORT.matcher(text);
        if (!address.matches()) {
            return text;
        }
        return (tls || "443".equals(address.group("port")) ? "https://" : "http://") + text;
    }

    /** Returns the URL of another path on the same host, with the same query. */
    public static URI withPath(URI url, String path) {
        String[] parts = path.split("\\?", 2);
        String query = Stream.concat(Stream.of(parts).skip(1), Stream.ofNullable(url.getRawQuery()))
                .flatMap(parameters -> Stream.of(parameters.split("&", -1)))
                .distinct()
                .collect(Collectors.joining("&"));
        boolean hasQuery = parts.length > 1 || url.getRawQuery() != null;
        return URI.create(url.getScheme() + "://" + url.getRawAuthority() + parts[0] + (hasQuery ? '?' + query : ""));
    }

    /** Reduces foreign text to the scheme, host and port of an HTTP or HTTPS URL. */
    public static Optional<URI> origin(String text) {
        try {
            URI url = new URI(text);
            String scheme = String.valueOf(url.getScheme()).toLowerCase(Locale.ROOT);
            String host = host(url);
            int port = port(url);
            return host == null || port == 0 || port > 65_535 || !scheme.matches("https?")
                    ? Optional.empty()
                    : Optional.of(new URI(scheme + "://" + host + (port < 0 ? "" : ":" + port)));
        } catch (URISyntaxException invalid) {
            return Optional.empty();
        }
    }

    private static @Nullable String part(URI url, String group) {
        Matcher authority = AUTHORITY.matcher(url.getRawAuthority() == null ? "" : url.getRawAuthority());
        return authority.matches() ? authority.group(group) : null;
    }

    /** The encoded path; empty without a URL, and for an event bus address. */
    public static String path(@Nullable URI url) {
        return url == null || url.isOpaque() ? "" : url.getRawPath();
    }

    /** Whether a URL, or a host with a port, names a loopback address. Resolves no name. */
    public static boolean isLoopback(String address) {
        String host = origin(withScheme(address, false)).map(UrlHost::host).orElse("");
        InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
        return literal == null ? host.equalsIgnoreCase("localhost") : literal.isLoopbackAddress();
    }
}
