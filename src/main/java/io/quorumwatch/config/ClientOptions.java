package io.quorumwatch.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The inline credentials, headers and proxy of an HTTP client; part of {@link MemberConfig.Access}.
 *
 * @param basicPassword the basic authentication password, if there is no password file
 * @param authorization the {@code Authorization} header, if there is no bearer token file or basic authentication
 * @param headers additional request headers
 * @param proxy null for a direct connection
 */
public record ClientOptions(
        @Nullable Secret basicPassword,
        @Nullable Authorization authorization,
        List<Header> headers,
        @Nullable Proxy proxy) {

    public static final ClientOptions NONE = new ClientOptions(null, null, List.of(), null);

    public ClientOptions {
        headers = List.copyOf(headers);
    }

    /** Credentials and their scheme, such as {@code Bearer}. */
    public record Authorization(String type, Secret credentials) {}

    /** A request header. Every value is treated as a secret. */
    public record Header(String name, Secret value) {}

    /** An HTTP or SOCKS5 proxy. An IPv6 host has no brackets. */
    public record Proxy(
            boolean socks, String host, int port, @Nullable Login login) {}

    /** A user name and password. */
    public record Login(String username, Secret password) {

        /** Some services put a token in the user name. */
        @Override
        public String toString() {
            return Urls.REDACTED;
        }
    }
}
