package io.quorumwatch.config.discovery;

import io.quorumwatch.config.AllowedHosts;
import io.quorumwatch.config.MemberConfig;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where members come from beside those that are written down.
 *
 * @param fileSd patterns of files in Prometheus' {@code file_sd} format, relative to the configuration file
 * @param directory the directory that relative patterns start from
 * @param dnsName the name to look up; null when DNS is not asked
 * @param dnsType {@code SRV}, {@code A} or {@code AAAA}
 * @param dnsPort the port of the members, needed for {@code A} and {@code AAAA}
 * @param access how to get at what is found: the cluster's own credentials and TLS
 * @param ignoreRoleLabel whether every discovered member has the default role
 * @param memberList the hosts of the cluster's own member list that are watched; null if the list adds no members
 * @param kubernetes null unless pods are discovered
 * @hidden
 */
public record DiscoverConfig(
        List<String> fileSd,
        Path directory,
        @Nullable String dnsName,
        String dnsType,
        int dnsPort,
        MemberConfig.Access access,
        boolean ignoreRoleLabel,
        @Nullable AllowedHosts memberList,
        @Nullable KubernetesConfig kubernetes) {

    public DiscoverConfig {
        fileSd = List.copyOf(fileSd);
    }

    /** Whether members can be found without a configured one. */
    public boolean hasSource() {
        return !fileSd.isEmpty() || dnsName != null || kubernetes != null;
    }

    /** Whether a member can leave the sources while it still runs. Kubernetes knows itself whether a pod is gone. */
    public boolean mayOmitRunningMembers() {
        return hasSource() && kubernetes == null;
    }

    /** Identifies the cluster in stored state, whatever its name and members are. */
    public String sourceKey() {
        return kubernetes != null ? kubernetes.pods() : fileSd + " " + dnsName + " " + dnsPort;
    }
}
