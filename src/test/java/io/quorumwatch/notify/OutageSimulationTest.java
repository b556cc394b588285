package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.quorumwatch.bus.Durations;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.JsonForm;
import io.quorumwatch.cli.replay.EtcdModel;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.notify.ModelReceiver.Message;
import io.quorumwatch.notify.OutageSimulation.Disturbance;
import io.quorumwatch.testing.Seeds;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The promises about outages, from the members' responses to the person on call. {@code -Dquorumwatch.seeds=N} runs more histories. */
@Tag("simulation")
@Execution(ExecutionMode.CONCURRENT)
class OutageSimulationTest {

    /** The election allowance, the pending period and Alertmanager's {@code group_wait}. */
    private static final int PAGE_SECONDS = 23;

    private static final int UNSEEN_PAGE_SECONDS = 80;
    private static final int FLAP_SECONDS = 120;

    private static final List<Integer> REGRESSIONS =
            List.of(33, 57, 63, 88, 107, 113, 126, 214, 247, 343, 441, 732, 1177, 2082, 2141, 3543, 4447, 5557);

    private OutageSimulation simulation;
    private int outages;

    /** Adds the history to a failure. The seed is in the name of the test. */
    @RegisterExtension
    final TestExecutionExceptionHandler history = (context, failure) -> {
        throw new AssertionError(
                failure.getMessage() + "\n" + (simulation == null ? "" : simulation.history()), failure);
    };

