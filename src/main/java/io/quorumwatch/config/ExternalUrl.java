package io.quorumwatch.config;

import io.quorumwatch.config.AgentConfig.HttpSettings;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Determines the URL at which operators reach the agent.
 *
 * @hidden
 */
public final class ExternalUrl {

    private final boolean enabled;
    private final String scheme;
    private final String host;

    /** Blocks briefly to read the host name if the server listens on all interfaces. */
    public ExternalUrl(HttpSettings server, boolean tls) {
        enabled = server.enabled();
        scheme = tls ? "https://" : "http://";
        host = server.host().matches("[0.:]+") ? HostName.find() : server.host();
    }

    /**
     * Returns {@code http.external-url}, or else the server's own URL, without a trailing slash; null if there is neither.
     *
     * @param port the port that the server is bound to
     */
    public @Nullable String resolve(HttpSettings current, IntSupplier port) {
        if (current.externalUrl() != null) {
            return current.externalUrl().toString();
        }
        return enabled ? scheme + new ListenAddress(host, port.getAsInt()) : null;
    }
}
