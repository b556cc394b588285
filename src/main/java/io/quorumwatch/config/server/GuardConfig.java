package io.quorumwatch.config.server;

import io.quorumwatch.config.ListenAddress;
import io.quorumwatch.config.discovery.KubernetesConfig;
import io.quorumwatch.config.server.WebConfig.ServerTls;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/**
 * The settings of the admission webhook.
 *
 * @param tokenFile holds the secret part of the webhook's path
 * @param warnOnly whether a request that would be refused is allowed with a warning
 * @param reserveFor how long a deleted pod may take to serve again
 * @param clusters the pods of each guarded cluster, by its name
 * @hidden
 */
public record GuardConfig(
        ListenAddress listen,
        ServerTls tls,
        Path tokenFile,
        boolean warnOnly,
        Duration reserveFor,
        Map<String, KubernetesConfig> clusters) {

    public GuardConfig {
        clusters = Map.copyOf(clusters);
    }
}
