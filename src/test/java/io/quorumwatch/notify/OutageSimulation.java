package io.quorumwatch.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.cli.replay.EtcdModel;
import io.quorumwatch.cli.replay.ModelEvaluation;
import io.quorumwatch.fleet.transport.InMemoryFleet;
import io.quorumwatch.incident.Readiness;
import io.quorumwatch.testing.CanIgnoreReturnValue;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster with its client, one or three agents, their receivers and the person on call, on one seeded queue in virtual time. */
final class OutageSimulation {

    /** What happens to an agent meanwhile. */
    enum Disturbance {
        NONE,
        /** It is paused for 5 s of every 7.5 s. */
        STARVED,
        /** Its scrapes are up to 5 s late. */
        LAGGING,
        PAUSED,
        KILLED,
        HANDED_OVER,
        /** It is killed, and in a fleet returns with an empty disk. */
        REPLACED
    }

    private static final int PROBE_SECONDS = 10;

    /** An agent's absence, a standby's wait and a new pending period. */
    private static final int DISTURBANCE_SECONDS = 60;

    private static final int MAX_UNPROVEN_SECONDS = 60;

    final EtcdModel etcd = new EtcdModel();
    final Random random;
    final Simulation world;
    final int pollSeconds;
    final ChatGroup chat;

    private final OnCallPerson person;
    private final List<ScrapingAgent> agents;
    private final Disturbance disturbance;
    private String unsharedKey;
    private final List<String> history = new ArrayList<>();
    private final Instant start;
    private int visibleFor;

    OutageSimulation(Random random, int size, int pollSeconds, Disturbance disturbance) {
        this.random = random;
        this.pollSeconds = pollSeconds;
        this.disturbance = disturbance;
        world = new Simulation(size);
        world.watch(ModelEvaluation.plan(pollSeconds));
        world.configure(world.pagerDuty.config(), world.alertmanager.config(), world.webhook.config());
        person = new OnCallPerson(world);
        chat = new ChatGroup(world.alertmanager);
        start = now();
        InMemoryFleet network = size == 1 ? null : new InMemoryFleet();
        int replicas = 1 + random.nextInt(2);
        agents = world.agents.stream()
                .map(each -> new ScrapingAgent(world, each, etcd, network, replicas, random))
                .toList();
        note(size + " agents, " + replicas + " replicas, scrapes every " + pollSeconds + " s");
        run(20);
        after(disturbance == Disturbance.STARVED ? 0 : random.nextInt(200_000), this::disturb);
    }

    static OutageSimulation ofSeed(int seed) {
        Random random = new Random(new SplittableRandom(seed).nextLong());
        Disturbance disturbance = Disturbance.values()[seed % Disturbance.values().length];
        return new OutageSimulation(random, random.nextBoolean() ? 1 : 3, 1 + random.nextInt(5), disturbance);
    }

    private void disturb() {
        ScrapingAgent agent = agents.get(random.nextInt(agents.size()));
        note(agent + " " + disturbance);
        switch (disturbance) {
            case NONE -> {}
            case STARVED -> starve(agent);
            case LAGGING -> agent.lag(5000);
            case PAUSED -> {
                agent.pause();
                after(3000 + random.nextInt(20_000), agent::resume);
            }
            case KILLED, REPLACED -> restart(agent);
            case HANDED_OVER -> agent.handOver().onComplete(done -> after(0, () -> restart(agent)));
        }
    }

    /** Whether an agent lost its disk so soon after a page that the fleet may not have its identity. The outage then pages again. */
    boolean hasUnsharedPage() {
        return unsharedKey != null;
    }

    /** The alerts that are open at PagerDuty, except such a page, which a person must close. */
    Stream<ModelReceiver.Message> openAtPagerDuty() {
        return world.pagerDuty.open().stream().filter(each -> !each.key().equals(unsharedKey));
    }

    private void starve(ScrapingAgent agent) {
        agent.pause();
        after(5000, agent::resume);
        after(7500, () -> starve(agent));
    }

    private void restart(ScrapingAgent agent) {
        agent.kill();
        if (disturbance == Disturbance.REPLACED && agents.size() > 1) {
            agent.wipeDisk();
            Instant justNow = world.time.wall().minusMillis(500);
            if (wakeUps(justNow).get(0) > 0) {
                unsharedKey = world.pagerDuty.last().key();
            }
        }
        after(random.nextInt(15_000), () -> {
            note(agent + " starts");
            agent.start();
        });
    }

