package io.quorumwatch.config;

import io.quorumwatch.config.AgentConfig.AgentSettings;
import io.quorumwatch.config.AgentConfig.HttpSettings;
import io.quorumwatch.config.AgentConfig.NotifySettings;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.config.profile.ConfigVocabulary;
import io.quorumwatch.config.server.GuardConfig;
import io.quorumwatch.internal.Unicode;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the whole file: the agent itself, how it serves, whom it tells, the clusters, and the work on them. */
final class AgentReader {

    private final ConfigVocabulary vocabulary;
    private final FilePaths files;
    private final ListenAddress defaultListen;

    /** {@code defaultListen} applies if the file has neither {@code listen} nor {@code health-listen}. */
    AgentReader(ConfigVocabulary vocabulary, FilePaths files, ListenAddress defaultListen) {
        this.defaultListen = defaultListen;
        this.vocabulary = vocabulary;
        this.files = files;
    }

    AgentConfig read(Section root, boolean embedded) {
        Section agentSection = root.section("agent");
        ClusterOptions defaults =
                ClusterOptions.DEFAULTS.withNotReadyOnPage(agentSection.flag("not-ready-on-page", false));
        AgentSettings agent = agent(agentSection);
        Section httpSection = root.section("http");
        Setting healthListen = httpSection.find("health-listen");
        HttpSettings http = http(httpSection, healthListen);
        NotifySettings notification = NotifyReader.read(root.section("notify"), files);
        List<ClusterConfig> clusters = new ClusterReader(vocabulary, files, defaults).readAll(root, embedded);
        List<Maintenance> maintenance = MaintenanceReader.readAll(root.items("maintenance"));
        FleetReader.Fleet fleet = FleetReader.read(
                root.find("fleet"), files, agent.id(), agentSection.keys().contains("id"));
        GuardConfig guard =
                KubernetesReader.guard(root.find("guard"), files, clusters, agent.journalDirectory() != null);
        if (healthListen != null
                && ((http.enabled() && http.hasHealthPort(http.port()))
                        || (guard != null && http.hasHealthPort(guard.listen().port())))) {
            healthListen.refuse("a port that neither http.listen nor guard.listen has");
        }
        root.close();
        return fleet == null
                ? new AgentConfig(agent, http, notification, clusters, maintenance, null, guard)
                : new AgentConfig(
                        agent.withFleetAllow(fleet.allow()),
                        http,
                        notification,
                        clusters,
                        maintenance,
                        fleet.config(),
                        guard);
    }

    private AgentSettings agent(Section section) {
        Setting id = section.find("id");
        Setting journal = section.find("journal-directory");
        Setting limit = section.find("max-members");
        Long maxMembers = limit == null ? null : limit.wholeNumber(1, 1_000_000);
        section.close();
        String name = id == null ? HostName.find() : Names.one(id);
        return new AgentSettings(
                name == null ? "" : name,
                journal == null ? defaultJournal(section) : journal(journal),
                maxMembers == null ? AgentSettings.DEFAULT_MAX_MEMBERS : maxMembers.intValue(),
                AllowedHosts.NONE);
    }

    private Path defaultJournal(Section agent) {
        Optional<Path> found = DefaultJournal.find(files.file(), agent.environment(), Path.of(""));
        // A check of the syntax does not run as the agent's user.
        if (found.isEmpty() && files.readsSecrets()) {
            agent.warn(
                    "journal-directory",
                    "not set, and this user has no writable home directory, so the state follows the working directory",
                    "an absolute path");
        }
        return found.orElse(DefaultJournal.IN_WORKING_DIRECTORY.toAbsolutePath());
    }

    /** The journal is the agent's own state and no part of the configuration: it starts from the working directory. */
    private static @Nullable Path journal(Setting setting) {
        String allowed = "the path of a directory, or none";
        String text = setting.pathText(allowed);
        if (text == null || text.equals("none")) {
            return null;
        }
        try {
            return Path.of(text);
        } catch (InvalidPathException notAPath) {
            setting.refuse(Unicode.expectedPath(text, allowed));
            return null;
        }
    }

    private HttpSettings http(Section section, @Nullable Setting healthListen) {
        Setting listen = section.find("listen");
        Path webConfig = files.possiblyEmpty(section.find("web-config-file"));
        URI externalUrl = HttpAddress.readBase(section.find("external-url"));
        Path writeToken = files.secret(section.find("write-token-file"));
        Path reserveToken = files.secret(section.find("reserve-token-file"));
        List<String> acknowledgeUsers = acknowledgeUsers(section);
        section.close();
        boolean enabled = listen == null || !listen.characters().equals("none");
        ListenAddress address = listen == null && healthListen == null
                ? defaultListen
                : Objects.requireNonNullElse(listen(listen), ListenAddress.DEFAULT);
        return new HttpSettings(
                address.host(),
                address.port(),
                webConfig,
                enabled,
                externalUrl,
                writeToken,
                listen(healthListen),
                acknowledgeUsers,
                reserveToken);
    }

    private static List<String> acknowledgeUsers(Section http) {
        Setting users = http.find("acknowledge-users");
        if (users == null) {
            return List.of();
        }
        List<String> names = users.items().stream()
                .flatMap(user -> Stream.ofNullable(user.text("a user name")))
                .toList();
        if (!names.isEmpty() && http.find("web-config-file") == null) {
            users.refuseKey(
                    "the agent has no login", "http.web-config-file with these users in basic_auth_users", null);
        }
        return names;
    }

    /** Returns null if the setting is absent, invalid or {@code none}. */
    private static @Nullable ListenAddress listen(@Nullable Setting setting) {
        if (setting == null || setting.characters().equals("none")) {
            return null;
        }
        String text = setting.text(ListenAddress.ALLOWED);
        ListenAddress address = text == null ? null : ListenAddress.parse(text);
        if (text != null && address == null) {
            setting.refuse(OneLine.quoted(text), ListenAddress.ALLOWED, ListenAddress.nearest(text));
        }
        return address;
    }
}
