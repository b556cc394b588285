package io.quorumwatch.cli.replay;

import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.quorumwatch.bus.Audience;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentCondition;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.internal.time.Instants;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.RecordingIndex;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replays recordings with longer periods. {@code -Drecordings=.} replays all of them, which takes minutes. */
@Tag("simulation")
@Execution(ExecutionMode.CONCURRENT)
class LongerWaitsRecordingsTest {

    private static final Profiles PROFILES = Profiles.load();
    private static final String SAMPLE =
            "(etcd/(kill-majority|patching|corrupt-alarm)|vault/(rolling-restart|isolate-leader)|patroni/(kill-leader|nofailover|two-primaries)|zipnet/esc-then-stall)$";

    static Stream<String> recordings() {
        return RecordingIndex.entries().stream()
                .map(RecordingIndex.Entry::name)
                .filter(Pattern.compile(System.getProperty("recordings", SAMPLE))
                        .asPredicate());
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void aLongerPeriodMakesNothingEarlierAndDelaysOnlyItsOwnFault(String recording) throws IOException {
        FirstTimes usual = replay(recording, Duration.ZERO, Duration.ZERO);
        FirstTimes outage = replay(recording, Duration.ofSeconds(90), Duration.ZERO);
        FirstTimes absence = replay(recording, Duration.ZERO, Duration.ofMinutes(20));

        assertSoftly(softly -> {
            softly.assertThat(outage.message)
                    .as("outage period: %s", outage.text)
                    .isAfterOrEqualTo(usual.message);
            softly.assertThat(outage.page).as("outage period: page").isAfterOrEqualTo(usual.page);
            softly.assertThat(outage.urgentPage)
                    .as("outage period: data and security")
                    .isEqualTo(usual.urgentPage);
            softly.assertThat(absence.message)
                    .as("absence period: %s", absence.text)
                    .isAfterOrEqualTo(usual.message);
            softly.assertThat(absence.page).as("absence period: page").isEqualTo(usual.page);
        });
    }

    private static FirstTimes replay(String recording, Duration outageWait, Duration absenceWait) throws IOException {
        Path directory = RecordingIndex.DIRECTORY.resolve(recording);
        AgentConfig config = TestClusters.loadAll(directory.resolve(RecordingFiles.CONFIG));
        List<ClusterConfig> clusters = config.clusters().stream()
                .map(each -> new Settings(each.pollEvery(), Duration.ZERO, outageWait, absenceWait).applyTo(each))
                .toList();
        Map<String, WatchPlan> plans = clusters.stream()
                .collect(Collectors.toMap(
                        ClusterConfig::name, each -> PROFILES.profile(each).plan(each)));
        Replay replay = new Replay(clusters, PROFILES, Replay.Sight.ALL);
        FirstTimes times = new FirstTimes();
        replay.declare(config.maintenance());
        replay.showMessages(times::add);
        replay.play(directory, message -> {
            if (message instanceof Incident incident) {
                times.add(incident, plans.get(incident.watched()));
            }
        });
        return times;
    }

    /** When each kind of notification first came; {@link Instant#MAX} for never. */
    private static final class FirstTimes {
        Instant message = Instant.MAX;
        Instant page = Instant.MAX;
        Instant urgentPage = Instant.MAX;
        String text = "";

        void add(SentMessage sent) {
            if (sent.at().isBefore(message)) {
                message = sent.at();
                text = sent.text();
            }
        }

        void add(Incident incident, WatchPlan plan) {
            for (IncidentCondition each : incident.conditions()) {
                if (each.unplanned() && each.severity().pages()) {
                    page = Instants.earlier(page, incident.at());
                    if (each.severity() == Severity.CRITICAL
                            || Runbook.of(plan.catalogue()).isDataAtRisk(each.condition())
                            || plan.condition(each.condition()).audience() == Audience.SECURITY) {
                        urgentPage = Instants.earlier(urgentPage, incident.at());
                    }
                }
            }
        }
    }
}
