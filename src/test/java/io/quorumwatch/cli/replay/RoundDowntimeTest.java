package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Impact;
import io.quorumwatch.bus.Incident;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where rounds are the service, they decide the timeline. The expected times are those between a real subscriber's broadcasts. */
@Tag("simulation")
class RoundDowntimeTest {

    @ParameterizedTest
    @CsvSource({"ticket-renewed, 73", "aggregator-cut, 78"})
    void downtimeRunsFromTheMissedRoundToTheNext(String recording, long seconds) {
        List<Incident> incidents = Replayed.of("recordings/zipnet/" + recording).incidents();
        Durations stated = incidents.get(incidents.size() - 1).durations();

        assertThat(stated.outages()).isOne();
        long roundPeriod = 3;
        assertThat(stated.downMs()).isCloseTo((seconds - roundPeriod) * 1000, within(2000L));
        assertThat(stated.degradedMs()).as("no longer than the recording").isLessThan(170_000);
    }

    @Test
    void aNewLeaderWithoutARoundIsNoRecovery() {
        Replayed replayed = Replayed.of("recordings/zipnet/ticket-renewed");

        assertThat(IntStream.range(63, 128))
                .allMatch(second -> replayed.incidentAt(second).impact().service() != Impact.Service.SERVING);
    }

    @Test
    void loggedRoundsProveServiceWhileScrapesAreDropped() {
        Replayed replayed = Replayed.of("recordings/zipnet/scrapes-dropped");

        assertThat(replayed.incidentAt(80).impact().service()).isEqualTo(Impact.Service.SERVING);
        assertThat(replayed.incidents())
                .allMatch(each -> each.outage() == null && each.durations().downMs() == 0);
    }
}