    /** Any 35 in a row combine each scenario with each disturbance. {@code -Dseed=N,M} repeats some. */
    static IntStream seeds() {
        String chosen = System.getProperty("seed");
        return chosen == null
                ? IntStream.concat(Seeds.first(14), REGRESSIONS.stream().mapToInt(seed -> seed))
                        .distinct()
                : Stream.of(chosen.split(",")).mapToInt(Integer::parseInt);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void thePromisesHoldInRandomHistories(int seed) {
        simulation = OutageSimulation.ofSeed(seed);
        List<Runnable> scenarios = List.of(
                this::rollingRestart,
                this::separateOutages,
                () -> intermittentFault(between(11, 17), between(6, 10)),
                () -> relapses(between(7, 60)),
                this::unseenThenDown);

        scenarios.get(seed % scenarios.size()).run();

        verifyRecovery();
    }

    @Test
    void aClusterThatIsDownMostOfTheTimePages() {
        simulation = new OutageSimulation(new Random(1), 1, 1, Disturbance.NONE);

        intermittentFault(12, 6);

        verifyRecovery();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void alertmanagersChatGetsOneMessageForEachTurnOfAnOutage(int agents) {
        simulation = new OutageSimulation(new Random(1), agents, 1, Disturbance.NONE);

        simulation.phase("m1 stops", () -> simulation.etcd.stop(1), 60);
        simulation.phase("m2 stops", () -> simulation.etcd.stop(2), 400);
        simulation.etcd.repair();
        simulation.phase("only m2 starts", () -> simulation.etcd.stop(1), 200);
        up(400);

        assertThat(simulation.chat.posts)
                .extracting(post -> post.firing().toString() + (post.reportsDowntime() ? " recovery" : ""))
                .containsExactly("[kv warning]", "[kv page]", "[kv warning] recovery", "[]");
    }

    @Test
    void aRelapseWakesOnceAndALastingOutageAgain() {
        simulation = new OutageSimulation(new Random(1), 1, 1, Disturbance.NONE);

        relapses(8);

        verifyRecovery();
    }

    @Test
    void aStarvedAgentReportsOneOutageOnce() {
        simulation = new OutageSimulation(new Random(1), 1, 1, Disturbance.STARVED);

        assertThat(simulation.wakeUps(down(200))).containsOnly(1L);

        verifyRecovery();
        assertThat(durations()).singleElement().satisfies(stated -> {
            assertThat(stated.outages()).isOne();
            // It runs for a third of the time, and its pauses are unseen.
            assertThat(stated.downMs()).isBetween(40_000L, 67_000L);
            assertThat(stated.downMs() + stated.unseenMs()).isCloseTo(200_000, within(15_000L));
        });
    }

    @Test
    void leadersThatCrashInTurnAreNoRollingRestart() {
        simulation = new OutageSimulation(new Random(1), 1, 1, Disturbance.NONE);

        for (int crash = 0; crash < 16; crash++) {
            simulation.phase("the leader stops", simulation.etcd::stopLeader, 2);
            up(8);
        }

        assertThat(simulation.wakeUps(Instant.MIN)).containsOnly(1L);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aCrashLoopWakesNobodyAfterTheRepairOfItsOutages(int agents) {
        crashLoopWithOutages(agents);
        Instant repaired = simulation.phase("repaired", simulation.etcd::repair, 1);
        up(300);

        assertThat(simulation.allWakeUps(repaired)).containsOnly(0L);
        assertThat(simulation.openAtPagerDuty()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void aCrashLoopThatOutlastsItsOutagesPagesAtItsNextStop(int agents) {
        crashLoopWithOutages(agents);
        simulation.phase("repaired", simulation.etcd::repair, 1);
        up(FLAP_SECONDS + 10);
        Instant election = simulation.phase("an election", simulation.etcd::depose, 10);
        assertThat(simulation.allWakeUps(election)).containsOnly(0L);
        assertThat(simulation.openAtPagerDuty()).isEmpty();

        Instant stopped = simulation.phase("m2 stops", () -> simulation.etcd.stop(2), 2);
        up(pagesWithin());

        assertThat(simulation.allWakeUps(stopped)).containsOnly(1L);
    }

    /** While m1 is down, each stop of m2 costs the quorum. */
    private void crashLoopWithOutages(int agents) {
        simulation = new OutageSimulation(new Random(1), agents, 1, Disturbance.NONE);
        simulation.phase("m1 stops", () -> simulation.etcd.stop(1), 10);
        for (int crash = 0; crash < 5; crash++) {
            simulation.phase("m2 stops", () -> simulation.etcd.stop(2), 50);
            simulation.phase("m2 starts", () -> simulation.etcd.start(2), 4);
        }
        assertThat(simulation.wakeUps(Instant.MIN)).doesNotContain(0L);
    }

    @Test
    void outagesThatEndWithinTheirWindowSendNothingAfterIt() {
        simulation = new OutageSimulation(new Random(1), 1, 1, Disturbance.NONE);
        Instant now = simulation.world.time.wall();
        Maintenance window = new Maintenance(Set.of("kv"), Set.of(), now, now.plusSeconds(110), true, null);
        simulation.evaluations().forEach(each -> each.useWindow(window));

        for (int restart = 0; restart < 3; restart++) {
            simulation.phase("all stop", () -> List.of(0, 1, 2).forEach(simulation.etcd::stop), 20);
            up(12);
        }
        up(120);
        assertThat(simulation.world.receivers)
                .allSatisfy(receiver -> assertThat(receiver.messages).isEmpty());

        assertThat(simulation.wakeUps(down(pagesWithin()))).containsOnly(1L);
    }

    private void rollingRestart() {
        for (int member : List.of(0, 1, 2)) {
            outages++;
            simulation.phase("m" + member + " stops", () -> simulation.etcd.stop(member), between(3, 30));
            up(between(15, 40));
        }
        assertThat(simulation.wakeUps(Instant.MIN)).as("a rolling restart").containsOnly(0L);
    }

    private void separateOutages() {
        assertThat(simulation.wakeUps(down(pagesWithin() + between(0, 60))))
                .as("an outage")
                .containsOnly(1L);
        up(FLAP_SECONDS + between(30, 60));
        assertThat(simulation.chat.posts)
                .filteredOn(ChatGroup.Post::reportsDowntime)
                .hasSize(1);
        assertThat(simulation.wakeUps(down(pagesWithin())))
                .as("the next outage")
                .containsOnly(1L);
    }

    private void intermittentFault(int downSeconds, int upSeconds) {
        for (int i = 0; i < 10; i++) {
            outages++;
            simulation.phase("partition", simulation.etcd::partition, downSeconds);
            up(upSeconds);
        }
        // Late scrapes can miss every moment of service. That is a lasting outage, which wakes the person again.
        boolean seemedToLast = simulation.isDisturbed()
                && simulation.evaluations().stream()
                        .flatMap(each -> each.snapshot().state().timeline().downtimes().stream())
                        .anyMatch(downtime -> downtime.length().toSeconds() >= FLAP_SECONDS);
        assertThat(simulation.wakeUps(Instant.MIN))
                .as("an intermittent fault")
                .allMatch(count ->
                        count >= 1 && count <= (seemedToLast ? 3 : 2) + (simulation.hasUnsharedPage() ? 1 : 0));
    }

    private void relapses(int upSeconds) {
        assertThat(simulation.wakeUps(down(pagesWithin()))).as("an outage").containsOnly(1L);
        up(upSeconds);
        Instant relapse = down(pagesWithin());
        up(between(40, 90));
        assertThat(simulation.wakeUps(relapse)).as("a relapse").allMatch(count -> count <= 1);
        assertThat(simulation.wakeUps(down(FLAP_SECONDS + pagesWithin())))
                .as("a lasting relapse")
                .containsOnly(1L);
    }

    private void unseenThenDown() {
        Instant hidden = simulation.phase(
                "hidden", () -> simulation.etcd.hide(true), UNSEEN_PAGE_SECONDS + simulation.tolerance());
        assertThat(simulation.wakeUps(hidden)).as("an unseen cluster").containsOnly(1L);
        simulation.etcd.hide(false);
        assertThat(simulation.wakeUps(down(pagesWithin())))
                .as("an outage of an unseen cluster")
                .containsOnly(1L);
    }

    private void verifyRecovery() {
        up(FLAP_SECONDS + 30 + simulation.tolerance());
        Simulation world = simulation.world;
        assertThat(simulation.openAtPagerDuty()).noneMatch(each -> each.key().contains("/outage"));
        assertThat(world.alertmanager.open()).noneMatch(each -> each.key().contains("outage"));
        assertThat(world.pagerDuty.messages)
                .as("only a crash loop pages beside the outage")
                .filteredOn(each -> each.key().endsWith("/kv") && each.severity() != null)
                .extracting(each -> each.json()
                        .getJsonObject("payload")
                        .getJsonObject("custom_details")
                        .getString("conditions"))
                .allMatch(conditions -> conditions.contains("crash-loop"));
        if (!simulation.isDisturbed()) {
            verifyDowntime();
        }
    }

    private void verifyDowntime() {
        long felt = simulation.etcd.failedWrites() * 1000L;
        Offset<Long> sampling = within(outages * (2L * simulation.pollSeconds + 1) * 1000);
        assertThat(durations().stream().mapToLong(Durations::downMs).sum())
                .as("the downtime in messages")
                .isCloseTo(felt, sampling);
        assertThat(simulation.evaluations())
                .as("the timeline, which metrics and history count")
                .isNotEmpty()
                .allSatisfy(each -> assertThat(
                                each.snapshot().state().timeline().totals().downMs())
                        .isCloseTo(felt, sampling));
    }

    /** What the latest message about each incident stated. */
    private Collection<Durations> durations() {
        Map<String, Durations> latest = new HashMap<>();
        for (Message message : simulation.world.webhook.messages) {
            if (message.cluster().equals("kv")) {
                latest.put(
                        message.key(),
                        JsonForm.read(Incident.class, message.json().getMap()).durations());
            }
        }
        return latest.values();
    }

    private Instant down(int seconds) {
        outages++;
        if (simulation.random.nextBoolean()) {
            return simulation.phase("partition", simulation.etcd::partition, seconds);
        }
        int survivor = between(0, 2);
        Runnable kill = () -> IntStream.range(0, EtcdModel.MEMBERS)
                .filter(member -> member != survivor)
                .forEach(simulation.etcd::stop);
        return simulation.phase("all but m" + survivor + " stop", kill, seconds);
    }

    private void up(int seconds) {
        simulation.phase("repaired", simulation.etcd::repair, seconds);
    }

    private int pagesWithin() {
        return PAGE_SECONDS + simulation.tolerance();
    }

    private int between(int least, int most) {
        return simulation.random.nextInt(least, most + 1);
    }
}
