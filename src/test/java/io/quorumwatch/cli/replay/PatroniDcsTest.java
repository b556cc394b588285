package io.quorumwatch.cli.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.catalogue.runbook.StepTemplate;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.incident.IncidentAdvisor;
import io.quorumwatch.incident.TestAdvice;
import io.quorumwatch.incident.diagnosis.Case;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.restart.WatchedDcs;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.testing.TestClusters;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The parameter dcs, on made-up responses of the primary a, the synchronous standby b and the replica c. */
class PatroniDcsTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant NOW = START.plusSeconds(5);
    private static final String REPLICA =
            "'role': 'replica', 'replication_state': 'streaming', 'xlog': {'received_location': 9, 'replayed_location': 9}";
    private static final Map<String, String> NODES = Map.of(
            "a",
            "'role': 'primary', 'xlog': {'location': 9}, 'replication': [{'sync_state': 'sync'}]",
            "b",
            REPLICA + ", 'sync_standby': true",
            "c",
            REPLICA);

    @ParameterizedTest
    @CsvSource({"store, NOT_READY, database-full", "store-2, READY, its health is unknown"})
    void onlyAnAsynchronousReplicaMayRestartUnlessTheDcsServes(String reported, HealthStatus status, String doubt)
            throws InvalidConfigException {
        VirtualWatch watch = watch("dcs: store");
        DcsHealth dcs = health(reported, status);

        for (String node : List.of("a", "b")) {
            RestartAdvice advice = RestartAdvice.of(watch.snapshot(), node, NOW, Instant.MIN, dcs);
            assertThat(advice.safe()).isFalse();
            assertThat(advice.message()).startsWith("The DCS store is not known to serve (" + doubt + ")");
        }
        assertThat(RestartAdvice.of(watch.snapshot(), "c", NOW, Instant.MIN, dcs)
                        .safe())
                .isTrue();
    }

    @Test
    void noReplicaMayRestartWithoutTheDcsUnlessFailsafeModeIsKnownToBeOff() throws InvalidConfigException {
        DcsHealth down = health("store", HealthStatus.NOT_READY);

        for (JsonResponse config :
                List.of(json("'failsafe_mode': true"), JsonResponse.of(502, ByteBuffer.allocate(0)))) {
            RestartAdvice advice =
                    RestartAdvice.of(watch("dcs: store", config).snapshot(), "c", NOW, Instant.MIN, down);
            assertThat(advice.safe()).isFalse();
            assertThat(advice.message()).startsWith("The DCS store is not known to serve");
        }
    }

    @ParameterizedTest
    @CsvSource({"abc, a", "abc, b", "abc, c", "bc, a"})
    void settingsFromBeforeTheLossOfTheDcsApproveNoRestart(String unlocked, String node) throws InvalidConfigException {
        RestartAdvice advice = RestartAdvice.of(watch("", json(""), unlocked).snapshot(), node, NOW);

        assertThat(advice.safe()).isFalse();
        assertThat(advice.blocking()).contains("partition");
    }

    @Test
    void aReplicaWithoutTheDcsDoesNotRelyOnItsLastFailsafeSetting() throws InvalidConfigException {
        VirtualWatch watch = watch("dcs: store", json("'failsafe_mode': false"), "c");

        assertThat(RestartAdvice.of(watch.snapshot(), "c", NOW, Instant.MIN, health("store", HealthStatus.NOT_READY))
                        .message())
                .startsWith("The DCS store is not known to serve");
    }

    @ParameterizedTest
    @CsvSource({"READY", "AFFECTED"})
    void aServingDcsIsNoObstacle(HealthStatus status) throws InvalidConfigException {
        RestartAdvice advice =
                RestartAdvice.of(watch("dcs: store").snapshot(), "a", NOW, Instant.MIN, health("store", status));

        assertThat(advice.safe()).isTrue();
        assertThat(advice.message()).doesNotContain("DCS");
    }

    @Test
    void aCallerWithoutHealthGetsNoApproval() throws InvalidConfigException {
        assertThat(RestartAdvice.of(watch("dcs: store").snapshot(), "a", NOW).safe())
                .isFalse();
    }

    @Test
    void withoutTheParameterAnApprovalSaysThatTheDcsWasNotChecked() throws InvalidConfigException {
        VirtualWatch watch = watch("");
        RestartAdvice advice = RestartAdvice.of(watch.snapshot(), "a", NOW);

        assertThat(advice.safe()).isTrue();
        assertThat(advice.warnings()).anyMatch(warning -> warning.startsWith("The DCS was not checked"));
        assertThat(RestartAdvice.of(watch.snapshot(), "c", NOW).warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"stor", "orders"})
    void theParameterMustNameAnotherCluster(String name) {
        assertThatThrownBy(() -> cluster("dcs: " + name))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContainingAll("parameters.dcs", name, "the name of another cluster");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dcs-unreachable", "leader-absent.note", "sync-standby-missing.note"})
    void stepsNameTheDcsIfItIsKnown(String key) throws InvalidConfigException {
        assertThat(step(key, "dcs: store")).contains("the DCS (store)");
        assertThat(step(key, "")).contains("the DCS").doesNotContain("DCS (");
    }

    @Test
    void theConfigurationOfARecordingLoadsWithoutTheDcs() throws InvalidConfigException {
        assertThat(parse(RecordedConfig.of(cluster("dcs: store"), List.of())).parameters())
                .isEqualTo(cluster("").parameters());
    }

    @ParameterizedTest
    @CsvSource({"no-leader, true", "writes-failing, true", "cannot-see, false", "stale, false"})
    void onlyADcsThatIsProvenDownIsTheCause(String reason, boolean down) throws InvalidConfigException {
        ComponentHealth service =
                new ComponentHealth("store/service", HealthStatus.NOT_READY, reason, START, NOW, true, Map.of());
        DcsHealth dcs = new WatchedDcs(Aggregate.of(new TreeMap<>(Map.of(service.name(), service)), NOW, Map.of()));
        ClusterState state = watch("dcs: store").snapshot().state();
        CaseFile file = new CaseFile(state.plan());
        boolean unused = file.read(state);
        Case leaderless = Case.of("patroni", 3).fires("leader-absent");

        Situation first = TestAdvice.of(
                        new IncidentAdvisor(file, ErrorBarrier.NONE),
                        leaderless.file().verdicts().firing(leaderless.now()),
                        dcs,
                        NOW)
                .situations()
                .get(0);

        assertThat(first.cause().equals("dcs-down")).isEqualTo(down);
        assertThat(first.firstStep().text().startsWith("Repair store first")).isEqualTo(down);
    }

    private static String step(String key, String parameters) throws InvalidConfigException {
        ClusterConfig cluster = cluster(parameters);
        WatchPlan plan = Profiles.load().profile(cluster).plan(cluster);
        String template =
                Runbook.of(plan.catalogue()).remedies().get(key).get(0).template();
        return new StepTemplate(plan, null, null, Map.of()).render(key, template);
    }

    private static DcsHealth health(String cluster, HealthStatus status) {
        ComponentHealth raft = new ComponentHealth(
                cluster + "/raft",
                status,
                status == HealthStatus.READY ? null : "database-full",
                START,
                NOW,
                false,
                Map.of());
        return DcsHealth.in(Aggregate.of(new TreeMap<>(Map.of(raft.name(), raft)), NOW, Map.of()));
    }

    private static ClusterConfig cluster(String parameters) throws InvalidConfigException {
        return parse("""
                clusters:
                  - name: orders
                    profile: patroni
                    parameters: {%s}
                    members: [{name: a, metrics: 'http://a:1'}, {name: b, metrics: 'http://b:1'}, {name: c, metrics: 'http://c:1'}]
                  - {name: store, profile: etcd, members: [{name: m0, metrics: 'http://m0:1'}]}
                """.formatted(parameters));
    }

    private static ClusterConfig parse(String yaml) throws InvalidConfigException {
        return ConfigLoader.parse(yaml, Path.of("test.yaml"), TestClusters.VOCABULARY)
                .clusters()
                .get(0);
    }

    private static VirtualWatch watch(String parameters) throws InvalidConfigException {
        return watch(parameters, json("'synchronous_mode': true"));
    }

    private static VirtualWatch watch(String parameters, JsonResponse config) throws InvalidConfigException {
        return watch(parameters, config, "");
    }

    /** {@code unlocked} has the names of the nodes that see no leader lock. */
    private static VirtualWatch watch(String parameters, JsonResponse config, String unlocked)
            throws InvalidConfigException {
        VirtualWatch watch = new VirtualWatch(cluster(parameters), START, any -> FamilyFilter.NONE);
        for (int second = 1; second <= 5; second++) {
            Instant at = START.plusSeconds(second);
            for (String node : List.of("a", "b", "c")) {
                Map<String, JsonResponse> responses = Map.of(
                        "status",
                                json("'state': 'running', 'timeline': 1, 'dcs_last_seen': 1, 'patroni': {'name': '"
                                        + node + "'}, 'cluster_unlocked': " + unlocked.contains(node) + ", "
                                        + NODES.get(node)),
                        "config", config,
                        "liveness", json(""));
                watch.look(RecordedLooks.of(1, at, at, node, null, 200, "", false, null, responses));
            }
        }
        return watch;
    }

    private static JsonResponse json(String fields) {
        return JsonResponse.of(200, ByteBuffer.wrap(("{" + fields.replace('\'', '"') + "}").getBytes(UTF_8)));
    }
}
