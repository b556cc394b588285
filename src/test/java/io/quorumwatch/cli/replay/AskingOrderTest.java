package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.source.exposition.Page;
import io.quorumwatch.source.scrape.reader.Look;
import io.quorumwatch.testing.TestClusters;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AskingOrderTest {

    private static final Instant START = Instant.parse("2026-04-18T21:33:00Z");
    private static final ClusterConfig KV = TestClusters.of("kv", "etcd", Map.of(), "a", "b");

    private final AskingOrder order = new AskingOrder(List.of("a", "b"), Duration.ofSeconds(2));

    @Test
    void aLookWaitsForThoseThatWereAskedBeforeIt() {
        Look slow = look(0, 0, 900);
        Look quick = look(1, 10, 15);
        order.add(quick);
        assertThat(order.next(at(15))).isNull();
        order.add(slow);
        assertThat(order.next(at(900))).isEqualTo(slow);
        assertThat(order.next(at(900))).isEqualTo(quick);
        assertThat(order.next(at(900))).isNull();
    }

    @Test
    void aLookDoesNotWaitForThoseThatCanOnlyBeAskedLater() {
        Look first = look(0, 0, 5);
        Look second = look(1, 0, 6);
        order.add(first);
        order.add(second);
        assertThat(List.of(first, second)).contains(order.next(at(6))).contains(order.next(at(6)));
    }

    @Test
    void nobodyIsWaitedForLongerThanALookCanTake() {
        Look only = look(0, 0, 5);
        order.add(only);
        assertThat(order.next(at(2_000))).isNull();
        assertThat(order.next(at(2_001))).isEqualTo(only);
    }

    @Test
    void atTheEndNobodyIsWaitedFor() {
        Look later = look(1, 10, 15);
        Look earlier = look(0, 5, 20);
        order.add(later);
        order.add(earlier);
        assertThat(order.last()).isEqualTo(earlier);
        assertThat(order.last()).isEqualTo(later);
        assertThat(order.last()).isNull();
    }

    private static Look look(int member, long asked, long answered) {
        return new Look("kv", KV.members().get(member), at(asked), at(answered), null, Page.EMPTY, false);
    }

    private static Instant at(long millis) {
        return START.plusMillis(millis);
    }
}
