package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.Recording;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Recordings of real clusters, with an agent that is restarted while something is wrong. */
@Tag("simulation")
class RestartedAgentTest {

    /** So long after the restart everything that was wrong shows again. */
    private static final Duration SHOWS = Duration.ofSeconds(15);

    static Stream<String> recordings() {
        return Stream.concat(Recording.names("mosaik").stream(), Recording.names("etcd").stream());
    }

    private static List<Incident> play(Recording recording, Instant restart) throws IOException {
        Replay replay = new Replay(recording.clusters(), Profiles.load(), Replay.Sight.PAGES);
        replay.restartAt(restart);
        List<Incident> incidents = new ArrayList<>();
        replay.play(recording.directory(), message -> {
            if (message instanceof Incident incident) {
                incidents.add(incident);
            }
        });
        return incidents;
    }

    private static boolean isOpenAt(Incident opened, Instant time, List<Incident> incidents) {
        return incidents.stream()
                .noneMatch(each -> each.id().equals(opened.id())
                        && each.resolved()
                        && !each.at().isAfter(time));
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void anIncidentThatIsOpenGoesOnAndNoOtherBeginsBesideIt(String name) throws Exception {
        Recording recording = Recording.of(name);
        List<Incident> whole = Replayed.withoutLogs(recording.directory()).incidents();
        for (Incident opened : whole) {
            Instant restart = opened.at().plusSeconds(4);
            Instant later = restart.plus(SHOWS);
            if (opened.state() != IncidentState.OPENED || !isOpenAt(opened, later, whole)) {
                continue;
            }
            List<Incident> parted = play(recording, restart);
            assertThat(isOpenAt(opened, later, parted))
                    .as("%s is open at %s in %s", opened.id(), later, parted)
                    .isTrue();
            assertThat(parted)
                    .filteredOn(each -> each.state() == IncidentState.OPENED
                            && each.watched().equals(opened.watched())
                            && each.at().isAfter(restart)
                            && each.at().isBefore(later))
                    .isEmpty();
        }
    }
}
