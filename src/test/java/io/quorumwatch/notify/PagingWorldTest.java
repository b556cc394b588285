package io.quorumwatch.notify;

import io.quorumwatch.catalogue.Stores;
import io.quorumwatch.notify.PagingWorld.Layout;
import io.quorumwatch.testing.Seeds;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No page is lost, late or repeated, in worlds that the seed draws. {@code -Dquorumwatch.seeds=N} runs more, and {@code -Dseed=N,M} repeats some. */
@Tag("simulation")
@Execution(ExecutionMode.CONCURRENT)
class PagingWorldTest {

    /** What happens to the agents around the start of an outage. */
    private enum Disturbance {
        NONE,
        ONE_CUT_FROM_RECEIVERS,
        ALL_CUT_FROM_RECEIVERS,
        ONE_ISOLATED,
        /** One agent has paged because it cannot see the clusters, and stays blind in the outage. */
        ONE_BLIND,
        /** The outage takes the clusters' hosts, so no agent can prove it. */
        ALL_BLIND,
        TRIGGERS_DROPPED,
        PAUSED,
        RESTARTED,
        REPLACED
    }

    /** These leave the outage its identity, so every wake-up is that of the risk. */
    private static final List<Disturbance> DISTURBANCES_OF_A_RISK = List.of(
            Disturbance.NONE,
            Disturbance.ONE_CUT_FROM_RECEIVERS,
            Disturbance.ALL_CUT_FROM_RECEIVERS,
            Disturbance.PAUSED,
            Disturbance.RESTARTED);

    private static final List<Disturbance> DISTURBANCES_OF_A_STORE = List.of(
            Disturbance.ONE_CUT_FROM_RECEIVERS,
            Disturbance.ALL_CUT_FROM_RECEIVERS,
            Disturbance.ONE_ISOLATED,
            Disturbance.TRIGGERS_DROPPED,
            Disturbance.PAUSED,
            Disturbance.RESTARTED,
            Disturbance.REPLACED);

    /** Every agent knows by then that its receivers have the store's page, also over slow and failing links. */
    private static final int STORE_ACCEPTED_SECONDS = 80;

    /** An evaluation, the fleet's exchange, the clocks' difference and a tick of the notifier. */
    private static final int NOTICE_SECONDS = 6;

    /** A larger world takes minutes, and its store's outage already folds all its clusters. */
    private static final int MAX_CLUSTERS_FOR_FURTHER_FOLDS = 12;

    private static final int MAX_DISTURBANCE_SECONDS = 130;

    private static final int REPEAT_SECONDS = 300;

    /** Alertmanager gets a resolution again each minute, this often. */
    private static final int RESOLUTION_REPEATS = 5;

    /** Seed 55 draws a fleet with more than 20 clusters. The others are regressions. */
    private static final int[] FURTHER_SEEDS = {55, 158, 166};

    /**
     * Regressions with the receivers that they draw. In 50, an agent with a wrong clock restarts during an outage. In 298 and 323, an agent
     * is isolated while it still has a resolution to send. In 442, independent agents share a slow Alertmanager. In 495, one of them resolves its
     * warning just after the other has paged. In 41, data is at risk while an alert from before a loss of the state is still open.
     */
    private static final int[] DRAWN_REGRESSIONS = {41, 50, 298, 323, 442, 495};

    private Random random;

    /** Draws what was added after the regressions were found, so that their seeds keep their worlds. */
    private Random laterDraws;

    private PagingWorld world;
    private PagingPromises promises;

