package io.quorumwatch.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.alerting.Maintenance;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Two agents of one fleet have other servers under the name kv, and the same under lab. */
class ForeignWindowsTest {

    private boolean disputed = true;
    private final ForeignWindows here = agent("eu-1");
    private final ForeignWindows there = agent("us-1");

    @Test
    void aWindowAppliesOnlyToTheServersOfItsAgent() {
        Window window = there.withAddresses(window("kv"));

        assertThat(here.ownPart(window)).isEmpty();
        assertThat(there.ownPart(window)).contains(window);

        disputed = false;
        assertThat(here.ownPart(window)).as("after the other agent has left").isEmpty();
    }

    @Test
    void aWindowForAllClustersStillAppliesToTheSharedOnes() {
        assertThat(here.ownPart(there.withAddresses(window()))
                        .orElseThrow()
                        .scope()
                        .clusters())
                .containsExactly("lab");
    }

    @Test
    void aWindowOfAnEarlierReleaseApplies() {
        assertThat(here.ownPart(window("kv"))).isPresent();
    }

    @Test
    void aWindowOutlastsAMoveToOtherServers() {
        Window window = here.withAddresses(window("kv"));
        assertThat(here.ownPart(window)).isPresent();

        here.configure(Map.of("kv", Set.of("eu-2")));
        assertThat(here.ownPart(window)).as("during the rollout").isPresent();

        disputed = false;
        assertThat(agent("eu-2").ownPart(window)).as("after a restart").isPresent();
    }

    private ForeignWindows agent(String server) {
        ForeignWindows agent = new ForeignWindows();
        agent.configure(Map.of("kv", Set.of(server), "lab", Set.of("lab-1")));
        agent.useDisputes(cluster -> disputed && cluster.equals("kv"));
        return agent;
    }

    private static Window window(String... clusters) {
        return Window.create(new Maintenance(Set.of(clusters), Set.of(), null, Instant.MAX, true, null), "ann");
    }
}
