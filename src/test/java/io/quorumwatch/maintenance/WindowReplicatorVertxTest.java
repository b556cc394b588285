package io.quorumwatch.maintenance;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.fleet.transport.InMemoryFleet;
import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.internal.time.SystemClock;
import io.quorumwatch.testing.Waiting;
import io.quorumwatch.testing.process.Eventually;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(VertxExtension.class)
class WindowReplicatorVertxTest {

    private static final JsonObject REQUEST = JsonObject.of("all_clusters", true, "for", "1h");

    private final InMemoryFleet network = new InMemoryFleet();
    private final Map<String, List<Window>> applied = new ConcurrentHashMap<>();

    @TempDir
    private Path directory;

    private Vertx vertx;
    private MaintenanceManager a;
    private MaintenanceManager b;

    @BeforeEach
    void startTwoAgents(Vertx started) throws Exception {
        vertx = started;
        a = start("a");
        b = start("b");
    }

    @Test
    void bothSidesOfASplitKeepTheirChanges() throws Exception {
        Window shared = await(a.add(REQUEST, null)).window();
        awaitEverywhere(shared);
        network.split(Set.of("a"));

        assertThat(await(b.end(shared.id()))).as("unconfirmed agents").isEqualTo(1);
        Window left = await(a.add(REQUEST, null)).window();
        Window right = await(b.add(REQUEST, null)).window();
        network.heal();

        awaitEverywhere(left, right);
    }

    @Test
    void anAgentThatWasDownCatchesUp() throws Exception {
        Window ended = await(b.add(REQUEST, null)).window();
        awaitEverywhere(ended);
        await(vertx.undeploy(b.deploymentID()));
        network.leave("b");

        await(a.end(ended.id()));
        Window added = await(a.add(REQUEST, null)).window();
        b = start("b");

        awaitEverywhere(added);
    }

    private void awaitEverywhere(Window... windows) {
        Eventually.passes(
                "replication",
                Waiting.LIMIT,
                () -> assertThat(applied.values())
                        .hasSize(2)
                        .allSatisfy(each -> assertThat(each).containsExactlyInAnyOrder(windows)));
    }

    private MaintenanceManager start(String name) throws Exception {
        MaintenanceManager manager = new MaintenanceManager(
                StateDirectories.of(directory.resolve(name)),
                network.join(name),
                cluster -> null,
                schedule -> {
                    applied.put(name, schedule.windows());
                    return Future.succeededFuture();
                },
                new SystemClock());
        await(vertx.deployVerticle(manager));
        return manager;
    }
}
