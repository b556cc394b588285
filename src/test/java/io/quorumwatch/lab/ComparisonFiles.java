package io.quorumwatch.lab;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorumwatch.lab.score.ComparedTrial;
import io.quorumwatch.lab.score.ComparedTrial.Message;
import io.quorumwatch.lab.score.ComparisonReport;
import io.quorumwatch.profile.Profiles;
import io.quorumwatch.replay.RecordingFiles;
import io.quorumwatch.replay.Replay;
import io.quorumwatch.testing.TestClusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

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

    /** With {@code replay}, the agent's messages are those that the current code sends for each recording. */
    static String report(Path directory, boolean replay) throws IOException {
        List<ComparedTrial> trials = new ArrayList<>();
        for (Path trial : TrialFiles.find(directory, ComparedTrial.FILE)) {
            ComparedTrial stored =
                    JSON.readValue(trial.resolve(ComparedTrial.FILE).toFile(), ComparedTrial.class);
            trials.add(replay ? stored.withMessages(replayMessages(trial)) : stored);
        }
        return new ComparisonReport(trials).markdown();
    }

    private static List<Message> replayMessages(Path trial) throws IOException {
        List<Message> messages = new ArrayList<>();
        Replay replay =
                new Replay(TestClusters.load(trial.resolve(RecordingFiles.CONFIG)), PROFILES, Replay.Sight.PAGES);
        replay.showMessages(sent -> messages.add(new Message(
                sent.at().toEpochMilli(), sent.text().lines().findFirst().orElseThrow())));
        replay.play(trial, change -> {});
        return messages;
    }
}
