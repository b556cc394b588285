package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Severity;
import io.quorumwatch.catalogue.Condition;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ProfileFiles;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.desk.diagnosis.Diagnosis;
import io.quorumwatch.desk.diagnosis.Hypothesis;
import io.quorumwatch.desk.evidence.CaseFile;
import io.quorumwatch.internal.ErrorBarrier;
import io.quorumwatch.notify.OnCallPerson.Page;
import io.quorumwatch.notify.SimulatedCluster.Outage;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.Seeds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every proven outage wakes the person on call exactly once, whatever else is going on. {@code -Dquorumwatch.seeds=N} runs more histories. */
@Tag("simulation")
class OutagePropertyTest {

    /** A user's diagnosis with a bug. */
    public static final class Throwing implements Diagnosis {
        @Override
        public List<Hypothesis> consider(CaseFile file, Instant now) {
            throw new NoClassDefFoundError("com/example/Missing");
        }
    }

    private static final int OUTAGES = 4;

    /** The promised 15 s, and Alertmanager's {@code group_wait}. */
    private static final int BOUND_SECONDS = 20;

    /** What a restart or a handover in the outage can add: the wait of a standby, and a new pending period. */
    private static final int HANDOVER_SECONDS = 25;

    @TempDir
    Path directory;

    private Random random;
    private Simulation world;
    private SimulatedCluster kv;
    private OnCallPerson person;

    static IntStream seeds() {
        return Seeds.first(12);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyProvenOutageWakesThePersonOnce(int seed) throws Exception {
        begin(seed);
        for (int i = 0; i < OUTAGES; i++) {
            arrangeBackground();
            Instant start = now();
            kv.outage = pick(
                    List.of(Outage.QUORUM_LOST, Outage.LEADER_ABSENT, Outage.MEMBER_FAILS_ALL, Outage.UNEXPLAINED));
            boolean disturbed = random.nextInt(3) == 0;
            run(random.nextInt(30));
            if (disturbed) {
                restartOrHandOver();
            }
            run(30 + (disturbed ? HANDOVER_SECONDS : 0) + random.nextInt(200));
            kv.outage = Outage.NONE;
            // Longer than the flap period, so that the next one is a new outage.
            run(160);

            int bound = BOUND_SECONDS + (disturbed ? HANDOVER_SECONDS : 0);
            for (List<Page> pages : List.of(person.byPagerDuty, person.byAlertmanager)) {
                assertThat(since(start, pages))
                        .as("outage %d at %s", i, start)
                        .singleElement()
                        .matches(Page::outage)
                        .matches(page -> !page.at().isAfter(start.plusSeconds(bound)));
            }
            assertThat(world.pagerDuty.open()).noneMatch(each -> each.key().contains("/outage"));
        }
        assertThat(Stream.of(world.slack, world.webhook, world.alertmanager).flatMap(each -> each.messages.stream()))
                .filteredOn(each -> each.severity() == Severity.WARNING)
                .noneMatch(each -> each.json().encode().contains("kv is down"));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void onlyAnOutageWindowSilencesAnOutageAndOnlyWhileItLasts(int seed) throws Exception {
        begin(seed);
        arrangeBackground();
        Instant start = now();
        kv.window = true;
        kv.outage = Outage.QUORUM_LOST;
        run(60 + random.nextInt(60));
        assertThat(since(start, person.byPagerDuty)).isEmpty();
        assertThat(since(start, person.byAlertmanager)).isEmpty();

        kv.window = false;
        run(BOUND_SECONDS);
        assertThat(since(start, person.byPagerDuty)).singleElement().matches(Page::outage);
        assertThat(since(start, person.byAlertmanager)).singleElement().matches(Page::outage);
    }

    private void begin(int seed) throws Exception {
        random = new Random(seed * 7919L + 1);
        world = new Simulation(seed % 2 == 0 ? 1 : 3, "kv");
        WatchPlan plan = seed % 3 == 0 ? planWithThrowingDiagnosis() : Simulation.plan("kv", Map.of());
        kv = new SimulatedCluster(plan, new ErrorBarrier(world.time::nanos));
        person = new OnCallPerson(world);
        run(20);
    }

    private WatchPlan planWithThrowingDiagnosis() throws Exception {
        Path file = Files.writeString(
                directory.resolve("buggy.yaml"), "extends: etcd\ndiagnoses: ['" + Throwing.class.getName() + "']\n");
        return Profiles.load()
                .with(List.of(ProfileFiles.read(file)))
                .profile("buggy")
                .plan(Simulation.plan("kv", Map.of()).cluster());
    }

    /** Sets what else is going on, and lets its notifications arrive. */
    private void arrangeBackground() {
        Instant now = now();
        Set<String> members = random.nextBoolean() ? Set.of() : Set.of("m0");
        Maintenance window = new Maintenance(Set.of("kv"), members, null, now.plusSeconds(7200), false, null);
        Maintenance reservation =
                new Maintenance(Set.of("kv"), Set.of("m0"), now, now.plusSeconds(7200), false, null, true);

        kv.reserved = switch (random.nextInt(4)) {
            case 0 -> window;
            case 1 -> reservation;
            default -> null;
        };
        kv.warning = random.nextBoolean();
        kv.pages.put(Condition.CRASH_LOOP, random.nextBoolean());
        kv.pages.put(Condition.UNIVERSE_INCIDENT, random.nextInt(4) == 0);
        run(320);
    }

    private void restartOrHandOver() {
        SimulatedAgent first = world.agent();
        world.kill(first);
        kv.restart(now(), now());
        if (world.agents.size() > 1) {
            run(random.nextInt(20));
        }
        world.start(first);
    }

    private void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            world.advance(1);
            Stream.ofNullable(kv.evaluate(now())).forEach(world::publish);
            person.tick(now());
        }
    }

    private static List<Page> since(Instant start, List<Page> pages) {
        return pages.stream()
                .filter(page -> page.cluster().equals("kv") && page.at().isAfter(start))
                .toList();
    }

    private Instant now() {
        return world.time.wall();
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
