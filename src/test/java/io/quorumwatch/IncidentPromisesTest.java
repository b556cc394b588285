package io.quorumwatch;

import static io.quorumwatch.lab.score.Replayed.sharedTrace;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorumwatch.bus.BusMessage;
import io.quorumwatch.bus.FirstStep;
import io.quorumwatch.bus.Incident;
import io.quorumwatch.bus.RankedCause;
import io.quorumwatch.bus.Verdict;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.cli.replay.AdviceChange;
import io.quorumwatch.cli.replay.AgreementPromise;
import io.quorumwatch.cli.replay.ApprovalPromise;
import io.quorumwatch.cli.replay.CheckedReplays;
import io.quorumwatch.cli.replay.HealthChange;
import io.quorumwatch.cli.replay.OutageRefusalPromise;
import io.quorumwatch.cli.replay.PinnedResults;
import io.quorumwatch.cli.replay.ReadinessPromise;
import io.quorumwatch.cli.replay.RecordedRevisions;
import io.quorumwatch.cli.replay.RecordingFiles;
import io.quorumwatch.cli.replay.RefusalPromise;
import io.quorumwatch.cli.replay.RepairPromise;
import io.quorumwatch.cli.replay.Replay;
import io.quorumwatch.cli.replay.Replayed;
import io.quorumwatch.cli.replay.RestartWording;
import io.quorumwatch.cli.replay.SentencePromise;
import io.quorumwatch.cli.replay.ServicePromises;
import io.quorumwatch.cli.replay.StepPromise;
import io.quorumwatch.cli.replay.StoryPromises;
import io.quorumwatch.cli.replay.UsableMemberPromise;
import io.quorumwatch.config.AgentConfig;
import io.quorumwatch.health.ClusterLedger;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.history.OutageRecordPromise;
import io.quorumwatch.incident.TestAdvice;
import io.quorumwatch.incident.diagnosis.Procedures;
import io.quorumwatch.lab.CauseScore;
import io.quorumwatch.lab.MessageScore;
import io.quorumwatch.lab.score.TrialTrace;
import io.quorumwatch.notify.MessagePromises;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.profile.etcd.DataLossPromiseTest;
import io.quorumwatch.question.AnswerPromises;
import io.quorumwatch.restart.DcsHealth;
import io.quorumwatch.restart.RestartAdvice;
import io.quorumwatch.testing.RecordingIndex;
import io.quorumwatch.testing.TestClusters;
import io.quorumwatch.watcher.rule.EvaluationOracle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * In every recording, a lasting outage pages, and neither its page nor its incident ends before the cluster is ready. No next step
 * recommends a restart that is refused without saying so, and no member stays unready unnoticed. The notifications are few, and agree
 * with themselves and with health.
 *
 * <p>It is the longest class, so its recordings are spread over the CPUs.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("simulation")
class IncidentPromisesTest {

    private static final Profiles PROFILES = Profiles.load();

    /** The pending period of {@code cluster-not-ready}, and the interval of its evaluation. */
    private static final Duration BOUND = Duration.ofSeconds(62);

    private static final MessageScore SCORE = new MessageScore();

    private static final CauseScore CAUSES = new CauseScore();

    private static final AtomicInteger WITH_WRITES = new AtomicInteger();

    private static CheckedReplays replays;

    private final Map<String, Instant> notReadySince = new HashMap<>();
    private final Map<String, ClusterLedger> clusters = new HashMap<>();

    /** A replay shows an incident before the state that led to it. */
    private final List<Incident> unchecked = new ArrayList<>();

    private final Set<String> paging = new HashSet<>();

    private RecordedRevisions revisions;

    /** Set RECORDINGS to check another directory, or the property {@code recordings} to a pattern that selects some. */
    static List<Path> recordings() throws IOException {
        Pattern selected = Pattern.compile(System.getProperty("recordings", ""));
        try (Stream<Path> files =
                Files.walk(Path.of(System.getenv().getOrDefault("RECORDINGS", "src/test/resources")))) {
            return files.filter(file -> file.getFileName().toString().startsWith("pages.jsonl"))
                    .map(Path::getParent)
                    .filter(path -> selected.matcher(path.toString()).find())
                    .sorted()
                    .toList();
        }
    }

