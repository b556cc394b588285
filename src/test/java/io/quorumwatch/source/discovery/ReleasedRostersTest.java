package io.quorumwatch.source.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.profile.MemberLists;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.discovery.MemberReport.Listed;
import io.quorumwatch.testing.TestClusters;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The name of a roster's file is derived from the configuration, so it is part of the format. */
class ReleasedRostersTest {

    private static final Path RELEASE = Path.of("src/test/resources/released/826ebd22");

    @ParameterizedTest
    @ValueSource(strings = {"dns", "listed", "pods"})
    void readsFailedVotersUnderTheStableKey(String name) {
        Path release = RELEASE.resolveSibling("72312fcd");
        ClusterConfig cluster = cluster(release, name);

        Roster.State stored = new RosterStore(StateDirectories.of(release))
                .load(RosterStore.key(cluster), RosterStore.stableKey(cluster));

        assertThat(stored.failures())
                .extracting(failure -> failure.voter().name(), Losses.Failure::votes)
                .containsExactly(tuple("etcd-1", 2L));
    }

    @ParameterizedTest
    @CsvSource({
        "dns, http://10.0.0.2:2379/metrics",
        "listed, http://10.0.0.2:2379/metrics",
        "pods, http://etcd-1.etcd.storage.svc:2379/metrics"
    })
    void restoresAVoterThatNoSourceReturns(String name, String voter) {
        ClusterConfig cluster = cluster(RELEASE, name);

        Roster.State stored = new RosterStore(StateDirectories.of(RELEASE))
                .load(RosterStore.key(cluster), RosterStore.stableKey(cluster));
        Roster roster = new Roster();
        roster.restore(stored, Objects.requireNonNull(cluster.discover()));
        Found found = roster.resolve(cluster, MemberLists.terms(Profiles.load(), cluster), List.of());

        assertThat(stored.list())
                .extracting(Listed::name, Listed::learner)
                .containsExactly(tuple("etcd-0", false), tuple("etcd-1", false), tuple("etcd-2", true));
        assertThat(found.members())
                .extracting(MemberConfig::name, MemberConfig::displayUrl)
                .contains(tuple("etcd-1", voter));
    }

    @Test
    void theFixtureOfThisBuildRestoresItsLeader(@TempDir Path state) throws Exception {
        KeptLeaderFixture.write(state);

        assertThat(membersAfterAllLeaveDns(state)).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = "c18abb5f")
    void restoresTheLeaderOfARelease(String release) throws Exception {
        assertThat(membersAfterAllLeaveDns(RELEASE.resolveSibling(release).resolve("journal")))
                .hasSize(1);
    }

    private static List<MemberConfig> membersAfterAllLeaveDns(Path state) throws Exception {
        ClusterConfig cluster = KeptLeaderFixture.cluster();
        Roster roster = new Roster();
        roster.restore(
                new RosterStore(StateDirectories.of(state)).load(RosterStore.key(cluster)),
                Objects.requireNonNull(cluster.discover()));
        return roster.resolve(cluster, MemberLists.terms(Profiles.load(), cluster), List.of())
                .members();
    }

    private static ClusterConfig cluster(Path release, String name) {
        return TestClusters.load(release.resolve("fleet.yaml")).stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
