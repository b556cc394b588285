package io.quorumwatch.history;

import static io.quorumwatch.history.RecordedAgent.START;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.replay.EtcdModel;
import io.quorumwatch.cli.replay.ModelEvaluation;
import io.quorumwatch.history.RecordView.Outage;
import io.quorumwatch.history.RecordView.Uptime;
import io.quorumwatch.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The stored downtime is what the client of a modelled cluster felt, or is unseen, whatever happens to the agents. */
@Tag("simulation")
class RecordedHistoriesTest {

    private enum Disturbance {
        NONE,
        CRASH,
        PAUSE,
        HANDOVER,
        CLOCK_STEP,
        START_WITH_WRONG_CLOCK
    }

    /** After a start or a pause, a lack of proof means nothing for up to this long. */
    private static final int SETTLING_SECONDS = 20;

    private final EtcdModel etcd = new EtcdModel();
    private final List<RecordedAgent> agents = new ArrayList<>();
    private final BitSet failed = new BitSet();

    /** The seconds that may be unseen. */
    private final BitSet excused = new BitSet();

    private Random random;
    private int poll;
    private int second;

    @TempDir
    Path directory;

    static IntStream seeds() {
        return Seeds.first(8);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void downtimeIsTheClientsOrIsUnseen(int seed) throws IOException {
        random = new Random(new SplittableRandom(seed).nextLong());
        start(seed % 2 == 0 ? 1 : 3, 1 + random.nextInt(3));
        for (Disturbance disturbance : Disturbance.values()) {
            breakCluster();
            run(20 + random.nextInt(20));
            boolean recoversFirst = random.nextBoolean();
            if (recoversFirst) {
                repair();
                run(random.nextInt(15));
            }
            disturb(disturbance);
            run(random.nextInt(20));
            repair();
            run(40);
        }
        run(30 - second % 30 + 2);

        RecordView record = view(0);
        for (int each = 0; each < second - 2; each++) {
            Uptime stored = record.uptime(at(each), at(each + 1));
            BitSet near = failed.get(Math.max(0, each - poll), each + poll + 1);
            if (!stored.down().isZero()) {
                assertThat(near.cardinality())
                        .as("failures near second %d, stored as down", each)
                        .isPositive();
            } else if (!stored.serving().isZero()) {
                assertThat(near.cardinality())
                        .as("failures near second %d, stored as serving", each)
                        .isLessThan(2 * poll + 1);
            } else {
                assertThat(excused.get(each))
                        .as("second %d may be unseen", each)
                        .isTrue();
            }
        }
        for (int agent = 1; agent < agents.size(); agent++) {
            assertThat(view(agent).outages()).isNotEmpty().isEqualTo(record.outages());
            assertThat(view(agent).events()).isEqualTo(record.events());
        }
    }

    @Test
    void aPowerCutIsDowntimeOnceAllVotersHaveStartedTogether() throws IOException {
        start(1, 1);
        cutPower();
        run(117);
        assertThat(view(0).outages()).isEmpty();

        repair();
        run(20);

        assertThat(view(0).outages()).singleElement().satisfies(outage -> {
            assertThat(outage.uptime().down()).hasSeconds(etcd.failedWrites());
            assertThat(outage.uptime().unseen()).isZero();
        });
        assertThat(agents.get(0).state().timeline().totals().downMs()).isEqualTo(etcd.failedWrites() * 1000L);
    }

    @Test
    void restartsThatEndedLongBeforeTheMembersRespondedAreUnseen() throws IOException {
        start(1, 1);
        cutPower();
        run(10);
        etcd.repair();
        run(200);
        repair();
        run(20);

        assertThat(view(0).outages()).isEmpty();
    }

    @Test
    void aPowerCutInWhichTheAgentPausedIsUnseenUpToThePausesEnd() throws IOException {
        start(1, 1);
        cutPower();
        run(30);
        agents.get(0).paused = true;
        run(60);
        agents.get(0).paused = false;
        Instant resumed = at(second);
        run(30);
        repair();
        run(20);

        assertThat(view(0).outages()).extracting(Outage::from).singleElement().matches(resumed::isBefore);
    }

    @Test
    void eachStopAndReturnIsListedOnceAlthoughTwoAgentsWatchAndOneRestarts() throws IOException {
        start(2, 1);
        agents.get(1).watch(true);
        etcd.stop(1);
        run(35);
        etcd.stop(2);
        run(20);
        agents.get(0).start(Duration.ZERO);
        run(20);
        etcd.repair();
        run(20);
        etcd.hide(true);
        run(20);
        etcd.hide(false);
        run(10);

        assertThat(view(0).events())
                .filteredOn(event -> event.kind() != MemberEvent.Kind.ELECTED
                        && !event.member().equals("m0"))
                .map(event -> event.member() + " " + event.kind() + " "
                        + Duration.between(START, event.at()).toSeconds())
                .containsExactly(
                        "m1 STOPPED 41",
                        "m2 STOPPED 76",
                        "m1 RESTARTED 116",
                        "m2 RESTARTED 116",
                        "m1 UNREACHABLE 136",
                        "m2 UNREACHABLE 136",
                        "m1 RETURNED 156",
                        "m2 RETURNED 156");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void anOutageDoesNotPrecedeTheStopThatCausedIt(int pollSeconds) throws IOException {
        start(1, pollSeconds);
        etcd.stop(1);
        run(35);
        etcd.stop(2);
        run(40);
        RecordView record = view(0);

        assertThat(record.eventsBesideOutages(Duration.ofSeconds(poll)))
                .filteredOn(event -> event.kind().isAbsence())
                .extracting(MemberEvent::at)
                .containsExactly(
                        record.events().get(0).at(), record.outages().get(0).from());
    }

    private void start(int size, int pollSeconds) throws IOException {
        poll = pollSeconds;
        for (int i = 0; i < size; i++) {
            agents.add(new RecordedAgent(ModelEvaluation.plan(poll), directory.resolve("agent-" + i)));
        }
        agents.get(0).watch(true);
        excused.set(0, SETTLING_SECONDS);
        run(40);
    }

    private void breakCluster() {
        switch (random.nextInt(4)) {
            case 0 -> etcd.partition();
            case 1 -> etcd.hide(true);
            case 2 -> cutPower();
            default -> {
                etcd.stop(1);
                etcd.stop(2);
            }
        }
    }

    private void cutPower() {
        etcd.hide(true);
        IntStream.range(0, EtcdModel.MEMBERS).forEach(etcd::stop);
    }

    private void repair() {
        etcd.hide(false);
        etcd.repair();
    }

    /** The first agent watches the cluster. */
    private void disturb(Disturbance disturbance) throws IOException {
        RecordedAgent agent = agents.get(0);
        Duration error = Duration.ofMinutes(random.nextBoolean() ? 2 : 400 * 24 * 60)
                .multipliedBy(random.nextBoolean() ? 1 : -1);
        int from = second;
        switch (disturbance) {
            case NONE -> {
                return;
            }
            case CRASH, START_WITH_WRONG_CLOCK -> {
                Duration unsaved =
                        etcd.downFor() > 10 ? ObservationBuilder.CHECKPOINT_WHILE_DOWN : ObservationBuilder.CHECKPOINT;
                from -= (int) unsaved.toSeconds();
                agent.running = false;
                run(random.nextInt(20));
                agent.start(
                        disturbance == Disturbance.CRASH
                                ? Duration.ZERO
                                : Duration.ofDays(error.isNegative() ? -400 : 400));
                run(10);
                if (disturbance != Disturbance.CRASH) {
                    agent.setClockError(Duration.ZERO);
                }
            }
            case PAUSE -> {
                agent.paused = true;
                run(15 + random.nextInt(40));
                agent.paused = false;
            }
            case HANDOVER -> {
                agent.watch(false);
                run(random.nextInt(5));
                agents.add(agents.remove(0));
                agents.get(0).watch(true);
            }
            case CLOCK_STEP -> {
                agent.setClockError(error);
                run(30);
                agent.setClockError(Duration.ZERO);
            }
        }
        excused.set(from - 2 * poll - 2, second + SETTLING_SECONDS);
    }

    private void run(int seconds) throws IOException {
        for (int i = 0; i < seconds; i++) {
            second++;
            etcd.tick();
            failed.set(second, etcd.downFor() > 0);
            if (poll > 1 && failed.get(second - 1) && !failed.get(second)) {
                // Service returns at an unknown time between two scrapes.
                excused.set(second - poll, second + poll);
            }
            if (etcd.isHidden()) {
                excused.set(second - poll, second + SETTLING_SECONDS);
            }
            for (RecordedAgent agent : agents) {
                agent.tick(etcd, second);
            }
            for (int agent = 0; agent < agents.size(); agent++) {
                agents.get(agent).fetchFrom(agents.get((agent + 1) % agents.size()));
            }
        }
    }

    private RecordView view(int agent) {
        return agents.get(agent).records.view("kv", at(second));
    }

    private static Instant at(int second) {
        return START.plusSeconds(second);
    }
}