    @BeforeAll
    static void shareReplays() throws IOException {
        replays = new CheckedReplays(recordings(), recording -> new IncidentPromisesTest().play(recording));
        Replayed.reuse(replays);
    }

    @AfterAll
    static void oneFaultGetsFewMessagesAndTheRightCause() {
        if (System.getProperty("recordings") == null && System.getenv("RECORDINGS") == null) {
            int trials = RecordingIndex.countWith("truth.json");
            assertThat(WITH_WRITES).hasValue(trials + RecordingIndex.countWith("writes.csv"));
            SCORE.verify(trials);
            CAUSES.verify(trials);
        }
    }

    @ParameterizedTest
    @MethodSource("recordings")
    void outagesPageUntilTheyEnd(Path recording) throws Throwable {
        replays.verify(recording);
    }

    private Replayed play(Path recording) throws IOException {
        revisions = new RecordedRevisions(recording);
        AgentConfig config = TestClusters.loadAll(recording.resolve(RecordingFiles.CONFIG));
        Replay replay = new Replay(config.clusters(), PROFILES, Replay.Sight.ALL);
        replay.declare(config.maintenance());
        List<BusMessage> published = new ArrayList<>();
        List<HealthChange> healthChanges = new ArrayList<>();
        List<AdviceChange> adviceChanges = new ArrayList<>();
        Set<String> scraped = new HashSet<>();
        PinnedResults pinned = new PinnedResults();
        ServicePromises promises = new ServicePromises(recording);
        ReadinessPromise readiness = new ReadinessPromise();
        OutageRecordPromise record = new OutageRecordPromise();
        AgreementPromise agreement = new AgreementPromise();
        List<WatchPlan> plans = config.clusters().stream()
                .map(cluster -> PROFILES.profile(cluster).plan(cluster))
                .toList();
        MessagePromises messages = new MessagePromises(plans);
        StoryPromises story = new StoryPromises(plans);
        replay.showHealth(change -> {
            healthChanges.add(change);
            messages.add(change);
            promises.add(change);
            pinned.add(change);
            if (change.status().healthy()) {
                notReadySince.remove(change.watched());
            } else {
                notReadySince.putIfAbsent(change.watched(), change.at());
            }
        });
        replay.showAdvice(change -> {
            adviceChanges.add(change);
            RefusalPromise.check(
                    change.advice(), config.clusters().stream().allMatch(each -> each.userProfile() != null));
            pinned.add(change);
        });
        TrialTrace trace = sharedTrace(recording);
        replay.showMessages(message -> {
            pinned.add(message);
            trace.add(message);
            story.add(message);
        });
        replay.showSnapshots(new AnswerPromises()::check);
        replay.showReadings(reading -> {
            trace.add(reading);
            checkRestarts();
            scraped.add(reading.watched());
            Instant since = notReadySince.get(reading.watched());
            if (since != null && reading.answeredAt().isAfter(since.plus(BOUND))) {
                assertThat(paging)
                        .as("%s: not ready since %s", recording, since)
                        .contains(reading.watched());
            }
        });
        Map<String, EvaluationOracle> oracles = new HashMap<>();
        replay.showStates(state -> {
            trace.add(state);
            promises.add(state);
            readiness.check(state);
            record.add(state);
            oracles.computeIfAbsent(state.plan().watched(), name -> new EvaluationOracle(state.plan()))
                    .check(state);
            clusters.computeIfAbsent(state.plan().watched(), name -> new ClusterLedger(state.plan(), Instant.MIN))
                    .hear(state);
            Instant now = state.reading().answeredAt();
            Map<String, RestartAdvice> advised = new HashMap<>();
            Function<String, RestartAdvice> advice = member -> advised.computeIfAbsent(
                    member,
                    name -> RestartAdvice.of(
                            clusters.get(state.plan().watched()).snapshot(now), name, now));
            ApprovalPromise.check(state, advice);
            UsableMemberPromise.check(state, advice);
            checkRestarts();
        });
        List<Incident> incidents = new ArrayList<>();
        Set<String> fired = new HashSet<>();
        replay.play(recording, message -> {
            published.add(message);
            pinned.add(message);
            if (message instanceof Verdict verdict && verdict.firing()) {
                fired.add(verdict.condition());
            }
            if (message instanceof Verdict verdict && clusters.containsKey(verdict.watched())) {
                checkRestarts();
                clusters.get(verdict.watched()).hear(verdict);
            }
            if (message instanceof Incident incident) {
                check(incident);
                incidents.add(incident);
                promises.add(incident);
                readiness.add(incident);
                agreement.add(incident);
                record.add(incident);
                messages.add(incident);
                story.add(incident);
                unchecked.add(incident);
            }
        });
        checkRestarts();
        assertThat(scraped).isNotEmpty();
        DataLossPromiseTest.checkRecording(recording, fired);
        if (promises.verify()) {
            WITH_WRITES.incrementAndGet();
        }
        CAUSES.add(recording, incidents);
        pinned.verify(recording);
        SCORE.add(recording, messages.verify());
        assertThat(agreement.violations()).as("%s", recording).isEmpty();
        assertThat(story.violations()).as("%s", recording).isEmpty();
        record.verify(recording);
        return Replayed.of(published, healthChanges, adviceChanges);
    }

