package io.quorumwatch.cli.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.testing.TestClusters;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class DcsWarningTest {

    @Test
    void onlyCheckWarnsAndOnlyOfAClusterThatNeedsTheParameter() throws InvalidConfigException {
        AgentConfig config = ConfigLoader.parse("""
                clusters:
                  - {name: kv, profile: etcd, members: ['a:2379']}
                  - {name: named, profile: patroni, parameters: {dcs: kv}, members: ['b:8008']}
                  - {name: unnamed, profile: patroni, members: ['c:8008']}
                """, Path.of("test.yaml"), TestClusters.VOCABULARY);

        assertThat(ConfigWarning.of(config, Instant.EPOCH, Integer.MAX_VALUE))
                .extracting(ConfigWarning::key)
                .containsExactly("unnamed.parameters.dcs");
        assertThat(ConfigWarning.of(config, Instant.EPOCH)).as("at a start").isEmpty();
    }
}
