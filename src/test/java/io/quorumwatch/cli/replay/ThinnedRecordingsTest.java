package io.quorumwatch.cli.replay;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.Incident;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.config.ClusterConfig;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.RecordingIndex;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Replays recordings with only the scrapes that a longer interval would make, and compares the pages with the pinned ones. Each recording
 * gets the longest interval for two of which it pages, if there is one. A build replays the exceptions and a third of the others;
 * {@code -Drecordings=.} replays all.
 */
@Tag("simulation")
@Execution(ExecutionMode.CONCURRENT)
class ThinnedRecordingsTest {

    private static final CheckedCases CHECKED = new CheckedCases();
    private static final Profiles PROFILES = Profiles.load();
    private static final List<Integer> INTERVALS = List.of(60, 30, 20, 10, 6);

    /** Each of these needs a rule of its own for long intervals, so every build replays them. */
    private static final Set<String> REGRESSIONS = Set.of(
            "etcd/leader-pause",
            "etcd/three-rolling-restarts",
            "patroni/disks-full",
            "patroni/unconfigured-standby-leader",
            "vault/full-disk",
            "vault/killed-leader");

    /** What a recording does instead of keeping its promise about pages: the seconds of its wakes, and whether chat gets a message. */
    private record Limit(String reason, List<Long> wakes, boolean reachesChat) {}

    private static final String LOG_ADVANCES = "the log advances between scrapes";
    private static final String CUT_OFF = "one member is cut off or lags while the cluster serves";

    /** The recordings whose pages break a promise, which the manual states as limits. The other promises are still checked. */
    private static final Map<String, Limit> EXCEPTIONS = Map.ofEntries(
            entry("etcd/all-disks-slow", pagesAt(200, LOG_ADVANCES)),
            entry("vault/audit-path-missing", pagesAt(145, LOG_ADVANCES)),
            entry("etcd/list-storm", onlyWarns(LOG_ADVANCES)),
            entry("etcd/restored-on-one-host", pagesAt(68, "a split pages late")),
            entry("mosaik/late-relay-3", pagesAt(36, "a boot that fails pages a second after the bound")),
            entry("vault/openbao-majority-silent", pagesAt(175, "the one remaining standby needs more scrapes")),
            entry("netsy/client-ports-closed", onlyWarns("only the client checks remain")),
            entry("netsy/storage-slow-then-down", pagesAt(240, "the rule for slow writes has a window of 12 s")),
            entry("netsy/primary-killed", pagesAt(163, "a failover pages")),
            entry("patroni/clean-reboot", pagesAt(23, "the orderly stop of the primary falls between scrapes")),
            entry("patroni/remote-apply-blocked", pagesAt(107, "a further scrape must prove that replay has stopped")),
            entry("patroni/stalled-disk-follower", pagesAt(57, "failing writes page where the default returns 503")),
            entry(
                    "patroni/unconfigured-primary-lost",
                    new Limit("the outage shows late, and ends before the next round", List.of(), false)),
            entry(
                    "etcd/full-disk-then-reboot",
                    onlyWarns("the restarts and an outage of one interval fall between scrapes")),
            entry("etcd/one-way-outbound.kill-follower", onlyWarns("the outage is shorter than two intervals")),
            entry("vault/isolate-follower.kill-follower", onlyWarns("the outage is shorter than one interval")),
            entry("consul/cut-off-reader", new Limit(CUT_OFF, List.of(), false)),
            entry("consul/gossip-blocked", onlyWarns(CUT_OFF)),
            entry("consul/isolate-follower", onlyWarns(CUT_OFF)),
            entry("etcd/mtu", onlyWarns(CUT_OFF)),
            entry("etcd/peer-port-inbound", onlyWarns(CUT_OFF)),
            entry("etcd/throttled-link", onlyWarns(CUT_OFF)),
            entry("vault/isolate-follower", onlyWarns(CUT_OFF)),
            entry("zookeeper/one-way-outbound", onlyWarns(CUT_OFF)));

    /** A member refuses scrapes while it runs, so chat says that two have stopped before health fails. */
    private static final Set<String> HEALTH_LAGS = Set.of("zookeeper/adminserver-off", "zookeeper/behind-nat");

    private static Limit pagesAt(long second, String reason) {
        return new Limit(reason, List.of(second), true);
    }

    private static Limit onlyWarns(String reason) {
        return new Limit(reason, List.of(), true);
    }

    static Stream<Arguments> cases() {
        return RecordingIndex.entries().stream()
                .map(RecordingIndex.Entry::name)
                .filter(ThinnedRecordingsTest::isSelected)
                // An interop scrape carries the findings since the one before, which thinning would discard.
                .filter(recording -> !recording.startsWith("interop/"))
                .flatMap(ThinnedRecordingsTest::cases);
    }

    private static boolean isSelected(String recording) {
        String pattern = System.getProperty("recordings");
        return pattern == null
                ? recording.hashCode() % 3 == 0
                        || REGRESSIONS.contains(recording)
                        || EXCEPTIONS.containsKey(recording)
                        || HEALTH_LAGS.contains(recording)
                : Pattern.compile(pattern).matcher(recording).find();
    }

