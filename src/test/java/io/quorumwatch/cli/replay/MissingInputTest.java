package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.VerdictState;
import java.time.Instant;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A firing condition outlasts its metric, until the metric shows recovery or its process or role is replaced. */
@Tag("simulation")
class MissingInputTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final Topic TOPIC = new Topic("file-descriptors-low", "m2");
    private static final String HIGH = "process_open_fds 9000\nprocess_max_fds 10000\n";
    private static final String LOW = "process_open_fds 10\nprocess_max_fds 10000\n";
    private static final String MISSING = "";

    private final VirtualWatch watch = new VirtualWatch("""
            clusters:
            - name: kv
              profile: etcd
              thresholds: {file-descriptors-low: {warning: 5s, clear-after: 5s}}
              members: [{name: m1, metrics: "http://m1:2379"}, {name: m2, metrics: "http://m2:2379"}]
            """, START, profile -> FamilyFilter.NONE);

    private int second;
    private int leader = 1;
    private int startTime = 1000;

    @BeforeEach
    void theConditionFires() {
        run(10, HIGH);
        assertThat(watch.firing()).containsExactly(TOPIC.condition());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void nothingButAGoodValueEndsIt(long seed) {
        Random random = new Random(seed);
        for (int step = 0; step < 12; step++) {
            switch (random.nextInt(4)) {
                case 0 -> run(1 + random.nextInt(20), null);
                case 1 -> watch.agentRestarts();
                case 2 -> run(10, HIGH);
                default -> run(1, MISSING);
            }
            run(40, MISSING);
            assertThat(latest().resolved()).isFalse();
            assertThat(latest().conditions()).anyMatch(each -> each.topic().equals(TOPIC) && each.firing());
            assertThat(latest().causes())
                    .anyMatch(cause -> cause.cause().equals(TOPIC.condition()) && !cause.recovered());
        }
        assertThat(watch.incidents()).noneMatch(Incident::resolved);

        run(7, LOW);
        assertThat(watch.state(TOPIC)).isEqualTo(VerdictState.OK);
    }

    @Test
    void aNewProcessWithoutTheMetricEndsIt() {
        run(30, MISSING);
        startTime += 100;
        run(30, MISSING);

        assertThat(latest().resolved()).isTrue();
        assertThat(watch.state(TOPIC)).isEqualTo(VerdictState.UNKNOWN);
    }

    @Test
    void aNewRoleWithoutTheMetricEndsIt() {
        leader = 2;
        run(30, MISSING);

        assertThat(latest().resolved()).isTrue();
    }

    private Incident latest() {
        return watch.incidents().get(watch.incidents().size() - 1);
    }

    /** Scrapes both members every second. The scrapes of m2 time out if {@code metrics} is null. */
    private void run(int seconds, @Nullable String metrics) {
        for (int end = second + seconds; second < end; second++) {
            scrape(1, LOW);
            scrape(2, metrics);
        }
    }

    private void scrape(int member, @Nullable String metrics) {
        Instant at = START.plusSeconds(second).plusMillis(10L * member);
        String body = """
                etcd_server_id{server_id="%d"} 1
                etcd_server_has_leader 1
                etcd_server_is_leader %d
                etcd_network_active_peers{Local="%d",Remote="%d"} 1
                etcd_network_peer_sent_bytes_total %d
                process_start_time_seconds %d
                """.formatted(
                        member, member == leader ? 1 : 0, member, 3 - member, second, member == 2 ? startTime : 1000);
        watch.look(
                metrics == null
                        ? RecordedLooks.of(1, at, at.plusMillis(900), "m" + member, ScrapeFailure.TIMEOUT, 0, "", false)
                        : RecordedLooks.of(1, at, at.plusMillis(2), "m" + member, null, 200, body + metrics, false));
    }
}
