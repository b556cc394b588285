package io.quorumwatch.runtime;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.testing.TestClusters;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PrerequisitesTest {

    private static final long HEAP = 72L << 20;

    private static AgentConfig withMembers(int members) throws InvalidConfigException {
        String yaml = IntStream.range(0, members)
                .mapToObj("- {name: c%1$d, profile: etcd, members: ['m%1$d:2379']}\n"::formatted)
                .collect(Collectors.joining("", "clusters:\n", ""));
        return ConfigLoader.parse(yaml, Path.of("agent.yaml"), TestClusters.VOCABULARY);
    }

    @Test
    void aReloadThatAddsFarMoreMembersThanTheHeapHoldsIsRejected() throws InvalidConfigException {
        AgentConfig small = withMembers(3);
        AgentConfig crowded = withMembers(200);
        AgentConfig large = withMembers(600);

        assertThatThrownBy(() -> Prerequisites.checkHeap(large, small, HEAP))
                .hasMessageContainingAll("600 members", "-Xmx");
        assertThatCode(() -> Prerequisites.checkHeap(crowded, small, HEAP)).doesNotThrowAnyException();
        assertThatCode(() -> Prerequisites.checkHeap(withMembers(6), small, 32L << 20))
                .doesNotThrowAnyException();
        assertThatCode(() -> Prerequisites.checkHeap(large, large, HEAP)).doesNotThrowAnyException();
    }
}