    private void checkRestarts() {
        unchecked.forEach(this::checkRestarts);
        unchecked.clear();
    }

    private void checkRestarts(Incident incident) {
        ClusterLedger ledger = clusters.get(incident.watched());
        if (ledger == null) {
            return;
        }
        ClusterSnapshot cluster = ledger.snapshot(incident.at());
        SentencePromise.check(incident, cluster.state());
        for (String member : cluster.members().keySet()) {
            RestartAdvice advice =
                    RestartAdvice.of(cluster, member, incident.at(), Instant.MIN, DcsHealth.UNKNOWN, incident);
            ApprovalPromise.check(cluster.state(), member, advice);
            RepairPromise.check(cluster.state(), member, advice, incident, revisions);
            OutageRefusalPromise.check(cluster.state(), advice, incident);
            StepPromise.agreesWithAdvice(incident, member, advice);
            for (RankedCause cause : incident.causes()) {
                // Fencing must not wait for restart advice, and neither must replacing a member that never gets to
                // serve.
                boolean neverServes = cause.cause().equals("crash-loop")
                        && incident.impact() != null
                        && incident.impact().members().containsKey(member);
                if (!neverServes
                        && incident.causes().stream()
                                .noneMatch(each ->
                                        Set.of("split-brain", "empty-leader").contains(each.cause()))
                        && RestartWording.stops(cause.next(), member)
                        && !advice.safe()) {
                    assertThat(cause.next())
                            .as(incident.id())
                            .contains(Procedures.REFUSAL)
                            // A step that restarts several members gives the reason of the first.
                            .containsAnyOf(
                                    "First ", advice.explanation().replaceFirst("^" + Pattern.quote(member), ""));
                    FirstStep first = cause.firstStep();
                    assertThat(first).as(cause.next()).isNotNull();

                    assertThat(RestartWording.stops(TestAdvice.withoutRefusal(" " + first.text()), member))
                            .as(first.text())
                            .isFalse();
                }
            }
        }
    }

    private void check(Incident incident) {
        StepPromise.neverWaitsInAnOutage(incident);
        RefusalPromise.check(incident);
        assertThat(incident.situations().isEmpty())
                .as("an open incident has a row: %s", incident)
                .isEqualTo(incident.resolved());
        boolean pages = incident.conditions().stream()
                .anyMatch(each -> each.firing() && each.severity().pages());
        boolean pageEnded = !pages && paging.remove(incident.watched());
        if (pages) {
            paging.add(incident.watched());
        }
        if (pageEnded || incident.resolved()) {
            assertThat(notReadySince).as("%s", incident).doesNotContainKey(incident.watched());
        }
    }

    @Test
    void aSteadyBadPeerCertificateRarelyChangesItsIncident() {
        List<Incident> changes =
                Replayed.of("recordings/etcd/peer-certificate-expiry").incidents();

        assertThat(changes)
                .filteredOn(each ->
                        each.conditions().stream().allMatch(condition -> condition.firing() && !condition.recovering()))
                .hasSizeBetween(1, 6);
    }

    @Test
    void slowDisksAreOneIncident() {
        Replayed replayed = Replayed.of("recordings/etcd/all-disks-slow");
        assertThat(replayed.incidents().stream().map(Incident::id).distinct()).hasSize(1);
        Incident late = replayed.incidentAt(300);
        assertThat(late.severity().pages()).isTrue();
        assertThat(late.firstCause().cause()).isEqualTo("disk-slow");
    }
}
