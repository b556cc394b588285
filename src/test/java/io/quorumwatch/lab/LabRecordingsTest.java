package io.quorumwatch.lab;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.lab.etcd.Etcd;
import io.quorumwatch.lab.score.Report;
import io.quorumwatch.lab.score.Score;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Scores the current rules on trials that the lab recorded on real etcd. */
class LabRecordingsTest {

    static List<Path> trials() throws IOException {
        return TrialFiles.find(Path.of("src", "test", "resources", "lab"));
    }

    @ParameterizedTest
    @MethodSource("trials")
    void missesNothing(Path trial) {
        Score score = TrialFiles.score(trial, new Etcd(Path.of("etcd")), true);
        assertThat(score.misses()).as("%s", Report.timeline(score)).isEmpty();
        assertThat(score.health().scored()).isPositive();
        assertThat(score.members().scored()).isPositive();
    }

    /** This trial has a known miss: the member fails its health check between its client's failures too. */
    @Test
    void namesOnlyTheMemberWhoseLinksLosePackets() {
        Path trial = Path.of("src", "test", "resources", "lab-causes", "lossy");
        Score score = TrialFiles.score(trial, new Etcd(Path.of("etcd")), true);
        assertThat(score.cause()).isEqualTo("network-slow of m0");
        assertThat(score.misses()).allMatch(miss -> miss.check() == Score.Check.MEMBER);
    }
}
