package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Action;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Situation;
import io.quorumwatch.restart.RestartAdvice;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A node that starts while the Primary buffers writes misses them. */
class NetsyStartTest {

    private static final String BUFFER = "netsy_primary_chunk_buffer_records";
    private static final String PAUSE = "pause writes and wait until " + BUFFER + " is 0";
    private static final Duration A_WHILE = Duration.ofSeconds(20);

    private final NetsyWatch watch = new NetsyWatch(3);
    private final FakeNetsy cluster = watch.cluster();

    private String stopAReplica() {
        watch.watchFor(A_WHILE);
        String node = cluster.replicas().stream()
                .filter(name -> !name.equals(cluster.elector()))
                .findFirst()
                .orElseThrow();
        cluster.kill(node);
        watch.watchFor(A_WHILE);
        return node;
    }

    private Situation situation() {
        List<Incident> incidents = watch.incidents();
        return Situation.of(incidents.get(incidents.size() - 1)).get(0);
    }

    private RestartAdvice advice(String node) {
        return RestartAdvice.of(
                watch.snapshot(), node, watch.clusterState().reading().answeredAt());
    }

    @Test
    void theStepAndTheApprovalSayToEmptyTheBufferFirst() {
        String node = stopAReplica();

        assertThat(situation().firstStep().text()).containsSubsequence(PAUSE, "then start it");
        assertThat(situation().firstStep().actions())
                .extracting(Action::kind)
                .containsExactly(Action.Kind.RUN, Action.Kind.START);
        assertThat(situation().next()).containsOnlyOnce(PAUSE);
        RestartAdvice advice = advice(node);
        assertThat(advice.reason()).isEqualTo(RestartAdvice.Reason.ALREADY_DOWN);
        assertThat(advice.warnings()).singleElement().asString().contains(PAUSE);
        assertThat(advice.causesOutage()).isFalse();
    }

    @Test
    void anEmptyBufferDoesNotChangeTheStep() {
        var unused = stopAReplica();
        String step = situation().firstStep().text();

        cluster.export(cluster.primary(), BUFFER, 0, 0);
        watch.watchFor(A_WHILE);

        assertThat(situation().firstStep().text()).contains(PAUSE).isEqualTo(step);
    }

    @Test
    void synchronousWritesNeedNoPause() {
        cluster.waitForNobody();
        cluster.names().forEach(name -> cluster.export(name, BUFFER, 0, 0));
        String node = stopAReplica();

        assertThat(situation().next()).contains("then start it").doesNotContain(PAUSE);
        assertThat(advice(node).warnings()).isEmpty();
    }

    @Test
    void recordsFromBeforeASwitchToSynchronousWritesStillNeedIt() {
        var unused = stopAReplica();
        cluster.export(cluster.primary(), BUFFER, 5, 0);
        cluster.waitForNobody();
        watch.watchFor(A_WHILE);

        assertThat(situation().next()).contains(PAUSE);
    }

    @Test
    void anOutageNeedsNoPause() {
        String node = stopAReplica();
        cluster.kill(cluster.primary());
        watch.watchFor(A_WHILE);

        assertThat(situation().next()).doesNotContain(PAUSE);
        assertThat(advice(node).warnings()).isEmpty();
    }
}
