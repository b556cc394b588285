package io.quorumwatch.source.discovery;

import io.quorumwatch.config.AllowedHosts;
import io.quorumwatch.config.MemberConfig;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Everything but scrapes from which a roster decides which members to watch.
 *
 * @param discovered what files, DNS and Kubernetes return now, including members that the roster will drop
 * @param memberList the allowed hosts of the cluster's own member list; null if that is not followed
 * @param tls whether the cluster has TLS settings, which rule out plain HTTP addresses
 */
public record RosterInputs(
        List<MemberConfig> configured,
        List<MemberConfig> discovered,
        @Nullable AllowedHosts memberList,
        boolean tls) {}
