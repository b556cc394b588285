package io.quorumwatch.config;

import io.quorumwatch.config.alerting.AlertLabels;
import io.quorumwatch.config.alerting.HeartbeatConfig;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.config.server.GuardConfig;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A whole configuration file.
 *
 * @param agent the agent itself
 * @param http where and how it serves
 * @param notification whom it tells
 * @param clusters what it watches, names unique
 * @param maintenance work on them that is declared
 * @param fleet the other agents that share the work; null for a single agent
 * @param guard the Kubernetes admission webhook; null if it is off
 */
public record AgentConfig(
        AgentSettings agent,
        HttpSettings http,
        NotifySettings notification,
        List<ClusterConfig> clusters,
        List<Maintenance> maintenance,
        @Nullable FleetConfig fleet,
        @Nullable GuardConfig guard) {

    /**
     * Internal.
     *
     * @hidden
     */
    public AgentConfig {
        clusters = List.copyOf(clusters);
        maintenance = List.copyOf(maintenance);
    }

    /**
     * The same configuration with other clusters, as discovery makes it.
     *
     * @hidden
     */
    public AgentConfig withClusters(List<ClusterConfig> changed) {
        return new AgentConfig(agent, http, notification, changed, maintenance, fleet, guard);
    }

    /**
     * Returns a copy with other agent settings.
     *
     * @hidden
     */
    public AgentConfig withAgent(AgentSettings changed) {
        return new AgentConfig(changed, http, notification, clusters, maintenance, fleet, guard);
    }

    /**
     * Returns a copy with other HTTP settings.
     *
     * @hidden
     */
    public AgentConfig withHttp(HttpSettings changed) {
        return new AgentConfig(agent, changed, notification, clusters, maintenance, fleet, guard);
    }

    /**
     * Returns a copy with other notification settings.
     *
     * @hidden
     */
    public AgentConfig withNotification(NotifySettings changed) {
        return new AgentConfig(agent, http, changed, clusters, maintenance, fleet, guard);
    }

    /**
     * Returns a copy with other fleet settings; null makes it a single agent.
     *
     * @hidden
     */
    public AgentConfig withFleet(@Nullable FleetConfig changed) {
        return new AgentConfig(agent, http, notification, clusters, maintenance, changed, guard);
    }

    /**
     * The keys whose new values have no effect before the next start of an agent that was started with this configuration.
     *
     * @hidden
     */
    public List<String> needingRestart(AgentConfig next) {
        List<String> keys = new ArrayList<>();
        if (!agent.id().equals(next.agent.id())) {
            keys.add("agent.id");
        }
        if (!Objects.equals(agent.journalDirectory(), next.agent.journalDirectory())) {
            keys.add("agent.journal-directory");
        }
        if (!http.host().equals(next.http.host())
                || http.port() != next.http.port()
                || http.enabled() != next.http.enabled()) {
            keys.add("http.listen");
        }
        if (!Objects.equals(http.healthListen(), next.http.healthListen())) {
            keys.add("http.health-listen");
        }
        if (!Objects.equals(FleetConfig.fixed(fleet), FleetConfig.fixed(next.fleet))) {
            keys.add("fleet");
        }
        if (!Objects.equals(guard == null ? null : guard.listen(), next.guard == null ? null : next.guard.listen())) {
            keys.add("guard.listen");
        }
        return keys;
    }

    /**
     * How many members all clusters have together.
     *
     * @hidden
     */
    public int memberCount() {
        return clusters.stream().mapToInt(cluster -> cluster.members().size()).sum();
    }

    /**
     * @param id the agent's name in logs, metrics and health; the host name by default
     * @param journalDirectory where what must survive a restart is kept; null when it is switched off ({@code none})
     * @param maxMembers the most members that the agent monitors, over all clusters
     * @param fleetAllow the hosts beside its peers that may connect to its membership port
     * @hidden
     */
    public record AgentSettings(String id, @Nullable Path journalDirectory, int maxMembers, AllowedHosts fleetAllow) {

        public static final int DEFAULT_MAX_MEMBERS = 20_000;

        AgentSettings withFleetAllow(AllowedHosts hosts) {
            return new AgentSettings(id, journalDirectory, maxMembers, hosts);
        }
    }

    /**
     * @param host the address to listen on
     * @param port the port to listen on; 0 picks one
     * @param webConfigFile TLS and basic authentication in the Prometheus exporter toolkit's format
     * @param enabled false if the agent starts no HTTP server
     * @param externalUrl the base URL of links to the agent, without a trailing slash
     * @param writeTokenFile the file with the bearer token for API writes; null if writes are disabled
     * @param healthListen the address of the port for probes; null if it is off
     * @param acknowledgeUsers the users of {@code webConfigFile} who may acknowledge without the token
     * @param reserveTokenFile the file with a token that can only reserve restarts and release them by holder; null if there is none
     * @hidden
     */
    public record HttpSettings(
            String host,
            int port,
            @Nullable Path webConfigFile,
            boolean enabled,
            @Nullable URI externalUrl,
            @Nullable Path writeTokenFile,
            @Nullable ListenAddress healthListen,
            List<String> acknowledgeUsers,
            @Nullable Path reserveTokenFile) {

        /** No HTTP server ({@code listen: none}). */
        public static final HttpSettings DISABLED =
                new HttpSettings("127.0.0.1", 0, null, false, null, null, null, List.of(), null);

        public HttpSettings {
            acknowledgeUsers = List.copyOf(acknowledgeUsers);
        }

        /** Returns the settings of an enabled server on another address. */
        public HttpSettings withListen(String newHost, int newPort) {
            return new HttpSettings(
                    newHost,
                    newPort,
                    webConfigFile,
                    true,
                    externalUrl,
                    writeTokenFile,
                    healthListen,
                    acknowledgeUsers,
                    reserveTokenFile);
        }

        public HttpSettings withExternalUrl(@Nullable URI url) {
            return new HttpSettings(
                    host,
                    port,
                    webConfigFile,
                    enabled,
                    url,
                    writeTokenFile,
                    healthListen,
                    acknowledgeUsers,
                    reserveTokenFile);
        }

        public HttpSettings withWriteTokenFile(@Nullable Path file) {
            return new HttpSettings(
                    host,
                    port,
                    webConfigFile,
                    enabled,
                    externalUrl,
                    file,
                    healthListen,
                    acknowledgeUsers,
                    reserveTokenFile);
        }

        /** Whether the port for probes is this one. Vert.x would not fail, but distribute its connections over both servers. */
        public boolean hasHealthPort(int other) {
            return healthListen != null && other != 0 && healthListen.port() == other;
        }
    }

    /**
     * @param alertmanagers base addresses of Alertmanagers
     * @param webhooks receivers of signed webhooks
     * @param receivers all receivers with their settings, including those of the first two lists; only these are notified
     * @param runbookUrl the runbook that notifications link to; null for the one that the agent serves
     * @param heartbeat the dead man's switch, or null
     * @param labels what the labels of all alerts share
     * @param configuredSeverities the severity labels that the file changes, without the default
     * @hidden
     */
    public record NotifySettings(
            List<String> alertmanagers,
            List<Webhook> webhooks,
            List<ReceiverConfig> receivers,
            @Nullable URI runbookUrl,
            @Nullable HeartbeatConfig heartbeat,
            AlertLabels labels,
            Map<String, String> configuredSeverities) {

        public NotifySettings {
            configuredSeverities = Map.copyOf(configuredSeverities);
            alertmanagers = List.copyOf(alertmanagers);
            webhooks = List.copyOf(webhooks);
            receivers = List.copyOf(receivers);
        }

        /** Creates settings for receivers without credentials. */
        public NotifySettings(List<String> alertmanagers, List<Webhook> webhooks) {
            this(
                    alertmanagers,
                    webhooks,
                    ReceiverConfig.listOf(alertmanagers, webhooks),
                    null,
                    null,
                    AlertLabels.NONE,
                    Map.of());
        }

        public NotifySettings withHeartbeat(@Nullable HeartbeatConfig changed) {
            return new NotifySettings(
                    alertmanagers, webhooks, receivers, runbookUrl, changed, labels, configuredSeverities);
        }

        /** Whether any receiver is an Alertmanager. */
        public boolean hasAlertmanager() {
            return receivers.stream().anyMatch(each -> each.kind() == ReceiverConfig.Kind.ALERTMANAGER);
        }

        public NotifySettings withLabels(AlertLabels changed) {
            return withLabels(changed, configuredSeverities);
        }

        NotifySettings withLabels(AlertLabels changed, Map<String, String> configured) {
            return new NotifySettings(alertmanagers, webhooks, receivers, runbookUrl, heartbeat, changed, configured);
        }

        @Override
        public String toString() {
            return "NotifySettings" + receivers;
        }
    }

    /**
     * @param url where to post
     * @param secretFile the file with the signing secret
     * @hidden
     */
    public record Webhook(String url, @Nullable Path secretFile) {

        @Override
        public String toString() {
            return "Webhook[url=" + Urls.redact(url) + ", secretFile=" + secretFile + ']';
        }
    }
}
