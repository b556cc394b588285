package io.quorumwatch.testing;

import io.quorumwatch.bus.ClientCheck;
import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.HeldBackBy;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Likelihood;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.MemberStatus;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.catalogue.CatalogueEntry;
import io.quorumwatch.catalogue.ConditionSpec;
import io.quorumwatch.catalogue.ThresholdRule;
import io.quorumwatch.catalogue.WorsenedByRestart;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.config.access.ClientOptions;
import io.quorumwatch.config.access.Secret;
import io.quorumwatch.config.alerting.HeartbeatConfig;
import io.quorumwatch.config.alerting.ReceiverMatch;
import io.quorumwatch.config.discovery.Pod;
import io.quorumwatch.profile.definition.LineRule;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Creates records with defaults for the components that most tests do not care about. */
public final class Records {

    private Records() {}

    public static MemberConfig.Access access(
            @Nullable Path bearerTokenFile,
            @Nullable String basicUser,
            @Nullable Path basicPasswordFile,
            @Nullable Path caFile,
            @Nullable String serverName,
            boolean insecureSkipVerify,
            MemberConfig.Access.@Nullable Identity identity) {
        return new MemberConfig.Access(
                bearerTokenFile,
                basicUser,
                basicPasswordFile,
                caFile,
                serverName,
                insecureSkipVerify,
                identity,
                ClientOptions.NONE);
    }

    public static AgentConfig agentConfig(
            AgentConfig.AgentSettings agent,
            AgentConfig.HttpSettings http,
            AgentConfig.NotifySettings notification,
            List<ClusterConfig> clusters) {
        return new AgentConfig(agent, http, notification, clusters, List.of(), null, null);
    }

    public static CatalogueEntry catalogueEntry(
            ConditionSpec spec,
            Availability availability,
            String summary,
            String description,
            @Nullable String remedy,
            @Nullable String blindSpot,
            List<String> explains,
            List<String> needs,
            @Nullable ThresholdRule rule,
            boolean secondOpinion) {
        return new CatalogueEntry(
                spec,
                availability,
                summary,
                description,
                remedy,
                blindSpot,
                explains,
                needs,
                rule,
                secondOpinion,
                WorsenedByRestart.ANY);
    }

    public static ClientCheck clientCheck(
            ClientCheck.Kind kind, ClientCheck.Outcome outcome, Instant at, double seconds, @Nullable String error) {
        return new ClientCheck(kind, outcome, at, seconds, error, null, null, null, Map.of(), null);
    }

    public static ClientCheck clientCheck(
            ClientCheck.Kind kind,
            ClientCheck.Outcome outcome,
            Instant at,
            double seconds,
            @Nullable String error,
            ClientCheck.@Nullable Fault fault) {
        return new ClientCheck(kind, outcome, at, seconds, error, fault, null, null, Map.of(), null);
    }

    public static IncidentCondition condition(
            String condition,
            @Nullable String subject,
            Severity severity,
            Instant since,
            boolean firing,
            @Nullable HeldBackBy heldBackBy,
            boolean flapping) {
        return new IncidentCondition(condition, subject, severity, since, firing, heldBackBy, flapping, false);
    }

    public static MemberStatus.Connection connection(
            Instant at, @Nullable ScrapeFailure failure, @Nullable String error, @Nullable Instant certificateExpiry) {
        return new MemberStatus.Connection(at, failure, error, certificateExpiry, null, null);
    }

    public static HeartbeatConfig heartbeatConfig(
            String url, @Nullable Path urlFile, MemberConfig.Access access, Duration interval) {
        return new HeartbeatConfig(url, urlFile, access, interval, "POST");
    }

    public static AgentConfig.HttpSettings httpSettings(String host, int port, @Nullable Path webConfigFile) {
        return new AgentConfig.HttpSettings(host, port, webConfigFile, true, null, null, null, List.of(), null);
    }

    public static LineRule lineRule(
            EventKind kind, LineRule.By by, String words, @Nullable String target, List<String> notTargets) {
        return new LineRule(kind, by, words, target, notTargets, kind.word(), List.of(), Set.of());
    }

    public static MemberConfig.LogSource logSource(String kind, Map<String, String> settings) {
        return new MemberConfig.LogSource(kind, settings, MemberConfig.Access.PLAIN);
    }

    public static MemberStatus memberStatus(
            MemberStatus.@Nullable Connection connection,
            @Nullable Boolean healthy,
            @Nullable String clusterId,
            @Nullable List<MemberStatus.Peer> members,
            List<String> knownIds,
            boolean roleUncertain,
            @Nullable List<MemberStatus.Alarm> alarms,
            @Nullable String probesUnavailable) {
        return new MemberStatus(
                connection,
                healthy,
                clusterId,
                members,
                knownIds,
                roleUncertain,
                alarms,
                probesUnavailable,
                null,
                List.of(),
                List.of(),
                List.of(),
                Map.of());
    }

    public static Pod pod(
            String namespace,
            @Nullable String uid,
            @Nullable String address,
            Pod.State state,
            String detail,
            @Nullable Instant oomKilledAt) {
        return new Pod(namespace, uid, address, state, detail, oomKilledAt, false, null, null);
    }

    public static RankedCause rankedCause(
            String cause,
            Likelihood likelihood,
            List<String> subjects,
            List<String> supporting,
            List<String> against,
            List<String> unknown,
            String next,
            List<String> explains,
            boolean recovered,
            @Nullable String headline,
            boolean disruptive,
            boolean alternative,
            List<String> restarts) {
        return new RankedCause(
                cause,
                likelihood,
                subjects,
                supporting,
                against,
                unknown,
                next,
                explains,
                recovered,
                headline,
                disruptive,
                alternative,
                restarts,
                false,
                null);
    }

    public static MemberReading reading(
            String watched,
            String member,
            String role,
            Instant askedAt,
            Instant answeredAt,
            @Nullable ScrapeFailure failure,
            boolean extra,
            boolean restarted,
            Signals signals,
            Map<String, Boolean> links,
            @Nullable String identity,
            @Nullable String group,
            @Nullable String network) {
        return new MemberReading(
                watched,
                member,
                role,
                askedAt,
                answeredAt,
                failure,
                extra,
                restarted,
                signals,
                links,
                identity,
                group,
                network,
                null,
                null,
                MemberStatus.NONE,
                null);
    }

    public static ReceiverConfig receiverConfig(
            ReceiverConfig.Kind kind,
            String url,
            @Nullable Path urlFile,
            MemberConfig.Access access,
            @Nullable Secret secret,
            String minSeverity,
            ReceiverMatch match) {
        return new ReceiverConfig(kind, url, urlFile, access, secret, minSeverity, match, false);
    }
}
