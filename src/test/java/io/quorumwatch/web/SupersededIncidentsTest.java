package io.quorumwatch.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.incident.IncidentBoard;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SupersededIncidentsTest {

    @ParameterizedTest
    @CsvSource({
        "kv-1-20260501T115959.500Z, first",
        "kv-1-20260501T120959.000Z, first",
        "kv-1-20260501T121019.000Z, second",
        "kv-1-20260501T180000.000Z, second",
        "kv-1-20260501T110000.000Z,",
        "kv-20260501T120001.000Z,",
        "kv-1,",
        "kv,"
    })
    void findsTheIncidentThatWasOpenWhenTheIdWasIssued(String id, String expected) {
        IncidentBoard.Picture picture = new IncidentBoard.Picture(
                List.of(incident("second", Site.START.plusSeconds(620))),
                List.of(incident("first", Site.START).closed(Site.START.plusSeconds(600))),
                List.of());

        Incident found = SupersededIncidents.find(picture, id);

        assertThat(found == null ? null : found.id()).isEqualTo(expected);
    }

    private static Incident incident(String id, Instant opened) {
        return new Incident(
                "kv-1", id, IncidentState.OPENED, opened, opened, null, Severity.PAGE, List.of(), List.of());
    }
}
