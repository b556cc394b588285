package io.quorumwatch.fleet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every key of a cluster either reaches the fingerprints that a fleet compares, or is listed here as left out. */
class SharedConfigTest {

    /** Credentials, file paths and the way to the members may differ between hosts. */
    private static final Set<String> LEFT_OUT = Set.of(
            "bearer-token-file",
            "basic-auth",
            "tls",
            "headers",
            "proxy-url",
            "enable-compression",
            "logs",
            "url-file",
            "file-sd",
            "kubeconfig");

    private static final String ETCD = "name: c, profile: etcd, ";

    /** A mapping, with {@code @} in place of its keys, and for each key two texts that differ only in it. */
    private record Section(String template, String keys) {
        Stream<Change> changes() {
            return keys.lines()
                    .map(line -> line.split("\\|", -1))
                    .map(row ->
                            new Change(row[0].strip(), template.replace("@", row[1]), template.replace("@", row[2])));
        }
    }

    private record Change(String key, String before, String after) {}

    static List<Section> sections() {
        return List.of(
                new Section("members: ['a:1'], @", """
                        name              | name: c, profile: etcd | name: d, profile: etcd
                        profile           | name: c, profile: etcd | name: c, profile: netsy
                        poll-every        | ETCD scrape-timeout: 1s, poll-every: 2s | ETCD scrape-timeout: 1s, poll-every: 3s
                        scrape-timeout    | ETCD | ETCD scrape-timeout: 500ms
                        critical          | ETCD | ETCD critical: false
                        not-ready-on-page | ETCD | ETCD not-ready-on-page: true
                        probe-every       | ETCD | ETCD probe-every: 7s
                        reconnect-every   | ETCD | ETCD reconnect-every: 7s
                        agents            | ETCD | ETCD agents: [a]
                        backup            | ETCD | ETCD backup: {max-age: 1h}
                        write-check       | ETCD | ETCD write-check: true
                        labels            | ETCD | ETCD labels: {team: a}
                        parameters        | ETCD | ETCD parameters: {committee-size: 3}
                        thresholds        | ETCD | ETCD thresholds: {member-down: {warning: 20s}}
                        discover          | ETCD | ETCD discover: {member-list: {allow: [a]}}
                        """.replace("ETCD", ETCD)),
                new Section(ETCD + "members: [{@}]", """
                        name    | name: a, metrics: 'a:1' | name: b, metrics: 'a:1'
                        metrics | name: a, metrics: 'a:1' | name: a, metrics: 'a:2'
                        host    | metrics: 'a:1', host: db-1 | metrics: 'a:1', host: db-2
                        role    | metrics: 'a:1'}, {metrics: 'b:1' | metrics: 'a:1'}, {metrics: 'b:1', role: learner
                        """),
                new Section(ETCD + "members: ['a:1'], write-check: {@}", "every | every: 5s | every: 6s"),
                new Section(ETCD + "discover: {@}", """
                        dns               | dns: {name: a} | dns: {name: b}
                        ignore-role-label | dns: {name: a} | dns: {name: a}, ignore-role-label: true
                        member-list       | dns: {name: a} | dns: {name: a}, member-list: {allow: [a]}
                        kubernetes        | dns: {name: a} | kubernetes: {namespace: a, selector: a=b, port: 1}
                        """),
                new Section(ETCD + "discover: {dns: {@}}", """
                        name | name: a | name: b
                        type | name: a, port: 1, type: A | name: a, port: 1, type: AAAA
                        port | name: a, type: A, port: 1 | name: a, type: A, port: 2
                        """),
                new Section(ETCD + "members: ['a:1'], discover: {member-list: {@}}", "allow | allow: [a] | allow: [b]"),
                new Section(ETCD + "discover: {kubernetes: {@}}", """
                        namespace | PODS | namespace: b, selector: a=b, port: 1
                        selector  | PODS | namespace: a, selector: a=c, port: 1
                        port      | PODS | namespace: a, selector: a=b, port: 2
                        host      | PODS | PODS, host: '{ip}'
                        scheme    | PODS | PODS, scheme: https
                        path      | PODS | PODS, path: /other
                        context   | PODS, kubeconfig: pom.xml | PODS, kubeconfig: pom.xml, context: a
                        """.replace(
                                "PODS", "namespace: a, selector: a=b, port: 1")));
    }

    private static SharedConfig shared(String cluster) throws InvalidConfigException {
        AgentConfig config =
                ConfigLoader.parse("clusters: [{" + cluster + "}]", Path.of("q.yaml"), TestClusters.VOCABULARY);
        return SharedConfig.of(
                config,
                2,
                config.clusters().stream()
                        .map(each -> Profiles.load().profile(each).plan(each))
                        .toList());
    }

    @ParameterizedTest
    @MethodSource("sections")
    void everyKeyIsComparedOrLeftOut(Section section) throws InvalidConfigException {
        List<String> covered = new ArrayList<>(LEFT_OUT);
        covered.add("members"); // Its keys have their own section.
        for (Change change : section.changes().toList()) {
            assertThat(shared(change.after())).as(change.key()).isNotEqualTo(shared(change.before()));
            covered.add(change.key());
        }

        InvalidConfigException error = catchThrowableOfType(
                InvalidConfigException.class, () -> shared(section.template().replace("@", "zzzz: 1")));
        List<String> keys = error.problems().stream()
                .filter(problem -> problem.key().endsWith("zzzz"))
                .flatMap(problem ->
                        Stream.of(problem.allowed().replace("one of ", "").split(", ", -1)))
                .toList();
        assertThat(keys).isNotEmpty().isSubsetOf(covered);
    }

    /** It was added after a release, and counts only where it is set; {@code FleetFingerprintTest} covers the default. */
    @Test
    void aParameterThatNamesAnotherClusterIsCompared() throws InvalidConfigException {
        String clusters = ETCD + "members: ['a:1']}, {name: pg, profile: patroni, members: ['b:1']";

        assertThat(shared(clusters + ", parameters: {dcs: c}")).isNotEqualTo(shared(clusters));
    }

    @Test
    void aWriteCheckDiffersOnlyBetweenAgentsThatCompareIt() throws InvalidConfigException {
        SharedConfig without = shared(ETCD + "members: ['a:1']");
        SharedConfig with = shared(ETCD + "members: ['a:1'], write-check: true");
        Map<String, String> released = new HashMap<>(with.settings());
        released.keySet().retainAll(Set.of("fleet.replicas", "notify", "maintenance"));

        assertThat(with.clusters()).isEqualTo(without.clusters());
        assertThat(differences(with.settings(), without.settings())).containsExactly("clusters");
        assertThat(differences(with.settings(), released)).isEmpty();
        assertThat(differences(released, with.settings())).isEmpty();
    }

    private static List<String> differences(Map<String, String> own, Map<String, String> peer) {
        AgentStatus status = new AgentStatus("1", false, false, Set.of(), peer);
        return FleetSnapshot.agents(Map.of("peer", status), own, List.of(), agent -> Duration.ZERO)
                .get(0)
                .configDifferences();
    }
}
