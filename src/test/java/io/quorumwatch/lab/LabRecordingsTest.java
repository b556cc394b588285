package io.quorumwatch.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.quorumwatch.cli.replay.GoldenFiles;
import io.quorumwatch.lab.etcd.Etcd;
import io.quorumwatch.lab.score.Report;
import io.quorumwatch.lab.score.Score;
import io.quorumwatch.lab.score.Truth;
import io.quorumwatch.testing.RecordingIndex;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Scores the current rules on trials that the lab recorded on real servers. */
@Tag("simulation")
class LabRecordingsTest {

    private static final Path RECORDINGS = Path.of("src", "test", "resources", "recordings");
    private static final Path LOSSY = RECORDINGS.resolve("etcd/lossy");

    /** The recording ends before the link heartbeats that m1 receives are back at their earlier rate. */
    private static final Path STILL_SILENT = RECORDINGS.resolve("etcd/one-way-outbound.kill-follower");

    static List<Path> trials() throws IOException {
        return TrialFiles.find(RECORDINGS.resolve("etcd")).stream()
                .filter(trial -> !trial.equals(LOSSY))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("trials")
    void missesNothing(Path trial) {
        Score score = TrialFiles.score(trial, new Etcd(Path.of("etcd")), true);
        List<String> expected =
                trial.equals(STILL_SILENT) ? List.of("the incident was still open at +175 s") : List.of();
        assertThat(score.misses())
                .as("%s", Report.timeline(score))
                .map(miss -> miss.detail())
                .isEqualTo(expected);
        assertThat(score.health().scored()).isPositive();
        assertThat(score.members().scored()).isPositive();
    }

    /** The property {@code recordings} is a pattern that selects some. */
    static List<Arguments> trialsOfOtherSystems() throws IOException {
        Pattern selected = Pattern.compile(System.getProperty("recordings", ""));
        List<Arguments> trials = new ArrayList<>();
        for (String system : Systems.names()) {
            Path directory = RECORDINGS.resolve(system);
            if (!system.equals("etcd")) {
                TrialFiles.find(directory).stream()
                        .filter(trial -> selected.matcher(trial.toString()).find())
                        .forEach(trial -> trials.add(Arguments.of(system, trial)));
            }
        }
        return trials;
    }

    /** A trial lists its known misses in {@code misses.txt}, so that a fix shows as well as a regression. {@code UPDATE_GOLDEN=results} rewrites it. */
    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("trialsOfOtherSystems")
    void hasOnlyTheKnownMisses(String system, Path trial) throws IOException {
        Path known = trial.resolve("misses.txt");
        Score score = TrialFiles.score(trial, Systems.named(system, Path.of(system)), true);
        String misses =
                score.misses().stream().map(miss -> miss.detail() + "\n").collect(Collectors.joining());
        assertThatCode(() -> GoldenFiles.fromEnvironment().verify(GoldenFiles.Kind.MISSES, known, misses))
                .as("%s", Report.timeline(score))
                .doesNotThrowAnyException();
        assertThat(score.members().scored()).isPositive();
    }

    /** This trial has a known miss: the member fails its health check between its client's failures too. */
    @Test
    void namesOnlyTheMemberWhoseLinksLosePackets() {
        Score score = TrialFiles.score(LOSSY, new Etcd(Path.of("etcd")), true);
        assertThat(score.cause()).isIn("network-slow of m0", "link-flapping of m0->m2");
        assertThat(score.misses()).allMatch(miss -> miss.check() == Score.Check.MEMBER);
    }

    @Test
    @DisabledIfSystemProperty(named = "recordings", matches = ".*")
    void everyTrialIsScored() throws IOException {
        int withLossy = trials().size() + trialsOfOtherSystems().size() + 1;
        assertThat(withLossy).isEqualTo(RecordingIndex.countWith(Truth.FILE));
    }
}
