package io.quorumwatch.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Signal;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.runbook.RecoveryBook.Loss;
import io.quorumwatch.catalogue.runbook.Runbook;
import io.quorumwatch.cli.replay.Replay;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.ObservedMember;
import io.quorumwatch.testing.Seeds;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** While the page for lost data lasts, recovery calls no member of that history intact, unless the operator does. */
@Tag("simulation")
class LostHistoryTest {

    private static final Path RESOURCES = Path.of("src/test/resources");
    private static final RecoveryRequest NOTHING = new RecoveryRequest(List.of(), List.of(), null, false, false);

    /** Those whose pinned replay has such a page. */
    static List<Path> recordings() throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> replays = Files.list(RESOURCES.resolve("golden/replay"))) {
            for (Path replay : replays.sorted().toList()) {
                String pinned = Files.readString(replay);
                if (pinned.contains("history-lost") || pinned.contains("zxid-regressed")) {
                    found.add(RESOURCES.resolve(
                            replay.getFileName().toString().replace(".txt", "").replace('_', '/')));
                }
            }
        }
        return found;
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void holdsInEveryRecording(Path recording) throws IOException {
        Replay replay = new Replay(
                TestClusters.load(recording.resolve("quorumwatch.yaml")), Profiles.load(), Replay.Sight.PAGES);
        AtomicReference<LastKnownMembers> known = new AtomicReference<>();
        AtomicInteger checked = new AtomicInteger();
        replay.showSnapshots(snapshot -> {
            ClusterState state = snapshot.state();
            Instant now = state.reading().answeredAt();
            known.set(
                    Objects.requireNonNullElse(LastKnownMembers.next(known.get(), state, now), LastKnownMembers.EMPTY));
            ObservedMember leader = state.soleLeader(now);
            if (leader != null
                    && pages(snapshot)
                    && leader.name().equals(state.reading().member())) {
                checked.incrementAndGet();
                assertThat(Survey.of(state, known.get(), NOTHING, now).where(member -> member.sight() == Sight.DATA))
                        .as("at %s", now)
                        .noneMatch(member -> member.signals().isTrue(Signal.LEADS));
            }
        });

        replay.play(recording, change -> {});

        assertThat(checked).hasPositiveValue();
    }

    /** A verdict that only waits for its recovery period is no longer true. */
    private static boolean pages(ClusterSnapshot snapshot) {
        Runbook runbook = Runbook.of(snapshot.state().plan().catalogue());
        return snapshot.table()
                .verdicts()
                .anyMatch(verdict -> verdict.state() == VerdictState.FIRING
                        && !verdict.recovering()
                        && runbook.isLossOfData(verdict.condition()));
    }

    /** The restore keeps the ids and most of the data, and the third member may have kept all of it. */
    @ParameterizedTest
    @ValueSource(strings = {"etcd", "consul", "nomad", "vault"})
    void holdsAfterARestoreOfARecentBackup(String profile) {
        Seeds.first(20).forEach(seed -> {
            Random random = new Random(seed * 7919L);
            long restored = LossyCluster.POSITION - 1 - random.nextInt(400);
            boolean thirdJoins = random.nextBoolean();
            LossyCluster cluster = new LossyCluster(profile, 3);
            cluster.stop("m0", "m1", "m2").pass();
            cluster.leads("m1", restored).follows("m0", restored);
            if (thirdJoins) {
                cluster.follows("m2", restored).pass();
            } else {
                cluster.waits("m2", LossyCluster.POSITION - random.nextInt(2)).pass();
            }

            assertThat(cluster.intact(NOTHING)).isEqualTo(thirdJoins ? List.of() : List.of("m2"));
            assertThat(cluster.intact(new RecoveryRequest(List.of(), List.of("m1"), null, false, false)))
                    .contains("m1")
                    .doesNotContain("m0");

            cluster.stop("m0", "m1");
            if (!thirdJoins) {
                assertThat(cluster.lost("m0", "m1").reason()).isEqualTo(Loss.LOST_MAJORITY);
            }
        });
    }
}
