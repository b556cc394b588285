package io.quorumwatch.config;

import io.quorumwatch.config.access.ClientOptions;
import io.quorumwatch.config.discovery.Pod;
import java.net.URI;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One member of a cluster.
 *
 * @param name its name, the {@code member} label
 * @param role what it is in the cluster, one of the profile's roles
 * @param metrics where its metrics page is; null when it is known from its logs only
 * @param access how to get at the page
 * @param logs where its log is
 * @param pod null unless it was discovered in Kubernetes
 * @param host the key {@code host}; see {@link #declaredHost}
 * @hidden
 */
public record MemberConfig(
        String name,
        String role,
        @Nullable URI metrics,
        Access access,
        @Nullable LogSource logs,
        @Nullable Pod pod,
        @Nullable String host) {

    /** Creates a member that is not a discovered pod, and declares no host. */
    public MemberConfig(String name, String role, @Nullable URI metrics, Access access, @Nullable LogSource logs) {
        this(name, role, metrics, access, logs, null, null);
    }

    public MemberConfig withPod(@Nullable Pod current) {
        return new MemberConfig(name, role, metrics, access, logs, current, host);
    }

    public MemberConfig withHost(@Nullable String declared) {
        return new MemberConfig(name, role, metrics, access, logs, pod, declared);
    }

    /** The key {@code host}, or else the node of its pod; null if it has neither. */
    public @Nullable String declaredHost() {
        return host != null || pod == null ? host : pod.host();
    }

    /** Whether at most the host and the state of the pod differ, so that the member's history still applies. */
    public boolean isSameMember(MemberConfig other) {
        return equals(other) || withPod(other.pod).withHost(other.host).equals(other);
    }

    /** The address of the page in the one form that all its spellings share; null without a page. */
    public @Nullable String address() {
        return metrics == null ? null : HttpAddress.identity(metrics);
    }

    /** Returns the URL without secrets, for any output; null if the member has none. */
    public @Nullable String displayUrl() {
        return metrics == null ? null : Urls.redact(metrics);
    }

    @Override
    public String toString() {
        return "MemberConfig[name=" + name + ", role=" + role + ", metrics=" + displayUrl() + ", access=" + access
                + ", logs=" + logs + ']';
    }

    /** Whether it has no page to look at, and tells of itself by its log alone. */
    public boolean isKnownFromLogAlone() {
        return metrics == null && logs != null;
    }

    /**
     * Credentials and TLS towards the member. Secrets are files, read when a connection is made.
     *
     * @param bearerTokenFile file with a bearer token
     * @param basicUser user name of basic authentication
     * @param basicPasswordFile file with its password
     * @param caFile certificates to trust instead of the system's
     * @param serverName the name that the member's certificate must carry, when it is not the address's host
     * @param insecureSkipVerify accept any certificate
     * @param identity the certificate that we show when the member asks who we are; null when we have none
     * @param client inline credentials, headers and proxy
     */
    public record Access(
            @Nullable Path bearerTokenFile,
            @Nullable String basicUser,
            @Nullable Path basicPasswordFile,
            @Nullable Path caFile,
            @Nullable String serverName,
            boolean insecureSkipVerify,
            @Nullable Identity identity,
            ClientOptions client) {

        /**
         * Who we are for members that ask for a certificate.
         *
         * @param certificateFile certificates, ours first
         * @param keyFile the key of the first of them
         */
        public record Identity(Path certificateFile, Path keyFile) {}

        /** Without a certificate of ours. */
        public Access(
                @Nullable Path bearerTokenFile,
                @Nullable String basicUser,
                @Nullable Path basicPasswordFile,
                @Nullable Path caFile,
                @Nullable String serverName,
                boolean insecureSkipVerify) {
            this(
                    bearerTokenFile,
                    basicUser,
                    basicPasswordFile,
                    caFile,
                    serverName,
                    insecureSkipVerify,
                    null,
                    ClientOptions.NONE);
        }

        /** No credentials, the system's certificates. */
        public static final Access PLAIN = new Access(null, null, null, null, null, false);

        /** Returns a copy for an address that was written without a scheme. */
        Access withSchemeAssumed() {
            return with(true, client.passwordOnDemand());
        }

        /** Returns a copy whose password goes over plain HTTP only after a 401. */
        Access withPasswordOnDemand() {
            return with(client.schemeAssumed(), true);
        }

        private Access with(boolean schemeAssumed, boolean passwordOnDemand) {
            return new Access(
                    bearerTokenFile,
                    basicUser,
                    basicPasswordFile,
                    caFile,
                    serverName,
                    insecureSkipVerify,
                    identity,
                    new ClientOptions(
                            client.basicPassword(),
                            client.authorization(),
                            client.headers(),
                            client.proxy(),
                            schemeAssumed,
                            passwordOnDemand));
        }

        /** A configured header counts, because it may hold a token. */
        public boolean hasCredentials() {
            return bearerTokenFile != null
                    || basicUser != null
                    || client.authorization() != null
                    || !client.headers().isEmpty();
        }

        /** Whether anything is said about TLS, which only an {@code https} address can have. */
        public boolean speaksTls() {
            return caFile != null || serverName != null || insecureSkipVerify || identity != null;
        }
    }

    /**
     * Where a member's log comes from.
     *
     * @param kind {@code journal}, {@code gateway}, {@code file} or {@code push}
     * @param settings the kind's own settings: {@code unit}, {@code url}, {@code path}
     * @param access the HTTP client settings of a gateway
     */
    public record LogSource(String kind, Map<String, String> settings, Access access) {

        public LogSource {
            settings = Map.copyOf(settings);
        }

        /** Returns the settings in key order with the URL redacted, for any output. */
        public Map<String, String> displaySettings() {
            Map<String, String> shown = new TreeMap<>(settings);
            shown.computeIfPresent("url", (key, url) -> Urls.redact(url));
            return shown;
        }

        @Override
        public String toString() {
            return "LogSource[kind=" + kind + ", settings=" + displaySettings() + ']';
        }
    }
}
