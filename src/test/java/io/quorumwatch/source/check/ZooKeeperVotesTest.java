package io.quorumwatch.source.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ZooKeeperVotesTest {

    private static final String SERVERS =
            "server.1=a:2888:3888:participant\nserver.2=b:2888:3888:participant\nversion=0\n";

    @Test
    void readsTheServersOwnGroupAndLeavesOutAGroupWithoutWeight() {
        String config = SERVERS + "group.7=1:2:3\ngroup.8=4\nweight.1=3\nweight.2=1\nweight.4=0";

        assertThat(ZooKeeperVotes.signals(config, 1))
                .isEqualTo(Map.of("vote-groups", 1.0, "vote-group", 7.0, "vote-weight", 3.0, "vote-group-weight", 5.0));
    }

    @Test
    void reportsThatThereAreNoGroups() {
        assertThat(ZooKeeperVotes.signals(SERVERS, 1)).isEqualTo(Map.of("vote-groups", 0.0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", SERVERS + "group.1=1:257", SERVERS + "group.1=2:3", SERVERS + "group.1=x"})
    void reportsNothingIfItCannotTell(String config) {
        assertThat(ZooKeeperVotes.signals(config, 1)).isEmpty();
    }
}
