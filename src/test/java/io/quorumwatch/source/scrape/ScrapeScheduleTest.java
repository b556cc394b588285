package io.quorumwatch.source.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.time.VirtualTime;
import io.quorumwatch.source.check.HandshakeTurns;
import io.quorumwatch.testing.TestClusters;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScrapeScheduleTest {

    private final VirtualTime time = new VirtualTime();
    private final ClusterConfig cluster = TestClusters.of("kv", "etcd", Map.of(), "a");
    private int scrapes;

    @ParameterizedTest
    @CsvSource({"false, true, 10", "true, true, 5", "true, false, 10"})
    void onlyARespondingClusterYieldsToThoseThatWait(boolean othersWait, boolean responds, int expected) {
        var unused = new ScrapeSchedule(time, time, () -> Duration.ZERO, () -> othersWait, HandshakeTurns.UNLIMITED)
                .start(cluster, () -> responds, () -> scrapes++);
        time.advance(cluster.pollEvery().multipliedBy(2));
        scrapes = 0;
        time.advance(cluster.pollEvery().multipliedBy(10));

        assertThat(scrapes).isEqualTo(expected);
    }

    @Test
    void aPacedClusterIsScrapedAtOnceDespiteABacklog() {
        ScrapeSchedule schedule =
                new ScrapeSchedule(time, time, () -> Duration.ofSeconds(2), () -> true, HandshakeTurns.UNLIMITED);
        var unused = schedule.start(cluster, () -> true, () -> scrapes++);
        time.advance(Duration.ofMillis(1));

        assertThat(scrapes).isOne();
        assertThat(schedule.isOverloaded()).isTrue();
    }
}
