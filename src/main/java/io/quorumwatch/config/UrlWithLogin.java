package io.quorumwatch.config;

import io.quorumwatch.config.access.ClientOptions.Login;
import io.quorumwatch.config.access.ClientOptions.Proxy;
import io.quorumwatch.config.access.Secret;
import io.quorumwatch.config.access.UrlHost;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A URL and the {@code user:password@} that was removed from it, so that no output can show it. */
record UrlWithLogin(URI url, @Nullable Login login) {

    private static final Pattern LOGIN =
            Pattern.compile("(?i)(?<scheme>https?://)(?<user>[^/?#:]*)(?::(?<password>[^/?#]*))?@(?<rest>.*)");

    /** Returns null after reporting a problem. */
    static @Nullable UrlWithLogin read(Setting setting, String defaultPath) {
        if (LOGIN.matcher(setting.characters()).lookingAt()) {
            String text = SecretSetting.text(setting);
            UrlWithLogin parsed = text == null ? null : parse(text, defaultPath);
            if (text != null && parsed == null) {
                SecretSetting.refuse(setting, "a URL with a percent-encoded user and password");
            }
            return parsed;
        }
        if (setting.characters().matches("[^:.]+")) {
            // Probably a token that was pasted in place of the URL.
            SecretSetting.refuse(setting, "a URL such as https://HOST/PATH");
            return null;
        }
        URI url = HttpAddress.read(setting, defaultPath);
        return url == null ? null : new UrlWithLogin(url, null);
    }

    /** Returns null for {@code none}, or after reporting a problem. */
    static @Nullable Proxy readProxy(Setting setting) {
        String text = SecretSetting.text(setting);
        if (text == null || text.equals("none")) {
            return null;
        }
        boolean socks = text.matches("(?i)socks5h?://.*");
        UrlWithLogin parsed = parse("http://" + text.replaceFirst("(?i)^(http|socks5h?)://", ""), "/");
        if (parsed == null || !parsed.url.getRawPath().equals("/")) {
            SecretSetting.refuse(setting, "an http or socks5 URL without a path, or none");
            return null;
        }
        int port = UrlHost.port(parsed.url);
        String host = String.valueOf(UrlHost.host(parsed.url)).replaceAll("[\\[\\]]", "");
        return new Proxy(socks, host, port >= 0 ? port : socks ? 1080 : 80, parsed.login);
    }

    private static @Nullable UrlWithLogin parse(String text, String defaultPath) {
        Matcher parts = LOGIN.matcher(text);
        boolean hasLogin = parts.matches();
        URI url = HttpAddress.parseValid(hasLogin ? parts.group("scheme") + parts.group("rest") : text, defaultPath);
        try {
            Login login = hasLogin
                    ? new Login(decode(parts.group("user")), new Secret.Inline(decode(parts.group("password"))))
                    : null;
            return url == null ? null : new UrlWithLogin(url, login);
        } catch (IllegalArgumentException invalidEscape) {
            return null;
        }
    }

    private static String decode(@Nullable String text) {
        return text == null ? "" : URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