    static IntStream seeds() {
        String chosen = System.getProperty("seed");
        return chosen == null
                ? Stream.of(Seeds.first(8), IntStream.of(FURTHER_SEEDS), IntStream.of(DRAWN_REGRESSIONS))
                        .flatMapToInt(each -> each)
                        .distinct()
                : Stream.of(chosen.split(",")).mapToInt(Integer::parseInt);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void thePromisesHold(int seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        begin(seed);
        world.run(5 + random.nextInt(200));
        for (int episode = 0; episode < 2; episode++) {
            List<String> failing = random.nextBoolean() ? world.clusters : List.of(pick(world.clusters));
            switch (random.nextInt(6)) {
                case 0 -> shortOutage(failing);
                case 1 -> allAgentsLoseTheirNetwork();
                default -> lastingOutage(failing, pick(List.of(Disturbance.values())));
            }
            world.repair();
            if (random.nextInt(6) == 0) {
                allAgentsLoseTheirState();
            }
            world.run(random.nextBoolean() ? 25 + random.nextInt(20) : settlingSeconds());
            if (random.nextBoolean()) {
                world.note("the silences run out");
                world.person.expireSilences();
            }
        }
        world.run(2 * settlingSeconds());
        world.clusters.forEach(promises::checkResolved);
        if (!world.dead.isEmpty()) {
            lastingWarning();
        }
        if (world.layout.independent()) {
            oneAgentMissesTheRepair();
        }
        riskToData(laterDraws.nextBoolean() ? world.clusters : List.of(pick(world.clusters)));
        if (world.clusters.size() > 1) {
            storeOutage();
        }
        if (world.clusters.size() > 1 && world.clusters.size() <= MAX_CLUSTERS_FOR_FURTHER_FOLDS) {
            silencedStore();
            lostHost();
        }
    }

    /** The receivers have a generator of their own, so that a further recipe leaves each seed its history. */
    private void begin(int seed) {
        Random settings = new Random(new SplittableRandom(seed).split().nextLong());
        Recipe recipe = List.of(Recipe.values()).get(settings.nextInt(Recipe.values().length));
        boolean regression = IntStream.of(FURTHER_SEEDS).anyMatch(each -> each == seed);
        world = new PagingWorld(random, Layout.draw(random), regression ? Recipe.BOTH_PAGERS_AND_SLACK : recipe);
        promises = new PagingPromises(world);
        drawReceiverFault();
        if (settings.nextBoolean()) {
            world.useHeartbeat();
        }
        laterDraws = settings;
    }

    /** Half of the worlds have one fault of their receivers for the whole run. */
    private void drawReceiverFault() {
        switch (random.nextInt(8)) {
            case 0 -> world.breakReceiver(pick(world.working()));
            case 1 -> {
                if (world.receivers.contains(world.simulation.alertmanager)) {
                    world.addDeadAlertmanager();
                } else {
                    world.breakReceiver(pick(world.working()));
                }
            }
            case 2, 3 -> {
                int failing = 1 + random.nextInt(2);
                world.resetConnections(
                        random.nextBoolean() ? world.working() : List.of(pick(world.working())),
                        failing,
                        failing + 1 + random.nextInt(2));
            }
            default -> {}
        }
    }

    private void lastingOutage(List<String> failing, Disturbance disturbance) {
        if (random.nextInt(3) == 0) {
            lesserPage(failing);
        }
        disturb(disturbance);
        world.run(random.nextInt(20));
        Instant since = world.now();
        world.beginOutage(failing);
        if (disturbance == Disturbance.ALL_BLIND) {
            world.blind(world.agents);
        } else if (disturbance == Disturbance.ONE_BLIND
                && (world.agents.size() == 1 || (world.layout.fleet() && world.replicas == 1))) {
            // No other agent watches its clusters, so the outage can only be seen once its sight returns.
            world.agents.forEach(agent -> agent.blind = false);
        }
        world.run(settlingSeconds()
                + (disturbance == Disturbance.NONE ? 0 : MAX_DISTURBANCE_SECONDS)
                + (disturbance == Disturbance.TRIGGERS_DROPPED ? REPEAT_SECONDS : 0));
        failing.forEach(cluster -> promises.checkLastingOutage(cluster, since, maxWakeUps(disturbance, since)));
        promises.checkFailureReported(true);
        if (random.nextBoolean()) {
            silencePages();
        }
    }

    /** One outage wakes a person once, with the exceptions that the manual lists under "When one outage pages twice". */
    private int maxWakeUps(Disturbance disturbance, Instant since) {
        Layout layout = world.layout;
        int wakeUps = layout.independent() ? layout.agents() : 1;

        wakeUps += disturbance != Disturbance.NONE && world.hasLesserPageWithOneWitness() ? 1 : 0;
        return wakeUps
                + switch (disturbance) {
                    // The isolated agent pages for itself, and again when it sees that the cluster is down.
                    case ONE_ISOLATED -> 2;
                    // Each page that was open comes again.
                    case REPLACED -> world.stateLostAt.isAfter(since) ? (world.hasLesserPage() ? 2 : 1) : 0;
                    default -> 0;
                };
    }

    /** In a fleet, only the agents that watch a cluster can see its fault, so one witness may have nothing to report. */
    private void lesserPage(List<String> failing) {
        boolean seenByAll = random.nextBoolean();
        Instant since = world.now();
        world.beginLesserPage(failing, seenByAll ? world.agents : List.of(pick(world.agents)));
        world.run(settlingSeconds());
        if (seenByAll || !world.layout.fleet()) {
            failing.forEach(cluster -> promises.checkLastingLesserPage(cluster, since));
            if (laterDraws.nextBoolean()) {
                secondReason(failing);
            }
        }
        silencePages();
    }

    /** The person has acknowledged the page in PagerDuty, and may have silenced it too. */
    private void secondReason(List<String> failing) {
        if (laterDraws.nextBoolean()) {
            silencePages();
        }
        Instant since = world.now();
        world.beginSecondReason(failing);
        world.run(settlingSeconds());
        failing.forEach(cluster -> promises.checkSecondReason(cluster, since));
    }

    /** A risk that comes with the outage is its reason, and adds no wake-up. A later one adds one. */
    private void riskToData(List<String> failing) {
        world.run(settlingSeconds());
        world.person.expireSilences();
        if (laterDraws.nextInt(4) == 0) {
            Instant since = world.now();
            world.beginOutage(failing);
            world.beginRisk(failing);
            world.run(settlingSeconds());
            failing.forEach(each -> promises.checkLastingOutage(each, since, maxWakeUps(Disturbance.NONE, since)));
        } else {
            lastingOutage(failing, Disturbance.NONE);
            disturb(pick(DISTURBANCES_OF_A_RISK));
            world.run(random.nextInt(20));
            Instant since = world.now();
            world.beginRisk(failing);
            world.run(settlingSeconds() + MAX_DISTURBANCE_SECONDS);
            failing.forEach(cluster -> promises.checkNewRisk(cluster, since));
        }
        world.repair();
        world.run(2 * settlingSeconds());
        world.clusters.forEach(promises::checkResolved);
    }

    /** One cluster is the store of the others. In a fleet, they have different owners. */
    private void storeOutage() {
        String store = pick(world.clusters);
        List<String> dependents = allBut(store);
        world.useStore(store, dependents);
        world.person.expireSilences();
        world.run(settlingSeconds());
        Disturbance disturbance = random.nextBoolean() ? Disturbance.NONE : pick(DISTURBANCES_OF_A_STORE);
        disturb(disturbance);
        Instant since = world.now();
        world.beginOutage(List.of(store));
        int delay = pick(List.of(0, random.nextInt(STORE_ACCEPTED_SECONDS), STORE_ACCEPTED_SECONDS, 110, 180));
        world.run(delay);
        world.beginOutage(dependents);
        world.run(settlingSeconds()
                + MAX_DISTURBANCE_SECONDS
                + (disturbance == Disturbance.TRIGGERS_DROPPED ? REPEAT_SECONDS : 0));
        int maxWakeUps = maxWakeUps(disturbance, since);
        promises.checkLastingOutage(store, since, maxWakeUps);

        boolean folds = disturbance == Disturbance.NONE && delay >= STORE_ACCEPTED_SECONDS && delay < 120;
        if (folds) {
            disturb(pick(
                    world.layout.fleet()
                            ? List.of(Disturbance.PAUSED, Disturbance.RESTARTED, Disturbance.REPLACED)
                            : List.of(Disturbance.PAUSED, Disturbance.RESTARTED)));
            world.run(settlingSeconds());
            dependents.forEach(each -> promises.checkFolded(each, since));
        }
        boolean mustWake = endStoreOutage(store, dependents) || (disturbance == Disturbance.NONE && delay > 120);
        if (mustWake) {
            world.run(settlingSeconds());
            dependents.forEach(each -> promises.checkWoken(each, since));
        }
        world.repair();
        world.run(2 * settlingSeconds());
        if (folds && !mustWake) {
            dependents.forEach(each -> promises.checkFolded(each, since));
        }
        world.clusters.forEach(promises::checkResolved);
    }

    /** Returns whether the dependents have a fault of their own by now. */
    private boolean endStoreOutage(String store, List<String> dependents) {
        switch (random.nextInt(5)) {
            case 0 -> {
                world.beginRisk(dependents);
                world.run(ModelWatch.OUTAGE_PENDING_SECONDS);
            }
            case 1 -> {
                world.repair(store);
                world.run((int) Stores.RETURN_WITHIN.toSeconds());
            }
            case 2 -> relapseUntilTwoMinutesAreServed(store);
            default -> {
                world.repair(store);
                world.run(random.nextInt(100));
                return false;
            }
        }
        world.run(NOTICE_SECONDS);
        dependents.forEach(promises::checkNotFolded);
        return true;
    }

    /** The store fails again before its outage has ended. An agent may miss a second of each return. */
    private void relapseUntilTwoMinutesAreServed(String store) {
        for (int served = 0; served < Stores.RETURN_WITHIN.toSeconds(); ) {
            int seconds = 6 + random.nextInt(ModelWatch.RECOVERY_SECONDS - 7);
            world.repair(store);
            world.run(seconds);
            served += seconds - 1;
            world.beginOutage(List.of(store));
            world.run(3 + random.nextInt(20));
        }
    }

    /** The person silences the store before its outage, as for planned work. */
    private void silencedStore() {
        String store = pick(world.clusters);
        List<String> dependents = allBut(store);
        world.useStore(store, dependents);
        world.note("the person silences " + store);
        world.person.silence(store);
        Instant since = world.now();
        world.beginOutage(List.of(store));
        world.run(random.nextInt(110));
        world.beginOutage(dependents);
        world.run(settlingSeconds());
        dependents.forEach(each -> promises.checkWokenDespiteSilence(each, since));
        world.repair();
        world.person.expireSilences();
        world.run(2 * settlingSeconds());
        world.clusters.forEach(promises::checkResolved);
    }

    /** Every cluster had its primary on one host. The first to fail over pages, and the others follow. */
    private void lostHost() {
        world.useHosts();
        String first = pick(world.clusters);
        List<String> others = allBut(first);
        boolean silenced = random.nextInt(4) == 0;
        if (silenced) {
            world.note("the person silences " + first);
            world.person.silence(first);
        }
        Disturbance disturbance = random.nextBoolean() ? Disturbance.NONE : pick(DISTURBANCES_OF_A_RISK);
        disturb(disturbance);
        Instant since = world.now();
        world.loseHost();
        world.run(20);
        world.failOver(List.of(first));
        int delay = pick(List.of(0, random.nextInt(STORE_ACCEPTED_SECONDS), STORE_ACCEPTED_SECONDS));
        world.run(delay);
        world.failOver(others);
        world.run(settlingSeconds() + MAX_DISTURBANCE_SECONDS);
        (silenced ? others : world.clusters).forEach(each -> promises.checkAskedToFence(each, since));
        if (disturbance == Disturbance.NONE && delay == STORE_ACCEPTED_SECONDS && !silenced) {
            others.forEach(each -> promises.checkFoldedIntoHost(each, since));
        }
        if (random.nextBoolean()) {
            world.releaseMember(first);
            world.run(settlingSeconds());
            others.forEach(each -> promises.checkAskedToFence(each, since));
        } else {
            String failing = pick(others);
            Instant failedAt = world.now();
            world.beginOutage(List.of(failing));
            world.run(NOTICE_SECONDS);
            promises.checkNotFolded(failing);
            world.run(settlingSeconds());
            promises.checkWoken(failing, failedAt);
        }
        world.repair();
        world.run(2 * settlingSeconds());
        world.clusters.forEach(promises::checkResolved);
    }

    private List<String> allBut(String cluster) {
        return world.clusters.stream().filter(each -> !each.equals(cluster)).toList();
    }

    private void lastingWarning() {
        world.beginWarning(List.of(pick(world.clusters)));
        world.run(settlingSeconds() + MAX_DISTURBANCE_SECONDS);
        promises.checkFailureReported(false);
        world.repair();
    }

    /** One of the independent agents is away or blind when an outage ends. */
    private void oneAgentMissesTheRepair() {
        ModelAgent agent = pick(world.agents);
        world.person.expireSilences();
        lastingOutage(world.clusters, Disturbance.NONE);
        Instant repairedAt = world.now();
        world.repair();
        int earlierFailures = failuresBeside(agent);
        boolean blind = random.nextBoolean();
        if (blind) {
            world.blind(List.of(agent));
            world.run(400);
            world.repair();
        } else {
            world.note(agent + " is away");
            agent.kill();
            // Shortly before its alerts expire, it relies on Alertmanager's list to know that they have ended.
            world.run(20 + random.nextInt(world.hasPoorLinksToAlertmanager() ? 90 : 300));
            world.note(agent + " returns");
            agent.start();
        }
        world.run(2 * settlingSeconds());
        // After a failed request, an agent repeats its resolution without knowing that the alert was reopened.
        int blindRepeats = blind && world.hasPoorLinksToAlertmanager()
                ? Math.min(failuresBeside(agent) - earlierFailures, RESOLUTION_REPEATS * (world.agents.size() - 1))
                : 0;
        for (String cluster : world.clusters) {
            // The blind agent reopens the alert after each other agent's resolution.
            int maxWakeUps = blind ? world.agents.size() - 1 : 0;
            promises.checkWakeUps(world.simulation.pagerDuty, cluster, repairedAt, maxWakeUps);
            promises.checkWakeUps(world.simulation.alertmanager, cluster, repairedAt, maxWakeUps + blindRepeats);
            promises.checkResolved(cluster);
        }
    }

    /** How many requests of the other agents to Alertmanager have failed. */
    private int failuresBeside(ModelAgent agent) {
        return world.agents.stream()
                .filter(each -> !each.equals(agent))
                .mapToInt(each -> each.notifier.link.failures.getOrDefault(world.simulation.alertmanager, 0))
                .sum();
    }

    private void silencePages() {
        world.note("the person silences every page");
        world.person.silencePages();
    }

    private void dropTriggersFor(int seconds) {
        ModelReceiver pagerDuty = world.simulation.pagerDuty;
        if (world.working().contains(pagerDuty)) {
            pagerDuty.mode = ModelReceiver.Mode.DROPS_TRIGGERS;
            world.after(seconds, "PagerDuty stops dropping triggers", () -> pagerDuty.mode = ModelReceiver.Mode.WORKS);
        }
    }

    /** It may end while its page waits for its turn, or for the receiver. */
    private void shortOutage(List<String> failing) {
        boolean cut = random.nextBoolean();
        if (cut) {
            cut(world.agents, 0, 40 + random.nextInt(40), false);
        }
        Instant since = world.now();
        world.beginOutage(failing);
        world.run(ModelWatch.OUTAGE_PENDING_SECONDS + 8 + random.nextInt(30));
        world.repair();
        world.run(settlingSeconds() + MAX_DISTURBANCE_SECONDS);
        failing.forEach(cluster -> promises.checkReportedInChat(cluster, since));
    }

    /** The clusters serve all the time. */
    private void allAgentsLoseTheirNetwork() {
        int seconds = ModelWatch.UNSEEN_PENDING_SECONDS + 10 + random.nextInt(60);
        cut(world.agents, 0, seconds, true);
        world.run(seconds + settlingSeconds());
    }

    private void allAgentsLoseTheirState() {
        world.note("all agents lose their state");
        world.agents.forEach(ModelAgent::kill);
        world.agents.forEach(ModelAgent::loseState);
        world.agents.forEach(ModelAgent::start);
        world.stateLostAt = world.now();
    }

    private void disturb(Disturbance disturbance) {
        ModelAgent agent = pick(world.agents);
        int start = random.nextInt(40);
        int seconds = 5 + random.nextInt(MAX_DISTURBANCE_SECONDS - 50);
        switch (disturbance) {
            case NONE, ALL_BLIND -> {}
            case ONE_CUT_FROM_RECEIVERS -> cut(List.of(agent), start, seconds, false);
            case ALL_CUT_FROM_RECEIVERS -> cut(world.agents, start, seconds, false);
            case ONE_ISOLATED -> cut(List.of(agent), start, seconds, true);
            case ONE_BLIND -> {
                world.blind(List.of(agent));

                world.run(ModelWatch.UNSEEN_PENDING_SECONDS + settlingSeconds());
            }
            case TRIGGERS_DROPPED -> dropTriggersFor(start + seconds);
            case PAUSED -> {
                world.after(start, agent + " is paused", () -> agent.pause(true));
                world.after(start + seconds, agent + " resumes", () -> agent.pause(false));
            }
            case RESTARTED, REPLACED -> {
                world.after(start, agent + " is killed", agent::kill);
                world.after(start + seconds / 4, agent + " is " + disturbance, () -> {
                    if (disturbance == Disturbance.REPLACED) {
                        agent.loseState();
                        if (!world.layout.fleet() || agent.diedWithUnsharedOutage()) {
                            world.stateLostAt = world.now();
                        }
                    }
                    agent.start();
                });
            }
        }
    }

    /** Cuts the agents off from the receivers, and if {@code isolated}, also from the clusters and from the other agents. */
    private void cut(List<ModelAgent> agents, int start, int seconds, boolean isolated) {
        if (isolated) {
            world.loseSight(start, start + seconds);
        }
        world.after(
                start,
                agents + (isolated ? " isolated" : " cut off from the receivers"),
                () -> setCut(agents, true, isolated));
        world.after(start + seconds, "the network returns", () -> setCut(agents, false, isolated));
    }

    private void setCut(List<ModelAgent> agents, boolean cut, boolean isolated) {
        for (ModelAgent agent : agents) {
            agent.notifier.link.cut = cut;
            agent.blind = cut && isolated;
        }
        if (isolated && world.network != null) {
            world.network.split(cut ? agents.stream().map(ModelAgent::toString).collect(Collectors.toSet()) : Set.of());
        }
    }

    /** Enough for a standby's wait, the first repeat and four requests for each cluster, with the retries of failed connections. */
    private int settlingSeconds() {
        int request = 1 + world.layout.maxLatencyMillis() / 1000 + (world.unreliable.isEmpty() ? 0 : 3);
        return 150 + world.clusters.size() * 4 * request;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
