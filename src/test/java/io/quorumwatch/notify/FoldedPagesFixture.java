package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Impact.Service;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Outage;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.incident.activity.IncidentEvent;
import io.quorumwatch.internal.disk.StateDirectory;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.runtime.StoredActivity;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The state of an agent that has folded pages into those of a lost host and of a store. */
public final class FoldedPagesFixture {

    private static final List<String> CLUSTERS = List.of("a", "b", "c");

    private final Simulation world = new Simulation(1);
    private final Instant lostAt = world.time.wall();

    private FoldedPagesFixture() {}

    /** Writes the deliveries and the incidents' events into a state directory. */
    public static void write(Path directory) throws IOException {
        SimulatedAgent agent = new FoldedPagesFixture().play();
        List<StoredAlert> alerts = agent.loseState();
        for (Statement kind : List.of(Statement.LOST_HOST, Statement.FENCES, Statement.FOLDED, Statement.LEFT_FOLD)) {
            assertThat(alerts)
                    .as("%s", kind)
                    .anyMatch(each -> each.alert().news().subjectOf(kind) != null);
        }
        assertThat(agent.activity.snapshot().events())
                .extracting(IncidentEvent::kind)
                .contains(IncidentEvent.FOLDED, IncidentEvent.INHIBITION_ENDED);
        try (StateDirectory state = new StateDirectory(directory)) {
            new DeliveryFile(state).write(alerts.stream().collect(Collectors.toMap(StoredAlert::key, Optional::of)));
            StoredActivity.sync(state, agent.activity);
        }
    }

    private SimulatedAgent play() {
        loseHost();
        loseStore();
        return world.agent();
    }

    /** The page of a stands for b and c, until c has another fault. */
    private void loseHost() {
        CLUSTERS.forEach(cluster -> world.watch(Simulation.database(cluster, Map.of("team", "shop"))));
        CLUSTERS.forEach(this::publishSilence);
        world.advance(30);
        IncidentCondition formerLeader = page("split-brain-risk", "m2");
        for (String cluster : CLUSTERS) {
            publishSilence(cluster, formerLeader);
            world.advance(10);
        }
        publishSilence("c", formerLeader, page("crash-loop", "m1"));
        world.advance(30);
    }

    /** The page of kv stands for db, until db has another fault. */
    private void loseStore() {
        ClusterConfig db = TestClusters.of("db", "patroni", Map.of("dcs", "kv"), "p0", "p1", "p2");
        ClusterConfig kv = TestClusters.of("kv", "etcd", Map.of(), "e0", "e1", "e2");
        Stream.of(kv, db)
                .forEach(each -> world.watch(Profiles.load().profile(each).plan(each)));
        Outage outage = Outage.starting(world.time.wall(), true);
        IncidentCondition down = page(Outage.CONDITION, null);
        for (String cluster : List.of("kv", "db")) {
            publish(cluster, List.of(down), List.of(), outage);
            world.advance(30);
        }
        publish("db", List.of(down, page("leader-multiple", null)), List.of(), outage);
        world.advance(30);
    }

    private IncidentCondition page(String condition, @Nullable String member) {
        return new IncidentCondition(condition, member, Severity.PAGE, world.time.wall(), true, null);
    }

    private void publishSilence(String cluster, IncidentCondition... pages) {
        IncidentCondition down = new IncidentCondition("member-down", "m2", Severity.WARNING, lostAt, true, null);
        IncidentFact silence = new IncidentFact(IncidentFact.Kind.SILENT, List.of("m2"), List.of(), lostAt, null);
        publish(cluster, Stream.concat(Stream.of(pages), Stream.of(down)).toList(), List.of(silence), null);
    }

    private void publish(
            String cluster, List<IncidentCondition> conditions, List<IncidentFact> facts, @Nullable Outage outage) {
        Instant openedAt = outage == null ? lostAt : outage.startedAt();
        world.publish(new Incident(
                cluster,
                Incident.idOf(cluster, openedAt),
                IncidentState.CHANGED,
                world.time.wall(),
                openedAt,
                null,
                conditions.get(0).severity(),
                conditions,
                List.of(Trouble.cause("unknown", "Read the log.")),
                null,
                new Impact(outage == null ? Service.SERVING : Service.NOT_SERVING, Map.of()),
                Durations.ZERO,
                facts,
                null,
                outage,
                List.of()));
    }
}