    private static Stream<Arguments> cases(String recording) {
        List<ClusterConfig> clusters = configOf(recording).clusters();
        if (clusters.size() != 1) {
            return Stream.empty();
        }
        long own = clusters.get(0).pollEvery().toSeconds();
        PinnedPages pinned = PinnedPages.of(recording);
        List<Integer> possible = INTERVALS.stream()
                .filter(each -> each > own && each % own == 0 && 4L * each <= pinned.length())
                .toList();
        return Stream.concat(
                        possible.stream().filter(each -> pinned.pagesFor(2L * each)),
                        pinned.pagesForOutage() ? Stream.empty() : possible.stream())
                .limit(1)
                .map(each -> Arguments.of(recording, each));
    }

    @AfterAll
    static void report() {
        System.out.println(CHECKED);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void thePromisesHoldAtALongerInterval(String recording, int interval) throws IOException {
        Settings drawn = Settings.draw(Duration.ofSeconds(interval), new Random(recording.hashCode() + interval));
        PinnedPages pinned = PinnedPages.of(recording);

        SettingsOutcome outcome = replay(recording, drawn.withoutWaits());

        Limit known = EXCEPTIONS.get(recording);
        if (known != null) {
            CHECKED.add("known exceptions");
            assertThat(new Limit(
                            known.reason(),
                            outcome.wakes().stream().map(outcome::second).toList(),
                            !outcome.chat.isEmpty()))
                    .as("%s: %s", drawn, outcome)
                    .isEqualTo(known);
        } else if (pinned.pagesForOutage()) {
            CHECKED.add("pages by T plus two intervals");
            long bound = pinned.firstPage() + 2L * interval + 1;
            assertThat(outcome.wakes())
                    .as("%s by %d s: %s", drawn, bound, outcome)
                    .anyMatch(each -> outcome.second(each) <= bound);
        } else if (pinned.pagesFor(2L * interval)) {
            CHECKED.add("a lasting page without an outage is sent");
            assertThat(outcome.wakes()).as("%s: %s", drawn, outcome).isNotEmpty();
        } else if (!pinned.pages()) {
            CHECKED.add("no page without a pinned one");
            assertThat(outcome.wakes()).as("%s: %s", drawn, outcome).isEmpty();
        }
        if (known == null && pinned.isQuietAbsence()) {
            CHECKED.add("one absent member is quiet");
            assertThat(outcome.chat).as("%s: %s", drawn, outcome).isEmpty();
        }
        if (drawn.waitsLonger() && !outcome.history.isEmpty()) {
            SettingsOutcome waiting = replay(recording, drawn);
            CHECKED.add(outcome.wakes().isEmpty() ? "a longer wait, without a wake" : "a longer wait, with a wake");
            assertThat(waiting.wakes())
                    .as("%s: %s\nwithout the waits: %s", drawn, waiting, outcome)
                    .hasSizeLessThanOrEqualTo(outcome.wakes().size());
        }
    }

    private static AgentConfig configOf(String recording) {
        return TestClusters.loadAll(RecordingIndex.DIRECTORY.resolve(recording).resolve(RecordingFiles.CONFIG));
    }

    private static SettingsOutcome replay(String recording, Settings settings) throws IOException {
        Path directory = RecordingIndex.DIRECTORY.resolve(recording);
        AgentConfig config = configOf(recording);
        ClusterConfig recorded = config.clusters().get(0);
        Observer observer = new Observer(recorded.name());
        Predicate<RecordedLook> schedule = new Schedule(settings, recorded.pollEvery());
        Replay replay = new Replay(List.of(settings.applyTo(recorded)), PROFILES, Replay.Sight.ALL);
        replay.declare(config.maintenance());
        replay.showAgents(observer::start);
        replay.keepOnly(scrape -> {
            observer.outcome.advanceTo(scrape.answeredAt());
            return schedule.test(scrape);
        });
        replay.showStates(state -> observer.outcome.check(state.reading().answeredAt()));
        replay.play(directory, message -> {
            if (message instanceof Incident incident) {
                observer.outcome.accept(incident);
            }
        });
        SettingsOutcome outcome = observer.outcome;
        CHECKED.add("the metrics agree with the incident");
        if (outcome.reportedStoppedMajority) {
            CHECKED.add("health agrees that a majority has stopped");
        }
        assertThat(Set.copyOf(outcome.violations))
                .as("%s: %s", settings, outcome)
                .isEqualTo(
                        HEALTH_LAGS.contains(recording)
                                ? Set.of("health is 200 while chat says that a majority has stopped")
                                : Set.of());
        return outcome;
    }

    private static final class Observer {
        private final String cluster;
        SettingsOutcome outcome;

        Observer(String cluster) {
            this.cluster = cluster;
        }

        void start(ReplayedAgent agent) {
            outcome = new SettingsOutcome(agent, agent.state(cluster).plan(), agent.now());
        }
    }

    /** Keeps each member's first scrape, its extra ones, and the one nearest to each tick. */
    private static final class Schedule implements Predicate<RecordedLook> {
        private final Settings settings;
        private final Duration tolerance;
        private final Map<String, Long> lastTick = new HashMap<>();
        private Instant origin;

        Schedule(Settings settings, Duration recordedInterval) {
            this.settings = settings;
            tolerance = recordedInterval.dividedBy(2);
        }

        @Override
        public boolean test(RecordedLook scrape) {
            if (origin == null) {
                origin = scrape.askedAt().plus(settings.phase()).minus(tolerance);
            }
            long tick = Math.floorDiv(
                    Duration.between(origin, scrape.askedAt()).toMillis(),
                    settings.interval().toMillis());
            return scrape.extra() || !Long.valueOf(tick).equals(lastTick.put(scrape.member(), tick));
        }
    }
}
