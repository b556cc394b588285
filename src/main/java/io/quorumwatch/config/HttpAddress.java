package io.quorumwatch.config;

import io.quorumwatch.config.access.UrlHost;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads addresses of HTTP servers. Credentials in an address are refused, since addresses are shown in logs and on pages. */
final class HttpAddress {

    private static final String ALLOWED = "a URL such as http://HOST:PORT/PATH or https://HOST/PATH";
    private static final Pattern WITHOUT_PORT = Pattern.compile("(\\[[0-9A-Fa-f:.]+]|[A-Za-z0-9._-]+)(/[^\\s@]*)?");

    private HttpAddress() {}

    /** The address, {@code path} filled in when it has none; null when it is none, which has then been complained about. */
    static @Nullable URI read(Setting setting, String path) {
        String text = setting.text(ALLOWED);
        if (text == null) {
            return null;
        }
        if (UrlHost.hasCredentials(text)) {
            setting.refuse(
                    "URL contains credentials", "a URL without user:password@ (for members, use basic-auth)", null);
            return null;
        }
        if (WITHOUT_PORT.matcher(text).matches()) {
            // Port 80 is hardly ever right, so no URL is suggested.
            setting.refuse(
                    "the port is missing in " + OneLine.quoted(Urls.redact(text)), "HOST:PORT, or " + ALLOWED, null);
            return null;
        }
        URI address = parse(UrlHost.withScheme(text, false));
        String wrong = address == null ? ALLOWED : wrong(address);
        if (address == null || wrong != null) {
            // A password with a slash in it stands where the path would be.
            boolean secret = text.indexOf('@') >= 0;
            setting.refuse(
                    secret
                            ? "invalid URL (not shown because it may contain a password)"
                            : OneLine.quoted(Urls.redact(text)),
                    (wrong == null ? ALLOWED : wrong) + (text.contains("${") ? " (write a variable as ${NAME})" : ""),
                    null);
            return null;
        }
        return address.getRawPath().isEmpty() ? UrlHost.withPath(address, path) : address;
    }

    /** Reads a URL to which paths are appended, and removes trailing slashes. */
    static @Nullable URI readBase(@Nullable Setting setting) {
        URI url = setting == null ? null : read(setting, "");
        if (setting == null || url == null) {
            return null;
        }
        if (url.getRawQuery() != null) {
            setting.refuse("URL has a query", "a base URL such as https://HOST/PATH", null);
            return null;
        }
        return URI.create(url.toString().replaceFirst("/+$", ""));
    }

    /** Returns the URL with the default path filled in, or null if {@link #read} would reject it. */
    static @Nullable URI parseValid(String text, String path) {
        URI url = parse(text);
        if (url == null || UrlHost.hasCredentials(text) || wrong(url) != null) {
            return null;
        }
        return url.getRawPath().isEmpty() ? UrlHost.withPath(url, path) : url;
    }

    /** Whether two addresses ask the same server for the same thing. */
    static String identity(URI address) {
        if (EventBusAddress.is(address)) {
            return address.toString();
        }
        int port = UrlHost.port(address) >= 0 ? UrlHost.port(address) : isHttps(address) ? 443 : 80;
        String target = address.getRawQuery() == null ? "" : '?' + address.getRawQuery();
        return (address.getScheme() + "://" + host(address)).toLowerCase(Locale.ROOT)
                + ':'
                + port
                + address.getRawPath()
                + target;
    }

    /** An IPv6 address has many spellings; reading one asks nobody. */
    private static String host(URI address) {
        String host = String.valueOf(UrlHost.host(address));
        if (!host.startsWith("[")) {
            return host;
        }
        try {
            return InetAddress.getByName(host).getHostAddress();
        } catch (UnknownHostException ofAnInterfaceThatIsNotHere) {
            return host;
        }
    }

    /** Whether the URL that was read from this setting uses HTTP only because no scheme was written. */
    static boolean isSchemeAssumed(Setting setting, URI url) {
        String text = setting.characters();
        return !isHttps(url) && !UrlHost.withScheme(text, false).equals(text);
    }

    static boolean isHttps(URI address) {
        return "https".equalsIgnoreCase(address.getScheme());
    }

    private static @Nullable String wrong(URI address) {
        String scheme = address.getScheme();
        if (scheme == null || address.isOpaque()) {
            return ALLOWED;
        }
        if (!scheme.equalsIgnoreCase("http") && !scheme.equalsIgnoreCase("https")) {
            return "a URL that starts with http:// or https://";
        }
        if (UrlHost.host(address) == null) {
            return "a host of letters, digits, dots, hyphens and underscores, and a port from 1 to 65535";
        }
        if (UrlHost.port(address) == 0 || UrlHost.port(address) > 65_535) {
            return "a port from 1 to 65535";
        }
        return address.getRawFragment() == null ? null : "a URL without a #fragment";
    }

    private static @Nullable URI parse(String text) {
        try {
            return new URI(text);
        } catch (URISyntaxException notAnAddress) {
            return null;
        }
    }
}
