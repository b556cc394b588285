package io.quorumwatch.source.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.replay.RecordedScrapes;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.InvalidConfigException;
import io.quorumwatch.config.MemberConfig;
import io.quorumwatch.internal.disk.StateDirectories;
import io.quorumwatch.profile.MemberLists;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.source.discovery.FormerLeaders.Risk;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The scrapes of real faults of Patroni, up to the first member's tenth failure in a row. That member then leaves DNS. */
@Tag("simulation")
class LastLeaderTest {

    private Roster roster = new Roster();
    private List<MemberConfig> all = List.of();
    private List<MemberConfig> others = List.of();

    @Test
    void aSilentPrimaryIsKeptUntilItIsReleasedOrReplaced(@TempDir Path journal) throws Exception {
        MemberConfig lost = play("freeze-leader");
        assertThat(resolve("", others)).contains(lost);

        String key = RosterStore.key(cluster(""));
        var unused = new RosterStore(StateDirectories.of(journal)).save(key, roster.state());
        Roster.State stored = new RosterStore(StateDirectories.of(journal)).load(key);
        restart(stored);
        assertThat(resolve("", others)).extracting(MemberConfig::name).contains(lost.name());
        assertThat(resolve(", parameters: {committee-size: 2}", others)).isEqualTo(others);

        restart(stored);
        List<MemberConfig> replaced = List.of(
                others.get(0),
                others.get(1),
                new MemberConfig(
                        lost.name(), lost.role(), URI.create("http://10.9.9.9:8008/health"), lost.access(), null));
        assertThat(resolve("", replaced)).containsExactlyInAnyOrderElementsOf(replaced);
    }

    @Test
    void aReplacementUnderAnotherNameReleasesItOnlyAfterItsPage() throws Exception {
        MemberConfig lost = play("freeze-leader");
        List<MemberConfig> replaced = List.of(
                others.get(0),
                others.get(1),
                new MemberConfig("new", lost.role(), URI.create("http://10.9.9.9:8008/health"), lost.access(), null));

        assertThat(roster.review(lost, () -> Risk.NONE))
                .as("before the failover")
                .isFalse();
        assertThat(roster.review(lost, () -> Risk.UNREPORTED)).isFalse();
        assertThat(resolve("", replaced)).contains(lost);

        restart(roster.state());
        assertThat(roster.review(lost, () -> Risk.REPORTED)).isTrue();
        assertThat(resolve("", others)).extracting(MemberConfig::name).contains(lost.name());
        assertThat(resolve("", replaced)).containsExactlyInAnyOrderElementsOf(replaced);
    }

    @Test
    void aPrimaryThatHandedOverWhileNoAgentRanIsNotKept() throws Exception {
        MemberConfig former = play("freeze-leader");
        restart(roster.state());
        assertThat(resolve("", others)).hasSize(3);
        assertThat(roster.review(former, () -> Risk.NONE))
                .as("while no other node leads")
                .isFalse();

        var unused = roster.observe(
                others.get(0), new MemberReport(true, null, true, true, List.of()), Instant.EPOCH, Instant.EPOCH);

        assertThat(roster.review(former, () -> Risk.UNREPORTED)).isFalse();
        assertThat(roster.review(former, () -> Risk.NONE)).isTrue();
        assertThat(resolve("", others)).isEqualTo(others);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aReplayKeepsThePrimaryIfTheRecorderDid(boolean kept) throws Exception {
        MemberConfig lost = play("freeze-leader");
        Path directory = Path.of("src/test/resources/recordings/patroni/freeze-leader");
        ClusterConfig recorded =
                TestClusters.load(directory.resolve("quorumwatch.yaml")).get(0);
        ReplayedRoster replayed = new ReplayedRoster(recorded, MemberLists.terms(Profiles.load(), recorded));
        replayed.update(new RosterInputs(List.of(), all, null, false), all);
        assertThat(replayed.resolve(Instant.EPOCH)).isEqualTo(all);
        AtomicBoolean silent = new AtomicBoolean();
        RecordedScrapes.play(directory, recorded, (scrape, reading) -> {
            if (!silent.get()) {
                replayed.observe(scrape, reading);
                silent.set(reading.member().equals(lost.name()) && !reading.seen());
            }
        });

        replayed.update(new RosterInputs(List.of(), others, null, false), kept ? all : others);

        assertThat(replayed.resolve(Instant.EPOCH)).containsExactlyInAnyOrderElementsOf(kept ? all : others);
    }

    @Test
    void aPrimaryThatWasSeenStoppedIsDropped() throws Exception {
        MemberConfig lost = play("kill-leader");

        assertThat(resolve("", others)).doesNotContain(lost);
    }

    /** Patroni's own port closes only at the third scrape, for a second before the host goes down. */
    @ParameterizedTest
    @CsvSource({"1, true", "2, false"})
    void aPrimaryIsDroppedOnceItsServerHasRefusedAClient(int failures, boolean kept) throws Exception {
        List<MemberConfig> nodes = play("clean-reboot", failures);

        assertThat(resolve("", others)).containsExactlyInAnyOrderElementsOf(kept ? nodes : others);
    }

    @Test
    void theLeaderOfAStandbyClusterIsNotKept() throws Exception {
        var unused = play("standby-leader-not-streaming", Integer.MAX_VALUE);

        assertThat(roster.state().leaders()).isEmpty();
    }

    @Test
    void aPrimaryThatOutlivesPatroniIsKept() throws Exception {
        List<MemberConfig> nodes = play("paused-upgrade", 30);

        assertThat(resolve("", List.of())).isEqualTo(nodes.subList(0, 1));
    }

    private MemberConfig play(String recording) throws IOException, InvalidConfigException {
        var unused = play(recording, 10);
        return all.stream()
                .filter(member -> !others.contains(member))
                .findFirst()
                .orElseThrow();
    }

    private List<MemberConfig> play(String recording, int failures) throws IOException, InvalidConfigException {
        Path directory = Path.of("src/test/resources/recordings/patroni", recording);
        ClusterConfig recorded =
                TestClusters.load(directory.resolve("quorumwatch.yaml")).get(0);
        MemberTerms terms = MemberLists.terms(Profiles.load(), recorded);
        all = recorded.members();
        assertThat(resolve("", all)).isEqualTo(all);
        Map<String, Integer> failed = new HashMap<>();
        RecordedScrapes.play(directory, recorded, (scrape, reading) -> {
            if (others.isEmpty()) {
                var unused = roster.observe(terms, scrape, reading);
                if (failed.merge(reading.member(), reading.seen() ? 0 : 1, (old, one) -> one * (old + 1)) == failures) {
                    others = all.stream()
                            .filter(member -> !member.name().equals(reading.member()))
                            .toList();
                }
            }
        });
        return all;
    }

    private void restart(Roster.State stored) throws InvalidConfigException {
        roster = new Roster();
        roster.restore(stored, Objects.requireNonNull(cluster("").discover()));
    }

    private List<MemberConfig> resolve(String more, List<MemberConfig> inDns) throws InvalidConfigException {
        ClusterConfig cluster = cluster(more);
        return roster.resolve(
                        cluster, MemberLists.terms(Profiles.load(), cluster), List.of(new Found(inDns, List.of())))
                .members();
    }

    private static ClusterConfig cluster(String more) throws InvalidConfigException {
        String text = "clusters: [{name: c, profile: patroni, discover: {dns: {name: pg.internal}}" + more + "}]";
        return ConfigLoader.parse(text, Path.of("q.yaml"), TestClusters.VOCABULARY)
                .clusters()
                .get(0);
    }
}
