package io.quorumwatch.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.history.RecordView.Outage;
import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.state.ServiceTimeline.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutageRecordTest {

    private final SampledCluster acme = new SampledCluster(SampledCluster.START);

    @Test
    void eachOutageOfThirtyDaysBelongsToItsOwnIncidentAfterARestart(@TempDir Path directory) throws IOException {
        List<Incident> incidents = new ArrayList<>();
        for (int day = 0; day < 30; day++) {
            acme.leap(Kind.SERVING, Duration.ofHours(23));
            // As with outages-repeated, each incident has a condition that began with the day's first outage.
            Instant first = acme.now;
            for (int outage = 0; outage < 3; outage++) {
                incidents.add(outage(20 + day + outage, first));
            }
        }
        new RecordFile(StateDirectories.of(directory), acme.records).save();
        ClusterRecords restored = new ClusterRecords();
        new RecordFile(StateDirectories.of(directory), restored).restore();
        RecordView record = restored.view("acme", acme.now);

        assertThat(record.outages())
                .extracting(record::incidentOf)
                .isEqualTo(incidents.stream().map(Incident::id).toList());
        for (int i = 0; i < incidents.size(); i++) {
            assertThat(record.outagesOf(incidents.get(i)))
                    .extracting(outage -> outage.uptime().down().toSeconds())
                    .containsExactly(20L + i / 3 + i % 3);
        }
    }

    @Test
    void anIncidentThatResolvesRightAfterItsOutageLeavesNoneOfItToTheNext() {
        acme.serves(10);
        acme.fails(5);
        acme.incident = opened(acme.now);
        acme.fails(8);
        acme.incident = null;
        acme.fails(1);
        acme.serves(5);

        Incident next = outage(17, acme.now);

        assertThat(acme.view().outagesOf(next))
                .extracting(outage -> outage.uptime().down().toSeconds())
                .containsExactly(17L);
    }

    @Test
    void anOutageIsALowerBoundIfItsStartOrAPartWasUnseen() {
        acme.fails(10);
        acme.serves(10);
        acme.fails(10);
        acme.serves(10);
        acme.fails(10);
        acme.pass(Kind.UNSEEN, 60);
        acme.serves(10);

        assertThat(acme.view().outages()).extracting(Outage::lowerBound).containsExactly(true, false, true);
    }

    private Incident outage(int seconds, Instant since) {
        acme.fails(5);
        Incident incident = opened(since);
        acme.incident = incident;
        acme.fails(seconds - 5);
        acme.serves(10);
        acme.incident = null;
        Incident resolved = incident.resolvedAs(Resolution.RECOVERED, acme.now);
        acme.serves(60);
        return resolved;
    }

    private Incident opened(Instant since) {
        return new Incident(
                "acme",
                Incident.idOf("acme", acme.now),
                IncidentState.OPENED,
                acme.now,
                acme.now,
                null,
                Severity.PAGE,
                List.of(new IncidentCondition(
                        "outages-repeated", null, Severity.WARNING, since, true, null, false, false)),
                List.of(),
                null,
                null,
                null,
                List.of(),
                null,
                null,
                List.of());
    }
}
