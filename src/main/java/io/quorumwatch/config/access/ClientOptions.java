package io.quorumwatch.config.access;

import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.Urls;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The inline credentials, headers and proxy of an HTTP client; part of {@link MemberConfig.Access}.
 *
 * @param basicPassword the basic authentication password, if there is no password file
 * @param authorization the {@code Authorization} header, if there is no bearer token file or basic authentication
 * @param headers additional request headers
 * @param proxy null for a direct connection
 * @param schemeAssumed whether the address was written without a scheme, so that its port may expect TLS
 * @param passwordOnDemand whether the password is meant for another port, so that plain HTTP gets it only after a 401
 * @hidden
 */
public record ClientOptions(
        @Nullable Secret basicPassword,
        @Nullable Authorization authorization,
        List<Header> headers,
        @Nullable Proxy proxy,
        boolean schemeAssumed,
        boolean passwordOnDemand) {

    public static final ClientOptions NONE = new ClientOptions(null, null, List.of(), null);

    public ClientOptions {
        headers = List.copyOf(headers);
    }

    /** Creates options for an address that is known to be right for its credentials. */
    public ClientOptions(
            @Nullable Secret basicPassword,
            @Nullable Authorization authorization,
            List<Header> headers,
            @Nullable Proxy proxy) {
        this(basicPassword, authorization, headers, proxy, false, false);
    }

    /** Compares the two precautions too, so that a reload applies a scheme that was added to an address. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ClientOptions that
                && Objects.equals(basicPassword, that.basicPassword)
                && Objects.equals(authorization, that.authorization)
                && headers.equals(that.headers)
                && Objects.equals(proxy, that.proxy)
                && schemeAssumed == that.schemeAssumed
                && passwordOnDemand == that.passwordOnDemand;
    }

    /** Part of a receiver's id, which the agents of a fleet compare, so the value must not change between releases. */
    @Override
    public int hashCode() {
        int login = 31 * Objects.hashCode(basicPassword) + Objects.hashCode(authorization);
        return 31 * (31 * login + headers.hashCode()) + Objects.hashCode(proxy);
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
