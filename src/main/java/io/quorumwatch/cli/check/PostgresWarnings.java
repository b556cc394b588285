package io.quorumwatch.cli.check;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.check.Protocol;
import java.util.List;

/** Finds a PostgreSQL write check that cannot work. It is no error, because everything else about the cluster can still be watched. */
final class PostgresWarnings {

    private PostgresWarnings() {}

    static List<ConfigWarning> of(ClusterConfig cluster) {
        var write = cluster.options().writeCheck();
        if (write == null || write.access().basicUser() != null || !writesToPostgres(cluster)) {
            return List.of();
        }
        return List.of(
                new ConfigWarning(
                        cluster.name() + ".write-check",
                        "no_login",
                        "the check cannot log in to PostgreSQL; use {basic-auth: {username: quorumwatch, password-file: FILE}}"));
    }

    private static boolean writesToPostgres(ClusterConfig cluster) {
        return Profiles.load().profile(cluster).json().plan().checks().stream()
                .anyMatch(check -> check.kind() == ClientCheck.Kind.WRITE && check.protocol() == Protocol.POSTGRES);
    }
}
