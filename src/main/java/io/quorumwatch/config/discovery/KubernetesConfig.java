package io.quorumwatch.config.discovery;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The settings of {@code discover.kubernetes}.
 *
 * @param selector a label selector in the syntax of {@code kubectl}
 * @param port the number or name of the container port to scrape
 * @param host the members' host name, with the placeholders {@code {pod}}, {@code {svc}} and {@code {ip}}; null for each pod's own DNS name
 * @param scheme null for HTTPS if the cluster has TLS settings
 * @param path null for the profile's
 * @param kubeconfig null for the service account of the agent's pod
 * @param context null for the kubeconfig's current context
 * @hidden
 */
public record KubernetesConfig(
        String namespace,
        String selector,
        String port,
        @Nullable String host,
        @Nullable String scheme,
        @Nullable String path,
        @Nullable Path kubeconfig,
        @Nullable String context) {

    /** Names the selected pods in messages. Stored state is matched by it, so the text must not change. */
    public String pods() {
        return "pods " + selector + " in " + namespace + (context == null ? "" : " of " + context);
    }
}
