package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.ScrapeFailure;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** A healthy etcd cluster, of which one member is configured with a wrong port. */
class MistypedPortTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private final VirtualWatch watch = new VirtualWatch("""
            clusters:
            - name: kv
              profile: etcd
              members:
              - {name: m0, metrics: "http://m0:2379"}
              - {name: m1, metrics: "http://m1:2379"}
              - {name: m2, metrics: "http://m2:2397"}
            """, START, profile -> FamilyFilter.NONE);

    @Test
    void isNamedAndCostsNoQuorumMargin() {
        Incident incident = run(true);

        assertThat(incident.firstCause().cause()).isEqualTo("wrong-address");
        assertThat(incident.firstCause().next()).contains("m2:2397");
        assertThat(incident.conditions())
                .extracting(IncidentCondition::condition)
                .containsExactly("member-down");
    }

    @Test
    void isNotAssumedWhenThePeersHaveLostTheMemberToo() {
        Incident incident = run(false);

        assertThat(incident.causes()).noneMatch(cause -> cause.cause().equals("wrong-address"));
        assertThat(incident.conditions())
                .extracting(IncidentCondition::condition)
                .contains("quorum-margin");
    }

    private Incident run(boolean running) {
        for (int second = 0; second < 50; second++) {
            Instant at = START.plusSeconds(second);
            watch.look(RecordedLooks.of(1, at, at, "m0", null, 200, metrics(0, second, running), false));
            watch.look(RecordedLooks.of(1, at, at, "m1", null, 200, metrics(1, second, running), false));
            watch.look(RecordedLooks.of(1, at, at, "m2", ScrapeFailure.REFUSED, 0, "", false));
        }
        return watch.incidents().get(watch.incidents().size() - 1);
    }

    private static String metrics(int member, int second, boolean running) {
        return """
                etcd_server_id{server_id="a%1$d"} 1
                etcd_server_has_leader 1
                etcd_server_is_leader %2$d
                etcd_server_proposals_committed_total %3$d
                etcd_network_active_peers{Local="a%1$d",Remote="a%2$d"} 1
                etcd_network_active_peers{Local="a%1$d",Remote="a2"} %4$d
                etcd_network_peer_received_bytes_total{From="a%2$d"} %3$d
                etcd_network_peer_received_bytes_total{From="a2"} %5$d
                """.formatted(member, 1 - member, 100 + second, running ? 1 : 0, running ? second : 0);
    }
}
