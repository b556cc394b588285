package io.quorumwatch.web;

import static io.quorumwatch.testing.ManualBlocks.assertCurrentCode;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.BusMessage;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.cli.replay.Replay;
import io.quorumwatch.health.AgentIdentity;
import io.quorumwatch.health.Aggregation;
import io.quorumwatch.health.HealthState;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.concern.ConcernRules;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.testing.TestClusters;
import io.quorumwatch.watcher.Watchers;
import io.quorumwatch.watcher.rule.ConcernEvaluator;
import io.quorumwatch.watcher.rule.ConcernJudge;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The health responses in the manual are those of the real routes, for a recording of etcd that loses two of three members. */
class ManualResponsesVertxTest {

    private static final Path RECORDING = Path.of("src/test/resources/recordings/etcd/majority-stop");

    /** Twenty seconds after m1 and m2 were killed. */
    private static final Instant NOW = Instant.ofEpochMilli(1795240856532L).plusSeconds(20);

    @Test
    void healthAndMemberResponsesAreCurrent() throws Exception {
        try (Site site = Site.open()) {
            replayInto(site);

            JsonObject health = new JsonObject(unavailable(site, "/health/kv"));
            health.getJsonObject("components").fieldNames().retainAll(List.of("kv/service"));
            health.getJsonObject("details").remove("version");
            assertCurrentCode("reference/health.md", "cluster health", "json", health.encodePrettily());
            assertCurrentCode(
                    "reference/members.md", "member health", "json", unavailable(site, "/health/kv/members/m1?pretty"));
        }
    }

    /** {@code HaproxyIT} runs that file. */
    @Test
    void theLoadBalancerExampleIsTheShippedOne() throws IOException {
        String example = Files.readString(Path.of("conf/haproxy.cfg"));
        assertCurrentCode(
                "guide/probes.md",
                "haproxy",
                "text",
                example.substring(example.indexOf("\nbackend kv\n") + 1, example.indexOf("\nbackend kv-fallback")));
    }

    private static String unavailable(Site site, String path) throws Exception {
        HttpResponse<String> response = site.get(path);
        assertThat(response.statusCode()).isEqualTo(503);
        return response.body();
    }

    private static void replayInto(Site site) throws IOException {
        List<ClusterState> states = new ArrayList<>();
        List<BusMessage> messages = new ArrayList<>();
        Replay replay = new Replay(
                TestClusters.loadAll(RECORDING.resolve("quorumwatch.yaml")).clusters(),
                Profiles.load(),
                Replay.Sight.ALL);
        replay.showStates(states::add);
        replay.play(RECORDING, messages::add);
        states.removeIf(state -> state.reading().answeredAt().isAfter(NOW));

        HealthState health = aggregate(states, site);
        for (BusMessage message : messages) {
            if (message instanceof Incident incident && incident.at().isBefore(NOW)) {
                health.accept(incident);
            }
        }
        site.health.show(health.report(site.clock.wall()));
    }

    /** A replay does not expose its health report, so this evaluates its states again. */
    private static HealthState aggregate(List<ClusterState> states, Site site) {
        WatchPlan plan = states.get(0).plan();
        Instant start = states.get(0).reading().answeredAt();
        HealthState health = new HealthState(new AgentIdentity("agent-1", "", start), start);
        Aggregation aggregation = new Aggregation(site.clusters, health);
        aggregation.watch(List.of(plan), start);
        List<ConcernEvaluator> evaluators = Watchers.rulesFor(plan, ConcernRules.ALL).stream()
                .map(rules -> new ConcernEvaluator(
                        new ConcernJudge(plan, rules),
                        0,
                        update -> assertThat(aggregation.accept(update, site.clock.wall()))
                                .isNotNull()))
                .toList();
        for (ClusterState state : states) {
            Instant now = state.reading().answeredAt();
            site.clock.forward(Duration.between(site.clock.wall(), now));
            aggregation.accept(state, now);
            for (ConcernEvaluator evaluator : evaluators) {
                evaluator.accept(state, now, 0);
                evaluator.heartbeat(now);
            }
            site.health.show(health.report(now));
        }
        return health;
    }
}
