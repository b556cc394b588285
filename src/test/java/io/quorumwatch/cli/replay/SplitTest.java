package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentFact;
import io.quorumwatch.bus.IncidentFact.Kind;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.incident.summary.IncidentSummary;
import io.quorumwatch.incident.summary.MessageComposer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A split puts data at risk, but proves neither a loss nor downtime. */
@Tag("simulation")
class SplitTest {

    @ParameterizedTest
    @ValueSource(strings = {"patroni/two-primaries", "etcd/restored-apart"})
    void aRecordedSplitIsNoLoss(String recording) {
        List<Kind> kinds = Replayed.of("recordings/" + recording).incidents().stream()
                .flatMap(incident -> incident.facts().stream())
                .map(IncidentFact::kind)
                .toList();

        assertThat(kinds).contains(Kind.SPLIT).doesNotContain(Kind.DATA_LOST);
    }

    @Test
    void theResolutionStillWarnsOfLostWrites() {
        SignalCluster cluster = split();
        cluster.member(1).set("leads", 0);
        cluster.run(600);
        Incident resolved = cluster.incident();

        assertThat(resolved.resolved()).isTrue();
        assertThat(resolved.facts()).extracting(IncidentFact::kind).contains(Kind.SPLIT);
        IncidentSummary summary =
                new IncidentSummary(resolved, cluster.watch.clusterState().plan());
        assertThat(new MessageComposer(summary).compose("").toString())
                .contains("Writes that only one side of the split accepted may be lost.");
    }

    @ParameterizedTest
    @CsvSource({"leader-multiple, SPLIT", "history-diverging, SPLIT", "history-lost, DATA_LOST"})
    void theFactOfAnOlderAgentIsReadByItsCondition(String condition, Kind kind) {
        Map<String, Object> stored = JsonForm.of(split().incident());
        stored.put("facts", List.of(Map.of("kind", "data_lost", "detail", condition)));

        assertThat(JsonForm.read(Incident.class, stored).facts())
                .extracting(IncidentFact::kind)
                .containsExactly(kind);
    }

    @Test
    void aSplitHidesNoLaterOutageFromTheDowntime() {
        SignalCluster cluster = split();
        assertThat(cluster.watch.clusterState().timeline().downtimes()).isEmpty();

        // Only the verdict shows this outage, because the members report no alarm.
        cluster.members.forEach(member -> member.set("database-bytes", 2e9)
                .set("database-quota-bytes", 2e9)
                .set("database-writes", 1));
        cluster.run(60);

        assertThat(cluster.watch.firing().toString()).contains("leader-multiple", "database-full");
        assertThat(cluster.watch.clusterState().timeline().isDown()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"consul", "nomad"})
    void serversThatEachStartedAloneAreNotToldApart(String profile) {
        SignalCluster cluster = new SignalCluster("profile: " + profile, 3);
        cluster.member(0).set("bonds", 2);
        cluster.run(1);
        List.of(1, 2).forEach(index -> cluster.member(index).set("alone", 1).set("in-group", 0));
        cluster.run(30);

        assertThat(cluster.incident().situations().get(0).next()).startsWith("The agent cannot tell which side");
    }

    private static SignalCluster split() {
        SignalCluster cluster = new SignalCluster("profile: etcd", 3);
        cluster.run(20);
        cluster.member(1).set("leads", 1);
        cluster.run(60);
        return cluster;
    }
}
