package io.quorumwatch.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ReceiverConfig;
import io.quorumwatch.incident.Readiness;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.testing.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The promises on a model etcd, whose interval, phase, longer waits and faults the seed draws. {@link SettingsOutcome} checks the others. */
@Tag("simulation")
class SettingsPromisesTest {

    private static final CheckedCases CHECKED = new CheckedCases();
    private static final List<Integer> USUAL_INTERVALS = List.of(5, 10, 15, 20, 30, 60);

    private Random random;
    private Settings settings;
    private SettingsWorld world;
    private int interval;

    /** The first fault comes when the agent has seen the cluster serve. */
    private int begin;

    /** Each promise has worlds of its own, so a run has five times this many. */
    static IntStream seeds() {
        return Seeds.first(12);
    }

    @AfterAll
    static void report() {
        System.out.println(CHECKED);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void anOutagePagesAtMostTwoIntervalsLater(int seed) {
        draw(seed, 1);
        int outageAt = begin;
        if (random.nextBoolean()) {
            world.stop(begin, 2);
            outageAt += random.nextInt(5 * interval);
        }
        failFrom(outageAt);

        SettingsOutcome usual = world.watch(
                settings.withInterval(Duration.ofSeconds(1)),
                begin - 20,
                outageAt + 400,
                SettingsPromisesTest::hasPaged);
        assertThat(usual.wakes()).as("at the default interval: %s", usual).isNotEmpty();
        Instant bound = usual.wakes().get(0).plus(settings.interval().multipliedBy(2));
        SettingsOutcome outcome = checked(
                world.watch(settings, 0, (int) usual.second(bound) + 1, SettingsPromisesTest::hasPaged), settings);

        CHECKED.add("pages by T plus two intervals");
        assertThat(outcome.wakes())
                .as("by %d s, %s", outcome.second(bound), describe(outcome))
                .anyMatch(each -> !each.isAfter(bound));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aRollingRestartPagesNobody(int seed) {
        draw(seed, 2);
        // The worst pace lets each scrape find the next member stopped.
        boolean inStep = random.nextBoolean();
        int at = inStep ? nextScrape(begin) : begin;
        int first = random.nextInt(EtcdModel.MEMBERS);
        for (int i = 0; i < EtcdModel.MEMBERS; i++) {
            int away = 2 + random.nextInt(inStep ? Math.max(1, interval - 10) : 100);
            world.stop(at, (first + i) % EtcdModel.MEMBERS);
            world.repair(at + away);
            at = inStep ? nextScrape(at + away + 8) : at + away + 8 + random.nextInt(30);
        }

        SettingsOutcome outcome = watch(settings, at + 200);

        CHECKED.add("a rolling restart pages nobody");
        assertThat(outcome.wakes()).as(describe(outcome)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void electionsAtTwoScrapesInARowPageNobody(int seed) {
        draw(seed, 3);
        int at = begin;
        for (int i = 0; i < 2; i++) {
            at = nextScrape(at + 8);
            world.depose(at);
        }

        SettingsOutcome outcome = watch(settings, at + 200);

        CHECKED.add("elections page nobody");
        assertThat(outcome.wakes()).as(describe(outcome)).isEmpty();
    }

    @Test
    void anElectionThatAnExtraAndAScheduledScrapeBothSeePagesNobody() {
        world = new SettingsWorld(true);
        interval = 60;
        settings = Settings.every(Duration.ofMinutes(1));
        world.stop(297, 0);
        IntStream.range(298, 301).forEach(world::depose);
        world.repair(310);

        SettingsOutcome outcome = watch(settings, 600);

        assertThat(outcome.wakes()).as(describe(outcome)).isEmpty();
        assertThat(outcome.chat).as(describe(outcome)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void oneAbsentMemberIsQuietForItsGrace(int seed) {
        draw(seed, 4);
        int grace = (int) ReceiverConfig.DEFAULT_ABSENCE_GRACE
                .plus(settings.absenceWait())
                .toSeconds();
        boolean returns = random.nextBoolean();
        if (random.nextBoolean()) {
            world.stop(begin, random.nextInt(EtcdModel.MEMBERS));
        } else {
            world.vanish(begin, random.nextInt(EtcdModel.MEMBERS));
        }
        if (returns) {
            // The agent must also see the return within the grace.
            world.repair(begin + 5 + random.nextInt(grace - interval - 15));
        }

        SettingsOutcome outcome = watch(settings, begin + grace + 5 * interval + 60);

        CHECKED.add("one absent member is quiet");
        assertThat(outcome.wakes()).as(describe(outcome)).isEmpty();
        if (returns) {
            assertThat(outcome.chat).as(describe(outcome)).isEmpty();
        } else {
            assertThat(outcome.chat)
                    .as(describe(outcome))
                    .isNotEmpty()
                    .allMatch(each -> outcome.second(each) >= begin + grace);
        }
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aLongerWaitAddsNoWake(int seed) {
        draw(seed, 5);
        while (!settings.waitsLonger()) {
            settings = Settings.draw(settings.interval(), random);
        }
        int at = begin;
        for (int outages = 1 + random.nextInt(4); outages > 0; outages--) {
            failFrom(at);
            at += 10 + random.nextInt(60 + 2 * interval);
            world.repair(at);
            at += 10 + random.nextInt(60 + 2 * interval);
        }

        SettingsOutcome usual = watch(settings.withoutWaits(), at + 200);
        SettingsOutcome outcome = watch(settings, at + 200);

        CHECKED.add(outcome.wakes().isEmpty() ? "a longer wait, without a wake" : "a longer wait, with a wake");
        assertThat(outcome.wakes())
                .as("%s\nwithout the waits: %s", describe(outcome), usual)
                .hasSizeLessThanOrEqualTo(usual.wakes().size());
    }

    @Test
    void healthFailsWhenTheSurvivorNoticesThatAMajorityHasStopped() {
        WatchPlan plan = ModelEvaluation.plan(60);
        Instant start = SettingsWorld.START;
        ModelEvaluation agent =
                new ModelEvaluation(plan, ClusterMemory.of(plan, start, null, List.of()), null, change -> {}, start);
        EtcdModel etcd = new EtcdModel();
        IntStream.range(0, EtcdModel.MEMBERS).forEach(member -> agent.scrape(etcd, member, start));
        // The leader's extra scrape is too early to show its lost links.
        agent.scrape(etcd, 0, start.plusSeconds(20), true);
        List.of(1, 2).forEach(etcd::stop);
        List.of(1, 2).forEach(member -> agent.scrape(etcd, member, start.plusSeconds(20), true));

        etcd.tick();
        Instant probed = start.plusSeconds(29);
        agent.scrape(etcd, 0, probed, true);

        assertThat(Readiness.of(agent.health(probed), "kv").ready()).isFalse();
    }

    @Test
    void aRelapseAfterALongerWaitWakesOnce() {
        world = new SettingsWorld(true);
        interval = 1;
        settings = new Settings(Duration.ofSeconds(1), Duration.ZERO, Duration.ofSeconds(90), Duration.ZERO);
        for (int at = 30; at < 300; at += 70) {
            world.partition(at);
            world.repair(at + 52);
        }

        SettingsOutcome outcome = watch(settings, 320);

        assertThat(outcome.wakes())
                .as("the outage and its relapse: %s", outcome)
                .hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {30, 60})
    void aRelapseThatIsConfirmedLateDoesNotWaitAgain(int seconds) {
        world = new SettingsWorld(true);
        interval = seconds;
        settings = new Settings(Duration.ofSeconds(seconds), Duration.ZERO, Duration.ofMinutes(2), Duration.ZERO);
        List.of(1, 2).forEach(member -> world.stop(130, member));
        world.repair(355);
        int relapse = 465;
        List.of(1, 2).forEach(member -> world.vanish(relapse, member));

        SettingsOutcome usual = watch(settings.withInterval(Duration.ofSeconds(1)), 900);
        SettingsOutcome outcome = watch(settings, 900);

        assertThat(outcome.wakes()).as(describe(outcome)).hasSize(2);
        assertThat(outcome.wakes().get(1))
                .as(describe(outcome))
                .isBeforeOrEqualTo(usual.wakes().get(1).plusSeconds(2L * seconds));
    }

    private void draw(int seed, int promise) {
        random = new Random(7919L * seed + 104_729L * promise);
        interval = random.nextBoolean()
                ? USUAL_INTERVALS.get(random.nextInt(USUAL_INTERVALS.size()))
                : 1 + random.nextInt(60);
        settings = Settings.draw(Duration.ofSeconds(interval), random);
        world = new SettingsWorld(random.nextBoolean());
        begin = 30 + 4 * interval + random.nextInt(interval);
    }

    private void failFrom(int second) {
        switch (random.nextInt(6)) {
            case 0 -> world.partition(second);
            case 1 -> world.hide(second);
            case 2 -> List.of(0, 1, 2).forEach(member -> world.stop(second, member));
            case 3 -> List.of(random.nextInt(2), 2).forEach(member -> world.vanish(second, member));
            default -> List.of(random.nextInt(2), 2).forEach(member -> world.stop(second, member));
        }
    }

    private int nextScrape(int notBefore) {
        return notBefore + Math.floorMod(settings.phase().toSeconds() - notBefore, interval);
    }

    private SettingsOutcome watch(Settings watched, int until) {
        return checked(world.watch(watched, Math.max(until, 20 * interval)), watched);
    }

    private SettingsOutcome checked(SettingsOutcome outcome, Settings watched) {
        CHECKED.add("the metrics agree with the incident");
        if (outcome.reportedStoppedMajority) {
            CHECKED.add("health agrees that a majority has stopped");
        }
        assertThat(outcome.violations).as("%s %s: %s", watched, world, outcome).isEmpty();
        return outcome;
    }

    private static boolean hasPaged(SettingsOutcome outcome) {
        return !outcome.wakes().isEmpty();
    }

    private String describe(SettingsOutcome outcome) {
        return settings + " " + world + ": " + outcome;
    }
}
