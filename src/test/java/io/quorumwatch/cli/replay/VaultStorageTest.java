package io.quorumwatch.cli.replay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.incident.IncidentAdvisor;
import io.quorumwatch.incident.IncidentLifecycle;
import io.quorumwatch.incident.Readiness;
import io.quorumwatch.incident.TestAdvice;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.question.Answer;
import io.quorumwatch.question.Answers;
import io.quorumwatch.question.FigureText;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.restart.StoreDoubt;
import io.quorumwatch.restart.WatchedDcs;
import io.quorumwatch.source.scrape.json.JsonResponse;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.Service;
import io.quorumwatch.state.verdict.ServiceFindings;
import io.quorumwatch.testing.TestClusters;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Vault on a storage backend that fails, on made-up responses of the active node a and the standby b. */
@Tag("slow")
class VaultStorageTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final HealthReport NO_CLUSTERS = Aggregate.of(new TreeMap<>(), START, Map.of());
    private static final String METRICS = "vault_core_unsealed 1\nvault_barrier_get_count 5\n";
    private static final String STORE_FIRST =
            "secrets depends on catalog, which is down. Repair catalog first; `quorumwatch explain catalog` says how."
                    + " Restart no running member until then.";

    private VirtualWatch watch;
    private Instant now = START;

    @Test
    void aRunningNodeIsRefusedWhileTheStoreIsDown() throws InvalidConfigException {
        begin("storage: catalog");
        assertThat(advice("b", store(null)).safe()).isTrue();
        assertThat(advice("b", store("cannot-see")).safe()).isTrue();
        assertThat(advice("b", store("no-leader")).safe()).isFalse();

        scrape(20, ScrapeFailure.TIMEOUT, 200);

        assertThat(advice("b", store("no-leader")).message()).isEqualTo(STORE_FIRST);
    }

    @Test
    void aStoppedNodeMayStartWhileTheStoreIsDown() throws InvalidConfigException {
        begin("storage: catalog");
        scrape(20, ScrapeFailure.REFUSED, 200);

        assertThat(advice("b", store("no-leader"))).isEqualTo(advice("b", store(null)));
    }

    @Test
    void theStoresIncidentLeadsTheMessageOfAnAgentThatDoesNotWatchIt() throws InvalidConfigException {
        begin("storage: catalog");
        scrape(20, ScrapeFailure.TIMEOUT, 200);
        Incident down = Replayed.of("recordings/vault/on-consul").incidentAt(150);
        assertThat(down.impact().service()).isEqualTo(Impact.Service.NOT_SERVING);

        Situation first = situations(new WatchedDcs(NO_CLUSTERS, Map.of("catalog", down)::get))
                .get(0);

        assertThat(first.title()).isEqualTo("its storage backend is down");
        assertThat(first.firstStep().text()).startsWith("Repair catalog first").contains("Do not restart Vault");
        assertThat(situations(new WatchedDcs(NO_CLUSTERS)))
                .noneMatch(each -> each.cause().equals("storage-down"));
    }

    @ParameterizedTest
    @CsvSource({"500, true", "200, false"})
    void aStorageErrorKeepsItsStepWhileTheNodeTimesOut(int lastStatus, boolean kept) throws InvalidConfigException {
        begin("");
        scrape(2, null, lastStatus);
        scrape(40, ScrapeFailure.TIMEOUT, 200);

        assertThat(situations(DcsHealth.UNKNOWN).get(0).cause().equals("storage-failing"))
                .isEqualTo(kept);
    }

    @ParameterizedTest
    @CsvSource({
        "no-leader, secrets may not be serving: its storage backend is down",
        "cannot-see, 'secrets is serving, but'"
    })
    void noTitleClaimsServiceWhileTheStoreIsProvenDown(String failure, String title) throws InvalidConfigException {
        begin("storage: catalog");
        scrape(20, ScrapeFailure.TIMEOUT, 200);
        IncidentLifecycle lifecycle =
                new IncidentLifecycle(watch.snapshot().state().plan());
        boolean unused = lifecycle.accept(watch.snapshot().state());
        watch.snapshot().verdicts().forEach(lifecycle::accept);
        lifecycle.accept(report(failure));
        lifecycle.accept(Readiness.READY);

        assertThat(lifecycle.evaluate(now).summary()).startsWith(title);
    }

    @Test
    void nodesThatLookHealthyProveNoServiceWhileTheStoreIsDown() throws InvalidConfigException {
        begin("storage: catalog");

        assertThat(service(store(null)).state()).isEqualTo(Answer.State.YES);
        assertThat(service(store("cannot-see")).state()).isEqualTo(Answer.State.YES);
        Answer doubted = service(store("no-leader"));
        assertThat(doubted.state()).isEqualTo(Answer.State.UNKNOWN);
        assertThat(doubted.reasons()).containsExactly("needs its store catalog, which is down");
        assertThat(new FigureText(watch.snapshot(), true, now).of(doubted.question()))
                .doesNotContain("tolerates");
    }

    @Test
    void theServiceFollowsTheStoreWithTheNextScrape() throws InvalidConfigException {
        begin("storage: catalog");
        ClusterState healthy = watch.clusterState();

        ClusterState down = healthy.with(healthy.reading(), List.of(), ServiceFindings.NONE.withStoreDown(true));
        assertThat(down.service(now).reason()).isEqualTo(Service.Reason.STORE_DOWN);
        assertThat(down.service(now).ready()).isFalse();
        assertThat(down.service(now).state()).isEqualTo("unknown");

        ClusterState back = down.with(healthy.reading(), List.of(), ServiceFindings.NONE);
        assertThat(back.service(now).serves()).isTrue();
    }

    @Test
    void aPageForNothingButTheStoreNamesIt() throws InvalidConfigException {
        begin("storage: catalog");
        ClusterState healthy = watch.clusterState();
        IncidentLifecycle lifecycle = new IncidentLifecycle(healthy.plan());
        for (int second = 0; second < 90; second += 2) {
            scrape(2, null, 200);
            ClusterState state = watch.clusterState();
            boolean unused =
                    lifecycle.accept(state.with(state.reading(), List.of(), ServiceFindings.NONE.withStoreDown(true)));
            lifecycle.accept(report("no-leader"));
            lifecycle.accept(Readiness.notReady("secrets/service", "store-down"));
            var unusedChange = lifecycle.evaluate(now);
        }

        assertThat(lifecycle.open().summary()).startsWith("secrets may not be serving: its storage backend is down");
        assertThat(lifecycle.open().situations().get(0).firstStep().text()).startsWith("Repair catalog first");
    }

    /** As with a deleted Consul token. */
    @ParameterizedTest
    @CsvSource({"100, false", "124, true"})
    void nodesThatCannotUseAStoreThatServesMayRestartAfterTwoMinutes(int seconds, boolean approved)
            throws InvalidConfigException {
        begin("storage: catalog");
        IncidentLifecycle lifecycle = new IncidentLifecycle(watch.clusterState().plan());
        JsonResponse error = json(500, "'errors': []");
        for (int second = 0; second < seconds; second += 2) {
            now = now.plusSeconds(2);
            for (String node : List.of("a", "b")) {
                Map<String, JsonResponse> responses = Map.of("health", error, "leader", error);
                watch.look(RecordedLooks.of(1, now, now, node, null, 200, METRICS, false, null, responses));
            }
            boolean unused = lifecycle.accept(watch.clusterState());
            watch.snapshot().verdicts().forEach(lifecycle::accept);
            lifecycle.accept(report(second == 40 ? "stale" : null));
            lifecycle.accept(Readiness.notReady("secrets/service", "no-leader"));
            var unusedChange = lifecycle.evaluate(now);
        }

        RestartAdvice advice = RestartAdvice.of(watch.snapshot(), "b", now, Instant.MIN, store(null), lifecycle.open());
        assertThat(advice.safe()).as(advice.message()).isEqualTo(approved);
        assertThat(lifecycle.open().situations().get(0).firstStep().text())
                .startsWith(approved ? "catalog is serving, but Vault still cannot use it" : "Check Vault's storage");
    }

    @Test
    void aCycleOfStoresIsRejected() {
        String cluster =
                "  - {name: %s, profile: vault, parameters: {storage: %s}, members: [{name: a, metrics: 'http://%1$s:1'}]}\n";

        assertThatThrownBy(() -> parse("clusters:\n" + cluster.formatted("x", "y") + cluster.formatted("y", "z")
                        + cluster.formatted("z", "y")))
                .isInstanceOf(InvalidConfigException.class)
                .hasMessageContainingAll("parameters.storage", "the cycle y -> z -> y")
                .hasMessageNotContaining("x ->");
    }

    private List<Situation> situations(DcsHealth store) {
        CaseFile file = new CaseFile(watch.snapshot().state().plan());
        boolean unused = file.read(watch.snapshot().state());
        List<Verdict> firing =
                watch.snapshot().verdicts().stream().filter(Verdict::firing).toList();
        return TestAdvice.of(new IncidentAdvisor(file, ErrorBarrier.NONE), firing, store, now)
                .situations();
    }

    private RestartAdvice advice(String node, DcsHealth store) {
        return RestartAdvice.of(watch.snapshot(), node, now, Instant.MIN, store);
    }

    private Answer service(DcsHealth store) {
        return new Answers(watch.snapshot(), StoreDoubt.of(watch.snapshot().state(), store), now)
                .all()
                .get(0);
    }

    private DcsHealth store(@Nullable String failure) {
        return DcsHealth.in(report(failure));
    }

    private HealthReport report(@Nullable String failure) {
        HealthStatus status = failure == null ? HealthStatus.READY : HealthStatus.NOT_READY;
        ComponentHealth service = new ComponentHealth("catalog/service", status, failure, START, START, true, Map.of());
        return Aggregate.of(new TreeMap<>(Map.of(service.name(), service)), now, Map.of());
    }

    private void begin(String parameters) throws InvalidConfigException {
        ClusterConfig cluster = parse("""
                clusters:
                  - name: secrets
                    profile: vault
                    parameters: {%s}
                    members: [{name: a, metrics: 'http://a:1'}, {name: b, metrics: 'http://b:1'}]
                  - {name: catalog, profile: consul, members: [{name: c0, metrics: 'http://c0:1'}]}
                """.formatted(parameters));
        watch = new VirtualWatch(cluster, START, any -> FamilyFilter.NONE);
        scrape(60, null, 200);
    }

    /** The failure and the status of the request for the leader are those of the standby. */
    private void scrape(int seconds, @Nullable ScrapeFailure failure, int leaderStatus) {
        for (int second = 0; second < seconds; second += 2) {
            now = now.plusSeconds(2);
            respond("a", 200);
            if (failure == null) {
                respond("b", leaderStatus);
            } else {
                watch.look(RecordedLooks.of(1, now, now, "b", failure, 0, "", false, null, Map.of()));
            }
        }
    }

    private void respond(String node, int leaderStatus) {
        boolean active = node.equals("a");
        String leader = leaderStatus == 200
                ? "'ha_enabled': true, 'is_self': " + active + ", 'leader_address': 'http://a:1'"
                : "'errors': ['No cluster leader']";
        Map<String, JsonResponse> responses = Map.of(
                "health",
                json(
                        active ? 200 : 429,
                        "'initialized': true, 'sealed': false, 'ha_connection_healthy': true, 'standby': " + !active),
                "leader",
                json(leaderStatus, leader));
        watch.look(RecordedLooks.of(1, now, now, node, null, 200, METRICS, false, null, responses));
    }

    private static ClusterConfig parse(String yaml) throws InvalidConfigException {
        return ConfigLoader.parse(yaml, Path.of("test.yaml"), TestClusters.VOCABULARY)
                .clusters()
                .get(0);
    }

    private static JsonResponse json(int status, String fields) {
        return JsonResponse.of(status, ByteBuffer.wrap(("{" + fields.replace('\'', '"') + "}").getBytes(UTF_8)));
    }
}
