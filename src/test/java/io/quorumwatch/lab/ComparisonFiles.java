package io.quorumwatch.lab;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.bus.VerdictState;
import io.quorumwatch.catalogue.WatchPlan;
import io.quorumwatch.cli.replay.RecordingFiles;
import io.quorumwatch.cli.replay.Replay;
import io.quorumwatch.health.ClusterSnapshot;
import io.quorumwatch.lab.score.ComparedTrial;
import io.quorumwatch.lab.score.ComparedTrial.Message;
import io.quorumwatch.lab.score.ComparisonReport;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/** Stores the trials of a comparison with Prometheus, and reports on them without servers. */
final class ComparisonFiles {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Profiles PROFILES = Profiles.load();

    private ComparisonFiles() {}

    static void write(Path trial, ComparedTrial result) throws IOException {
        JSON.writeValue(trial.resolve(ComparedTrial.FILE).toFile(), result);
    }

    static boolean areIn(Path directory) throws IOException {
        return Files.isDirectory(directory)
                && !TrialFiles.find(directory, ComparedTrial.FILE).isEmpty();
    }

    /** The agent's pending pages come from each recording. With {@code replay}, its messages do too. */
    static String report(Path directory, boolean replay) throws IOException {
        List<ComparedTrial> trials = new ArrayList<>();
        for (Path trial : TrialFiles.find(directory, ComparedTrial.FILE)) {
            ComparedTrial stored =
                    JSON.readValue(trial.resolve(ComparedTrial.FILE).toFile(), ComparedTrial.class);
            List<Message> messages = new ArrayList<>();
            AtomicReference<ClusterSnapshot> atFaultEnd = new AtomicReference<>();
            Replay agent =
                    new Replay(TestClusters.load(trial.resolve(RecordingFiles.CONFIG)), PROFILES, Replay.Sight.PAGES);
            agent.showMessages(sent -> messages.add(new Message(
                    sent.at().toEpochMilli(), sent.text().lines().findFirst().orElseThrow())));
            agent.showSnapshots(snapshot -> {
                if (snapshot.state().reading().answeredAt().toEpochMilli() <= stored.faultEndedAt()) {
                    atFaultEnd.set(snapshot);
                }
            });
            agent.play(trial, change -> {});
            trials.add(stored.withAgent(
                    replay ? messages : stored.messages(), pendingPages(atFaultEnd.get(), stored.faultEndedAt())));
        }
        return new ComparisonReport(trials).markdown();
    }

    /** The conditions that are true, and whose page period has not ended yet. */
    private static List<Message> pendingPages(ClusterSnapshot snapshot, long now) {
        WatchPlan plan = snapshot.state().plan();
        List<Message> pages = new ArrayList<>();
        snapshot.table()
                .verdicts()
                .filter(verdict ->
                        verdict.state() == VerdictState.PENDING || (verdict.firing() && !verdict.recovering()))
                .forEach(verdict -> {
                    Duration period =
                            plan.timing(plan.condition(verdict.condition())).pageAfter();
                    long at = period == null ? 0 : verdict.since().plus(period).toEpochMilli();
                    if (at > now) {
                        pages.add(new Message(at, verdict.condition() + " " + Objects.toString(verdict.subject(), "")));
                    }
                });
        return pages;
    }
}
