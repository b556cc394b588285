package io.quorumwatch.cli.replay;

import io.quorumwatch.bus.BusMessage;
import io.quorumwatch.bus.HealthStatus;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.Topic;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The results of replaying a recording. Times are seconds since its first scrape. With several clusters, select one with
 * {@link #cluster}.
 */
public record Replayed(
        Instant start,
        List<Verdict> verdicts,
        List<Incident> incidents,
        List<HealthChange> health,
        List<AdviceChange> advice) {

    /** A time after the end of any recording. */
    public static final double END = 1e6;

    private static final Path RESOURCES = Path.of("src/test/resources");
    private static final Map<Path, Replayed> REPLAYED = new ConcurrentHashMap<>();
    private static final Map<Path, Replayed> WITHOUT_LOGS = new ConcurrentHashMap<>();
    private static volatile CheckedReplays checked = new CheckedReplays(List.of(), Replayed::play);

    /** Replays a directory below {@code src/test/resources}, such as {@code recordings/etcd/defrag}. */
    public static Replayed of(String resource) {
        return of(RESOURCES.resolve(resource));
    }

    /** A committed recording is replayed once for all tests of a process. */
    public static Replayed of(Path directory) {
        return directory.startsWith(RESOURCES)
                ? REPLAYED.computeIfAbsent(directory, Replayed::checkOrPlay)
                : play(directory);
    }

    private static Replayed checkOrPlay(Path directory) {
        return checked.result(directory).orElseGet(() -> play(directory));
    }

    /** From now on, {@link #of(Path)} takes its results from these replays, which have to run anyway. */
    public static void reuse(CheckedReplays replays) {
        checked = replays;
    }

    /** The result of the checked replay, if there is one and it had no logs or maintenance windows to read. */
    public static Optional<Replayed> checkedWithoutLogs(Path directory) {
        try (Stream<Path> files = Files.list(directory)) {
            boolean onlyScrapes = files.noneMatch(file -> file.toString().endsWith(".log"))
                    && TestClusters.loadAll(directory.resolve(RecordingFiles.CONFIG))
                            .maintenance()
                            .isEmpty();
            return onlyScrapes ? checked.result(directory) : Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replays a committed recording without its logs, once for all tests of a process. */
    static Replayed withoutLogs(Path directory) {
        return WITHOUT_LOGS.computeIfAbsent(
                directory, key -> checkedWithoutLogs(key).orElseGet(() -> playWithoutLogs(key)));
    }

    private static Replayed playWithoutLogs(Path directory) {
        List<ClusterConfig> clusters = TestClusters.load(directory.resolve(RecordingFiles.CONFIG));
        return of(directory, new Replay(clusters, Profiles.load(), Replay.Sight.PAGES));
    }

    private static Replayed play(Path directory) {
        return of(directory, TestClusters.loadAll(directory.resolve(RecordingFiles.CONFIG)));
    }

    public static Replayed of(Path directory, AgentConfig config) {
        return of(directory, replay(config));
    }

    private static Replay replay(AgentConfig config) {
        Replay replay = new Replay(config.clusters(), Profiles.load(), Replay.Sight.ALL);
        replay.declare(config.maintenance());
        return replay;
    }

    public static Replayed of(Path directory, Replay replay) {
        List<BusMessage> messages = new ArrayList<>();
        List<HealthChange> health = new ArrayList<>();
        List<AdviceChange> advice = new ArrayList<>();

        replay.showHealth(health::add);
        replay.showAdvice(advice::add);
        try {
            replay.play(directory, messages::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return of(messages, health, advice);
    }

    public static Replayed of(List<BusMessage> messages, List<HealthChange> health, List<AdviceChange> advice) {
        return new Replayed(
                health.get(0).at(),
                only(messages, Verdict.class),
                only(messages, Incident.class),
                List.copyOf(health),
                List.copyOf(advice));
    }

    public Replayed cluster(String name) {
        return new Replayed(
                start,
                verdicts.stream().filter(each -> each.watched().equals(name)).toList(),
                incidents.stream().filter(each -> each.watched().equals(name)).toList(),
                health.stream().filter(each -> each.watched().equals(name)).toList(),
                advice.stream().filter(each -> each.watched().equals(name)).toList());
    }

    public double secondOf(Instant time) {
        return Duration.between(start, time).toMillis() / 1e3;
    }

    /** The conditions that fired at any time. */
    public List<String> fired() {
        return firing(verdicts);
    }

    public List<String> firingAt(double second) {
        Map<Topic, Verdict> latest = new HashMap<>();
        verdicts.stream()
                .filter(verdict -> secondOf(verdict.at()) <= second)
                .forEach(verdict -> latest.put(verdict.topic(), verdict));
        return firing(latest.values());
    }

    public Verdict firstFiring(String condition) {
        return verdicts.stream()
                .filter(verdict -> verdict.firing() && verdict.condition().equals(condition))
                .findFirst()
                .orElseThrow(() -> new AssertionError(condition + " never fired; fired: " + fired()));
    }

    public Incident incidentAt(double second) {
        return latest(incidents.stream(), Incident::at, second);
    }

    public HealthStatus healthAt(double second) {
        return latest(health.stream(), HealthChange::at, second).status();
    }

    /** Every status that the cluster had in the period. */
    public Set<HealthStatus> healthBetween(double from, double to) {
        Set<HealthStatus> statuses = EnumSet.of(healthAt(from));
        health.stream()
                .filter(change -> secondOf(change.at()) > from && secondOf(change.at()) <= to)
                .forEach(change -> statuses.add(change.status()));
        return statuses;
    }

    public RestartAdvice adviceAt(double second, String member) {
        return latest(advice.stream().filter(change -> change.member().equals(member)), AdviceChange::at, second)
                .advice();
    }

    private <T> T latest(Stream<T> events, Function<T, Instant> time, double second) {
        return events.filter(event -> secondOf(time.apply(event)) <= second)
                .reduce((earlier, later) -> later)
                .orElseThrow(() -> new AssertionError("nothing was reported by second " + second));
    }

    private static List<String> firing(Collection<Verdict> verdicts) {
        return verdicts.stream()
                .filter(Verdict::firing)
                .map(Verdict::condition)
                .distinct()
                .sorted()
                .toList();
    }

    private static <T> List<T> only(List<BusMessage> messages, Class<T> type) {
        return messages.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
