package io.quorumwatch.config;

import io.quorumwatch.config.MemberConfig.Access;
import io.quorumwatch.config.access.ClientOptions;
import io.quorumwatch.config.access.ClientOptions.Header;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Optional settings of one cluster. Start from {@link #DEFAULTS} and use the {@code with} methods.
 *
 * @param probeEvery interval of the profile's read-only API probes; null if probes are disabled
 * @param reconnectEvery how often a new connection to each member is tested where no API probes do so
 * @param notReadyOnPage whether every page makes the cluster {@code not_ready}, even while it serves
 * @param labels added to the cluster's notifications, for routing
 * @param agents the fleet agents that may monitor the cluster; empty if any may
 * @param writeCheck null unless the agent may write to the cluster
 * @param backup null unless the cluster's backups are monitored
 * @hidden
 */
public record ClusterOptions(
        @Nullable Duration probeEvery,
        Duration reconnectEvery,
        boolean notReadyOnPage,
        Map<String, String> labels,
        List<String> agents,
        @Nullable WriteCheck writeCheck,
        @Nullable Backup backup) {

    /**
     * The settings of {@code backup}.
     *
     * @param files an absolute path whose parts may be globs; null if the backup job reports over HTTP instead
     * @param minBytes the size below which a file is a failed backup; null for the default, which depends on the file's type
     * @param severity {@code warning}, {@code page} or {@code critical}
     */
    public record Backup(
            Duration maxAge, @Nullable Path files, @Nullable Long minBytes, String severity) {

        public static final String DEFAULT_SEVERITY = "warning";

        /** The condition that these settings turn on. */
        public static final String CONDITION = "backup-overdue";

        /** The further condition that {@code files} turns on. */
        public static final String UNREADABLE = "backup-unreadable";
    }

    /** The settings of {@code write-check}. Its credentials and its TLS settings, where it has them, replace those of the member. */
    public record WriteCheck(Duration every, Access access) {
        public static final WriteCheck DEFAULT = new WriteCheck(Duration.ofSeconds(10), Access.PLAIN);

        /** The settings for checking a member that has these. Headers alone, such as a namespace, are added to the member's login. */
        public Access over(Access member) {
            List<Header> own = access.client().headers();
            Predicate<String> isSet =
                    name -> own.stream().anyMatch(header -> header.name().equalsIgnoreCase(name));
            Access login = AccessReader.hasCredentials(access) || isSet.test("Authorization") ? access : member;
            List<Header> headers = Stream.concat(
                            login.client().headers().stream().filter(header -> !isSet.test(header.name())),
                            own.stream())
                    .toList();
            Access tls = access.speaksTls() ? access : member;
            ClientOptions.Proxy proxy =
                    (access.client().proxy() == null ? member : access).client().proxy();
            return new Access(
                    login.bearerTokenFile(),
                    login.basicUser(),
                    login.basicPasswordFile(),
                    tls.caFile(),
                    tls.serverName(),
                    tls.insecureSkipVerify(),
                    tls.identity(),
                    new ClientOptions(
                            login.client().basicPassword(),
                            login.client().authorization(),
                            headers,
                            proxy,
                            member.client().schemeAssumed(),
                            member.client().passwordOnDemand()));
        }
    }

    public static final ClusterOptions DEFAULTS =
            new ClusterOptions(Duration.ofSeconds(10), Duration.ofSeconds(30), false, Map.of(), List.of(), null, null);

    public ClusterOptions {
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
        agents = List.copyOf(agents);
    }

    /** Returns a copy with another probe interval; null disables probes. */
    public ClusterOptions withProbeEvery(@Nullable Duration interval) {
        return new ClusterOptions(interval, reconnectEvery, notReadyOnPage, labels, agents, writeCheck, backup);
    }

    public ClusterOptions withReconnectEvery(Duration interval) {
        return new ClusterOptions(probeEvery, interval, notReadyOnPage, labels, agents, writeCheck, backup);
    }

    public ClusterOptions withNotReadyOnPage(boolean enabled) {
        return new ClusterOptions(probeEvery, reconnectEvery, enabled, labels, agents, writeCheck, backup);
    }

    public ClusterOptions withLabels(Map<String, String> changed) {
        return new ClusterOptions(probeEvery, reconnectEvery, notReadyOnPage, changed, agents, writeCheck, backup);
    }

    public ClusterOptions withAgents(List<String> changed) {
        return new ClusterOptions(probeEvery, reconnectEvery, notReadyOnPage, labels, changed, writeCheck, backup);
    }

    public ClusterOptions withWriteCheck(@Nullable WriteCheck changed) {
        return new ClusterOptions(probeEvery, reconnectEvery, notReadyOnPage, labels, agents, changed, backup);
    }

    public ClusterOptions withBackup(@Nullable Backup changed) {
        return new ClusterOptions(probeEvery, reconnectEvery, notReadyOnPage, labels, agents, writeCheck, changed);
    }
}
