package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.blindspot.BlindSpots;
import io.quorumwatch.bus.Signals;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.question.Answer;
import io.quorumwatch.question.Answers;
import io.quorumwatch.state.ObservedMember;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** A modelled committee that exports only the metrics that zipnet's operator guide names. */
class DocumentedZipnetMetricsTest {

    private static final List<String> SERVERS = List.of("s1", "s2", "s3");
    private static final String CONFIG = """
            clusters:
              - name: alpha
                profile: zipnet
                members:
                  - {name: s1, metrics: "http://127.0.0.1:9101/metrics"}
                  - {name: s2, metrics: "http://127.0.0.1:9102/metrics"}
                  - {name: s3, metrics: "http://127.0.0.1:9103/metrics"}
            """;

    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final VirtualWatch watch = new VirtualWatch(CONFIG, now, profile -> FamilyFilter.NONE);
    private int rounds;

    @Test
    void theHealthOfTheCommitteeIsUnknownWhileLagIsNotMeasured() {
        run(60, Set.of("s1"));

        assertThat(answer("members").state()).isEqualTo(Answer.State.UNKNOWN);
        assertThat(answer("members").reasons()).singleElement().asString().contains("mosaik_groups_committed_index");
        Map<String, Signals> signals = watch.clusterState().members().stream()
                .collect(Collectors.toMap(ObservedMember::name, ObservedMember::signals));
        assertThat(BlindSpots.ofVerdicts(
                        watch.clusterState().plan(), List.of(watch.last(new Topic("member-lagging", "s2"))), signals))
                .singleElement()
                .satisfies(spot -> assertThat(spot.remedy()).contains("mosaik_groups_committed_index"));
    }

    @Test
    void twoLeadersDoNotDenyRoundsThatAreSeen() {
        run(60, Set.of("s1"));
        run(40, Set.of("s1", "s2"));

        assertThat(watch.incidents()).anyMatch(incident -> incident.severity().pages());
        assertThat(answer("service").state()).isEqualTo(Answer.State.WARNING);
    }

    private Answer answer(String key) {
        return new Answers(watch.snapshot(), now)
                .all().stream()
                        .filter(each -> each.question().key().equals(key))
                        .findFirst()
                        .orElseThrow();
    }

    private void run(int count, Set<String> leaders) {
        for (int i = 0; i < count; i++) {
            now = now.plusSeconds(2);
            rounds++;
            for (String server : SERVERS) {
                watch.look(new RecordedLook(
                        1,
                        now,
                        now,
                        server,
                        null,
                        200,
                        page(server, leaders.contains(server)),
                        false,
                        null,
                        Map.of(),
                        List.of(),
                        null,
                        null,
                        null));
            }
        }
    }

    private String page(String server, boolean leads) {
        String bonds = SERVERS.stream()
                .filter(peer -> !peer.equals(server))
                .map(peer -> "mosaik_groups_bonds{peer=\"" + peer + "\"} 1\n")
                .collect(Collectors.joining());
        return bonds + """
                mosaik_groups_leader_is_local %d
                zipnet_round_finalized_total %d
                zipnet_client_registry_size 8
                """.formatted(leads ? 1 : 0, rounds);
    }
}