    /** Changes the cluster, lets the time pass, and returns when that began. */
    @CanIgnoreReturnValue
    Instant phase(String name, Runnable change, int seconds) {
        Instant began = now();
        note(name);
        change.run();
        run(seconds);
        return began;
    }

    private void run(int seconds) {
        for (int i = 0; i < seconds; i++) {
            Instant before = now();
            etcd.tick();
            visibleFor = etcd.isHidden() ? 0 : visibleFor + 1;
            world.advance(1);
            person.tick(now());
            chat.tick(now());
            checkInvariants(before);
        }
    }

    private void checkInvariants(Instant since) {
        int servingFor = Math.min(visibleFor, etcd.servingFor());
        if (servingFor > tolerance()) {
            assertThat(wakeUps(since))
                    .as("pages for an outage while the cluster serves")
                    .containsOnly(0L);
        }
        if (etcd.downFor() > tolerance()) {
            Instant downSince = now().minusSeconds(etcd.downFor());
            assertThat(chat.since(since))
                    .as("resolutions in Alertmanager's chat during an outage")
                    .filteredOn(post -> !post.onlyEndsAlertsSentBefore(downSince))
                    .noneMatch(post -> post.firing().isEmpty() || post.reportsDowntime());
        }
        for (ModelEvaluation evaluation : evaluations()) {
            boolean ready = Readiness.of(evaluation.health(now()), "kv").ready();
            if (etcd.downFor() > Math.min(tolerance() + pollSeconds, MAX_UNPROVEN_SECONDS)) {
                assertThat(ready).as("status 200 in an outage").isFalse();
            } else if (servingFor > tolerance() && !isDisturbed()) {
                assertThat(ready).as("status 200 while the cluster serves").isTrue();
            }
        }
    }

    /** The evaluations of the agents that watch the cluster. */
    List<ModelEvaluation> evaluations() {
        return agents.stream().flatMap(each -> each.evaluation().stream()).toList();
    }

    boolean isDisturbed() {
        return disturbance != Disturbance.NONE;
    }

    /** By how many seconds an output may trail the client. */
    int tolerance() {
        return pollSeconds + PROBE_SECONDS + (isDisturbed() ? DISTURBANCE_SECONDS : 0);
    }

    /** How often PagerDuty and Alertmanager have each woken the person for an outage since then. */
    List<Long> wakeUps(Instant since) {
        return count(page -> page.outage() && page.at().isAfter(since));
    }

    /** The same for pages of any kind. */
    List<Long> allWakeUps(Instant since) {
        return count(page -> page.at().isAfter(since));
    }

    private List<Long> count(Predicate<OnCallPerson.Page> filter) {
        return Stream.of(person.byPagerDuty, person.byAlertmanager)
                .map(pages -> pages.stream().filter(filter).count())
                .toList();
    }

    private void after(long millis, Runnable task) {
        var unused = world.time.after(millis, task);
    }

    private Instant now() {
        return world.time.wall();
    }

    private void note(String event) {
        history.add(line(now(), event));
    }

    private String line(Instant at, String event) {
        return String.format(
                Locale.ROOT, "%6.1f %s", Duration.between(start, at).toMillis() / 1e3, event);
    }

    /** What happened, and what the receivers got. */
    String history() {
        return Stream.of(
                        history.stream(),
                        world.pagerDuty.messages.stream().map(each -> line(each.at(), "  " + each.key() + ": " + each)),
                        chat.posts.stream().map(each -> line(each.at(), "  " + each)),
                        person.byAlertmanager.stream()
                                .map(each -> line(each.at(), "  Alertmanager pages, outage " + each.outage())),
                        evaluations().stream()
                                .flatMap(each -> each.snapshot().state().timeline().periods().stream())
                                .map(period ->
                                        line(period.from(), "  timeline: " + period.kind() + " " + period.evidence())),
                        Stream.of(line(now(), "end")))
                .flatMap(lines -> lines)
                .sorted()
                .collect(Collectors.joining("\n"));
    }
}
