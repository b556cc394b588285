package io.quorumwatch.cli.roll;

import io.quorumwatch.cli.console.CommandFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Hosts a, b and c, an agent and the operator's machine, in virtual time. Each host has a member of each cluster under its own name.
 *
 * <p>The programs are {@code restart HOST}, {@code boot-id HOST} and {@code move CLUSTER}.
 */
final class ModelStack implements RollAgent, Machine {

    /** What a program does once it is started. */
    record Behaviour(int seconds, int exitCode, String output) {}

    private record Event(Duration at, Runnable action) {}

    private record Held(String target, String holder, Duration until) {}

    static final List<String> HOSTS = List.of("a", "b", "c");

    /** The programs other than {@code boot-id}, and the reservations and releases that changed something. */
    final List<String> log = new ArrayList<>();

    final Map<String, String> leaders = new HashMap<>(Map.of("kv", "a"));
    final Set<String> needHandover = new HashSet<>();
    final Set<String> down = new HashSet<>();
    final Map<String, Integer> boots = new HashMap<>();
    final Map<String, Advice> refusals = new HashMap<>();
    final Map<String, String> addresses = new HashMap<>();
    final Map<String, Function<String, Behaviour>> programs = new HashMap<>();
    final Set<String> holders = new HashSet<>();
    List<String> members = HOSTS;
    List<String> stopped = List.of("kv");
    List<String> dependents = List.of();
    boolean agentUp = true;
    boolean tokenValid = true;
    boolean interrupted;
    int scrapeSeconds = 1;
    Runnable onReserve = () -> {};

    private final PriorityQueue<Event> events = new PriorityQueue<>(Comparator.comparing(Event::at));
    private final Set<String> downAtScrape = new HashSet<>();
    private long scrape = -1;
    private Duration now = Duration.ZERO;
    private @Nullable Held held;

    ModelStack() {
        programs.put("restart", host -> {
            outage(host, 0, 10);
            return new Behaviour(1, 0, "");
        });
        programs.put(
                "boot-id",
                host -> down.contains(host)
                        ? new Behaviour(0, 255, "")
                        : new Behaviour(0, 0, "boot " + boots.getOrDefault(host, 0)));
        programs.put("move", cluster -> {
            after(5, () -> leaders.compute(cluster, (name, old) -> "a".equals(old) ? "b" : "a"));
            return new Behaviour(1, 0, "");
        });
    }

    void after(int seconds, Runnable action) {
        events.add(new Event(now.plusSeconds(seconds), action));
    }

    /** Logs a breach if the host stops without its reservation, or beside another. */
    void outage(String host, int from, int to) {
        after(from, () -> {
            if (!isReserved(host) || down.stream().anyMatch(other -> !other.equals(host))) {
                log.add("BREACH " + host);
            }
            down.add(host);
        });
        after(to, () -> down.remove(host));
    }

    /** The packages restart the services, and the reboot comes later. */
    void patchesAndReboots(int exitCode) {
        programs.put("restart", host -> {
            outage(host, 0, 5);
            outage(host, 45, 60);
            after(59, () -> boots.merge(host, 1, Integer::sum));
            return new Behaviour(10, exitCode, "");
        });
    }

    boolean isReserved(String target) {
        return held != null && held.target().equals(target) && now.compareTo(held.until()) < 0;
    }

    List<String> commands() {
        return log.stream()
                .filter(line -> !line.matches("(reserve|release) .*"))
                .toList();
    }

    private void requireAgent() {
        if (!agentUp) {
            throw CommandFailure.failed("cannot reach the agent");
        }
    }

    @Override
    public Target target(String name) {
        requireAgent();
        return new Target(name, addresses.getOrDefault(name, name), on(name, stopped), on(name, dependents));
    }

    private static List<Member> on(String host, List<String> clusters) {
        return clusters.stream().map(cluster -> new Member(cluster, host)).toList();
    }

    @Override
    public Cluster cluster(String name) {
        requireAgent();
        if (scrape != now.toSeconds() / scrapeSeconds) {
            scrape = now.toSeconds() / scrapeSeconds;
            downAtScrape.clear();
            downAtScrape.addAll(down);
        }
        Map<String, Scrape> scrapes = new LinkedHashMap<>();
        members.forEach(
                each -> scrapes.put(each, new Scrape("" + scrape, downAtScrape.contains(each) ? "down" : null)));
        return new Cluster(needHandover.contains(name), List.of(leaders.getOrDefault(name, "a")), scrapes);
    }

    @Override
    public Advice check(String target) {
        requireAgent();
        boolean blocked =
                HOSTS.stream().anyMatch(other -> !other.equals(target) && (down.contains(other) || isReserved(other)));
        return refusals.getOrDefault(target, new Advice(!blocked, blocked ? "not safe" : "safe", false, List.of()));
    }

    @Override
    public Advice reserve(String target, String holder, Duration length) {
        Advice advice = check(target);
        if (held != null && isReserved(target) && !held.holder().equals(holder)) {
            return new Advice(false, "reserved", false, List.of());
        }
        if (advice.safe()) {
            held = new Held(target, holder, now.plus(length));
            holders.add(holder);
            log.add("reserve " + target);
            onReserve.run();
        }
        return advice;
    }

    @Override
    public void renew(String target, String holder, Duration length) {
        requireAgent();
        if (held == null || !isReserved(target) || !held.holder().equals(holder)) {
            throw CommandFailure.failed("not held");
        }
        held = new Held(target, holder, now.plus(length));
    }

    @Override
    public void release(String target, String holder) {
        requireAgent();
        if (!tokenValid) {
            throw CommandFailure.usage("wrong token");
        }
        if (held != null && held.target().equals(target) && held.holder().equals(holder)) {
            held = null;
            log.add("release " + target);
        }
    }

    @Override
    public Duration elapsed() {
        return now;
    }

    @Override
    public boolean isStoppedWithin(Duration time) {
        now = now.plus(time);
        while (!events.isEmpty() && events.element().at().compareTo(now) <= 0) {
            events.remove().action().run();
        }
        return interrupted;
    }

    @Override
    public Job start(List<String> words, boolean capture) {
        Function<String, Behaviour> program = programs.get(words.get(0));
        if (program == null) {
            throw CommandFailure.failed("no such program");
        }
        if (!capture) {
            log.add(String.join(" ", words));
        }
        Behaviour behaviour = program.apply(words.get(1));
        Duration end = now.plusSeconds(behaviour.seconds());
        return new Job() {
            @Override
            public OptionalInt exitCode() {
                return now.compareTo(end) < 0 ? OptionalInt.empty() : OptionalInt.of(behaviour.exitCode());
            }

            @Override
            public String output() {
                return behaviour.output();
            }

            @Override
            public void terminate() {
                log.add("terminate " + words.get(0));
            }
        };
    }

    @Override
    public boolean isSelf(String host) {
        return host.equals("self");
    }
}
