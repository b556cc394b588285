package io.quorumwatch.incident;

import static io.quorumwatch.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.blindspot.BlindSpot;
import io.quorumwatch.bus.Addresses;
import io.quorumwatch.bus.ComponentHealth;
import io.quorumwatch.bus.EventKind;
import io.quorumwatch.bus.HealthReport;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.IncidentState;
import io.quorumwatch.bus.LogEvent;
import io.quorumwatch.bus.MemberReading;
import io.quorumwatch.bus.Resolution;
import io.quorumwatch.bus.ScrapeFailure;
import io.quorumwatch.bus.Severity;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.config.ConfigLoader;
import io.quorumwatch.config.alerting.Maintenance;
import io.quorumwatch.health.Aggregate;
import io.quorumwatch.health.Saying;
import io.quorumwatch.health.SetClock;
import io.quorumwatch.health.WatchedClock;
import io.quorumwatch.incident.diagnosis.Case;
import io.quorumwatch.incident.journal.ClusterMemory;
import io.quorumwatch.incident.journal.Remembered;
import io.quorumwatch.incident.journal.Untold;
import io.quorumwatch.state.ClusterState;
import io.quorumwatch.state.channel.LocalChannel;
import io.quorumwatch.state.channel.ScrapeRound;
import io.quorumwatch.state.verdict.VerdictTable;
import io.quorumwatch.testing.Aggregators;
import io.quorumwatch.testing.TestClusters;
import io.quorumwatch.testing.Waiting;
import io.vertx.core.Vertx;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class IncidentTrackerVertxTest {

    private static final WatchPlan ACME = plan("acme", Map.of(), "m1", "m2", "m3");
    private static final WatchPlan LAB = plan("lab", Map.of(), "m1");

    private final Vertx vertx = Vertx.vertx();
    private final SetClock clock = new SetClock(Case.START);
    private final IncidentBoard board = new IncidentBoard();
    private final BlockingQueue<ClusterMemory> journal = new LinkedBlockingQueue<>();
    private final Set<String> unwritable = ConcurrentHashMap.newKeySet();
    private final IncidentTracker desk = new IncidentTracker(board, this::health, this::persist, clock);
    private final Map<String, VerdictTable> tables = new HashMap<>();
    private final BlockingQueue<Incident> published = new LinkedBlockingQueue<>();

    private final Map<String, HealthStatus> statuses =
            new ConcurrentHashMap<>(Map.of("acme", HealthStatus.READY, "lab", HealthStatus.READY));

    private void persist(ClusterMemory memory) {
        if (unwritable.contains(memory.watched())) {
            throw new NoClassDefFoundError("injected failure");
        }
        journal.add(memory);
    }

    private HealthReport health() {
        Instant now = clock.wall();
        SortedMap<String, ComponentHealth> components = new TreeMap<>();
        statuses.forEach((cluster, status) -> components.put(
                cluster + "/leader", new ComponentHealth(cluster + "/leader", status, null, now, now, true, Map.of())));
        return Aggregate.of(components, now, Map.of());
    }

    private static WatchPlan plan(String name, Map<String, Object> parameters, String... members) {
        return WatchPlan.of(TestClusters.of(name, "zipnet", parameters, members), Set.of("committee"), Map.of());
    }

    @BeforeEach
    void deploy() throws Exception {
        await(vertx.eventBus()
                .<Incident>localConsumer(Addresses.INCIDENT, incident -> published.add(incident.body()))
                .completion());
        await(vertx.deployVerticle(desk));
        await(desk.watch(List.of(ACME, LAB)));
    }

    @AfterEach
    void close() throws Exception {
        await(vertx.close());
    }

    private void say(Saying saying) {
        Aggregators.publishChange(vertx, tables, saying.verdict(clock.wall(), clock.wall()));
    }

    private static Saying down() {
        return Saying.firing(Severity.WARNING).about("member-down").on("m2").after(VerdictState.OK);
    }

    private Incident next() throws InterruptedException {
        return Objects.requireNonNull(published.poll(Waiting.SECONDS, TimeUnit.SECONDS), "no incident was published");
    }

    private ClusterMemory remembered() throws InterruptedException {
        return Objects.requireNonNull(journal.poll(Waiting.SECONDS, TimeUnit.SECONDS), "nothing was to be remembered");
    }

    @Test
    void forgetsNoneWhenMoreGoWrongAtOnceThanAreReviewedAtOnce() throws Exception {
        List<WatchPlan> many = IntStream.range(0, 2 * IncidentTracker.BATCH_SIZE + 1)
                .mapToObj(number -> plan("c" + number, Map.of(), "m1", "m2"))
                .toList();
        await(desk.watch(many));
        many.forEach(plan -> say(down().of(plan.watched())));

        Set<String> opened = new HashSet<>();
        for (int heard = 0; heard < many.size(); heard++) {
            opened.add(next().watched());
        }
        assertThat(opened).hasSameSizeAs(many);
        assertThat(board.picture().open()).hasSameSizeAs(many);
    }

    /** The stored windows are loaded before the state tracker starts. */
    @Test
    void repeatsUnchangedWindowsForALateSubscriber() throws Exception {
        List<Maintenance> windows = ConfigLoader.parse(
                        "clusters: [{name: acme, profile: etcd, members: [127.0.0.1:1]}]\n"
                                + "maintenance: [{clusters: [acme], until: '2099-01-01T00:00:00Z'}]",
                        Path.of("q.yaml"),
                        TestClusters.VOCABULARY)
                .maintenance();
        await(desk.useWindows(windows));
        BlockingQueue<List<Maintenance>> received = new LinkedBlockingQueue<>();
        await(LocalChannel.WINDOWS.subscribe(vertx.eventBus(), received::add).completion());

        await(desk.useWindows(windows));

        assertThat(received.poll(Waiting.SECONDS, TimeUnit.SECONDS))
                .isNotEmpty()
                .isEqualTo(windows);
    }

    @Test
    void watchingTheSamePlansAgainRebuildsNothing() throws Exception {
        List<WatchPlan> many = IntStream.range(0, 3000)
                .mapToObj(number -> plan("c" + number, Map.of(), "m1"))
                .toList();
        await(desk.watch(many));
        IncidentBoard.Picture before = board.picture();
        await(desk.watch(many));
        assertThat(board.picture()).isSameAs(before);
        assertThat(await(desk.snapshots(Set.of("c7"))))
                .extracting(ClusterMemory::watched)
                .containsExactly("c7");
        await(desk.watch(many.subList(1, many.size())));
        assertThat(board.picture().blindSpots()).hasSize(before.blindSpots().size() - 1);
    }

    @Test
    void publishesAndShowsWhatOpensChangesAndIsResolved() throws Exception {
        LocalChannel.states("acme")
                .publisher(vertx.eventBus())
                .accept(ScrapeRound.of(ClusterState.initial(ACME)
                        .with(MemberReading.failed(
                                "acme", "m2", "committee", clock.wall(), clock.wall(), ScrapeFailure.REFUSED, false))));
        say(down());
        Incident opened = next();
        assertThat(opened.state()).isEqualTo(IncidentState.OPENED);
        assertThat(opened.id()).isEqualTo("acme-20260501T120000.000Z");
        assertThat(opened.firstCause().cause()).isEqualTo("member-stopped");
        assertThat(board.picture().open()).extracting(Incident::id).containsExactly(opened.id());
        clock.forward(Duration.ofSeconds(2));
        say(Saying.firing(Severity.PAGE).about("round-stall").after(VerdictState.OK));
        assertThat(next().severity()).isEqualTo(Severity.PAGE);
        say(Saying.ok().about("round-stall").after(VerdictState.FIRING));
        assertThat(next().state()).isEqualTo(IncidentState.CHANGED);
        say(Saying.ok().about("member-down").on("m2").after(VerdictState.FIRING));
        assertThat(next().state()).isEqualTo(IncidentState.RESOLVED);
        assertThat(board.picture().open()).isEmpty();
        assertThat(Objects.requireNonNull(board.picture().find(opened.id())).resolved())
                .isTrue();
        assertThat(board.picture().find("acme-nothing")).isNull();
    }

    @Test
    void aFailureInOneClusterLosesNoIncident() throws Exception {
        unwritable.add("acme");
        say(down());
        say(down().of("lab"));
        assertThat(List.of(next(), next())).extracting(Incident::watched).containsExactlyInAnyOrder("acme", "lab");
        assertThat(remembered().watched()).isEqualTo("lab");

        unwritable.clear();
        say(Saying.firing(Severity.PAGE).about("round-stall").after(VerdictState.OK));
        assertThat(next().severity()).isEqualTo(Severity.PAGE);
        assertThat(remembered().watched()).isEqualTo("acme");
    }

    @Test
    void anErrorStopsTheHeartbeatUntilTheClusterIsEvaluatedAgain() throws Exception {
        unwritable.add("acme");
        say(down());
        assertThat(next().watched()).isEqualTo("acme");
        Instant stopped = clock.wall();

        clock.forward(IncidentTracker.INTERVAL);
        say(down().of("lab"));
        assertThat(next().watched()).isEqualTo("lab");
        await(desk.snapshots(Set.of()));
        assertThat(desk.workedAt()).isBeforeOrEqualTo(stopped);

        unwritable.clear();
        say(Saying.firing(Severity.PAGE).about("round-stall").after(VerdictState.OK));
        assertThat(next().severity()).isEqualTo(Severity.PAGE);
        await(desk.snapshots(Set.of()));
        assertThat(desk.workedAt()).isAfter(stopped);
    }

    @Test
    void evidenceThatChangesTheRankingIsNoticedWithoutAVerdict() throws Exception {
        say(down());
        assertThat(next().firstCause().cause()).isEqualTo("unknown");
        LocalChannel.states("acme")
                .publisher(vertx.eventBus())
                .accept(ScrapeRound.of(ClusterState.initial(ACME)
                        .with(MemberReading.failed(
                                "acme", "m2", "committee", clock.wall(), clock.wall(), ScrapeFailure.REFUSED, false))));
        Incident changed = next();
        assertThat(changed.state()).isEqualTo(IncidentState.CHANGED);
        assertThat(changed.firstCause().cause()).isEqualTo("member-stopped");
    }

    @Test
    void theLoudestOpenIncidentStandsFirst() throws Exception {
        say(down());
        assertThat(next().watched()).isEqualTo("acme");
        say(Saying.firing(Severity.PAGE).of("lab").about("round-stall").after(VerdictState.OK));
        assertThat(next().watched()).isEqualTo("lab");
        assertThat(board.picture().open()).extracting(Incident::watched).containsExactly("lab", "acme");
    }

    @Test
    void aClusterThatIsNotWatchedAnyMoreClosesItsIncident() throws Exception {
        say(down());
        Incident opened = next();
        await(desk.watch(List.of(LAB)));
        Incident closed = next();
        assertThat(closed.id()).isEqualTo(opened.id());
        assertThat(closed.resolution()).isEqualTo(Resolution.REMOVED);
        assertThat(board.picture().open()).isEmpty();
        assertThat(board.picture().recent()).extracting(Incident::id).containsExactly(opened.id());
        say(down());
        say(Saying.firing(Severity.PAGE).of("lab").about("round-stall").after(VerdictState.OK));
        assertThat(next().watched()).isEqualTo("lab");
    }

    /** It may be healthy when it is watched again, and then nothing is written that takes the place of what stood. */
    @Test
    void whatStoodInAClusterThatIsNotWatchedAnyMoreIsNotRemembered() throws Exception {
        say(down());
        assertThat(remembered().standing()).isNotEmpty();
        await(desk.watch(List.of(LAB)));
        ClusterMemory left = remembered();
        assertThat(left.watched()).isEqualTo("acme");
        assertThat(left.isEmpty()).isTrue();
    }

    @Test
    void aReloadThatChangesNothingKeepsTheIncident() throws Exception {
        say(down());
        Incident opened = next();
        await(desk.watch(List.of(plan("acme", Map.of(), "m1", "m2", "m3", "m4"), plan("lab", Map.of(), "m1"))));
        assertThat(board.picture().open()).extracting(Incident::id).containsExactly(opened.id());
        assertThat(published).isEmpty();
    }

    @Test
    void theIncidentOfAClusterThatIsJudgedByOtherRulesGoesOn() throws Exception {
        say(down());
        Incident opened = next();
        await(desk.watch(List.of(plan("acme", Map.of("round-period", Duration.ofSeconds(9)), "m1", "m2", "m3"), LAB)));
        assertThat(board.picture().open()).extracting(Incident::id).containsExactly(opened.id());
        assertThat(published).isEmpty();
    }

    @Test
    void otherMembersUnderTheSameNameKeepTheIncidentUntilTheyAreReady() throws Exception {
        statuses.put("acme", HealthStatus.NOT_READY);
        say(down());
        Incident opened = next();
        await(desk.watch(List.of(plan("acme", Map.of(), "n1", "n2", "n3"), LAB)));
        say(down().of("lab").on("m1"));
        while (!next().watched().equals("lab")) {
            assertThat(board.picture().recent()).isEmpty();
        }
        assertThat(board.picture().open()).extracting(Incident::id).contains(opened.id());
        statuses.put("acme", HealthStatus.READY);
        Incident change = next();
        while (!change.resolved()) {
            change = next();
        }
        assertThat(change.id()).isEqualTo(opened.id());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoredIncidentHasItsSummary(boolean stillConfigured) throws Exception {
        say(down());
        Incident opened = next();
        List<ClusterMemory> state = await(desk.snapshots(Set.of("acme")));
        await(vertx.undeploy(vertx.deploymentIDs().iterator().next()));
        IncidentTracker tracker = new IncidentTracker(board, this::health, journal::add, clock);
        await(vertx.deployVerticle(tracker));
        await(tracker.restore(new Remembered(clock.wall(), state, List.of(), Untold.NOTHING)));
        await(tracker.watch(stillConfigured ? List.of(ACME) : List.of()));

        Incident restored = next();
        assertThat(restored.id()).isEqualTo(opened.id());
        assertThat(restored.resolved()).isEqualTo(!stillConfigured);
        assertThat(restored.summary()).isEqualTo(stillConfigured ? opened.summary() : "acme is no longer monitored.");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRenamedClusterKeepsItsIncident(boolean byRestart) throws Exception {
        say(down());
        Incident opened = next();
        IncidentTracker tracker = byRestart ? new IncidentTracker(board, this::health, journal::add, clock) : desk;
        if (byRestart) {
            List<ClusterMemory> state = await(desk.snapshots(Set.of("acme")));
            await(vertx.undeploy(vertx.deploymentIDs().iterator().next()));
            await(vertx.deployVerticle(tracker));
            await(tracker.restore(new Remembered(clock.wall(), state, List.of(), Untold.NOTHING)));
        }
        journal.clear();
        await(tracker.watch(List.of(plan("kv", Map.of(), "m1", "m2", "m3"), LAB)));
        Incident renamed = next();
        assertThat(renamed.id()).isEqualTo(opened.id());
        assertThat(renamed.watched()).isEqualTo("kv");
        assertThat(renamed.summary()).startsWith("kv ");
        assertThat(renamed.state()).isEqualTo(IncidentState.CHANGED);
        assertThat(renamed.conditions()).isEqualTo(opened.conditions());
        assertThat(board.picture().open()).extracting(Incident::watched).containsExactly("kv");
        assertThat(List.of(remembered(), remembered()))
                .extracting(memory -> memory.watched() + " " + memory.isEmpty())
                .containsExactly("acme true", "kv false");
    }

    @Test
    void rememberedAreTheLastHundredThatWereResolved() throws Exception {
        for (int round = 0; round < IncidentBoard.REMEMBERED + 3; round++) {
            clock.forward(ACME.periods().flapPeriod());
            say(down());
            assertThat(next().resolved()).isFalse();
            say(Saying.ok().about("member-down").on("m2").after(VerdictState.FIRING));
            assertThat(next().resolved()).isTrue();
        }
        List<Incident> recent = board.picture().recent();
        assertThat(recent).hasSize(IncidentBoard.REMEMBERED);
        assertThat(recent.get(0).openedAt()).isAfter(recent.get(99).openedAt());
    }

    @Test
    void whatLogsLeaveInTheDarkIsShownUntilTheyAreRead() throws Exception {
        assertThat(board.picture().blindSpots())
                .extracting(BlindSpot::watched, BlindSpot::member)
                .hasSize(4);
        for (String member : List.of("m1", "m2", "m3")) {
            vertx.eventBus()
                    .publish(
                            Addresses.event("acme"),
                            new LogEvent(
                                    "acme",
                                    member,
                                    "committee",
                                    clock.wall(),
                                    clock.wall(),
                                    EventKind.LOG_FOLLOWED,
                                    Map.of(),
                                    ""));
        }
        say(down());
        assertThat(next().watched()).isEqualTo("acme");
        assertThat(board.picture().blindSpots()).extracting(BlindSpot::watched).containsExactly("lab");
    }

    // Found live: a change that ran on its caller's thread listened there, and two threads opened an incident each.
    @Test
    void whoeverAsksAllIsDoneOnTheDesksOwnLoop() throws Exception {
        WatchedClock watched = new WatchedClock();
        IncidentTracker other = new IncidentTracker(new IncidentBoard(), this::health, memory -> {}, watched);
        await(vertx.deployVerticle(other));
        for (int change = 0; change < 500; change++) {
            await(other.watch(change % 2 == 0 ? List.of(LAB) : List.of()));
        }
        assertThat(watched.askers()).singleElement().asString().contains("vert.x-eventloop");
    }
}
