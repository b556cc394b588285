package io.quorumwatch.question;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.catalogue.Availability;
import io.quorumwatch.cli.replay.RecordingFiles;
import io.quorumwatch.cli.replay.Replay;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.question.Answer.State;
import io.quorumwatch.state.verdict.VerdictTable;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The answers on recordings. Times are seconds since the first scrape. */
class AnswersTest {

    private static final Map<String, List<ClusterSnapshot>> REPLAYED = new ConcurrentHashMap<>();

    @AfterAll
    static void release() {
        REPLAYED.clear();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "recordings/etcd/healthy",
                "recordings/mosaik/healthy-3",
                "recordings/netsy/healthy",
                "recordings/consul/idle",
                "recordings/nomad/idle",
                "recordings/patroni/idle",
                "recordings/vault/idle",
                "recordings/zookeeper/idle",
                "recordings/interop/valid-and-reverted"
            })
    @Tag("simulation")
    void aHealthyClusterGetsOnlyYesUntilItsDataIsStale(String recording) {
        List<ClusterSnapshot> snapshots = replay(recording);
        ClusterSnapshot last = snapshots.get(snapshots.size() - 1);
        Answers current = new Answers(last, last.at());
        assertThat(current.all()).hasSizeGreaterThanOrEqualTo(3).allMatch(answer -> answer.state() == State.YES);
        assertThat(current.passing()).contains("member-down");

        Instant later = last.at().plus(last.freshFor());
        assertThat(new Answers(last, later).passing()).isEmpty();
        assertThat(new Answers(last, later).all()).allSatisfy(answer -> {
            assertThat(answer.state()).isEqualTo(State.UNKNOWN);
            assertThat(new FigureText(last, later).of(answer.question())).isEmpty();
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            netsy/rolling-restart-idle | 20   | leader      | YES     | Primary node-2, Elector node-1
            netsy/rolling-restart-idle | 80   | write-path  | UNKNOWN | needs a first write
            netsy/slow-replication     | 10   | replication | YES     | 2 healthy at the last write, 1 required
            netsy/slow-replication     | 10   | write-path  | YES     | quorum writes on node-3
            netsy/slow-replication     | 100  | write-time  | WARNING | not confirmed yet
            netsy/slow-replication     | 200  | write-time  | NO      | 1.1 s through Replicas
            netsy/slow-replication     | 200  | storage     | YES     | an upload takes
            netsy/sync-writes          | 100  | service     | YES     | tolerates no failure
            netsy/sync-writes          | 100  | leader      | YES     | Primary node-3
            netsy/sync-writes          | 100  | replication | NO      | 1 required, 0 connected
            netsy/sync-writes          | 100  | write-path  | NO      | synchronous writes
            zipnet/aggregator-cut      | 70   | service     | NO      | the last
            zipnet/aggregator-cut      | 70   | members     | YES     | 3 of 3 bonds, lag 0
            zipnet/aggregator-cut      | 70   | clients     | UNKNOWN | Are rounds finalizing?
            zipnet/quorum-no-logs      | 12   | clients     | UNKNOWN | Configure a log source
            zipnet/quorum-no-logs      | 50   | members     | NO      | 0 of 3 bonds
            zipnet/scrapes-dropped     | 70   | members     | UNKNOWN | needs a response
            zksync/wallet-empty        | 4000 | settlement  | NO      | main has stopped settling on L1
            interop/unclean-restart    | 25   | service     | WARNING | op-1 is not serving: down
            interop/unclean-restart    | 80   | members     | NO      | op-1 is not serving
            interop/wrong-fork         | 100  | chains      | NO      | different fork
            netsy/single-node          | 30   | write-path  | YES     | synchronous writes
            interop/forgery-replaced   | 32   | messages    | NO      | message that fails validation
            """)
    @Tag("simulation")
    void statesWhatIsSeen(String recording, int second, String key, State state, String text) {
        ClusterSnapshot cluster = at("recordings/" + recording, second);
        assertThat(new Answers(cluster, cluster.at()).all())
                .filteredOn(answer -> answer.question().key().equals(key))
                .singleElement()
                .satisfies(answer -> {
                    assertThat(new FigureText(cluster, cluster.at()).of(answer.question()) + answer.reasons())
                            .contains(text);
                    assertThat(answer.state()).isEqualTo(state);
                });
    }

    @Test
    @Tag("simulation")
    void aClusterThatMayServeWrongDataStatesNoTolerance() {
        List<ClusterSnapshot> atRisk = replay("recordings/zookeeper/standalone").stream()
                .filter(cluster -> cluster.table().entries().stream()
                        .anyMatch(entry -> entry.hurts()
                                && cluster.state().plan().availability(entry.condition()) == Availability.NOT_READY))
                .toList();

        assertThat(atRisk)
                .isNotEmpty()
                .allSatisfy(cluster -> assertThat(new Answers(cluster, cluster.at()).all())
                        .map(answer -> new FigureText(cluster, cluster.at()).of(answer.question()))
                        .noneMatch(figures -> figures.contains("tolerates")));
    }

    @ParameterizedTest
    @CsvSource({"aggregator-cut, false", "clock-ahead-stall, true"})
    @Tag("simulation")
    void aParameterIsAFigureOnlyIfItDiffersFromItsDefault(String recording, boolean differs) {
        ClusterSnapshot cluster = at("recordings/zipnet/" + recording, 10);
        FigureText figures = new FigureText(cluster, cluster.at());

        assertThat(new Answers(cluster, cluster.at())
                        .all().stream()
                                .anyMatch(
                                        answer -> figures.of(answer.question()).contains("min-participants")))
                .isEqualTo(differs);
    }

    @Test
    @Tag("simulation")
    void aSilentWatcherProvesNothingAlthoughScrapesGoOn() {
        ClusterSnapshot scraped = at("recordings/netsy/slow-replication", 40);
        for (VerdictTable table : List.of(
                VerdictTable.EMPTY, at("recordings/netsy/slow-replication", 15).table())) {
            ClusterSnapshot cluster = new ClusterSnapshot(scraped.state(), table, List.of(), scraped.at(), true);
            assertThat(new Answers(cluster, cluster.at()).all())
                    .filteredOn(answer -> !answer.question().conditions().isEmpty())
                    .isNotEmpty()
                    .allMatch(answer -> answer.state() == State.UNKNOWN);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "zipnet/aggregator-cut",
                "zipnet/quorum-no-logs",
                "zipnet/scrapes-dropped",
                "netsy/rolling-restart-idle"
            })
    @Tag("simulation")
    void serviceIsNeverYesWithoutProofAndEveryUnknownSaysWhatItNeeds(String recording) {
        assertThat(replay("recordings/" + recording)).isNotEmpty().allSatisfy(cluster -> {
            List<Answer> answers = new Answers(cluster, cluster.at()).all();
            assertThat(answers)
                    .noneMatch(answer ->
                            answer.state() == State.UNKNOWN && answer.reasons().isEmpty());
            if (!cluster.state().service(cluster.at()).serves()
                    || cluster.state().timeline().isDown()) {
                assertThat(answers.get(0).state()).isNotEqualTo(State.YES);
            }
        });
    }

    private static ClusterSnapshot at(String recording, int second) {
        List<ClusterSnapshot> snapshots = replay(recording);
        Instant time = snapshots.get(0).at().plusSeconds(second);
        return snapshots.stream()
                .filter(each -> each.at().isAfter(time))
                .findFirst()
                .orElseThrow();
    }

    private static List<ClusterSnapshot> replay(String recording) {
        return REPLAYED.computeIfAbsent(recording, unused -> {
            Path directory = Path.of("src/test/resources", recording);
            Replay replay = new Replay(
                    TestClusters.load(directory.resolve(RecordingFiles.CONFIG)), Profiles.load(), Replay.Sight.ALL);
            List<ClusterSnapshot> snapshots = new ArrayList<>();
            replay.showSnapshots(snapshots::add);
            try {
                replay.play(directory, message -> {});
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            return snapshots;
        });
    }

    @Test
    void withoutAQuorumThereIsNoLeaderAndEveryMemberIsNamed() {
        ClusterSnapshot cluster = replay("recordings/etcd/kill-majority").stream()
                .filter(each -> each.state().members().stream()
                        .allMatch(member ->
                                each.state().serving(member.name(), each.at()).fails()))
                .filter(each -> each.state().hasServed())
                .findFirst()
                .orElseThrow();
        List<Answer> answers = new Answers(cluster, cluster.at()).all();

        assertThat(answers.get(1).reasons())
                .hasSize(2)
                .anyMatch(line -> line.matches("\\S+ and \\S+ are not serving: down"));
        assertThat(answers.get(2).state()).isEqualTo(State.NO);
    }
}
