package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorumwatch.catalogue.Stores;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A user's profile with a parameter {@code dcs}, on made-up metrics of a healthy group that a leads. */
class OwnDcsParameterTest {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final String PROFILE = """
            extends: raft
            parameters: {dcs: {type: %s}}
            restart-advice: {needs-dcs: [%s]}
            signals:
              in-group: [{metrics: [is_leader], how: present}]
              leads: [{metrics: [is_leader]}]
              hears-leader: [{metrics: [has_leader]}]
              bonds: [{metrics: [peers]}]
              commit-index: [{metrics: [commit_index]}]
            conditions: {member-hung: off, election-fruitless: off, commit-frozen: off}
            """;

    private static final DcsHealth DOWN = new DcsHealth() {
        @Override
        public String doubt(String cluster) {
            return "no-leader";
        }

        @Override
        public boolean isDown(String cluster) {
            return true;
        }
    };

    @TempDir
    Path directory;

    @ParameterizedTest
    @CsvSource({
        "cluster, '', true, false",
        "text, '', true, false",
        "cluster, leads, false, false",
        "store, '', false, true"
    })
    void onlyTheTypeStoreDeclaresADependency(String type, String needsDcs, boolean safe, boolean depends)
            throws IOException {
        VirtualWatch watch = new VirtualWatch(load(type, needsDcs, "etcd"), START, any -> FamilyFilter.NONE);
        Instant now = START;
        for (int second = 0; second < 30; second++) {
            now = now.plusSeconds(1);
            for (String member : new String[] {"a", "b", "c"}) {
                String metrics =
                        "is_leader %d\nhas_leader 1\npeers 2\ncommit_index 7\n".formatted(member.equals("a") ? 1 : 0);
                watch.look(RecordedLooks.of(1, now, now, member, null, 200, metrics, false, null, Map.of()));
            }
        }

        RestartAdvice advice = RestartAdvice.of(watch.snapshot(), "a", now, Instant.MIN, DOWN);

        assertThat(advice.safe()).as(advice.message()).isEqualTo(safe);
        assertThat(advice.message().contains("depends on kv")).isEqualTo(depends);
        assertThat(Stores.of(watch.snapshot().state().plan())).isEqualTo(depends ? "kv" : null);
    }

    @Test
    void aCycleThroughItIsRejected() {
        assertThatThrownBy(() -> load("cluster", "", "patroni, parameters: {dcs: app}"))
                .hasMessageContaining("the cycle app -> kv -> app");
    }

    private ClusterConfig load(String type, String needsDcs, String profileOfKv) throws IOException {
        Files.writeString(directory.resolve("mine.yaml"), PROFILE.formatted(type, needsDcs));
        return TestClusters.load(Files.writeString(directory.resolve("config.yaml"), """
                        profile-files: [mine.yaml]
                        clusters:
                          - name: app
                            profile: mine
                            parameters: {dcs: kv}
                            members:
                              - {name: a, metrics: 'http://a:1'}
                              - {name: b, metrics: 'http://b:1'}
                              - {name: c, metrics: 'http://c:1'}
                          - {name: kv, profile: %s, members: [{name: k, metrics: 'http://k:1'}]}
                        """.formatted(profileOfKv)))
                .get(0);
    }
}
