package io.quorumwatch.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.TestVocabulary;
import io.quorumwatch.config.server.WebConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigWarningTest {

    private static final long MEGABYTE = 1024 * 1024;
    private static final Instant NOW = Instant.parse("2026-12-19T12:00:00Z");

    private static List<String> keys(String yaml) throws InvalidConfigException {
        return ConfigWarning.of(config(yaml), NOW).stream()
                .map(ConfigWarning::key)
                .toList();
    }

    private static AgentConfig config(String yaml) throws InvalidConfigException {
        return ConfigLoader.parse(yaml, Path.of("test.yaml"), new TestVocabulary());
    }

    @Test
    void saysNothingOfSettingsThatAreActedOn() throws InvalidConfigException {
        assertThat(keys("""
                        agent: {journal-directory: /var/lib/quorumwatch}
                        notify: {alertmanagers: ["http://127.0.0.1:9093"]}
                        clusters:
                          - name: kv
                            profile: etcd
                            discover: {file-sd: [targets/*.json]}
                            members: [{name: m0, metrics: "http://127.0.0.1:2379/metrics", logs: {file: m0.log}}]
                        """)).isEmpty();
    }

    @Test
    void aHeapThatIsTooSmallForTheMembersIsSaidWithTheOneThatIsNot() throws InvalidConfigException {
        AgentConfig config = config("""
                        clusters:
                          - name: kv
                            profile: etcd
                            members:
                              - {name: m0, metrics: "http://127.0.0.1:2379/metrics"}
                              - {name: m1, metrics: "http://127.0.0.1:2380/metrics"}
                        """);
        assertThat(ConfigWarning.of(config, NOW, 109 * MEGABYTE)).isEmpty();
        assertThat(ConfigWarning.of(config, NOW, 45 * MEGABYTE))
                .extracting(ConfigWarning::text)
                .containsExactly("the heap has room for 0 members, and there are 2; start Java with -Xmx71m");
    }

    @Test
    void warnsOfMoreMembersThanTheLimit() throws InvalidConfigException {
        AgentConfig config = config("""
                        agent: {max-members: 1}
                        clusters: [{name: kv, profile: etcd, members: ["127.0.0.1:2379", "127.0.0.1:2380"]}]
                        """);

        assertThat(ConfigWarning.of(config, NOW, 1024 * MEGABYTE))
                .extracting(ConfigWarning::text)
                .containsExactly(
                        "there are 2 members, and the limit is 1; the clusters that do not fit will not be monitored");
    }

    @Test
    void warnsOfAcknowledgingUsersWhoCannotLogIn(@TempDir Path directory) throws Exception {
        AgentConfig config = config("""
                        http: {web-config-file: '%s', acknowledge-users: [ops]}
                        clusters: [{name: kv, profile: etcd, members: ["127.0.0.1:2379"]}]
                        """.formatted(Files.createFile(directory.resolve("web.yaml"))));

        assertThat(ConfigWarning.ofLogins(config, WebConfig.OPEN))
                .extracting(ConfigWarning::key)
                .containsExactly("http.acknowledge-users");
        assertThat(ConfigWarning.ofLogins(config, new WebConfig(null, Map.of("ops", "hash"))))
                .isEmpty();
    }

    @Test
    void workThatTakesWeeksIsMostlyAMistakeInTheDate() throws InvalidConfigException {
        String yaml = """
                        clusters: [{name: kv, profile: etcd, members: [{metrics: "http://127.0.0.1:2379"}]}]
                        maintenance: [{until: %s}]
                        """;
        assertThat(keys(yaml.formatted(NOW.plus(Duration.ofDays(7))))).isEmpty();
        assertThat(keys(yaml.formatted(NOW.plus(Duration.ofDays(8))))).containsExactly("maintenance");
    }

    @Test
    void workOnNobodyIsMostlyMisspelt() throws InvalidConfigException {
        String yaml = """
                        clusters: [{name: kv, profile: etcd, members: [{name: m0, metrics: "http://127.0.0.1:2379"}]}]
                        maintenance: [{clusters: [%s], members: [%s], until: %s}]
                        """;
        Instant soon = NOW.plusSeconds(60);
        assertThat(keys(yaml.formatted("kv", "m0", soon))).isEmpty();
        assertThat(keys(yaml.formatted("kw", "m0", soon)))
                .containsExactly("maintenance.clusters", "maintenance.members");
        assertThat(keys(yaml.formatted("kv", "m1", soon))).containsExactly("maintenance.members");
        assertThat(keys(yaml.formatted("kv", "m1", NOW))).as("it is over").isEmpty();
    }

    @Test
    void looksThatAreRarerThanTheRoundDeadlineShowStalledRoundsLate() throws InvalidConfigException {
        String yaml = """
                        clusters:
                          - name: acme
                            profile: zipnet
                            poll-every: %s
                            members: [{name: s1, metrics: "http://127.0.0.1:2379/metrics"}]
                        """;
        assertThat(keys(yaml.formatted("15s"))).isEmpty();
        assertThat(keys(yaml.formatted("16s")))
                .as("the interval's cost, and the round deadline")
                .containsExactly("acme.poll-every", "acme.poll-every");
    }
}
