package io.quorumwatch.watcher.bond;

import static io.quorumwatch.catalogue.Condition.VOTERS_SHARE_HOST;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.Catalogue;
import io.quorumwatch.catalogue.RestartPolicy;
import io.quorumwatch.catalogue.WorsenedByRestart;
import io.quorumwatch.watcher.rule.Scene;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VotersShareHostTest {

    @ParameterizedTest
    @CsvSource({
        "a a b, true",
        "a a -, true",
        "a a a b c, true",
        "a a b b, true",
        "a b c, false",
        "a a a, false",
        "a - -, false",
        "a b, false",
        "a a b b c, false"
    })
    void warnsIfOneOfSeveralHostsHasMoreVotersThanTheClusterCanLose(String declared, boolean warns) {
        List<String> hosts = List.of(declared.split(" ", -1));
        Scene scene = Scene.committee(hosts.size(), Duration.ofSeconds(10));
        scene.declaresHosts(hosts);

        scene.run(Duration.ofMinutes(31));

        scene.expect(VOTERS_SHARE_HOST, warns ? VerdictState.FIRING : VerdictState.OK);
    }

    @Test
    void blocksNoRestart() {
        assertThat(RestartPolicy.worsenedByRestart(Catalogue.DEFAULT, VOTERS_SHARE_HOST.key()))
                .isEqualTo(WorsenedByRestart.NONE);
    }

    @Test
    void waitsOutADrain() {
        Scene scene = Scene.committee(3, Duration.ofSeconds(10));
        scene.declaresHosts(List.of("a", "a", "b"));
        scene.run(Duration.ofMinutes(20));
        scene.declaresHosts(List.of("a", "c", "b"));
        scene.run(Duration.ofMinutes(20));

        assertThat(scene.everFired()).noneMatch(VOTERS_SHARE_HOST::isOf);
    }
}
