package io.quorumwatch.cli.check;

import io.quorumwatch.config.AgentConfig.HttpSettings;
import io.quorumwatch.config.ListenAddress;
import io.quorumwatch.config.access.UrlHost;
import io.quorumwatch.config.server.WebConfig;
import java.util.Optional;

/** Warns that other hosts can use the agent without a login. */
public final class OpenPortWarning {

    private OpenPortWarning() {}

    /** Logs the warning if it applies. */
    public static void log(HttpSettings http, WebConfig web) {
        of(http, web).ifPresent(ConfigWarning::log);
    }

    static Optional<ConfigWarning> of(HttpSettings http, WebConfig web) {
        String address = new ListenAddress(http.host(), http.port()).toString();
        boolean authenticates =
                !web.users().isEmpty() || (web.tls() != null && web.tls().clientAuth() == WebConfig.ClientAuth.REQUIRE);
        if (!http.enabled() || authenticates || UrlHost.isLoopback(address)) {
            return Optional.empty();
        }
        return Optional.of(new ConfigWarning(
                "http.listen",
                "no_login",
                "the API and the web UI on " + address + " need no login; unless the network restricts access,"
                        + " set http.web-config-file or listen on 127.0.0.1"));
    }
}
