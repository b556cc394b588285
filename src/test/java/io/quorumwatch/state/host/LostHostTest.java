package io.quorumwatch.state.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentFact.Kind;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Severity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The clusters a, b and c each have a member on the hosts h1 and h2, which is named after its host. */
class LostHostTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final List<String> CLUSTERS = List.of("a", "b", "c");
    private static final Hosts HOSTS = Hosts.of(CLUSTERS.stream()
            .flatMap(cluster -> Stream.of("h1", "h2").map(host -> new Placement(cluster, host, host, null)))
            .toList());

    private final Map<String, List<IncidentFact>> facts = new HashMap<>();

    LostHostTest() {
        CLUSTERS.forEach(cluster -> observe(cluster, "h1", Kind.SILENT, 0));
    }

    @Test
    void aHostWhoseMembersFallSilentTogetherIsLost() {
        facts.remove("c");
        observe("c", "h1", Kind.SILENT, 30);

        assertThat(lost()).singleElement().satisfies(host -> {
            assertThat(host.name()).isEqualTo("h1");
            assertThat(host.since()).isEqualTo(START);
            assertThat(host.clusters()).isEqualTo(CLUSTERS);
        });
    }

    @Test
    void itDoesNotExplainAMemberThatWasSilentBefore() {
        facts.remove("c");
        observe("c", "h1", Kind.SILENT, -31);

        assertThat(lost().get(0).clusters()).containsExactly("a", "b");
    }

    @Test
    void aHostOnWhichAMemberRespondsOrRefusesIsNotLost() {
        facts.remove("c");
        assertThat(lost()).isEmpty();

        observe("c", "h1", Kind.REFUSING, 0);
        assertThat(lost()).isEmpty();
    }

    @Test
    void aHostThatOnlyTheAgentCannotReachIsNotLost() {
        observe("a", "h1", Kind.RUNNING, 0);

        assertThat(lost()).isEmpty();
    }

    @Test
    void noHostIsLostUnlessAnotherResponds() {
        CLUSTERS.forEach(cluster -> observe(cluster, "h2", Kind.SILENT, 0));

        assertThat(lost()).isEmpty();
    }

    private void observe(String cluster, String member, Kind kind, int second) {
        facts.computeIfAbsent(cluster, first -> new ArrayList<>())
                .add(new IncidentFact(kind, List.of(member), List.of(), START.plusSeconds(second), null));
    }

    private List<LostHost> lost() {
        return LostHost.among(
                HOSTS,
                cluster -> !facts.containsKey(cluster)
                        ? null
                        : new Incident(
                                cluster,
                                cluster + "-1",
                                IncidentState.OPENED,
                                START,
                                START,
                                null,
                                Severity.WARNING,
                                List.of(),
                                List.of(),
                                null,
                                null,
                                null,
                                facts.get(cluster),
                                null,
                                null,
                                List.of()));
    }
}
